"""The messages between a run and its workers: settings, jobs and outcomes."""

from __future__ import annotations

import datetime as dt
import hashlib
import json
from collections.abc import Mapping, Sequence
from dataclasses import asdict, dataclass, field, fields
from pathlib import Path
from typing import TYPE_CHECKING, Any, Final

from agendaparse.version import CORRECTED

if TYPE_CHECKING:
    from agendaparse.archive.storage.folder import Store
    from agendaparse.batch.model import ModelSetup
    from agendaparse.corrections import Corrections
    from agendaparse.model_reader.requests import Request
    from agendaparse.profiles import Profile
    from agendaparse.readers import Ocr

_NOT_COLUMNS: Final = frozenset({"job", "pictured", "left", "unmatched", "partial", "model_rejected"})
ANSWERS_FOLDER: Final = "answers"
"""The folder of an archive that holds a language model's answers."""
MODELLED: Final = "+model-"
"""Precedes the digest of the model's options in `files.version`, once every request for the file has been answered."""
PROFILED: Final = "+profile-"
"""Precedes the digest of the profile in `files.version`."""
EMPTY: Final = hashlib.sha256().hexdigest()
"""The hash of an empty file. Such files are no copies of one another: each is a failure of its own."""
KILLED: Final = frozenset({"timeout", "memory", "crashed"})
"""The reasons for failure after which a file is retried on its own."""


class AnswersNeeded(Exception):
    """Ends a worker's parse when the model has to be asked. Its argument is the requests."""


@dataclass(frozen=True, slots=True)
class FileLimits:
    """The limits for one file.

    Attributes:
        seconds: Wall-clock time.
        memory_mb: Memory of its process and all subprocesses.
        ocr_seconds: The most time that OCR may add to `seconds`.
    """

    seconds: float = 300.0
    memory_mb: int = 2048
    ocr_seconds: float = 0.0


DEFAULT_LIMITS: Final = FileLimits(ocr_seconds=7200.0)
"""The limits if the user sets none. Two hours are enough for about 2,000 scanned pages on one processor."""


@dataclass(frozen=True, slots=True)
class Setup:
    """The settings that all jobs of a run share.

    Attributes:
        store: The archive.
        version: The parser version, as recorded in `files.version`.
        budget: The limits for one file.
        ocr: The `ocr` argument for the parser.
        parser: The parse function, as "module:name". It has the signature of `agendaparse.parse`.
        run: Token of the run, without which nothing is committed.
        corrections: Saved corrections, by the hash of their paper.
        council: The council of papers that do not print theirs.
        profile: The council's own names and wording. It travels with each job, so workers need no file.
        model: The model reader, if the run names a model or the archive has answers.
        may_stop_ocr: Whether to store a partial result if time runs out. False for a file that has a whole one.
        removed: The hashes of removed papers, by which a file that was saved anew is known after its parse.
        restore_removed: Whether to add such a file again.
        documents: The temporary folder in which what was read from each file waits for a model's answers.
    """

    store: Store
    version: str
    budget: FileLimits = FileLimits()
    ocr: Ocr = False
    parser: str = "agendaparse.api:parse"
    run: str | None = None
    corrections: Mapping[str, Corrections] = field(default_factory=dict)
    council: str | None = None
    profile: Profile | None = None
    model: ModelSetup | None = None
    may_stop_ocr: bool = True
    removed: frozenset[str] = frozenset()
    restore_removed: bool = False
    documents: Path | None = None

    def version_for(self, pack: str | None) -> str:
        """The value of `files.version` for a paper: the parser version, and marks of the model and its corrections."""
        saved = self.corrections.get(pack or "")
        digest = self.model.digest if self.model and self.model.is_complete else None
        version = f"{self.version}{MODELLED}{digest}" if digest else self.version
        return f"{version}{CORRECTED}{saved.mark}" if saved and saved.changes else version


@dataclass(frozen=True, slots=True)
class Job:
    """A file to be parsed.

    Attributes:
        id: Its key in the table `files`.
        source: Its path or URL.
        name: Its name without folder.
        pack: SHA-256 of its content, None when it could not be read.
        size: Size in bytes, if known.
        modified: Modification time or entity tag, if known.
        found_at: Where the run found the same content, if it did not find it at `source`.
        url: The URL to read it from, if that has a login. It is never stored.
    """

    id: str
    source: str
    name: str
    pack: str | None
    size: int | None = None
    modified: str | None = None
    found_at: str | None = None
    url: str | None = field(default=None, repr=False)


@dataclass(frozen=True, slots=True)
class Waiting:
    """A job that needs answers from the model, with the setup and the attempt that it was run with."""

    job: Job
    requests: Sequence[Request]
    model: ModelSetup
    attempt: int


@dataclass(frozen=True, slots=True)
class Outcome:
    """The result of a job.

    The fields are columns of `files`, except `pictured` (some pages need OCR), `left` (the file is not a paper),
    `unmatched` (the profile's entries that it does not print), `partial` (time ran out during OCR) and `model_rejected`
    (the number of papers in which a model's reading of the items was rejected).
    Their names are stored in the staging folder, so they must stay compatible between versions.
    """

    job: Job
    status: str
    version: str | None = None
    reason: str | None = None
    message: str | None = None
    remedy: str | None = None
    duplicate_of: str | None = None
    attempts: int = 1
    seconds: float = 0.0
    peak_mb: int | None = None
    pages: int | None = None
    form: str | None = None
    pictured: bool = False
    left: bool = False
    needs_review: bool | None = None
    unmatched: Sequence[str] | None = None
    partial: bool = False
    model_rejected: int = 0

    @property
    def retry(self) -> bool:
        """Whether the file should be tried once more, on its own."""
        return self.status == "failed" and self.reason in KILLED and self.job.pack is not None and self.attempts < 2

    def to_json(self) -> bytes:
        """Serialise it for the staging folder."""
        return json.dumps(asdict(self) | {"job": self._stored_job()}).encode()

    @classmethod
    def from_json(cls, data: bytes) -> Outcome:
        """Read what `to_json` wrote.

        Raises:
            ValueError: It is damaged.
        """
        try:
            values: dict[str, Any] = json.loads(data)
            return cls(**{**values, "job": Job(**values["job"])})
        except (TypeError, KeyError) as error:
            raise ValueError(f"not an outcome: {error}") from error

    def row(self) -> dict[str, Any]:
        """The columns of `files` that are known without reading the pack."""
        values = {field.name: getattr(self, field.name) for field in fields(self) if field.name not in _NOT_COLUMNS}
        return {**self._stored_job(), **values, "recorded": dt.datetime.now(dt.UTC)}

    def _stored_job(self) -> dict[str, Any]:
        return {name: value for name, value in asdict(self.job).items() if name != "url"}


def mark_in(version: str | None, prefix: str) -> str:
    """Return what follows `PROFILED`, `MODELLED` or `CORRECTED` in a value of `files.version`; empty if it has none."""
    return (version or "").partition(prefix)[2].partition("+")[0]


def profile_digest(version: str | None) -> str:
    """The digest of the profile in a value of `files.version`; empty if no profile was used."""
    return mark_in(version, PROFILED)


def file_id(source: str, pack: str | None) -> str:
    """Return the key of a file. The same location with different content is a different file."""
    return hashlib.sha256(f"{source}\0{pack or ''}".encode(errors="surrogatepass")).hexdigest()[:32]
