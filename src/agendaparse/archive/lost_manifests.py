"""Notice and restore manifests that are lost or damaged.

Parts without a manifest are normally the leftovers of a killed run. They were committed if the chunk has a recovery
record, or if the last run linked it, which is the only evidence in an archive from before 0.18.
"""

from collections.abc import Collection, Mapping
from contextlib import suppress

from agendaparse.archive.linking.state import last_linked_chunks, mark_unlinked
from agendaparse.archive.storage.folder import DamagedArchiveError, StaleArchiveError, Store, manifest_name, part_name
from agendaparse.archive.storage.manifest import (
    REPAIR_MANIFEST,
    Catalogue,
    Manifest,
    chunk_of,
    chunks_with_records,
    is_chunk_name,
    read_manifests,
)
from agendaparse.archive.storage.migrations import read_part
from agendaparse.archive.storage.recovery import altered_chunks, read_record
from agendaparse.tabular.definitions.schema import TABLES


def check_manifests(catalogue: Catalogue, linked: Collection[str]) -> None:
    """Raise `SourceError` if a manifest is lost or altered. `linked` are the chunks that the last run linked."""
    store = catalogue.store
    if altered := altered_chunks(catalogue):
        raise DamagedArchiveError.of(store, manifest_name(min(altered)), REPAIR_MANIFEST)
    if _lost_chunks(catalogue, linked):
        recorded = chunks_with_records(store)
        latest, _ = read_manifests(store)  # a run may have committed the chunk since the snapshot
        if lost := _lost_chunks(latest, linked) & {*recorded, *linked}:
            raise DamagedArchiveError.of(store, manifest_name(min(lost)), REPAIR_MANIFEST, is_missing=True)


def restore_manifests(store: Store, *, may_guess: bool) -> list[str]:
    """Write the lost and damaged manifests again, and return their chunks. The caller must hold the archive's lock.

    Raises:
        SourceError: Nothing lists the files of a chunk, and `may_guess` is false. A sync may still bring that list.
    """
    catalogue, damaged = read_manifests(store)
    linked = last_linked_chunks(store)
    chunks = sorted(_lost_chunks(catalogue, linked).union(filter(is_chunk_name, damaged), altered_chunks(catalogue)))
    records = _recorded_manifests(store, chunks)
    replaced = _replaced_by({**catalogue.chunks, **records})
    restored = []
    unneeded = []
    for chunk in chunks:
        if chunk in records:
            restored.append(records[chunk])
        elif chunk not in replaced and (chunk in linked or store.exists(part_name("files", chunk))):
            if not may_guess and _papers_in(store, chunk) is None:
                repair = "run batch with --redo, which restores the papers from their results, without their history"
                raise DamagedArchiveError.of(store, manifest_name(chunk), repair, is_missing=chunk not in damaged)
            restored.append(_placeholder(catalogue, chunk, linked))
        else:
            unneeded.append(chunk)  # it is replaced, or has only what linking makes
    _commit_all(catalogue, restored)
    if chunks:
        mark_unlinked(store)  # not earlier, because a killed run needs `linked` again
    for chunk in unneeded:
        store.remove(manifest_name(chunk))
    return chunks


def _commit_all(catalogue: Catalogue, manifests: Collection[Manifest]) -> None:
    """Write some manifests, so that a kill leaves the rest to the next run.

    Once an archive has a manifest, a chunk without parts looks deleted. So if it has none, each is first marked as
    damaged by an empty file.
    """
    if not catalogue.chunks:
        for manifest in manifests:
            catalogue.store.write(manifest_name(manifest.chunk), b"", flush=True)
    for manifest in manifests:
        manifest.commit(catalogue.store)


def _lost_chunks(catalogue: Catalogue, linked: Collection[str]) -> set[str]:
    """The chunks that were committed and not replaced, but are not in a catalogue."""
    store = catalogue.store
    absent = chunks_with_records(store).union(linked)
    absent -= {*catalogue.chunks, *catalogue.replaced, *_replaced_by(catalogue.chunks)}
    if not absent:
        return absent
    records = _recorded_manifests(store, absent)
    with_parts = set(map(chunk_of, store.names("tables")))
    has_linked_parts = bool(linked) and with_parts.issuperset(linked)
    is_everything_lost = not catalogue.chunks and not has_linked_parts

    def is_lost(chunk: str) -> bool:
        """A record alone is not enough: `remove` and `vacuum` of an earlier release delete all of a chunk but that."""
        if chunk in with_parts or is_everything_lost:
            return True
        if chunk not in records:
            return False
        return chunk in linked or any(old in catalogue.chunks for old in records[chunk].replaces)

    return set(filter(is_lost, absent - _replaced_by(records)))


def _recorded_manifests(store: Store, chunks: Collection[str]) -> dict[str, Manifest]:
    return {chunk: record.manifest for chunk in chunks if (record := read_record(store, chunk))}


def _replaced_by(manifests: Mapping[str, Manifest]) -> set[str]:
    return {old for manifest in manifests.values() for old in manifest.replaces}


def _placeholder(catalogue: Catalogue, chunk: str, linked: Collection[str]) -> Manifest:
    """A manifest for a chunk of papers that has no record.

    Nothing says which parts it had, so it lists every table. Some are then missing, and the repair rebuilds them all.
    It replaces the earlier chunks whose papers are all in it, unless the last run still used them.
    """
    store = catalogue.store
    papers = _papers_in(store, chunk) or set()
    earlier = (old for old in catalogue.chunks_with("files") if old < chunk and old not in linked)
    replaces = tuple(old for old in earlier if (own := _papers_in(store, old)) and own <= papers)
    return Manifest(chunk, dict.fromkeys(TABLES, 0), replaces)


def _papers_in(store: Store, chunk: str) -> set[str] | None:
    """The hashes of a chunk's papers; None if its part of `files` is lost."""
    with suppress(DamagedArchiveError, StaleArchiveError):
        return {row["pack"] for row in read_part(store, "files", chunk, ("pack", "json")).to_pylist() if row["json"]}
    return None
