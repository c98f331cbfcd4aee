"""Batch: many files into one archive, overnight, with nothing lost and nothing done twice."""

from __future__ import annotations

import os
from collections.abc import Iterable, Iterator, Mapping, Sequence
from typing import TYPE_CHECKING, Any

from agendaparse.archive.open import archive_needed
from agendaparse.corrections import load_corrections
from agendaparse.errors import UsageError
from agendaparse.readers.scan.availability import INSTALL, ocr_missing
from agendaparse.version import PARSER_VERSION

if TYPE_CHECKING:
    from agendaparse.archive.inputs.sources import Found
    from agendaparse.batch.engines import Engine
    from agendaparse.batch.progress import Progress
    from agendaparse.batch.run import Summary
    from agendaparse.profiles import ProfileLike

__all__ = ["run_batch"]

PARSER = "agendaparse.api:parse"


def run_batch(
    sources: Sequence[str],
    out: str | os.PathLike[str],
    *,
    lines: Iterable[str] = (),
    workers: int | None = None,
    timeout: float = 300.0,
    memory: int = 2048,
    redo: bool = False,
    retry: bool = False,
    ocr: bool | None = None,
    engine: str | Engine = "local",
    cluster: str | None = None,
    chunk: int | None = None,
    parser: str = PARSER,
    version: str = PARSER_VERSION,
    progress: Progress | None = None,
    storage: Mapping[str, Any] | None = None,
    corrections: str | os.PathLike[str] | None = None,
    council: str | None = None,
    profile: ProfileLike | None = None,
) -> Summary:
    """Parse many packs into an archive.

    Args:
        sources: Folders, files, globs, zip files and URLs; "-" stands for `lines`.
        out: Folder or URL of the archive; made when there is none.
        lines: More sources, one a line.
        workers: Files parsed at once on this machine; all processors when None.
        timeout: Seconds one file may take.
        memory: Megabytes one file may use.
        redo: Parse everything again, not only what is new, changed or parsed by an older version.
        retry: Parse again what failed, say with a longer timeout.
        ocr: Read pages that are pictures; where OCR is installed when None.
        engine: "local", "dask" or "ray", or an engine that is there already and is left open.
        cluster: Address of a running cluster.
        chunk: Files that are committed together.
        parser: Function that parses, as "module:name", where another is wanted than `agendaparse.parse`.
        version: Its version; what an older one parsed is parsed again.
        progress: What is told while it runs; a bar or log lines on standard error when None.
        storage: What fsspec is given to open the archive's filesystem, such as keys.
        corrections: A folder of corrections saved in reviews, applied to the papers they are of. Give it to every run:
            papers whose corrections changed are parsed again.
        council: Whose papers they are, for those that do not print it, such as reports published alone.
        profile: The council's own names and wording, as in `parse`. Files that were parsed with another profile, or
            with none, are parsed again. Its `council` is the default for the argument `council`.

    Returns:
        What was done.

    Raises:
        UsageError: An option makes no sense, an extra is missing, or another run is writing to the archive.
        SourceError: The archive cannot be read or written.
    """
    with archive_needed():
        from agendaparse.archive.inputs.sources import find
        from agendaparse.archive.storage.folder import open_store
        from agendaparse.batch.engines import make_engine
        from agendaparse.batch.jobs import PROFILED, Budget, Setup
        from agendaparse.batch.progress import suitable
        from agendaparse.batch.run import CHUNK, Run
        from agendaparse.profiles import as_profile
    loaded = None if profile is None else as_profile(profile)
    if ocr and engine == "local" and (lacking := ocr_missing()):
        raise UsageError(f"Reading pictures lacks {lacking}.", remedy=INSTALL)
    listed = list(lines)
    store = open_store(out, create=True, **(storage or {}))
    reads = ocr or (ocr is None and ocr_missing() is None)
    version += "+ocr" * reads + (f"{PROFILED}{loaded.digest}" if loaded else "")
    setup = Setup(
        store, version, Budget(timeout, memory), "auto" if ocr is None else ocr, parser,
        corrections={} if corrections is None else load_corrections(corrections),
        council=council or (loaded.council if loaded else None), profile=loaded,
    )  # fmt: skip
    machine = make_engine(engine, workers=workers, cluster=cluster) if isinstance(engine, str) else engine
    told = progress or suitable()
    try:
        with told:
            told.count(lambda: find(sources, listed))
            empty: list[str] = []
            summary = Run(setup, machine, told, chunk=chunk or CHUNK).go(
                told.passing(_watched(sources, listed, empty)), redo=redo, retry=retry
            )
            fruitless = bool(summary.failed or summary.left) and not (
                summary.parsed or summary.duplicates or summary.skipped
            )
            summary.empty = tuple(sources if fruitless else empty)
            return summary
    finally:
        if machine is not engine:
            machine.close()


def _watched(sources: Sequence[str], lines: Sequence[str], empty: list[str]) -> Iterator[Found]:
    """Find the files of each source, and note the sources that have none that could be read."""
    from agendaparse.archive.inputs.sources import find

    for source in sources:
        readable = False
        for found in find([source], lines):
            readable = readable or found.reason is None
            yield found
        if not readable:
            empty.append(source)
