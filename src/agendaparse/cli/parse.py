"""The `parse` command, which prints a pack's data, and `sections`, which prints how it is split."""

from __future__ import annotations

import os
from pathlib import Path
from typing import TYPE_CHECKING, Annotated, Unpack

import typer

from agendaparse.cli.model import ModelOptions, reporting_reader, with_model_options
from agendaparse.cli.options import (
    CorrectionsOption,
    EngineOption,
    FilesArgument,
    InputFormatOption,
    MaxCharsOption,
    OcrOption,
    PagesOption,
    PartsOption,
    PasswordOption,
    ProfileOption,
    TablesOption,
    checked_pages,
    load_profile,
)
from agendaparse.cli.output import (
    BomOption,
    Output,
    OutputOption,
    TableFormatOption,
    choose_output,
    exit_codes,
    is_folder,
)
from agendaparse.cli.reading import ParseOptions, reporting_unmatched, reporting_unused, write_each
from agendaparse.display.console import escape_controls, render_text
from agendaparse.errors import UsageError
from agendaparse.exporters.output_files.paths import check_output

if TYPE_CHECKING:
    from agendaparse.models import AgendaPack, PartName


_EXTENSIONS = {
    "json": ".json", "jsonl": ".jsonl", "markdown": ".md", "chunks": ".chunks.jsonl", "summary": ".txt",
    "html": ".html",
}  # fmt: skip
"""The formats of `parse`, and their file extensions."""
_FORMAT_OF_SUFFIX = {".md": "markdown", ".jsonl": "jsonl", ".html": "html", ".htm": "html"}
_OTHER_FORMATS = "See --format, or use `agendaparse export` for Excel, CSV and SQLite."


@with_model_options
def parse(
    files: FilesArgument,
    format: Annotated[
        str | None,
        typer.Option(
            "--format",
            "-f",
            metavar=f"[{'|'.join(_EXTENSIONS)}]",
            help="Output format. [default: from -o FILE.md, .html or .jsonl; else json, or jsonl for several files]",
        ),
    ] = None,
    max_chars: MaxCharsOption = None,
    output: OutputOption = None,
    pages: PagesOption = None,
    password: PasswordOption = None,
    engine: EngineOption = "auto",
    ocr: OcrOption = None,
    input_format: InputFormatOption = None,
    profile: ProfileOption = None,
    tables: TablesOption = "auto",
    corrections: CorrectionsOption = None,
    parts: PartsOption = None,
    merge: Annotated[bool, typer.Option("--merge", help="Treat the files as the parts of one pack.")] = False,
    **model_options: Unpack[ModelOptions],
) -> None:
    """Parse packs and print them as JSON, Markdown or chunks.

    One file gives one JSON object; several give one object per line (jsonl). A file that cannot be parsed is
    reported on standard error, the others are still parsed, and the command ends with the highest exit code. The
    input can be PDF, Word, Markdown, HTML, plain text, hOCR or ALTO.

    \b
    Examples:
      agendaparse parse pack.pdf                        JSON on standard output
      agendaparse parse pack.pdf --format summary       a readable summary
      agendaparse parse pack.pdf -o briefing.html       the same as a page to send or print
      agendaparse parse pack.pdf --format markdown      all the text
      agendaparse parse pack.pdf --format chunks        JSON Lines for search and retrieval
      agendaparse parse pack.pdf -o pack.json           JSON into a file
      agendaparse parse *.pdf -o packs.jsonl            one line per pack
      agendaparse parse *.pdf -o parsed/                one JSON file per pack, in this folder
      agendaparse parse pack.pdf --pages 1-40           only the first forty pages
      agendaparse parse pack.pdf --parts agenda         only the agenda, from the first pages
      agendaparse parse front.pdf report.pdf --merge    several files as one pack
      agendaparse parse pack.pdf --corrections c.json   with corrections from a review page
      agendaparse parse pack.pdf --model manual         write requests for a language model
      curl -s URL | agendaparse parse -                 from standard input
    """  # noqa: D301 (click needs the \b character itself)
    with (
        exit_codes() as status,
        reporting_reader(model_options) as reader,
        reporting_unmatched() as unmatched,
        reporting_unused(corrections) as given,
    ):
        format = _checked_format(format or _FORMAT_OF_SUFFIX.get(os.path.splitext(output or "")[1].lower()), max_chars)
        options = ParseOptions(
            checked_pages(pages),
            password,
            engine,
            ocr,
            input_format,
            tables,
            given,
            _part_names(parts),
            profile=load_profile(profile),
            reader=reader,
            unmatched=unmatched,
        )
        output_format = format or ("json" if len(files) == 1 or merge or is_folder(output) else "jsonl")
        target = Output(output, output_format, [*files, corrections, profile], advice=_OTHER_FORMATS)
        if output_format == "html" and len(files) > 1 and not merge and not target.folder:
            raise UsageError(
                "A page shows one pack.",
                remedy="Add --merge if the files are of one meeting, or give -o FOLDER/ for a page each.",
            )
        if merge and len(files) > 1:
            text = _render(options.parse(files), output_format, max_chars, terminal=target.on_terminal)
            target.write(text, target.paths_for(files[:1], _EXTENSIONS[output_format])[0] if target.folder else None)
            return
        write_each(
            files,
            options,
            lambda pack: _render(pack, output_format, max_chars, terminal=target.on_terminal),
            _EXTENSIONS[output_format],
            target,
            status,
        )


