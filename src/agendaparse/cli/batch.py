"""The command `agendaparse batch`."""

from __future__ import annotations

import os
import sys
from typing import Annotated, Literal

import typer

from agendaparse.cli.options import CorrectionsOption, OcrOption, ProfileOption
from agendaparse.cli.output import exit_codes
from agendaparse.display.console import harmless
from agendaparse.errors import NOTHING_READ
from agendaparse.readers.scan.availability import INSTALL, ocr_missing


def batch(
    sources: Annotated[
        list[str],
        typer.Argument(
            metavar="SOURCE", help="Folders, files, globs, zip files, URLs; - for a list on standard input."
        ),
    ],
    out: Annotated[str, typer.Option("--out", "-o", metavar="ARCHIVE", help="Folder or URL of the archive.")],
    workers: Annotated[
        int | None, typer.Option("--workers", "-w", min=1, help="Files parsed at once; all processors when left out.")
    ] = None,
    timeout: Annotated[float, typer.Option("--timeout", min=0.1, metavar="S", help="Seconds one file may take.")] = 300,
    memory: Annotated[int, typer.Option("--memory", min=64, metavar="MB", help="Memory one file may use.")] = 2048,
    redo: Annotated[
        bool, typer.Option("--redo/--resume", help="Parse everything again, or only what is new, changed or outdated.")
    ] = False,
    retry: Annotated[bool, typer.Option("--retry-failed", help="Try again what failed before.")] = False,
    ocr: OcrOption = None,
    corrections: CorrectionsOption = None,
    profile: ProfileOption = None,
    council: Annotated[
        str | None, typer.Option("--council", metavar="NAME", help="The council of papers that do not print theirs.")
    ] = None,
    engine: Annotated[
        Literal["local", "dask", "ray"], typer.Option("--engine", help="Where files are parsed.")
    ] = "local",
    cluster: Annotated[
        str | None, typer.Option("--cluster", metavar="ADDRESS", help="A running Dask or Ray cluster.")
    ] = None,
) -> None:
    """Parse many packs into an archive that you can query.

    A file that cannot be parsed is recorded in the archive with its reason and stops nothing. Ctrl-C, a crash or
    a power cut lose nothing that was finished: run the same command again and it goes on where it stopped.
    The exit code is 7 when a source does not exist or nothing in it could be read.

    \b
    Examples:
      agendaparse batch packs/ --out archive
      agendaparse batch 'packs/**/*.pdf' old.zip --out archive --workers 8
      find /srv -name '*.pdf' | agendaparse batch - --out archive
      agendaparse batch s3://bucket/packs/ --out s3://bucket/archive
      agendaparse batch packs/ --out archive --engine dask --cluster tcp://10.0.0.1:8786
    """  # noqa: D301 (click wants the real character)
    with exit_codes():
        from agendaparse.batch import run_batch

        lines = os.fsdecode(sys.stdin.buffer.read()).split("\n") if "-" in sources else []
        summary = run_batch(
            sources, out, lines=lines, workers=workers, timeout=timeout, memory=memory, redo=redo, retry=retry, ocr=ocr,
            engine=engine, cluster=cluster, corrections=corrections, council=council, profile=profile,
        )  # fmt: skip
        failed = "".join(f", {number} {reason}" for reason, number in sorted(summary.failed.items()))
        typer.echo(
            f"{summary.parsed} parsed, {summary.duplicates} duplicates, {summary.skipped} unchanged, "
            f"{sum(summary.failed.values())} failed{failed}; {summary.pages} pages; {summary.links} links"
        )
        if summary.upgraded:
            typer.echo(f"Parsed again because an older version of agendaparse had stored them: {summary.upgraded}.")
        if summary.reassigned:
            typer.echo(harmless(f"{summary.reassigned} of the unchanged files are now filed under {council}."))
        if summary.left:
            named = [
                (n, *kind.partition(" of ")) for kind, n in sorted(summary.left.items())
            ]  # "2 parts of a web page"
            kinds = ", ".join(f"{n} {kind}{'s' * (n > 1)}{of}{whole}" for n, kind, of, whole in named)
            typer.echo(f"Not papers, and left: {kinds}.")
        if summary.pictured:
            some = "1 paper has" if summary.pictured == 1 else f"{summary.pictured} papers have"
            remedy = INSTALL if ocr_missing() else "Leave --no-ocr out."
            typer.echo(f"{some} pages that are pictures and wait for OCR. {remedy}")
        if summary.empty and not summary.interrupted:
            typer.echo(harmless(f"Nothing could be read in {', '.join(map(repr, summary.empty))}."))
    if summary.interrupted:
        raise typer.Exit(130)
    if summary.empty:
        raise typer.Exit(NOTHING_READ)
