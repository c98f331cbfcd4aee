"""The rows of a table that was typed as lines of text."""

from collections.abc import Callable, Iterator, Sequence
from typing import NamedTuple

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.text import join_lines

LISTED = "listed"
"""The `Table.method` of a list with a status on each line, which has no header."""

TypedRow = dict[int, list[str]]
"""The cells on each line of a row, by the index of the line. The last cells may be missing."""

Aligner = Callable[[int, int], list[str]]
"""Given the indices of a header and a line, returns the line's text under each header; empty if it does not fit."""

MAX_SKIPPED_LINES = 3  # empty lines and rules between two rows

RULE = regex.compile(r"[ \t|+:=_─-╿-]*")
GAP = regex.compile(r"\s{2,}|\t")
_SINGLE_SPACED = regex.compile(r"\S+(?: \S+)*")


class TypedTable(NamedTuple):
    """The indices of a table's lines, its rows, and whether the first is a header."""

    lines: range
    rows: list[TypedRow]
    has_header: bool

    @property
    def width(self) -> int:
        """The number of columns."""
        return max(len(cells) for row in self.rows for cells in row.values())

    @property
    def texts(self) -> list[list[str]]:
        """The text of each cell, row by row. The heading of a group has one cell, which spans the table."""
        width = self.width
        return [join_cells(row, 1 if is_group_heading(row) else width) for row in self.rows]


def align_characters(lines: Sequence[str], header: int, index: int) -> list[str]:
    """An `Aligner` for text in which every character is equally wide."""
    columns = list(_SINGLE_SPACED.finditer(lines[header].expandtabs()))
    cells = [""] * len(columns)
    for chunk in _SINGLE_SPACED.finditer(lines[index].expandtabs()):
        under = [at for at, name in enumerate(columns) if name.start() < chunk.end() and chunk.start() < name.end()]
        if len(under) != 1 or cells[under[0]]:
            return []
        cells[under[0]] = chunk.group()
    return cells


def filled_lines(lines: Sequence[str], indices: range) -> Iterator[int]:
    """The indices of the lines that are neither empty nor rules, up to a large gap."""
    skipped = 0
    for index in indices:
        skipped = skipped + 1 if RULE.fullmatch(lines[index]) else 0
        if skipped > MAX_SKIPPED_LINES:
            return
        if not skipped:
            yield index


def is_group_heading(row: TypedRow) -> bool:
    """Whether a row is not divided into cells."""
    return all(len(cells) == 1 for cells in row.values())


def join_cells(row: TypedRow, width: int) -> list[str]:
    """The text of each cell of a row, with its lines joined."""
    return [join_lines(cells[column] for cells in row.values() if column < len(cells)) for column in range(width)]
