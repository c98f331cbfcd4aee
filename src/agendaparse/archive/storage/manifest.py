"""Chunks and their manifests.

A chunk is the unit of commit: one Parquet file (a part) per table, for a few dozen files. It becomes visible when its
manifest is written, and is never modified. When its packs are parsed again, a later chunk replaces it.
"""

from __future__ import annotations

import datetime as dt
import json
import os
import re
import secrets
from collections.abc import Callable, Collection, Iterable, Iterator, Mapping
from contextlib import contextmanager
from dataclasses import asdict, dataclass, field, fields
from functools import cached_property
from typing import TYPE_CHECKING, Any, Final

import pyarrow as pa

from agendaparse.archive.storage.folder import (
    CHUNK_STAMP,
    DamagedArchiveError,
    StaleArchiveError,
    Store,
    check_version,
    manifest_name,
    part_name,
    recovery_name,
)
from agendaparse.archive.storage.lock import was_read_during_run
from agendaparse.errors import UsageError
from agendaparse.runtime.interruptions import is_from_signal_handler
from agendaparse.tabular.definitions.columns import SCHEMA_VERSION
from agendaparse.tabular.definitions.schema import TABLES

if TYPE_CHECKING:
    from agendaparse.archive.storage.repeats import Repeats

CHUNK_NAME: Final = rf"[a-z]+-?{CHUNK_STAMP}"
LINK_STATES: Final = "linked"
REPAIR_MANIFEST: Final = "run batch again with the same --out, which restores it"
_RUNS: Final = "runs"
_ENDED: Final = ".ended"
_TIME_FORMAT: Final = "%Y%m%dT%H%M%S%f"


@dataclass(frozen=True)
class Manifest:
    """The contents of a chunk.

    Attributes:
        chunk: Its name.
        tables: Table → number of rows. Tables without rows have no part.
        replaces: The chunks that this one supersedes.
        schema_version: Format version of its tables.
        created: When it was committed.
    """

    chunk: str
    tables: Mapping[str, int]
    replaces: tuple[str, ...] = ()
    schema_version: int = SCHEMA_VERSION
    created: str = field(default_factory=lambda: dt.datetime.now(dt.UTC).isoformat(timespec="seconds"))

    @classmethod
    def from_dict(cls, stored: Mapping[str, Any]) -> Manifest:
        """Read a manifest's JSON, without what a later version added."""
        known = {field.name: stored[field.name] for field in fields(cls)}
        return cls(**{**known, "replaces": tuple(stored["replaces"])})

    def commit(self, store: Store) -> None:
        """Write the manifest; from then on the chunk is part of the archive."""
        store.write(manifest_name(self.chunk), json.dumps(asdict(self), indent=1).encode(), flush=True)


@dataclass(frozen=True)
class Catalogue:
    """A snapshot of the chunks that make up an archive.

    Attributes:
        store: The archive's folder.
        chunks: Name → manifest of each current chunk, sorted by name.
        replaced: Chunks that were replaced and can be deleted.
        repeats: The rows that a reader leaves out, because a sync has put them in two chunks.
    """

    store: Store
    chunks: Mapping[str, Manifest]
    replaced: frozenset[str]
    repeats: Repeats | None = None

    @cached_property
    def lookup_tables(self) -> dict[tuple[str, ...], Any]:
        """A cache of open tables, and of the columns that give names for ids. A snapshot's rows never change."""
        return {}

    def __getstate__(self) -> dict[str, object]:
        """Pickle it without that cache."""
        return {field.name: getattr(self, field.name) for field in fields(self)}

    @property
    def table_names(self) -> list[str]:
        """The tables that the manifests list, including any that this version does not know."""
        return sorted({table for manifest in self.chunks.values() for table in manifest.tables})

    def chunks_with(self, table: str) -> list[str]:
        """The chunks that have rows of a table."""
        return [chunk for chunk, manifest in self.chunks.items() if table in manifest.tables]

    def parts(self, table: str) -> list[str]:
        """Names of the parts of a table."""
        return [part_name(table, chunk) for chunk in self.chunks_with(table)]

    def check_present(self) -> None:
        """Raise `StaleArchiveError` if one of the chunks has been deleted since the snapshot."""
        if missing := set(map(manifest_name, self.chunks)).difference(self.store.names("manifests")):
            raise StaleArchiveError.of(self.store, min(missing))

    def verify(self, tables: Iterable[str]) -> None:
        """Read each part of some tables with its checksums, and raise `SourceError` for a missing or damaged one."""
        for table in tables:
            for name in self.parts(table):
                self.store.read_table(name)

    @contextmanager
    def scanning(self, table: str) -> Iterator[None]:
        """Report a missing or damaged part if a scan of a table fails. Arrow raises the same for a wrong filter."""
        try:
            yield
        except (OSError, pa.ArrowInvalid) as error:
            if not isinstance(error, StaleArchiveError) and not is_from_signal_handler(error):
                self.verify([table])
            raise

    def rows(self, table: str) -> int:
        """Number of stored rows of a table, including any `repeats`."""
        return sum(manifest.tables.get(table, 0) for manifest in self.chunks.values())


