"""The `review` command, which writes the review page, and `score`, which compares a result with corrections."""

import sys
from dataclasses import replace
from pathlib import Path
from typing import Annotated, Any, Unpack

import typer

from agendaparse.cli.model import ModelOptions, reporting_reader, with_model_options
from agendaparse.cli.options import (
    CorrectionsOption,
    FileArgument,
    FilesArgument,
    InputFormatOption,
    OcrOption,
    PasswordOption,
    ProfileOption,
    load_profile,
)
from agendaparse.cli.output import Output, OutputOption, exit_codes, stem
from agendaparse.cli.reading import ParseOptions
from agendaparse.display.console import PageBar, escape_controls
from agendaparse.errors import UsageError

_SCORES = {"agreed": "right", "needed": "wrong", "outdated": "otherwise", "unplaced": "lost"}  # of the parser


@with_model_options
def review(
    file: FilesArgument,
    output: OutputOption = None,
    password: PasswordOption = None,
    ocr: OcrOption = None,
    input_format: InputFormatOption = None,
    profile: ProfileOption = None,
    corrections: CorrectionsOption = None,
    page: Annotated[
        int | None, typer.Option("--page", "-p", metavar="N", help="The PDF page to show first, from 1.")
    ] = None,
    **model_options: Unpack[ModelOptions],
) -> None:
    """Write an HTML page for checking and correcting a paper's data.

    The page is one file and works offline. Click a fact to highlight its source, or click the paper to see what was
    extracted there. Several files are treated as the parts of one pack. The default output is FILE-review.html.

    \b
    Examples:
      agendaparse review pack.pdf -o review.html
      agendaparse review minutes.docx
      agendaparse review agenda.pdf report-5.pdf report-6.pdf
      agendaparse review pack.pdf --corrections saved.json     continue from saved corrections
    """  # noqa: D301 (click needs the \b character itself)
    with exit_codes(), reporting_reader(model_options) as reader:
        from agendaparse.inspection.review.write import review as write_review

        destination = output or f"{stem(file[0])}-review.html"
        target = Output(destination, "html", [*file, corrections, profile])
        with PageBar(stem(file[0]), has_model=reader is not None) as bar:
            text = write_review(
                [sys.stdin.buffer if name == "-" else name for name in file],
                password=password,
                ocr="auto" if ocr is None else ocr,
                form=input_format,
                corrections=corrections,
                page=page,
                profile=profile,
                progress=bar.step,
                model=reader,
            )
        path = target.paths_for(file[:1], "-review.html")[0] if target.folder else Path(destination)
        target.write(text, path if target.folder else None)
        if output != "-":
            typer.echo(escape_controls(str(path)))


def score(
    file: FileArgument,
    corrections: Annotated[
        Path, typer.Argument(metavar="CORRECTIONS", help="A file saved from a review page, or a folder of them.")
    ],
    password: PasswordOption = None,
    ocr: OcrOption = None,
    input_format: InputFormatOption = None,
    profile: ProfileOption = None,
) -> None:
    """Compare the parser's output with saved corrections.

    Prints one line per correction: right (the parser now gives the corrected value), wrong (the same value as
    before), otherwise (a third value) or lost (the record cannot be identified). Then it prints the profile
    entries that would repair the same errors in other papers.

    \b
    Example:
      agendaparse score pack.pdf pack-corrections.json
    """  # noqa: D301 (click needs the \b character itself)
    with exit_codes():
        from agendaparse.corrections import compare_all, load_corrections
        from agendaparse.corrections.comparison import as_text
        from agendaparse.corrections.suggest import as_toml, suggest_entries
        from agendaparse.profiles import Profile

        by_hash = load_corrections(corrections)
        options = ParseOptions(password=password, ocr=ocr, form=input_format, profile=load_profile(profile))
        pack = options.parse(file)
        saved = by_hash.get(pack.source.sha256)
        if saved is None:
            raise UsageError(
                f"{str(corrections)!r} has no corrections for {file!r}.",
                remedy="Corrections apply only to a file with identical content. Review this file again.",
            )
        comparisons = compare_all(pack.model_dump(mode="json"), saved.changes)
        for comparison in comparisons:
            change = comparison.change
            typer.echo(escape_controls(f"{_SCORES[comparison.state]:<10} {change.action:<8} {change.path}"))
            if change.action == "correct" and comparison.applies:
                now = as_text(comparison.now)
                right = as_text(change.value)
                typer.echo(escape_controls(f"{'':<19} parsed {now!r}, expected {right!r}"))
        count = sum(comparison.state == "agreed" for comparison in comparisons)
        typer.echo(f"{count} of {len(comparisons)} parsed correctly")

        def parse_with(other: Profile) -> dict[str, Any]:
            return replace(options, profile=other).parse(file).model_dump(mode="json")

        if file != "-" and (entries := suggest_entries(comparisons, options.profile or Profile(), parse_with)):
            typer.echo("\n# Add to a profile, to repair the same errors in other papers:")
            typer.echo(escape_controls(as_toml(entries)))
