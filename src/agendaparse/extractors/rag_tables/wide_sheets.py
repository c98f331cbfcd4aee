"""Join the parts of a spreadsheet that is wider than the page, whose other columns are printed on later pages."""

from collections.abc import Sequence
from dataclasses import replace
from itertools import pairwise

from agendaparse.document import Item, Table
from agendaparse.extractors.rag_tables.rows import rag_header
from agendaparse.grammar.tables.columns import column_role
from agendaparse.layout.page_breaks import on_later_page
from agendaparse.layout.tables.cut_rows import moved

MIN_ROWS = 3
MAX_BLOCKS_BETWEEN = 2  # a note under one part, and the title again above the next
ROW_TOLERANCE = 1.0  # points


def with_sheets_joined(items: Sequence[Item]) -> list[Item]:
    """The items, with each table that continues the rows of the one before joined to its right."""
    joined: list[Item] = []
    last = 0  # the position of the last table
    for item in items:
        if isinstance(item, Table):
            left = joined[last] if 0 < len(joined) - last <= MAX_BLOCKS_BETWEEN + 1 else None
            if isinstance(left, Table) and _rows_line_up(left, item) and (whole := _side_by_side(left, item)):
                joined[last] = whole
                continue
            last = len(joined)
        joined.append(item)
    return joined


def _rows_line_up(left: Table, right: Table) -> bool:
    """Whether a table on a later page has its rows at the same heights. Only the first may have title rows."""
    if not (MIN_ROWS <= len(right.rows) <= len(left.rows) and right.box and on_later_page(left.pages, right.pages)):
        return False
    return all(abs(a - b) <= ROW_TOLERANCE for a, b in zip(_tops(left)[::-1], _tops(right)[::-1], strict=False))


def _tops(table: Table) -> list[float]:
    return [row[0].box.top if row and row[0].box else float("nan") for row in table.rows]


def _side_by_side(left: Table, right: Table) -> Table | None:
    """One table of two, without the first columns if they are printed again; None if the second stands alone."""
    down = len(left.rows) - len(right.rows)
    texts = {(cell.row - down, cell.column): cell.text for cell in left.cells}
    repeated = min((c.column for c in right.cells if c.text != texts.get((c.row, c.column))), default=right.width)
    names = [*filter(None, rag_header(right).columns[repeated:])]
    others = rag_header(left)
    if not names or down >= others.rows or 2 * sum(name in others.columns for name in names) >= len(names):
        return None
    heights = {round(b - a) for a, b in pairwise(_tops(right)[1:])}
    if not repeated and len(heights) < MIN_ROWS and column_role(names[0]) in ("ref", "title", "group", None):
        return None  # even rows line up by chance
    cells = [moved(c, c.row + down, c.column - repeated + left.width) for c in right.cells if c.column >= repeated]
    ordered = sorted([*left.cells, *cells], key=lambda cell: (cell.row, cell.column))
    return replace(left, cells=ordered, pages=(*left.pages, *right.pages))
