"""The functions that workers run, on every engine: hash, parse, commit and link."""

import logging
import shutil
import sys
import time
from collections.abc import Callable
from dataclasses import replace
from functools import partial
from pkgutil import resolve_name

from agendaparse.archive.identities import aliases_of
from agendaparse.archive.inputs.source_url import with_url
from agendaparse.archive.inputs.sources import FoundFile, digest, fetch
from agendaparse.archive.linking.links import update_links
from agendaparse.archive.linking.state import LinkState
from agendaparse.archive.storage.compression import compress
from agendaparse.archive.storage.folder import Store, json_name, mark_removed, removed_name, staged_name
from agendaparse.archive.storage.manifest import load_catalogue
from agendaparse.archive.writing.writer import write_chunk
from agendaparse.batch.jobs import AnswersNeeded, FileLimits, Job, Outcome, Setup, Waiting, file_id
from agendaparse.batch.ocr_budget import OcrBudget
from agendaparse.batch.supervisor import Killed, Supervisor, thread_supervisor
from agendaparse.errors import AgendaParseError, NotAPdfError, SourceError, failure_reason
from agendaparse.matching.copies.files import print_hash
from agendaparse.models import AgendaPack
from agendaparse.pipeline.checks.profile_entries import unmatched_in
from agendaparse.readers import FORMS
from agendaparse.readers.kept_documents import keeping_documents
from agendaparse.runtime.ocr_monitor import OUT_OF_TIME, monitoring_ocr
from agendaparse.tabular.collect import Row

logger = logging.getLogger(__name__)


_REMEDIES = {
    "timeout": "Run again with --retry-failed and a longer --timeout.",
    "memory": "Run again with --retry-failed and more --memory.",
    "crashed": "This is a bug in agendaparse. Please report it, with the file and the version.",
    "defect": "This is a bug in agendaparse. Please report it, with the file and the version.",
}
_FORMAT_BY_MEDIA_TYPE = {media_type: form for form, media_type in FORMS.items()}
_ALWAYS_PRELOADED = ("agendaparse.batch.arrow_setup", "agendaparse.batch.work")
_PRELOADED_MODULES = {
    "agendaparse.api:parse": (
        "agendaparse.api",
        "agendaparse.readers.pdf",
        "agendaparse.extractors.minutes.label",
        "agendaparse.extractors.minutes.records",
        "agendaparse.extractors.reports.label",
        "agendaparse.extractors.reports.records.build",
    )
}
_UNBOUNDED = FileLimits(seconds=86_400.0, memory_mb=1 << 20)


def process(job: Job, setup: Setup, attempt: int = 1) -> Outcome | Waiting:
    """Parse a file in the supervised child process. The outcome is in the staging folder before this returns.

    Args:
        job: The file.
        setup: The run's settings.
        attempt: 1, or 2 for the retry.

    Raises:
        Killed: The run was interrupted.
        SourceError: The archive could not be written.
    """
    try:
        return _supervisor(setup).call(parse_job, job, setup, attempt, budget=setup.budget)
    except Killed as kill:
        if kill.reason == "interrupted":
            raise
        outcome = Outcome(
            job, "failed", setup.version, kill.reason, kill.message, _REMEDIES[kill.reason],
            attempts=attempt, seconds=round(kill.seconds, 3), peak_mb=kill.peak_mb,
        )  # fmt: skip
        setup.store.write(staged_name(job.id), outcome.to_json())
        return outcome


