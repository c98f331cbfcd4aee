"""Place the cells of a tagged row that has fewer cells than its table has columns.

Some programs tag a merged cell without its span, and others leave out empty cells. Either way, the later cells of the
row are tagged too far to the left, so that a header stands over the wrong figures.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from itertools import pairwise

from agendaparse.layout.tables.columns import Interval, extents_of
from agendaparse.layout.tables.grid import RuledGrid
from agendaparse.layout.tables.tagged_cells import TaggedCell, by_row, overlapped_columns

_CENTRED_PT = 12.0  # from the middle of a header to the middle of the text in its columns, at most

_Row = Sequence[TaggedCell]
_Extents = dict[int, Interval]  # of the text in each column
_Grids = Mapping[int, Sequence[RuledGrid]]  # by PDF page


def align_short_rows(cells: Sequence[TaggedCell], grids: _Grids) -> None:
    """Give each cell of a short row the columns in which it is printed."""
    rows = by_row(cells).values()
    width = max(cell.column + cell.colspan for cell in cells)
    short = [row for row in rows if row[-1].column + row[-1].colspan < width]
    full = [row for row in rows if len(row) == width]
    if not short or not full:
        return
    tall = (cell for cell in cells if cell.rowspan > 1)
    spanned = {number for cell in tall for number in range(cell.row, cell.row + cell.rowspan)}
    extents = extents_of((cell.column, *cell.extent) for row in full for cell in row if cell.runs)
    for row in short:
        if row[0].row in spanned:
            continue
        spans = _drawn_spans(row, extents, width, grids) or _overlapped_spans(row, extents, width)
        if not spans and row[0].row < full[0][0].row:
            spans = _centred_spans(row, extents, width)
        for cell, span in zip(row, spans, strict=False):
            cell.column, cell.colspan = span.start, len(span)


def _drawn_spans(row: _Row, extents: _Extents, width: int, grids: _Grids) -> list[range]:
    """The columns inside the rules around each of several cells. An empty cell takes the next column."""
    if len(row) == 1:  # rules around a whole row do not show which column its only text is in
        return []
    spans: list[range] = []
    free = 0
    for cell in row:
        columns = _drawn_columns(cell, extents, grids) if cell.runs else [free]
        if not columns or not free <= min(columns) < width:
            return []
        free = max(columns) + 1
        spans.append(range(min(columns), free))
    return spans


def _drawn_columns(cell: TaggedCell, extents: _Extents, grids: _Grids) -> list[int]:
    page = min(cell.runs)
    text = cell.runs[page][0].box
    for grid in grids[page]:
        if (index := grid.region_at(text.mid_x, text.mid_y)) is not None:
            box = grid.box_of(grid.regions[index])
            return [column for column, (left, right) in extents.items() if box.x0 < (left + right) / 2 < box.x1]
    return []


def _overlapped_spans(row: _Row, extents: _Extents, width: int) -> list[range]:
    """The one column that the text of each cell is in. A lone cell that is in several spans the table."""
    columns = [overlapped_columns(cell, extents) for cell in row]
    if len(row) == 1 and len(columns[0]) > 1:
        return [range(width)]
    if all(len(one) == 1 for one in columns) and all(left < right for left, right in pairwise(columns)):
        return [range(column, column + cell.colspan) for cell, (column,) in zip(row, columns, strict=True)]
    return []


def _centred_spans(row: _Row, extents: _Extents, width: int) -> list[range]:
    """Share all the columns among headers that are centred over them. The first cell heads the names of the rows."""
    spans = [range(1)]
    for cell in row[1:]:
        first = spans[-1].stop
        last = _last_column_under(cell, first, extents) if cell.runs else first
        if last is None:
            return []
        spans.append(range(first, last + 1))
    return spans if spans[-1].stop == width else []


def _last_column_under(header: TaggedCell, first: int, extents: _Extents) -> int | None:
    """The last of the columns from `first` that a header is centred over; None if it is over no such group."""
    if first not in extents:
        return None
    middle, left = sum(header.extent) / 2, extents[first][0]
    offset, last = min((abs((left + extents[last][1]) / 2 - middle), last) for last in extents if last >= first)
    return last if offset <= _CENTRED_PT else None
