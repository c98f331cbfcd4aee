"""A list of records as a brief frame, with the same columns and values as its table in an archive."""

from __future__ import annotations

import datetime as dt
from collections.abc import Callable, Mapping, Sequence
from typing import TYPE_CHECKING, Any, Final

from agendaparse import models
from agendaparse.display.frames import DTYPES, cell_value, check_repeats, warning_column
from agendaparse.matching.repeats import distinct_rows, find_repeats
from agendaparse.models.common import line_span
from agendaparse.models.context.parents import ParentMotion, origin_of, set_origin
from agendaparse.models.minute_warnings import WARNING_CODES
from agendaparse.tabular.brief import CONTENT, CONTEXT, MAX_CONTENT_COLUMNS, text_column
from agendaparse.tabular.citation import Citation, lines_of_row
from agendaparse.tabular.columns import Column, columns_of, is_internal, minute_columns
from agendaparse.tabular.meeting_context import context_of_origin
from agendaparse.utils.extras import import_pandas

if TYPE_CHECKING:
    import pandas as pd

_TABLE_OF_TYPE: Final = {
    "Meeting": "meetings",
    "Member": "members",
    "AgendaItem": "agenda_items",
    "MinuteItem": "minutes",
    "Attendance": "attendance",
    "Declaration": "declarations",
    "Resolution": "resolutions",
    "Motion": "motions",
    "Vote": "votes",
    "Action": "actions",
    "Report": "reports",
    "Recommendation": "recommendations",
    "RagRow": "rag_rows",
    "RagPeriod": "rag_periods",
    "Application": "applications",
    "RegisterEntry": "work_plan_entries",
    "Section": "sections",
    "Diagnostic": "diagnostics",
    "Hit": "hits",
    "TimelineEvent": "timeline",
    "RagPoint": "rag_history",
}
"""The key in `CONTENT` for each type of record. The types are named, because importing some of them needs pyarrow."""

_FIELD_OF_COLUMN: Final = {
    "number": "minute_number",
    "title": "minute_title",
    "addressed_to": "to",
    "planned_date": "date",
    "planned_date_raw": "date_raw",
}
"""The field to use if a record has none with the name of the column."""

_PARENT_TITLES: Final = ("item_title", "plan_title", "rag_row", "record_title", "report_title", "table_title")

_COMPUTED: Final[dict[tuple[type, str], Callable[[Any], str | None]]] = {
    (models.MinuteItem, "text"): lambda item: "\n".join(paragraph.text for paragraph in item.paragraphs) or None,
    (models.Application, "outcome"): lambda record: None if _is_in(record, "Report") else record.outcome,
    (models.Application, "recommendation"): lambda record: record.outcome if _is_in(record, "Report") else None,
    (models.Attendance, "party"): lambda _: None,  # only an archive has a list of councillors
    (models.Attendance, "ward"): lambda _: None,
    (models.Vote, "motion_text"): lambda vote: _motion_of(vote).text,
    (models.Vote, "motion_kind"): lambda vote: _motion_of(vote).kind,
    (models.Vote, "outcome"): lambda vote: _motion_of(vote).outcome,
}
"""The texts that are not fields. A report only recommends the outcome of an application."""


def brief_frame(
    kind: type | None,
    records: Sequence[Any],
    *,
    repeats: bool | None = None,
    table: str | None = None,
    council: str | None = None,
) -> pd.DataFrame:
    """See `RecordTuple.to_frame`.

    Args:
        kind: The type of the records, if it is known.
        records: The records.
        repeats: As for `RecordTuple.to_frame`.
        table: The name of their table, which an empty list cannot show.
        council: The council of their pack, for those that name none. A committee's name may include it.
    """
    pandas = import_pandas()
    columns: dict[str, pd.Series] = {}
    if kind is not None:
        check_repeats(kind, repeats)
        kind, records = _rows_of(kind, records, repeats=bool(repeats))
        table = table or _table_of(kind, records)
        content = CONTENT[table] if table else _first_fields(kind)
        for name in content:
            columns |= warning_column(records) if name == WARNING_CODES else {name: _column(kind, name, records)}
    meetings = [_meeting_of(record, council) for record in records]
    context = (
        pandas.Series([date for date, _ in meetings], dtype=DTYPES[dt.date]),
        text_column([committee for _, committee in meetings]),
        text_column([str(_citation_of(record)) or None for record in records]),
    )
    return pandas.DataFrame(columns | dict(zip(CONTEXT, context, strict=True)))


