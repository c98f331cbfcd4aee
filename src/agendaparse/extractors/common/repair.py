"""The repair stage: join what is printed as one numbered paragraph, but reaches `roles` as several blocks.

Minutes, agendas and reports all call `join_numbers`, and `with_number` for the rows of a table. They differ only in
what a number looks like. Minutes also call `join_wrapped_numbers` before it and `join_wrapped_titles` after it.
No function changes the blocks passed in.
"""

from collections import Counter
from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import replace
from itertools import accumulate, pairwise, takewhile
from typing import NamedTuple

from agendaparse.document import Block, Line, Position
from agendaparse.document.rows import start_level
from agendaparse.document.source_lines import source_lines_of
from agendaparse.extractors.common.outlines.listed import listed_title_end
from agendaparse.extractors.common.outlines.series import MAX_SMALL_STEP
from agendaparse.extractors.common.outlines.styles import body_style, style_of
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.label_ends import ends_with_colon
from agendaparse.grammar.line_breaks import ends_mid_phrase
from agendaparse.grammar.listed import HEADINGS
from agendaparse.grammar.meetings.agenda_words import is_agenda_heading
from agendaparse.grammar.meetings.venues import is_place
from agendaparse.grammar.numbers.heading_numbers import parse_lone_number, parse_number, step_between
from agendaparse.grammar.reports.labels import label_field
from agendaparse.grammar.reports.meeting_lines import is_date_line
from agendaparse.grammar.sentences import ends_clause, has_open_bracket, is_finished
from agendaparse.grammar.text import join_lines
from agendaparse.grammar.values import parse_int
from agendaparse.layout.block_builder import make_block
from agendaparse.layout.margins import next_word_fitted
from agendaparse.utils.grouping import join_consecutive

LEFT_EDGE_TOLERANCE = 4.0  # points by which two left edges may differ
MAX_HANGING_INDENT = 75.0  # points from the left edge of a number to the further lines of its title
MAX_LINE_PITCH = 1.6  # distance between the lines of one paragraph, in type sizes
RIGHT_INDENT = 0.1  # share of the text width by which a heading's cell or frame may be narrower than the body
UNFINISHED_SLACK = 0.5  # the same for a line that ends with "and", a dash or an open bracket
MARGIN_PERCENTILE = 95  # of the right edges of lines, which is taken as the margin
HEIGHT_TOLERANCE = 3.0  # points by which the heights of two level lines may differ
MAX_LABEL_OFFSET = 36.0  # points; a label is never this far to the right of its text
MAX_LABEL_CHARS = 24
MAX_TITLE_BLOCKS = 5  # over which a listed heading may be printed
MAX_FRAGMENT_CHARS = 10  # of the part of a number that fits on one line of its cell

Join = Callable[[Block, Block], Block]

_NUMBER_FIELDS = ("agenda_item", "reference", "date")
_LIST_LABEL = regex.compile(r"\(\w{1,4}\)|\w{1,4}\)|\p{L}{1,3}\.")  # (a), 1), iv.
_WRAPPED_NUMBER = regex.compile(
    r"""
      (?P<prefix>\p{Lu}[\p{Lu}&]{0,5})\n\d[\d/]*\.?         # PAR, 14
    | [\p{Lu}\d][\p{L}\d./\-]*[/\-]\n[\p{Lu}\d][\w/\-]*\.?  # 23/89/, Plan
    | [\p{Lu}\d][\p{L}\d./\-]*\n/\w[\w/]*\.?                # CAB12, /24
    | (?P<cut>[\p{Lu}\d][\p{L}\d./\-]*\d\n(?:\d\.?|\.))     # 10, 4.
    """,
    regex.VERBOSE,
)


