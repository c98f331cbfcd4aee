"""Order tables that are side by side, so that each follows its own caption."""

from collections.abc import Sequence

from agendaparse.document import Box, Item, Table
from agendaparse.layout.tolerances import MAX_CAPTION_GAP_PT


def order_side_by_side(items: Sequence[Item]) -> list[Item]:
    """Reorder the items of a page, which are in order from the top down: each row of tables is read by columns."""
    ordered = list(items)
    tables = [item.box for item in items if isinstance(item, Table) and item.box is not None]
    while len(tables) > 1:
        first = tables[0]
        row = sorted(box for box in tables if box is first or first.is_left_of(box) or box.is_left_of(first))
        tables = [box for box in tables if box not in row]
        if len(row) > 1:
            _order_row(ordered, row)
    return ordered


def _order_row(items: list[Item], row: Sequence[Box]) -> None:
    """Sort the items that are level with a row of tables, or just above it, by the table that they are in line with."""
    band = Box.around(row)
    columns: dict[int, int] = {}  # by the index of the item
    for index, item in enumerate(items):
        box = item.where[0][1]
        if box is not None and box.bottom >= band.top - MAX_CAPTION_GAP_PT and box.top < band.bottom:
            in_line = [column for column, table in enumerate(row) if table.overlap_x(box) > 0]
            if len(in_line) == 1:
                columns[index] = in_line[0]
    for index, item in zip(columns, [items[index] for index in sorted(columns, key=columns.__getitem__)], strict=True):
        items[index] = item
