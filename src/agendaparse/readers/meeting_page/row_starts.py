"""Find the rows of a meeting page that has lost its markup.

A printed page may still have its table of items. Otherwise the rows are found from their numbers. The clerk's text has
numbers too, so dynamic programming chooses the series that counts upwards and best fits the template's words.
"""

from collections.abc import Iterator, Sequence
from dataclasses import replace
from itertools import accumulate, pairwise
from typing import NamedTuple

from agendaparse.document import Block, Item, Table
from agendaparse.document.texts import blocks_in
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.meetings.closings import mentions_exclusion
from agendaparse.grammar.meetings.minutes_words import GROUP_HEADING
from agendaparse.grammar.numbers.labels import integers_in
from agendaparse.grammar.sentences import ends_clause
from agendaparse.grammar.text_widths import GRID_FONT
from agendaparse.readers.meeting_page.template import (
    FILE_SIZE,
    MAX_NUMBER_CHARS,
    is_minutes_label,
    is_template_text,
    parse_number,
)

MAX_TITLE_WORDS = 14  # of a row without a number
MAX_SKIPPED_NUMBERS = 100  # in the text of one row

# The scores of a row in a series.
HAS_MINUTES = 9
STARTS_WITH_TEMPLATE_TEXT = 3
NEXT_NUMBER = 2
OTHER_NUMBER = -4
SENTENCE_AS_TITLE = -1
NOT_A_TITLE = -3

_SUB_ITEM = regex.compile(r"\(?(?P<letter>[a-z])[.)]?")


class PrintedRow(NamedTuple):
    """The number of a row, and its content from the title on."""

    number: str | None
    content: list[Item]


class _Start(NamedTuple):
    """A number that may start a row: its position, its value, its title, and the position after that title."""

    at: int
    number: str
    title: Block
    end: int

    @property
    def form(self) -> tuple[int, bool]:
        """What the rows of one page have in common: the number of blocks, and the weight of the title."""
        return self.end - self.at, _is_bold(self.title)


def _is_bold(block: Block) -> bool:
    """Whether a block is printed in bold. In plain text that is only the reader's guess at a heading."""
    return block.bold and block.style is not None and block.style.font != GRID_FONT


def is_item_table(item: Item) -> bool:
    """Whether an item is all or a part of the table of items, and not a table that the clerk typed."""
    return isinstance(item, Table) and any(is_template_text(block.text) for block in blocks_in([item]))


def is_number_cell(item: Item) -> bool:
    """Whether an item is only a number with a stop, which a page number or a year does not have."""
    return item.text.endswith(".") and parse_number(item.text) is not None


def rows_of_table(table: Table) -> Iterator[PrintedRow]:
    """The rows of a whole table of items."""
    for first, *rest in filter(None, table.rows):
        has_number_cell = bool(rest) and len(first.text) <= MAX_NUMBER_CHARS
        blocks = [block for cell in (rest if has_number_cell else [first, *rest]) for block in cell.blocks]
        if blocks and has_number_cell and first.text:
            number = parse_number(first.text) or first.text.removesuffix(".")
            yield PrintedRow(number, [_numbered_title(first.blocks[0], blocks[0]), *blocks[1:]])
        elif blocks:
            yield PrintedRow(None, [*blocks])


def loose_items(items: Sequence[Item]) -> list[Item]:
    """The items with any pieces of the table of items as blocks, and with each wrapped link in one block."""
    loose: list[Item] = []
    for item in items:
        for part in blocks_in([item]) if is_item_table(item) else [item]:
            above = loose[-1] if loose else None
            if isinstance(above, Block) and isinstance(part, Block) and _cuts_link(above.text, part.full_text):
                loose[-1] = _cited_with(replace(above, text=f"{above.text} {part.full_text}"), above, part)
            else:
                loose.append(part)
    return loose


def _cuts_link(above: str, below: str) -> bool:
    """Whether a link is cut before its number, which layout took for a label: "PDF / 120 KB", "for item / 7."."""
    if above.endswith("PDF"):
        return FILE_SIZE.fullmatch(f"PDF {below}") is not None
    return above.endswith(" text for item") and parse_number(below) is not None


def find_rows(items: Sequence[Item]) -> tuple[int, list[PrintedRow]]:
    """The position of the first numbered row among loose blocks, and all rows from there on."""
    starts = [start for at in range(len(items)) if (start := _start_at(items, at))]
    is_selected_from_number = bool(starts) and starts[0].at == 0 and is_number_cell(items[0])
    forms = sorted({start.form for start in (starts[:1] if is_selected_from_number else starts)}, reverse=True)
    readings = [_best_series([start for start in starts if start.form == form], items) for form in forms]
    if not readings:
        return 0, []
    _, series = max(readings, key=lambda reading: reading[0])
    rows: list[PrintedRow] = []
    for start, end in zip(series, [*(start.at for start in series[1:]), len(items)], strict=True):
        own, *unnumbered = _split_at_titles([start.title, *items[start.end : end]])
        rows.append(PrintedRow(start.number, own))
        rows.extend(PrintedRow(None, content) for content in unnumbered)
    return series[0].at, rows


