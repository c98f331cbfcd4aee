"""Find where each agenda item or minute starts among the blocks of its section.

Blocks do not point to records, so an item is located by its evidence (page and box) and by its number and title.
"""

from collections.abc import Iterator, Sequence
from enum import IntEnum
from functools import cached_property
from itertools import islice
from typing import NamedTuple

from agendaparse.grammar.text import WORD, words_in
from agendaparse.models import AgendaItem, MinuteItem, SectionBlock, Where
from agendaparse.models.common import line_span

TITLE_WORDS = 4  # leading words of a title that are compared; the rest may have wrapped into another block
MIN_OVERLAP_PT = 1.0  # two boxes that share less height only touch
FIRST_LINE_PT = 20.0  # height of the strip at the top of an item in which its heading starts

Item = AgendaItem | MinuteItem


class TextPosition(NamedTuple):
    """A point in a section: the index of a block, and a row of its table or a character of its text."""

    block: int
    offset: int = 0


class _Match(IntEnum):
    """How well a text matches the heading of an item, weakest first."""

    BOX_ONLY = 0
    TITLE_INSIDE = 1
    TITLE_FIRST = 2
    NUMBER_INSIDE = 3
    EXACT = 4  # the text starts with the number and title, or is the whole title of an unnumbered item


class _SectionLine:
    """A block of text, or one row of a table."""

    def __init__(self, position: TextPosition, block: SectionBlock, text: str) -> None:
        self.position = position
        self.block = block
        self.text = text

    @cached_property
    def words(self) -> list[str]:
        return _lower_case_words(self.text)

    def position_of(self, word: int) -> TextPosition:
        """Where a word starts. A table row is not divided."""
        if word == 0 or self.block.table is not None:
            return self.position
        start = next(islice(WORD.finditer(self.text), word, None)).start()
        start = self.text.rfind(" ", 0, start) + 1  # keep an opening bracket with its word
        label_length = len(self.text) - len(self.block.text)
        return TextPosition(self.position.block, max(0, start - label_length))


def item_starts(blocks: Sequence[SectionBlock], items: Sequence[Item]) -> list[tuple[int, TextPosition]]:
    """Locate items in printed order.

    Returns:
        The index and the start of each item that was found. The starts are in increasing order.
    """
    lines = list(_lines(blocks))
    starts: list[tuple[int, TextPosition]] = []
    first_line = 0
    for index, item in enumerate(items):
        found = _find(item, lines, first_line, after=starts[-1][1] if starts else TextPosition(-1))
        if found is not None:
            first_line, position = found
            starts.append((index, _with_group_heading(blocks, position, item, starts[-1][1] if starts else None)))
    return starts


def agenda_end(blocks: Sequence[SectionBlock], last: AgendaItem, start: TextPosition) -> TextPosition:
    """Find where the last item of an agenda ends and the notices after it begin."""
    printed = " ".join(
        _lower_case_words(f"{last.group or ''} {last.number or ''} {last.title} {last.description or ''}")
    )
    for index in range(start.block + 1, len(blocks)):
        block = blocks[index]
        inside = any(_overlap(own, other) for own in block.where for other in last.where)
        if not inside and " ".join(_lower_case_words(block.full_text)) not in printed:
            return TextPosition(index)
    return TextPosition(len(blocks))


def _lines(blocks: Sequence[SectionBlock]) -> Iterator[_SectionLine]:
    for index, block in enumerate(blocks):
        if block.table is None:
            yield _SectionLine(TextPosition(index), block, block.full_text)
            continue
        yield _SectionLine(TextPosition(index), block, " ".join((block.table.title or "", *block.table.columns)))
        for row, cells in enumerate(block.table.rows):
            yield _SectionLine(TextPosition(index, row), block, " ".join(cells))


def _find(
    item: Item, lines: Sequence[_SectionLine], first_line: int, after: TextPosition
) -> tuple[int, TextPosition] | None:
    """The index of the line that matches the item's heading best, and the start of the heading in it."""
    number = _lower_case_words(item.number or "")
    title = _lower_case_words(_opening_text(item))
    evidence = item.where[0] if item.where else None
    best: tuple[_Match, int, TextPosition] | None = None
    for index in range(first_line, len(lines)):
        line = lines[index]
        if not _may_start_at(line.block, evidence):
            continue
        match, word = _match(line.words, number, title)
        position = line.position_of(word)
        if position <= after or (match is _Match.BOX_ONLY and not (evidence and evidence.bbox)):
            continue
        if best is None or match > best[0]:
            best = match, index, position
        if match is _Match.EXACT:
            break
    return None if best is None else best[1:]


def _opening_text(item: Item) -> str:
    if item.title or isinstance(item, AgendaItem):
        return item.title or ""
    return item.paragraphs[0].text if item.paragraphs else ""


def _match(words: list[str], number: list[str], title: list[str]) -> tuple[_Match, int]:
    """Compare a line with a heading. Also returns the index of the word at which the heading starts."""
    heading = number + title[:TITLE_WORDS]
    if not words or not heading:
        return _Match.BOX_ONLY, 0
    if (number and words[: len(heading)] == heading) or words == title:
        return _Match.EXACT if words != title or not number else _Match.NUMBER_INSIDE, 0
    if number and title and (at := _index(words, heading)) is not None:
        return _Match.NUMBER_INSIDE, at if at > 1 else 0  # "Item 4" and "Minute 12" start with their first word
    at = _index(words, title[:TITLE_WORDS]) if title else None
    if at is None:
        return _Match.BOX_ONLY, 0
    return (_Match.TITLE_FIRST, 0) if at <= len(number) + 1 else (_Match.TITLE_INSIDE, at)


def _index(words: list[str], phrase: list[str]) -> int | None:
    starts = (at for at, word in enumerate(words) if word == phrase[0])
    return next((at for at in starts if words[at : at + len(phrase)] == phrase), None)


def _may_start_at(block: SectionBlock, evidence: Where | None) -> bool:
    """Whether a block covers the first line of an item, as far as the source has pages, boxes or lines."""
    if evidence and evidence.lines and (lines := line_span(block.where)):
        return lines[0] <= evidence.lines[1] and evidence.lines[0] <= lines[1]
    if evidence is None or evidence.page is None:
        return True
    for own in block.where:
        if own.page != evidence.page:
            continue
        if own.bbox is None or evidence.bbox is None:
            return True
        return _overlap(own, evidence) and own.bbox[1] < evidence.bbox[1] + FIRST_LINE_PT
    return False


def _overlap(a: Where, b: Where) -> bool:
    if a.page != b.page or a.bbox is None or b.bbox is None:
        return False
    width = min(a.bbox[2], b.bbox[2]) - max(a.bbox[0], b.bbox[0])
    height = min(a.bbox[3], b.bbox[3]) - max(a.bbox[1], b.bbox[1])
    return width > 0 and height > MIN_OVERLAP_PT


def _with_group_heading(
    blocks: Sequence[SectionBlock], start: TextPosition, item: Item, previous: TextPosition | None
) -> TextPosition:
    """Move a start back over the heading of the item's group ("Part II"), which is not part of the item before."""
    before = TextPosition(start.block - 1)
    if start.offset or start.block == 0 or not item.group or (previous is not None and before <= previous):
        return start
    return before if _lower_case_words(blocks[before.block].text) == _lower_case_words(item.group) else start


def _lower_case_words(text: str) -> list[str]:
    return [word.casefold() for word in words_in(text)]
