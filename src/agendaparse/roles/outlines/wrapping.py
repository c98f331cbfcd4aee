"""Join headings that layout left in several blocks: a title over several lines, a number wrapped in a narrow cell."""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Sequence
from dataclasses import replace
from itertools import pairwise
from typing import NamedTuple

from agendaparse.consecutive import join_consecutive
from agendaparse.document import Block, Line
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.line_breaks import ends_mid_phrase
from agendaparse.grammar.numbers.heading_numbers import parse_lone_number, parse_number, step_between
from agendaparse.grammar.sentences import has_open_bracket
from agendaparse.grammar.text import join_lines
from agendaparse.layout.breaks import next_word_fitted
from agendaparse.roles.outlines.series import MAX_SMALL_STEP
from agendaparse.roles.outlines.styles import BlockStyle, body_style, style_of

LEFT_EDGE_TOLERANCE = 4.0  # points by which two left edges may differ
MAX_HANGING_INDENT = 75.0  # points from the left edge of a number to the further lines of its title
MAX_LINE_PITCH = 1.6  # distance between the lines of one paragraph, in type sizes
RIGHT_INDENT = 0.1  # share of the text width by which a heading's cell or frame may be narrower than the body
UNFINISHED_SLACK = 0.5  # the same for a line that ends with "and", a dash or an open bracket
MARGIN_PERCENTILE = 95  # of the right edges of lines, which is taken as the margin
MAX_LABEL_CHARS = 24
MAX_FRAGMENT_CHARS = 10  # of the part of a number that fits on one line of its cell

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


def join_wrapped_titles(blocks: Sequence[Block], never_join: Callable[[Block], bool] = lambda _: False) -> list[Block]:
    """Join each numbered, emphasised block with the blocks in the same style that continue its last line.

    The further lines may hang under the title, be flush with the number or be on the next page.

    Args:
        blocks: The blocks of a paper in reading order; they are not changed.
        never_join: Whether a block is never part of a title in this kind of paper, such as "RESOLVED" in minutes.
    """
    margin = _right_margin(blocks)

    def continues(title: Block, block: Block) -> bool:
        return _continues(title, block, margin) and not (never_join(block) or never_join(title))

    return join_consecutive(blocks, continues, _joined)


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
    return not title.text.endswith((":", ":-")) and _wraps_into(title, block, margin)


def _wraps_into(title: Block, block: Block, margin: float) -> bool:
    """Whether a block is aligned under a title, and its first word would not have fitted on the title's last line."""
    left = min(title.left, title.indent)
    if (
        not left - MAX_HANGING_INDENT * title.position.hanging - LEFT_EDGE_TOLERANCE
        <= block.left
        <= left + MAX_HANGING_INDENT
    ):
        return False
    unfinished = ends_mid_phrase(title.text) or has_open_bracket(title.text)
    same_page = title.lines[-1].page == block.lines[0].page  # otherwise the spacing is no evidence
    slack = (UNFINISHED_SLACK if unfinished else RIGHT_INDENT if same_page else 0.0) * (margin - left)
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


def _joined(title: Block, block: Block) -> Block:
    text = join_lines((title.text, f"{block.label} {block.text}".strip() if block.label else block.text))
    joined = replace(
        title,
        text=text,
        lines=[*title.lines, *block.lines],
        pages=tuple(dict.fromkeys((*title.pages, *block.pages))),
        struck=title.struck + block.struck,
        sources=title.sources + block.sources,
        side_blocks=title.side_blocks + block.side_blocks,
    )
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


def attach_numbers(blocks: Sequence[Block]) -> list[Block]:
    """Make a number that is a block of its own, such as "21 :", the label of the emphasised title next to it.

    Unless it is unmistakable, another number must have the same shape. The blocks passed in are not changed.
    """
    body = body_style(blocks)
    shapes = {
        index: number.shape
        for index, (block, title) in enumerate(pairwise(blocks))
        if len(block.full_text) <= MAX_LABEL_CHARS and (number := parse_number(block.full_text)) is not None
        if number.end == len(block.full_text) and _is_title_for(block, title, body)
    }
    counts = Counter(shapes.values())
    result: list[Block] = []
    for index, block in enumerate(blocks):
        if index - 1 in shapes and (counts[shapes[index - 1]] > 1 or _is_surely_number(blocks, index - 1)):
            result.append(_with_number(block, block.full_text, blocks[index - 1].full_text, [result.pop()]))
        else:
            result.append(block)
    return result


def _is_surely_number(blocks: Sequence[Block], index: int) -> bool:
    """Whether a number is an emphasised "1." or "Item 1" that cannot belong to a title above it."""
    number = blocks[index]
    is_marked = number.full_text.endswith(".") or number.full_text.lower().startswith("item ")
    return number.emphasised and is_marked and not (index and blocks[index - 1].emphasised)


def _is_title_for(number: Block, title: Block, body: BlockStyle) -> bool:
    if (
        number.table is not None
        or title.table is not None
        or not (title.text and style_of(title).stands_out_from(body))
    ):
        return False
    if title.position.hanging and title.label is not None:  # it has a number in the margin already
        return False
    if number.is_left_of(title):
        return True
    may_be_page_number = number.full_text.isdecimal() and bool(number.lines) and not number.emphasised
    return not may_be_page_number and (
        title.label is None or (title.label.isdecimal() and not number.full_text.isdecimal())
    )


def _with_number(title: Block, text: str, number: str, fragments: Sequence[Block]) -> Block:
    """A copy of `title` with this text, labelled with the number that the blocks `fragments` make."""
    return replace(
        title,
        text=text,
        lead=title.lead and text[: len(text) - len(title.text) + len(title.lead)],
        label=number,
        number=parse_lone_number(number),
        position=title.position._replace(hanging=True, number_left=fragments[0].number_left),
        sources=tuple(source for one in fragments if one is not title for source in one.sources) + title.sources,
    )


class _Fragment(NamedTuple):
    """The word at the left edge of a block, which may be part of a number, and the text beside it."""

    block: Block
    word: str
    rest: str


def join_wrapped_numbers(blocks: Sequence[Block]) -> list[Block]:
    """Join numbers that wrap in a narrow column, such as "PAR" over "14" or "10" over "4.".

    The number becomes the label of the title beside it. A second line of the title stays a block of its own, for
    `join_wrapped_titles`. The blocks passed in are not changed.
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
    if number is None:
        return None
    fragments = (upper.block, lower.block)
    beside = next((block for block in following if upper.block.is_left_of(block)), None)
    if not upper.rest and lower.rest and position == 0:  # the title is level with the second part
        return [_with_number(lower.block, lower.rest, number, fragments)], 1
    if upper.rest and position == 0:
        title, used = _with_number(upper.block, upper.rest, number, fragments), 1
    elif not upper.rest and beside is not None:
        title, used = _with_number(beside, beside.full_text, number, fragments), 2
    else:
        return None
    if not lower.rest:
        return [title], used
    second_line = replace(lower.block, text=lower.rest, label=None, number=None)
    return ([title, second_line], used) if repeated or _has_style_of(title, second_line) else None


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