def parse_job(job: Job, setup: Setup, attempt: int = 1) -> Outcome | Waiting:
    """Parse a file in the current process, and write its JSON and outcome to the archive."""
    started = time.monotonic()
    documents = setup.documents / job.id if setup.documents else None
    try:
        corrected = {"corrections": setup.corrections} if job.pack in setup.corrections else {}
        profiled = {"profile": setup.profile} if setup.profile else {}
        modelled = {"model": setup.model.reader} if setup.model else {}
        file, url = fetch(job.url or job.found_at or job.source, job.name, setup.budget.seconds)
        budget = OcrBudget(job.id, setup.budget, started, may_stop=setup.may_stop_ocr, is_retry=attempt > 1)
        with monitoring_ocr(budget), keeping_documents(documents):
            pack = resolve_name(setup.parser)(file, ocr=setup.ocr, **corrected, **profiled, **modelled)
        if _stays_removed(pack, setup):
            return Outcome(job, "removed")
        pack = with_url(pack, job.source, url)
        data = compress(pack.to_json())
    except AnswersNeeded as needed:
        assert setup.model is not None
        return Waiting(job, needed.args[0], setup.model, attempt)
    except Exception as error:
        outcome = _failed(job, setup, error)
    else:
        sha = pack.source.sha256  # the file may have changed since it was found
        job = job if sha == job.pack else _with_hash(job, sha)
        version = setup.version_for(sha if corrected else None)
        name = json_name(sha, version)
        fuller = _fuller_result(setup.store, name, pack)
        if fuller is None:
            setup.store.write(name, data)
        outcome = parsed_outcome(job, setup, version, fuller or pack)
    if documents and setup.model and (setup.model.may_ask or setup.model.is_complete):  # it is not parsed again
        shutil.rmtree(documents, ignore_errors=True)
    outcome = replace(outcome, attempts=attempt, seconds=round(time.monotonic() - started, 3), peak_mb=_peak_mb())
    setup.store.write(staged_name(job.id), outcome.to_json())
    return outcome


def _stays_removed(pack: AgendaPack, setup: Setup) -> bool:
    """Whether a file is a removed paper that was saved anew. Its bytes are then noted, to save the next run a parse."""
    digest = print_hash(pack) if setup.removed else None
    if digest is None or digest not in setup.removed:
        return False
    if setup.restore_removed:
        setup.store.remove(removed_name(digest))
        return False
    mark_removed(setup.store, pack.source.sha256)
    return True


def commit(setup: Setup, chunk: str, outcomes: list[Outcome], replaces: tuple[str, ...] = ()) -> list[str]:
    """Write finished files as a chunk, in the child process, and clear them from the staging folder.

    Returns:
        The ids of files whose JSON is damaged. They must be parsed again.
    """
    rows: list[Row] = []
    for outcome in sorted(outcomes, key=lambda outcome: outcome.job.source):  # not in the order that workers finished
        row = outcome.row()
        if outcome.status == "parsed" and outcome.job.pack and outcome.version:
            row["json"] = json_name(outcome.job.pack, outcome.version)
            row["council"] = setup.council
        rows.append(row)
    lost = write(setup, write_chunk, chunk, rows, replaces)
    for outcome in outcomes:
        setup.store.remove(staged_name(outcome.job.id))
    return lost


def link(setup: Setup) -> int:
    """Update the links between documents in the child process, which is not started if they are up to date."""
    aliases = aliases_of(setup.council, setup.profile.people) if setup.profile else None
    catalogue = load_catalogue(setup.store)
    state = LinkState.load(setup.store)
    if state.updated(catalogue.chunks_with("files"), aliases, setup.council) == state:
        return catalogue.rows("links")
    return write(setup, partial(update_links, aliases=aliases, council=setup.council))


def hash_files(found: list[FoundFile], seconds: float) -> list[str | SourceError]:
    """Return the hash of each file, or the error if it cannot be read. `seconds` limits each download."""
    results: list[str | SourceError] = []
    for file in found:
        try:
            results.append(digest(file, seconds))
        except SourceError as error:
            results.append(error)
    return results


def read_staged(store: Store) -> dict[str, Outcome]:
    """Read the outcomes that an interrupted run left, by file id."""
    outcomes: dict[str, Outcome] = {}
    for name in store.names("staging"):
        try:
            outcome = Outcome.from_json(store.read(name))
        except OSError, ValueError:
            store.remove(name)
        else:
            outcomes[outcome.job.id] = outcome
    return outcomes


