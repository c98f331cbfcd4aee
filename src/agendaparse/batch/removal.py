"""Take papers out of an archive, with everything that quotes them.

The files to remove are noted in a journal before anything is deleted. Each later step can be repeated, so a removal
that was killed is finished by giving the same names again.
"""

from __future__ import annotations

import json
import os
import re
import time
from collections.abc import Callable, Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from typing import TYPE_CHECKING, Final

from agendaparse.archive.filters import is_in
from agendaparse.archive.linking.state import last_linked_chunks
from agendaparse.archive.lost_manifests import check_manifests
from agendaparse.archive.removal import remove_rows
from agendaparse.archive.storage.corrections import corrections_name
from agendaparse.archive.storage.folder import Store, mark_removed, staged_name
from agendaparse.archive.storage.lock import locked
from agendaparse.archive.storage.manifest import Catalogue, load_catalogue
from agendaparse.archive.writing.writer import select_files
from agendaparse.batch.displays import removal_view
from agendaparse.batch.jobs import EMPTY
from agendaparse.batch.locations import ArchivedFile, archived_files, is_gone, latest_files, location_of
from agendaparse.batch.unlisted_files import unlisted_files
from agendaparse.batch.work import read_staged
from agendaparse.display.view import DisplayPart
from agendaparse.errors import SourceError, UsageError
from agendaparse.matching.copies.files import print_hash
from agendaparse.models.displayed import Displayed
from agendaparse.url_secrets import without_login
from agendaparse.utils.grouping import group_by

if TYPE_CHECKING:
    from agendaparse.batch.stray_copies import StrayCopies
    from agendaparse.batch.traces import Traces

MIN_HASH_CHARS: Final = 12  # that can stand for a file
_HASH: Final = re.compile(rf"[0-9a-f]{{{MIN_HASH_CHARS},64}}")
_JOURNAL: Final = "removing.json"


@dataclass(frozen=True, slots=True)
class Removal(Displayed):
    """What a removal deletes. Each file has the `source`, `name` and `pack` of its row in the table `files`.

    Attributes:
        papers: The files that were named.
        copies: Other files with the same content.
        earlier_versions: The versions of the same papers that they were saved over.
        corrections: The stored corrections of all these, as paths in the archive.
        answers: The requests to a language model about them, and its answers, as such paths.
        kept: Files that have the content of an earlier version under another name. They are not deleted.
        unidentified: Requests and answers that may be about one of these e-mails or another paper. They stay too.
        namesakes: Different papers that were once at the same location. They stay.
        still_in: Files that stay and have some or all of the text, such as a pack that a report is bound into.
        descriptions: The meeting and title of each of all these files, by its `content`.
        stray_copies: A sync tool's copies of files that may quote the papers, as paths in the archive.
        kept_copies: Such copies in another subfolder or with another name. They may be a backup or notes, and stay.
    """

    papers: tuple[ArchivedFile, ...]
    copies: tuple[ArchivedFile, ...]
    earlier_versions: tuple[ArchivedFile, ...]
    corrections: tuple[str, ...]
    answers: tuple[str, ...]
    kept: tuple[ArchivedFile, ...]
    unidentified: tuple[str, ...]
    namesakes: tuple[ArchivedFile, ...] = ()
    still_in: tuple[ArchivedFile, ...] = ()
    descriptions: Mapping[str, str] = field(default_factory=dict, hash=False)
    stray_copies: tuple[str, ...] = ()
    kept_copies: tuple[str, ...] = ()

    @property
    def files(self) -> tuple[ArchivedFile, ...]:
        """The papers, their copies and their earlier versions."""
        return (*self.papers, *self.copies, *self.earlier_versions)

    def _view(self) -> DisplayPart:
        return removal_view(self)


def plan_removal(store: Store, names: Sequence[str]) -> Removal:
    """Work out what the removal of some papers would delete.

    Raises:
        UsageError: A name fits no paper, or several.
    """
    from agendaparse.batch.stored_papers import StoredPapers
    from agendaparse.batch.traces import Traces  # a run without a model does not import the model reader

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
    catalogue = load_catalogue(store)
    stored = StoredPapers(catalogue)
    unfinished = _contents(unfinished_removals(store))  # these may have lost their rows and results already

    def are_versions(earlier: str, later: str) -> bool:
        return {earlier, later} <= unfinished or stored.are_versions(earlier, later)

    earlier, kept, different = _earlier_versions(_contents(by_location), files, others, are_versions)
    different -= named
    holders = stored.with_text_of(named | earlier) - _contents(kept)
    listed = named | earlier | different | holders | _contents(kept)
    traces = Traces(store, named | earlier, files)
    removed = [file for file in files if file.content in named | earlier]
    strays = _stray_copies(catalogue, removed, _own_files(removed, traces))
    return Removal(
        papers=tuple(papers),
        copies=tuple(file for file in files if file.content in named and file not in papers),
        earlier_versions=tuple(file for file in files if file.content in earlier and file.content not in named),
        corrections=_corrections_of(store, named | earlier),
        answers=traces.answers(),
        kept=tuple(kept),
        unidentified=traces.unidentified_answers(),
        namesakes=tuple(file for file in files if file.content in different),
        still_in=tuple(file for file in files if file.content in holders),
        descriptions={content: stored.describe(content) for content in listed},
        stray_copies=strays.beside_originals,
        kept_copies=strays.elsewhere,
    )


