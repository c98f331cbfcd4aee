"""The frame of a list of records, with the columns of their table. It needs only pandas."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from typing import TYPE_CHECKING, Any, Final

from agendaparse import models
from agendaparse.errors import UsageError
from agendaparse.matching.repeats import table_date
from agendaparse.models.context.parents import Origin, minute_of, origin_of
from agendaparse.tabular.citation import cite_row
from agendaparse.tabular.definitions.columns import BOOLEAN, Lookup
from agendaparse.tabular.definitions.schema import TABLES
from agendaparse.tabular.field_frames import field_frame
from agendaparse.tabular.frames import frame_of_rows, with_aspects
from agendaparse.tabular.meeting_context import context_of_origin
from agendaparse.tabular.pack_people import PackPeople
from agendaparse.tabular.rag_rows import indicators
from agendaparse.tabular.record_rows import Row, planned_items, row_of

if TYPE_CHECKING:
    import pandas as pd

_TABLE_OF_TYPE: Final[Mapping[type | None, str]] = {
    models.Member: "members",
    models.AgendaItem: "agenda_items",
    **dict.fromkeys((models.Minutes, models.MinuteItem), "minutes"),
    models.Attendance: "attendance",
    models.Declaration: "declarations",
    models.Resolution: "resolutions",
    models.Motion: "motions",
    models.Vote: "votes",
    models.Action: "actions",
    models.Application: "applications",
    models.Report: "reports",
    models.Recommendation: "recommendations",
    **dict.fromkeys((models.RagTable, models.RagRow), "rag_rows"),
    models.RagPeriod: "rag_periods",
    **dict.fromkeys((models.WorkPlan, models.WorkPlanEntry, models.RegisterEntry), "work_plan_entries"),
    models.Section: "sections",
    models.Diagnostic: "diagnostics",
}
LISTED_TABLES: Final = frozenset({*_TABLE_OF_TYPE.values(), "agenda_applications"})
"""The tables that only list the records of a pack. The others link records."""

_PARENT_TITLES: Final = ("item_title", "plan_title", "record_title", "table_title")


def list_frame(kind: type | None, records: Sequence[Any], *, brief: bool, repeats: bool = False) -> pd.DataFrame:
    """See `RecordTuple.to_frame`. `kind` is the type of the records, if it is known."""
    if repeats and kind not in (models.RagTable, None):
        raise UsageError("`repeats` applies only to a list of RAG tables.", remedy="Leave it out.")
    if kind not in _TABLE_OF_TYPE:
        return field_frame(kind, records, brief=brief)
    is_on_agenda = records and all(origin_of(record).parent_type == "AgendaItem" for record in records)
    table = "agenda_applications" if is_on_agenda else _TABLE_OF_TYPE[kind]
    return _frame(table, _entries(table, records, repeats=repeats), brief=brief)


def brief_frame(table: str, records: Sequence[Any]) -> pd.DataFrame:
    """The brief frame of one of `LISTED_TABLES`, from its records."""
    return _frame(table, _entries(table, records), brief=True)


def _entries(table: str, records: Sequence[Any], *, repeats: bool = False) -> Iterable[tuple[Any, Row]]:
    """The record of each row, with the columns from its parent. Minutes, tables and plans stand for their entries."""
    match next(iter(records), None):
        case models.Minutes():
            return ((item, {"position": at}) for minutes in records for at, item in enumerate(minutes.items))
        case models.RagTable():
            dates = [table_date(printed, origin_of(printed).reported) for printed in records]
            rows = ((row, values) for _, row, values in indicators(records, dates, repeats=repeats))
            return rows if table == "rag_rows" else ((period, {}) for row, _ in rows for period in row.history)
        case models.WorkPlan():
            return ((entry, values) for plan in records for _, entry, values in planned_items(plan))
        case models.WorkPlanEntry():
            return ((entry, {"title": title}) for entry in records for title in entry.items)
    return ((record, {}) for record in records)


def _frame(table: str, entries: Iterable[tuple[Any, Row]], *, brief: bool) -> pd.DataFrame:
    rows = list(_rows(table, entries, brief))
    columns = TABLES[table].brief_columns
    if brief:
        return frame_of_rows(rows, columns)
    further = {**TABLES[table].frame_columns, "is_repeat": BOOLEAN}
    # Ids and keys are left out and not null, because pandas would join each null to every other.
    keys = {column.name for column in TABLES[table].columns if column.is_internal} - {"pack", "bbox"}
    known = set().union(*rows or [TABLES[table].frame_columns]) - keys
    frame = frame_of_rows(rows, {name: kind for name, kind in further.items() if name in columns or name in known})
    return with_aspects(frame, rows) if table == "rag_rows" else frame


def _rows(table: str, entries: Iterable[tuple[Any, Row]], brief: bool) -> Iterator[Row]:
    """Complete each row from the origin of its record, as an archive does from its other tables."""
    people = PackPeople()
    for record, values in entries:
        origin = origin_of(record)
        where = record.where or origin.parent_where
        row = row_of(table, record, context_of_origin(origin), where, brief=brief)
        row.update({name: _looked_up(lookup, origin) for name, lookup in TABLES[table].lookups.items()})
        row.update(
            dict.fromkeys(_PARENT_TITLES, origin.parent_title or minute_of(record).title), pack=origin.sha256, **values
        )
        row.update(file=row["page_file"] or origin.file)
        if origin.mentions:
            row.update(people.one_names(origin.mentions))
        if not origin.is_in_pack:  # an empty text would say that there are no warnings
            row["warning_codes"] = None
        row["citation"] = cite_row(row)
        yield row


def _looked_up(lookup: Lookup, origin: Origin) -> str | None:
    parents = {"minutes": origin.minute, "motions": origin.motion}
    return getattr(parents[lookup.table], lookup.column, None) if lookup.table in parents else origin.parent_title