def load_catalogue(store: Store) -> Catalogue:
    """Read the manifests of an archive. Chunks that are committed later are not included.

    Raises:
        SourceError: A manifest is damaged, or a later version wrote one of the chunks.
    """
    catalogue, damaged = read_manifests(store)
    if damaged:
        repair = REPAIR_MANIFEST if is_chunk_name(damaged[0]) else "move it elsewhere, since batch did not write it"
        raise DamagedArchiveError.of(store, manifest_name(damaged[0]), repair)
    return catalogue


def read_manifests(store: Store) -> tuple[Catalogue, list[str]]:
    """Return a catalogue of the manifests that can be read, and the chunks of those that are damaged.

    A renamed copy, such as "CHUNK (conflicted copy).json", is left out, because it may outlive its chunk.
    """
    names = list(store.names("manifests"))
    manifests = []
    damaged = []
    for name, data in zip(names, store.read_many(names), strict=True):
        chunk = name.removeprefix("manifests/").removesuffix(".json")
        try:
            manifest = _decode(store, name, data)
        except DamagedArchiveError:
            damaged.append(chunk)
            continue
        if manifest.chunk == chunk:
            manifests.append(manifest)
        elif is_chunk_name(chunk):
            damaged.append(chunk)
    check_version(store, max((manifest.schema_version for manifest in manifests), default=0))
    written = {manifest.chunk for manifest in manifests}
    replaced = frozenset(chunk for manifest in manifests for chunk in manifest.replaces if chunk in written)
    kept = {manifest.chunk: manifest for manifest in manifests if manifest.chunk not in replaced}
    return Catalogue(store, kept, replaced), damaged


def chunks_with_records(store: Store) -> set[str]:
    """Return the chunks that have a recovery record."""
    return set(map(chunk_of, store.names("recovery")))


def chunk_of(name: str) -> str:
    """Return the chunk of a part, a manifest or a recovery record."""
    return name.rpartition("/")[2].removesuffix(".zst").rpartition(".")[0]


def is_chunk_name(name: str) -> bool:
    """Whether `new_chunk` made a name. Any other may be that of a user's file."""
    return re.fullmatch(CHUNK_NAME, name) is not None


def begin_run(store: Store) -> None:
    """Record the start of a run. Resuming an interrupted run does not start a new one."""
    markers = list(store.names(_RUNS))
    if not markers or markers[-1].endswith(_ENDED):
        store.write(f"{_RUNS}/{new_chunk('')}", b"begun")


def end_run(store: Store) -> None:
    """Record that the current run has finished."""
    store.write(f"{list(store.names(_RUNS))[-1]}{_ENDED}", b"ended")


def last_run(store: Store) -> dt.datetime:
    """Return the start time of the last run, for comparison with `files.added`.

    Raises:
        UsageError: The archive was written by a version that did not record runs.
    """
    markers = list(store.names(_RUNS))
    if not markers:
        raise UsageError("The archive has no record of its last run.", remedy="Run batch on it once more.")
    started = markers[-1].removeprefix(f"{_RUNS}/").partition("-")[0]
    return dt.datetime.strptime(f"{started}+0000", f"{_TIME_FORMAT}%z")


