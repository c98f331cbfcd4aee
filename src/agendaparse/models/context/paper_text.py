"""Find where the printed lines of a record's text start, so that the record need not keep its paper.

A record stores a text as one line, but its paper has each printed block. The starts are numbers, and hold no text.
They are found whenever a pack is built or loaded, so the search must be quick.
"""

from __future__ import annotations

from bisect import bisect_left
from collections.abc import Iterable, Iterator, Mapping, Sequence
from itertools import accumulate, count
from operator import add
from typing import TYPE_CHECKING, Final, NamedTuple
from zlib import crc32

from agendaparse.models.overlap import Position, may_share_line, start_of
from agendaparse.utils.grouping import group_pairs

if TYPE_CHECKING:
    from agendaparse.models.common import Where
    from agendaparse.models.rag import RagTable
    from agendaparse.models.section import SectionBlock
    from agendaparse.models.table import Table

OPENING_CHARS: Final = 30  # that identify a block in a text
LOCATING_CHARS: Final = (120, 40, 12)  # the openings by which a text is sought, if it is not printed exactly
MAX_SKIPPED_BLOCKS: Final = 40  # in a row that a text lacks, such as a cue, a vote or the notes in a margin
LABEL_PUNCTUATION: Final = ".,;:()[]'\"‘’“”"


class LineStart(NamedTuple):
    """The index in a text of the first word of a printed line, which follows the line's label if it has one."""

    offset: int
    has_label: bool = False
    is_heading: bool = False


LineStarts = Mapping[int, Sequence[LineStart]]
"""The starts in each text that has several lines, by the `checksum` of the text. So an edited text has none."""


class ReportLayout(NamedTuple):
    """What a view needs to put a report's tables among its texts.

    Attributes:
        positions: The sorted positions of the blocks and rows with each `opening_checksum`. Only its paper has those of
            the lines of a long text, and the order of a file that has no pages, such as a Word file.
        rag_tables: The RAG tables that it prints, which are records of the pack. A public report has no exempt one.
        unread_pictures: The places of its pictures that may show a table, and were not read.
    """

    positions: Mapping[int, Sequence[Position]] = {}
    rag_tables: tuple[RagTable, ...] = ()
    unread_pictures: tuple[Where, ...] = ()


def opening_checksum(cells: Sequence[str]) -> int:
    """A number that identifies a block or a row by its first words."""
    return checksum(_row_text(cells)[:OPENING_CHARS])


def checksum(text: str) -> int:
    """A number that identifies a text, in any process."""
    return crc32(text.encode(errors="replace"))


