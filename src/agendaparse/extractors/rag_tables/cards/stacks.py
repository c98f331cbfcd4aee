"""The paragraphs of a paper as vertical stacks of cells, so that tiles side by side can be read one at a time."""

from collections.abc import Mapping, Sequence
from dataclasses import replace
from functools import reduce

from agendaparse.document import Cell, Item, Shape, Table
from agendaparse.extractors.rag_tables.cards.cues import cue_in, has_labelled_lines
from agendaparse.grammar.tables.columns import column_role, is_known_header
from agendaparse.grammar.tables.status import read_status
from agendaparse.layout.page_breaks import join_blocks
from agendaparse.layout.tables.edges import MAX_ICON_SIZE
from agendaparse.utils.grouping import group_consecutive

MAX_CARD_CELLS = 12
MAX_ACROSS = 8  # tiles
MAX_LEADING_EMS = 0.6  # between two lines of a paragraph
MAX_ICON_GAP = 30.0  # points between a text and its icon

Marks = Mapping[int, Sequence[Shape]]
"""The coloured shapes outside tables, by page."""


def stacks_of(items: Sequence[Item], marks: Marks) -> list[list[Cell]]:
    """Stacks with a cell for each paragraph, whose `row` is the index of its block or table among the items.

    The paragraphs outside tables are in them only if the paper has labelled lines.
    """
    stacks: list[list[Cell]] = []
    tiles: list[list[Cell]] = []
    current: list[Cell] = []
    cards = {n for n, item in enumerate(items) if isinstance(item, Table) and _frames_card(item)}
    has_cards = bool(cards) or has_labelled_lines(items)
    for number, item in enumerate(items):
        if isinstance(item, Table) and number in cards:
            if not current:
                stacks.append(current)
            current += (
                replace(cell, row=number, blocks=[block], box=item.box) for cell in item.cells for block in cell.blocks
            )
        elif isinstance(item, Table):
            tiles += _columns_of_tiles(item, number, marks)
        elif has_cards:
            cell = _coloured(Cell(number, 0, [item]), marks)
            if not (current := _stack_for(cell, current, stacks[-MAX_ACROSS:])):
                stacks.append(current)
            current.append(cell)
    return [[reduce(_joined, lines) for lines in group_consecutive(stack, _is_wrapped)] for stack in stacks + tiles]


def _is_wrapped(above: Sequence[Cell], cell: Cell) -> bool:
    """Whether a paragraph is the next line of a title, which layout separated because of the tiles beside it."""
    last = above[-1]
    if not (last.box and cell.box) or last.blocks[0].style != cell.blocks[0].style or ":" in last.text + cell.text:
        return False
    is_next_line = abs(cell.box.top - last.box.bottom) < MAX_LEADING_EMS * cell.blocks[0].size
    return is_next_line and (cell.text[:1].islower() or (cell.bold and cell.row > last.row + 1))


def _joined(above: Cell, below: Cell) -> Cell:
    return replace(above, blocks=[join_blocks(above.blocks[0], below.blocks[0])])


def _frames_card(table: Table) -> bool:
    """Whether a small table has one status, and each label is in the cell of its value: "Status: Achieved"."""
    texts = [cell.text for cell in table.cells] if len(table.cells) <= MAX_CARD_CELLS else []
    statuses = sum(column_role(text.partition(": ")[0]) == "status" for text in texts if cue_in(text))
    return statuses == 1 and not any(is_known_header(text) or read_status(text) for text in texts if ": " not in text)


def _columns_of_tiles(table: Table, number: int, marks: Marks) -> list[list[Cell]]:
    """The columns of a table that only arranges tiles, and so has a row with the same label in every cell."""
    rows = (row for row in table.rows if row and cue_in(row[0].text) and row[0].colspan == 1)
    if not any(len({cue_in(c.text) for c in row if c.text}) == 1 for row in rows):
        return []
    columns = ([cell for cell in table.cells if cell.column == column] for column in range(table.width))
    return [
        [_coloured(replace(c, row=number, blocks=[b]), marks) for c in cells for b in c.blocks] for cells in columns
    ]


def _stack_for(cell: Cell, current: list[Cell], stacks: Sequence[list[Cell]]) -> list[Cell]:
    """The nearest stack above a paragraph, or a new one beside the others. A labelled value starts none."""
    if not current or (box := cell.box) is None or (last := current[-1].box) is None:
        return current
    if current[-1].text.endswith(":") and last.is_left_of(box):
        return current
    ends = [(end, stack) for stack in stacks if stack[-1].page == cell.page and (end := stack[-1].box)]
    if above := [(end.bottom, stack) for end, stack in ends if end.overlap_x(box) > 0 and end.top < box.top]:
        return max(above, key=lambda pair: pair[0])[1]
    return [] if ends and box.top < last.bottom and ":" not in cell.text and not read_status(cell.text) else current


def _coloured(cell: Cell, marks: Marks) -> Cell:
    """A cell of one paragraph, with its position, the fill behind its last word and the icons beside it."""
    block = cell.blocks[0]
    style = [block.style, *(run.style for line in block.lines[:1] for run in line.runs)][-1]
    cell = replace(cell, fill=style.fill) if style and style.fill else cell
    page, box = block.where[0]
    if page is None or box is None:
        return cell
    end = block.lines[0].box
    shapes = [
        shape for shape in marks.get(page, ()) if shape.box.overlap_y(end) > min(shape.box.height, end.height) / 2
    ]
    fills = [shape.fill for shape in shapes if shape.box.contains(end.x1 - 1, end.mid_y)]
    icons = [s for s in shapes if s.box.width <= MAX_ICON_SIZE and s.box.overlap_x(box) > -MAX_ICON_GAP]
    return replace(cell, page=page, box=box, fill=fills[-1] if fills else cell.fill, drawings=icons or cell.drawings)
