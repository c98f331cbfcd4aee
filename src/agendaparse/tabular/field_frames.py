"""The frame of records that have no table, such as clauses, chunks and search hits. Its columns are their fields."""

from __future__ import annotations

import datetime as dt
from collections.abc import Mapping, Sequence
from typing import TYPE_CHECKING, Any, Final

from agendaparse.models import Meeting, TextChunk
from agendaparse.models.chunk import METADATA_KEYS
from agendaparse.models.lists import field_types
from agendaparse.tabular.citation import cite_row
from agendaparse.tabular.definitions.columns import (
    BOOLEAN,
    CONTEXT,
    DATE,
    DECIMAL,
    EVIDENCE,
    INTEGER,
    TEXT,
    ColumnType,
)
from agendaparse.tabular.field_columns import attribute_at, columns_of, is_internal, one_line
from agendaparse.tabular.frames import frame_of_rows
from agendaparse.tabular.meeting_context import context_of_heading
from agendaparse.tabular.record_rows import Row, place_columns

if TYPE_CHECKING:
    import pandas as pd

BRIEF_FIELDS: Final = {
    "Meeting": ("council", "time", "venue", "kind", "not_held"),
    "TextChunk": ("text", "item_number", "item_title", "section_kind"),
    "Hit": ("number", "title", "snippet", "kind", "item_title"),
    "TimelineEvent": ("text", "kind", "outcome", "is_about"),
    "RagPoint": ("ref", "period", "title", "status", "previous_status", "direction", "target", "actual", "commentary"),
}
"""The content of the brief frame, by the name of the type. Any other type has all its fields but the ids."""

_TYPES: Final = {dt.date: DATE, int: INTEGER, float: DECIMAL, bool: BOOLEAN}
_PLACE: Final = {name: kind for name, kind, _ in EVIDENCE}
_OF_CHUNK: Final = {
    **{name: TEXT for name in ("text", *METADATA_KEYS, "citation") if name != "date"},
    **dict.fromkeys(("first_page", "last_page", "first_line", "last_line"), INTEGER),
    "meeting_date": DATE,
}


def field_frame(kind: type | None, records: Sequence[Any], *, brief: bool) -> pd.DataFrame:
    """Return the frame of some records of one type."""
    if kind is None:
        return frame_of_rows([], {})
    columns, rows = (_OF_CHUNK, list(map(_chunk_row, records))) if kind is TextChunk else field_rows(kind, records)
    if kind in (Meeting, TextChunk):  # the models have these names as printed
        for row in rows:
            meeting = context_of_heading(row.get("council"), row.get("committee"), None)
            row.update(council=meeting.council, committee=meeting.committee)
    return frame_of_rows(rows, frame_columns(kind, columns, brief=brief))


def frame_columns(kind: type, columns: Mapping[str, ColumnType], *, brief: bool) -> dict[str, ColumnType]:
    """Order the columns of a type as those of a table: the content, the meeting and the citation, and then the rest."""
    own = (column.name for column in columns_of(kind) if not is_internal(column.name) and column.name not in CONTEXT)
    names = [*BRIEF_FIELDS.get(kind.__name__, own), *CONTEXT, *(() if brief else columns)]
    return {name: columns[name] for name in names if name in columns}


def field_rows(kind: type, records: Sequence[Any]) -> tuple[dict[str, ColumnType], list[Row]]:
    """Return the columns of a type, and the row of each record."""
    fields = {column.name: column for column in columns_of(kind)}
    is_about_a_meeting = "committee" in field_types(kind) or "citation" in field_types(kind)
    if is_about_a_meeting and "date" in fields:
        fields["meeting_date"] = fields.pop("date")
    columns = {name: _TYPES.get(field.kind, TEXT) for name, field in fields.items()}
    rows = [
        {name: _cell(attribute_at(field.path, record), columns[name]) for name, field in fields.items()}
        for record in records
    ]
    if "citation" in field_types(kind):
        places = [_cited_place(record.citation) for record in records]
        types = _PLACE | dict.fromkeys(("citation", "file", "url", "pack"), TEXT)
    elif "where" in field_types(kind):
        places = [_printed_place(record) for record in records]
        types = _PLACE | {"citation": TEXT}
    else:
        return columns, rows
    names = {name: f"page_{name}" if name in columns else name for name in types}  # a clause has a `label` of its own
    for row, place in zip(rows, places, strict=True):
        row.update({names[name]: value for name, value in place.items()})
    return columns | {names[name]: types[name] for name in types}, rows


def _cell(value: object, kind: ColumnType) -> object:
    return value if kind is not TEXT or isinstance(value, str) else one_line(value) or None


def _printed_place(record: Any) -> Row:
    place = place_columns(record.where)
    return place | {"citation": cite_row(place | {"file": place["page_file"]})}


def _cited_place(cited: Any) -> Row:
    first_line, last_line = cited.lines or (None, None)
    place = {name: getattr(cited, name) for name in ("page", "label", "bbox", "page_file", "file", "url", "pack")}
    place |= {"first_line": first_line, "last_line": last_line}
    return place | {"citation": cite_row(place | {"file": cited.page_file or cited.cited_name or cited.file})}


def _chunk_row(chunk: TextChunk) -> Row:
    row: Row = {"text": chunk.text, "meeting_date": chunk.metadata.get("date"), **chunk.metadata}
    return row | {"citation": cite_row(row | {"page": row.get("first_page"), "label": row.get("printed_page")})}
