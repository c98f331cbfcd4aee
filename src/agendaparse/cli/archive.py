"""The commands that read an archive: `query`, `search`, `export`."""

from __future__ import annotations

import os
import sys
from collections.abc import Iterable, Sequence
from itertools import chain
from pathlib import Path
from typing import IO, TYPE_CHECKING, Annotated, Any, Final, Literal

import typer

from agendaparse.cli.options import (
    EngineOption,
    FormOption,
    MaxCharsOption,
    OcrOption,
    PagesOption,
    PasswordOption,
    ProfileOption,
    load_profile,
    page_range,
)
from agendaparse.cli.output import Output, OutputOption, TableFormat, chosen, exit_codes
from agendaparse.cli.reading import Reading
from agendaparse.display.console import harmless, say
from agendaparse.errors import UsageError

if TYPE_CHECKING:
    import duckdb

    from agendaparse.archive.query.search import Hit
    from agendaparse.exporters.rowsets import Rowset


_HIT: Final = (
    "citation", "council", "committee", "date", "kind", "number", "title", "text", "record_table", "record", "score",
    "agenda_item", "item_title",
)  # fmt: skip
"""Columns of what was found."""

SinceRunOption = Annotated[bool, typer.Option("--since-run", help="Only papers that the last `batch` run added.")]
ArchiveArgument = Annotated[str, typer.Argument(metavar="ARCHIVE", help="Folder or URL that `batch` wrote to.")]


def _describe_tables(asked: bool) -> None:
    """Print what every table and column holds, and end."""
    if asked:
        with exit_codes():
            from agendaparse.archive.open import archive_needed

            with archive_needed():
                from agendaparse.archive.describe import markdown
            typer.echo(markdown())
        raise typer.Exit


