"""Write a chunk: build one Parquet part per table from the JSON of its packs, then commit the manifest."""

from collections.abc import Callable, Collection, Iterable, Mapping, Sequence

import pyarrow as pa
import pyarrow.compute as pc

from agendaparse.archive.filters import is_in
from agendaparse.archive.storage.arrow_tables import to_arrow
from agendaparse.archive.storage.folder import Store, part_name, recovery_name, upgrade_format, version_of
from agendaparse.archive.storage.lock import check_token
from agendaparse.archive.storage.manifest import (
    Catalogue,
    Manifest,
    ancestors,
    load_catalogue,
    new_chunk,
    read_manifest,
)
from agendaparse.archive.storage.migrations import read_part, upgrade
from agendaparse.archive.storage.recovery import write_record
from agendaparse.matching.exempt.appendices import exempt_appendices
from agendaparse.models import AgendaPack
from agendaparse.tabular.collect import Row
from agendaparse.tabular.definitions.columns import SCHEMA_VERSION
from agendaparse.tabular.definitions.schema import TABLES
from agendaparse.tabular.exempt_paths import exempt_paths
from agendaparse.tabular.meeting_context import FROM_OTHER_PAPERS, MeetingContext, context_of_file, place_of_pack
from agendaparse.tabular.rows import file_columns, rows_of

Parts = dict[str, list[pa.Table]]
Change = Callable[[Mapping[str, pa.Table]], Mapping[str, pa.Table]]

_BATCH_ROWS = 2000  # that are converted to Arrow together, because each conversion has a fixed cost
MERGED_ROWS = 20_000  # of a chunk that replaces several, because each part has a fixed cost too; 64 papers have as many

LINKED_COLUMNS = ("committee", "meeting_date", "meeting_from", "agenda_item", "item_title", "appendix_to")
"""Columns of `files` that may come from other papers of the same council."""

LOST_RESULT = "Its stored result was lost."
"""The `message` of a failed file that had been parsed, and that keeps its history when it is parsed again."""


def write_chunk(
    store: Store, chunk: str, files: Sequence[Row], replaces: Sequence[str] = (), run: str | None = None
) -> list[str]:
    """Write the parts of a chunk, then its manifest. Repeating the call, even concurrently, gives the same files.

    Args:
        store: The archive.
        chunk: Name of the chunk.
        files: Rows of the table `files`. For those with `json`, the rows of the pack are written too.
        replaces: Chunks that it supersedes. Their rows for other files are carried over.
        run: The run's token, from `lock.locked`.

    Returns:
        The ids of files that were left out because their JSON is unreadable. They must be parsed again.
    """
    parts: Parts = {name: [] for name in TABLES}
    pending: dict[str, list[Row]] = {name: [] for name in TABLES}
    kept: list[Row] = []
    lost: list[str] = []
    previous = _previous_rows(store, replaces)
    for row in files:
        added = row.get("added") or row.get("recorded")
        row = {**row, "added": added} | _inherited_columns(previous.get(row["id"]), row)
        if row.get("json") is None:
            kept.append(row)
            continue
        try:
            pack = store.read_pack(row["json"])
        except OSError, ValueError:
            lost.append(row["id"])
            continue
        context = context_of_file(pack, row)
        for name, rows in rows_of(pack, context).items():
            pending[name] += rows
        _convert(pending, parts, _BATCH_ROWS)
        exempt = {"exempt_paths": exempt_paths(pack), "has_exempt_appendix": bool(exempt_appendices(pack))}
        kept.append(row | file_columns(pack, context, row.get("name")) | exempt | _place_columns(pack, context))
    _convert(pending, parts, 1)
    if not kept:
        return lost
    parts["files"].append(to_arrow("files", kept))
    packs = {row["pack"] for row in kept if row.get("json")}
    for old in replaces:
        _carry_over(store, old, parts, packs, {row["id"] for row in kept})
    commit_tables(store, chunk, parts, replaces, run)
    return lost


