"""Give a table as many columns as a reader sees.

A word processor starts a column at every cell edge of any row. If the edges of two rows differ by a hair, a table of
four cells in each row has seven columns, and a cell no longer has the column number of its header.
"""

from collections.abc import Sequence
from dataclasses import replace

from agendaparse.document import Cell, Table

MIN_HEADERS = 3  # cells with text in a header row that shows which columns are only spacers


def with_normal_columns(table: Table) -> Table:
    """The table with the columns of its header, or else of its fullest row; unchanged if the other rows do not fit."""
    header = _without_spacers(table.rows[0]) if table.rows else []
    if len(header) == table.width:
        return table
    rows = _covering_cells(table)
    is_headed = len(header) >= MIN_HEADERS and all(cell.header or cell.bold for cell in header)
    for model in (header if is_headed else [], max(rows, key=len, default=[])):
        if 1 < len(model) < table.width and (cells := _fit_rows(rows, model)) is not None:
            reason = f"fitted to the {len(model)} columns of its header or fullest row, from {table.width}"
            return replace(table, cells=cells).note(with_normal_columns, reason)
    return table


def _without_spacers(row: Sequence[Cell]) -> list[Cell]:
    """The cells of a first row that have text, and a last one with a fill of its own, as a form's status has."""
    shading = {cell.fill for cell in row if cell.blocks}
    return [cell for cell in row if cell.blocks or (cell is row[-1] and cell.fill not in (None, *shading))]


def _covering_cells(table: Table) -> list[list[Cell]]:
    """The cells of each row from left to right, with those that span into it from above."""
    rows: list[list[Cell]] = [[] for _ in table.rows]
    for cell in sorted(table.cells, key=lambda cell: cell.column):
        for row in rows[cell.row : cell.row + cell.rowspan]:
            row.append(cell)
    return rows


def _fit_rows(rows: Sequence[Sequence[Cell]], model: Sequence[Cell]) -> list[Cell] | None:
    """The cells in the columns of a model row; None if a cell with content has no column to itself."""
    cells: list[Cell] = []
    for index, row in enumerate(rows):
        in_step = len(row) == len(model) and all(_shared_columns(*pair) >= 0 for pair in zip(row, model, strict=True))
        spans = [range(at, at + 1) if in_step else _span(cell, model) for at, cell in enumerate(row)]
        taken: set[int] = set()
        for cell, span in sorted(zip(row, spans, strict=True), key=lambda pair: not _has_content(pair[0])):
            if span and taken.isdisjoint(span):
                taken.update(span)
                if cell.row == index:
                    cells.append(replace(cell, column=span.start, colspan=len(span)))
            elif _has_content(cell):
                return None
    return sorted(cells, key=lambda cell: (cell.row, cell.column))


def _span(cell: Cell, model: Sequence[Cell]) -> range:
    """The columns of the model row that a cell covers more than half of, or else the one that it overlaps most."""
    shares = [_overlap(cell, column) for column in model]
    covered = [at for at, share in enumerate(shares) if share > 0.5]
    if not covered and any(shares):
        covered = [shares.index(max(shares))]
    return range(covered[0], covered[-1] + 1) if covered else range(0)


def _overlap(cell: Cell, column: Cell) -> float:
    """The share of a model cell's width that a cell covers: on the page if both are drawn, else in columns."""
    shared = _shared_columns(cell, column)
    if shared > 0 and cell.box is not None and column.box is not None and cell.box.overlap_x(column.box) > 0:
        return cell.box.overlap_x(column.box) / column.box.width
    return max(shared, 0) / column.colspan


def _shared_columns(a: Cell, b: Cell) -> int:
    """How many columns two cells have in common; negative for the number between them."""
    return min(a.column + a.colspan, b.column + b.colspan) - max(a.column, b.column)


def _has_content(cell: Cell) -> bool:
    return bool(cell.blocks or cell.drawings or (cell.fill is not None and cell.row > 0))
