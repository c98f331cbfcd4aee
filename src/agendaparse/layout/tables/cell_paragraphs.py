"""Keep the tagged paragraphs in a table that geometry read, because its tags disagree with the page.

The page then gives only the grid. It cannot show where one paragraph of a cell ends.
"""

from collections.abc import Iterable, Mapping
from itertools import pairwise

from agendaparse.document import Block, Cell, Run, Table

Paragraphs = Mapping[int, Block]
"""The tagged paragraph of each run, by the run's `id`."""


def paragraphs_by_run(blocks: Iterable[Block]) -> dict[int, Block]:
    """Index some tagged paragraphs."""
    return {id(run): block for block in blocks for run in _runs([block])}


def restore_paragraphs(table: Table, paragraphs: Paragraphs) -> None:
    """Give the cells of a ruled table their tagged paragraphs."""
    for cell in table.cells:
        if blocks := _tagged_blocks(cell, paragraphs):
            cell.set_blocks(blocks)


def is_whole_paragraph(block: Block, paragraphs: Paragraphs) -> bool:
    """Whether a block is tagged as a paragraph, unlike a note in a spreadsheet that was pasted as one."""
    runs = _runs([block])
    return id(runs[0]) in paragraphs and len(_runs([paragraphs[id(runs[0])]])) == len(runs)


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