class PaperText:
    """The text of a paper, in which to find the lines of its records."""

    def __init__(self, blocks: Sequence[SectionBlock]) -> None:
        """Join the blocks of a section. Each row of a table is a line, and has the table as its block."""
        self._blocks: list[SectionBlock] = []
        self._lines: list[str] = []
        printed = []
        for block in blocks:
            if table := block.table:
                rows = [_row_text(row) for row in (table.columns, *table.rows)]
                self._blocks += [block] * len(rows)
                self._lines += rows
                printed += rows
            else:
                self._blocks.append(block)
                self._lines.append(block.text)
                printed.append(f"{block.label} {block.text}" if block.label else block.text)
        self._single_lines = set(self._lines)
        self._text = " ".join(printed)
        self._ends = list(map(add, accumulate(map(len, printed)), count()))  # a space follows each line
        self._latest = 0  # where the last text was found; most are sought in printed order

    def line_starts(self, texts: Iterable[str | None], tables: Sequence[Table] = ()) -> LineStarts:
        """Find the lines of some texts. `tables` were read from running text, so their rows are not blocks."""
        found = {}
        for text in filter(None, texts):
            starts = list(_starts_of_rows(text, tables)) if tables else []
            if text not in self._single_lines:
                starts += self._starts_of_blocks(text)
            if starts:
                found[checksum(text)] = tuple(starts)
        return found

    def positions(self) -> dict[int, list[Position]]:
        """The `positions` of a `ReportLayout`. Where the evidence gives none, the lines are counted."""
        placed = sorted(
            (opening_checksum([line]), start_of(block.where) or (0, index))
            for index, (block, line) in enumerate(zip(self._blocks, self._lines, strict=True))
            if line
        )
        return group_pairs(placed)

    def _starts_of_blocks(self, text: str) -> Iterable[LineStart]:
        if (place := self._find(text)) is not None:
            return self._starts_between(place, place + len(text))
        for size in LOCATING_CHARS:
            if (place := self._find(text[:size])) is not None:
                return self._sought_starts(text, place)
        return ()

    def _find(self, text: str) -> int | None:
        """The next place of a text, or else its first."""
        place = self._text.find(text[:OPENING_CHARS], self._latest)  # much quicker than a search for a long text
        if place >= 0 and not self._text.startswith(text, place):
            place = self._text.find(text, place)
        if place < 0 and (place := self._text.find(text, 0, self._latest + len(text))) < 0:
            return None
        self._latest = place
        return place

    def _starts_between(self, start: int, end: int) -> list[LineStart]:
        """The starts in a part of the paper."""
        starts = []
        first = bisect_left(self._ends, start)
        for index in range(first, bisect_left(self._ends, end, first) + 1):
            block = self._blocks[index]
            offset = self._ends[index] - len(self._lines[index]) - start
            if offset > 0 and (index == first or not _is_beside(self._blocks[index - 1], block)):
                starts.append(LineStart(offset, bool(block.label), block.kind == "heading"))
        return starts

    def _sought_starts(self, text: str, place: int) -> Iterator[LineStart]:
        """The starts in a text that begins at a place but then differs. Each later block is sought in it, in order."""
        found = bisect_left(self._ends, place)
        yield from self._starts_between(place, self._ends[found])
        done = _shared_length(text, 0, self._text[place : self._ends[found]])
        for index in range(found + 1, len(self._lines)):
            if done >= len(text) or index > found + MAX_SKIPPED_BLOCKS:
                return
            block, line = self._blocks[index], self._lines[index]
            if not line or not (offset := text.find(f" {line[:OPENING_CHARS]}", done) + 1):
                continue
            gap = text[done:offset].split()
            before = gap[-1].strip(LABEL_PUNCTUATION) if gap else ""
            has_label = bool(block.label and gap and before == block.label.strip(LABEL_PUNCTUATION))
            if has_label or not before or len(line) >= OPENING_CHARS:  # a short block may be a word in another
                if not _is_beside(self._blocks[found], block):
                    yield LineStart(offset, has_label, block.kind == "heading")
                found, done = index, offset + _shared_length(text, offset, line)


def _starts_of_rows(text: str, tables: Sequence[Table]) -> Iterator[LineStart]:
    """The start of each row that a text has, and of any word after it. A lone cell may only be quoted."""
    done = 0
    for row in (row for table in tables for row in table.rows if sum(map(bool, row)) > 1):
        line = _row_text(row)
        if (offset := text.find(line, done)) >= 0:
            done = offset + len(line)
            yield LineStart(offset)
            if text[done + 1 : done + 2].isalnum():
                yield LineStart(done + 1)


def _row_text(row: Sequence[str]) -> str:
    return " ".join(filter(None, row))


def _shared_length(text: str, offset: int, line: str) -> int:
    """How many characters of a line a text has, from an offset."""
    part = text[offset : offset + len(line)]
    if line.startswith(part):
        return len(part)
    return next(index for index, char in enumerate(part) if char != line[index])


def _is_beside(left: SectionBlock, right: SectionBlock) -> bool:
    """Whether two blocks of text are in one row, as the cells of a table without rules may be."""
    if left.table or right.table or not left.where or not right.where:
        return False
    first, second = left.where[-1], right.where[0]
    return bool(first.bbox and second.bbox and first.bbox[2] <= second.bbox[0] and may_share_line(first, second))
