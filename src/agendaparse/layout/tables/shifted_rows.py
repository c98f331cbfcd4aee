"""Correct a tagged table whose tags put text in the wrong columns, because cells are missing, extra or reordered."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from itertools import pairwise, takewhile

from agendaparse.layout.tables.columns import Interval, extents_of, is_numeric
from agendaparse.layout.tables.edges import SNAP
from agendaparse.layout.tables.grid import RuledGrid
from agendaparse.layout.tables.header_rows import MAX_HEADER_ROWS
from agendaparse.layout.tables.tagged_cells import TaggedCell, by_row

MIN_MISPLACED = 3  # figures, which show that the tags are wrong


def realigned(cells: list[TaggedCell]) -> list[TaggedCell]:
    """Return the cells with text, in the columns where they are printed, if the tags are wrong; else all, unchanged."""
    ends = {cell.row: cell.column + cell.colspan for cell in cells}
    if len(set(ends.values())) < 2 and all(cell.rowspan == 1 for cell in cells):  # most tables
        return cells
    rows = list(by_row(cell for cell in cells if cell.runs).values())
    width = max(map(len, rows))
    full_rows = [row for row in rows if len(row) == width]
    extents = list(extents_of((column, *cell.extent) for row in full_rows for column, cell in enumerate(row)).values())
    if _count_misplaced(rows, full_rows[-1], extents) < MIN_MISPLACED:
        return cells
    places = [_places(row, extents) for row in rows]
    if any(left.start >= right.start for row in places for left, right in pairwise(row)):
        return cells
    for row, spans in zip(rows, places, strict=True):
        limits = [*(span.start for span in spans[1:]), width]
        for cell, span, limit in zip(row, spans, limits, strict=True):
            cell.column = span.start
            cell.colspan = min(span.stop, limit) - span.start
            cell.rowspan = 1
    return [cell for row in rows for cell in row]


def _count_misplaced(
    rows: Sequence[Sequence[TaggedCell]], full_row: Sequence[TaggedCell], extents: Sequence[Interval]
) -> int:
    """Count the figures that are printed in line with a cell of a full row, but tagged in another column."""
    count = 0
    for cell in (cell for row in rows for cell in row if _is_figure(cell)):
        columns = _overlapped(cell, extents)
        if len(columns) == 1:
            other = full_row[columns[0]]
            if not -cell.colspan < cell.column - other.column < other.colspan:
                count += 1
    return count


def _is_figure(cell: TaggedCell) -> bool:
    return all(is_numeric("".join(run.text for run in runs)) for runs in cell.runs.values())


def _overlapped(cell: TaggedCell, extents: Sequence[Interval]) -> list[int]:
    x0, x1 = cell.extent
    return [column for column, (left, right) in enumerate(extents) if min(x1, right) > max(x0, left)]


def _places(row: Sequence[TaggedCell], extents: Sequence[Interval]) -> list[range]:
    """The columns that each cell of a row overlaps, or else the nearest."""
    if len(row) == len(extents):
        return [range(column, column + 1) for column in range(len(row))]
    if len(row) == 1 and len(_overlapped(row[0], extents)) > 1:  # a caption or a heading
        return [range(len(extents))]
    places = []
    for cell in row:
        distances = [abs(sum(extent) - sum(cell.extent)) for extent in extents]
        columns = _overlapped(cell, extents) or [distances.index(min(distances))]
        places.append(range(columns[0], columns[-1] + 1))
    return places


def place_second_halves(cells: Sequence[TaggedCell], grids: Mapping[int, Sequence[RuledGrid]]) -> bool:
    """Move the text that continues a row of the page before to the columns where it is printed.

    Word tags the empty cells of such a row first. The page may have no whole row to compare it with, so the rules
    give the columns. The result is true if they did, which shows that every tagged column is drawn.
    """
    is_placed = False
    top = takewhile(lambda cell: cell.row <= MAX_HEADER_ROWS, cells)
    for row in by_row(top).values():
        filled = [cell for cell in row if cell.runs]
        if row[0].runs or not filled or any(cell.column != n or cell.colspan > 1 for n, cell in enumerate(row)):
            continue
        columns = [column for cell in filled if (column := _ruled_column(cell, grids, len(row))) is not None]
        if len(set(columns)) == len(filled):
            empty = [cell for cell in row if not cell.runs]
            free = [column for column in range(len(row)) if column not in columns]
            for cell, column in zip(filled + empty, columns + free, strict=True):
                cell.column = column
            is_placed = True
    return is_placed


def _ruled_column(cell: TaggedCell, grids: Mapping[int, Sequence[RuledGrid]], width: int) -> int | None:
    """A cell's column among the rules that run from its text to the foot of the grid; None unless they make `width`."""
    page = min(cell.runs)
    box = cell.runs[page][0].box
    for grid in grids[page]:
        rules = {edge.at for edge in grid.vertical if edge.start <= box.mid_y and edge.end >= grid.ys[-1] - SNAP}
        if len(rules) == width + 1 and min(rules) < box.mid_x < max(rules) and box.mid_y < grid.ys[-1]:
            return sum(x < box.mid_x for x in rules) - 1
    return None
