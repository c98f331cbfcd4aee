"""The commands that read an archive: `query` and `export`."""

from __future__ import annotations

import os
import sys
from dataclasses import replace
from pathlib import Path
from typing import TYPE_CHECKING, Annotated, Literal

import typer

from agendaparse.cli.options import (
    EngineOption,
    InputFormatOption,
    MaxCharsOption,
    OcrOption,
    PagesOption,
    PasswordOption,
    ProfileOption,
    checked_pages,
    load_profile,
)
from agendaparse.cli.output import (
    BomOption,
    Output,
    OutputOption,
    TableFormat,
    TableFormatOption,
    check_bom,
    choose_output,
    exit_codes,
    write_rows,
)
from agendaparse.cli.reading import ParseOptions
from agendaparse.display.console import escape_controls, render_text
from agendaparse.errors import SourceError, UsageError
from agendaparse.utils.advice import warn_caller

if TYPE_CHECKING:
    import duckdb

    from agendaparse.archive.export.rowsets import Rowset
    from agendaparse.archive.storage.manifest import Catalogue


SinceRunOption = Annotated[bool, typer.Option("--since-run", help="Only papers that the last `batch` run added.")]
ArchiveArgument = Annotated[str, typer.Argument(metavar="ARCHIVE", help="The folder or URL that `batch` wrote to.")]


def _describe_tables(requested: bool) -> None:
    """Print the description of every table and column, and exit."""
    if requested:
        with exit_codes():
            from agendaparse.archive.open import archive_needed

            with archive_needed():
                from agendaparse.archive.describe import markdown
            typer.echo(markdown())
        raise typer.Exit


def query(
    archive: ArchiveArgument,
    question: Annotated[str, typer.Argument(metavar="SQL", help="A read-only statement, or - for standard input.")],
    format: TableFormatOption = None,
    output: OutputOption = None,
    bom: BomOption = False,
    since_run: SinceRunOption = False,
    _: Annotated[
        bool, typer.Option("--tables", callback=_describe_tables, is_eager=True, help="Describe all tables and exit.")
    ] = False,
) -> None:
    """Query an archive with read-only SQL.

    \b
    Examples:
      agendaparse query --tables                                        list the tables and columns
      agendaparse query archive "show tables"
      agendaparse query archive "select committee, count(*) from resolutions group by all"
      agendaparse query archive "from rag_rows where status = 'red'" -o red.csv
    """  # noqa: D301 (click needs the \b character itself)
    with exit_codes():
        from agendaparse.archive.open import open_archive

        text = sys.stdin.read() if question == "-" else question
        with open_archive(archive) as opened:
            result = opened.sql(text, since_run=since_run)
            _write_result(result, opened.catalogue, *choose_output(output, format, "table", bom=bom))


