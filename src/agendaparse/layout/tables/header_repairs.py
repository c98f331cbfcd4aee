"""Repair what a table says of its header, before `header_rows.py` decides it: false tags, and cells that are one."""

import re
from collections.abc import Sequence
from dataclasses import replace
from itertools import pairwise, takewhile

from agendaparse.document import Cell, Table
from agendaparse.grammar.tables.cell_numbers import is_amount, is_figure, is_numeric
from agendaparse.layout.tables.header_rows import MAX_HEADER_ROWS
from agendaparse.utils.grouping import group_consecutive

_SERIAL = re.compile(r"\b(?:[A-Z]?\d\d?(?:\.\d\d?)?[A-Za-z]?|[A-Z])\b")  # "2", "2a", "A1", "B"


def without_false_header(table: Table) -> Table:
    """The table without the header tags of rows that are entries. Word tags any first row so, and sometimes all."""
    top = table.rows[: MAX_HEADER_ROWS + 1]
    tagged = takewhile(lambda pair: all(cell.header for cell in pair[0] if cell.text), pairwise(top))
    first = next((number for number, (row, below) in enumerate(tagged) if _is_entry(row, below)), None)
    if first is None:
        return table
    cells = [replace(cell, header=False) if cell.row >= first else cell for cell in table.cells]
    reason = f"row {first + 1} is marked as a header, but is like the entry below it"
    return replace(table, cells=cells).note(without_false_header, reason)


def _is_entry(row: Sequence[Cell], below: Sequence[Cell]) -> bool:
    """Whether a row does not stand out from the next, and has the same kind of label or an amount in the same place."""
    if not row or [(cell.column, cell.colspan) for cell in row] != [(cell.column, cell.colspan) for cell in below]:
        return False
    pairs = list(zip(row, below, strict=True))
    if any(_stands_out(upper, lower) for upper, lower in pairs):
        return False
    has_amount = any(is_amount(upper.text) and is_figure(lower.text) for upper, lower in pairs)
    return has_amount or _are_in_series(row[0].text, below[0].text)


def _stands_out(cell: Cell, below: Cell) -> bool:
    return (cell.bold and bool(below.text) and not below.bold) or cell.fill not in (None, below.fill)


def _are_in_series(text: str, below: str) -> bool:
    """Whether two labels differ only in their number or letter: "Appendix 1" and "Appendix 2a"."""
    return text != below and _SERIAL.search(text) is not None and _SERIAL.sub("#", text) == _SERIAL.sub("#", below)


def join_group_headers(cells: list[Cell]) -> list[Cell]:
    """Merge the cells of a first row that are drawn as one, above headers that are drawn apart.

    To avoid merged cells, an author may hide the rules between some, and spread the header of their group over them.
    One such group is not enough, because it may be a row of ordinary headers on a band of colour.
    """
    first, second = ([cell for cell in cells if cell.row == row] for row in (0, 1))
    groups = list(group_consecutive(first, lambda group, cell: cell.box is not None and cell.box == group[0].box))
    if sum(len(group) > 1 for group in groups) < 2:
        return cells
    if len({cell.box for cell in second}) < len(first) or any(is_numeric(cell.text) for cell in second):
        return cells
    return [*map(_merged, groups), *(cell for cell in cells if cell.row)]


def _merged(cells: Sequence[Cell]) -> Cell:
    blocks = [block for cell in cells for block in cell.blocks]
    return replace(cells[0], blocks=blocks, colspan=sum(cell.colspan for cell in cells))
