"""Keep the columns of a paper in a request, so that a model can tell which heading a name is under.

    For         Against             [4] For | [5] Against
    Ann Ash     Bo Elm              [6] Ann Ash | [7] Bo Elm
                Cy Oak              | [8] Cy Oak

Layout gives such a roll call either as a table or as separate blocks.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from itertools import groupby
from typing import NamedTuple

from agendaparse.document import Block, Item, Table
from agendaparse.document.rows import start_level


class RowBlock(NamedTuple):
    """A block, whether it starts a later cell of a row, and the number of empty cells directly before it."""

    block: Block
    same_row: bool = False
    empty_cells: int = 0


def blocks_in_rows(items: Iterable[Item]) -> Iterator[RowBlock]:
    """Yield each block in reading order, with its place in its row."""
    for _, run in groupby(items, key=type):
        blocks = []
        for item in run:
            if isinstance(item, Table):
                yield from _in_table(item)
            else:
                blocks.append(item)
        yield from _side_by_side(blocks)


def _in_table(table: Table) -> Iterator[RowBlock]:
    for row in table.rows:
        next_column = 0
        for cell in (cell for cell in row if cell.text):
            for index, block in enumerate(cell.blocks):
                yield RowBlock(block) if index else RowBlock(block, next_column > 0, max(cell.column - next_column, 0))
            next_column = cell.column + cell.colspan


def _side_by_side(blocks: Sequence[Block]) -> Iterator[RowBlock]:
    """Put each block in the nearest column of the fullest row above. A lone block in the first column ends them."""
    edges: list[float] = []
    for row in _rows(blocks):
        if len(row) >= len(edges):
            edges = [block.left for block in row]
        next_column = 0
        for block in row:
            distances = [abs(edge - block.left) for edge in edges]
            column = max(distances.index(min(distances)), next_column)
            yield RowBlock(block, next_column > 0, column - next_column)
            next_column = column + 1
        if next_column == 1:
            edges = []


def _rows(blocks: Sequence[Block]) -> list[list[Block]]:
    rows: list[list[Block]] = []
    for block in blocks:
        if rows and _is_beside(rows[-1][-1], block):
            rows[-1].append(block)
        else:
            rows.append([block])
    return rows


def _is_beside(block: Block, later: Block) -> bool:
    """Whether a block starts on the same line as the one before, and further right."""
    if later.left <= block.left:
        return False
    if block.is_plain_text and block.source_lines and later.source_lines:
        return block.source_lines[0].number == later.source_lines[0].number
    return start_level(block, later)
