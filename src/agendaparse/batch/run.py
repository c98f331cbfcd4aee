"""The main loop of a run: submit jobs, retry killed files, commit chunks and handle interruption."""

from __future__ import annotations

import signal
import threading
from collections.abc import Iterable, Iterator, Mapping, Sequence
from concurrent.futures import FIRST_COMPLETED, CancelledError, Future, wait
from contextlib import contextmanager
from dataclasses import dataclass, field, replace
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import TYPE_CHECKING, Any

from agendaparse.archive.councillors.listing import CouncillorList, store_list
from agendaparse.archive.councillors.reading import ReadList
from agendaparse.archive.councillors.unmatched import unmatched_councillors
from agendaparse.archive.inputs.sources import FoundFile
from agendaparse.archive.linking.files import (
    count_councils,
    count_replaced,
    count_without_council,
    files_in_conflict,
    meetings_not_held,
    rows_in,
)
from agendaparse.archive.linking.state import protect_names
from agendaparse.archive.lost_manifests import restore_manifests
from agendaparse.archive.storage.corrections import papers_with_corrections, update_corrections
from agendaparse.archive.storage.folder import manifest_name, removed_name, removed_packs, staged_name
from agendaparse.archive.storage.lock import locked
from agendaparse.archive.storage.manifest import (
    Catalogue,
    begin_run,
    changed_since_last_run,
    delete_stale_records,
    delete_unread,
    end_run,
    load_catalogue,
    new_chunk,
    sweep,
)
from agendaparse.archive.storage.profiles import store_profile, stored_profiles
from agendaparse.archive.storage.recovery import complete_records
from agendaparse.archive.syncing import delete_repeats
from agendaparse.archive.writing.locations import update_locations
from agendaparse.archive.writing.writer import remove_files, set_council
from agendaparse.batch.displays import summary_view
from agendaparse.batch.engines import Engine
from agendaparse.batch.jobs import MODELLED, PROFILED, Job, Outcome, Setup, Waiting, mark_in
from agendaparse.batch.locations import MissingPapers, archived_files
from agendaparse.batch.lost_results import LostResults
from agendaparse.batch.passwords import remove_passwords
from agendaparse.batch.plan import KnownFiles, Planner, corrected_papers
from agendaparse.batch.progress import Progress
from agendaparse.batch.removal import unfinished_removals
from agendaparse.batch.repair import Repair, broken_parts
from agendaparse.batch.supervisor import Killed, latest_heartbeats
from agendaparse.batch.unfinished import count_unfinished
from agendaparse.batch.work import commit, link, process, read_staged, write
from agendaparse.display.view import DisplayPart
from agendaparse.errors import SourceError
from agendaparse.models.displayed import Displayed
from agendaparse.pipeline.checks.profile_entries import UnmatchedEntries

if TYPE_CHECKING:
    from agendaparse.batch.model import ModelSetup, WaitingFiles
    from agendaparse.model_reader.asking import Usage
    from agendaparse.profiles import Profile

FILES_PER_CHUNK = 64
"""Default number of files that are committed together."""

_JOBS_PER_WORKER = 3  # submitted ahead, so that no worker waits
_FILES_BEFORE_CHECK = 5  # that lack answers, before the key is checked; with fewer, their requests soon show it
_POLL_SECONDS = 0.25  # between checks for an interruption