def export(
    source: Annotated[list[str], typer.Argument(metavar="ARCHIVE|PACK.pdf", help="An archive, or papers to parse.")],
    to: Annotated[
        Literal["sqlite", "csv", "jsonl", "chunks", "excel"],
        typer.Option("--to", "--format", "-f", help="Output format. csv writes a folder."),
    ],
    output: Annotated[
        str | None,
        typer.Option(
            "--output",
            "--out",
            "-o",
            metavar="PATH",
            help="The file or folder to write. [default: named after the source]",
        ),
    ] = None,
    tables: Annotated[
        list[str] | None,
        typer.Option("--tables", metavar="decisions,votes", help="Write only these tables, in this order."),
    ] = None,
    bom: BomOption = False,
    max_chars: MaxCharsOption = None,
    pages: PagesOption = None,
    password: PasswordOption = None,
    engine: EngineOption = "auto",
    ocr: OcrOption = None,
    input_format: InputFormatOption = None,
    profile: ProfileOption = None,
) -> None:
    """Export to SQLite, CSV, Excel, JSON Lines or text chunks.

    \b
    Examples:
      agendaparse export archive --to sqlite -o packs.sqlite
      datasette packs.sqlite --metadata packs.metadata.json
      agendaparse export archive --to csv -o tables/
      agendaparse export archive --to chunks -o chunks.jsonl
      agendaparse export *.pdf --to excel --tables decisions,attendance -o packs.xlsx
    """  # noqa: D301 (click needs the \b character itself)
    with exit_codes():
        from agendaparse.archive.open import archive_needed

        with archive_needed():
            from agendaparse.archive.export.formats import FORMS, chosen_tables
            from agendaparse.archive.export.formats import export as write
            from agendaparse.archive.export.jsonl import chunk_lines, pack_lines
            from agendaparse.models.chunk import MAX_CHARS
        if max_chars is not None and to != "chunks":
            raise UsageError("--max-chars applies only to chunks.", remedy="Use --to chunks.")
        check_bom(bom, to)
        chosen = chosen_tables(tables and ",".join(tables).replace(",", " ").split(), to)
        extension = FORMS[to][0]
        file_name = f"{Path(source[0].rstrip('/').rpartition('/')[2]).stem or 'archive'}{extension}"
        target = Output(output or file_name, "folder" if to == "csv" else to, [*source, profile])
        rows = _rowset(
            source,
            ParseOptions(checked_pages(pages), password, engine, ocr, input_format, profile=load_profile(profile)),
        )
        if output == "-":
            if to not in ("jsonl", "chunks"):
                raise UsageError(f"{to} cannot be written to standard output.", remedy="Give a path with -o.")
            with target.open_single("") as stream:
                stream.writelines(pack_lines(rows) if to == "jsonl" else chunk_lines(rows, max_chars or MAX_CHARS))
            return
        destination = target.folder / file_name if target.folder and to != "csv" else Path(output or file_name)
        if target.folder or not output:
            _check_chosen_name(destination, to)
        given = {"max_chars": max_chars, "bom": bom, "tables": chosen}
        options = {name: value for name, value in given.items() if value}
        for path in write(rows, to, destination, **options):
            typer.echo(escape_controls(str(path)))


def _check_chosen_name(path: Path, form: str) -> None:
    """Refuse to replace a file that the user did not name, such as a council's budget.xlsx beside its budget.pdf."""
    from agendaparse.archive.export.ownership import is_exported_file

    try:
        is_taken = path.is_file() and not is_exported_file(path, form)
    except OSError as error:
        raise SourceError.for_writing(path, error) from error
    if is_taken:
        raise UsageError(
            f"{str(path)!r} exists and is not an earlier export, or has been changed since, so nothing was written.",
            remedy="Name the output file with -o. A file that you name is replaced.",
        )


def _rowset(sources: list[str], options: ParseOptions) -> Rowset:
    """Open the source as an archive if it is one, else parse the sources."""
    from agendaparse.archive.export.rowsets import ArchiveRows, PackRows
    from agendaparse.archive.identities import aliases_of
    from agendaparse.archive.open import open_archive

    if len(sources) > 1 or Path(sources[0]).is_file() or sources[0] == "-":
        aliases = aliases_of(None, options.profile.people) if options.profile else None
        return PackRows(*map(options.parse, sources), sources=sources, aliases=aliases)
    if replace(options, password=None) != ParseOptions():  # a password may come from the environment
        warn_caller("An archive is exported as it is stored. Leave out --pages, --profile and other parsing options.")
    return ArchiveRows(open_archive(sources[0]))


def _write_result(
    result: duckdb.DuckDBPyRelation, catalogue: Catalogue, target: Output, output_format: TableFormat
) -> None:
    import duckdb
    import pyarrow as pa

    from agendaparse.archive.query.sql import check_parts

    try:
        columns = result.columns
        batches = pa.RecordBatchReader.from_stream(result)
        rows = (row for batch in batches for row in zip(*(part.to_pylist() for part in batch.columns), strict=True))
        if output_format == "table":
            from agendaparse.cli.answers import print_rows

            width = int(os.environ.get("COLUMNS") or 160)
            text = render_text(
                lambda screen: print_rows(columns, rows, screen), terminal=target.on_terminal, width=width
            )
            with target.open_single("answer.txt", styled=True) as stream:
                stream.write(text)
        else:
            with target.open_single(f"answer.{output_format}") as stream:
                write_rows(stream, columns, rows, output_format)
    except duckdb.Error as error:  # raised while the rows are computed
        check_parts(error, catalogue)
        raise UsageError(f"SQL error: {error}", remedy="Correct the statement.") from error
    except OSError as error:  # Arrow passes on an error in a later batch of rows
        check_parts(error, catalogue)
        raise
