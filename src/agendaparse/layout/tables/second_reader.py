"""Replace the cells of our tables with those that another library reads, if the caller asks for that."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence

from agendaparse.document import Block, Box, Cell, DocumentLayout, Notice, PageLayout, Table

Rows = list[list[str]]
TableReader = Callable[[Sequence[tuple[PageLayout, Table]]], Iterator[Rows]]
"""Yields the rows that another library reads in the area of each table."""


def reread(layout: DocumentLayout, reader: TableReader) -> None:
    """Have another library read every table that is on one page, and note where it differs.

    If both see the same grid, the cells keep their boxes and take its text. A table with fills or icons is never
    replaced, because they would be lost.
    """
    tables = [
        (page, item)
        for page in layout.pages
        for item in page.items
        if isinstance(item, Table) and item.box is not None and item.pages == (page.number,)
    ]
    for (page, table), rows in zip(tables, reader(tables), strict=True):
        original = _texts(table)
        if not rows or _comparable_rows(rows) == _comparable_rows(original):
            continue
        width = max(map(len, rows))
        sizes = f"{len(rows)} rows and {width} columns where agendaparse has {len(original)} and {table.width}"
        kept = any(cell.drawings or cell.fill is not None for cell in table.cells)
        if not kept:
            page.items[next(i for i, item in enumerate(page.items) if item is table)] = _table(rows, table, page.number)
        outcome = "The table was kept because it has colours" if kept else "Camelot's cells were used"
        layout.notes.append(Notice("table-uncertain", f"Camelot reads {sizes}. {outcome}.", page.number, table.box))


def _texts(table: Table) -> Rows:
    rows = [[""] * table.width for _ in table.rows]
    for cell in table.cells:
        rows[cell.row][cell.column] = cell.text
    return [row for row in rows if any(row)]


def _comparable_rows(rows: Rows) -> list[list[str]]:
    """The rows without spaces and empty cells, which each library reports differently."""
    return [["".join(text.split()) for text in row if text] for row in rows]


def _table(rows: Rows, original: Table, page: int) -> Table:
    """The other library's rows as a table. If its grid differs from ours, each row gets an equal share of the box."""
    box = original.box or Box(0, 0, 0, 0)
    step = box.height / len(rows)
    same = len(rows) == len(original.rows) and max(map(len, rows)) == original.width
    by_position = {(cell.row, cell.column): cell for cell in original.cells} if same else {}
    cells: list[Cell] = []
    for r, row in enumerate(rows):
        band = Box(box.x0, box.top + r * step, box.x1, box.top + (r + 1) * step)
        for c, text in enumerate(row):
            own = by_position.get((r, c))
            blocks = [Block("paragraph", text, pages=(page,))] if text else []
            cells.append(Cell(r, c, blocks, header=bool(own and own.header), page=page, box=own.box if own else band))
    return Table(cells, original.method, original.ruled, (page,), box)