@dataclass(slots=True)
class Summary(Displayed):
    """The counts for a finished run.

    Attributes:
        parsed: Files parsed.
        duplicates: Files with the content of another.
        failed: Reason → number of files.
        left: Kind → number of files that are not papers.
        pictured: Papers with scanned pages that were not read, for lack of OCR.
        skipped: Files that were already up to date.
        pages: Pages of the files parsed.
        links: Links in the archive.
        interrupted: Whether the run was stopped early.
        empty: Sources that do not exist, or in which nothing could be read.
        upgraded: How many of the parsed files replace the result of an older parser.
        reassigned: How many of the skipped files were given the council that the user named.
        needs_review: How many of the parsed files need review.
        corrections_missing: Files that keep the result of an earlier release, which applied corrections to them but
            did not store these. They are parsed again when a run is given the corrections.
        kept_for: "a profile" or "OCR" → number of outdated files that keep their result, because the run lacks that.
        removed: Locations of the papers that were not added, because they had been removed.
        model: The requests and tokens, if the run named a model.
        without_council: How many of the archive's agendas, minutes, reports and appendices have no council.
        unmatched_entries: The entries of the profile that match nothing in the files parsed. It is empty if files were
            skipped or the run was interrupted, because the entries may match in the others.
        moved: Files that are no longer where they were read, and that the run found elsewhere.
        conflicts: Names of the archive's files whose editions of a paper differ, where nothing says which is current.
        not_held: How many of the archive's meetings were cancelled or moved.
        councils: How many councils the archive has papers of.
        gone: Locations of the papers that are no longer in the folders that the run was given. The archive keeps them.
        partly_removed: Locations of the papers whose removal was interrupted, and must be repeated.
        partly_read: How many of the archive's files lack pages or pictures, because time ran out during OCR.
        failed_earlier: How many of the archive's files failed in an earlier run, and were not tried in this one.
        corrections_unplaced: How many of the archive's corrections are not applied, because their record was not found.
        replaced: How many of the archive's files have a paper that is left out for another edition, which differs.
        corrections_hidden: Names of the archive's files that lack a correction of the edition that they replaced.
        repaired: The missing or damaged table files and manifests that were rebuilt, as paths in the archive.
        model_rejected: How many of the parsed papers have only the rules' items, because a model's were rejected.
        unmatched_councillors: Sentences on who is only in the papers, or only on the archive's list of councillors.
        councillor_columns: Sentences on which columns of this run's list were read as what, and which were ignored.
    """

    parsed: int = 0
    duplicates: int = 0
    failed: dict[str, int] = field(default_factory=dict)
    left: dict[str, int] = field(default_factory=dict)
    pictured: int = 0
    skipped: int = 0
    pages: int = 0
    links: int = 0
    interrupted: bool = False
    empty: tuple[str, ...] = ()
    upgraded: int = 0
    reassigned: int = 0
    needs_review: int = 0
    corrections_missing: int = 0
    kept_for: dict[str, int] = field(default_factory=dict)
    removed: tuple[str, ...] = ()
    model: Usage | None = None
    without_council: int = 0
    unmatched_entries: tuple[str, ...] = ()
    moved: int = 0
    conflicts: tuple[str, ...] = ()
    not_held: int = 0
    councils: int = 0
    gone: tuple[str, ...] = ()
    partly_removed: tuple[str, ...] = ()
    partly_read: int = 0
    failed_earlier: int = 0
    corrections_unplaced: int = 0
    replaced: int = 0
    corrections_hidden: tuple[str, ...] = ()
    repaired: tuple[str, ...] = ()
    model_rejected: int = 0
    unmatched_councillors: tuple[str, ...] = ()
    councillor_columns: tuple[str, ...] = ()

    def _view(self) -> DisplayPart:
        return summary_view(self)

    def count(self, outcome: Outcome) -> None:
        """Count the final outcome of a file."""
        if outcome.status == "parsed":
            self.parsed += 1
            self.pages += outcome.pages or 0
            self.pictured += outcome.pictured
            self.model_rejected += outcome.model_rejected
            if outcome.needs_review:
                self.needs_review += 1
        elif outcome.status == "duplicate":
            self.duplicates += 1
        elif outcome.left and outcome.form:
            self.left[outcome.form] = self.left.get(outcome.form, 0) + 1
        elif outcome.status == "failed":
            reason = outcome.reason or "defect"
            self.failed[reason] = self.failed.get(reason, 0) + 1


