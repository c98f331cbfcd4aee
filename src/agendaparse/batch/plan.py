"""Plan a run: compare the input files with the archive, and yield a job for each one that needs parsing."""

import re
from collections import Counter, deque
from collections.abc import Callable, Collection, Iterable, Iterator, Mapping
from concurrent.futures import Future
from dataclasses import dataclass, field, replace
from hashlib import blake2b
from itertools import islice
from typing import Any

import pyarrow.compute as pc

from agendaparse.archive.inputs.sources import FoundFile
from agendaparse.archive.linking.files import rows_in
from agendaparse.archive.storage.manifest import Catalogue
from agendaparse.archive.storage.migrations import read_part
from agendaparse.archive.writing.locations import time_added
from agendaparse.archive.writing.writer import select_files
from agendaparse.batch.jobs import EMPTY, MODELLED, FileLimits, Job, Outcome, file_id, mark_in, profile_digest
from agendaparse.batch.locations import is_gone, outermost
from agendaparse.batch.unfinished import is_partial
from agendaparse.batch.versions import has_ocr, is_older
from agendaparse.batch.work import hash_files, unreadable_outcome
from agendaparse.errors import SourceError
from agendaparse.matching.names import canonical_name, may_be_spelling_of
from agendaparse.tabular.collect import Row
from agendaparse.version import CORRECTED

_COLUMNS = (
    "id",
    "source",
    "size",
    "modified",
    "pack",
    "status",
    "reason",
    "review_reasons",
    "version",
    "json",
    "council",
    "council_from",
    "text_layer",
    "added",
    "recorded",
)
_FILES_PER_HASH_CALL = 16

Submit = Callable[..., Future[list[str | SourceError]]]


