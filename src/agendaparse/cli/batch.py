"""The `agendaparse batch` command."""

from __future__ import annotations

from collections.abc import Iterator
from typing import TYPE_CHECKING, Annotated, Literal, Unpack

import typer

from agendaparse.cli.model import ModelOptions, settings_from, usage_lines, with_model_options
from agendaparse.cli.options import CorrectionsOption, OcrOption, ProfileOption
from agendaparse.cli.output import exit_codes
from agendaparse.cli.shell import quote
from agendaparse.display.console import escape_controls
from agendaparse.errors import NOTHING_READ
from agendaparse.url_secrets import without_login
from agendaparse.utils.plurals import plural

if TYPE_CHECKING:
    from agendaparse.batch.run import Summary

_NAMES_SHOWN = 4
_GONE_SHOWN = 50
_REPLACED_QUERY = "select distinct name, pack, unnest(differs) as difference from copies join files using (pack)"


@with_model_options
def batch(
    sources: Annotated[
        list[str],
        typer.Argument(
            metavar="SOURCE", help="Folders, files, globs, zip files or URLs; - reads a list from standard input."
        ),
    ],
    out: Annotated[
        str, typer.Option("--out", "--output", "-o", metavar="ARCHIVE", help="Folder or URL of the archive.")
    ],
    workers: Annotated[
        int | None, typer.Option("--workers", "-w", min=1, help="Files to parse at once. [default: one per CPU]")
    ] = None,
    timeout: Annotated[
        float | None,
        typer.Option(
            "--timeout",
            min=0.1,
            metavar="S",
            help="Seconds to download or parse a file. [default: 300, plus up to two hours of OCR]",
        ),
    ] = None,
    memory: Annotated[int, typer.Option("--memory", min=64, metavar="MB", help="Memory limit per file.")] = 2048,
    redo: Annotated[
        bool, typer.Option("--redo/--resume", help="Parse every file again, or only new, changed and outdated ones.")
    ] = False,
    retry: Annotated[
        bool, typer.Option("--retry-failed", help="Retry the files that failed or were partly read.")
    ] = False,
    ocr: OcrOption = None,
    corrections: CorrectionsOption = None,
    reset_corrections: Annotated[
        bool, typer.Option("--reset-corrections", help="Remove the corrections that earlier runs were given.")
    ] = False,
    restore_removed: Annotated[
        bool, typer.Option("--restore-removed", help="Add the papers again that `remove` took out.")
    ] = False,
    profile: ProfileOption = None,
    council: Annotated[
        str | None, typer.Option("--council", metavar="NAME", help="The council, for papers that do not name one.")
    ] = None,
    councillors: Annotated[
        str | None,
        typer.Option("--councillors", metavar="FILE", help="Members and parties, as CSV, Excel or HTML."),
    ] = None,
    engine: Annotated[
        Literal["local", "dask", "ray"],
        typer.Option("--engine", help="Parse locally, with Dask, or on a running Ray cluster."),
    ] = "local",
    cluster: Annotated[
        str | None, typer.Option("--cluster", metavar="ADDRESS", help="A running Dask or Ray cluster.")
    ] = None,
    **model_options: Unpack[ModelOptions],
) -> None:
    """Parse many packs into an archive that you can query.

    A file that cannot be parsed is recorded with the reason, and the run continues. Finished files are kept after
    Ctrl-C, a crash or a power cut: run the same command again to resume.
    The exit code is 7 when a source does not exist or nothing in it could be read.

    \b
    Examples:
      agendaparse batch packs/ --out archive
      agendaparse batch "packs/**/*.pdf" old.zip --out archive --workers 8
      git ls-files "*.pdf" | agendaparse batch - --out archive
      agendaparse batch packs/ --out archive --model NAME --model-url http://localhost:11434/v1
      agendaparse batch s3://bucket/packs/ --out s3://bucket/archive
      agendaparse batch packs/ --out archive --engine dask --cluster tcp://10.0.0.1:8786
    """  # noqa: D301 (click needs the \b character itself)
    with exit_codes():
        from agendaparse.archive.open import archive_needed
        from agendaparse.batch import run_batch

        with archive_needed():
            from agendaparse.batch import arrow_setup  # noqa: F401 (it spares the import of pandas)

        summary = run_batch(
            sources, out, workers=workers, timeout=timeout, memory=memory, redo=redo, retry=retry, ocr=ocr,
            engine=engine, cluster=cluster, corrections=corrections, council=council, profile=profile,
            reset_corrections=reset_corrections, restore_removed=restore_removed, councillors=councillors,
            model=settings_from(model_options), answers=model_options.get("answers"),
        )  # fmt: skip
        for line in _closing_lines(summary, without_login(out), council):
            typer.echo(escape_controls(line))
    if summary.interrupted:
        raise typer.Exit(130)
    if summary.empty:
        raise typer.Exit(NOTHING_READ)


