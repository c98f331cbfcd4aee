"""Parts of a pack as pandas data frames."""

from __future__ import annotations

from typing import TYPE_CHECKING

from agendaparse.archive.open import archive_needed
from agendaparse.display.cells import flat
from agendaparse.errors import UsageError
from agendaparse.extras import import_pandas
from agendaparse.models import AgendaPack, Correction, Meeting, Model, Quality, RagTable, Source

if TYPE_CHECKING:
    import pandas as pd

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


def table_frame(pack: AgendaPack, name: str) -> pd.DataFrame:
    """See `AgendaPack.to_frame`."""
    pandas = import_pandas()
    if model := _FIELDS_WITHOUT_TABLE.get(name):
        value = pack.model_dump(include={name})[name] or ()
        rows = [map(flat, record.values()) for record in ([value] if isinstance(value, dict) else value)]
        return pandas.DataFrame(rows, columns=list(model.model_fields))
    with archive_needed():
        import pyarrow as pa

        from agendaparse.archive.definitions.schema import TABLES
        from agendaparse.exporters.rowsets import linked_tables
    names = {*_TABLE_OF_FIELD, *_FIELDS_WITHOUT_TABLE, *TABLES}
    if name not in names:
        raise UsageError(
            f"There is no table {name!r}. The names are: {', '.join(sorted(names))}.", remedy="Use one of these."
        )
    (table,) = linked_tables([pack], [_TABLE_OF_FIELD.get(name, name)]).values()
    columns = [
        pa.array(map(flat, column.to_pylist()), pa.string()) if pa.types.is_nested(column.type) else column
        for column in table.columns
    ]
    return pa.table(columns, names=table.column_names).to_pandas(types_mapper=pandas.ArrowDtype)


def rag_frame(pack: AgendaPack) -> pd.DataFrame:
    """Return the rows of all RAG tables of a pack as one data frame.

    The columns are `CONTEXT_COLUMNS`, followed by those of `RagTable.to_frame`. A pack without RAG tables gives an
    empty frame.

    Raises:
        ImportError: pandas is not installed.
    """
    frames = []
    meeting = pack.meeting
    for table in pack.rag_tables:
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
