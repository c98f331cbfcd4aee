"""Take papers out of an archive, with everything that quotes them.

The files to remove are noted in a journal before anything is deleted. Each later step can be repeated, so a removal
that was killed is finished by giving the same names again.
"""

from __future__ import annotations

import json
import os
import re
import time
from collections.abc import Collection, Iterable, Iterator, Sequence
from dataclasses import dataclass
from typing import TYPE_CHECKING, Final

from agendaparse.archive.removal import remove_rows
from agendaparse.archive.storage.corrections import corrections_name
from agendaparse.archive.storage.folder import ENCLOSED_FOLDER, Store, staged_name
from agendaparse.archive.storage.lock import locked
from agendaparse.archive.storage.manifest import load_catalogue
from agendaparse.archive.storage.migrations import read_pack
from agendaparse.batch.jobs import ANSWERS_FOLDER
from agendaparse.batch.locations import ArchivedFile, archived_files, is_gone, latest_files, location_of
from agendaparse.batch.work import read_staged
from agendaparse.errors import AgendaParseError, SourceError, UsageError
from agendaparse.utils.grouping import group_by

if TYPE_CHECKING:
    from agendaparse.models import AgendaPack

MIN_HASH_CHARS: Final = 12  # that can stand for a file
_HASH: Final = re.compile(rf"[0-9a-f]{{{MIN_HASH_CHARS},64}}")
_ABOUT_PAGES: Final = re.compile(r"-p\d+-\d+(?:\.|-part|-excerpt)")  # a request about a paper of a PDF
_JOURNAL: Final = "removing.json"


@dataclass(frozen=True, slots=True)
class Removal:
    """What a removal deletes. Each file has the `source`, `name` and `pack` of its row in the table `files`.

    Attributes:
        papers: The files that were named.
        copies: Other files with the same content.
        earlier_versions: The files that they were saved over.
        corrections: The stored corrections of all these, as paths in the archive.
        answers: The requests to a language model about them, and its answers, as such paths.
        kept: Files that have the content of an earlier version under another name. They are not deleted.
        unidentified: Requests and answers that may be about one of these e-mails or another paper. They stay too.
    """

    papers: tuple[ArchivedFile, ...]
    copies: tuple[ArchivedFile, ...]
    earlier_versions: tuple[ArchivedFile, ...]
    corrections: tuple[str, ...]
    answers: tuple[str, ...]
    kept: tuple[ArchivedFile, ...]
    unidentified: tuple[str, ...]

    @property
    def files(self) -> tuple[ArchivedFile, ...]:
        """The papers, their copies and their earlier versions."""
        return (*self.papers, *self.copies, *self.earlier_versions)


def plan_removal(store: Store, names: Sequence[str]) -> Removal:
    """Work out what the removal of some papers would delete.

    Raises:
        UsageError: A name fits no paper, or several.
    """
    if not names:
        raise UsageError("No paper was named.", remedy="Give the path, name or hash of each paper to remove.")
    files = _known_files(store)
    latest = latest_files(files)
    by_hash: list[ArchivedFile] = []
    by_location: list[ArchivedFile] = []
    for name in names:
        if found := _at_location(name, latest):
            by_location.append(_only_paper(name, found))
        else:
            by_hash.append(_only_paper(name, _with_hash(name, files)))
    papers = dict.fromkeys(by_location + by_hash)
    named = _contents(papers)
    others = [file for file in latest if file.content not in named]
    earlier, kept = _earlier_versions(_contents(by_location), files, others)
    return Removal(
        papers=tuple(papers),
        copies=tuple(file for file in files if file.content in named and file not in papers),
        earlier_versions=tuple(file for file in files if file.content in earlier and file.content not in named),
        corrections=_corrections_of(store, named | earlier),
        answers=_answers_about(store, named | earlier, files),
        kept=tuple(kept),
        unidentified=_unidentified_answers(store, named | earlier, files),
    )


def carry_out(store: Store, removal: Removal) -> None:
    """Delete the papers of a plan.

    Raises:
        UsageError: Another run is writing to the archive.
        SourceError: The archive cannot be written.
    """
    from agendaparse.archive.query.search.index_file import remove_indexes  # slow to import for a run

    contents = _contents(removal.files)
    with locked(store) as run:
        known = _known_files(store)
        files = [file for file in known if file.content in contents]  # a run may have added a copy
        unfinished = [file for file in unfinished_removals(store) if file.content not in contents]
        _write_journal(store, unfinished + files)
        try:
            for file in files:
                store.remove(staged_name(file.id))
            remove_rows(store, contents, [file.id for file in files], run)
            answers = _answers_about(store, contents, known)  # deleted first, because the markers and results list them
            markers = _named_after(store, ENCLOSED_FOLDER, contents)
            for name in (*answers, *markers, *_results_of(store, contents), *_corrections_of(store, contents)):
                store.remove(name)
            remove_indexes(store)
        except OSError as error:
            raise SourceError.for_writing(error.filename or store.url, error) from error
        _write_journal(store, unfinished)


