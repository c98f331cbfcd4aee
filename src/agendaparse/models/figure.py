"""A printed sum of money or percentage, with what it is for."""

import datetime as dt
from dataclasses import dataclass, field
from typing import Literal

from agendaparse.models.citation import Citation
from agendaparse.models.common import Where
from agendaparse.models.displayed import Displayed

FigureUnit = Literal["£", "%"]


@dataclass(frozen=True, slots=True)
class Figure(Displayed):
    """A sum of money, or a percentage, in a sentence or a table.

    Attributes:
        pounds: The amount, with its scale applied; None if that is unclear or it is no money. A cell in brackets is
            negative.
        percent: For a percentage, its number: 4.99 for "4.99%".
        text: The figure as printed.
        label: Its sentence, or its row's words and its column's header. Words that repeat follow their group's heading.
        clause: In a sentence with several figures, the words that are about this one.
        row_group: In a table, the heading of its group of rows, such as "Income".
        year: The financial year that its clause, column, row or caption names, as "2026/27"; else None.
        title: The caption of its table or the sentence that introduces that, or else the heading that it is under.
        council: Council of the meeting.
        committee: Body that met.
        date: Date of the meeting.
        exempt: Whether it is exempt, or was taken in private.
        from_picture: Whether OCR read its table from a pasted picture.
        citation: Its file and page.
        where: The page that it is on, with the box of its paragraph or table.
    """

    pounds: float | None
    percent: float | None = field(default=None, kw_only=True)
    text: str
    label: str
    clause: str | None = field(default=None, kw_only=True)
    row_group: str | None = field(default=None, kw_only=True)
    year: str | None
    title: str | None
    council: str | None
    committee: str | None
    date: dt.date | None
    exempt: bool
    from_picture: bool
    citation: Citation = field(repr=False)
    where: tuple[Where, ...] = field(repr=False)
