"""Parse many files into one archive, in parallel and resumably, and take papers out again."""

from __future__ import annotations

import os
import sys
from collections.abc import Iterable, Iterator, Mapping, Sequence
from contextlib import AbstractContextManager, nullcontext
from dataclasses import replace
from pathlib import Path
from typing import TYPE_CHECKING, Any

from agendaparse.archive.open import archive_needed
from agendaparse.errors import MissingExtraError
from agendaparse.exporters.output_files.paths import check_output
from agendaparse.pipeline.model_options import ModelLike, settings_of
from agendaparse.runtime.arguments import checks_types, wrong_type
from agendaparse.url_secrets import without_login
from agendaparse.utils.paths import expand_home
from agendaparse.version import PARSER_VERSION

if TYPE_CHECKING:
    import pandas as pd

    from agendaparse.archive.inputs.sources import FoundFile
    from agendaparse.archive.storage.folder import Store
    from agendaparse.batch.engines import Engine
    from agendaparse.batch.model import ModelSetup, WaitingFiles
    from agendaparse.batch.progress import Progress
    from agendaparse.batch.removal import Removal
    from agendaparse.batch.run import Summary
    from agendaparse.corrections import Corrections
    from agendaparse.model_reader.asking import Usage
    from agendaparse.model_reader.settings import ModelSettings
    from agendaparse.profiles import Profile, ProfileLike

__all__ = ["remove_papers", "run_batch"]

PARSER = "agendaparse.api:parse"  # by name, so that only the workers import it


