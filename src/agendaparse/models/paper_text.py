"""Find where the printed lines of a record's text start, so that the record need not keep its paper.

A record stores a text as one line, but its paper has each printed block. The starts are numbers, and hold no text.
They are found whenever a pack is built or loaded, so the search must be quick.
"""

from __future__ import annotations

from bisect import bisect_right
from collections.abc import Iterable, Iterator, Mapping, Sequence
from itertools import accumulate
from typing import TYPE_CHECKING, Final, NamedTuple
from zlib import crc32

from agendaparse.models.overlap import may_share_line

if TYPE_CHECKING:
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


def checksum(text: str) -> int:
    """A number that identifies a text, in any process."""
    return crc32(text.encode(errors="replace"))


class PaperText:
    """The text of a paper, in which to find the lines of its records. Pickles of 0.20.0 name this class."""

    def __init__(self, blocks: Sequence[SectionBlock]) -> None:
        """Join the blocks of a section. Each row of a table is a line."""
        self._lines = lines = []
        for block in blocks:
            if block.table is None:
                lines.append((block, block.text))
            else:
                lines += [(block, _row_text(row)) for row in (block.table.columns, *block.table.rows)]
        self._single_lines = {text for _, text in lines}
        printed = [f"{block.label} {text} " if block.label else f"{text} " for block, text in lines]
        self._text = "".join(printed)
        self._ends = list(accumulate(map(len, printed)))
        self._latest = 0  # where the last text was found; most are sought in printed order

    def line_starts(self, texts: Iterable[str | None], tables: Sequence[Table] = ()) -> LineStarts:
        """Find the lines of some texts. `tables` were read from running text, so their rows are not blocks."""
        found = {}
        for text in filter(None, texts):
            starts = tuple(_starts_of_rows(text, tables)) if tables else ()
            if text not in self._single_lines:
                starts += tuple(self._starts_of_blocks(text))
            if starts:
                found[checksum(text)] = starts
        return found

    def _locate(self, text: str) -> int | None:
        """Where a text is printed or, failing that, its longest opening."""
        for size in (None, *LOCATING_CHARS):
            opening = text[:size]
            for start in (self._latest, 0):
                if (place := self._text.find(opening, start)) >= 0:
                    self._latest = place
                    return place
        return None

    def _starts_of_blocks(self, text: str) -> Iterator[LineStart]:
        """Seek each block after the one in which a text starts, in order, until the text ends."""
        if (place := self._locate(text)) is None:
            return
        found = bisect_right(self._ends, place)
        previous, line = self._lines[found]
        rest = self._text[place : self._ends[found] - 1]
        if len(rest) > len(line):
            yield LineStart(len(rest) - len(line), has_label=True)
        done = _shared_length(text, 0, rest)
        for index in range(found + 1, len(self._lines)):
            if done >= len(text) or index > found + MAX_SKIPPED_BLOCKS:
                return
            block, line = self._lines[index]
            if not line or not (offset := text.find(f" {line[:OPENING_CHARS]}", done) + 1):
                continue
            gap = text[done:offset].split()
            before = gap[-1].strip(LABEL_PUNCTUATION) if gap else ""
            has_label = bool(block.label and gap and before == block.label.strip(LABEL_PUNCTUATION))
            if has_label or not before or len(line) >= OPENING_CHARS:  # a short block may be a word in another
                if not _is_beside(previous, block):
                    yield LineStart(offset, has_label, block.kind == "heading")
                previous, found, done = block, index, offset + _shared_length(text, offset, line)


def _starts_of_rows(text: str, tables: Sequence[Table]) -> Iterator[LineStart]:
    """The start of each row that a text has, and of what follows it. A lone cell may only be quoted."""
    done = 0
    for row in (row for table in tables for row in table.rows if sum(map(bool, row)) > 1):
        line = _row_text(row)
        if (offset := text.find(line, done)) >= 0:
            done = offset + len(line)
            yield from (LineStart(offset), LineStart(done + 1))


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
