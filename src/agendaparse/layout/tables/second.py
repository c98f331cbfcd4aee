"""Another reader's cells in the place of ours, where somebody trusts it more."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence

from agendaparse.document import Block, Box, Cell, DocumentLayout, Notice, PageLayout, Table

Rows = list[list[str]]
TableReader = Callable[[Sequence[tuple[PageLayout, Table]]], Iterator[Rows]]
"""Gives the rows that another program reads where these tables stand."""


def reread(laid: DocumentLayout, reader: TableReader) -> None:
    """Let another program read the cells of every table that stands on one page, and tell where it differs.

    Where both see the same grid, our cells keep their places and colours and take its words. Tables whose cells are
    coloured or hold drawings stay ours: what these say would be lost.
    """
    tables = [
        (page, item)
        for page in laid.pages
        for item in page.items
        if isinstance(item, Table) and item.box is not None and item.pages == (page.number,)
    ]
    for (page, table), rows in zip(tables, reader(tables), strict=True):
        ours = _texts(table)
        if not rows or _words(rows) == _words(ours):
            continue
        told = f"{len(rows)} rows and {max(map(len, rows))} columns for {len(ours)} and {table.width}"
        kept = any(cell.drawings or cell.fill is not None for cell in table.cells)
        if not kept:
            page.items[next(i for i, item in enumerate(page.items) if item is table)] = _table(rows, table, page.number)
        taken = "ours is kept for its colours" if kept else "its cells are taken"
        laid.notes.append(Notice("table-uncertain", f"camelot reads {told}; {taken}", page.number, table.box))


def _texts(table: Table) -> Rows:
    rows = [[""] * table.width for _ in table.rows]
    for cell in table.cells:
        rows[cell.row][cell.column] = cell.text
    return [row for row in rows if any(row)]


def _words(rows: Rows) -> list[list[str]]:
    """The rows without white space and empty cells: these each program draws as it likes."""
    return [["".join(text.split()) for text in row if text] for row in rows]


def _table(rows: Rows, ours: Table, page: int) -> Table:
    """Its rows as a table in the place of ours; cells have no places of their own, but their share of the area."""
    box = ours.box or Box(0, 0, 0, 0)
    step = box.height / len(rows)
    same = len(rows) == len(ours.rows) and max(map(len, rows)) == ours.width
    places = {(cell.row, cell.column): cell for cell in ours.cells} if same else {}
    cells: list[Cell] = []
    for r, row in enumerate(rows):
        band = Box(box.x0, box.top + r * step, box.x1, box.top + (r + 1) * step)
        for c, text in enumerate(row):
            own = places.get((r, c))
            blocks = [Block("paragraph", text, pages=(page,))] if text else []
            cells.append(Cell(r, c, blocks, header=bool(own and own.header), page=page, box=own.box if own else band))
    return Table(cells, ours.method, ours.ruled, (page,), box)