def join_numbers(
    blocks: Sequence[Block], is_number: Callable[[Block], bool], *, by_titles: bool = False, join: Join | None = None
) -> list[Block]:
    """Make each number that is a block of its own the label of the text beside or below it.

    Args:
        blocks: Blocks in reading order.
        is_number: Whether a block is only a number, of a form that this kind of paper uses.
        by_titles: Whether a number of any other form counts too, if an emphasised title follows it.
        join: Makes one block of a number and its text; by default `with_number`.
    """
    before_titles = _before_titles(blocks) if by_titles else set()
    numbers = [at for at, block in enumerate(blocks) if at in before_titles or is_number(block)]
    if not numbers:
        return list(blocks)
    by_height = {key: at for at, block in enumerate(blocks) if _is_plain_text(block) and (key := _height(block))}
    joined: dict[int, Block | None] = {}
    for index in sorted(set(numbers).difference(_figures_inside_items(blocks))):
        target = _level_with(blocks, index, by_height)
        if target is None or target in joined:
            is_next = index + 1 < len(blocks) and _labels_next(blocks, index, index in before_titles)
            target = index + 1 if is_next else None
        if target is not None and index not in joined and target not in joined:
            joined[target] = (join or with_number)(blocks[index], blocks[target])
            joined[index] = None
    return [kept for index, block in enumerate(blocks) if (kept := joined.get(index, block)) is not None]


def _figures_inside_items(blocks: Sequence[Block]) -> Iterator[int]:
    """The lone numbers without geometry that are far beyond two consecutive headings around them: 2, 350, 351, 3.

    If their series continues elsewhere, as with 352, they number items, and the headings are those of groups.
    """
    values = {at: value for at, block in enumerate(blocks) if not block.lines and (value := _plain_number(block))}
    headings = [at for at in values if blocks[at].text and blocks[at].emphasised]
    printed = set(values.values())
    for above, below in pairwise(headings):
        if values[below] != values[above] + 1:
            continue
        figures = {at: values[at] for at in range(above, below) if values.get(at, 0) > values[below] + MAX_SMALL_STEP}
        if figures and printed.isdisjoint((min(figures.values()) - 1, max(figures.values()) + 1)):
            yield from figures


def _plain_number(block: Block) -> int | None:
    digits = (block.label or "").removesuffix(".")
    return parse_int(digits) if digits.isdecimal() else None


def with_number(number: Block, block: Block) -> Block:
    """A copy of a block with another block as its label. A label of its own becomes its first word: "14 Mill Way"."""
    label = number.full_text or number.label or ""
    return replace(
        block,
        label=label,
        number=number.number or parse_lone_number(label),
        text=block.full_text,
        lead=block.lead and block.full_text.removesuffix(block.text) + block.lead,
        position=block.position._replace(hanging=True, number_left=number.number_left),
        struck=number.struck + block.struck,
        sources=block.sources + number.sources,
        side_blocks=number.side_blocks + block.side_blocks,
    )


def can_take_number(block: Block) -> bool:
    """Whether a block has no label of its own. The house number in "20 Mill Lane" is none."""
    return block.label is None or (block.label.isdecimal() and (block.label != "1" or is_place(block.text)))


def _is_plain_text(block: Block) -> bool:
    return block.label is None and block.table is None and bool(block.text)


def _height(block: Block) -> tuple[int, int] | None:
    """The page and the height, in steps of `HEIGHT_TOLERANCE`, at which a block starts."""
    return (block.lines[0].page, round(block.lines[0].box.bottom / HEIGHT_TOLERANCE)) if block.lines else None


def _level_with(blocks: Sequence[Block], index: int, by_height: Mapping[tuple[int, int], int]) -> int | None:
    """The text beside a label in the margin, if the reading order has put something else after the label."""
    number = blocks[index]
    height = _height(number)
    if height is None or number.text or number.bullet:
        return None
    for below in blocks[index + 1 : index + 2]:
        if number.is_left_of(below) or (below.text and abs(below.indent - number.indent) <= LEFT_EDGE_TOLERANCE):
            return None
    level = (by_height.get((height[0], height[1] + shift)) for shift in (0, -1, 1))
    return next((at for at in level if at is not None and blocks[at].indent > number.indent), None)


