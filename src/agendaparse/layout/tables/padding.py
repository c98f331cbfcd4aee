"""Remove the columns that a PDF converter makes of the padding in shaded cells."""

from dataclasses import replace

from agendaparse.document import Table

MIN_WIDTH = 4  # columns: one padded cell and another


def without_padding_columns(table: Table) -> Table:
    """The table with each padded column made one again; unchanged if it has none.

    Such a column arrives as three. Shaded text, including the header, is in the middle one, other text is in the left
    one, and the right one is empty.
    """
    if table.width < MIN_WIDTH or any(cell.colspan > 1 for cell in table.cells):
        return table
    filled: list[set[int]] = [set() for _ in range(table.width)]
    for cell in table.cells:
        if cell.blocks or cell.drawings or cell.fill is not None:
            filled[cell.column].add(cell.row)
    top = min((min(rows) for rows in filled if rows), default=0)
    middles = {n for n in range(1, table.width - 1) if _is_padded(filled[n - 1], filled[n], filled[n + 1], top)}
    return _merge_padded(table, middles, filled) if middles else table


def _merge_padded(table: Table, middles: set[int], filled: list[set[int]]) -> Table:
    """Move the text of each middle column to the column on its left, and drop the middle and right columns."""
    kept = [n for n in range(table.width) if n not in middles and n - 1 not in middles]
    cells = []
    for cell in table.cells:
        if cell.column in middles and cell.row in filled[cell.column]:
            cells.append(replace(cell, column=kept.index(cell.column - 1)))
        elif cell.column in kept and not (cell.column + 1 in middles and cell.row in filled[cell.column + 1]):
            cells.append(replace(cell, column=kept.index(cell.column)))
    return replace(table, cells=cells).note(without_padding_columns, "lost the columns that were only padding")


def _is_padded(left: set[int], middle: set[int], right: set[int], top: int) -> bool:
    """Whether three columns are one, given the rows that each fills and the table's first row."""
    return top in middle and bool(left) and left.isdisjoint(middle) and not right
