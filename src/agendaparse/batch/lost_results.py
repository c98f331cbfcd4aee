"""Find the stored results that are missing or damaged, so that a run parses their papers again or names them."""

from collections.abc import Callable, Collection, Iterator

from agendaparse.archive.linking.files import rows_in
from agendaparse.archive.linking.state import mark_unlinked
from agendaparse.archive.storage.folder import LOST_SUFFIX, DamagedArchiveError, StaleArchiveError, Store
from agendaparse.archive.storage.manifest import Catalogue, chunks_with_records, load_catalogue
from agendaparse.archive.storage.migrations import read_part
from agendaparse.errors import SourceError
from agendaparse.tabular.collect import Row

MAX_NAMED = 10  # papers in one message
RESTORE_RESULT = "Let any sync of the folder finish, restore the result from a backup, or run batch on the paper."


class LostResults:
    """The results that a run found missing or damaged. Each has a marker, since later runs read only changed files.

    Attributes:
        names: Their names in the archive.
    """

    def __init__(self, store: Store) -> None:
        """The caller must hold the archive's lock."""
        self._store = store
        self._marked_earlier: set[str] = set()
        self.names: set[str] = set()

    def find(self, catalogue: Catalogue, has_changed: Callable[[str], bool]) -> None:
        """Verify the results that have changed, and add checksums to those of earlier releases."""
        store = self._store
        present = set(store.names("packs"))
        marked = {name.removesuffix(LOST_SUFFIX) for name in present if name.endswith(f".zst{LOST_SUFFIX}")}
        recorded = chunks_with_records(store)
        for chunk, name in _results_in(catalogue):
            needs_reading = name not in present or name in marked or chunk not in recorded or has_changed(name)
            if needs_reading and not is_intact(store, name):
                self.names.add(name)
        for name in self.names - marked:
            store.write(name + LOST_SUFFIX, b"lost")
        if returned := marked - self.names:
            mark_unlinked(store)  # their meetings may have been linked without them
            self._unmark(returned)
        self._marked_earlier = marked

    def remaining(self) -> list[Row]:
        """Return the rows of `files` whose results are still lost after the run, and unmark the others."""
        if not self.names:
            return []
        rows = rows_in(load_catalogue(self._store), "files", "source", "json")
        lost = [row for row in rows if row["json"] in self.names and not is_intact(self._store, row["json"])]
        self._unmark(self.names.difference(row["json"] for row in lost))
        return lost

    def report(self, lost: Collection[Row], note: Callable[[str], None]) -> None:
        """Raise `SourceError` for a new loss. A known one is only a warning, because there may be no way to undo it."""
        message = f"A stored result is missing or damaged: {name_results(lost)}. Queries may lack its items and links."
        if any(row["json"] not in self._marked_earlier for row in lost):
            raise SourceError(f"{message} The rest of the run has finished.", remedy=RESTORE_RESULT)
        note(f"Warning: {message} {RESTORE_RESULT}")

    def _unmark(self, names: Collection[str]) -> None:
        for name in names:
            self._store.remove(name + LOST_SUFFIX)


def is_intact(store: Store, name: str) -> bool:
    """Verify a result. An intact one from an earlier release gets its checksum."""
    try:
        store.verify_pack(name, add_checksum=True)
    except DamagedArchiveError, StaleArchiveError:
        return False
    return True


def name_results(rows: Collection[Row]) -> str:
    """List some papers with the names of their results, for a message."""
    names = sorted(f"{row['source']} ({row['json']})" for row in rows)
    rest = f" and {len(names) - MAX_NAMED:,} more" if len(names) > MAX_NAMED else ""
    return ", ".join(names[:MAX_NAMED]) + rest


def _results_in(catalogue: Catalogue) -> Iterator[tuple[str, str]]:
    """Yield the chunk and the name of each current result."""
    for chunk in catalogue.chunks_with("files"):
        for name in read_part(catalogue.store, "files", chunk, ["json"])["json"].drop_null().to_pylist():
            yield chunk, name
