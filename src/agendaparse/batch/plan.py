"""The plan: from files that were found, and what the archive holds of them, to jobs, one after the other."""

from __future__ import annotations

import re
from collections import Counter, deque
from collections.abc import Callable, Iterable, Iterator, Mapping
from concurrent.futures import Future
from dataclasses import dataclass, field
from hashlib import blake2b
from itertools import islice

from agendaparse.archive.inputs.sources import Found
from agendaparse.archive.names import one_name
from agendaparse.archive.storage.manifest import Catalogue
from agendaparse.archive.storage.migrations import read_part
from agendaparse.batch.jobs import Job, Outcome, file_id, profile_digest
from agendaparse.batch.work import digests, unreadable
from agendaparse.errors import SourceError

_COLUMNS = ("id", "source", "size", "modified", "pack", "status", "version", "council", "council_from")
_NUMBERS = re.compile(r"\d+")
_TOGETHER = 16  # files hashed in one call

Submit = Callable[..., Future[list[str | SourceError]]]


@dataclass(slots=True)
class Plan:
    """Decides for each file what is to be done with it.

    Attributes:
        known: What the archive holds; files planned are added to it.
        staged: What an interrupted run had finished.
        submit: Hashes files somewhere.
        ahead: Number of calls to have under way.
        skipped: Number of files that need nothing.
        reassigned: Files that were found and need only the user's council, not another parse.
    """

    known: Known
    staged: dict[str, Outcome]
    submit: Submit
    ahead: int = 4
    skipped: int = 0
    reassigned: list[str] = field(default_factory=list)
    _seen: set[str] = field(default_factory=set)

    def __call__(self, found: Iterable[Found]) -> Iterator[Job | Outcome]:
        """Plan the files in the order they are found.

        Args:
            found: The files.

        Yields:
            A job for each file that is to be parsed; an outcome for each whose fate is known without.
        """
        for file, sha in self._hashed(found):
            if isinstance(sha, SourceError) or file.reason:
                outcome = unreadable(file, sha if isinstance(sha, SourceError) else None)
                yield from self._once(outcome)
            else:
                yield from self._decide(file, sha)

    def _decide(self, file: Found, sha: str) -> Iterator[Job | Outcome]:
        job = Job(file_id(file.source, sha), file.source, file.name, sha, file.size, file.modified)
        first = self.known.first(sha)
        if self.known.has(job.id):
            self.skipped += 1
        elif first is not None and first != job.id:
            yield from self._once(Outcome(job, "duplicate", duplicate_of=first, attempts=0))
        else:
            self.known.add(job.id, sha)
            done = self.staged.get(job.id)
            yield done if done is not None and self.known.has_current_profile(done) else job

    def _once(self, outcome: Outcome) -> Iterator[Outcome]:
        if self.known.has(outcome.job.id):
            self.skipped += 1
        else:
            self.known.add(outcome.job.id, outcome.job.pack)
            yield outcome

    def _hashed(self, found: Iterable[Found]) -> Iterator[tuple[Found, str | SourceError]]:
        """Hash files some way ahead, and hand them on in their order."""
        waiting: deque[tuple[list[Found], Future[list[str | SourceError]]]] = deque()
        fresh = (file for file in found if not self._rests(file))
        while True:
            while len(waiting) < self.ahead and (batch := list(islice(fresh, _TOGETHER))):
                waiting.append((batch, self.submit(digests, [file for file in batch if not file.reason])))
            if not waiting:
                return
            batch, future = waiting.popleft()
            hashes = iter(future.result())
            for file in batch:
                yield file, "" if file.reason else next(hashes)

    def _rests(self, file: Found) -> bool:
        self.reassigned += self.known.of_other_council.pop(file.source, [])
        untouched = self.known.untouched(file)
        self.skipped += untouched
        return untouched


