"""Where a block stands among others: in a cell of a table, or beside them in a row."""

from __future__ import annotations

from typing import TYPE_CHECKING, Literal, NamedTuple

if TYPE_CHECKING:
    from agendaparse.document.flow import Table

GridKind = Literal["labels", "contacts", "form", "text", "layout", "list"]
"""A title block, contacts, a form, numbered text with its headings, other words set in columns, or a list of papers."""


class Seat(NamedTuple):
    """What a block keeps of its neighbours when tables and columns are read as one line after the other.

    Attributes:
        table: The table it stood in, or None.
        row: Blocks side by side have the same row.
        column: The column of its table or grid.
        place: How many stand before it in its row.
        grid: What its table is for, where it holds no data.
        wide: Whether its cell reaches across a table of several columns.
        hanging: Whether its number, or it as a title, stands in a column of its own.
        edge: Left edge of its number, where that was a block of its own.
    """

    table: Table | None = None
    row: int = 0
    column: int = 0
    place: int = 0
    grid: GridKind | None = None
    wide: bool = False
    hanging: bool = False
    edge: float | None = None

    @property
    def aside(self) -> bool:
        """Whether another block stands before it in its row."""
        return self.place > 0

    def beside(self, other: Seat) -> bool:
        """Whether two seats are in one row of one table."""
        return self.table is not None and self.table is other.table and self.row == other.row


ALONE = Seat()
"""Of a block with no neighbour."""
ASIDE = Seat(place=1)
"""Of the second of two in a row."""
HANGING = Seat(hanging=True)
"""Of one whose number has a column of its own."""
