"""How many header rows a table has, which of their cells are one, and whether its continuation repeats them."""

import re
from collections.abc import Sequence
from dataclasses import replace
from itertools import pairwise, takewhile

from agendaparse.document import Block, Cell, Table
from agendaparse.layout.block_builder import make_block
from agendaparse.layout.tables.columns import is_amount, is_figure, is_numeric
from agendaparse.utils.grouping import group_consecutive

MAX_HEADER_ROWS = 4
MIN_HEADERS = 3  # texts in a row that names columns, unlike a title or a field with its label
IDENTICAL_SHARE = 0.4  # of the columns of a repeated header; the others may have lost their first lines

_SERIAL = re.compile(r"\b(?:[A-Z]?\d\d?(?:\.\d\d?)?[A-Za-z]?|[A-Z])\b")  # "2", "2a", "A1", "B"


def count_header_rows(table: Table) -> int:
    """How many rows at the top are headers, by their tags, or else by their fill or bold text; 0 if none is."""
    top = table.rows[:MAX_HEADER_ROWS]
    if tagged := list(takewhile(lambda row: row and all(cell.header for cell in row), top)):
        return len(tagged)
    count = _count_emphasised(top, table.width) if top else 0
    spanned = max((cell.row + cell.rowspan for row in top[:count] for cell in row), default=0)
    return min(max(count, spanned), MAX_HEADER_ROWS, len(table.rows) - 1) if count else 0


def _count_emphasised(rows: Sequence[Sequence[Cell]], width: int) -> int:
    """How many rows have the first row's fill or, if it has none, are bold."""
    fills = {cell.fill for cell in rows[0]}
    fill = fills.pop() if len(fills) == 1 else None
    for count, row in enumerate(rows):
        if not row or (count and len(row) == 1 < width):  # one cell across the table is the heading of a group
            return count
        filled = [cell for cell in row if cell.text]
        bold = bool(filled) and all(cell.bold for cell in filled)
        if not (bold if fill is None else all(cell.fill == fill for cell in row)):
            return count
    return len(rows)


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


def count_repeated_rows(above: Table, below: Table) -> int:
    """How many rows at the top of `below` repeat the top of `above`, column by column.

    The text may be divided differently (two rows in one part, a merged cell in the other), and the first lines of the
    repeat may have been removed as a running head.
    """
    counts = range(MAX_HEADER_ROWS, 0, -1)
    headers = [texts for count in counts if (texts := _column_texts(above, count)) is not None]
    for count in counts:
        repeat = _column_texts(below, count)
        if repeat is not None and any(_repeats(repeat, header) for header in headers):
            return count
    return 0


def without_merged_header(above: Table, below: Table) -> Table:
    """`below` without the header of `above` at the top of its first cells, as when no rule is drawn under it."""
    if not above.rows or not below.rows:
        return below
    header = above.rows[0]
    first = below.rows[0]
    if len(header) != len(first) or sum(bool(cell.text) for cell in header) < 2:
        return below
    cells = []
    for name, cell in zip(header, first, strict=True):
        blocks = _blocks_after(name, cell)
        if blocks is None:
            return below
        cells.append(replace(cell, blocks=blocks, fill=None if cell.fill == name.fill else cell.fill))
    return replace(below, cells=[*cells, *(cell for cell in below.cells if cell.row)])


def _blocks_after(header: Cell, cell: Cell) -> list[Block] | None:
    """The rest of a cell that starts with the printed lines of a header; None if it does not."""
    repeated = [line.text for block in header.blocks for line in block.lines]
    printed = [line.text for block in cell.blocks for line in block.lines]
    if not cell.text.startswith(header.text) or printed[: len(repeated)] != repeated:
        return None
    blocks = []
    to_drop = len(repeated)
    for block in cell.blocks:
        if to_drop <= 0:
            blocks.append(block)
        elif to_drop < len(block.lines):
            blocks.append(make_block(block.lines[to_drop:]))
        to_drop -= len(block.lines)
    return blocks


def _repeats(repeat: Sequence[str], header: Sequence[str]) -> bool:
    if len(header) != len(repeat) or not all(map(str.endswith, header, repeat, strict=False)):
        return False
    identical = sum(bool(text) and text == other for text, other in zip(header, repeat, strict=True))
    return identical > 0 and identical >= IDENTICAL_SHARE * sum(map(bool, header))


def _column_texts(table: Table, count: int) -> list[str] | None:
    """The text of the first rows in each column, without spaces or case; None if a cell extends below them."""
    cells = [cell for row in table.rows[:count] for cell in row]
    if count > len(table.rows) or any(cell.row + cell.rowspan > count for cell in cells):
        return None
    texts = [""] * table.width
    for cell in cells:
        texts[cell.column] += cell.text
    return ["".join(text.split()).casefold() for text in texts]
