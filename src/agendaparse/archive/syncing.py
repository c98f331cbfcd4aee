"""Read and repair an archive that two machines wrote to before its folder was synced."""

from dataclasses import replace
from functools import partial

from agendaparse.archive.filters import is_in
from agendaparse.archive.linking.state import LinkState, last_linked_chunks, mark_unlinked
from agendaparse.archive.lost_manifests import check_manifests
from agendaparse.archive.storage.folder import Store
from agendaparse.archive.storage.manifest import Catalogue, load_catalogue
from agendaparse.archive.storage.repeats import find_repeats
from agendaparse.archive.writing.writer import rewrite_chunks, select_files


def load_without_repeats(store: Store) -> Catalogue:
    """Load a catalogue whose tables have each row once. It writes nothing, so a reader needs no lock.

    Raises:
        SourceError: A manifest is lost or damaged.
    """
    catalogue = load_catalogue(store)
    if _is_as_last_linked(catalogue):
        check_manifests(catalogue, linked=())  # it has all of those
        return catalogue
    check_manifests(catalogue, last_linked_chunks(store))
    return replace(catalogue, repeats=find_repeats(catalogue))


def delete_repeats(store: Store, run: str) -> Catalogue:
    """Rewrite the chunks that have repeated rows, and return the catalogue. `run` is the token from `lock.locked`."""
    catalogue = load_without_repeats(store)
    repeats = catalogue.repeats
    if repeats is None:
        return catalogue
    mark_unlinked(store)  # each machine linked only the papers that it had
    with_duplicates = select_files(catalogue, is_in("duplicate_of", repeats.originals))
    for chunk in sorted(repeats.chunks.union(with_duplicates)):
        rewrite_chunks(catalogue, [chunk], partial(repeats.remove_from_chunk, chunk), run)
    return load_catalogue(store)


def _is_as_last_linked(catalogue: Catalogue) -> bool:
    """Whether the last run knew every chunk of papers, and no chunk was replaced twice. This reads no part."""
    replaced = [chunk for manifest in catalogue.chunks.values() for chunk in manifest.replaces]
    if len(replaced) != len(set(replaced)):
        return False
    linked = set(LinkState.load(catalogue.store).chunks)
    return bool(linked) and linked == set(catalogue.chunks_with("files"))