def _start_at(items: Sequence[Item], at: int) -> _Start | None:
    """Read a number that is above its title, or on the same line."""
    block = items[at]
    if not isinstance(block, Block):
        return None
    if number := _row_number(block.full_text):
        title = items[at + 1] if at + 1 < len(items) else None
        return _Start(at, number, _numbered_title(block, title), at + 2) if isinstance(title, Block) else None
    first_word, _, rest = block.full_text.partition(" ")
    number = _row_number(first_word)
    return _Start(at, number, replace(block, label=None, text=rest), at + 1) if number else None


def _row_number(text: str) -> str | None:
    sub_item = _SUB_ITEM.fullmatch(text)
    return sub_item["letter"] if sub_item else parse_number(text)


def _numbered_title(number: Block, title: Block) -> Block:
    """A title that is cited with its number. What layout took for its label is part of it: "26 Mill Lane"."""
    return _cited_with(replace(title, label=None, text=title.full_text), number, title)


def _cited_with(block: Block, first: Block, second: Block) -> Block:
    """A block with the printed lines of the two that it was made from."""
    return replace(block, lines=first.lines + second.lines, source_lines=first.source_lines + second.source_lines)


def _best_series(starts: Sequence[_Start], items: Sequence[Item]) -> tuple[int, list[_Start]]:
    """The series with the highest score, and that score."""
    labels_before = [0, *accumulate(is_minutes_label(item.text) for item in items)]

    def row_score(start: _Start, end: int) -> int:
        return HAS_MINUTES if labels_before[end] > labels_before[start.at] else 0

    scores: list[int] = []  # of the best series that ends with each start
    previous: list[int] = []  # the start before it in that series, or -1
    for index, start in enumerate(starts):
        options = [(0, -1)]
        for earlier in range(max(index - MAX_SKIPPED_NUMBERS, 0), index):
            before = starts[earlier]
            if before.end <= start.at:
                step = _step_score(before.number, start.number)
                options.append((scores[earlier] + row_score(before, start.at) + step, earlier))
        score, best = max(options)
        scores.append(score + _title_score(start, items))
        previous.append(best)
    totals = [score + row_score(start, -1) for score, start in zip(scores, starts, strict=True)]
    index = totals.index(max(totals))
    series = []
    while index >= 0:
        series.append(starts[index])
        index = previous[index]
    return max(totals), series[::-1]


def _title_score(start: _Start, items: Sequence[Item]) -> int:
    text = start.title.text
    if any(is_template_text(item.text) for item in items[start.at : start.end + 1]) and not ends_clause(text):
        return STARTS_WITH_TEMPLATE_TEXT
    if text[:1].islower() or text.startswith(("That ", "£")) or _row_number(text):
        return NOT_A_TITLE
    return SENTENCE_AS_TITLE if ends_clause(text) else 0


def _step_score(before: str, after: str) -> int:
    """Score the step between two numbers. A sub-item scores less, because the clerk numbers paragraphs that way too."""
    first, second = integers_in(before), integers_in(after)
    if not first or not second:  # "4", "a", "b", "5"
        return 0
    if second[0] == first[0] and ("." in after or after[-1].isalpha()) and before != after:  # "4", "4.1"; "4", "4a"
        return 0
    changes = [new - old for old, new in zip(first, second, strict=False) if new != old]
    return NEXT_NUMBER if changes == [1] else OTHER_NUMBER


def _split_at_titles(content: list[Item]) -> list[list[Item]]:
    """Split the text between two numbers at the title of each row that has no number."""
    labels = [at for at, item in enumerate(content) if is_minutes_label(item.text)]
    cuts = set()
    for label, next_label in pairwise(labels):  # a row has only one
        mark = next(at for at in range(label + 1, next_label + 1) if is_template_text(content[at].text))
        titles = [at for at in range(label + 2, mark + 1) if _may_be_title(content[at], content[0])]
        cuts.update(titles[-1:])
    last_mark = max((at for at, item in enumerate(content) if is_template_text(item.text)), default=0)
    for at in range(last_mark + 1, len(content)):
        if _may_be_title(content[at], content[0]) and _divides_business(content, at):
            cuts.add(at)
    return [content[start:end] for start, end in pairwise([0, *sorted(cuts), len(content)])]


def _may_be_title(item: Item, known_title: Item) -> bool:
    if not (isinstance(item, Block) and isinstance(known_title, Block)):
        return False
    if item.label or _is_bold(item) != _is_bold(known_title):
        return False
    text = FILE_SIZE.sub("", item.text)
    is_short = len(text.split()) <= MAX_TITLE_WORDS
    return is_short and text[:1].isupper() and not ends_clause(text) and not is_template_text(text)


def _divides_business(content: Sequence[Item], at: int) -> bool:
    """Whether a title near the end of a row is about the items below: "Part II", "Exclusion of the public"."""
    if content[at - 1].text.endswith(":"):
        return False
    if mentions_exclusion(content[at].text):
        return not mentions_exclusion(content[0].text)
    return at == len(content) - 1 and GROUP_HEADING.match(content[at].text) is not None
