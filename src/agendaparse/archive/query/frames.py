"""An archive's table as a data frame. It is built in Arrow, column by column, because it may have millions of rows."""

from __future__ import annotations

from collections.abc import Sequence
from typing import TYPE_CHECKING, Final

import pyarrow as pa
import pyarrow.compute as pc

from agendaparse.archive.query.row_names import cited_files, with_lookups
from agendaparse.tabular.definitions.columns import TEXTS, TIMESTAMP
from agendaparse.tabular.frames import LIST_CELLS, frame_column, with_aspects
from agendaparse.utils.extras import import_pandas

if TYPE_CHECKING:
    import pandas as pd

    from agendaparse.archive.query.tables import TableReader

_CITED: Final = ("file", "pack", "page", "label", "first_line", "last_line")


def table_frame(
    reader: TableReader, names: Sequence[str] = (), *, brief: bool = True, by_date: bool = False
) -> pd.DataFrame:
    """See `TableReader.to_frame`. Without `by_date`, the rows are in stored order, which for one pack is as printed."""
    about = reader.about
    if unknown := [name for name in names if name not in about.frame_columns]:
        message = f"The frame of {about.name!r} has no column {unknown[0]!r}."
        raise pa.ArrowInvalid(f"{message} It has: {', '.join(about.frame_columns)}.")  # as `to_arrow` does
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
    """What `cite_row` gives for each row."""
    files = cited_files(rows, reader.catalogue)
    if "page" not in rows.column_names:
        return files
    page, first, last = (rows[name].cast(pa.string()) for name in ("page", "first_line", "last_line"))
    printed = _text("printed page ", rows["label"], " (PDF page ", page, ")")
    lines = pc.if_else(pc.equal(first, last), _text("line ", first), _text("lines ", first, "-", last))
    for part in (pc.coalesce(printed, _text("PDF page ", page)), lines):
        files = pc.coalesce(_text(files, ", ", part), files, part)
    return files


def _text(*parts: str | pa.ChunkedArray) -> pa.ChunkedArray:
    """Join the parts of each row. It is null if one of them is."""
    return pc.binary_join_element_wise(*parts, "")


def _to_pandas(rows: pa.Table, reader: TableReader) -> pd.DataFrame:
    pandas = import_pandas()
    kinds = {name: reader.about.frame_columns[name] for name in rows.column_names}
    for index, name in enumerate(kinds):
        if kinds[name] is TEXTS:  # as `LIST_CELLS` does, but without a Python list for each row
            joined = pc.binary_join(rows[name], "; ")
            rows = rows.set_column(index, name, pc.if_else(pc.equal(joined, ""), None, joined))
    lists = [name for name, kind in kinds.items() if kind in LIST_CELLS and kind is not TEXTS]
    nullable = {pa.int32(): pandas.Int64Dtype(), pa.int64(): pandas.Int64Dtype(), pa.bool_(): pandas.BooleanDtype()}
    frame = rows.drop_columns(lists).to_pandas(types_mapper=nullable.get, date_as_object=False)
    for name in lists:
        frame.insert(rows.column_names.index(name), name, frame_column(rows[name].to_pylist(), kinds[name]))
    if TIMESTAMP not in kinds.values():
        return frame
    from agendaparse.tabular.zoned_frame import ZonedFrame  # it imports pandas

    return ZonedFrame(frame)
