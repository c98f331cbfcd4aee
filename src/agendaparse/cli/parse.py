"""The commands `agendaparse parse`, which prints what a pack holds, and `sections`, which prints how it is split."""

from __future__ import annotations

from typing import TYPE_CHECKING, Annotated

import typer

from agendaparse.cli.options import (
    CorrectionsOption,
    EngineOption,
    FormOption,
    MaxCharsOption,
    OcrOption,
    PagesOption,
    PartsOption,
    PasswordOption,
    ProfileOption,
    TablesOption,
    load_profile,
    page_range,
)
from agendaparse.cli.output import Output, OutputOption, TableFormat, chosen, exit_codes
from agendaparse.cli.reading import Reading, write_each
from agendaparse.display.console import harmless
from agendaparse.errors import UsageError

if TYPE_CHECKING:
    from agendaparse.models import AgendaPack, PartName


_ENDINGS = {"json": ".json", "jsonl": ".jsonl", "markdown": ".md", "chunks": ".chunks.jsonl", "summary": ".txt"}
"""The formats of `parse`, and the endings of their files."""


def parse(
    files: Annotated[list[str], typer.Argument(metavar="FILE", help="PDFs, or - for standard input.")],
    format: Annotated[
        str | None,
        typer.Option(
            "--format",
            "-f",
            metavar=f"[{'|'.join(_ENDINGS)}]",
            help="By default json for one file, jsonl for several, and markdown for -o FILE.md.",
        ),
    ] = None,
    max_chars: MaxCharsOption = None,
    output: OutputOption = None,
    pages: PagesOption = None,
    password: PasswordOption = None,
    engine: EngineOption = "auto",
    ocr: OcrOption = None,
    as_form: FormOption = None,
    profile: ProfileOption = None,
    tables: TablesOption = "auto",
    corrections: CorrectionsOption = None,
    parts: PartsOption = None,
    merge: Annotated[
        bool, typer.Option("--merge", help="Take the files for one pack that was published in parts.")
    ] = False,
) -> None:
    """Parse packs and print them as JSON, Markdown or chunks.

    One file gives one JSON object; several give one object a line (jsonl). A file that cannot be parsed is
    reported on standard error and the others are parsed; the exit code is then that of the worst. Besides PDF,
    packs are read from Word, Markdown, HTML, plain text, hOCR and ALTO.

    \b
    Examples:
      agendaparse parse pack.pdf                        JSON on standard output
      agendaparse parse pack.pdf --format summary       a table for people
      agendaparse parse pack.pdf --format markdown      all the text
      agendaparse parse pack.pdf --format chunks        JSON Lines for search and retrieval
      agendaparse parse pack.pdf -o pack.json           JSON into a file
      agendaparse parse *.pdf -o packs.jsonl            one line a pack
      agendaparse parse *.pdf -o parsed/                one JSON file a pack, in this folder
      agendaparse parse pack.pdf --pages 1-40           only the first forty pages
      agendaparse parse pack.pdf --parts agenda         only the agenda, from the first pages
      agendaparse parse front.pdf report.pdf --merge    one pack of several files
      agendaparse parse pack.pdf --corrections c.json   with what was corrected in a review
      curl -s URL | agendaparse parse -                 from standard input
    """  # noqa: D301 (click wants the real character)
    with exit_codes() as outcome:
        format = _checked(format or ("markdown" if (output or "").lower().endswith(".md") else None), max_chars)
        reading = Reading(
            page_range(pages),
            password,
            engine,
            ocr,
            as_form,
            tables,
            corrections,
            _part_names(parts),
            profile=load_profile(profile),
        )
        target = Output(output, files)
        if merge and len(files) > 1:
            form = format or "json"
            text = _text(reading.parse(files), form, max_chars, terminal=target.on_terminal)
            if target.folder:
                with target.stream(target.places(files[:1], _ENDINGS[form])[0]) as stream:
                    stream.write(text)
            else:
                target.write(text)
            return
        form = format or ("json" if len(files) == 1 or target.folder else "jsonl")
        write_each(
            files,
            reading,
            lambda pack: _text(pack, form, max_chars, terminal=target.on_terminal),
            _ENDINGS[form],
            target,
            outcome,
        )


def sections(
    file: Annotated[list[str], typer.Argument(metavar="FILE", help="PDFs, or - for standard input.")],
    format: Annotated[
        TableFormat | None,
        typer.Option("--format", "-f", help="A table for people, or what the ending of -o says, unless you choose."),
    ] = None,
    json: Annotated[bool, typer.Option("--json", help="The same as --format json.")] = False,
    output: OutputOption = None,
    pages: PagesOption = None,
    password: PasswordOption = None,
    engine: EngineOption = "auto",
    ocr: OcrOption = None,
    as_form: FormOption = None,
    profile: ProfileOption = None,
) -> None:
    """Show how a pack is split: which pages are the agenda, minutes, reports, appendices.

    \b
    Examples:
      agendaparse sections pack.pdf
      agendaparse sections pack.pdf --format json
      agendaparse sections *.pdf -o sections.csv
    """  # noqa: D301 (click wants the real character)
    with exit_codes() as outcome:
        from agendaparse.display.sections import HEADER, sections_text

        form = "json" if json else chosen(format, output, "table")
        reading = Reading(page_range(pages), password, engine, ocr, as_form, profile=load_profile(profile))
        target = Output(output, file)
        write_each(
            file, reading, lambda pack: sections_text(pack, form, terminal=target.on_terminal),
            ".txt" if form == "table" else f".{form}", target, outcome,
            header=HEADER if form == "csv" else "",
        )  # fmt: skip


def _part_names(option: str | None) -> tuple[PartName, ...] | None:
    if option is None:
        return None
    from agendaparse.pipeline.parts import checked_parts

    return checked_parts(option.replace(",", " ").replace("-", "_").split())


def _checked(form: str | None, max_chars: int | None) -> str | None:
    """Return the value of `--format` if `parse` has that format and the other options fit it."""
    if form in ("csv", "excel", "sqlite"):
        raise UsageError("A pack is several tables.", remedy=f"Run: agendaparse export FILE --to {form}")
    if form is not None and form not in _ENDINGS:
        raise UsageError(f"There is no format {form!r}.", remedy=f"Use one of: {', '.join(_ENDINGS)}.")
    if max_chars is not None and form != "chunks":
        raise UsageError("--max-chars applies only to chunks.", remedy="Add --format chunks.")
    return form


def _text(pack: AgendaPack, form: str, max_chars: int | None, *, terminal: bool) -> str:
    if form == "summary":
        from agendaparse.display.console import printed
        from agendaparse.display.summary import print_summary

        return printed(lambda console: print_summary(pack, console), terminal=terminal)
    if form == "markdown":
        text = pack.to_markdown() + "\n"  # an empty line separates it from the next file's
    elif form == "chunks":
        chunks = pack.chunks() if max_chars is None else pack.chunks(max_chars)
        text = "".join(f"{chunk.to_json()}\n" for chunk in chunks)
    else:
        text = pack.to_json(indent=2 if form == "json" else None) + "\n"
    return harmless(text) if terminal else text