def unfinished_removals(store: Store) -> list[ArchivedFile]:
    """Return the files whose removal was interrupted."""
    if not store.exists(_JOURNAL):
        return []
    return [ArchivedFile(**file) for file in json.loads(store.read(_JOURNAL))]


def _write_journal(store: Store, files: Sequence[ArchivedFile]) -> None:
    if files:
        store.write(_JOURNAL, json.dumps([file._asdict() for file in files]).encode(), flush=True)
    else:
        store.remove(_JOURNAL)


def _known_files(store: Store) -> list[ArchivedFile]:
    """The files in the tables, and those that an interrupted run or removal left outside them."""
    staged = [
        ArchivedFile(done.job.id, done.job.pack, done.job.source, done.job.name, done.status, time.time())
        for done in read_staged(store).values()
    ]
    by_id = {file.id: file for file in (*staged, *unfinished_removals(store), *archived_files(load_catalogue(store)))}
    return sorted(by_id.values(), key=lambda file: (file.source, file.added))


def _contents(files: Iterable[ArchivedFile]) -> set[str]:
    return {file.content for file in files}


def _at_location(name: str, files: Sequence[ArchivedFile]) -> list[ArchivedFile]:
    """The file with a path or URL, or else those whose paths end with it, such as "june/minutes.pdf"."""
    location = location_of(name)
    if exact := [file for file in files if file.source == location]:
        return exact
    if linked := _through_links(name, files):
        return linked
    ending = "/" + name.replace("\\", "/")
    return [
        file
        for file in files
        if name and (file.name == name or file.source.partition("::")[0].replace("\\", "/").endswith(ending))
    ]


def _through_links(name: str, files: Sequence[ArchivedFile]) -> list[ArchivedFile]:
    """The files that a local path leads to, when it or the path that `batch` was given has a symbolic link."""
    if "://" in name or "\0" in name:
        return []
    target = os.path.realpath(name)
    return [file for file in files if os.path.isabs(file.source) and os.path.realpath(file.source) == target]


def _with_hash(name: str, files: Sequence[ArchivedFile]) -> list[ArchivedFile]:
    return [file for file in files if file.content.startswith(name)] if _HASH.fullmatch(name) else []


def _only_paper(name: str, found: Sequence[ArchivedFile]) -> ArchivedFile:
    """The paper that a name stands for. Identical copies are one paper."""
    if not found:
        raise UsageError(
            f"The archive has no paper {name!r}, so nothing was removed.",
            remedy='To list its papers, run: agendaparse query ARCHIVE "select source, pack from files"',
        )
    if len(_contents(found)) > 1:
        raise UsageError(
            f"The name {name!r} fits several papers, so nothing was removed.",
            remedy=f"Give one of these paths: {', '.join(sorted(file.source for file in found))}",
        )
    return min(found, key=lambda file: file.status == "duplicate")


def _earlier_versions(
    contents: Collection[str], files: Sequence[ArchivedFile], others: Sequence[ArchivedFile]
) -> tuple[set[str], list[ArchivedFile]]:
    """Find the contents that some others were saved over, wherever that was.

    One that is among the `others`, the latest files at other locations, is a paper in its own right: "download.pdf"
    may have held many papers, each renamed before the next.

    Returns:
        The contents to delete, and the files of those that stay.
    """
    by_content = group_by(files, lambda file: file.content)
    by_source = group_by(files, lambda file: file.source)
    current = group_by(others, lambda file: file.content)
    earlier: set[str] = set()
    kept: list[ArchivedFile] = []
    pending = sorted(contents)
    visited = set(contents)
    while pending:
        copies = by_content[pending.pop()]
        replaced = (old for new in copies for old in by_source[new.source] if old.added < new.added or not old.pack)
        for content in sorted(_contents(replaced) - visited):
            visited.add(content)
            if elsewhere := [file for file in current[content] if not _was_moved(file)]:
                kept += elsewhere
            else:
                earlier.add(content)
                pending.append(content)
    return earlier, kept


def _was_moved(file: ArchivedFile) -> bool:
    return file.status == "duplicate" and is_gone(file.source)


def _results_of(store: Store, packs: Collection[str]) -> list[str]:
    """The stored JSON of some papers, from any parser version."""
    folders = sorted({f"packs/{pack[:2]}" for pack in packs})
    return [name for folder in folders for name in _named_after(store, folder, packs)]


