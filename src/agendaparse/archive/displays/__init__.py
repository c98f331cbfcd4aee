"""How an archive and the results from it are displayed. Each of the longer views has a module here.

Importing this package registers the views with `display`, so that the queries need not import it. `reader` does that.
"""

from collections.abc import Sequence
from typing import Any, cast

from agendaparse.archive.displays import public  # it registers what the public may read of each result
from agendaparse.archive.displays.meeting import meeting_view
from agendaparse.archive.displays.overview import archive_view
from agendaparse.archive.displays.person import people_view, person_view
from agendaparse.archive.displays.timeline import events_view, timeline_view
from agendaparse.archive.query.frames import read_columns
from agendaparse.archive.query.history import RagHistory, RagPoint
from agendaparse.archive.query.meetings import ArchivedMeeting
from agendaparse.archive.query.persons import ArchivedPerson
from agendaparse.archive.query.row_names import cited_file_column
from agendaparse.archive.query.rows import Row
from agendaparse.archive.query.table_notes import note_on_table
from agendaparse.archive.query.tables import TableReader, Tables, listed_size
from agendaparse.archive.query.timeline import Timeline, TimelineEvent
from agendaparse.display.page import page_view
from agendaparse.display.results import parts_view, view_of, view_of_several
from agendaparse.display.view import MAX_ROWS, DisplayPart, DisplayTable, Line, not_shown, shortened, status_cell
from agendaparse.display.wording import FROM_PICTURE, citation_line, commentary_line, in_pounds, joined, short_date
from agendaparse.models.rag import RagStatus
from agendaparse.tabular.field_columns import one_line
from agendaparse.tabular.frames import frame_cells
from agendaparse.utils.plurals import plural

__all__ = ["archive_view", "public"]

PREVIEW_ROWS = 10  # of a table
PREVIEW_COLUMNS = 5  # besides `_ALWAYS_SHOWN`
PREVIEW_CHARS = 160  # of a cell
_ALWAYS_SHOWN = ("payee", "meeting_date", "committee", "file", "page", "first_line", "from_picture")


view_of.register(ArchivedMeeting, meeting_view)
view_of.register(ArchivedPerson, person_view)
view_of.register(Timeline, timeline_view)
page_view.register(ArchivedMeeting, meeting_view)


@view_of.register
def _event(event: TimelineEvent) -> DisplayPart:
    return events_view([event])


@view_of_several.register
def _people(_first: ArchivedPerson, people: Sequence[ArchivedPerson]) -> DisplayPart:
    return people_view(people)


@view_of_several.register
def _events(_first: TimelineEvent, events: Sequence[TimelineEvent]) -> DisplayPart:
    return events_view(events)


@view_of_several.register
def _points(_first: RagPoint, points: Sequence[RagPoint]) -> DisplayPart:
    return DisplayPart("", [_points_table(points)])


@view_of_several.register
def _parts(_first: RagHistory | Timeline | TableReader, results: Sequence[Any]) -> DisplayPart:
    return parts_view(results, view_of)


@view_of_several.register
def _meetings(_first: ArchivedMeeting, meetings: Sequence[ArchivedMeeting]) -> DisplayPart:
    """A row for each meeting, so that none is loaded."""
    rows = [
        (short_date(meeting.date), meeting.committee, meeting.council, f"{len(meeting.documents):,}")
        for meeting in meetings[:MAX_ROWS]
    ]
    table = DisplayTable(("date", "committee", "council", "papers"), rows)
    return DisplayPart("", [table, not_shown(len(meetings) - MAX_ROWS, "meeting")])


@view_of.register
def _tables(tables: Tables) -> DisplayPart:
    rows = [(table.name, listed_size(table), table.about.meaning.partition(". ")[0]) for table in tables.values()]
    return DisplayPart("", [DisplayTable(("table", "rows", "content"), rows)])


@view_of.register
def _table(table: TableReader) -> DisplayPart:
    """The first rows and the main columns."""
    total = len(table)
    title = f"{table.name}: {total:,} {plural('row', total)}"
    all_columns = DisplayPart("Columns", [Line(", ".join(table.columns))]).folded()
    omission = Line(note_on_table(table.name, table.catalogue) or "")
    if not total:
        return DisplayPart(title, [omission, all_columns])
    first = _first_rows(table)
    content = [name for name in first[0] if not name.endswith("needs_review")]
    for flag in ("exempt", "from_picture"):
        if flag in content and not any(row[flag] for row in first):  # it would take the place of a fuller column
            content.remove(flag)
    filled = [name for name in content if any(row[name] not in (None, "") for row in first)]
    names = [name for index, name in enumerate(filled) if index < PREVIEW_COLUMNS or name in _ALWAYS_SHOWN]
    rows = [[_preview_cell(name, row[name]) for name in names] for row in first]
    shown = f"{len(rows)} of {total:,} {plural('row', total)} and {len(names)} of {len(table.columns)} columns"
    note = Line(f"Showing {shown}; to_frame(brief=False) has them all.", "faint", for_readers=f"Showing {shown}.")
    return DisplayPart(title, [DisplayTable(tuple(names), rows), note, omission, all_columns])


def _first_rows(table: TableReader) -> list[Row]:
    """The first rows with the cells of a frame: the table's own content, and the file as it is cited."""
    kinds = {column.name: column.type for column in table.about.columns if not column.is_internal}
    has_file = "file" in table.about.frame_columns
    first = read_columns(table.head(PREVIEW_ROWS), [*kinds, "pack", *(["file"] if has_file else [])])
    columns = {name: frame_cells(first[name].to_pylist(), kind) for name, kind in kinds.items()}
    columns |= {"file": cited_file_column(first, table.catalogue).to_pylist()} if has_file else {}
    return [dict(zip(columns, values, strict=True)) for values in zip(*columns.values(), strict=True)]


def _preview_cell(column: str, value: Any) -> str:
    """A value in a few words. Of several sums only the first is shown, so that their column stays narrow."""
    if column == "pounds" and isinstance(value, float):
        return in_pounds(value)
    if column == "pounds" and value:
        first, *others = value
        return f"{in_pounds(first)} and {len(others)} more" if others else in_pounds(first)
    if isinstance(value, float):
        return f"{value:.12g}"
    return shortened(one_line(value), PREVIEW_CHARS)


@view_of.register
def _history(history: RagHistory) -> DisplayPart:
    about = Line(joined((history.committee, history.council)), "faint")
    return DisplayPart(joined((history.ref, history.title)), [about, _points_table(history.points)])


def _commentary_and_source(point: RagPoint) -> list[Line]:
    picture = Line(FROM_PICTURE if point.from_picture else "", "faint")
    return [commentary_line(point.commentary), citation_line(point.citation), picture]


def _points_table(points: Sequence[RagPoint]) -> DisplayTable:
    rows = [
        (
            str(point.date or ""), point.period, status_cell(cast("RagStatus | None", point.status)),
            status_cell(cast("RagStatus", point.previous_status)) if point.previous_status else None,
            point.actual, point.target, _commentary_and_source(point),
        )
        for point in points
    ]  # fmt: skip
    return DisplayTable(("date", "period", "status", "was", "actual", "target", ""), rows)
