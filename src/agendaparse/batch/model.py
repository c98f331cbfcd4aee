"""The model reader in a batch. Only a run that names a model, or whose archive has answers, imports this.

A run has two rounds, because one file may close the item of another. The first asks nothing: it stores and links all
files. The second parses again those that lack answers, now knowing which of them are exempt. It starts from
the documents that the first has read (`readers/kept_documents.py`).

Workers never call the model. One that lacks an answer gives up and returns its requests. The main process asks, stores
the answers and submits the file again. So waiting costs no worker and no parse time, and the key stays in one process.
"""

import hashlib
import os
from collections.abc import Iterator, Sequence
from concurrent.futures import Future
from contextlib import contextmanager
from dataclasses import dataclass, field, replace
from pathlib import Path
from typing import Any

from agendaparse.archive.query.withheld_papers import withheld_pages
from agendaparse.archive.storage.folder import ENCLOSED_FOLDER, Store
from agendaparse.archive.storage.manifest import Catalogue
from agendaparse.batch.jobs import ANSWERS_FOLDER, AnswersNeeded, Waiting
from agendaparse.matching.exempt.withholding import FilePage
from agendaparse.model_reader.asking import Asker, Unanswered, Usage
from agendaparse.model_reader.reader import ModelReader
from agendaparse.model_reader.requests import HASH_CHARS, Request
from agendaparse.model_reader.settings import ModelSettings, Selection, answers_folder
from agendaparse.model_reader.store import AnswerStore, Files, LocalFiles

WAITING_PER_REQUEST = 4  # files that may wait for answers, for each concurrent request

_POSTPONED = Unanswered("model-unanswered", "The run ended before the model was asked. Run the command again.")

Settled = dict[str, Unanswered | None]
"""For each key that this run has asked, why it has no answer; None if it has one."""


@dataclass(frozen=True, slots=True)
class ArchiveFiles:
    """The folder of answers in an archive."""

    store: Store

    def path(self, name: str) -> str:
        """The path of a file."""
        return self.store.path(f"{ANSWERS_FOLDER}/{name}")

    def read(self, name: str) -> bytes:
        """Return a file's content."""
        return self.store.read(f"{ANSWERS_FOLDER}/{name}")

    def write(self, name: str, data: bytes) -> None:
        """Write a file atomically."""
        self.store.write(f"{ANSWERS_FOLDER}/{name}", data, flush=True)

    def names(self, prefix: str) -> list[str]:
        """The names of the files that start with a prefix."""
        if self.store.local is not None:  # much faster than a listing with details
            return LocalFiles(self.store.local / ANSWERS_FOLDER).names(prefix)
        return [path.rpartition("/")[2] for path in self.store.filesystem.glob(f"{self.path(prefix)}*")]


@dataclass(frozen=True, slots=True)
class ModelSetup:
    """What a worker needs to use answers.

    Attributes:
        selection: Which papers are asked about.
        answers: The stored answers.
        digest: Identifies the options in `files.version`. It is empty if the run only reuses the archive's answers.
        settled: What has been asked for the file of this job. Each job has its own copy.
        may_ask: False in the first round, in which a file is stored without the answers that it lacks.
        withheld: The pages of this job that are not sent, perhaps for a reason in another file.
    """

    selection: Selection
    answers: AnswerStore
    digest: str
    settled: Settled = field(default_factory=dict)
    may_ask: bool = True
    withheld: frozenset[FilePage] = frozenset()

    @classmethod
    def of(cls, settings: ModelSettings, store: Store, own_folder: Path | None = None) -> ModelSetup:
        """Keep answers in the archive, and also in the user's folder if there is one."""
        folders: list[Files] = [ArchiveFiles(store)]
        if own_folder is not None:
            folders.insert(0, LocalFiles(own_folder))
        given = _given_answers(Path(folders[0].path("")), with_stored=settings.model is None and own_folder is not None)
        identity = repr((settings.selection, given))
        is_named = settings.model is not None or own_folder is not None
        digest = hashlib.sha256(identity.encode(errors="replace")).hexdigest()[:12] if is_named else ""
        return cls(settings.selection, AnswerStore(folders), digest)

    @property
    def is_complete(self) -> bool:
        """Whether every request for the file was answered. If not, the next run with the model parses it again."""
        return not any(self.settled.values())

    @property
    def reader(self) -> ModelReader:
        """The reader for `parse`. It raises `AnswersNeeded` instead of asking."""
        ask = self._ask if self.selection.name else None
        return ModelReader(self.selection, self.answers, ask, withheld=self.withheld)

    def for_paper(self, pack: str, linked: Catalogue) -> ModelSetup:
        """The setup for a paper in the second round. `linked` is the archive as the first round left it."""
        return replace(self, withheld=withheld_pages(linked, pack))

    def _ask(self, requests: Sequence[Request]) -> dict[str, Unanswered]:
        if new := [request for request in requests if request.key not in self.settled]:
            if self.may_ask:
                raise AnswersNeeded(new)
            self.settled.update((request.key, _POSTPONED) for request in new)
        return {request.key: reason for request in requests if (reason := self.settled[request.key])}


