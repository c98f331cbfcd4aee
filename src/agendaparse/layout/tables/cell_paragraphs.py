"""Keep the tagged paragraphs in a table that geometry read, because its tags disagree with the page.

The page then gives only the grid. It cannot show where one paragraph of a cell ends, or that a box only frames some
prose with a table in it.
"""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from itertools import groupby, pairwise

from agendaparse.document import Block, Box, Cell, Item, Run, Table
from agendaparse.document.rows import filled_cells
from agendaparse.document.side_references import reference_cells
from agendaparse.grammar.sentences import ends_clause
from agendaparse.layout.tables.columns import is_figure

MIN_PROSE_WORDS = 15  # a shorter sentence across a table is its title or a note
MIN_ROWS_OF_FIGURES = 2

Paragraphs = Mapping[int, Block]
"""The tagged paragraph of each run, by the run's `id`."""


def paragraphs_by_run(blocks: Iterable[Block]) -> dict[int, Block]:
    """Index some tagged paragraphs."""
    return {id(run): block for block in blocks for run in _runs([block])}


def with_tagged_paragraphs(items: Iterable[Item], paragraphs: Paragraphs) -> Iterator[Item]:
    """Yield what geometry found on a page, with the tagged paragraphs in the cells of its ruled tables."""
    for item in items:
        if not isinstance(item, Table) or item.method != "ruled":
            yield item
            continue
        for cell in item.cells:
            if blocks := _tagged_blocks(cell, paragraphs):
                cell.set_blocks(blocks)
        yield from _opened(item, paragraphs)


def _runs(blocks: Iterable[Block]) -> list[Run]:
    return [run for block in blocks for line in block.lines for run in line.runs if not run.text.isspace()]


def _tagged_blocks(cell: Cell, paragraphs: Paragraphs) -> list[Block]:
    """The blocks of a cell by its tags. There are none unless it has whole paragraphs, one below another."""
    if sum(len(block.lines) for block in cell.blocks) < 2:
        return []
    runs = _runs(cell.blocks)
    if any(run.rotation or id(run) not in paragraphs for run in runs):
        return []
    blocks = list({id(paragraphs[id(run)]): paragraphs[id(run)] for run in runs}.values())
    if len(_runs(blocks)) > len(runs):
        return []
    blocks.sort(key=lambda block: block.lines[0].box.top)
    are_stacked = all(above.lines[-1].box.mid_y < below.lines[0].box.top for above, below in pairwise(blocks))
    return blocks if are_stacked else []


def _opened(table: Table, paragraphs: Paragraphs) -> Iterator[Item]:
    """The prose and the tables of figures in a box. Any other grid stays one table."""
    stretches = [list(rows) for _, rows in groupby(table.rows, lambda row: _spans(row, table))]
    are_prose = [_spans(rows[0], table) and _has_prose(rows, paragraphs) for rows in stretches]
    if not any(are_prose) or not _has_figures(table) or reference_cells(table):
        yield table
        return
    for is_prose, group in groupby(zip(are_prose, stretches, strict=True), key=lambda pair: pair[0]):
        cells = [cell for _, rows in group for row in rows for cell in row]
        if is_prose:
            yield from (block for cell in cells for block in cell.blocks)
        else:
            yield _part_of(table, cells)


def _spans(row: Sequence[Cell], table: Table) -> bool:
    return all(cell.colspan == table.width for cell in row)


def _has_prose(rows: Sequence[Sequence[Cell]], paragraphs: Paragraphs) -> bool:
    """Whether some rows have a long sentence that is tagged as a paragraph."""
    blocks = (block for row in rows for cell in row for block in cell.blocks)
    sentences = (block for block in blocks if block.word_count >= MIN_PROSE_WORDS and ends_clause(block.text))
    return any(_is_tagged(block, paragraphs) for block in sentences)


def _is_tagged(block: Block, paragraphs: Paragraphs) -> bool:
    """Whether a block is a whole paragraph, unlike a note in a spreadsheet that was pasted as one."""
    runs = _runs([block])
    return id(runs[0]) in paragraphs and len(_runs([paragraphs[id(runs[0])]])) == len(runs)


def _has_figures(table: Table) -> bool:
    rows = map(filled_cells, table.rows)
    return sum(any(is_figure(cell.text) for cell in row[1:]) for row in rows) >= MIN_ROWS_OF_FIGURES


def _part_of(table: Table, cells: Sequence[Cell]) -> Table:
    moved = [replace(cell, row=cell.row - cells[0].row) for cell in cells]
    return replace(table, cells=moved, box=Box.around([cell.box for cell in cells if cell.box is not None]))