def carry_out(store: Store, removal: Removal) -> None:
    """Delete the papers of a plan.

    Raises:
        UsageError: Another run is writing to the archive.
        SourceError: The archive cannot be written.
    """
    from agendaparse.archive.query.search.index_file import remove_indexes  # slow to import for a run
    from agendaparse.batch.traces import Traces, read_results

    contents = _contents(removal.files)
    with locked(store) as run:
        known = _known_files(store)
        files = [file for file in known if file.content in contents]  # a run may have added a copy
        unfinished = [file for file in unfinished_removals(store) if file.content not in contents]
        _write_journal(store, unfinished + files)
        prints = [print_hash(result) for _, result in read_results(store, contents)]
        for digest in filter(None, {*prints, *(file.pack for file in files)} - {EMPTY}):
            mark_removed(store, digest)
        try:
            own_files = _own_files(files, Traces(store, contents, known))  # a run may have added answers since the plan
            strays = _stray_copies(load_catalogue(store), files, own_files)
            for file in files:
                store.remove(staged_name(file.id))
            remove_rows(store, contents, [file.id for file in files], run)
            for name in (*strays.beside_originals, *own_files):
                store.remove(name)
            remove_indexes(store)
        except SourceError:  # a missing part is an `OSError` too
            raise
        except OSError as error:
            raise SourceError.for_writing(error.filename or store.url, error) from error
        _write_journal(store, unfinished)


def _own_files(files: Sequence[ArchivedFile], traces: Traces) -> list[str]:
    """The paths that are named after some papers. The answers come first, because the markers and results list them."""
    corrections = map(corrections_name, sorted(_contents(files)))
    staged = (staged_name(file.id) for file in files)
    return [*traces.answers(), *traces.markers(), *traces.results(), *corrections, *staged]


def _stray_copies(catalogue: Catalogue, files: Sequence[ArchivedFile], own_files: Sequence[str]) -> StrayCopies:
    from agendaparse.batch.stray_copies import find_stray_copies

    return find_stray_copies(catalogue, own_files, select_files(catalogue, is_in("id", [file.id for file in files])))


def unfinished_removals(store: Store) -> list[ArchivedFile]:
    """Return the files whose removal was interrupted."""
    if not store.exists(_JOURNAL):
        return []
    data = store.read(_JOURNAL)
    with store.decoding(_JOURNAL, "delete it and run remove again"):
        return [ArchivedFile(**file) for file in json.loads(data)]


def _write_journal(store: Store, files: Sequence[ArchivedFile]) -> None:
    if files:
        store.write(_JOURNAL, json.dumps([file._asdict() for file in files]).encode(), flush=True)
    else:
        store.remove(_JOURNAL)


def _known_files(store: Store) -> list[ArchivedFile]:
    """The files in the tables, and those that an interruption or a restored backup left outside them."""
    catalogue = load_catalogue(store)
    check_manifests(catalogue, last_linked_chunks(store))
    staged = [
        ArchivedFile(done.job.id, done.job.pack, done.job.source, done.job.name, done.status, time.time())
        for done in read_staged(store).values()
    ]
    by_id = {file.id: file for file in (*staged, *unfinished_removals(store), *archived_files(catalogue))}
    files = [*by_id.values(), *unlisted_files(catalogue, _contents(by_id.values()))]
    return sorted(files, key=lambda file: (file.source, file.added))


def _contents(files: Iterable[ArchivedFile]) -> set[str]:
    return {file.content for file in files}


def _at_location(name: str, files: Sequence[ArchivedFile]) -> list[ArchivedFile]:
    """The file with a path or URL, or else those whose paths end with it, such as "june/minutes.pdf"."""
    location = location_of(name)
    if exact := [file for file in files if without_login(file.source) == location]:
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
    contents: Collection[str],
    files: Sequence[ArchivedFile],
    others: Sequence[ArchivedFile],
    are_versions: Callable[[str, str], bool],
) -> tuple[set[str], list[ArchivedFile], set[str]]:
    """Find the versions that some papers were saved over, wherever that was.

    One that is among the `others`, the latest files at other locations, is a paper in its own right: "download.pdf"
    may have held many papers, each renamed before the next. So is one that is no version of the paper that replaced it:
    "latest.pdf" may hold the minutes of each meeting in turn.

    Returns:
        The contents to delete, the files that stay under another name, and the contents that are different papers.
    """
    by_content = group_by(files, lambda file: file.content)
    by_source = group_by(files, lambda file: file.source)
    current = group_by(others, lambda file: file.content)
    earlier: set[str] = set()
    kept: list[ArchivedFile] = []
    different: set[str] = set()
    pending = sorted(contents)
    visited = set(contents)
    while pending:
        later = pending.pop()
        copies = by_content[later]
        replaced = (old for new in copies for old in by_source[new.source] if old.added < new.added or not old.pack)
        for content in sorted(_contents(replaced) - visited):
            if elsewhere := [file for file in current[content] if not _was_moved(file)]:
                kept += elsewhere
                visited.add(content)
            elif _has_failed(by_content[content]) or are_versions(content, later):
                earlier.add(content)
                pending.append(content)
                visited.add(content)
            else:
                different.add(content)  # unless it proves to be a version of another version
    return earlier, kept, different - earlier


def _has_failed(copies: Iterable[ArchivedFile]) -> bool:
    """Whether the archive has only a note of a failure, and no text that could be lost."""
    return all(file.status != "parsed" for file in copies)


def _was_moved(file: ArchivedFile) -> bool:
    return file.status == "duplicate" and is_gone(file.source)


def _corrections_of(store: Store, packs: Collection[str]) -> tuple[str, ...]:
    return tuple(filter(store.exists, map(corrections_name, sorted(packs))))
