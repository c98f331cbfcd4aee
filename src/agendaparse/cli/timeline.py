"""The command `timeline`."""

from __future__ import annotations

import textwrap
from collections.abc import Iterator
from typing import TYPE_CHECKING, Annotated, Final

import typer

from agendaparse.cli.archive import ArchiveArgument
from agendaparse.cli.output import Output, OutputOption, TextFormatOption, choose_format, exit_codes, write_rows
from agendaparse.display.console import escape_controls

if TYPE_CHECKING:
    from agendaparse.archive.query.timeline import Timeline
    from agendaparse.archive.reader import Archive

MAX_TEXT_CHARS = 300  # of an event, in the text format
HITS_PER_ITEM: Final = 50  # searched for each item up to the one that is wanted
_COLUMNS: Final = ("date", "committee", "item_id", "kind", "text", "outcome")


def timeline(
    archive: ArchiveArgument,
    words: Annotated[list[str], typer.Argument(metavar="WORDS|ID", help="A search, an item_id or a matter_id.")],
    council: Annotated[str | None, typer.Option("--council", help="Only councils whose name has these words.")] = None,
    hit: Annotated[int, typer.Option("--hit", min=1, metavar="N", help="Follow the Nth item that `search` lists.")] = 1,
    format: TextFormatOption = None,
    output: OutputOption = None,
) -> None:
    """Follow a matter from meeting to meeting: its reports, recommendations, votes and decisions.

    \b
    Examples:
      agendaparse timeline archive flood wall
      agendaparse timeline archive flood wall --hit 3 --format csv
    """  # noqa: D301 (click needs the \b character itself)
    with exit_codes():
        from agendaparse.archive.open import open_archive

        with open_archive(archive) as opened:
            found = _find(opened, " ".join(words), council, hit)
        target, output_format = Output(output), choose_format(format, output, "text")
        if output_format != "text":
            rows = (
                [found.matter_id, *(getattr(event, name) for name in _COLUMNS), str(event.citation)]
                for event in found.events
            ) if found else ()  # fmt: skip
            with target.open_single(f"timeline.{output_format}") as stream:
                write_rows(stream, ("matter_id", *_COLUMNS, "citation"), rows, output_format)
        elif found:
            target.write("".join(f"{escape_controls(line)}\n" for line in _lines(found)))
        if found is None:
            typer.echo("agendaparse: no match belongs to an item of a meeting.", err=True)


def _find(archive: Archive, words: str, council: str | None, hit: int) -> Timeline | None:
    """The timeline of an id, or else of a group of hits. If that has no linked item, the next group is used."""
    if found := archive.timeline(words):
        return found
    items = archive.search(words, council=council, limit=HITS_PER_ITEM * hit).by_item[hit - 1 :]
    return next(filter(None, (archive.timeline(item.hits[0]) for item in items)), None)


def _lines(found: Timeline) -> Iterator[str]:
    yield " · ".join(filter(None, (found.title, found.council)))
    for event in found.events:
        text = textwrap.shorten(event.text or "", MAX_TEXT_CHARS, placeholder=" …")
        if event.kind == "item":
            yield ""
            yield " · ".join(str(part) for part in (event.date, event.committee, text) if part)
        else:
            name = f"{event.kind} ({event.outcome})" if event.outcome else event.kind
            yield f"  {name}: {text}" if text else f"  {name}"
        yield f"    {event.citation}"