def _rows_of(kind: type, records: Sequence[Any], *, repeats: bool) -> tuple[type, Sequence[Any]]:
    """The records that get a row, with their type. Minutes, RAG tables and work plans stand for their entries."""
    if kind is models.Minutes:
        return models.MinuteItem, [item for minutes in records for item in minutes.items]
    if kind is models.RagTable:
        tables = distinct_rows(records, {} if repeats else find_repeats(records))
        return models.RagRow, [row for rows in tables for row in rows.values()]
    if kind is models.WorkPlan:
        return models.RegisterEntry, [entry for plan in records for entry in plan.register or _planned(plan.entries)]
    if kind is models.WorkPlanEntry:
        return models.RegisterEntry, _planned(records)
    return kind, records


def _planned(entries: Sequence[models.WorkPlanEntry]) -> list[models.RegisterEntry]:
    """A record for each item that is planned for some meetings."""
    planned = []
    for entry in entries:
        for title in entry.items:
            item = models.RegisterEntry(title=title, date=entry.date, date_raw=entry.date_raw, where=entry.where)
            planned.append(set_origin(item, origin_of(entry)))
    return planned


def _table_of(kind: type, records: Sequence[Any]) -> str | None:
    """The name of the table that has some records, or None."""
    if records and all(_is_in(record, "AgendaItem") for record in records):
        return "agenda_applications"
    return _TABLE_OF_TYPE.get(kind.__name__)


def _first_fields(kind: type) -> Sequence[str]:
    """The content of a type that has no table, such as a clause."""
    names = [column.name for column in columns_of(kind) if not is_internal(column.name)]
    context = (*CONTEXT, "date") if "committee" in names else CONTEXT
    return [name for name in names if name not in context][:MAX_CONTENT_COLUMNS]


def _column(kind: type, name: str, records: Sequence[Any]) -> pd.Series:
    if compute := _COMPUTED.get((kind, name)):
        return text_column(list(map(compute, records)))
    fields: dict[str, Column] = {column.name: column for column in (*columns_of(kind), *minute_columns(kind))}
    if name in _PARENT_TITLES and name not in fields:
        return text_column([origin_of(record).parent_title for record in records])
    field = fields.get(name) or fields[_FIELD_OF_COLUMN[name]]
    values = [cell_value(field, record) for record in records]
    return import_pandas().Series(values, dtype=DTYPES[field.kind]) if field.kind in DTYPES else text_column(values)


def _motion_of(vote: models.Vote) -> ParentMotion:
    return origin_of(vote).motion or ParentMotion()


def _is_in(record: object, parent_type: str) -> bool:
    return origin_of(record).parent_type == parent_type


def _meeting_of(record: Any, council: str | None) -> tuple[dt.date | None, str | None]:
    """The date and committee of a record's meeting, as an archive has them. The result of a query has its own."""
    origin = origin_of(record)
    if not origin.is_in_pack:
        has_meeting = hasattr(record, "committee") or hasattr(record, "citation")
        return (getattr(record, "date", None), getattr(record, "committee", None)) if has_meeting else (None, None)
    context = context_of_origin(origin if origin.council else origin._replace(council=council))
    return context.date, context.committee


def _citation_of(record: Any) -> Citation:
    if cited := getattr(record, "citation", None):
        file = cited.page_file or cited.cited_name or cited.file
        return Citation("", file, cited.page, cited.label, lines=cited.lines)
    if isinstance(record, models.TextChunk):
        place: Mapping[str, Any] = record.metadata
        page, label = place.get("first_page"), place.get("printed_page")
        return Citation("", place.get("file"), page, label, lines=lines_of_row(place))
    where = getattr(record, "where", ()) or origin_of(record).parent_where or (models.Where(),)
    return Citation("", where[0].file or origin_of(record).file, where[0].page, where[0].label, lines=line_span(where))
