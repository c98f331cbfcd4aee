"""Remove the copies of a table's header: at the top of its next part, and where an author typed it again."""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace

from agendaparse.document import Block, Cell, Table
from agendaparse.document.rows import texts_by_column
from agendaparse.grammar.numbers.amounts import read_amount
from agendaparse.grammar.numbers.units import names_unit
from agendaparse.grammar.tables.repeated_headers import repeats_header
from agendaparse.layout.block_builder import make_block
from agendaparse.layout.tables.header_rows import MAX_HEADER_ROWS, Row, Rows


def count_repeated_rows(above: Table, below: Table) -> int:
    """How many rows at the top of `below` repeat the top of `above`.

    The text may be divided differently: two rows in one part, and a merged cell in the other.
    """
    if above.width != below.width:
        return 0
    counts = range(MAX_HEADER_ROWS, 0, -1)
    headers = [_top_texts(above, count) for count in counts]
    tops = ((count, _top_texts(below, count)) for count in counts)
    return next((count for count, top in tops if any(repeats_header(top, header) for header in headers)), 0)


def _top_texts(table: Table, count: int) -> dict[int, str]:
    """The text of the first rows in each column; none if a cell extends below them."""
    cells = [cell for row in table.rows[:count] for cell in row]
    if count > len(table.rows) or any(cell.row + cell.rowspan > count for cell in cells):
        return {}
    texts: dict[int, str] = {}
    for cell in cells:
        texts[cell.column] = texts.get(cell.column, "") + cell.text
    return texts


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


def without_repeated_headers(body: Iterable[Row], header: Rows) -> Iterator[Row]:
    """Yield the rows of a body that do not repeat a row of its header.

    A repeat with a first text of its own is the heading of a group, and keeps that text. A row of units is left out
    only below a repeat, because elsewhere it may change the scale back.
    """
    levels = [row for row in header if _can_head(list(names_in(row).values()))]
    follows_repeat = False
    for row in body:
        names = names_in(row) if levels else {}
        level = next((level for level in levels if repeats_header(names, names_in(level))), None)
        follows_repeat = level is not None and (follows_repeat or not all(map(names_unit, names.values())))
        if level is None or not follows_repeat:
            yield row
        elif not repeats_header(texts_by_column(row), texts_by_column(level)):
            yield [cell for cell in row if cell.column == 0]


def names_in(row: Row) -> dict[int, str]:
    """The texts of a row after its first column, where a repeated header may have the name of a group."""
    return {cell.column: cell.text for cell in row if cell.column and cell.text}


def _can_head(names: Sequence[str]) -> bool:
    """Whether texts are units or different names. A row of data that was taken for a header may well recur."""
    if not names or any(read_amount(name) and not (name.isdecimal() or names_unit(name)) for name in names):
        return False
    return len(set(names)) > 1 or all(map(names_unit, names))