@dataclass(slots=True, eq=False)
class _Chunk:
    """Files that will be committed together.

    Attributes:
        replaces: The stored chunk that they were in, if they are being parsed again.
        expected: Number of files still to be planned for it; None while that is unknown.
        pending: Number of jobs that are planned but not finished.
        outcomes: The finished files.
    """

    replaces: str | None = None
    expected: int | None = None
    pending: int = 0
    outcomes: list[Outcome] = field(default_factory=list)


class BatchRun:
    """One batch run. Call `execute` once."""

    def __init__(
        self,
        setup: Setup,
        engine: Engine,
        progress: Progress,
        *,
        chunk: int = FILES_PER_CHUNK,
        waiting: WaitingFiles[Any] | None = None,
        sources: Sequence[str] = (),
        councillors: ReadList | None = None,
    ) -> None:
        """Prepare a run that commits `chunk` files at a time. `waiting` gets the answers that files need.

        The summary names the papers that have gone from the folders among the `sources`.
        """
        self._missing = MissingPapers(sources)
        self._councillors = councillors.councils if councillors else {}
        self._list_columns = councillors.columns if councillors else ()
        self._model_queue = waiting
        self._waiting: WaitingFiles[Any] | None = None  # the same, while the model may be asked
        self._unasked: dict[str, Outcome] = {}  # file id → its outcome in the first round, if that lacks answers
        self._linked: Catalogue | None = None  # the archive after the first round, once there is a second
        self._setup = setup
        self._engine = engine
        self._progress = progress
        self._size = chunk
        self._summary = Summary()
        self._unmatched = UnmatchedEntries()
        self._known = KnownFiles(setup.version)
        self._lost = LostResults(setup.store)
        self._profiles: dict[str, Profile] = {}
        self._failed: set[str] = set()
        self._saved_anew: dict[str | None, str] = {}  # hash → location
        self._stop = threading.Event()
        self._jobs: dict[Future[Outcome | Waiting], tuple[Job, _Chunk]] = {}
        self._commits: dict[Future[list[str]], list[Outcome]] = {}
        self._current = _Chunk()
        self._full: list[_Chunk] = []
        self._replacements: dict[str, _Chunk] = {}
        self._retries: list[tuple[Job, _Chunk]] = []

    def execute(
        self, found: Iterable[FoundFile], *, redo: bool = False, retry: bool = False, reset_corrections: bool = False,
        restore_removed: bool = False,
    ) -> Summary:  # fmt: skip
        """Parse the files that are new, changed or outdated.

        Args:
            found: The input files.
            redo: Parse every file again.
            retry: Also parse the files that failed or were only partly read before.
            reset_corrections: Remove the corrections of earlier runs.
            restore_removed: Add the removed papers among the files again.

        Raises:
            SourceError: The archive cannot be written, or has lost a result whose paper is not among the files.
            UsageError: Another run is writing to it.
        """
        store = self._setup.store
        with locked(store) as token, _handle_interrupts(self), self._folder_of_documents() as documents:
            self._setup = replace(self._setup, run=token, documents=documents)
            found = list(found) if self._councillors else found  # a list may be only for these papers
            found = self._repair(found, may_drop=redo)
            catalogue = remove_passwords(delete_repeats(store, token), token)
            begin_run(store)
            if store.local is not None:  # without a lock, another run could still be writing
                sweep(store, catalogue, keep_file_lists=True)
            marks = self._store_corrections(catalogue, reset=reset_corrections)
            if self._setup.profile:
                store_profile(store, self._setup.profile)
            self._profiles = stored_profiles(store)
            self._known = self._known_files(catalogue, marks, redo=redo, retry=retry)
            staged = {} if redo or retry else read_staged(store)
            self._setup = replace(self._setup, removed=frozenset(removed_packs(store)), restore_removed=restore_removed)
            plan = Planner(
                self._known, staged, self._engine.submit, 2 * self._engine.width, self._setup.budget.seconds,
                self._setup.removed, (lambda pack: store.remove(removed_name(pack))) if restore_removed else None,
            )  # fmt: skip
            self._run_round(plan(self._reporting_skipped(self._missing.watch(found), plan)))
            self._reassign(plan)
            self._ask_model(marks)
            self._summary.skipped = plan.skipped
            self._summary.corrections_missing = plan.kept_for.pop("corrections", 0)
            self._summary.kept_for = dict(plan.kept_for)
            self._leave_out_copies(plan)
            self._summary.removed = tuple(plan.left_out)
            self._progress.skipped = plan.skipped
            self._update_stored_files(plan)
            if not self._stop.is_set():
                if "" in self._councillors:
                    self._engine.submit(link, self._setup).result()  # this decides the councils of the papers
                    store_list(self._councillors[""], store, {file.source for file in found}, self._setup.council)
                elif self._councillors:
                    CouncillorList(self._councillors).save(store)
                self._summary.links = self._engine.submit(link, self._setup).result()
                self._summarise_archive(load_catalogue(store))
                self._summary.unmatched_entries = (
                    self._unmatched.entries if self._setup.profile and not plan.skipped else ()
                )
                delete_unread(catalogue)
                end_run(store)
            self._summary.interrupted = self._stop.is_set()
            still_lost = self._lost.remaining()
        if still_lost and not self._summary.interrupted:
            self._lost.report(still_lost, self._progress.note)
        return self._summary

    @contextmanager
    def _folder_of_documents(self) -> Iterator[Path | None]:
        """A private folder for a run that may parse its files again. Workers elsewhere could not share it."""
        if self._model_queue is None or not self._engine.is_local:
            yield None
            return
        with TemporaryDirectory(prefix="agendaparse-", ignore_cleanup_errors=True) as folder:
            yield Path(folder)

    def _known_files(
        self, catalogue: Catalogue, marks: Mapping[str, str], *, redo: bool = False, retry: bool = False
    ) -> KnownFiles:
        return KnownFiles(
            self._setup.version, redo=redo, retry=retry, marks=marks, council=self._setup.council,
            model=self._setup.model.digest if self._setup.model else "", lost=self._lost.names,
            profiles=self._profiles,
        ).load(catalogue)  # fmt: skip

    def _run_round(self, planned: Iterator[Job | Outcome]) -> None:
        """Run some jobs, retry those that were killed, and commit the results."""
        try:
            self._run_jobs(planned)
            while self._retries and not self._stop.is_set():
                self._retry_killed()
                self._run_jobs(iter(()))  # those that now wait for answers
        finally:
            self._finish()

    def _ask_model(self, marks: Mapping[str, str]) -> None:
        """Parse again the files that lack answers. Only the links show which of them another file closes."""
        if self._unasked and not self._stop.is_set():
            self._engine.submit(link, self._setup).result()
            self._linked = load_catalogue(self._setup.store)
            self._known = self._known_files(self._linked, marks)
            self._waiting = self._model_queue
            self._progress.asking(len(self._unasked))
            self._run_round(iter([outcome.job for outcome in self._unasked.values()]))
        for outcome in self._unasked.values():  # after an interruption, these keep the result of the first round
            self._summary.count(outcome)

    def _repair(self, found: Iterable[FoundFile], *, may_drop: bool) -> Iterable[FoundFile]:
        """Restore what is missing or damaged. Return the input files, since a repair uses up their iterator."""
        store = self._setup.store
        has_changed = changed_since_last_run(store)
        protect_names(store)
        restored = restore_manifests(store, may_guess=may_drop)
        catalogue = load_catalogue(store)
        broken = broken_parts(catalogue)
        parts = (name for chunk, names in broken.items() if chunk not in restored for name in names)
        self._summary.repaired = (*map(manifest_name, restored), *parts)
        if self._summary.repaired:
            self._progress.note(f"{self._summary.repaired[0]} is missing or damaged. Rebuilding the tables.")
        if broken:
            found = list(found)
            for warning in Repair(self._setup, catalogue, broken, found).carry_out(self._size, may_drop=may_drop):
                self._progress.note(warning)
            catalogue = load_catalogue(store)
        self._lost.find(catalogue, has_changed)
        complete_records(catalogue, has_changed)
        delete_stale_records(catalogue)
        return found

    def _reporting_skipped(self, found: Iterable[FoundFile], plan: Planner) -> Iterator[FoundFile]:
        """Pass files to the planner, and count those that it skips as progress."""
        for file in found:
            yield file
            self._progress.skipped = plan.skipped

    def _summarise_archive(self, catalogue: Catalogue) -> None:
        """Fill in the parts of the summary that are about the whole archive."""
        summary = self._summary
        summary.without_council = count_without_council(catalogue)
        summary.partly_read, summary.failed_earlier = count_unfinished(catalogue, self._failed)
        if self._setup.corrections:
            codes = (row["code"] for row in rows_in(catalogue, "diagnostics", "code"))
            summary.corrections_unplaced = sum(code == "correction-unplaced" for code in codes)
        summary.councils = count_councils(catalogue)
        summary.conflicts, summary.corrections_hidden = files_in_conflict(catalogue)
        summary.replaced = count_replaced(catalogue)
        summary.councillor_columns = self._list_columns
        summary.unmatched_councillors = unmatched_councillors(catalogue)
        summary.not_held = meetings_not_held(catalogue)
        summary.gone = self._missing.of(catalogue)
        summary.partly_removed = tuple(sorted({file.source for file in unfinished_removals(catalogue.store)}))

    def _leave_out_copies(self, plan: Planner) -> None:
        """Add the removed papers that were saved anew to the plan, with the files that it took for their duplicates."""
        if self._saved_anew:
            files = archived_files(load_catalogue(self._setup.store))
            copies = [file for file in files if file.pack in self._saved_anew and file.status == "duplicate"]
            plan.left_out += [*self._saved_anew.values(), *(file.source for file in copies)]
            plan.superseded += [file.id for file in copies]
            self._summary.duplicates = max(0, self._summary.duplicates - len(copies))

    def _reassign(self, plan: Planner) -> None:
        """Give the user's council to the stored files that need it, on which their links depend."""
        if plan.reassigned and not self._stop.is_set():
            self._engine.submit(write, self._setup, set_council, plan.reassigned, self._setup.council).result()
            self._summary.reassigned = len(plan.reassigned)

    def _update_stored_files(self, plan: Planner) -> None:
        """Make the other changes to `files` that need no parse."""
        if plan.superseded and not self._stop.is_set():
            self._engine.submit(write, self._setup, remove_files, plan.superseded).result()
        if (plan.moved or plan.restored) and not self._stop.is_set():
            self._engine.submit(write, self._setup, update_locations, plan.moved, plan.restored).result()
            self._summary.moved = len(plan.moved)

    def _store_corrections(self, catalogue: Catalogue, *, reset: bool) -> dict[str, str]:
        """Add this run's corrections to the archive's, use them all, and return their marks by paper."""
        store = self._setup.store
        removed = {*papers_with_corrections(store), *corrected_papers(catalogue)} if reset else ()
        stored = update_corrections(store, self._setup.corrections, removed)
        self._setup = replace(self._setup, corrections={pack: saved for pack, saved in stored.items() if saved.changes})
        return {pack: saved.mark if saved.changes else "" for pack, saved in stored.items()}

    def _run_jobs(self, planned: Iterator[Job | Outcome]) -> None:
        """Keep the engine busy until all planned jobs are finished."""
        more = True
        while (more or self._jobs or self._waiting) and not self._stop.is_set():
            while more and self._has_room() and not self._stop.is_set():
                item = next(planned, None)
                if item is None:
                    more = False
                else:
                    self._start(item)
            self._collect()
            if self._model_queue is not None and self._linked is None and len(self._unasked) >= _FILES_BEFORE_CHECK:
                self._model_queue.check_key()
            if self._waiting:
                for waiting, chunk in self._waiting.take_ready():
                    setup = replace(self._setup_for(waiting.job), model=waiting.model)
                    self._jobs[self._engine.submit(process, waiting.job, setup, waiting.attempt)] = (waiting.job, chunk)

    def _setup_for(self, job: Job) -> Setup:
        setup = replace(self._setup, may_stop_ocr=job.id not in self._known.whole, model=self._model_for(job))
        if job.id in self._known.parsed:  # a second download that the user kept
            setup = replace(setup, removed=frozenset())
        digest = self._known.earlier_profile(job)
        if digest not in self._profiles:
            return setup
        return replace(setup, profile=self._profiles[digest], version=f"{setup.version}{PROFILED}{digest}")

    def _model_for(self, job: Job) -> ModelSetup | None:
        model = self._setup.model
        if model is None:
            return None
        if self._linked is None:
            return replace(model, may_ask=False, settled={})
        return model.for_paper(job.pack or "", self._linked)

    def _show_ocr(self, jobs: Iterable[Job]) -> None:
        sources = {job.id: job.source for job in jobs}
        heartbeats = (heartbeat for heartbeat in latest_heartbeats() if heartbeat.file in sources)
        self._progress.show_ocr({sources[heartbeat.file]: heartbeat.progress for heartbeat in heartbeats})

    def _has_room(self) -> bool:
        is_model_busy = self._waiting is not None and self._waiting.is_full
        return len(self._jobs) < _JOBS_PER_WORKER * self._engine.width and not is_model_busy

    def _start(self, item: Job | Outcome) -> None:
        job = item if isinstance(item, Job) else item.job
        chunk = self._chunk_of(job)
        chunk.pending += 1
        if job.found_at and self._progress.total and job.id not in self._unasked:
            self._progress.total += 1  # it was counted once already, as a duplicate
        if isinstance(item, Job):
            self._jobs[self._engine.submit(process, item, self._setup_for(item))] = (item, chunk)
        else:
            self._record(item, chunk)

    def _chunk_of(self, job: Job) -> _Chunk:
        old = self._known.outdated.pop(job.id, None)
        if old is not None:
            chunk = self._replacements.setdefault(old, _Chunk(old, self._known.outdated_in[old]))
            assert chunk.expected is not None
            chunk.expected -= 1
            return chunk
        if len(self._current.outcomes) + self._current.pending >= self._size:
            full, self._current = self._current, _Chunk()
            full.expected = 0
            self._full.append(full)
            self._commit_when_done(full)
        return self._current

    def _collect(self) -> None:
        """Wait briefly, then handle the jobs and commits that have finished."""
        running: list[Future[Any]] = [*self._jobs, *self._commits]
        if self._waiting:
            running += self._waiting.futures()
        done, _ = wait(running, timeout=_POLL_SECONDS, return_when=FIRST_COMPLETED)
        self._show_ocr(job for job, _ in self._jobs.values())
        for future in done:
            if future in self._commits:
                self._committed(future)
            elif future in self._jobs:
                job, chunk = self._jobs.pop(future)
                outcome = self._outcome(future, job)
                if outcome is not None:
                    self._record(outcome, chunk)

    def _outcome(self, future: Future[Outcome | Waiting], job: Job, attempt: int = 1) -> Outcome | Waiting | None:
        try:
            return future.result()
        except Killed, CancelledError:
            return None
        except SourceError:  # the archive cannot be written
            self._stop.set()
            raise
        except Exception as error:  # the engine gave up, for example because the job kept killing workers
            text = f"{type(error).__name__}: {error}"
            return Outcome(job, "failed", self._setup.version, "crashed", text, attempts=attempt)

    def _record(self, outcome: Outcome | Waiting, chunk: _Chunk) -> None:
        if isinstance(outcome, Waiting):
            if self._waiting is not None:
                self._waiting.add(outcome, chunk)
            return
        chunk.pending -= 1
        if outcome.retry:
            self._progress.retrying(outcome)
            if chunk.replaces is None:
                chunk = _Chunk(expected=0)
            chunk.pending += 1
            self._retries.append((outcome.job, chunk))
            return
        if self._lacks_answers(outcome):
            self._unasked[outcome.job.id] = outcome
        else:
            self._unasked.pop(outcome.job.id, None)
            self._summary.count(outcome)
        self._unmatched.add(outcome.unmatched)
        if outcome.status == "parsed":
            if outcome.job.id in self._known.from_older_parser:
                self._summary.upgraded += 1
        elif outcome.status == "failed":
            self._failed.add(outcome.job.id)
        self._progress.done(outcome)
        if outcome.status == "removed":
            self._saved_anew[outcome.job.pack] = outcome.job.source
        elif outcome.status == "failed" and outcome.job.id in self._known.parsed:
            self._setup.store.remove(staged_name(outcome.job.id))  # keep the earlier result
        else:
            chunk.outcomes.append(outcome)
        self._commit_when_done(chunk)

    def _lacks_answers(self, outcome: Outcome) -> bool:
        """Whether the first round has left a file for the second."""
        if self._model_queue is None or self._linked is not None:
            return False
        return outcome.status == "parsed" and not mark_in(outcome.version, MODELLED)

    def _commit_when_done(self, chunk: _Chunk) -> None:
        if chunk.expected == 0 and not chunk.pending and chunk.outcomes:
            outcomes, chunk.outcomes = chunk.outcomes, []
            if chunk in self._full:
                self._full.remove(chunk)
            replaces = (chunk.replaces,) if chunk.replaces else ()
            future = self._engine.submit(commit, self._setup, new_chunk(), outcomes, replaces)
            self._commits[future] = outcomes

    def _committed(self, future: Future[list[str]]) -> None:
        outcomes = self._commits.pop(future)
        lost = set(future.result())
        for outcome in outcomes:
            if outcome.job.id in lost:
                self._progress.note(
                    f"{outcome.job.source}: its stored JSON is damaged; the next run will parse it again."
                )

    def _retry_killed(self) -> None:
        """Retry the files whose process was killed, one at a time and with nothing else running."""
        retries, self._retries = self._retries, []
        retried = _Chunk()
        for job, chunk in retries:
            if self._stop.is_set():
                return
            while self._commits:
                self._collect()
            future = self._engine.submit(process, job, self._setup_for(job), 2)
            while not future.done() and not self._stop.is_set():
                wait([future], timeout=_POLL_SECONDS)
                self._show_ocr([job])
            if self._stop.is_set():
                self._jobs[future] = (job, retried)
                return
            outcome = self._outcome(future, job, 2)
            if outcome is None:
                continue
            if chunk.replaces is None:
                chunk = retried
                chunk.pending += 1
            self._record(outcome, chunk)
        retried.expected = 0
        self._commit_when_done(retried)

    def _finish(self) -> None:
        """Abandon any running jobs, and commit all finished files."""
        self._waiting = None
        while self._jobs:
            for future in list(self._jobs):
                if future.cancel():  # with some engines, `wait` never reports a cancelled future
                    del self._jobs[future]
            self._engine.interrupt()
            self._collect()
        for chunk in [self._current, *self._full, *self._replacements.values()]:
            chunk.expected = 0
            chunk.pending = 0
            self._commit_when_done(chunk)
        while self._commits:
            self._collect()
        self._current = _Chunk()
        self._replacements = {}


@contextmanager
def _handle_interrupts(run: BatchRun) -> Iterator[None]:
    """Stop the run cleanly on the first Ctrl-C or SIGTERM, and immediately on the second."""

    def on_signal(number: int, frame: object) -> None:
        if run._stop.is_set():
            raise KeyboardInterrupt
        run._progress.note("Stopping. Finished files are kept. Press Ctrl-C again to stop immediately.")
        run._stop.set()

    if threading.current_thread() is not threading.main_thread():
        yield
        return
    signals = (signal.SIGINT, signal.SIGTERM)
    before = [signal.signal(number, on_signal) for number in signals]
    try:
        yield
    finally:
        for number, handler in zip(signals, before, strict=True):
            signal.signal(number, handler)