def sections(
    file: FilesArgument,
    format: TableFormatOption = None,
    json: Annotated[bool, typer.Option("--json", help="The same as --format json.")] = False,
    output: OutputOption = None,
    bom: BomOption = False,
    pages: PagesOption = None,
    password: PasswordOption = None,
    engine: EngineOption = "auto",
    ocr: OcrOption = None,
    input_format: InputFormatOption = None,
    profile: ProfileOption = None,
    split: Annotated[
        Path | None, typer.Option("--split", metavar="DIR", help="Also save each paper as a PDF in this folder.")
    ] = None,
    overwrite: Annotated[bool, typer.Option("--overwrite", help="Let --split replace files that exist.")] = False,
) -> None:
    """Show which pages are the agenda, minutes and reports.

    \b
    Examples:
      agendaparse sections pack.pdf
      agendaparse sections pack.pdf --format json
      agendaparse sections *.pdf -o sections.csv
      agendaparse sections pack.pdf --split papers/
    """  # noqa: D301 (click needs the \b character itself)
    with exit_codes() as status:
        from agendaparse.cli.sections import HEADER, sections_text

        options = ParseOptions(checked_pages(pages), password, engine, ocr, input_format, profile=load_profile(profile))
        target, output_format = choose_output(
            output, "json" if json else format, "table", bom=bom, sources=[*file, profile]
        )
        if split is not None:
            check_output(split, "folder")
        if split is not None and (len(file) > 1 or file == ["-"]):
            raise UsageError("--split takes one named file.", remedy="Run it for each pack, with a folder for each.")

        def save_and_list(pack: AgendaPack) -> str:
            if split is not None:
                from agendaparse.cli.split import save_papers

                save_papers(file[0], pack, split, password=password, overwrite=overwrite)
            return sections_text(pack, output_format, terminal=target.on_terminal)

        write_each(
            file, options, save_and_list,
            ".txt" if output_format == "table" else f".{output_format}", target, status,
            header=HEADER if output_format == "csv" else "",
        )  # fmt: skip


def _part_names(option: str | None) -> tuple[PartName, ...] | None:
    if option is None:
        return None
    from agendaparse.pipeline.parts import checked_parts

    return checked_parts(option.replace(",", " ").replace("-", "_").split())


def _checked_format(output_format: str | None, max_chars: int | None) -> str | None:
    """Return the value of `--format` if `parse` has that format and the other options fit it."""
    if output_format in ("csv", "excel", "sqlite"):
        raise UsageError(
            "A pack is several tables, so this format needs `export`.",
            remedy=f"Run: agendaparse export FILE --to {output_format}",
        )
    if output_format is not None and output_format not in _EXTENSIONS:
        raise UsageError(f"There is no format {output_format!r}.", remedy=f"Use one of: {', '.join(_EXTENSIONS)}.")
    if max_chars is not None and output_format != "chunks":
        raise UsageError("--max-chars applies only to chunks.", remedy="Add --format chunks.")
    return output_format


def _render(pack: AgendaPack, output_format: str, max_chars: int | None, *, terminal: bool) -> str:
    if output_format == "summary":
        from agendaparse.cli.summary import print_summary

        return render_text(lambda console: print_summary(pack, console), terminal=terminal)
    if output_format == "markdown":
        text = pack.to_markdown() + "\n"  # an empty line separates it from the next file's
    elif output_format == "html":
        text = pack.to_html() + "\n"
    elif output_format == "chunks":
        chunks = pack.chunks() if max_chars is None else pack.chunks(max_chars)
        text = "".join(f"{chunk.to_json()}\n" for chunk in chunks)
    else:
        text = pack.to_json(indent=2 if output_format == "json" else None) + "\n"
    return escape_controls(text) if terminal else text
