"""A field is a value with its label. Whatever a card is made of is read as fields."""

from collections.abc import Sequence
from dataclasses import replace
from enum import StrEnum
from itertools import chain
from typing import NamedTuple

from agendaparse.document import Cell, Table
from agendaparse.extractors.common.printed_tables import PeriodCells
from agendaparse.extractors.rag_tables.cell_status import read_cell
from agendaparse.extractors.rag_tables.cells import light_in
from agendaparse.extractors.rag_tables.columns import RANK, is_value
from agendaparse.grammar.tables.card_labels import MAX_LABEL, aspect_named, labels_status
from agendaparse.grammar.tables.colours import GRADES
from agendaparse.grammar.tables.columns import ColumnRole, column_role
from agendaparse.grammar.tables.indicator_values import split_status
from agendaparse.grammar.tables.status import has_words, rag_grade, read_status


class Kind(StrEnum):
    """What a value is, if it is printed without a label."""

    BANNER = "<banner>"  # a name at the top of a table
    HEADING = "<heading>"  # a name in the text
    TEXT = "<text>"  # any other paragraph
    TREND = "<trend>"  # an arrow beside a banner
    BADGE = "<badge>"  # a rating beside a banner
    STATED = "<stated>"  # a rating in a heading or a sentence
    BOXED = "<boxed>"  # the rating of a scorecard's box, which is blank if the box has none
    IN_LINES = "<in lines>"  # the same for a tile, or a title above labelled lines


SURE_RATINGS = (Kind.BOXED, Kind.IN_LINES)  # their layout shows a card
ACTUAL = "Actual"  # the header given to a figure that is alone
STATUS = "Status"  # and to a rating


class Field(NamedTuple):
    """A value with its label.

    Attributes:
        label: The printed label, or a `Kind`.
        value: The value.
        source: The printed cell or paragraph, of which the value may be only a part.
        item: The index of its block or table in the paper.
        position: Its place in reading order: a number that only the fields of one table share, and its row there.
        form: The table that it is in, unless that only frames paragraphs.
        history: For the rating of a table that has a row for each period, those rows.
    """

    label: str
    value: Cell
    source: Cell
    item: int = 0
    position: tuple[int, int] = (0, 0)
    form: Table | None = None
    history: Sequence[PeriodCells] = ()

    @property
    def role(self) -> ColumnRole | None:
        """The role of a column that has its label as a header."""
        return None if isinstance(self.label, Kind) else column_role(self.label)

    @property
    def is_prose(self) -> bool:
        """Whether it is a heading or a paragraph without a label."""
        return self.label in (Kind.HEADING, Kind.TEXT)


def is_status_label(label: str) -> bool:
    """Whether a label announces a status, on a card or as the header of a column: "Residual", "On target?"."""
    return labels_status(label) or (len(label) <= MAX_LABEL and column_role(label) == "status")


def is_rating(field: Field) -> bool:
    """Whether a field may rate its card. Beside a name, "Complete" is too common a word, so only a grade counts."""
    if field.label in (Kind.BADGE, Kind.STATED):
        return shows_grade(field.value)
    if field.label not in SURE_RATINGS and not is_status_label(field.label):
        return False
    reading = read_cell(field.value)
    return reading is not None and reading.status not in (None, "grey")


def is_rated_aspect(field: Field) -> bool:
    """Whether a field grades one aspect of its card: "Cost: Red"."""
    return aspect_named(field.label) is not None and is_only_grade(field.value)


def rated_aspects(fields: Sequence[Field]) -> list[Field]:
    """The fields that grade aspects, if there are several."""
    aspects = list(filter(is_rated_aspect, fields))
    return aspects if len(aspects) > 1 else []


def own_rating(fields: Sequence[Field]) -> Field:
    """What rates a box or a tile: its status, or else the colour of its last result. It is blank if nothing does."""
    stated = [field for field in fields if field.role == "status"]
    stated += (field for field in fields if field.label in (Kind.BADGE, Kind.STATED))
    results = (field for field in reversed(fields) if field.role in ("actual", "period"))
    graded = (field for field in results if (reading := read_cell(field.value)) and reading.status in GRADES)
    return next(chain(stated, graded), fields[0]._replace(value=Cell(0, 0)))


def shows_grade(cell: Cell) -> bool:
    """Whether a cell has one of the colours or terms of RAG, perhaps after a score: "12 (Amber)"."""
    if light_in(cell) or rag_grade(cell.text):
        return True
    is_scored = cell.text[:1].isdecimal() and len(cell.text) <= MAX_LABEL and has_words(cell.text)
    return is_scored and split_status(cell.text)[1] is not None


def is_only_grade(cell: Cell) -> bool:
    """Whether a cell has only a rating in the colours or terms of RAG."""
    if len(cell.text) > MAX_LABEL:
        return False
    is_name = has_words(cell.text) and not (read_status(cell.text) or RANK.fullmatch(cell.text) or is_value(cell.text))
    return not is_name and shows_grade(cell)


def part_of(cell: Cell, text: str) -> Cell:
    """A cell with only some of the words of its first paragraph."""
    return replace(cell, blocks=[cell.blocks[0].excerpt(text)])