@dataclass(slots=True)
class Planner:
    """Decides what to do with each input file.

    Attributes:
        known: The files in the archive. Planned files are added to it.
        staged: The outcomes that an interrupted run left, by file id.
        submit: The engine's `submit`, used for hashing.
        ahead: Number of hashing calls to keep in flight.
        seconds: The time limit for one download.
        removed: The hashes of the papers that were removed.
        restore: Called with the hash of each such paper that is found, if they are to be added again.
        left_out: The locations of the removed papers that were found, and not added.
        skipped: Number of files that need no work.
        reassigned: Ids of files that need only the user's council, not another parse.
        superseded: Ids of the rows to delete, such as the failure of a file that can now be read.
        kept_for: What the run lacks → number of outdated files that are therefore not parsed again.
        moved: Id of a stored file that is gone → id of the duplicate that the run found.
        restored: Ids of files that are back at a location where other content had replaced them.
    """

    known: KnownFiles
    staged: dict[str, Outcome]
    submit: Submit
    ahead: int = 4
    seconds: float = FileLimits().seconds
    removed: Collection[str] = ()
    restore: Callable[[str], None] | None = None
    left_out: list[str] = field(default_factory=list)
    skipped: int = 0
    reassigned: list[str] = field(default_factory=list)
    superseded: list[str] = field(default_factory=list)
    kept_for: Counter[str] = field(default_factory=Counter)
    moved: dict[str, str] = field(default_factory=dict)
    restored: list[str] = field(default_factory=list)
    _duplicates: dict[str, Job] = field(default_factory=dict)  # the first that was found of each content

    def __call__(self, found: Iterable[FoundFile]) -> Iterator[Job | Outcome]:
        """Yield, in order, a job for each file that needs parsing, or an outcome if that is already known."""
        for file, sha in self._hashed(found):
            if isinstance(sha, SourceError) or file.reason:
                outcome = unreadable_outcome(file, sha if isinstance(sha, SourceError) else None)
                yield from self._unless_known(outcome)
            else:
                yield from self._decide(file, sha)
        yield from self._originals_not_found()

    def _decide(self, file: FoundFile, sha: str) -> Iterator[Job | Outcome]:
        job = job_for(file, sha)
        first_with_content = self.known.first_with_content(sha)
        self._supersede_failure(file)
        if sha in self.removed:
            if self.restore is None:
                self.left_out.append(file.source)
                return
            self.restore(sha)
        if self.known.was_replaced(job):
            self.restored.append(job.id)
        if first_with_content in (None, job.id) or sha == EMPTY:
            yield from self._unless_current(job)
        else:
            self._duplicates.setdefault(sha, job)
            yield from self._unless_known(Outcome(job, "duplicate", duplicate_of=first_with_content, attempts=0))

    def _originals_not_found(self) -> Iterator[Job | Outcome]:
        """Do for each stored file that the run found only at another location what it would have done at its own."""
        for row in self.known.originals_of(self._duplicates):
            duplicate = self._duplicates[row["pack"]]
            self.reassigned += self.known.of_other_council.pop(row["source"], [])
            if is_gone(row["source"]):
                self.moved[row["id"]] = duplicate.id
            if not self.known.has(row["id"]):
                yield from self._unless_current(replace(job_of_row(row), found_at=duplicate.source, url=duplicate.url))

    def _unless_current(self, job: Job) -> Iterator[Job | Outcome]:
        if self.known.has(job.id):
            self.skipped += 1
            return
        self.known.add(job.id, job.pack)
        if option := self.known.lacking_option.get(job.id):
            self.kept_for[option] += 1
        else:
            done = self.staged.get(job.id)
            yield done if done is not None and self.known.has_current_options(done.version) else job

    def _supersede_failure(self, file: FoundFile) -> None:
        """Note the earlier failures of a file that has been read, and of the zip file and folders that it is in."""
        if unread := self.known.unread:
            outer = outermost(file.source)
            folders = (outer[:end] for slash in re.finditer("/", outer) for end in slash.span())
            self.superseded += [unread.pop(source) for source in (file.source, outer, *folders) if source in unread]

    def _unless_known(self, outcome: Outcome) -> Iterator[Outcome]:
        if self.known.has(outcome.job.id):
            self.skipped += 1
        else:
            self.known.add(outcome.job.id, outcome.job.pack)
            yield outcome

    def _hashed(self, found: Iterable[FoundFile]) -> Iterator[tuple[FoundFile, str | SourceError]]:
        """Yield the files in order with their hashes, which are computed ahead in the engine."""
        waiting: deque[tuple[list[FoundFile], Future[list[str | SourceError]]]] = deque()
        fresh = (file for file in map(self._as_before, found) if not self._can_skip(file))
        while True:
            while len(waiting) < self.ahead and (batch := list(islice(fresh, _FILES_PER_HASH_CALL))):
                readable = [file for file in batch if not file.reason]
                waiting.append((batch, self.submit(hash_files, readable, self.seconds)))
            if not waiting:
                return
            batch, future = waiting.popleft()
            hashes = iter(future.result())
            for file in batch:
                yield file, "" if file.reason else next(hashes)

    def _as_before(self, file: FoundFile) -> FoundFile:
        """A working file that an earlier run took for a paper stays one, so that its result is kept up to date."""
        if file.kind and self.known.was_read(file.source):
            return replace(file, reason=None, message=None, kind=None)
        return file

    def _can_skip(self, file: FoundFile) -> bool:
        self.reassigned += self.known.of_other_council.pop(file.source, [])
        is_unchanged = self.known.is_unchanged(file)
        if is_unchanged:
            self.skipped += 1
            self._supersede_failure(file)
            if sha := self.known.content_of_duplicate(file):
                self._duplicates.setdefault(sha, job_for(file, sha))
        return is_unchanged


def job_of_row(row: Row) -> Job:
    """Return the job for a row of `files`."""
    return Job(row["id"], row["source"], row["name"], row["pack"], row["size"], row["modified"])


def job_for(file: FoundFile, sha: str) -> Job:
    """Return the job for an input file with a hash."""
    return Job(file_id(file.source, sha), file.source, file.name, sha, file.size, file.modified, url=file.url)


