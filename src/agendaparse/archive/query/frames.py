"""An archive's table as a data frame. It is built in Arrow, column by column, because it may have millions of rows."""

from __future__ import annotations

from collections.abc import Sequence
from typing import TYPE_CHECKING, Final

import pyarrow as pa
import pyarrow.compute as pc

from agendaparse.archive.query.row_names import cited_file_column, with_lookups
from agendaparse.archive.storage.arrow_tables import check_columns, with_column
from agendaparse.models.citation import describe_place
from agendaparse.tabular.citation import lines_of_row
from agendaparse.tabular.definitions.columns import TIMESTAMP
from agendaparse.tabular.frames import LIST_CELLS, frame_column, with_aspects
from agendaparse.utils.extras import import_pandas

if TYPE_CHECKING:
    import pandas as pd

    from agendaparse.archive.query.tables import TableReader

_PLACE: Final = ("page", "label", "first_line", "last_line")
_CITED: Final = ("file", "pack", "page_label", *_PLACE)


def table_frame(
    reader: TableReader, names: Sequence[str] = (), *, brief: bool = True, by_date: bool = False
) -> pd.DataFrame:
    """See `TableReader.to_frame`. Without `by_date`, the rows are in stored order, which for one pack is as printed."""
    about = reader.about
    check_columns(f"The frame of {about.name!r}", names, about.frame_columns)
    has_aspects = about.name == "rag_rows" and not brief and not names
    names = names or list(about.brief_columns if brief else about.frame_columns)
    is_sorted = by_date and "meeting_date" in about.names
    rows = read_columns(reader, [*names, "meeting_date"] if is_sorted else names)
    if is_sorted:  # the sort is stable, so each paper's rows stay in printed order
        rows = rows.take(pc.sort_indices(rows["meeting_date"]))
    frame = _to_pandas(rows.select(list(dict.fromkeys(names))), reader)
    return with_aspects(frame, rows.select(["status", "ratings"]).to_pylist()) if has_aspects else frame


def read_columns(reader: TableReader, names: Sequence[str]) -> pa.Table:
    """Read any columns of a table's frame, and those that they are made from."""
    about = reader.about
    is_cited = "citation" in names and "citation" in about.frame_columns
    wanted = {*names, *(name for name in _CITED if is_cited and name in about.frame_columns)}
    lookups = {name: lookup for name, lookup in about.lookups.items() if name in wanted}
    keys = {name for lookup in lookups.values() for name in (lookup.key, "page_file") if name in about.names}
    stored = wanted.difference(lookups, ["citation"] if is_cited else ()) | keys
    rows = with_lookups(reader.to_arrow(*sorted(stored)), reader.catalogue, lookups)
    return rows.append_column("citation", _citations(rows, reader)) if is_cited else rows


def _citations(rows: pa.Table, reader: TableReader) -> pa.ChunkedArray:
    """The file and the place of each row, or whichever of them is known."""
    files = cited_file_column(rows, reader.catalogue)
    if "page" not in rows.column_names:
        return files
    if "page_label" in rows.column_names:  # its `label` is not that of the page
        rows = with_column(rows, "label", rows["page_label"])
    places = _places(rows.select(_PLACE))
    return pc.coalesce(pc.binary_join_element_wise(files, places, ", "), files, places)


def _places(rows: pa.Table) -> pa.ChunkedArray:
    """Word the place of each row. Many rows share a place, so each is worded once."""
    parts = [column.cast(pa.string()) for column in rows.columns]
    keys = pc.binary_join_element_wise(*parts, "|", null_handling="replace")
    distinct = pc.unique(keys)
    examples = rows.take(pc.index_in(distinct, value_set=keys.combine_chunks())).to_pylist()
    worded = [describe_place(row["page"], row["label"], lines_of_row(row)) or None for row in examples]
    return pa.chunked_array([pa.array(worded, pa.string())]).take(pc.index_in(keys, value_set=distinct))


def _to_pandas(rows: pa.Table, reader: TableReader) -> pd.DataFrame:
    pandas = import_pandas()
    kinds = {name: reader.about.frame_columns[name] for name in rows.column_names}
    lists = [name for name, kind in kinds.items() if kind in LIST_CELLS]
    nullable = {pa.int32(): pandas.Int64Dtype(), pa.int64(): pandas.Int64Dtype(), pa.bool_(): pandas.BooleanDtype()}
    frame = rows.drop_columns(lists).to_pandas(types_mapper=nullable.get, date_as_object=False)
    for name in lists:
        frame.insert(rows.column_names.index(name), name, frame_column(rows[name].to_pylist(), kinds[name]))
    if TIMESTAMP not in kinds.values():
        return frame
    from agendaparse.tabular.zoned_frame import ZonedFrame  # it imports pandas

    return ZonedFrame(frame)
