"""A printed sum of money, with what it is for."""

import datetime as dt
from dataclasses import dataclass, field

from agendaparse.models.citation import Citation
from agendaparse.models.common import Where
from agendaparse.models.displayed import Displayed


@dataclass(frozen=True, slots=True)
class Figure(Displayed):
    """A sum of money in a sentence or a table.

    Attributes:
        pounds: The amount, with its scale applied; None if that is unclear. A cell in brackets is negative.
        text: The sum as printed.
        label: Its sentence, or its row's words and its column's header. Words that repeat follow their group's heading.
        year: The financial year that its column, row or clause names, as "2026/27"; else None.
        title: The caption of its table, or else the heading that it is under.
        council: Council of the meeting.
        committee: Body that met.
        date: Date of the meeting.
        exempt: Whether it is exempt, or was taken in private.
        from_picture: Whether OCR read its table from a pasted picture.
        citation: Its file and page.
        where: The page that the sum is on, with the box of its paragraph or table.
    """

    pounds: float | None
    text: str
    label: str
    year: str | None
    title: str | None
    council: str | None
    committee: str | None
    date: dt.date | None
    exempt: bool
    from_picture: bool
    citation: Citation = field(repr=False)
    where: tuple[Where, ...] = field(repr=False)
