"""Tables of a conversion: rules that became rows, and headings that lost their span."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

from agendaparse.document import Cell, Table
from agendaparse.grammar import lazy_regex as regex
from agendaparse.layout.conversion.table_headers import with_header_spans

MAX_HEADING = 24  # words

_RULE = regex.compile(r"[-–—=_:|+\s]{2,}")


def mend_table(table: Table) -> Table:
    """The table without rows that only rule it off or are empty, and with group headings merged across it again.

    A row with words in its first cell alone stood in one merged cell, if these are set apart: a converter writes the
    empty rest of the row out.
    """
    rows = [row for row in table.rows if any(_says(cell) for cell in row)]
    cells: list[Cell] = []
    for number, row in enumerate(rows):
        said = [cell for cell in row if cell.text or cell.fill is not None]
        below = rows[number + 1] if number + 1 < len(rows) else []
        if len(said) == 1 and len(row) > 1 and said[0].column == 0 and _heads(said[0], number, below):
            cells.append(replace(said[0], row=number, colspan=table.width))
        else:
            cells.extend(replace(cell, row=number, rowspan=min(cell.rowspan, len(rows) - number)) for cell in row)
    return replace(table, cells=with_header_spans(cells, table.width))


def _says(cell: Cell) -> bool:
    return cell.fill is not None or bool(cell.drawings) or (bool(cell.text) and _RULE.fullmatch(cell.text) is None)


def _heads(cell: Cell, row: int, below: Sequence[Cell]) -> bool:
    """Whether the only cell of a row with words is a heading: the first row's, or set apart and without number."""
    if len(cell.text.split()) > MAX_HEADING or any(block.label for block in cell.blocks):
        return False
    if row == 0:
        over = len(below) > 2 and all(other.text for other in below)
        return cell.text[:1].isupper() and (over or len(cell.text.split()) > 1)
    return cell.bold or all(block.capitals for block in cell.blocks)
