"""The commands `agendaparse review`, which shows what was read, and `score`, which holds it against corrections."""

from __future__ import annotations

import sys
from pathlib import Path
from typing import Annotated

import typer

from agendaparse.cli.options import (
    CorrectionsOption,
    FileArgument,
    FormOption,
    OcrOption,
    PasswordOption,
    ProfileOption,
    load_profile,
)
from agendaparse.cli.output import Output, OutputOption, exit_codes, stem
from agendaparse.cli.reading import Reading
from agendaparse.display.console import PageBar, harmless
from agendaparse.errors import UsageError


def review(
    file: Annotated[list[str], typer.Argument(metavar="FILE", help="PDFs, or - for standard input.")],
    output: OutputOption = None,
    password: PasswordOption = None,
    ocr: OcrOption = None,
    as_form: FormOption = None,
    profile: ProfileOption = None,
    corrections: CorrectionsOption = None,
    page: Annotated[
        int | None, typer.Option("--page", "-p", metavar="N", help="Physical page to show first, from 1.")
    ] = None,
) -> None:
    """Write one HTML page that shows a document beside what was read from it; several files are parts of one pack.

    It works from the file, without a network: a click on a fact marks its place on the page, a click on the page shows
    what was read there. Written to FILE-review.html when -o is left out.

    \b
    Examples:
      agendaparse review pack.pdf -o review.html
      agendaparse review minutes.docx
      agendaparse review agenda.pdf report-5.pdf report-6.pdf
      agendaparse review pack.pdf --corrections saved.json     go on from what was saved
    """  # noqa: D301 (click wants the real character)
    with exit_codes():
        from agendaparse.display.review import review as write_review

        wanted = output or f"{stem(file[0])}-review.html"
        target = Output(wanted, file)
        with PageBar(stem(file[0])) as bar:
            text = write_review(
                [sys.stdin.buffer if one == "-" else one for one in file],
                password=password,
                ocr="auto" if ocr is None else ocr,
                form=as_form,
                corrections=corrections,
                page=page,
                profile=profile,
                progress=bar.step,
            )
        place = target.places(file[:1], "-review.html")[0] if target.folder else Path(wanted)
        with target.stream(place if target.folder else None) as stream:
            stream.write(text)
        if output != "-":
            typer.echo(harmless(str(place)))


def score(
    file: FileArgument,
    corrections: Annotated[
        Path, typer.Argument(metavar="CORRECTIONS", help="A file that a review saved, or a folder of them.")
    ],
    password: PasswordOption = None,
    ocr: OcrOption = None,
    as_form: FormOption = None,
    profile: ProfileOption = None,
) -> None:
    """Tell how a paper is read against what was corrected in it.

    Each correction is a line: right (read as corrected), wrong (as before), otherwise, or lost (its record is not
    in the result).

    \b
    Example:
      agendaparse score pack.pdf pack-corrections.json
    """  # noqa: D301 (click wants the real character)
    with exit_codes():
        from agendaparse.corrections import judge, load_corrections
        from agendaparse.corrections.score import as_text

        known = load_corrections(corrections)
        pack = Reading(password=password, ocr=ocr, form=as_form, profile=load_profile(profile)).parse(file)
        mine = known.get(pack.source.sha256)
        if mine is None:
            raise UsageError(
                f"{str(corrections)!r} holds no corrections of {file!r}.",
                remedy="Corrections belong to the very file that was reviewed; review this one anew.",
            )
        result = pack.model_dump(mode="json")
        verdicts = [judge(result, change) for change in mine.changes]
        for verdict in verdicts:
            typer.echo(harmless(f"{verdict.state:<10} {verdict.change.action:<8} {verdict.change.path}"))
            if verdict.change.action == "correct" and verdict.state in ("wrong", "otherwise"):
                now, right = as_text(verdict.now), as_text(verdict.change.value)
                typer.echo(harmless(f"{'':<19} read {now!r}, right is {right!r}"))
        count = sum(verdict.state == "right" for verdict in verdicts)
        typer.echo(f"{count} of {len(verdicts)} read right")