class WaitingFiles[T]:
    """The jobs that wait for answers, each with a value that the run keeps for it."""

    def __init__(self, asker: Asker, store: Store) -> None:
        """Start with none."""
        self._store = store
        self._asker = asker
        self._is_key_checked = False
        self._files: dict[str, tuple[Waiting, T, dict[str, Future[Unanswered | None]]]] = {}

    @property
    def is_full(self) -> bool:
        """Whether enough files wait to keep the model busy."""
        return len(self._files) >= WAITING_PER_REQUEST * self._asker.concurrency

    def __len__(self) -> int:
        """Count the files."""
        return len(self._files)

    def check_key(self) -> None:
        """Raise a `ModelError` if the server refuses the key. It is asked only the first time."""
        if not self._is_key_checked:
            self._is_key_checked = True
            self._asker.check_key()

    def futures(self) -> list[Future[Unanswered | None]]:
        """The requests that are not finished."""
        return [future for *_, asked in self._files.values() for future in asked.values() if not future.done()]

    def add(self, waiting: Waiting, value: T) -> None:
        """Send the requests of a job."""
        self._note_enclosed_files(waiting)
        futures = {request.key: self._asker.submit(request) for request in waiting.requests}
        self._files[waiting.job.id] = waiting, value, futures

    def _note_enclosed_files(self, waiting: Waiting) -> None:
        """Record which files inside an e-mail were asked about, so that their requests are removed with it."""
        pack = waiting.job.pack or waiting.job.id
        for enclosed in {request.key[:HASH_CHARS] for request in waiting.requests} - {pack[:HASH_CHARS]}:
            self._store.write(f"{ENCLOSED_FOLDER}/{pack}-{enclosed}", b"asked", flush=True)

    def take_ready(self) -> Iterator[tuple[Waiting, T]]:
        """Remove and yield each job whose requests are finished, with the setup for its next parse.

        Raises:
            ModelError: The server refuses every request.
        """
        for waiting, value, asked in list(self._files.values()):
            finished = {key: future.result() for key, future in asked.items() if future.done()}
            if len(finished) == len(asked):
                del self._files[waiting.job.id]
                yield (
                    replace(waiting, model=replace(waiting.model, settled={**waiting.model.settled, **finished})),
                    value,
                )


@contextmanager
def model_of_run(
    settings: ModelSettings | None, store: Store, answers: str | os.PathLike[str] | None
) -> Iterator[tuple[ModelSetup, WaitingFiles[Any] | None, Usage | None]]:
    """Yield the workers' setup and, if a model is named, the queue of waiting files and the counts of its requests."""
    setup = ModelSetup.of(settings or ModelSettings(), store, None if answers is None else answers_folder(answers))
    if settings is None or settings.model is None:
        yield setup, None, None
        return
    with Asker(settings, setup.answers) as asker:
        yield setup, WaitingFiles(asker, store), asker.usage


def _given_answers(folder: Path, *, with_stored: bool) -> list[tuple[str, int]]:
    """The answers that the user has put in a folder, so that files are parsed again when these change."""
    edited = {path.name.partition(".")[0]: path.stat().st_mtime_ns for path in folder.glob("*.answer.json")}
    stored = folder.glob("*.stored.json") if with_stored else ()
    return sorted(({path.name.partition(".")[0]: 0 for path in stored} | edited).items())