def _labels_next(blocks: Sequence[Block], index: int, is_title: bool) -> bool:
    """Whether a number is the label of the next block; `is_title` is whether that block's style is evidence for it."""
    number, block = blocks[index], blocks[index + 1]
    if block.table is not None or not block.text or not can_take_number(block):
        return False
    if block.label is not None and block.position.hanging:  # it has a number in the margin already
        return False
    if number.is_left_of(block) or (start_level(number, block) and block.left > number.left):
        return True
    if not (number.lines or block.lines):
        return not _is_field_value(blocks, index)
    if number.indent > block.indent + MAX_LABEL_OFFSET > MAX_LABEL_OFFSET and not is_title:
        return False
    if block.label is not None:  # "20" above "4 Mill Lane" may be a page number
        return not number.full_text.isdecimal() and (is_title or (number.emphasised and block.emphasised))
    return is_title or not (number.text or is_date_line(block.text))


def _is_field_value(blocks: Sequence[Block], index: int) -> bool:
    """Whether a number without geometry is the value of the label before it: "Meeting no:", "12", "Date:"."""
    before = blocks[index - 1]
    if not index or before.label is not None:
        return False
    is_between_labels = before.text.endswith(":") and blocks[index + 1].text.endswith(":")
    return (is_between_labels and not is_agenda_heading(before.text)) or label_field(before.text) in _NUMBER_FIELDS


def _before_titles(blocks: Sequence[Block]) -> set[int]:
    """The numbers, such as "21 :", before emphasised titles. Unless one is certain, another must have its shape."""
    body = body_style(blocks)
    shapes: dict[int, str] = {}
    for index, (block, title) in enumerate(pairwise(blocks)):
        text = block.full_text
        number = parse_number(text) if len(text) <= MAX_LABEL_CHARS and block.table is None else None
        if number is not None and number.end == len(text) and title.text and style_of(title).stands_out_from(body):
            may_be_page_number = text.isdecimal() and bool(block.lines) and not block.emphasised
            if block.is_left_of(title) or not may_be_page_number:
                shapes[index] = number.shape
    counts = Counter(shapes.values())
    return {index for index, shape in shapes.items() if counts[shape] > 1 or _is_surely_number(blocks, index)}


def _is_surely_number(blocks: Sequence[Block], index: int) -> bool:
    """Whether a number is an emphasised "1." or "Item 1" that cannot belong to a title above it."""
    number = blocks[index]
    is_marked = number.full_text.endswith(".") or number.full_text.lower().startswith("item ")
    return number.emphasised and is_marked and not (index and blocks[index - 1].emphasised)


class _Fragment(NamedTuple):
    """The word at the left edge of a block, which may be part of a number, and the text beside it."""

    block: Block
    word: str
    rest: str


def join_wrapped_numbers(blocks: Sequence[Block]) -> list[Block]:
    """Join numbers that wrap in a narrow column, such as "PAR" over "14" or "10" over "4.".

    The number becomes the label of the title beside it. A second line of the title stays a block of its own, for
    `join_wrapped_titles`.
    """
    counts = Counter(block.label or block.text for block in blocks)
    result: list[Block] = []
    index = 0
    while index < len(blocks):
        block = blocks[index]
        word = block.label or block.text
        joined = None
        if block.role is None and 0 < len(word) <= MAX_FRAGMENT_CHARS and " " not in word:
            upper = _Fragment(block, word, block.text if block.label else "")
            joined = _join_number(upper, blocks[index + 1 : index + 3], repeated=counts[word] > 1)
        replacement, used = joined or ([block], 0)
        result += replacement
        index += 1 + used
    return result


def _join_number(upper: _Fragment, following: Sequence[Block], *, repeated: bool) -> tuple[list[Block], int] | None:
    """Complete a number from the next two blocks; `repeated` is whether its first part occurs elsewhere.

    Returns:
        The blocks that replace it and how many of `following` they use; None if the number does not wrap.
    """
    position = next((at for at, block in enumerate(following) if _is_directly_below(upper.block, block)), None)
    if position is None:
        return None
    word, _, rest = following[position].full_text.partition(" ")
    lower = _Fragment(following[position], word, rest)
    number = _unwrapped(upper.word, lower.word, repeated=repeated)
    if number is None or (lower.rest and ends_clause(upper.rest)):  # "1.1 It was noted." over "2. Moorings"
        return None
    fragments = (upper.block, lower.block)
    beside = next((block for block in following if upper.block.is_left_of(block)), None)
    if not upper.rest and lower.rest and position == 0:  # the title is level with the second part
        return [_with_unwrapped(number, fragments, lower.block, lower.rest)], 1
    if upper.rest and position == 0:
        title = _with_unwrapped(number, fragments, upper.block, upper.rest)
        used = 1
    elif not upper.rest and beside is not None:
        title = _with_unwrapped(number, fragments, beside, beside.full_text)
        used = 2
    else:
        return None
    if not lower.rest:
        return [title], used
    second_line = replace(lower.block, text=lower.rest, label=None, number=None)
    return ([title, second_line], used) if repeated or _has_style_of(title, second_line) else None


