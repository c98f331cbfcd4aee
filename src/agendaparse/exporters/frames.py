"""Parts of a pack as pandas data frames."""

from __future__ import annotations

import datetime as dt
from typing import TYPE_CHECKING, get_args

from agendaparse.archive.open import archive_needed
from agendaparse.display.cells import flat
from agendaparse.display.tidy import readable, tidy_frame
from agendaparse.errors import UsageError
from agendaparse.models import AgendaPack, Correction, Meeting, Model, Quality, RagTable, Source
from agendaparse.models.navigation import SectionIndex
from agendaparse.models.rag import MAIN_FIELDS
from agendaparse.utils.extras import import_pandas

if TYPE_CHECKING:
    import pandas as pd

    from agendaparse.archive.query.tables import TableReader

CONTEXT_COLUMNS = ("council", "committee", "date", "agenda_item", "item_title", "table", "period")
"""Columns for the meeting, agenda item and table of a row."""

_TABLE_OF_FIELD = {
    "membership": "members",
    "agenda": "agenda_items",
    "rag_tables": "rag_rows",
    "work_plans": "work_plan_entries",
}
_FIELDS_WITHOUT_TABLE: dict[str, type[Model]] = {
    "source": Source,
    "meeting": Meeting,
    "quality": Quality,
    "corrections": Correction,
}


def table_frame(pack: AgendaPack, name: str, *, tidy: bool = False) -> pd.DataFrame:
    """See `AgendaPack.to_frame`."""
    pandas = import_pandas()
    if name in _FIELDS_WITHOUT_TABLE:
        return _field_frame(pack, name, tidy=tidy)
    with archive_needed():
        import pyarrow as pa

        from agendaparse.archive.definitions.schema import TABLES
    names = {*_TABLE_OF_FIELD, *_FIELDS_WITHOUT_TABLE, *TABLES}
    if name not in names:
        raise UsageError(
            f"There is no table {name!r}. The names are: {', '.join(sorted(names))}.", remedy="Use one of these."
        )
    reader = _tables_of(pack)[_TABLE_OF_FIELD.get(name, name)]
    if tidy:
        return reader.to_frame(tidy=True)
    table = reader.to_arrow()
    columns = [
        pa.array(map(flat, column.to_pylist()), pa.string()) if pa.types.is_nested(column.type) else column
        for column in table.columns
    ]
    return pa.table(columns, names=table.column_names).to_pandas(types_mapper=pandas.ArrowDtype)


def _tables_of(pack: AgendaPack) -> dict[str, TableReader]:
    """The tables of a pack. They are built once and kept on the pack, which is frozen."""
    with archive_needed():
        from agendaparse.archive.export.rowsets import linked_tables
    tables: dict[str, TableReader] | None = getattr(pack, "_tables", None)
    if tables is None:
        tables = linked_tables([pack.model_copy()])  # a shallow copy, so that the tables do not keep the pack alive
        object.__setattr__(pack, "_tables", tables)
    return tables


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


def rag_frame(pack: AgendaPack, *, tidy: bool = False) -> pd.DataFrame:
    """Return the rows of all RAG tables of a pack as one data frame.

    The columns are `CONTEXT_COLUMNS`, followed by those of `RagTable.to_frame`. A pack without RAG tables gives an
    empty frame.

    Raises:
        ImportError: pandas is not installed.
    """
    if tidy:
        return tidy_frame(rag_frame(pack), first=MAIN_FIELDS, dates=["date"])
    frames = []
    sections = SectionIndex(pack)
    for table in pack.rag_tables:
        meeting = None if sections.is_in_later_pack(table) else pack.meeting
        frame = table.to_frame()
        item = pack.item(table.agenda_item) if table.agenda_item is not None else None
        context = (
            meeting.council if meeting else None,
            meeting.committee if meeting else None,
            meeting.date if meeting else None,
            table.agenda_item,
            item.title if item else None,
            table.title,
            table.period,
        )
        for position, (name, value) in enumerate(zip(CONTEXT_COLUMNS, context, strict=True)):
            frame.insert(position, name, [value] * len(frame))
        frames.append(frame)
    if not frames:
        empty = RagTable().to_frame()
        return empty.reindex(columns=[*CONTEXT_COLUMNS, *empty.columns])
    import pandas as pd

    return pd.concat(frames, ignore_index=True)
