"""What a result looks like, whatever shows it. `notebook`, `plain` and `summary` render these types."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from typing import Literal, NamedTuple

from agendaparse.display.status import status_word
from agendaparse.models.rag import RagStatus
from agendaparse.utils.plurals import plural

MAX_ROWS = 100  # of a table, in a notebook or under `print`
MAX_PARTS = 30  # of a list in which each entry has tables of its own
MAX_TEXT_CHARS = 400  # of a text that is shown only to identify its record
MAX_SHORT_CHARS = 40  # a column with a longer cell is prose, and gets its own line where space is short


class StatusCell(NamedTuple):
    """A RAG status, shown in its colour."""

    status: RagStatus | None
    text: str


class ColouredCell(NamedTuple):
    """A cell of a printed table, with the name of its colour."""

    colour: str
    text: str


class Line(NamedTuple):
    """A line with a style, a link, or `pieces`: the same text in parts, each with whether it is highlighted."""

    text: str
    style: Literal["", "strong", "faint", "flagged"] = ""
    link: str | None = None
    pieces: Sequence[tuple[str, bool]] = ()


Cell = str | StatusCell | ColouredCell | Line | list[str] | list[Line] | None
"""The content of a cell. A list is shown one text per line."""


class DisplayTable(NamedTuple):
    """A table. Columns without a value are not shown.

    Attributes:
        heading: The names of its columns, or none.
        rows: Its rows, or the first of them.
        groups: The heading of each row's group, if the rows are grouped.
        total: The number of rows, if they are not all in `rows`.
    """

    heading: tuple[str, ...]
    rows: Sequence[Sequence[Cell]]
    groups: Sequence[str | None] = ()
    total: int = 0

    def trimmed(self, max_rows: int | None = MAX_ROWS) -> DisplayTable:
        """The first rows, without the columns that are empty in them."""
        rows = self.rows[:max_rows]
        kept = [index for index, column in enumerate(zip(*rows, strict=True)) if any(column)]
        heading = tuple(self.heading[index] for index in kept) if self.heading else ()
        cells = [[row[index] for index in kept] for row in rows]
        return DisplayTable(heading, cells, self.groups, self.total or len(self.rows))

    def group_starting_at(self, index: int) -> str | None:
        """The heading to show above a row, if it is the first of its group."""
        if not self.groups or self.groups[index] == (self.groups[index - 1] if index else None):
            return None
        return self.groups[index] or "(no group)"

    @property
    def is_prose(self) -> list[bool]:
        """For each column, whether it has long texts or several lines."""
        columns = zip(*self.rows, strict=True)
        return [any(len(text) > MAX_SHORT_CHARS or "\n" in text for text in map(text_of, column)) for column in columns]

    @property
    def note(self) -> Line | None:
        """The line that says how many rows are left out, if any are."""
        return not_shown(self.total - len(self.rows), "row")


class DisplayPart(NamedTuple):
    """A result, or a part of one.

    Attributes:
        title: Its title, which may be empty.
        body: Its lines, tables and parts. None stands for one that it lacks.
        summary: What text shows of it when it is folded; None for the whole body.
        is_folded: Whether a notebook shows only its title, until that is clicked.
    """

    title: str
    body: Sequence[Content]
    summary: Sequence[Content] | None = None
    is_folded: bool = False

    def folded(self) -> DisplayPart:
        """The same part, folded."""
        return self._replace(is_folded=True)

    @property
    def printed(self) -> Sequence[Content]:
        """The content to show as text, which cannot be unfolded."""
        return self.summary if self.is_folded and self.summary is not None else self.body


Content = Line | DisplayTable | DisplayPart | None


def text_of(cell: Cell) -> str:
    """The text of a cell, with a line for each entry of a list."""
    if isinstance(cell, list):
        return "\n".join(filter(None, map(text_of, cell)))
    if isinstance(cell, Line) and cell.link:
        return f"{cell.text}, {cell.link}"
    return cell.text if isinstance(cell, tuple) else cell or ""


def labelled(rows: Iterable[tuple[str, Cell]]) -> DisplayTable:
    """A table of labels and values, without those that have no value."""
    return DisplayTable((), [(label, value) for label, value in rows if value])


def status_cell(status: RagStatus | None) -> StatusCell:
    """A status under its display name."""
    return StatusCell(status, status_word(status))


def not_shown(count: int, noun: str) -> Line | None:
    """The line that ends a result which was cut; None if nothing was left out."""
    if count <= 0:
        return None
    return Line(f"… {count:,} more {plural(noun, count)} not shown. For all of a list, use its to_frame().", "faint")


def shortened(text: str | None, limit: int = MAX_TEXT_CHARS) -> str:
    """Cut a long text at a word, and end it with an ellipsis."""
    text = text or ""
    return text if len(text) <= limit else f"{text[:limit].rsplit(' ', 1)[0]} …"
