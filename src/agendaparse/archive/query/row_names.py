"""Look up the names for the ids in a row: its file, its minute or its report. Frames and sheets have them."""

from collections.abc import Iterable, Mapping

import pyarrow as pa
import pyarrow.compute as pc

from agendaparse.archive.query.cited_names import cited_names, stored_files
from agendaparse.archive.storage.manifest import Catalogue
from agendaparse.archive.storage.migrations import stored_columns
from agendaparse.tabular.definitions.columns import FILE_NAME, Lookup
from agendaparse.tabular.definitions.schema import PART_ID


def with_lookups(rows: pa.Table, catalogue: Catalogue, lookups: Mapping[str, Lookup]) -> pa.Table:
    """Return some rows of a table with a column for each lookup."""
    for name, lookup in lookups.items():
        columns = {other.column for other in lookups.values() if other.table == lookup.table}
        rows = rows.append_column(name, _names(rows, lookup, _other_table(catalogue, lookup.table, columns)))
    return rows


def _names(rows: pa.Table, lookup: Lookup, other: pa.Table) -> pa.ChunkedArray:
    keys = rows[lookup.key]
    if lookup.table == "minutes":  # the id of anything in a minute starts with the minute's
        ids = keys.combine_chunks().dictionary_encode()  # the cells of a table all have the same one
        keys = pc.replace_substring_regex(ids.dictionary, PART_ID, r"\1").take(ids.indices)
    names = other[lookup.column].take(pc.index_in(keys, value_set=other.column(0).combine_chunks()))
    if lookup == FILE_NAME and "page_file" in rows.column_names:  # one file of an e-mail or a merged pack
        return pc.coalesce(rows["page_file"], names)
    return names


def cited_file_column(rows: pa.Table, catalogue: Catalogue) -> pa.ChunkedArray:
    """The column `file` as citations have it: with a folder or a hash where different papers share a name."""
    if not len(rows) or not (names := cited_names(catalogue)):
        return rows["file"]
    files = _other_table(catalogue, "files")
    keys = zip(files["pack"].to_pylist(), files["source"].to_pylist(), strict=True)
    name_of_file = pa.array([names.get(key) for key in keys], pa.string())  # null if its own name is enough
    file_of_row = pc.index_in(rows["pack"], value_set=files["pack"].combine_chunks())
    is_whole_file = pc.equal(rows["file"], files["name"].take(file_of_row))  # and not an attachment
    distinct_names = pc.if_else(is_whole_file, name_of_file.take(file_of_row), None)
    return pc.coalesce(distinct_names, rows["file"])


def _other_table(catalogue: Catalogue, table: str, columns: Iterable[str] = ()) -> pa.Table:
    """The key, which is the first column, and some other columns of all the stored rows of a table."""
    if table == "files":  # a duplicate has the same `pack` under another name
        files = stored_files(catalogue)
        return files.filter(pc.equal(files["status"], "parsed"))
    return stored_columns(catalogue, table, "id", *sorted(columns))
