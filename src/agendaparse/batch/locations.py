"""Which content an archive has from each location, and which papers are no longer where they were found."""

import os
from collections.abc import Iterable, Iterator, Mapping, Sequence
from typing import Any, NamedTuple

from agendaparse.archive.inputs.files import address
from agendaparse.archive.inputs.sources import FoundFile
from agendaparse.archive.linking.files import rows_in
from agendaparse.archive.storage.manifest import Catalogue
from agendaparse.archive.writing.locations import time_added
from agendaparse.url_secrets import without_login


class ArchivedFile(NamedTuple):
    """One content at one location. The fields are columns of the table `files`, with `added` in seconds."""

    id: str
    pack: str | None
    source: str
    name: str
    status: str
    added: float

    @property
    def content(self) -> str:
        """What identical copies share. A file that could not be read has no hash, and no copies."""
        return self.pack or self.id


def archived_files(catalogue: Catalogue) -> list[ArchivedFile]:
    """Return the files of an archive."""
    return list(map(file_of_row, rows_in(catalogue, "files", *ArchivedFile._fields, "recorded")))


def file_of_row(row: Mapping[str, Any]) -> ArchivedFile:
    """Return the file that a row of `files` describes."""
    return ArchivedFile(row["id"], row["pack"], row["source"] or "", row["name"] or "", row["status"], time_added(row))


def latest_files(files: Iterable[ArchivedFile]) -> list[ArchivedFile]:
    """Return the last file that was read at each location or, if none was, the one that failed."""
    in_order = sorted(files, key=lambda file: (file.pack is not None, file.added))
    return list({file.source: file for file in in_order}.values())


def is_gone(source: str) -> bool:
    """Whether a local file, or the local zip file that it was in, no longer exists."""
    path = outermost(source)
    return "://" not in path and not os.path.lexists(path)


def outermost(source: str) -> str:
    """Return the zip file of a member such as "zip://a.pdf::/old.zip", and any other source as it is."""
    return source.partition("::")[2] if source.startswith("zip://") else source


def location_of(name: str) -> str:
    """Return a path or URL as the table `files` has it."""
    return without_login(name) if "://" in name else address(os.path.abspath(name))


class MissingPapers:
    """Finds the papers that have gone from the folders and zip files that a run was given."""

    def __init__(self, sources: Sequence[str]) -> None:
        """Start with the sources of a run."""
        self._given = {_with_slashes(location_of(source)) for source in sources}
        self._unreadable: set[str] = set()
        self._seen: set[int] = set()  # hashes, to keep it small for millions of files

    def watch(self, found: Iterable[FoundFile]) -> Iterator[FoundFile]:
        """Pass the input files through, and note them."""
        for file in found:
            self._seen.add(hash(file.source))
            if file.reason:
                self._unreadable.add(_with_slashes(file.source))
            yield file

    def of(self, catalogue: Catalogue) -> tuple[str, ...]:
        """Return the locations of the parsed papers that were not found. One that was moved has not gone."""
        files = archived_files(catalogue)
        latest = latest_files(files)
        parsed = {file.pack for file in files if file.status == "parsed"}
        missing = {file for file in latest if file.pack in parsed and self._is_missing(file.source)}
        gone = {file.pack: file.source for file in sorted(missing, key=lambda file: file.status == "parsed")}
        for file in latest:
            if file.pack in gone and file not in missing and not is_gone(file.source):
                del gone[file.pack]
        return tuple(sorted(gone.values()))

    def _is_missing(self, source: str) -> bool:
        """Whether a location is in a source that was listed without it. A failed listing says nothing."""
        if hash(source) in self._seen:
            return False
        parts = _with_slashes(outermost(source)).split("/")
        enclosing = {"/".join(parts[:end]) for end in range(1, len(parts) + 1)}
        if enclosing.isdisjoint(self._given) or not enclosing.isdisjoint(self._unreadable):
            return False
        return "://" in source or is_gone(source)


def _with_slashes(path: str) -> str:
    return path.replace("\\", "/").rstrip("/")