def _with_unwrapped(number: str, fragments: Sequence[Block], title: Block, text: str) -> Block:
    """A copy of `title` with this text, labelled with the number that the blocks `fragments` make."""
    sources = tuple(source for fragment in fragments if fragment is not title for source in fragment.sources)
    lead = title.lead and text[: len(text) - len(title.text) + len(title.lead)]
    whole = Block(label=number, position=Position(number_left=fragments[0].number_left), sources=sources)
    return with_number(whole, replace(title, label=None, text=text, lead=lead))


def _is_directly_below(upper: Block, lower: Block) -> bool:
    if not (upper.lines and lower.lines):
        return upper.label is None and not lower.lines and lower.table is None
    above, below = upper.lines[0], lower.lines[0]
    return (
        abs(upper.left - lower.left) <= LEFT_EDGE_TOLERANCE and above.page == below.page and _is_next_line(above, below)
    )


def _unwrapped(upper: str, lower: str, *, repeated: bool) -> str | None:
    """The number that two fragments make, or None."""
    match = _WRAPPED_NUMBER.fullmatch(f"{upper}\n{lower}")
    if match is None:
        return None
    if not repeated and (match["prefix"] or (match["cut"] and lower[-1] != ".")):
        return None  # "AOB" over a numbered paragraph, or a number over a footnote mark
    return f"{upper} {lower}" if match["prefix"] else upper + lower


def join_wrapped_titles(blocks: Sequence[Block], never_join: Callable[[Block], bool] = lambda _: False) -> list[Block]:
    """Join each numbered, emphasised block with the blocks in the same style that continue its last line.

    The further lines may hang under the title, be flush with the number or be on the next page.

    Args:
        blocks: The blocks of a paper in reading order.
        never_join: Whether a block is never part of a title in this kind of paper, such as "RESOLVED" in minutes.
    """
    margin = _right_margin(blocks)

    def continues(title: Block, block: Block) -> bool:
        return _continues(title, block, margin) and not (never_join(block) or never_join(title))

    return join_consecutive(blocks, continues, _joined)


def regroup_listed_titles(blocks: Sequence[Block]) -> list[Block]:
    """Make each of the profile's headings start one block, if layout ran it into a paragraph or split its lines."""
    if not HEADINGS.added:
        return list(blocks)
    found = [part for block in blocks for part in _split_at_listed(block)]
    for at in reversed(range(len(found))):
        if found[at].table is None and HEADINGS.is_incomplete(found[at].text):
            below = takewhile(_is_plain_text, found[at + 1 : at + MAX_TITLE_BLOCKS])
            for count, joined in enumerate(accumulate(below, _joined, initial=found[at]), start=1):
                if listed_title_end(joined) > len(found[at].text):
                    found[at : at + count] = [joined]
                    break
    return found


def _split_at_listed(block: Block) -> list[Block]:
    """Split a paragraph at each line that starts with a listed heading after the end of a sentence."""
    parts: list[Block] = []
    for at in reversed(range(1, len(block.lines))):
        if HEADINGS.starts(block.lines[at].text) and is_finished(block.lines[at - 1].text):
            part = make_block(block.lines[at:]).copy()
            if listed_title_end(part) and block.text.endswith(f" {part.text}"):
                block = replace(block, text=block.text.removesuffix(f" {part.text}"), lines=block.lines[:at])
                parts.insert(0, part)
    return [block, *parts]


