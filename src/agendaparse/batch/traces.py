"""Find what an archive stores about some papers outside its tables: results, and a model's requests and answers.

These files are named after the hash of the paper. Those for an e-mail are named after its message and attachments,
whose hashes come from markers in the archive, from the stored result or from the source file.
"""

import os
import re
from collections.abc import Collection, Iterable, Iterator, Sequence
from dataclasses import dataclass
from functools import cached_property
from typing import Final

from agendaparse.archive.storage.folder import ENCLOSED_FOLDER, LOST_SUFFIX, Store
from agendaparse.batch.jobs import ANSWERS_FOLDER
from agendaparse.batch.locations import ArchivedFile
from agendaparse.errors import AgendaParseError
from agendaparse.model_reader.requests import HASH_CHARS, Key
from agendaparse.models import AgendaPack
from agendaparse.readers.mail import MEDIA_TYPE, is_mail, open_mail
from agendaparse.readers.source import open_source

_SHORT_HASH: Final = re.compile(rf"[0-9a-f]{{{HASH_CHARS}}}")
_VERSION: Final = r"\d+(?:\.[a-z\d]*\d)*(?:\+[a-z]+(?:-[0-9a-f]+)?)*"  # "0.19.0.49+ocr+corrected-3f2a"

# The paths that an archive gives these files. Any other is a sync tool's copy, or the user's.
ANSWER_PATH: Final = re.compile(rf"{ANSWERS_FOLDER}/[0-9a-f]+-[-a-z0-9]+\.(?:request\.md|answer\.json|stored\.json)")
MARKER_PATH: Final = re.compile(rf"{ENCLOSED_FOLDER}/[0-9a-f]+-[0-9a-f]+")
RESULT_PATH: Final = re.compile(rf"packs/\w\w/[0-9a-f]{{64}}-{_VERSION}\.json\.zst(?:{re.escape(LOST_SUFFIX)})?")


@dataclass(frozen=True, slots=True)
class _Enclosures:
    """The messages and attachments inside some papers.

    Attributes:
        hashes: The short hashes of those that are known.
        may_lack_notes: Whether one of the papers is an e-mail whose source file could not show its covering notes.
    """

    hashes: set[str]
    may_lack_notes: bool


class Traces:
    """The stored files about some papers, as paths in the archive. Each source and result is read at most once."""

    def __init__(self, store: Store, contents: Collection[str], files: Sequence[ArchivedFile]) -> None:
        """Search for the papers with some hashes, among all the `files` of an archive as it is now."""
        self._store = store
        self._contents = contents
        self._files = files
        self._all_answers = list(filter(ANSWER_PATH.fullmatch, store.names(ANSWERS_FOLDER)))
        self._all_markers = list(filter(MARKER_PATH.fullmatch, store.names(ENCLOSED_FOLDER)))

    def results(self) -> list[str]:
        """The stored JSON of the papers, from any parser version."""
        return _results_of(self._store, self._contents)

    def markers(self) -> tuple[str, ...]:
        """The markers that record what the e-mails among the papers enclose."""
        return _named_after(self._all_markers, ENCLOSED_FOLDER, self._contents)

    def answers(self) -> tuple[str, ...]:
        """The model's requests and answers.

        A message or attachment that is also a file of the archive, or in another e-mail, keeps them.
        """
        enclosed = self._enclosures.hashes
        unshared = enclosed - self._known_elsewhere if enclosed else set()
        return _named_after(self._all_answers, ANSWERS_FOLDER, {*self._contents, *unshared})

    def unidentified_answers(self) -> tuple[str, ...]:
        """The requests and answers about texts without pages that are in no known file, but may be in these papers.

        Before 0.8 nothing recorded which e-mail a covering note came from, so only the source file can show that.
        """
        if not self._enclosures.may_lack_notes:
            return ()
        names = [path.rpartition("/")[2] for path in self._all_answers]
        notes = _short_hashes(filter(_SHORT_HASH.match, names))
        notes -= _short_hashes(filter(_is_about_pages, names))
        notes -= self._enclosures.hashes | self._known_elsewhere
        return _named_after(self._all_answers, ANSWERS_FOLDER, notes)

    @cached_property
    def _enclosures(self) -> _Enclosures:
        return self._enclosed_in(self._contents)

    @cached_property
    def _known_elsewhere(self) -> set[str]:
        """The short hashes of the archive's files, and of what its other e-mails enclose."""
        in_other_mails = self._enclosed_in(self._mails.difference(self._contents))
        return _short_hashes(file.content for file in self._files) | in_other_mails.hashes

    @cached_property
    def _mails(self) -> set[str]:
        """The contents that a name or a marker shows to be e-mails. Reading every result would be slow."""
        marked = {marker.rpartition("/")[2].rpartition("-")[0] for marker in self._all_markers}
        return {file.content for file in self._files if file.content in marked or file.name.lower().endswith(".eml")}

    def _enclosed_in(self, contents: Collection[str]) -> _Enclosures:
        """Collect what the markers, the results and the source files show to be inside some papers."""
        hashes = {marker.rpartition("-")[2] for marker in _named_after(self._all_markers, ENCLOSED_FOLDER, contents)}
        unopened_mails = _short_hashes(self._mails.intersection(contents))  # one that failed has no result

        # Answers that were copied in, or stored before 0.8, have no marker.
        for short_hash, result in read_results(self._store, contents):
            hashes.update(file.sha256 for file in result.source.files)
            if result.source.media_type == MEDIA_TYPE:
                unopened_mails.add(short_hash)

        # A result does not list the covering notes.
        for file in self._files:
            if file.content in contents and (parts := _parts_of_source(file)):
                hashes.update(parts)
                unopened_mails.discard(file.content[:HASH_CHARS])
        return _Enclosures(_short_hashes(hashes), may_lack_notes=bool(unopened_mails))


def _is_about_pages(name: str) -> bool:
    """Whether a file's name is that of a request or an answer about a paper of a PDF."""
    key = Key.parse(name.partition(".")[0])
    return key is not None and key.pages is not None


def _parts_of_source(file: ArchivedFile) -> list[str]:
    """The hashes of the messages and attachments of an e-mail, if it is a local file that has not changed."""
    if not os.path.isfile(file.source):
        return []
    try:
        source = open_source(file.source)
        if source.sha256 != file.pack or not is_mail(source):
            return []
        mail = open_mail(source)
    except AgendaParseError, OSError:
        return []
    return [part.sha256 for part in (*mail.texts, *mail.attachments)]


def _results_of(store: Store, contents: Collection[str]) -> list[str]:
    folders = sorted({f"packs/{content[:2]}" for content in contents})
    paths = (path for folder in folders for path in _named_after(store.names(folder), folder, contents))
    return list(filter(RESULT_PATH.fullmatch, paths))


def read_results(store: Store, contents: Collection[str]) -> Iterator[tuple[str, AgendaPack]]:
    """Yield each stored result of some papers, with the paper's short hash. A damaged one must not stop a removal."""
    for path in _results_of(store, contents):
        try:
            result = store.read_pack(path)
        except OSError, ValueError:
            continue
        yield path.rpartition("/")[2][:HASH_CHARS], result


def _named_after(paths: Iterable[str], folder: str, hashes: Iterable[str]) -> tuple[str, ...]:
    """The paths in a folder whose names start with one of some hashes."""
    prefixes = tuple(f"{folder}/{short_hash}" for short_hash in _short_hashes(hashes))
    return tuple(path for path in paths if path.startswith(prefixes))


def _short_hashes(names: Iterable[str]) -> set[str]:
    return {name[:HASH_CHARS] for name in names}