def _place_columns(pack: AgendaPack, context: MeetingContext) -> Row:
    """The evidence from which linking decides whether a paper without a council may take that of others."""
    if context.council_from not in (None, *FROM_OTHER_PAPERS):
        return {"place": None, "place_is_own": None}
    place, is_own = place_of_pack(pack) or (None, False)
    return {"place": place, "place_is_own": is_own}


def _convert(pending: Mapping[str, list[Row]], parts: Parts, at_least: int) -> None:
    """Move the rows of each table that has enough of them into its parts."""
    for name, rows in pending.items():
        if len(rows) >= at_least:
            parts[name].append(to_arrow(name, rows))
            rows.clear()


def set_council(store: Store, files: Collection[str], council: str, run: str | None = None) -> None:
    """Write the rows of some files again, from their stored JSON, with the council that the user names.

    Args:
        store: The archive.
        files: Ids of the files.
        council: The name.
        run: Token of the run that commits, from `lock.locked`.
    """
    replace_council(load_catalogue(store), is_in("id", files), council, run)


def replace_council(catalogue: Catalogue, condition: pc.Expression, council: str | None, run: str | None) -> bool:
    """Write some files again with the user's council, or else with only what they state. Return if there were any."""
    selected = select_files(catalogue, condition)
    columns = dict.fromkeys(LINKED_COLUMNS) | {"council": council, "council_from": council and "user"}
    for chunk, rows in selected.items():
        write_chunk(catalogue.store, new_chunk(), [row | columns for row in rows], [chunk], run)
    return bool(selected)


def remove_files(store: Store, files: Collection[str], run: str | None = None, *, packs: Collection[str] = ()) -> None:
    """Remove rows of `files` by id, and the records of their `packs`. `run` is the token from `lock.locked`."""
    for chunk in select_files(load_catalogue(store), is_in("id", files)):
        parts: Parts = {}
        _carry_over(store, chunk, parts, packs, files)
        commit_tables(store, new_chunk(), parts, [chunk], run)


def select_files(catalogue: Catalogue, condition: pc.Expression) -> dict[str, list[Row]]:
    """Return the rows of `files` that match a condition, by chunk."""
    parts = ((chunk, read_part(catalogue.store, "files", chunk)) for chunk in catalogue.chunks_with("files"))
    return {chunk: rows for chunk, part in parts if (rows := part.filter(condition).to_pylist())}


def rewrite_chunks(catalogue: Catalogue, chunks: Iterable[str], change: Change, run: str | None = None) -> None:
    """Replace chunks with what a function makes of their tables, unless that is the same. Small ones are merged."""
    for group in _merged(catalogue, chunks):
        parts: Parts = {}
        for chunk in group:
            for name in catalogue.chunks[chunk].tables:
                parts.setdefault(name, []).append(_full_part(catalogue.store, name, chunk))
        before = {
            name: pa.concat_tables(tables, promote_options="default").combine_chunks() for name, tables in parts.items()
        }
        after = change(before)
        if _has_changed(before, after):
            commit_tables(catalogue.store, new_chunk(), {name: [table] for name, table in after.items()}, group, run)


def rewrite_parts(
    catalogue: Catalogue, chunks: Iterable[str], tables: Collection[str], change: Change, run: str | None = None
) -> None:
    """Like `rewrite_chunks`, for a function that needs only some tables. The other parts are copied, not decoded."""
    store = catalogue.store
    for chunk in sorted(chunks):
        manifest = catalogue.chunks[chunk]
        if manifest.schema_version < SCHEMA_VERSION:  # a new chunk must have all its parts in the current format
            rewrite_chunks(catalogue, [chunk], change, run)
            continue
        before = {name: _full_part(store, name, chunk) for name in manifest.tables if name in tables}
        after = change(before)
        if not _has_changed(before, after):
            continue
        new = new_chunk()
        counts = {name: rows for name, rows in manifest.tables.items() if name not in tables}
        for name in counts:
            store.copy_table(part_name(name, chunk), part_name(name, new))
        counts |= _write_parts(store, new, {name: [table] for name, table in after.items()})
        _commit(store, new, counts, [chunk], run)