@checks_types("councillors", "model")
def run_batch(
    sources: str | os.PathLike[str] | Sequence[str | os.PathLike[str]],
    out: str | os.PathLike[str],
    *,
    workers: int | None = None,
    timeout: float | None = None,
    memory: int = 2048,
    redo: bool = False,
    retry: bool = False,
    ocr: bool | None = None,
    engine: str | Engine = "local",
    cluster: str | None = None,
    chunk: int | None = None,
    progress: bool | Progress | None = None,
    storage: Mapping[str, Any] | None = None,
    corrections: str | os.PathLike[str] | None = None,
    reset_corrections: bool = False,
    restore_removed: bool = False,
    council: str | None = None,
    profile: ProfileLike | None = None,
    councillors: str | os.PathLike[str] | pd.DataFrame | None = None,
    model: ModelLike | None = None,
    answers: str | os.PathLike[str] | None = None,
) -> Summary:
    """Parse many files into an archive.

    Args:
        sources: A folder, file, glob, zip file or URL, or a list of them; "-" reads a list from standard input.
        out: Folder or URL of the archive, which is created if necessary.
        workers: Number of files to parse at once on this machine. The default, or -1, is the number of processors.
        timeout: Time limit for parsing one file, and for downloading it, in seconds. The default is 300, plus the time
            that OCR takes, up to two hours. If time runs out during OCR, what was read is stored and flagged.
        memory: Memory limit for one file, in megabytes.
        redo: Parse every file again, not only those that are new, changed or parsed by an older version.
        retry: Also parse the files that failed or were only partly read before, for example with a longer timeout.
        ocr: Whether to read scanned pages. By default they are read if OCR is installed.
        engine: "local", "dask" or "ray"; or an existing engine, which is left open. Ray needs a running cluster.
        cluster: Address of a running cluster.
        chunk: Number of files that are committed together.
        progress: False to report nothing, or a progress reporter. The default is a bar in a terminal or a notebook,
            and otherwise log lines.
        storage: Storage options for the archive's fsspec filesystem, such as credentials.
        corrections: A folder of corrections saved from review pages. The archive keeps them for later runs, and
            papers whose corrections have changed are parsed again.
        reset_corrections: Remove the corrections that earlier runs were given.
        restore_removed: Add the papers among the sources again that `remove_papers` took out.
        council: The council of papers that do not print theirs, such as separately published reports.
        profile: The council's own names and wording, as in `parse`. Files that were parsed with another profile, or
            with none, are parsed again. Without one, each paper keeps the profile that it had. Its `council` is the
            default for the argument `council`.
        councillors: A file or a data frame of the council's members, with their parties and wards. The archive
            keeps it, and nothing is parsed again.
        model: A language model as a second reader, as in `parse`. The archive keeps the answers, and later runs use
            them whether they name a model or not.
        answers: A folder of your own for the answers, besides the archive's.

    Returns:
        A summary of the run.

    Raises:
        UsageError: An option is invalid, an extra is missing, or another run is writing to the archive.
        SourceError: The archive cannot be read or written.
        ModelError: The model's server refuses the key or does not have the model.
    """
    # Every worker imports this package, so it imports nothing heavy until a run starts.
    with archive_needed():
        from agendaparse.archive.councillors.reading import read_councillors
        from agendaparse.archive.inputs.sources import decode_list
        from agendaparse.archive.storage.folder import open_store
        from agendaparse.batch.engines import make_engine
        from agendaparse.batch.jobs import DEFAULT_LIMITS, PROFILED, FileLimits, Setup
        from agendaparse.batch.progress import reporter_for
        from agendaparse.batch.run import FILES_PER_CHUNK, BatchRun
        from agendaparse.readers.pictures.availability import models_folder
        from agendaparse.readers.scan.availability import how_to_install_ocr, ocr_missing
    _check_helpers(engine, progress)
    names = _as_names(sources)
    loaded = _load_profile(profile)
    members = None if councillors is None else read_councillors(councillors)
    settings = settings_of(model, answers)
    if ocr and engine == "local" and (missing := ocr_missing()):
        raise MissingExtraError(f"OCR needs {missing}, which is not installed.", remedy=how_to_install_ocr())
    listed = list(decode_list(sys.stdin.buffer.read())) if "-" in names else []
    if "://" not in os.fspath(out):
        check_output(Path(expand_home(out)), "folder", advice="`export` writes an archive in other formats.")
    store = open_store(out, create=True, **(storage or {}))
    uses_ocr = ocr or (ocr is None and ocr_missing() is None)
    stored_version = f"{PARSER_VERSION}+ocr" if uses_ocr else PARSER_VERSION
    if ocr is not False and models_folder():
        stored_version += "+pictures"
    if loaded:
        stored_version += f"{PROFILED}{loaded.digest}"
    limits = replace(DEFAULT_LIMITS, memory_mb=memory) if timeout is None else FileLimits(timeout, memory)
    setup = Setup(
        store, stored_version, limits, "auto" if ocr is None else ocr, PARSER,
        corrections=_load_corrections(corrections),
        council=council or (loaded.council if loaded else None), profile=loaded,
    )  # fmt: skip
    running_engine = make_engine(engine, workers=workers, cluster=cluster) if isinstance(engine, str) else engine
    reporter = reporter_for(progress)
    try:
        with reporter, _model(settings, store, answers) as (model_setup, waiting, usage):
            _count_files(reporter, names, listed)
            empty: list[str] = []
            run = BatchRun(
                replace(setup, model=model_setup), running_engine, reporter, chunk=chunk or FILES_PER_CHUNK,
                waiting=waiting, sources=[*names, *listed], councillors=members,
            )  # fmt: skip
            summary = run.execute(
                _find_tracking_empty(names, listed, limits.seconds, empty), redo=redo, retry=retry,
                reset_corrections=reset_corrections, restore_removed=restore_removed,
            )  # fmt: skip
            rejected = summary.failed or summary.left
            held_back = summary.corrections_missing or summary.kept_for or summary.removed
            accepted = summary.parsed or summary.duplicates or summary.skipped or held_back
            summary.empty = tuple(map(without_login, names if rejected and not accepted else empty))
            summary.model = usage
            if corrections is not None and not summary.interrupted:
                _warn_of_unused(corrections, setup.corrections, store)
            return summary
    finally:
        if running_engine is not engine:
            running_engine.close()


