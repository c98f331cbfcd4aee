"""The command `search`."""

from __future__ import annotations

import sys
import textwrap
from collections.abc import Iterable, Sequence
from dataclasses import asdict
from pathlib import Path
from typing import TYPE_CHECKING, Annotated, Any, Final

import typer

from agendaparse.cli.archive import ArchiveArgument, SinceRunOption
from agendaparse.cli.output import (
    BomOption,
    Output,
    OutputOption,
    TextFormatOption,
    choose_output,
    exit_codes,
    write_rows,
)
from agendaparse.cli.shell import search_text
from agendaparse.display.console import escape_controls, print_message

if TYPE_CHECKING:
    from agendaparse.archive.query.search.hits import Hit, SearchResults

_HITS_ON_SCREEN: Final = 10
_HIT_COLUMNS: Final = (
    "citation", "council", "committee", "date", "kind", "number", "title", "text", "record_table", "record", "score",
    "agenda_item", "item_title",
)  # fmt: skip


def search(
    archive: ArchiveArgument,
    words: Annotated[
        list[str],
        typer.Argument(metavar="WORDS", help="""Words, "'a phrase'", "prefix*", this OR that. To exclude: -- -word."""),
    ],
    council: Annotated[str | None, typer.Option("--council", help="Only councils whose name has these words.")] = None,
    committee: Annotated[
        str | None, typer.Option("--committee", help="Only committees whose name has these words.")
    ] = None,
    since: Annotated[
        str | None, typer.Option("--since", metavar="DATE", help="Earliest meeting date, as 2019-12-10.")
    ] = None,
    until: Annotated[str | None, typer.Option("--until", metavar="DATE", help="Latest meeting date.")] = None,
    kind: Annotated[
        str | None, typer.Option("--kind", help="Only this kind of text: minute, resolution, report, appendix ...")
    ] = None,
    since_run: SinceRunOption = False,
    all_editions: Annotated[
        bool, typer.Option("--all-editions", help="Also search editions that a later file was saved over.")
    ] = False,
    limit: Annotated[
        int | None, typer.Option("--limit", "-n", min=1, help="Most hits. [default: all, or 10 on a screen]")
    ] = None,
    format: TextFormatOption = None,
    output: OutputOption = None,
    bom: BomOption = False,
    review: Annotated[
        Path | None,
        typer.Option("--review", metavar="PATH", help="Write a review page that opens at the first hit."),
    ] = None,
    near: Annotated[
        bool, typer.Option("--near", help="Include near matches, which CSV, JSON and --since-run otherwise omit.")
    ] = False,
) -> None:
    """Search an archive's text. Decisions come first, and hits are grouped by item.

    \b
    Examples:
      agendaparse search archive leisure centre contract
      agendaparse search archive "'leisure centre'" --council brackenshire --since 2019-01-01
      agendaparse search archive budget --kind resolution --format json
      agendaparse search archive budget --review proof.html
      agendaparse search archive budget --since-run --format csv
    """  # noqa: D301 (click needs the \b character itself)
    with exit_codes():
        from agendaparse.archive.open import open_archive

        target, output_format = choose_output(output, format, "text", bom=bom)
        if limit is None and target.on_terminal and output_format == "text" and not since_run:
            limit = _HITS_ON_SCREEN
        with open_archive(archive) as opened:
            hits = opened.search(
                search_text(words), council=council, committee=committee, since=since, until=until, kind=kind,
                limit=limit, since_run=since_run, all_editions=all_editions, progress=_print_index_progress,
            )  # fmt: skip
            if review is not None and hits:
                with Output(str(review), "html").open_single("search-review.html") as stream:
                    stream.write(opened.review(hits[0].citation))
        near_hits = hits.near if near or (output_format == "text" and not since_run) else []
        if not hits:
            report_no_matches(hits)
        if output_format != "text":
            columns = (*_HIT_COLUMNS, "difference") if near else _HIT_COLUMNS
            _write_data([*hits, *near_hits], columns, output_format, target)
        else:  # even without hits, or the file would keep those of an earlier search
            items = [_item_text(*item, bold=target.on_terminal) for item in hits.by_item]
            others = [_item_text([hit], 0, bold=target.on_terminal) for hit in near_hits]
            with target.open_single("search.txt", styled=True) as stream:
                stream.write("".join([*items, "Near matches\n------------\n\n" if others else "", *others]))
        if hits.more:
            print_message(f"{hits.more:,} more not shown; raise --limit or narrow the search.")


def report_no_matches(results: SearchResults) -> None:
    """Say what was searched, and suggest a spelling."""
    print_message(f"no matches. {results.searched}")
    if results.suggestion:
        print_message(f"Did you mean: {results.suggestion}")


def _write_data(hits: Sequence[Hit], columns: Sequence[str], output_format: str, target: Output) -> None:
    from pydantic_core import to_json

    with target.open_single(f"search.{output_format}") as stream:
        if output_format == "json":
            stream.write(to_json([_as_data(hit) for hit in hits], indent=2).decode() + "\n")
        else:
            rows = ([str(hit.citation), *(getattr(hit, name) for name in columns[1:])] for hit in hits)
            write_rows(stream, columns, rows, output_format)


def _item_text(hits: Sequence[Hit], more: int, *, bold: bool) -> str:
    """The best hit of an item under the name of its meeting, and the others indented below it."""
    best, *others = hits
    meeting = ", ".join(str(part) for part in dict.fromkeys((best.council, best.committee, best.date)) if part)
    context = (meeting or "Meeting not known", f"item {best.agenda_item}" if best.agenda_item else None)
    below = "".join(_hit_text(hit, (), bold=bold) for hit in others)
    if more:
        below += f"{more:,} more in this item\n"
    return f"{_hit_text(best, context, bold=bold)}{textwrap.indent(below, '  ')}\n"


def _hit_text(hit: Hit, context: Iterable[str | None], *, bold: bool) -> str:
    heading = " ".join(part for part in (hit.number, hit.heading) if part)
    heading = "" if heading == hit.agenda_item else heading
    about = escape_controls(" · ".join(part for part in (*context, hit.kind, heading) if part))
    snippet = "".join(
        typer.style(escape_controls(part), reverse=True) if bold and is_highlighted else escape_controls(part)
        for part, is_highlighted in hit.snippet_parts()
    )
    notes = (escape_controls(str(note)) for note in (hit.difference, hit.citation) if note)
    rest = "\n".join(f"  {line}" for line in (snippet, *notes))
    return f"{typer.style(about, bold=True) if bold else about}\n{rest}\n"


def _as_data(hit: Hit) -> dict[str, Any]:
    data = asdict(hit)
    del data["citation"]["bbox"]  # only useful for drawing
    del data["citation"]["cited_name"]  # `text` has it
    return data | {"citation": data["citation"] | {"text": str(hit.citation)}, "difference": hit.difference}


def _print_index_progress(done: int, total: int) -> None:
    """Show the progress of building the search index, on a terminal only."""
    if total > 1 and sys.stderr.isatty():
        end = "\n" if done == total else ""
        print(f"\ragendaparse: indexing words, {done} of {total} parts", end=end, file=sys.stderr, flush=True)
