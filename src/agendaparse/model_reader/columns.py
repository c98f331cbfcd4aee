"""Keep the columns of a paper in a request, so that a model can tell which heading a name is under.

    For         Against             [4] For | [5] Against
    Ann Ash     Bo Elm              [6] Ann Ash | [7] Bo Elm
                Cy Oak              | [8] Cy Oak

Layout gives such a roll call either as a table or as separate blocks.

Minutes are often one tall row, with all the numbers in one cell and all the owners of actions in another. Each of these
notes is shown beside its paragraph, and keeps its place in the numbering:

    [4] 31/12 | [6] The gate is broken. | [8] Clerk
    [5] 31/13 | [7] The hedge needs a cut. | [9] BE
"""

from collections.abc import Iterable, Iterator, Sequence
from itertools import groupby
from typing import NamedTuple

from agendaparse.document import Block, Cell, Item, Table
from agendaparse.document.rows import are_level, start_level
from agendaparse.utils.grouping import group_consecutive

MAX_NOTE_WORDS = 5  # in a minute's number or the owners of an action
MIN_PROSE_WORDS = 8  # in a paragraph, or the longest of a cell, that has notes beside it


class RowBlock(NamedTuple):
    """A block with its place in its row.

    Attributes:
        block: The block.
        same_row: Whether it starts a later cell of a row.
        empty_cells: The number of empty cells directly before it.
        beside: The paragraph that it is a note on.
    """

    block: Block
    same_row: bool = False
    empty_cells: int = 0
    beside: Block | None = None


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
        cells = [cell for cell in row if cell.text]
        prose = max(cells, key=lambda cell: len(cell.text), default=None)
        for cell in cells:
            if prose is not None and _has_notes_on(cell, prose):
                yield from (RowBlock(note, beside=_paragraph_beside(note, prose.blocks)) for note in cell.blocks)
                continue
            for index, block in enumerate(cell.blocks):
                yield RowBlock(block) if index else RowBlock(block, next_column > 0, max(cell.column - next_column, 0))
            next_column = cell.column + cell.colspan


def _has_notes_on(cell: Cell, prose: Cell) -> bool:
    """Whether a cell has only short notes, beside one with several paragraphs. Only geometry shows which is whose."""
    if len(prose.blocks) < 2 or max(block.word_count for block in prose.blocks) < MIN_PROSE_WORDS:
        return False
    has_geometry = all(block.lines for block in (*cell.blocks, *prose.blocks))
    return has_geometry and all(block.word_count <= MAX_NOTE_WORDS for block in cell.blocks)


def _paragraph_beside(note: Block, paragraphs: Sequence[Block]) -> Block:
    """The paragraph with the line that is nearest to the height of a note."""
    first = note.lines[0]

    def distance(paragraph: Block) -> tuple[int, float]:
        return min((abs(line.page - first.page), abs(line.box.mid_y - first.box.mid_y)) for line in paragraph.lines)

    return min(paragraphs, key=distance)


def _side_by_side(blocks: Sequence[Block]) -> Iterator[RowBlock]:
    """Put each block in the nearest column of the fullest row above. A lone block in the first column ends them."""
    edges: list[float] = []
    paragraph = None
    for row in group_consecutive(blocks, lambda row, block: _is_beside(row[-1], block)):
        if paragraph is not None and len(row) == 1 and _is_in_margin_of(row[0], paragraph):
            yield RowBlock(row[0], beside=paragraph)
            continue
        paragraph = max(row, key=lambda block: block.word_count)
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


def _is_in_margin_of(note: Block, paragraph: Block) -> bool:
    """Whether a short block is to the right of a paragraph, on any of its lines."""
    if not note.lines or note.word_count > MAX_NOTE_WORDS or paragraph.word_count < MIN_PROSE_WORDS:
        return False
    is_level = any(are_level(line, note.lines[0]) for line in paragraph.lines)
    return is_level and all(line.box.x1 < note.left for line in paragraph.lines)


def _is_beside(block: Block, later: Block) -> bool:
    """Whether a block starts on the same line as the one before, and further right."""
    if later.left <= block.left:
        return False
    if block.is_plain_text and block.source_lines and later.source_lines:
        return block.source_lines[0].number == later.source_lines[0].number
    return start_level(block, later)