def changed_since_last_run(store: Store) -> Callable[[str], bool]:
    """Return a test of whether a local file changed since the last run began. For a remote file, it is always false.

    A run verifies only such files, so that a small run does not read a large archive.
    """
    try:
        began = last_run(store).timestamp()
    except UsageError:
        began = 0.0

    def has_changed(name: str) -> bool:
        if store.local is None:
            return False
        try:
            status = os.stat(store.path(name))
        except OSError:
            return True  # reading it will show what is wrong
        return max(status.st_mtime, status.st_ctime) >= began  # a sync keeps `mtime`

    return has_changed


def new_chunk(kind: str = "c") -> str:
    """Make a name for a chunk; names sort by time."""
    return f"{kind}{dt.datetime.now(dt.UTC):{_TIME_FORMAT}}-{secrets.token_hex(3)}"


def sweep(store: Store, catalogue: Catalogue, *, keep_file_lists: bool = False) -> int:
    """Delete the leftovers of killed runs: temporary files, and parts without a manifest.

    The caller must hold the archive's lock. `keep_file_lists` spares the parts of `files`: a sync may still bring
    their manifests, and the stored results do not say where a paper was found.

    Returns:
        The number of files deleted.
    """
    known = {*catalogue.chunks, *catalogue.replaced}
    # No manifest shows that an orphan is ours, so its name must.
    parts = [name for name in _parts_in(store, catalogue.table_names) if is_chunk_name(chunk_of(name))]
    orphans = [name for name in parts if chunk_of(name) not in known]
    if keep_file_lists:
        orphans = [name for name in orphans if not name.startswith("tables/files/")]
    return _delete(store, [*store.drafts(), *orphans])


def delete_stale_records(catalogue: Catalogue) -> None:
    """Delete the recovery records of deleted chunks. The caller must hold the lock, and no manifest may be lost."""
    stale = chunks_with_records(catalogue.store).difference(catalogue.chunks, catalogue.replaced)
    _delete(catalogue.store, [recovery_name(chunk) for chunk in stale if is_chunk_name(chunk)])


def delete_replaced(store: Store, catalogue: Catalogue) -> int:
    """Delete replaced chunks. Readers that opened the archive before the replacement must refresh it.

    Returns:
        The number of files deleted.
    """
    return _delete_chunks(store, catalogue.replaced) + _delete(store, list(store.names(LINK_STATES))[:-1])


def _delete_chunks(store: Store, gone: Collection[str]) -> int:
    manifests = filter(None, (read_manifest(store, chunk) for chunk in gone))
    parts = _parts_in(store, {table for manifest in manifests for table in manifest.tables})
    names = [*store.names("recovery"), *parts, *store.names("manifests")]  # so that a kill is not like a lost manifest
    return _delete(store, [name for name in names if chunk_of(name) in gone])


def _parts_in(store: Store, listed: Iterable[str]) -> list[str]:
    """The files in the folders of the known tables and of some that manifests list. Any other folder is the user's."""
    tables = {*TABLES, *listed}
    return [name for name in store.names("tables") if name.split("/")[1] in tables]


def delete_unread(before: Catalogue) -> None:
    """Delete the chunks that a run both wrote and replaced, as linking does, unless a reader may have them open.

    Args:
        before: The catalogue at the start of the run, which must still hold the lock.
    """
    store = before.store
    if store.local is not None and not was_read_during_run(store):
        _delete_chunks(store, load_catalogue(store).replaced - before.replaced - before.chunks.keys())


def ancestors(store: Store, chunks: Iterable[str]) -> tuple[str, ...]:
    """Return some chunks and those still on disk that they replace, which must stay replaced if these are deleted."""
    found = dict.fromkeys(chunks)
    for manifest in filter(None, [read_manifest(store, chunk) for chunk in found]):
        found |= dict.fromkeys(chunk for chunk in manifest.replaces if store.exists(manifest_name(chunk)))
    return tuple(found)


def read_manifest(store: Store, chunk: str) -> Manifest | None:
    """Read the manifest of one chunk, whether or not it has been replaced; None if there is none."""
    name = manifest_name(chunk)
    return _decode(store, name, store.read(name)) if store.exists(name) else None


def _delete(store: Store, names: Collection[str]) -> int:
    for name in names:
        store.remove(name)
    return len(names)


def _decode(store: Store, name: str, data: bytes) -> Manifest:
    with store.decoding(name, REPAIR_MANIFEST):
        return Manifest.from_dict(json.loads(data))
