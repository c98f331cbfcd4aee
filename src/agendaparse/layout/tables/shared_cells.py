"""Divide a cell that is drawn across several columns, but has a figure or a header for each of them.

The totals on a band of colour have no rules between them, and nor have "Net  VAT  Gross" under the name of their year.
"""

from bisect import bisect
from collections.abc import Sequence
from dataclasses import replace

from agendaparse.document import Block, Box, Cell, Line, Segment, Table
from agendaparse.grammar.tables.cell_numbers import is_figure
from agendaparse.layout.aligned_tables.chunks import Chunk
from agendaparse.layout.block_builder import make_block
from agendaparse.layout.lines import lines_of
from agendaparse.layout.tables.cells import numeric_block
from agendaparse.layout.tables.columns import column_edges, is_whole_amount
from agendaparse.layout.tables.continuity import rows_above_figures
from agendaparse.layout.tables.header_rows import MAX_HEADER_ROWS


def with_shared_cells_divided(table: Table) -> Table:
    """A table of figures with a cell for each figure and for each column's header."""
    if not any(cell.colspan > 1 and cell.text for cell in table.cells):
        return table
    header_rows = len(rows_above_figures(table))
    if header_rows == len(table.rows) or not (edges := column_edges(table)):
        return table
    cells: list[Cell] = []
    for cell in table.cells:
        divide = _headers if cell.row < min(header_rows, MAX_HEADER_ROWS) else _figures
        cells += (divide(cell, edges) if cell.colspan > 1 else []) or [cell]
    if len(cells) == len(table.cells):
        return replace(table, cells=cells)
    return replace(table, cells=cells).note(with_shared_cells_divided, "had merged cells divided among their columns")


def _figures(cell: Cell, edges: Sequence[float]) -> list[Cell]:
    """A cell for each column, if the text is only figures and those of each line are in different columns."""
    texts = cell.text.split()
    if len(texts) < 2 or not all(map(_is_complete_figure, texts)):
        return []
    blocks: dict[int, list[Block]] = {}
    for line in _lines(cell):
        words = [word.segment for part in line.segments for word in Chunk(part.box.x0, part.box.x1, part).words()]
        if not (by_column := _by_column(words, cell, edges)):
            return []
        for column, word in by_column.items():
            blocks.setdefault(column, []).append(numeric_block(Line(line.page, [word])))
    return [
        replace(cell, column=column, colspan=1, blocks=own, box=Box.around(block.lines[0].box for block in own))
        for column, own in sorted(blocks.items())
    ]


def _is_complete_figure(word: str) -> bool:
    """Whether a word is a figure, and cannot be a part of one such as "1 250"."""
    return is_whole_amount(word) or (is_figure(word) and "." in word)


def _headers(cell: Cell, edges: Sequence[float]) -> list[Cell]:
    """A cell for each column, if some lines have a text above each. The other lines name them all."""
    runs = [run for line in _lines(cell) for run in line.runs]
    if len(runs) < cell.colspan or cell.page is None or any(run.rotation for run in runs):
        return []
    lines = lines_of(runs, cell.page)
    divided = [_by_column(line.segments, cell, edges) if len(line.segments) == cell.colspan else {} for line in lines]
    if not any(divided):
        return []
    cells = []
    for column in range(cell.column, cell.column + cell.colspan):
        own = [Line(line.page, [parts[column]]) if parts else line for line, parts in zip(lines, divided, strict=True)]
        cells.append(replace(cell, column=column, colspan=1, blocks=[make_block(own)]))
    return cells


def _lines(cell: Cell) -> list[Line]:
    return [line for block in cell.blocks for line in block.lines]


def _by_column(texts: Sequence[Segment], cell: Cell, edges: Sequence[float]) -> dict[int, Segment]:
    """The text in each column of a cell; empty unless each is in a column of its own."""
    found = {bisect(edges, text.box.mid_x) - 1: text for text in texts}
    are_inside = all(cell.column <= column < cell.column + cell.colspan for column in found)
    return found if are_inside and len(found) == len(texts) else {}
