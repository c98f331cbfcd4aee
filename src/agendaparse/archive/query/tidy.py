"""An archive's table as a data frame to read: content first, and no hashes or internal ids."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from typing import TYPE_CHECKING, Final

import pyarrow as pa
import pyarrow.compute as pc

from agendaparse.archive.definitions.columns import DECIMALS, ArchiveColumn, ArchiveTable
from agendaparse.display.tidy import readable
from agendaparse.models.rag import MAIN_FIELDS
from agendaparse.utils.extras import import_pandas

if TYPE_CHECKING:
    import pandas as pd

    from agendaparse.archive.query.tables import TableReader

_INTERNAL: Final = frozenset(
    """id pack to_pack papers meeting record record_table rag_table concerns duplicate_of appendix_to same_as
    minute records json bbox locations row_lines""".split()
)
_INTERNAL_SUFFIXES: Final = ("_id", "_key", "_evidence")
_LAST: Final = (
    "meeting_date", "committee", "council", "page", "label", "file", "url", "first_line", "last_line", "page_file",
)  # fmt: skip

_FIRST: Final = {
    "meetings": ("meeting_date", "committee", "council", "time", "venue"),
    "members": ("name", "role", "party", "ward"),
    "agenda_items": ("number", "title"),
    "minutes": ("number", "title", "text"),
    "attendance": ("name", "status", "role"),
    "declarations": ("name", "interest", "kind"),
    "resolutions": ("minute", "text"),
    "decisions": ("title", "text"),
    "reports": ("title", "author", "status", "key_decision"),
    "recommendations": ("report", "lead_in", "text"),
    "rag_rows": MAIN_FIELDS,
    "work_plan_entries": ("title", "planned_date"),
    "paragraphs": ("title", "number", "text"),
    "items": ("number", "title"),
    "files": ("name", "status"),
}
"""The main columns of the tables whose stored order does not start with them."""

_FIRST_ADDED: Final = {
    "actions": "due_date",
    "decisions": "number",
    "plan_outcomes": "first_planned_date",
    "rag_periods": "period_end",
    "rag_rows": "due_date",
}
"""The first column that a table gained after its tidy frame was released. Released columns keep their positions."""

_PARENT: Final = {
    "declarations": ("minute", "title"),
    "resolutions": ("minute", "title"),
    "motions": ("minute", "title"),
    "actions": ("minute", "title"),
    "votes": ("motion", "text"),
    "recommendations": ("report", "title"),
    "rag_periods": ("rag_row", "title"),
}
"""For rows that mean little without their parent: the foreign key, and the parent's column to show in its place."""


def tidy_table(reader: TableReader, columns: Sequence[str] = ()) -> pd.DataFrame:
    """Read a table as a tidy frame. Columns that are named are all returned, in the order given."""
    pandas = import_pandas()
    table = _readable_table(reader, reader.to_arrow(*(columns or _tidy_columns(reader.about))))
    nullable = {pa.int32(): pandas.Int64Dtype(), pa.int64(): pandas.Int64Dtype(), pa.bool_(): pandas.BooleanDtype()}
    return table.to_pandas(types_mapper=nullable.get, date_as_object=False)


def first_rows(reader: TableReader, count: int) -> pa.Table:
    """Read only the first rows of a table, with the columns of its tidy frame."""
    with reader.catalogue.store.expecting_files():
        table = reader.dataset.head(count, columns=_tidy_columns(reader.about), filter=reader.condition)
    return _readable_table(reader, table)


def _readable_table(reader: TableReader, table: pa.Table) -> pa.Table:
    return pa.table({name: _readable_column(reader, name, table[name]) for name in table.column_names})


def _tidy_columns(table: ArchiveTable) -> list[str]:
    """The names of a table's content, followed by those of its meeting and its page."""
    parent_key, _ = _PARENT.get(table.name, (None, None))
    shown = [column.name for column in table.columns if column.name == parent_key or not _is_internal(column)]
    content = [name for name in shown if name not in _LAST]
    context = [name for name in _LAST if name in shown]
    names = dict.fromkeys([*_FIRST.get(table.name, ()), *content, *context])
    first_added = _FIRST_ADDED.get(table.name, "page_file")  # any later column is defined after this one
    added = shown[shown.index(first_added) :] if first_added in shown else []
    return [name for name in names if name not in added] + added


def _is_internal(column: ArchiveColumn) -> bool:
    return column.references is not None or column.name in _INTERNAL or column.name.endswith(_INTERNAL_SUFFIXES)


def _readable_column(reader: TableReader, name: str, values: pa.ChunkedArray) -> pa.ChunkedArray | pa.Array:
    """Replace the ids of parents with their titles, and lists of text with one text."""
    parent_key, title = _PARENT.get(reader.name, ("", ""))
    if name == parent_key:
        parent_table, key = reader.about.foreign_keys[name]
        parents = replace(reader, name=parent_table, condition=None, compute=None).to_arrow(key, title)
        return parents[title].take(pc.index_in(values, value_set=parents[key].combine_chunks()))
    if pa.types.is_nested(values.type) and values.type != DECIMALS:
        return pa.array(map(readable, values.to_pylist()), pa.string())
    return values