def _closing_lines(summary: Summary, archive: str, council: str | None) -> Iterator[str]:
    """Describe what a run did, and what needs attention."""
    from agendaparse.pipeline.checks.profile_entries import describe_unmatched

    reasons = ", ".join(f"{number} {reason}" for reason, number in sorted(summary.failed.items()))
    failed = f"{sum(summary.failed.values())} failed ({reasons})" if reasons else "0 failed"
    yield (
        f"{summary.parsed} parsed, {summary.duplicates} duplicates, {summary.skipped} unchanged, "
        f"{failed}; {summary.pages} pages; {summary.links} links"
    )
    yield from _lines_on_unfinished_files(summary, archive)
    yield from _lines_on_stored_files(summary, council)
    yield from _lines_on_removals(summary, archive)
    if summary.model:
        yield from usage_lines(summary.model)
    if summary.model_rejected:
        yield (
            f"The model's reading was rejected in {_counted(summary.model_rejected, 'paper')}, where the items are "
            "the rules' alone; `model-rejected` says why. If that is common, use a larger model."
        )
    if summary.left:
        kinds = ", ".join(_counted(number, kind) for kind, number in sorted(summary.left.items()))
        yield f"Skipped because they are not papers: {kinds}."
    if summary.unmatched_entries:
        yield describe_unmatched(summary.unmatched_entries)
    yield from summary.councillor_columns
    yield from summary.unmatched_councillors
    if summary.pictured:
        from agendaparse.readers.scan.availability import how_to_install_ocr, ocr_missing

        papers = "1 paper has" if summary.pictured == 1 else f"{summary.pictured} papers have"
        remedy = how_to_install_ocr() if ocr_missing() else "Run again without --no-ocr."
        yield f"{papers} scanned pages that need OCR. {remedy}"
    if summary.not_held:
        yield f"Cancelled or moved, and therefore not in the table `meetings`: {_counted(summary.not_held, 'meeting')}."
    yield from _lines_on_editions(summary, archive)
    if summary.needs_review:
        verb = "needs" if summary.needs_review == 1 else "need"
        yield (
            f"{summary.needs_review} of the {_counted(summary.parsed, 'paper')} parsed "
            f"{verb} review. Run: agendaparse check {quote(archive)}"
        )
    elif summary.parsed and not summary.conflicts and not summary.corrections_hidden:
        yield "None of the papers parsed needs review."
    if summary.parsed and summary.skipped:
        yield f"That leaves out the {_counted(summary.skipped, 'unchanged file')}; `check` covers the whole archive."
    if summary.empty and not summary.interrupted:
        yield f"Nothing could be read in {', '.join(map(repr, summary.empty))}."


def _lines_on_editions(summary: Summary, archive: str) -> Iterator[str]:
    """Say which editions the tables of the whole archive leave out, and which they have twice."""
    if summary.replaced:
        yield (
            f"Replaced by an edition that differs: {_counted(summary.replaced, 'paper')} in the archive. "
            f"For a list, run: agendaparse query {quote(archive, _REPLACED_QUERY)}"
        )
    if summary.conflicts:
        yield (
            f"Warning: editions of a paper differ in {_files(summary.conflicts)}, and nothing "
            f"says which is current. Both are kept. Run: agendaparse check {quote(archive)}"
        )
    if summary.corrections_hidden:
        yield (
            "Warning: a correction is left out, because the edition that you corrected was replaced by "
            f"{_files(summary.corrections_hidden)}. Run: agendaparse check {quote(archive)}"
        )