@checks_types()
def remove_papers(
    archive: str | os.PathLike[str],
    files: str | os.PathLike[str] | Sequence[str | os.PathLike[str]],
    *,
    dry_run: bool = False,
    storage: Mapping[str, Any] | None = None,
) -> Removal:
    """Delete papers from an archive, with their identical copies, earlier versions, corrections and model answers.

    The source files are not touched, but `run_batch` adds them again only with `restore_removed`. After an
    interruption, repeat the call. An `Archive` that is open must be refreshed.

    Args:
        archive: Folder or URL of the archive.
        files: The path, URL or name of a paper, or a list of them. Twelve or more characters of `files.pack` name one
            version of a paper, without the earlier ones.
        dry_run: Only return what would be deleted.
        storage: Storage options for the archive's fsspec filesystem, such as credentials.

    Returns:
        What was deleted, and which files still have some of its text.

    Raises:
        UsageError: A name fits no paper or several, or another run is writing to the archive. Nothing is deleted.
        SourceError: The archive cannot be read or written.
    """
    with archive_needed():
        from agendaparse.archive.storage.folder import open_store
        from agendaparse.batch.removal import carry_out, plan_removal
    store = open_store(archive, **(storage or {}))
    removal = plan_removal(store, _as_names(files))
    if not dry_run:
        carry_out(store, removal)
    return removal


def _as_names(paths: str | os.PathLike[str] | Sequence[str | os.PathLike[str]]) -> list[str]:
    return [expand_home(path) for path in ([paths] if isinstance(paths, str | os.PathLike) else paths)]


def _check_helpers(engine: object, progress: object) -> None:
    """Check the arguments whose types `checks_types` cannot see, because they are imported late."""
    if not isinstance(engine, str) and not hasattr(engine, "submit"):
        raise wrong_type(run_batch, "engine", engine, "'local', 'dask' or 'ray'")
    if not isinstance(progress, bool | None) and not hasattr(progress, "show_ocr"):
        raise wrong_type(run_batch, "progress", progress, "True to show progress, or False to hide it")


def _model(
    settings: ModelSettings | None, store: Store, answers: str | os.PathLike[str] | None
) -> AbstractContextManager[tuple[ModelSetup | None, WaitingFiles[Any] | None, Usage | None]]:
    """Open the model reader, if the run names a model or the archive has answers."""
    from agendaparse.batch.jobs import ANSWERS_FOLDER

    if settings is None and not store.exists(ANSWERS_FOLDER):
        return nullcontext((None, None, None))
    from agendaparse.batch.model import model_of_run

    return model_of_run(settings, store, answers)


def _load_profile(profile: ProfileLike | None) -> Profile | None:
    if profile is None:
        return None
    from agendaparse.profiles import as_profile

    return as_profile(profile)


def _warn_of_unused(path: str | os.PathLike[str], given: Mapping[str, Corrections], store: Store) -> None:
    """Warn if the corrections of a run fit no paper of the archive."""
    from agendaparse.archive.linking.files import rows_in
    from agendaparse.archive.storage.manifest import load_catalogue
    from agendaparse.corrections.unused import warn_unless_used

    warn_unless_used(path, given, (row["pack"] for row in rows_in(load_catalogue(store), "files", "pack")))


def _load_corrections(path: str | os.PathLike[str] | None) -> Mapping[str, Corrections]:
    if path is None:
        return {}
    from agendaparse.corrections import load_corrections  # this imports the whole parser

    return load_corrections(path)


def _count_files(reporter: Progress, sources: Sequence[str], lines: Sequence[str]) -> None:
    """Let the reporter count the files, unless that would take more requests to a web server."""
    from agendaparse.archive.inputs.files import is_web
    from agendaparse.archive.inputs.remote import is_web_listing
    from agendaparse.archive.inputs.sources import FoundFile, find, listed_sources

    def files_of(source: str) -> Iterable[FoundFile]:
        return [FoundFile(source, "")] if is_web(source) else find([source])

    named = [location for source in sources for location in (listed_sources(lines) if source == "-" else [source])]
    if not any(is_web_listing(location) or (is_web(location) and ".zip" in location.lower()) for location in named):
        reporter.count(lambda: (file for location in named for file in files_of(location)))


def _find_tracking_empty(
    sources: Sequence[str], lines: Sequence[str], seconds: float, empty: list[str]
) -> Iterator[FoundFile]:
    """Yield the files of each source, and append to `empty` the sources that have no readable file."""
    from agendaparse.archive.inputs.sources import find

    for source in sources:
        readable = False
        for found in find([source], lines, seconds):
            readable = readable or found.reason is None
            yield found
        if not readable:
            empty.append(source)
