"""What the check of statuses knows about a paper: its lines, and the statuses that each prints."""

from collections.abc import Sequence
from dataclasses import dataclass
from enum import Enum, auto
from typing import NamedTuple

from agendaparse.document import Block, Cell, Table

UNKNOWN = "unknown"
"""The status of a picture or of unfamiliar words, where a label announces a rating."""
BLANK = "blank"
"""That of an empty cell under "RAG", whose colour a converter may have lost."""


class Form(Enum):
    """How a status is printed, from the surest form to the least sure."""

    LABELLED = auto()  # under or after a label such as "RAG"
    TERM = auto()  # "Amber", "On track" or a coloured icon, without a label
    GROUP = auto()  # in the heading of several rows: "Overdue actions"
    SENTENCE = auto()  # "The project is rated amber."
    WORD = auto()  # a word that other tables use too: "Complete"
    ICON = auto()  # a coloured shape beside a paragraph
    COLOUR = auto()  # only a fill, or the colour of some text


class StatusMark(NamedTuple):
    """A printed status.

    Attributes:
        status: Its meaning, or its words if they give no grade ("in progress").
        form: How it is printed.
        source: The cell or block that has it.
        label: The header above it or the label before it, in lower case; empty if there is none.
    """

    status: str
    form: Form
    source: Cell | Block
    label: str = ""


@dataclass(eq=False, slots=True)
class PrintedLine:
    """A paragraph, or a row of a table.

    Attributes:
        parts: The paragraph, or the row's cells.
        marks: Its statuses, the surest first.
        table: The table that it is a row of, or None.
        is_field: Whether it may rate something that another line names, as "Status: Amber" does.
    """

    parts: Sequence[Cell | Block]
    marks: Sequence[StatusMark] = ()
    table: Table | None = None
    is_field: bool = False

    @property
    def text(self) -> str:
        """Its text, with bars between cells."""
        return " | ".join(part.text for part in self.parts if part.text)
