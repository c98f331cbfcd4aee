"""The position of a block in a table or in a row of blocks."""

from __future__ import annotations

from typing import TYPE_CHECKING, Literal, NamedTuple

if TYPE_CHECKING:
    from agendaparse.document.blocks import Table

GridKind = Literal["labels", "contacts", "form", "text", "layout", "list"]
"""A title block, contacts, a form, numbered text with its headings, other words set in columns, or a list of papers."""


class Position(NamedTuple):
    """A block's position among its neighbours, kept when tables and columns are flattened into a list of blocks.

    Attributes:
        table: The table it came from, or None.
        row: Blocks that are side by side have the same row.
        column: Its column in the table or grid.
        row_index: The number of blocks before it in its row.
        grid: The purpose of its table, if that is not a data table.
        wide: Whether its cell spans a table of several columns.
        hanging: Whether its number, or the block as a title, has a column of its own.
        number_left: Left edge of its number, if that was a separate block.
    """

    table: Table | None = None
    row: int = 0
    column: int = 0
    row_index: int = 0
    grid: GridKind | None = None
    wide: bool = False
    hanging: bool = False
    number_left: float | None = None

    @property
    def follows_in_row(self) -> bool:
        """Whether another block comes before it in its row."""
        return self.row_index > 0

    def shares_row(self, other: Position) -> bool:
        """Whether two positions are in the same row of the same table."""
        return self.table is not None and self.table is other.table and self.row == other.row


STANDALONE = Position()
"""The position of a block with no neighbour."""
SECOND_IN_ROW = Position(row_index=1)
"""The position of the second block in a row."""
HANGING = Position(hanging=True)
"""The position of a block whose number has its own column."""