def query(
    archive: ArchiveArgument,
    question: Annotated[str, typer.Argument(metavar="SQL", help="One statement that reads, or - for standard input.")],
    format: Annotated[
        TableFormat | None,
        typer.Option("--format", "-f", help="A table for people, or what the ending of -o says, unless you choose."),
    ] = None,
    output: OutputOption = None,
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
    """  # noqa: D301 (click wants the real character)
    with exit_codes():
        from agendaparse.archive.open import open_archive

        text = sys.stdin.read() if question == "-" else question
        with open_archive(archive) as opened:
            _write_answer(opened.sql(text, since_run=since_run), chosen(format, output, "table"), Output(output))


def search(
    archive: ArchiveArgument,
    words: Annotated[
        list[str], typer.Argument(metavar="WORDS", help='Words, "a phrase", begin*; -word after -- must not occur.')
    ],
    council: Annotated[str | None, typer.Option("--council", help="Words of the council's name.")] = None,
    committee: Annotated[str | None, typer.Option("--committee", help="Words of the committee's name.")] = None,
    since: Annotated[str | None, typer.Option("--since", metavar="DATE", help="First date, 2019-12-10.")] = None,
    until: Annotated[str | None, typer.Option("--until", metavar="DATE", help="Last date.")] = None,
    kind: Annotated[str | None, typer.Option("--kind", help="minute, resolution, report, appendix and so on.")] = None,
    since_run: SinceRunOption = False,
    limit: Annotated[int, typer.Option("--limit", "-n", min=1, help="How many at most.")] = 10,
    format: Annotated[
        Literal["text", "csv", "json", "jsonl"] | None,
        typer.Option("--format", "-f", help="Text for people, or what the ending of -o says, unless you choose."),
    ] = None,
    output: OutputOption = None,
    review: Annotated[
        Path | None,
        typer.Option("--review", metavar="PATH", help="Write the first hit's page, beside what was read from it."),
    ] = None,
) -> None:
    """Search an archive for words; each hit names its agenda item and page.

    \b
    Examples:
      agendaparse search archive white oak leisure centre
      agendaparse search archive '"leisure centre"' --council brackenshire --since 2019-01-01
      agendaparse search archive budget --kind resolution --format json
      agendaparse search archive budget --review proof.html
      agendaparse search archive budget --since-run --format csv
    """  # noqa: D301 (click wants the real character)
    with exit_codes():
        from agendaparse.archive.open import open_archive

        with open_archive(archive) as opened:
            hits = opened.search(
                " ".join(words), council=council, committee=committee, since=since, until=until, kind=kind,
                limit=limit, since_run=since_run, progress=_progress,
            )  # fmt: skip
            if review is not None and hits:
                Output(str(review)).write(opened.review(hits[0].citation))
        target, form = Output(output), chosen(format, output, "text")
        if form == "json":
            from pydantic_core import to_json

            with target.one("search.json") as stream:
                stream.write(to_json([_as_data(hit) for hit in hits], indent=2).decode() + "\n")
        elif form != "text":
            with target.one(f"search.{form}") as stream:
                rows = ([str(hit.citation), *(getattr(hit, name) for name in _HIT[1:])] for hit in hits)
                _write_rows(stream, _HIT, rows, form)
        elif hits:
            target.write("".join(_hit_text(hit, bold=target.on_terminal) for hit in hits))
        if not hits:
            typer.echo("agendaparse: nothing was found.", err=True)


def export(
    source: Annotated[list[str], typer.Argument(metavar="ARCHIVE|PACK.pdf", help="An archive, or packs.")],
    to: Annotated[
        Literal["sqlite", "csv", "jsonl", "chunks", "excel"],
        typer.Option("--to", "--format", "-f", help="sqlite opens in Datasette; csv writes a folder."),
    ],
    output: Annotated[
        str | None,
        typer.Option(
            "--output",
            "-o",
            metavar="PATH",
            help="The file or folder; named after the source if left out.",
        ),
    ] = None,
    max_chars: MaxCharsOption = None,
    pages: PagesOption = None,
    password: PasswordOption = None,
    engine: EngineOption = "auto",
    ocr: OcrOption = None,
    as_form: FormOption = None,
    profile: ProfileOption = None,
) -> None:
    """Export an archive or packs as SQLite, CSV, Excel, JSON Lines or text chunks.

    \b
    Examples:
      agendaparse export archive --to sqlite -o packs.sqlite
      datasette packs.sqlite --metadata packs.metadata.json
      agendaparse export archive --to csv -o tables/
      agendaparse export archive --to chunks -o chunks.jsonl
      agendaparse export *.pdf --to excel -o packs.xlsx
    """  # noqa: D301 (click wants the real character)
    with exit_codes():
        from agendaparse.archive.open import archive_needed

        with archive_needed():
            from agendaparse.exporters.export import FORMS
            from agendaparse.exporters.export import export as write
            from agendaparse.exporters.jsonl import chunk_lines, pack_lines, write_chunks
            from agendaparse.models.chunk import MAX_CHARS
        if max_chars is not None and to != "chunks":
            raise UsageError("--max-chars applies only to chunks.", remedy="Use --to chunks.")
        rows = _rowset(
            source, Reading(page_range(pages), password, engine, ocr, as_form, profile=load_profile(profile))
        )
        if to == "chunks":
            _warn_of_missing_text(rows)
        if output == "-":
            if to not in ("jsonl", "chunks"):
                raise UsageError(f"{to} does not go to standard output.", remedy="Name a file with -o.")
            with Output(output).one("") as stream:
                stream.writelines(pack_lines(rows) if to == "jsonl" else chunk_lines(rows, max_chars or MAX_CHARS))
            return
        ending = FORMS[to][0]
        named = f"{Path(source[0].rstrip('/').rpartition('/')[2]).stem or 'archive'}{ending}"
        target = Output(output or named, source)
        place = target.folder / named if target.folder and to != "csv" else Path(output or named)
        for path in write_chunks(rows, place, max_chars) if max_chars else write(rows, to, place):
            typer.echo(harmless(str(path)))


def _warn_of_missing_text(rowset: Rowset) -> None:
    """Report papers that an earlier version stored without their text, since they give no chunks."""
    from agendaparse.exporters.rowsets import rows

    if count := len({row["pack"] for row in rows(rowset, "sections") if row["block_count"] is None}):
        say(f"Papers stored without their text give no chunks: {count}. Run `agendaparse batch` on them again.")


def _rowset(sources: list[str], reading: Reading) -> Rowset:
    """An archive when the source is one, else packs."""
    from agendaparse.archive.open import open_archive
    from agendaparse.exporters.rowsets import ArchiveRows, PackRows

    if len(sources) > 1 or Path(sources[0]).is_file() or sources[0] == "-":
        return PackRows(*map(reading.parse, sources))
    return ArchiveRows(open_archive(sources[0]))


def _write_answer(answer: duckdb.DuckDBPyRelation, form: TableFormat, target: Output) -> None:
    import duckdb
    import pyarrow as pa

    try:
        columns = answer.columns
        rows = (row for batch in pa.RecordBatchReader.from_stream(answer) for row in _rows(batch))
        if form == "table":
            from agendaparse.display.answers import print_rows
            from agendaparse.display.console import printed

            width = int(os.environ.get("COLUMNS") or 160)
            text = printed(lambda screen: print_rows(columns, rows, screen), terminal=target.on_terminal, width=width)
            with target.one("answer.txt", styled=True) as stream:
                stream.write(text)
        else:
            with target.one(f"answer.{form}") as stream:
                _write_rows(stream, columns, rows, form)
    except duckdb.Error as error:  # what only comes out while the rows are worked out
        raise UsageError(f"The question could not be answered: {error}", remedy="Change the statement.") from error


def _rows(batch: Any) -> Iterable[tuple[Any, ...]]:
    return zip(*(column.to_pylist() for column in batch.columns), strict=True)


def _write_rows(stream: IO[str], columns: Sequence[str], rows: Iterable[Iterable[Any]], form: str) -> None:
    """Write rows as they come, as "csv", "json" or "jsonl"."""
    if form == "csv":
        from agendaparse.exporters.cells import write_rows

        write_rows(stream, chain([columns], rows))
        return
    from pydantic_core import to_json

    objects = (to_json(dict(zip(columns, row, strict=True))).decode() for row in rows)
    if form == "jsonl":
        stream.writelines(f"{line}\n" for line in objects)
        return
    start = "["
    for line in objects:
        stream.write(f"{start}\n  {line}")
        start = ","
    stream.write("[]\n" if start == "[" else "\n]\n")


def _hit_text(hit: Hit, *, bold: bool) -> str:
    meeting = ", ".join(str(part) for part in dict.fromkeys((hit.council, hit.committee, hit.date)) if part)
    heading = " ".join(part for part in (hit.number, hit.title if hit.title != hit.text else None) if part)
    item = f"item {hit.agenda_item}" if hit.agenda_item else None
    heading = "" if item and heading == hit.agenda_item else heading
    about = harmless(" · ".join(part for part in (meeting or "No meeting named", item, hit.kind, heading) if part))
    rest = harmless(f"  {hit.snippet}\n  {hit.citation}")
    return f"{typer.style(about, bold=True) if bold else about}\n{rest}\n\n"


def _as_data(hit: Hit) -> dict[str, Any]:
    from dataclasses import asdict

    data = asdict(hit)
    del data["citation"]["bbox"]  # a place for programs that draw
    return data | {"citation": data["citation"] | {"text": str(hit.citation)}, "snippet": hit.snippet}


def _progress(done: int, total: int) -> None:
    """Say on a terminal that the index is being made."""
    if total > 1 and sys.stderr.isatty():
        end = "\n" if done == total else ""
        print(f"\ragendaparse: indexing words, {done} of {total} parts", end=end, file=sys.stderr, flush=True)
