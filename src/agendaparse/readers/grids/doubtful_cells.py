"""Decide the cells that may be merged with the one above, where a list of rows cannot show whether they are.

pdfplumber gives None for a cell that is covered from above or from the left, and a caller gives it for an empty one.
"""

from collections.abc import Sequence
from typing import NamedTuple

from agendaparse.grammar.tables.columns import column_role
from agendaparse.readers.grids.cells import Cover, Row, is_rating, own_text, shape_of, texts_in

_NAMING_ROLES = ("ref", "group", "title")  # these say what a row is about, and nothing about its progress
_RESULT_ROLES = ("status", "lead", "target", "actual", "due")


class DoubtfulCell(NamedTuple):
    """A status, figure or owner that may be the one above it.

    Attributes:
        row: The first words of its row.
        column: The header of its column, or empty.
        is_filled: Whether it was given that value. Otherwise it is empty.
    """

    row: str
    column: str
    is_filled: bool


def decide_cells(rows: Sequence[Row], header: int | None) -> list[DoubtfulCell]:
    """Make each doubtful cell of a table, in place, either part of the one above or empty.

    Returns:
        Those that a caller should check.
    """
    names = [own_text(rows[header][n]) if header is not None else "" for n in range(len(rows[0]))]
    roles = list(map(column_role, names))
    top = 0 if header is None else header + 1
    above = [""] * len(names)  # the value of each column in the row before
    doubtful = []
    for number, row in enumerate(rows):
        may_be_note = False  # whether the nearest text on the left may run across the cell: "Withdrawn in May"
        for column, cell in enumerate(row):
            if own_text(cell):
                may_be_note = _may_be_note(own_text(cell), roles[column])
            elif cell in (Cover.LIKELY_ABOVE, Cover.UNKNOWN):
                is_name = roles[column] in _NAMING_ROLES
                is_shared = cell is Cover.LIKELY_ABOVE and not may_be_note
                is_filled = is_shared or is_name or number < top
                row[column] = Cover.ABOVE if is_filled else ""
                value = above[column]
                if value and not is_name and (roles[column] in _RESULT_ROLES or is_rating(value) or shape_of(value)):
                    doubtful.append(DoubtfulCell(texts_in(row)[0], names[column], is_filled))
            if number >= top and row[column] is not Cover.ABOVE:
                above[column] = own_text(row[column])
    return doubtful


def _may_be_note(text: str, role: str | None) -> bool:
    """Whether a text may be merged with the cells on its right. A row's name, a figure or a status seldom is."""
    return role not in _NAMING_ROLES and not is_rating(text) and any(map(str.isalpha, text))