def _right_margin(blocks: Sequence[Block]) -> float:
    """The right edge of the text, ignoring the few lines that stick out."""
    edges = sorted(block.lines[0].segments[-1].box.x1 for block in blocks if block.lines)
    return edges[len(edges) * MARGIN_PERCENTILE // 100] if edges else 0.0


def _continues(title: Block, block: Block, margin: float) -> bool:
    if not (title.emphasised and title.lines and block.lines and title.text and block.full_text):
        return False
    if not (_is_next_line(title.lines[-1], block.lines[0]) and _has_style_of(title, block)):
        return False
    number = parse_number(title.full_text)
    if number is None or _starts_new_entry(title, block):
        return False
    if " " in block.text and block.text in HEADINGS and not ends_mid_phrase(title.text):
        return False
    return not ends_with_colon(title.text) and _wraps_into(title, block, margin)


def _wraps_into(title: Block, block: Block, margin: float) -> bool:
    """Whether a block is aligned under a title, and its first word would not have fitted on the title's last line."""
    left = min(title.left, title.indent)
    leftmost = left - MAX_HANGING_INDENT if title.position.hanging else left
    if not leftmost - LEFT_EDGE_TOLERANCE <= block.left <= left + MAX_HANGING_INDENT:
        return False
    unfinished = ends_mid_phrase(title.text) or has_open_bracket(title.text)
    same_page = title.lines[-1].page == block.lines[0].page  # otherwise the spacing is no evidence
    if unfinished:
        slack = UNFINISHED_SLACK * (margin - left)
    elif same_page:
        slack = RIGHT_INDENT * (margin - left)
    else:
        slack = 0.0
    return not next_word_fitted(title.lines[-1], block.lines[0], margin - slack)


def _is_next_line(above: Line, below: Line) -> bool:
    """Whether a line follows another without paragraph spacing, or starts the next page."""
    if above.page != below.page:
        return below.page == above.page + 1
    upper, lower = above.segments[-1].runs[0], below.segments[-1].runs[0]
    return upper.style.size / 2 < lower.baseline - upper.baseline <= MAX_LINE_PITCH * upper.style.size


def _has_style_of(title: Block, block: Block) -> bool:
    first, second = style_of(title), style_of(block)
    if sum(map(str.isalpha, block.text)) <= len("LTD"):  # too few letters to have a case
        second = second._replace(capitals=first.capitals, marked=first.marked)
    if block.text[:1] == "(" or not first.capitals:  # "(Pages 1-10)" after capitals; a postcode after lower case
        first, second = first.ignoring_case(), second.ignoring_case()
    return first == second


def _starts_new_entry(title: Block, block: Block) -> bool:
    """Whether the label of a block is a list label or the next number, rather than a year or house number."""
    if has_open_bracket(title.text) and block.full_text.count(")") > block.full_text.count("("):
        return False  # "(Agenda Item" over "7)"
    if block.label is not None and (block.label not in "-–—" if block.bullet else _LIST_LABEL.fullmatch(block.label)):
        return True
    first, second = parse_number(title.full_text), parse_number(block.full_text)
    if first is None or second is None:
        return False
    step = step_between(first, second)
    in_sequence = step is not None and 0 <= step <= MAX_SMALL_STEP
    return in_sequence or block.position.hanging or (block.label or "").endswith(".")


def merge_blocks(blocks: Sequence[Block], text: str) -> Block:
    """Return one block with a text, in the style of the first of some blocks, that cites them all."""
    return replace(
        blocks[0],
        text=text,
        lines=[line for block in blocks for line in block.lines],
        source_lines=source_lines_of(blocks),
        pages=tuple(dict.fromkeys(page for block in blocks for page in block.pages)),
        struck=tuple(words for block in blocks for words in block.struck),
        sources=tuple(source for block in blocks for source in block.sources),
        side_blocks=tuple(side for block in blocks for side in block.side_blocks),
    )


def _joined(title: Block, block: Block) -> Block:
    text = join_lines((title.text, f"{block.label} {block.text}".strip() if block.label else block.text))
    joined = merge_blocks((title, block), text)
    if block.lead:  # body text runs on after the title
        lead = text[: len(text) - len(block.text) + len(block.lead)]
        return replace(
            joined,
            kind=block.kind,
            lead=lead,
            bold_spans=block.bold_spans,
            bold=False,
            underlined=False,
            capitals=False,
        )
    return joined
