"""Parts of a pack as pandas data frames."""

from __future__ import annotations

import datetime as dt
from typing import TYPE_CHECKING, get_args

from agendaparse.archive.open import archive_needed
from agendaparse.display.rag_frames import rag_rows_frame
from agendaparse.errors import UsageError
from agendaparse.exporters.brief import brief_frame
from agendaparse.exporters.pack_lists import LISTS, records_of
from agendaparse.models import AgendaPack, Correction, Meeting, Model, Quality, Source
from agendaparse.models.context.parents import origin_of
from agendaparse.tabular.brief import TABLE_CONTENT
from agendaparse.tabular.cells import flat
from agendaparse.tabular.meeting_context import context_of
from agendaparse.tabular.table_names import NO_DECIDED_APPLICATIONS, TABLE_OF_FIELD, suggest_tables
from agendaparse.tabular.tidy import readable, tidy_frame
from agendaparse.utils.advice import warn_caller
from agendaparse.utils.extras import import_pandas

if TYPE_CHECKING:
    import pandas as pd

    from agendaparse.archive.query.tables import TableReader

CONTEXT_COLUMNS = ("council", "committee", "date", "agenda_item", "item_title", "table", "period")
"""Columns for the meeting, agenda item and table of a row."""

_FIELDS_WITHOUT_TABLE: dict[str, type[Model]] = {
    "source": Source,
    "meeting": Meeting,
    "quality": Quality,
    "corrections": Correction,
}


def table_frame(pack: AgendaPack, name: str, *, tidy: bool = False, brief: bool = False) -> pd.DataFrame:
    """See `AgendaPack.to_frame`."""
    import_pandas()  # if it is missing, say so first
    if name in _FIELDS_WITHOUT_TABLE:
        if brief:
            return _brief_field_frame(pack, name)
        return _field_frame(pack, name, tidy=tidy)
    table = TABLE_OF_FIELD.get(name, name)
    if table not in TABLE_CONTENT:
        names = [*TABLE_CONTENT, *TABLE_OF_FIELD, *_FIELDS_WITHOUT_TABLE]
        raise UsageError(f"There is no table {name!r}.", remedy=suggest_tables(name, names))
    if note := _note_on_table(pack, table):
        warn_caller(note)
    if brief and table in LISTS:
        kind, _ = LISTS[table]
        council = context_of(pack, source=pack.source.name).council
        return brief_frame(kind, records_of(pack, table), table=table, council=council)
    return _linked_frame(pack, table, tidy=tidy, brief=brief)


def _note_on_table(pack: AgendaPack, table: str) -> str | None:
    """Say what a table leaves out and how to get it, or return None."""
    if table == "applications" and not records_of(pack, table) and records_of(pack, "agenda_applications"):
        return NO_DECIDED_APPLICATIONS
    return None


def _linked_frame(pack: AgendaPack, table: str, *, tidy: bool, brief: bool) -> pd.DataFrame:
    """A table of an archive that has only this pack."""
    with archive_needed(_what_needs_archive(table)):
        from agendaparse.archive.query.brief import brief_table
        from agendaparse.archive.query.tidy import tidy_table

        reader = _tables_of(pack)[table]
    if brief:
        return brief_table(reader)
    return tidy_table(reader) if tidy else _flat_frame(reader)


def _what_needs_archive(table: str) -> str:
    """The start of the error for a missing library, with the call that works without it if there is one."""
    if table in LISTS:
        return f"to_frame({table!r}, brief=True) needs only pandas, but plain and tidy frames"
    linked = f"Tables that link records, such as {table!r},"
    if table == "decisions":
        return f"For the decisions in minutes, to_frame('resolutions', brief=True) needs only pandas. {linked}"
    return linked


def _flat_frame(reader: TableReader) -> pd.DataFrame:
    """Every column of a table, with nested values as text."""
    import pyarrow as pa

    table = reader.to_arrow()
    columns = [
        pa.array(map(flat, column.to_pylist()), pa.string()) if pa.types.is_nested(column.type) else column
        for column in table.columns
    ]
    return pa.table(columns, names=table.column_names).to_pandas(types_mapper=import_pandas().ArrowDtype)


def _tables_of(pack: AgendaPack) -> dict[str, TableReader]:
    """The tables of a pack. They are built once and kept on the pack, which is frozen."""
    from agendaparse.archive.export.rowsets import linked_tables

    tables: dict[str, TableReader] | None = getattr(pack, "_tables", None)
    if tables is None:
        tables = linked_tables([pack.model_copy()])  # a shallow copy, so that the tables do not keep the pack alive
        object.__setattr__(pack, "_tables", tables)
    return tables


def _brief_field_frame(pack: AgendaPack, name: str) -> pd.DataFrame:
    value = getattr(pack, name) or ()
    return brief_frame(_FIELDS_WITHOUT_TABLE[name], [value] if isinstance(value, Model) else value)


def _field_frame(pack: AgendaPack, name: str, *, tidy: bool) -> pd.DataFrame:
    """The frame of a field that an archive has no table for."""
    value = pack.model_dump(include={name})[name] or ()
    records = [value] if isinstance(value, dict) else value
    fields = _FIELDS_WITHOUT_TABLE[name].model_fields
    to_cell = readable if tidy else flat
    frame = import_pandas().DataFrame([map(to_cell, record.values()) for record in records], columns=list(fields))
    if not tidy:
        return frame
    dates = [column for column, field in fields.items() if dt.date in get_args(field.annotation)]
    return tidy_frame(frame, without=["where", "sha256", "files"], dates=dates)


def rag_frame(pack: AgendaPack, *, tidy: bool = False, repeats: bool | None = None) -> pd.DataFrame:
    """Return the rows of all RAG tables of a pack as one data frame; see `AgendaPack.rag_frame`.

    The columns are `CONTEXT_COLUMNS`, those of `RagTable.to_frame`, `is_repeat` and `summary_table`. A pack without
    RAG tables gives an empty frame.

    Raises:
        ImportError: pandas is not installed.
    """
    context: dict[str, list[object]] = {name: [] for name in CONTEXT_COLUMNS}
    own_meeting = _meeting_of(pack)
    for table in pack.rag_tables:
        meeting = Meeting() if origin_of(table).is_later_pack else own_meeting
        item = pack.item(table.agenda_item) if table.agenda_item is not None else None
        values = (
            meeting.council,
            meeting.committee,
            meeting.date,
            table.agenda_item,
            item.title if item else None,
            table.title,
            table.period,
        )
        for name, value in zip(CONTEXT_COLUMNS, values, strict=True):
            context[name].append(value)
    frame = rag_rows_frame(pack.rag_tables, context, tidy=False, repeats=repeats)
    if tidy:
        frame = tidy_frame(frame, dates=["date"])
    return frame[[*CONTEXT_COLUMNS, *frame.columns.drop(list(CONTEXT_COLUMNS))]]


def _meeting_of(pack: AgendaPack) -> Meeting:
    """The meeting on a pack's front sheet. What that lacks comes from the papers, as it does in an archive."""
    printed = pack.meeting or Meeting()
    inferred = context_of(pack, source=pack.source.name)
    names = ("council", "committee", "date")
    return printed.model_copy(update={name: getattr(printed, name) or getattr(inferred, name) for name in names})