class Known:
    """Files and packs of an archive, and which of them are to be parsed anew.

    Attributes:
        outdated: File → chunk it stands in, for files that are to be parsed anew.
        parsed: Those of them that could be parsed before.
        from_older_parser: Those of them that an older parser stored.
        outdated_in: Chunk → number of such files.
        of_other_council: Source → its current files that print no council and are not filed under the user's.
    """

    def __init__(
        self, version: str, *, redo: bool = False, retry: bool = False, marks: Mapping[str, str] | None = None,
        council: str | None = None,
    ) -> None:  # fmt: skip
        """Know nothing yet.

        Args:
            version: The version that parses now.
            redo: Take everything for outdated.
            retry: Take what failed for outdated.
            marks: Paper → mark of its corrections; one that was parsed with others, or none, is outdated.
            council: The council that the user names for papers that do not print theirs.
        """
        self._version, self._redo, self._retry = version, redo, retry
        self._marks, self._council = marks or {}, one_name(council)
        self._untouched: set[bytes] = set()
        self._files: set[bytes] = set()
        self._packs: dict[bytes, bytes] = {}
        self.outdated: dict[str, str] = {}
        self.parsed: set[str] = set()
        self.of_other_council: dict[str, list[str]] = {}
        self.from_older_parser: set[str] = set()
        self.outdated_in: Counter[str] = Counter()

    def learn(self, catalogue: Catalogue) -> Known:
        """Read the table `files`.

        Returns:
            Itself.
        """
        for chunk, manifest in catalogue.chunks.items():
            if "files" not in manifest.tables:
                continue
            columns = read_part(catalogue.store, "files", chunk, _COLUMNS).to_pydict()
            for file, source, size, modified, pack, status, version, *whose in zip(*columns.values(), strict=True):
                if pack is not None and status != "duplicate":
                    self._packs[bytes.fromhex(pack[:32])] = bytes.fromhex(file)
                anew = self._redo or is_older(version, self._version) or (self._retry and status == "failed")
                anew = anew or (status == "parsed" and not (version or "").endswith(self._marks.get(pack, "")))
                anew = anew or (status == "parsed" and profile_digest(version) != profile_digest(self._version))
                if anew and status != "duplicate":
                    self.outdated[file] = chunk
                    if status == "parsed":
                        self.parsed.add(file)
                    if is_older(_without_options(version), _without_options(self._version) or ""):
                        self.from_older_parser.add(file)
                    self.outdated_in[chunk] += 1
                    continue
                if status == "parsed" and self._is_news(*whose):
                    self.of_other_council.setdefault(source, []).append(file)
                self._files.add(bytes.fromhex(file))
                if pack is not None and modified is not None:
                    self._untouched.add(_mark(source, size, modified))
        return self

    def _is_news(self, council: str | None, known_from: str | None) -> bool:
        """Whether the user now says whose paper it is, where the paper itself does not."""
        return self._council is not None and known_from != "front" and council != self._council

    def has_current_profile(self, outcome: Outcome) -> bool:
        """Whether a file that an interrupted run finished was parsed with this run's profile."""
        return profile_digest(outcome.version) == profile_digest(self._version)

    def untouched(self, found: Found) -> bool:
        """Tell whether a file is known and has not been touched since, from its size and time alone."""
        return found.modified is not None and _mark(found.source, found.size, found.modified) in self._untouched

    def has(self, file: str) -> bool:
        """Tell whether a file of this key needs nothing."""
        return bytes.fromhex(file) in self._files

    def first(self, pack: str) -> str | None:
        """The file that holds this content already, or None."""
        file = self._packs.get(bytes.fromhex(pack[:32]))
        return file.hex() if file else None

    def add(self, file: str, pack: str | None) -> None:
        """Remember a file that is taken care of."""
        self._files.add(bytes.fromhex(file))
        if pack is not None:
            self._packs.setdefault(bytes.fromhex(pack[:32]), bytes.fromhex(file))


def is_older(version: str | None, than: str) -> bool:
    """Tell whether what one version recorded is to be done again by another.

    Args:
        version: What is recorded; None for files that never reached a parser.
        than: The version that parses now; with "+ocr" when it reads pictures.

    Returns:
        True when its number is lower, or when only the later one reads pictures.
    """
    if version is None:
        return False
    before, after = version.split("+"), than.split("+")
    if _numbers(before[0]) != _numbers(after[0]):
        return _numbers(before[0]) < _numbers(after[0])
    return "ocr" in after and "ocr" not in before


def _without_options(version: str | None) -> str | None:
    """The parser's own version, without "+ocr" and the mark of corrections."""
    return version and version.partition("+")[0]


def _numbers(version: str) -> tuple[int, ...]:
    return tuple(int(number) for number in _NUMBERS.findall(version))


def _mark(source: str, size: int | None, modified: str | None) -> bytes:
    text = f"{source}\0{size}\0{modified}"
    return blake2b(text.encode(errors="surrogatepass"), digest_size=16).digest()