def _has_changed(before: Mapping[str, pa.Table], after: Mapping[str, pa.Table]) -> bool:
    return any(name not in before or not table.equals(before[name]) for name, table in after.items())


def _merged(catalogue: Catalogue, chunks: Iterable[str]) -> list[list[str]]:
    """Group consecutive chunks that are small enough to be one."""
    groups: list[list[str]] = []
    room = 0
    for chunk in sorted(chunks):
        rows = sum(catalogue.chunks[chunk].tables.values())
        if rows > room:
            groups.append([])
            room = MERGED_ROWS
        groups[-1].append(chunk)
        room -= rows
    return groups


def _previous_rows(store: Store, chunks: Iterable[str]) -> dict[str, Row]:
    """The rows of `files` in some chunks, by id, except those that have only failed."""
    columns = ("id", "status", "message", "added", "recorded", "council", "council_from")
    rows = (row for chunk in chunks for row in read_part(store, "files", chunk, columns).to_pylist())
    return {row["id"]: row for row in rows if row["status"] != "failed" or row["message"] == LOST_RESULT}


def _inherited_columns(old: Row | None, new: Row) -> Row:
    """The columns that survive a rewrite: when the file was added, and the council that the user named."""
    if old is None:
        return {}
    council = {"council": old["council"]} if old["council_from"] == "user" and not new.get("council") else {}
    return {"added": old["added"] or old["recorded"], **council}


def commit_tables(store: Store, chunk: str, parts: Parts, replaces: Iterable[str] = (), run: str | None = None) -> None:
    """Write Arrow tables as the parts of a chunk, then its manifest. The other arguments are those of `write_chunk`.

    Raises:
        Superseded: Another run has taken over the archive.
    """
    _commit(store, chunk, _write_parts(store, chunk, parts), list(replaces), run)


def _write_parts(store: Store, chunk: str, parts: Parts) -> dict[str, int]:
    """Write the parts that are not empty, and return their numbers of rows."""
    counts: dict[str, int] = {}
    for name, tables in parts.items():
        table = pa.concat_tables(tables, promote_options="default") if tables else None
        if table is not None and table.num_rows:
            store.write_table(part_name(name, chunk), table)
            counts[name] = table.num_rows
    return counts


def _commit(store: Store, chunk: str, counts: dict[str, int], replaces: Sequence[str], run: str | None) -> None:
    check_token(store, run)
    upgrade_format(store)
    manifest = Manifest(chunk, counts, ancestors(store, replaces))
    manifest.commit(store)
    # The lack of a record is passed on, because it tells the next batch that the results may need checksums.
    if store.needs_recovery_records and all(store.exists(recovery_name(old)) for old in replaces):
        write_record(store, manifest)


def _carry_over(store: Store, chunk: str, parts: Parts, packs: Collection[str], files: Collection[str]) -> None:
    """Add a replaced chunk's rows for the packs and files that are not being rewritten."""
    manifest = read_manifest(store, chunk)
    if not manifest:
        return
    for name in manifest.tables:
        table = _full_part(store, name, chunk)
        column, gone = ("id", files) if name == "files" else ("pack", packs)
        parts.setdefault(name, []).append(table.filter(~is_in(column, gone)))


def _full_part(store: Store, name: str, chunk: str) -> pa.Table:
    """Read a part in the current schema. Tables and columns that a later version added are kept."""
    written = store.read_table(part_name(name, chunk))
    table = upgrade(name, written) if name in TABLES else written
    if version_of(written.schema) == SCHEMA_VERSION:
        known = set(table.column_names)
        for column in (column for column in written.column_names if column not in known):
            table = table.append_column(written.schema.field(column), written[column])
    return table
