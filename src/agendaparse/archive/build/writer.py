"""Writing a chunk: from the JSON of its packs to one Parquet part per table, made visible by the manifest."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Sequence

import pyarrow as pa
import pyarrow.compute as pc
import pyarrow.parquet as pq

from agendaparse.archive.build.collect import Row
from agendaparse.archive.build.meeting_context import setting_of_file
from agendaparse.archive.build.rows import tables_of, to_arrow
from agendaparse.archive.definitions.columns import SCHEMA_VERSION
from agendaparse.archive.definitions.content_tables import TABLES
from agendaparse.archive.names import SHORT
from agendaparse.archive.storage.folder import Store, part_name, raise_format
from agendaparse.archive.storage.lock import check
from agendaparse.archive.storage.manifest import Manifest, load, new_chunk
from agendaparse.archive.storage.migrations import as_written, read_pack, read_part, upgrade, version_of
from agendaparse.text.appendices import appendix_heading

Parts = dict[str, list[pa.Table]]

_MATCHED = ("committee", "meeting_date", "meeting_from", "agenda_item", "item_title", "appendix_to")
"""Columns of `files` that may come from other papers of the same council."""


def write_chunk(
    store: Store, chunk: str, files: Sequence[Row], replaces: Sequence[str] = (), run: str | None = None
) -> list[str]:
    """Write the parts of a chunk, then its manifest.

    Doing it again, or in two places at once, gives the same files.

    Args:
        store: The archive.
        chunk: Name of the chunk.
        files: Rows of the table `files`; those with `json` bring the rows of their pack with them.
        replaces: Chunks whose place it takes; what they hold of other files is carried over.
        run: Token of the run that commits, as `lock.locked` gave it.

    Returns:
        Ids of files left out because their JSON could not be read; they are to be parsed again.
    """
    parts: Parts = {name: [] for name in TABLES}
    kept: list[Row] = []
    lost: list[str] = []
    before = _read_before(store, replaces)
    for row in files:
        row = {**row, "added": row.get("recorded")} | _kept_from(before.get(row["id"]), row)
        if row.get("json") is None:
            kept.append(row)
            continue
        try:
            pack = read_pack(store, row["json"])
        except (OSError, ValueError):
            lost.append(row["id"])
            continue
        setting = setting_of_file(pack, row)
        tables = tables_of(pack, setting)
        for name, table in tables.items():
            parts[name].append(table)
        source, quality = pack.source, pack.quality
        kept.append(
            {
                **row,
                "pages": source.page_count,
                "needs_review": quality and quality.needs_review,
                "review_reasons": quality and list(quality.reasons),
                "coverage": quality and quality.coverage,
                "text_layer": source.text_layer,
                "language": source.language,
                "producer": source.producer,
                "meeting": setting.key or (f"{source.sha256[:SHORT]}/meeting" if pack.meeting else None),
                "council": setting.council,
                "council_from": setting.council_from,
                "committee": setting.committee,
                "meeting_date": setting.date,
                "meeting_from": setting.meeting_from,
                "appendix": appendix_heading(pack),
            }
        )
    if not kept:
        return lost
    parts["files"].append(to_arrow("files", kept))
    packs = {row["pack"] for row in kept if row.get("json")}
    for old in replaces:
        _carry(store, old, parts, packs, {row["id"] for row in kept})
    commit_tables(store, chunk, parts, replaces, run)
    return lost


def set_council(store: Store, files: Collection[str], council: str, run: str | None = None) -> None:
    """Write the rows of some files again, from their stored JSON, with the council that the user names.

    Args:
        store: The archive.
        files: Ids of the files.
        council: The name.
        run: Token of the run that commits, from `lock.locked`.
    """
    wanted = pa.array(sorted(files), pa.string())
    named = dict.fromkeys(_MATCHED) | {"council": council, "council_from": "user"}
    for chunk in load(store).holding("files"):
        table = read_part(store, "files", chunk)
        if rows := table.filter(pc.is_in(table["id"], value_set=wanted)).to_pylist():
            write_chunk(store, new_chunk(), [row | named for row in rows], [chunk], run)


def _read_before(store: Store, chunks: Iterable[str]) -> dict[str, Row]:
    """The rows of the files in some chunks that could be read, by id."""
    columns = ("id", "status", "added", "recorded", "council", "council_from")
    rows = (row for chunk in chunks for row in read_part(store, "files", chunk, columns).to_pylist())
    return {row["id"]: row for row in rows if row["status"] != "failed"}


def _kept_from(old: Row | None, new: Row) -> Row:
    """What a file keeps when it is written again: when it was added, and the council that the user named."""
    if old is None:
        return {}
    council = {"council": old["council"]} if old["council_from"] == "user" and not new.get("council") else {}
    return {"added": old["added"] or old["recorded"], **council}


def commit_tables(store: Store, chunk: str, parts: Parts, replaces: Iterable[str] = (), run: str | None = None) -> None:
    """Write Arrow tables as the parts of a chunk, then its manifest.

    Args:
        store: The archive.
        chunk: Name of the chunk.
        parts: Table → pieces of it.
        replaces: Chunks whose place it takes.
        run: Token of the run that commits, as `lock.locked` gave it.

    Raises:
        Superseded: Another run has taken over the archive.
    """
    counts: dict[str, int] = {}
    for name, pieces in parts.items():
        table = pa.concat_tables(pieces, promote_options="default") if pieces else None
        if table is not None and table.num_rows:
            sink = pa.BufferOutputStream()
            pq.write_table(table, sink, compression="zstd", row_group_size=100_000)
            store.write(part_name(name, chunk), sink.getvalue(), flush=True)
            counts[name] = table.num_rows
    check(store, run)
    raise_format(store)
    Manifest(chunk, counts, tuple(replaces)).commit(store)


def _carry(store: Store, chunk: str, parts: Parts, packs: Collection[str], files: Collection[str]) -> None:
    """Add what a replaced chunk holds of packs and files that are not written anew, later versions' columns too."""
    manifest = load(store).chunks.get(chunk)
    for name in manifest.tables if manifest else ():
        written = as_written(store, name, chunk)
        table = upgrade(name, written) if name in TABLES else written
        if version_of(written.schema) == SCHEMA_VERSION:
            for column in set(written.column_names) - set(table.column_names):
                table = table.append_column(written.schema.field(column), written[column])
        column, gone = ("id", files) if name == "files" else ("pack", packs)
        stays = pc.invert(pc.is_in(table[column], value_set=pa.array(sorted(gone), pa.string())))
        parts.setdefault(name, []).append(table.filter(stays))
