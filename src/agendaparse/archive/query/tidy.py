"""An archive's table as a data frame to read: content first, and no hashes or internal ids."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from typing import TYPE_CHECKING, Final

import pyarrow as pa
import pyarrow.compute as pc

from agendaparse.archive.query.row_names import Lookup, RowNames, is_internal, lookups_of
from agendaparse.tabular.definitions.columns import DECIMALS, TIMESTAMP, ArchiveTable
from agendaparse.tabular.tidy import NumbersCell, readable
from agendaparse.utils.extras import import_pandas

if TYPE_CHECKING:
    import pandas as pd

    from agendaparse.archive.query.tables import TableReader

_DATE: Final = "meeting_date"
_LAST: Final = (
    "meeting_date", "committee", "council", "page", "label", "file", "url", "first_line", "last_line", "page_file",
)  # fmt: skip

_PARENT: Final = {
    "declarations": ("minute", "minute_title"),
    "resolutions": ("minute", "minute_title"),
    "motions": ("minute", "minute_title"),
    "actions": ("minute", "minute_title"),
    "recommendations": ("report", "report_title"),
    "rag_periods": ("rag_row", "rag_row_title"),
}
"""For rows that mean little without their parent: the foreign key, and the name to show in its place."""

_WITH_SEQUENCE: Final = ("decisions", "resolutions", "motions", "votes", "payments")
"""Tables in which two records may have the same words and page, so that `drop_duplicates` would lose one."""
_INDEX_IN_ID: Final = r"/(?:resolutions|motions|rows)/(?P<index>\d+)"


def tidy_table(reader: TableReader, columns: Sequence[str] = (), *, by_date: bool = False) -> pd.DataFrame:
    """Read a table as a tidy frame. Columns that are named are all returned, in the order given."""
    sequence = ["sequence"] if reader.name in _WITH_SEQUENCE else []
    names = columns or _tidy_columns(reader.about, [*_lookups(reader.about), *sequence])
    table = read_columns(reader, names)
    return with_pandas_types(in_date_order(table, reader) if by_date else table)


def in_date_order(table: pa.Table, reader: TableReader) -> pa.Table:
    """Sort the rows that were read from a table by their meetings' dates, with the undated ones last.

    The sort is stable, so each paper's rows stay in printed order.
    """
    if _DATE not in reader.columns:
        return table
    dates = table[_DATE] if _DATE in table.column_names else reader.to_arrow(_DATE)[_DATE]
    return table.take(pc.sort_indices(dates))


def read_columns(reader: TableReader, names: Sequence[str], *, as_cited: bool = False) -> pa.Table:
    """Read some columns of a table's tidy frame. With `as_cited`, `file` is the name that a citation gives."""
    return _readable_table(reader, names, lambda stored: reader.to_arrow(*stored), as_cited=as_cited)


def with_pandas_types(table: pa.Table) -> pd.DataFrame:
    """Convert a table to a frame that has pandas' own types."""
    pandas = import_pandas()
    nullable = {pa.int32(): pandas.Int64Dtype(), pa.int64(): pandas.Int64Dtype(), pa.bool_(): pandas.BooleanDtype()}
    frame = frame_of(table, types_mapper=nullable.get, date_as_object=False)
    for field in table.schema:
        if field.type == DECIMALS:  # a NumPy array cannot be hashed, and is saved as "[1.2e+06]"
            frame[field.name] = frame[field.name].map(lambda array: NumbersCell(array.tolist()), na_action="ignore")
    return frame


def frame_of(table: pa.Table, **options: object) -> pd.DataFrame:
    """Convert a table with the options of `pyarrow.Table.to_pandas`."""
    frame = table.to_pandas(**options)
    from agendaparse.tabular.list_column import convert_list_columns  # these import pandas
    from agendaparse.tabular.zoned_frame import ZonedFrame

    convert_list_columns(frame)
    return ZonedFrame(frame) if TIMESTAMP in table.schema.types else frame


def first_rows(reader: TableReader, count: int) -> pa.Table:
    """Read only the first rows of a table, with its own columns as in its tidy frame, and their file."""

    def read(stored: list[str]) -> pa.Table:
        with reader.catalogue.scanning(reader.name):
            return reader.dataset.head(count, columns=stored, filter=reader.condition)

    names = _tidy_columns(reader.about)
    if "file" in _lookups(reader.about):
        names.append("file")
    return _readable_table(reader, names, read, as_cited=True)


def _readable_table(
    reader: TableReader, names: Sequence[str], read: Callable[[list[str]], pa.Table], *, as_cited: bool
) -> pa.Table:
    """Build some columns of a tidy frame from the stored columns that `read` returns."""
    lookups = {name: lookup for name, lookup in _lookups(reader.about).items() if name in names}
    row_names = RowNames(reader, lookups, as_cited=as_cited)
    stored = {"id" if name == "sequence" else name for name in names if name not in lookups}
    stored |= {name for name in reader.columns if name in row_names.source_columns}
    table = row_names.added_to(read(sorted(stored)))
    if "sequence" in names:
        indexes = pc.struct_field(pc.extract_regex(table["id"], _INDEX_IN_ID), [0])
        table = table.append_column("sequence", pc.add(indexes.cast(pa.int32()), 1))
    return pa.table({name: _readable_column(table[name]) for name in names})


def _lookups(table: ArchiveTable) -> dict[str, Lookup]:
    lookups = lookups_of(table)
    if table.name in _PARENT:
        key, name = _PARENT[table.name]
        lookups[key] = lookups.pop(name)
    return lookups


def _tidy_columns(table: ArchiveTable, derived: Sequence[str] = ()) -> list[str]:
    """The names of a table's content, followed by those of its meeting and its page, and by `derived`."""
    parent_key, _ = _PARENT.get(table.name, (None, None))
    shown = [column.name for column in table.columns if column.name == parent_key or not is_internal(column)]
    content = [name for name in shown if name not in _LAST]
    context = [name for name in _LAST if name in shown]
    return list(dict.fromkeys([*content, *context, *derived]))


def _readable_column(values: pa.ChunkedArray) -> pa.ChunkedArray | pa.Array:
    """Turn lists of text into one text each."""
    if pa.types.is_nested(values.type) and values.type != DECIMALS:
        return pa.array(map(readable, values.to_pylist()), pa.string())
    return values
