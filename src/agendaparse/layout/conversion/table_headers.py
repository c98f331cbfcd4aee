"""Restore the spans of table headers, which Markdown cannot express.

A converter writes a merged cell as its text followed by empty cells, to the right and below.
"""

from collections.abc import Mapping, Sequence
from dataclasses import replace
from itertools import pairwise

from agendaparse.document import Cell
from agendaparse.layout.labels import is_label

MAX_LEVELS = 3
MAX_WORDS = 24  # in a header cell
MAX_LEVEL_WORDS = 6  # the same, in a header of several levels

CellsByColumn = Mapping[int, Cell]
"""The cells of a row by column."""


def with_header_spans(cells: list[Cell], width: int) -> list[Cell]:
    """The cells of a table, with the header cells merged again where their empty neighbours show a span."""
    rows = [{cell.column: cell for cell in cells if cell.row == row} for row in range(MAX_LEVELS)]
    last = cells[-1].row if cells else 0
    if 0 < last < MAX_LEVELS and _has_mostly_figures(rows[last]):
        rows[last] = {}  # figures with nothing below them are the body, as in a box of totals
    header = _nested_header(rows, width) or _interleaved_header(rows[0], rows[1], width)
    depth = max((cell.row + cell.rowspan for cell in header), default=0)
    return _span_label_column([*header, *(cell for cell in cells if cell.row >= depth)])


def _has_mostly_figures(row: CellsByColumn) -> bool:
    texts = [cell.text for cell in row.values() if cell.text]
    return 2 * sum(any(map(str.isalpha, text)) for text in texts) < len(texts)


def _nested_header(rows: Sequence[CellsByColumn], width: int) -> list[Cell]:
    """A header in which some cells are divided into columns below and others are not; else empty."""
    for depth in range(MAX_LEVELS, 1, -1):
        if width < 3 or any(len(row) != width for row in rows[:depth]):
            continue
        header = _levels(rows[:depth], 0, width)
        if any(cell.rowspan == depth for cell in header) and any(cell.colspan > 1 for cell in header):
            return sorted(header, key=lambda cell: (cell.row, cell.column))
    return []


def _levels(rows: Sequence[CellsByColumn], first: int, end: int) -> list[Cell]:
    """The header cells over a range of columns, with their spans; empty if the rows do not form a header."""
    starts = [column for column in range(first, end) if rows[0][column].text]
    if not starts or starts[0] != first:
        return []
    header: list[Cell] = []
    for start, stop in pairwise([*starts, end]):
        cell = rows[0][start]
        divided = any(row[column].text for row in rows[1:] for column in range(start, stop))
        below = _levels(rows[1:], start, stop) if divided else []
        if len(cell.text.split()) > MAX_LEVEL_WORDS or ((divided or stop - start > 1) and not below):
            return []
        header += [replace(cell, rowspan=1 if divided else len(rows), colspan=stop - start, header=True), *below]
    return header


def _interleaved_header(first: CellsByColumn, second: CellsByColumn, width: int) -> list[Cell]:
    """One header from two rows that fill each other's gaps; else empty."""
    above, below = ({column for column, cell in row.items() if cell.text} for row in (first, second))
    complete = width > 2 and len(below) > len(above) > 0 and not above & below and len(above | below) == width
    if not complete or any(len(cell.text.split()) > MAX_WORDS for cell in (*first.values(), *second.values())):
        return []
    chosen = ((first if column in above else second)[column] for column in sorted(above | below))
    return [replace(cell, row=0, rowspan=2, header=True) for cell in chosen]


def _span_label_column(cells: list[Cell]) -> list[Cell]:
    """Extend a header over a column of labels ("a.", "b.") to the next column, if that has no header of its own."""
    at = {(cell.row, cell.column): cell for cell in cells}
    for row in (0, 1):
        header_cell = at.get((row, 0))
        empty = at.get((row, 1))
        if (
            header_cell is None
            or empty is None
            or not header_cell.text
            or empty.text
            or is_label(header_cell.text)
            or header_cell.colspan > 1
        ):
            continue
        below = [(at.get((other, 0)), at.get((other, 1))) for other in range(row + 1, cells[-1].row + 1)]
        if len(below) > 1 and all(label and text and is_label(label.text) and text.text for label, text in below):
            return [replace(cell, colspan=2) if cell is header_cell else cell for cell in cells if cell is not empty]
    return cells