class KnownFiles:
    """An index of the files in an archive. Keys are stored as bytes, to keep it small for millions of files.

    Attributes:
        outdated: File id → its chunk, for files that must be parsed again.
        parsed: The outdated files that were parsed successfully before.
        whole: Those of them that were parsed with OCR, and with time to finish it.
        from_older_parser: The outdated files that an older parser stored.
        outdated_in: Chunk → its number of outdated files.
        of_other_council: Source → its current files that print no council and do not yet have the user's.
        lacking_option: Id of an outdated file → what it was parsed with and this run lacks, such as "a profile".
        unread: Source → id of the row that says that it could not be read.
    """

    def __init__(
        self, version: str, *, redo: bool = False, retry: bool = False, marks: Mapping[str, str] | None = None,
        council: str | None = None, model: str = "", lost: Collection[str] = (),
        profiles: Collection[str] = (),
    ) -> None:  # fmt: skip
        """Start with an empty index.

        Args:
            version: The current parser version.
            redo: Treat every file as outdated.
            retry: Treat failed and partly read files as outdated.
            marks: Pack → mark of its corrections, empty if they were removed. A paper with another mark is outdated.
            council: The council that the user names for papers that do not print theirs.
            model: The digest of the model's options, if the run names a model. A paper with another is outdated.
            lost: The names of the results that are missing or damaged. Their papers are outdated.
            profiles: The digests of the profiles that the archive has kept.
        """
        self._stored_profiles = profiles
        self._profiles: dict[str, str] = {}  # id or location → digest, if the run has no profile of its own
        self._lost = lost
        self._model = model
        self._version = version
        self._redo = redo
        self._retry = retry
        self._marks = marks or {}
        self._council = canonical_name(council)
        self._catalogue: Catalogue | None = None
        self._unchanged: dict[bytes, bytes] = {}  # location, size and time → id
        self._duplicates: dict[bytes, str] = {}  # the same → content
        self._files: set[bytes] = set()
        self._latest: dict[bytes, tuple[float, bytes]] = {}  # location → time and id of its latest content
        self._replaced: set[bytes] = set()
        self._packs: dict[bytes, bytes] = {}
        self.outdated: dict[str, str] = {}
        self.parsed: set[str] = set()
        self.whole: set[str] = set()
        self.of_other_council: dict[str, list[str]] = {}
        self.from_older_parser: set[str] = set()
        self.outdated_in: Counter[str] = Counter()
        self.lacking_option: dict[str, str] = {}
        self.unread: dict[str, str] = {}

    def load(self, catalogue: Catalogue) -> KnownFiles:
        """Index the table `files` of an archive, and return this object."""
        self._catalogue = catalogue
        for chunk in catalogue.chunks_with("files"):
            for row in read_part(catalogue.store, "files", chunk, _COLUMNS).to_pylist():
                self._add_content(row)
                if not self._is_outdated(row):
                    self._add_current(row)
                elif option := self._missing_option(row):
                    self.lacking_option[row["id"]] = option
                else:
                    self._add_outdated(row, chunk)
        return self

    def _add_content(self, row: Mapping[str, Any]) -> None:
        if row["pack"] is None:
            self.unread[row["source"]] = row["id"]
            return
        if not profile_digest(self._version) and (digest := profile_digest(row["version"])):
            self._profiles[row["id"]] = self._profiles[row["source"]] = digest
        location = _stat_key(row["source"])
        own = (time_added(row), bytes.fromhex(row["id"]))
        if (other := self._latest.setdefault(location, own)) != own:
            self._latest[location] = max(own, other)
            self._replaced.add(min(own, other)[1])
        if row["status"] != "duplicate":
            self._packs[bytes.fromhex(row["pack"][:32])] = bytes.fromhex(row["id"])

    def _is_outdated(self, row: Mapping[str, Any]) -> bool:
        if row["status"] == "duplicate":
            return bool(row["pack"] == EMPTY)  # as releases before 0.22 stored it
        if self._redo or row["json"] in self._lost or is_older(row["version"], self._version):
            return True
        if row["status"] == "failed":
            return self._retry or (row["pack"] is not None and row["reason"] == "unreadable")  # a failed download
        if not self.has_current_options(row["version"]) or (self._retry and is_partial(row)):
            return True
        return row["pack"] in self._marks and self._marks[row["pack"]] != mark_in(row["version"], CORRECTED)

    def _add_outdated(self, row: Mapping[str, Any], chunk: str) -> None:
        self.outdated[row["id"]] = chunk
        self.outdated_in[chunk] += 1
        if row["status"] == "parsed":
            self.parsed.add(row["id"])
            if has_ocr(row["version"]) and not is_partial(row):
                self.whole.add(row["id"])
        if is_older(row["version"], self._version.partition("+")[0]):
            self.from_older_parser.add(row["id"])

    def _missing_option(self, row: Mapping[str, Any]) -> str | None:
        """Name what a new parse would lack, so that its result would be poorer than the stored one."""
        if mark_in(row["version"], CORRECTED) and row["pack"] not in self._marks:
            return "corrections"  # an earlier release applied them, but did not store them
        if row["status"] != "parsed" or row["json"] in self._lost:
            return None
        if row["id"] in self._profiles and self._profiles[row["id"]] not in self._stored_profiles:
            return "a profile"
        needs_ocr = has_ocr(row["version"]) and row["text_layer"] in ("ocr", "mixed")
        return "OCR" if needs_ocr and not has_ocr(self._version) else None

    def _add_current(self, row: Mapping[str, Any]) -> None:
        self._files.add(bytes.fromhex(row["id"]))
        if row["status"] == "parsed" and self._needs_council(row["council"], row["council_from"]):
            self.of_other_council.setdefault(row["source"], []).append(row["id"])
        if row["pack"] is not None and row["modified"] is not None:
            key = _stat_key(row["source"], row["size"], row["modified"])
            self._unchanged[key] = bytes.fromhex(row["id"])
            if row["status"] == "duplicate":
                self._duplicates[key] = row["pack"]

    def _needs_council(self, council: str | None, council_from: str | None) -> bool:
        """Whether a paper that prints no council should get the one that the user now names."""
        if self._council is None or council_from == "front" or council == self._council:
            return False
        return council_from != "spelling" or may_be_spelling_of(council or "", self._council)

    def has_current_options(self, version: str | None) -> bool:
        """Return whether a result was parsed with this run's profile and model, as far as it names them."""
        has_model = self._model in ("", mark_in(version, MODELLED))
        return has_model and profile_digest(self._version) in ("", profile_digest(version))

    def earlier_profile(self, job: Job) -> str:
        """Return the digest of the profile of a file, or of the one that it replaces; empty if the run has its own."""
        return self._profiles.get(job.id) or self._profiles.get(job.source, "")

    def is_unchanged(self, found: FoundFile) -> bool:
        """Return whether a file is up to date, judging only by its size and modification time."""
        file = self._unchanged.get(_stat_key(found.source, found.size, found.modified))
        return file is not None and file not in self._replaced

    def content_of_duplicate(self, found: FoundFile) -> str | None:
        """Return the hash of an unchanged file if it is stored as a duplicate."""
        return self._duplicates.get(_stat_key(found.source, found.size, found.modified))

    def originals_of(self, packs: Collection[str]) -> Iterator[Row]:
        """Yield the stored rows of the files that were parsed, or failed, for some contents."""
        if packs and self._catalogue is not None:
            wanted = pc.field("pack").isin(sorted(packs)) & (pc.field("status") != "duplicate")
            for rows in select_files(self._catalogue, wanted).values():
                yield from rows

    def was_replaced(self, job: Job) -> bool:
        """Return whether the archive has later content from the location of a stored file."""
        return bytes.fromhex(job.id) in self._replaced

    def was_read(self, source: str) -> bool:
        """Return whether the archive has any content from this location."""
        return _stat_key(source) in self._latest

    def has(self, file: str) -> bool:
        """Return whether the file with this id needs no work."""
        return bytes.fromhex(file) in self._files

    def first_with_content(self, pack: str) -> str | None:
        """Return the id of the first file with this content, or None."""
        file = self._packs.get(bytes.fromhex(pack[:32]))
        return file.hex() if file else None

    def add(self, file: str, pack: str | None) -> None:
        """Record a file as planned."""
        self._files.add(bytes.fromhex(file))
        if pack is not None:
            self._packs.setdefault(bytes.fromhex(pack[:32]), bytes.fromhex(file))


def corrected_papers(catalogue: Catalogue) -> set[str]:
    """Return the hashes of the papers whose stored result has corrections."""
    return {row["pack"] for row in rows_in(catalogue, "files", "pack", "version") if mark_in(row["version"], CORRECTED)}


def _stat_key(source: str, size: int | None = None, modified: str | None = None) -> bytes:
    text = f"{source}\0{size}\0{modified}"
    return blake2b(text.encode(errors="surrogatepass"), digest_size=16).digest()
