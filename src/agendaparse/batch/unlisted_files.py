"""The files that no current manifest lists: those of replaced chunks, and results that are left without rows."""

from collections.abc import Collection, Iterator
from contextlib import suppress

from agendaparse.archive.storage.folder import Store, json_name, stored_results
from agendaparse.archive.storage.manifest import Catalogue
from agendaparse.archive.storage.migrations import read_part
from agendaparse.batch.locations import ArchivedFile, file_of_row
from agendaparse.errors import SourceError


def unlisted_files(catalogue: Catalogue, listed: Collection[str]) -> list[ArchivedFile]:
    """Return the files of the results whose hash is not `listed`. A replaced chunk may say where they were found.

    A backup that is copied over an archive brings back the files of a removed paper, but its rows stay hidden.
    """
    store = catalogue.store
    results = {pack: json_name(pack, version) for pack, version in stored_results(store) if pack not in listed}
    if not results:
        return []
    files = {file.id: file for file in replaced_files(catalogue) if file.pack in results}
    located = {file.pack for file in files.values()}
    return [*files.values(), *(_file_of(store, pack, path) for pack, path in results.items() if pack not in located)]


def replaced_files(catalogue: Catalogue) -> Iterator[ArchivedFile]:
    """Yield the files of the chunks that were replaced, and are still in the folder."""
    columns = (*ArchivedFile._fields, "recorded")
    for chunk in sorted(catalogue.replaced):
        with suppress(SourceError):  # it may have no files, or be partly deleted
            yield from map(file_of_row, read_part(catalogue.store, "files", chunk, columns).to_pylist())


def _file_of(store: Store, pack: str, path: str) -> ArchivedFile:
    """A file that only its result is left of, which stands for its location. A damaged one has only its hash."""
    name = None
    with suppress(SourceError):
        name = store.read_pack(path).source.name
    return ArchivedFile(pack, pack, store.path(path), name or "", "parsed", added=0.0)
