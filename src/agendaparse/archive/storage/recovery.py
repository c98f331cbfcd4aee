"""Recovery records: a second copy of what the stored results cannot say about a chunk.

That is its manifest and its rows of `files`, which have each paper's paths, the order of its editions and the council
that the user named. A record is written after the manifest and deleted before it, so a killed run never leaves one
without its manifest.
"""

import json
from collections.abc import Callable
from contextlib import suppress
from dataclasses import asdict
from typing import Any, Final, NamedTuple

import pyarrow as pa

from agendaparse.archive.storage.compression import compress, decompress
from agendaparse.archive.storage.folder import DamagedArchiveError, Store, recovery_name
from agendaparse.archive.storage.manifest import Catalogue, Manifest, chunks_with_records
from agendaparse.archive.storage.migrations import read_part
from agendaparse.tabular.definitions.schema import TABLES

_REPAIR: Final = "delete it and run batch again, which writes it anew"


class RecoveryRecord(NamedTuple):
    """The manifest of a chunk, and its rows of `files`."""

    manifest: Manifest
    files: list[dict[str, Any]]


def write_record(store: Store, manifest: Manifest) -> None:
    """Write the record of a committed chunk."""
    files = read_part(store, "files", manifest.chunk).to_pylist() if "files" in manifest.tables else []
    text = json.dumps({"manifest": asdict(manifest), "files": files}, default=str)
    store.write(recovery_name(manifest.chunk), compress(text))


def read_record(store: Store, chunk: str) -> RecoveryRecord | None:
    """Read the record of a chunk; None if it is missing or damaged."""
    name = recovery_name(chunk)
    try:
        data = store.read(name)
        with store.decoding(name, _REPAIR):
            stored = json.loads(decompress(data))
            return RecoveryRecord(Manifest.from_dict(stored["manifest"]), _with_dates(stored["files"]))
    except FileNotFoundError, DamagedArchiveError:
        return None


def altered_chunks(catalogue: Catalogue) -> set[str]:
    """Return the chunks whose manifest can be read, but differs from its record. Only the record has a checksum."""
    store = catalogue.store
    chunks = sorted(chunks_with_records(store).intersection(catalogue.chunks))
    records = store.read_many(list(map(recovery_name, chunks)))
    altered = set()
    for chunk, data in zip(chunks, records, strict=True):
        with suppress(DamagedArchiveError), store.decoding(recovery_name(chunk), _REPAIR):
            if Manifest.from_dict(json.loads(decompress(data))["manifest"]) != catalogue.chunks[chunk]:
                altered.add(chunk)
    return altered


def _with_dates(rows: list[dict[str, Any]]) -> list[dict[str, Any]]:
    """Convert the dates and times in rows of `files`, which JSON has as text."""
    for column in TABLES["files"].schema:
        if pa.types.is_temporal(column.type):
            values = pa.array([row.get(column.name) for row in rows], pa.string()).cast(column.type)
            for row, value in zip(rows, values.to_pylist(), strict=True):
                row[column.name] = value
    return rows


def verify_records(catalogue: Catalogue) -> None:
    """Raise `SourceError` for a damaged record. A chunk from an earlier release or a killed run may have none."""
    store = catalogue.store
    for chunk in sorted(chunks_with_records(store).intersection(catalogue.chunks)):
        if read_record(store, chunk) is None:
            raise DamagedArchiveError.of(store, recovery_name(chunk), _REPAIR)


def complete_records(catalogue: Catalogue, has_changed: Callable[[str], bool]) -> None:
    """Write the records that are missing, and those that have changed and are damaged."""
    store = catalogue.store
    recorded = chunks_with_records(store)
    for chunk, manifest in catalogue.chunks.items():
        if chunk not in recorded or (has_changed(recovery_name(chunk)) and read_record(store, chunk) is None):
            write_record(store, manifest)