def _answers_about(store: Store, packs: Collection[str], files: Sequence[ArchivedFile]) -> tuple[str, ...]:
    """The model's requests and answers. Those for an e-mail are named after its message and attachments.

    A message or attachment that is also one of the archive's `files`, or in another e-mail, keeps them.
    """
    enclosed = _enclosed_in(store, packs, files)
    if enclosed:
        enclosed -= _enclosed_in(store, _mails(store, files).difference(packs), files)
    unshared = {prefix for prefix in enclosed if not any(file.content.startswith(prefix) for file in files)}
    return _named_after(store, ANSWERS_FOLDER, {*packs, *unshared})


def _enclosed_in(store: Store, packs: Collection[str], files: Sequence[ArchivedFile]) -> set[str]:
    """The short hashes of the files that are known to be inside some e-mails."""
    from agendaparse.model_reader.requests import HASH_CHARS

    enclosed = {marker.rpartition("-")[2] for marker in _named_after(store, ENCLOSED_FOLDER, packs)}
    for result in _read_results(store, packs):  # answers that were copied in, or stored before 0.8, have no marker
        enclosed.update(file.sha256 for file in result.source.files)
    for file in files:
        if file.content in packs:  # a result does not list the covering notes
            enclosed.update(_parts_of_source(file))
    return {sha256[:HASH_CHARS] for sha256 in enclosed}


def _parts_of_source(file: ArchivedFile) -> list[str]:
    """The hashes of the messages and attachments of an e-mail, if it is a local file that has not changed."""
    from agendaparse.readers.mail import is_mail, open_mail  # slow to import for a run
    from agendaparse.readers.source import open_source

    if not os.path.isfile(file.source):
        return []
    try:
        source = open_source(file.source)
        if source.sha256 != file.pack or not is_mail(source):
            return []
        mail = open_mail(source)
    except (AgendaParseError, OSError):
        return []
    return [part.sha256 for part in (*mail.texts, *mail.attachments)]


def _mails(store: Store, files: Sequence[ArchivedFile]) -> set[str]:
    """The contents that a name or a marker shows to be e-mails. Reading every result would be slow."""
    marked = {marker.rpartition("/")[2].rpartition("-")[0] for marker in store.names(ENCLOSED_FOLDER)}
    return {file.content for file in files if file.content in marked or file.name.lower().endswith(".eml")}


def _has_mail(store: Store, packs: Collection[str], files: Sequence[ArchivedFile]) -> bool:
    """Whether one of some papers is an e-mail. One that failed has no result, so its name counts too."""
    from agendaparse.readers.mail import MEDIA_TYPE  # slow to import for a run

    if not _mails(store, files).isdisjoint(packs):
        return True
    return any(result.source.media_type == MEDIA_TYPE for result in _read_results(store, packs))


def _unidentified_answers(store: Store, packs: Collection[str], files: Sequence[ArchivedFile]) -> tuple[str, ...]:
    """The requests and answers about texts without pages that are in no known file, but may be in one of `packs`.

    Before 0.8 nothing recorded which e-mail a covering note came from, so only the source file can show that.
    """
    from agendaparse.model_reader.requests import HASH_CHARS

    identified = {file.content for file in files if file.content in packs and _parts_of_source(file)}
    if not _has_mail(store, set(packs) - identified, files):
        return ()
    names = [name.rpartition("/")[2] for name in store.names(ANSWERS_FOLDER)]
    notes = {name[:HASH_CHARS] for name in names if _HASH.fullmatch(name[:HASH_CHARS])}
    notes -= {name[:HASH_CHARS] for name in names if _ABOUT_PAGES.search(name)}
    notes -= {file.content[:HASH_CHARS] for file in files}
    notes -= _enclosed_in(store, _mails(store, files).union(packs), files)
    return _named_after(store, ANSWERS_FOLDER, notes)


def _read_results(store: Store, packs: Collection[str]) -> Iterator[AgendaPack]:
    """Yield the stored results of some papers. A damaged result must not stop a removal."""
    for name in _results_of(store, packs):
        try:
            yield read_pack(store, name)
        except (OSError, ValueError):
            continue


def _corrections_of(store: Store, packs: Collection[str]) -> tuple[str, ...]:
    return tuple(filter(store.exists, map(corrections_name, sorted(packs))))


def _named_after(store: Store, folder: str, packs: Collection[str]) -> tuple[str, ...]:
    """The files in a folder whose names start with the hash of one of some papers."""
    from agendaparse.model_reader.requests import HASH_CHARS  # a run without a model does not import the model reader

    prefixes = tuple(f"{folder}/{pack[:HASH_CHARS]}" for pack in packs)
    return tuple(name for name in store.names(folder) if name.startswith(prefixes))
