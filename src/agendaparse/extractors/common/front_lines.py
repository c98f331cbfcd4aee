"""Whether a line of a front sheet is before or after the list of items, and whether it only wraps."""

from agendaparse.document import Block, Role, RoleName
from agendaparse.layout.margins import next_word_fitted

CELL_PADDING_PT = 6.0  # between the text of a cell and its right edge

BEFORE_ITEMS = Role(RoleName.FRONT_MATTER, "is before the items")
AFTER_ITEMS = Role(RoleName.BACK_MATTER, "is after the items")


def is_before_items(line: Block) -> bool:
    """Whether a line is before the items."""
    return line.role is BEFORE_ITEMS


def wraps_in_cell(above: Block, line: Block) -> bool:
    """Whether a line continues the paragraph of the one above because its first word did not fit in their cell."""
    table = line.position.table
    if table is None or line.sources[0] is not above.sources[0] or not (above.lines and line.lines):
        return False
    cells = (cell for cell in table.cells if any(block is line.sources[0] for block in cell.blocks))
    box = next((cell.box for cell in cells), None)
    return box is not None and not next_word_fitted(above.lines[-1], line.lines[0], box.x1 - CELL_PADDING_PT)