def unreadable_outcome(found: FoundFile, error: SourceError | None = None) -> Outcome:
    """Return the outcome for a file that cannot be read or is not a paper, and so never reaches a worker."""
    job = Job(file_id(found.source, None), found.source, found.name, None, found.size, found.modified)
    if found.kind is not None:
        remedy = "If it is a paper, give its own path as a source."
        return Outcome(
            job, "failed", reason=found.reason, message=found.message, remedy=remedy, form=found.kind, left=True
        )
    if error is not None:
        return Outcome(job, "failed", reason=failure_reason(error), message=str(error), remedy=error.remedy)
    remedy = found.remedy or "Check that the file exists and opens. If it does, unpack or copy it and run again."
    return Outcome(job, "failed", reason=found.reason, message=found.message, remedy=remedy)


def write[T](setup: Setup, function: Callable[..., T], *args: object) -> T:
    """Call `function(store, *args, run)` in the child. Ctrl-C lets it finish, so that finished files are kept."""
    return _supervisor(setup).call(function, setup.store, *args, setup.run, budget=_UNBOUNDED, interruptible=False)


def _supervisor(setup: Setup) -> Supervisor:
    return thread_supervisor((*_ALWAYS_PRELOADED, *_PRELOADED_MODULES.get(setup.parser, ())))


def _fuller_result(store: Store, name: str, pack: AgendaPack) -> AgendaPack | None:
    """The result that is stored under a name, if OCR got further in it than in a new one."""
    if not _unread_images(pack) or not store.exists(name):
        return None
    try:
        stored = store.read_pack(name)
    except OSError, ValueError:
        return None
    return stored if _unread_images(stored) < _unread_images(pack) else None


def _unread_images(pack: AgendaPack) -> int:
    return sum(diagnostic.counts["unread"] for diagnostic in pack.diagnostics if diagnostic.code == OUT_OF_TIME)


def parsed_outcome(job: Job, setup: Setup, version: str, pack: AgendaPack) -> Outcome:
    """Return the outcome for a file that has a result."""
    form = _FORMAT_BY_MEDIA_TYPE.get(pack.source.media_type)
    rejected = sum("model-rejected" in section.quality.reasons for section in pack.sections if section.quality)
    outcome = Outcome(
        job, "parsed", version, pages=pack.source.page_count, form=form,
        needs_review=None if pack.quality is None else pack.quality.needs_review,
        unmatched=unmatched_in(pack, setup.profile), model_rejected=rejected,
    )  # fmt: skip
    if unread := [diagnostic.message for diagnostic in pack.diagnostics if diagnostic.code == OUT_OF_TIME]:
        return replace(outcome, partial=True, message=" ".join(unread), remedy=_REMEDIES["timeout"])
    return replace(
        outcome, pictured=form == "pdf" and any(diagnostic.code == "no-text-layer" for diagnostic in pack.diagnostics)
    )


def _failed(job: Job, setup: Setup, error: Exception) -> Outcome:
    reason, message = failure_reason(error), str(error)
    if isinstance(error, NotAPdfError) and error.kind is not None:
        return Outcome(job, "failed", setup.version, reason, message, error.remedy, form=error.kind, left=True)
    if isinstance(error, AgendaParseError):
        return Outcome(job, "failed", setup.version, reason, message, error.remedy)
    logger.error("%r could not be parsed", job.name, exc_info=error)
    return Outcome(job, "failed", setup.version, reason, f"{type(error).__name__}: {message}", _REMEDIES[reason])


def _with_hash(job: Job, sha: str) -> Job:
    source = job.found_at or job.source
    return replace(job, id=file_id(source, sha), source=source, pack=sha)


def _peak_mb() -> int | None:
    """Peak memory of this process so far."""
    if sys.platform == "win32":
        return None
    import resource

    used = resource.getrusage(resource.RUSAGE_SELF).ru_maxrss
    return int(used >> 20) if sys.platform == "darwin" else int(used >> 10)