def _files(names: tuple[str, ...]) -> str:
    """A count with the first names: "2 files (a.pdf, b.pdf)"."""
    more = ", …" if len(names) > _NAMES_SHOWN else ""
    return f"{_counted(len(names), 'file')} ({', '.join(names[:_NAMES_SHOWN])}{more})"


def _lines_on_unfinished_files(summary: Summary, archive: str) -> Iterator[str]:
    """Count the files of the whole archive that have no result or only part of one, and the unplaced corrections."""
    if summary.corrections_unplaced:
        yield (
            f"{_counted(summary.corrections_unplaced, 'correction')} in the archive could not be placed. "
            f"For the papers, run: agendaparse check {quote(archive)}"
        )
    if summary.partly_read:
        yield (
            f"Only partly read, because time ran out during OCR: {_counted(summary.partly_read, 'file')} in the "
            "archive. Run again with --retry-failed and a longer --timeout."
        )
    if summary.failed_earlier:
        yield (
            f"{_counted(summary.failed_earlier, 'file')} failed in earlier runs. To try again, add --retry-failed. "
            f"For the reasons, run: agendaparse check {quote(archive)}"
        )


def _lines_on_stored_files(summary: Summary, council: str | None) -> Iterator[str]:
    """Describe what happened to the results of earlier runs."""
    if summary.repaired:
        yield f"Rebuilt: {_counted(len(summary.repaired), 'missing or damaged file')} of the archive."
    if summary.moved:
        yield f"Moved or renamed, and now recorded at the new location: {summary.moved}."
    if summary.upgraded:
        yield f"Parsed again because an older version of agendaparse had stored them: {summary.upgraded}."
    for option, number in summary.kept_for.items():
        yield f"Not parsed again, because they were stored with {option}: {number}. Run once with {option}."
    if summary.corrections_missing:
        yield (
            f"Not parsed again, because their corrections would be lost: {summary.corrections_missing}. "
            "Run once with --corrections FOLDER, or remove them with --reset-corrections."
        )
    if summary.reassigned:
        yield f"{summary.reassigned} of the unchanged files are now assigned to {council}."
    if summary.without_council and not council:
        advice = (
            f'The archive has {summary.councils} councils, so use --council "NAME" only on the papers of one'
            if summary.councils > 1
            else 'If they are all of one council, run again with --council "NAME"'
        )
        yield (
            f"The council of {_counted(summary.without_council, 'paper')} is not known (in the whole archive). "
            "Their people and matters are linked only between meetings that share enough members. "
            f"{advice}; nothing is parsed again."
        )


def _lines_on_removals(summary: Summary, archive: str) -> Iterator[str]:
    """Name the papers that the user may want to take out of the archive."""
    command = f"agendaparse remove {quote(archive)}"
    if summary.gone:
        yield f"Gone from the folder, but still in the archive: {_counted(len(summary.gone), 'paper')}."
        yield from (f"  {source}" for source in summary.gone[:_GONE_SHOWN])
        if len(summary.gone) > _GONE_SHOWN:
            yield "  … (`run_batch` returns them all as `gone`)"
        yield f"To take one out, run: {command} FILE"
    if summary.removed:
        yield (
            f"Removed earlier, and not added again: {_files(summary.removed)}. "
            "To add one, run batch on it with --restore-removed."
        )
    if summary.partly_removed:
        yield f"Warning: a removal was interrupted. To finish it, run: {command} {quote(*summary.partly_removed)}"


def _counted(number: int, noun: str) -> str:
    """A number with a noun: "1 picture", "2 parts of a web page"."""
    head, of, rest = noun.partition(" of ")
    return f"{number} {plural(head, number)}{of}{rest}"
