"""The command `timeline`."""

from __future__ import annotations

import warnings
from typing import TYPE_CHECKING, Annotated, Final

import typer

from agendaparse.cli.archive import ArchiveArgument
from agendaparse.cli.output import (
    BomOption,
    OutputOption,
    TextFormatOption,
    choose_output,
    exit_codes,
    write_rows,
)
from agendaparse.cli.search import report_no_matches
from agendaparse.cli.shell import search_text
from agendaparse.display.console import print_message

if TYPE_CHECKING:
    from agendaparse.archive.query.timeline import Timeline
    from agendaparse.archive.reader import Archive

HITS_PER_ITEM: Final = 50  # searched for each item up to the one that is wanted
_COLUMNS: Final = ("date", "committee", "item_id", "kind", "text", "outcome")


def timeline(
    archive: ArchiveArgument,
    words: Annotated[list[str], typer.Argument(metavar="WORDS|ID", help="A search, an item_id or a matter_id.")],
    council: Annotated[str | None, typer.Option("--council", help="Only councils whose name has these words.")] = None,
    hit: Annotated[
        int | None,
        typer.Option("--hit", min=1, metavar="N", help="Follow only the matter of the Nth item that `search` lists."),
    ] = None,
    format: TextFormatOption = None,
    output: OutputOption = None,
    bom: BomOption = False,
) -> None:
    """Follow a story from meeting to meeting: its reports, recommendations, interests, votes and decisions.

    Every item that matches is listed by date. Items that are one piece of business have the same matter number.
    Those that only mention the words come last, under "Mentioned in passing".

    \b
    Examples:
      agendaparse timeline archive flood wall
      agendaparse timeline archive flood wall --hit 3 --format csv
    """  # noqa: D301 (click needs the \b character itself)
    with exit_codes():
        from agendaparse.archive.open import archive_needed, open_archive
        from agendaparse.display.plain import to_text

        with archive_needed():
            from agendaparse.archive.displays.timeline import timeline_view

        target, output_format = choose_output(output, format, "text", bom=bom)
        with open_archive(archive) as opened:
            found = _find(opened, search_text(words), council, hit)
            if found is None:
                _explain_nothing(opened, search_text(words), council, hit)
        if output_format != "text":
            rows = (
                [event.matter_id, *(getattr(event, name) for name in _COLUMNS), str(event.citation), event.council,
                 event.is_about]
                for event in found.events
            ) if found else ()  # fmt: skip
            with target.open_single(f"timeline.{output_format}") as stream:
                write_rows(stream, ("matter_id", *_COLUMNS, "citation", "council", "is_about"), rows, output_format)
        else:
            with target.open_single("timeline.txt", styled=True) as stream:
                stream.write(f"{to_text(timeline_view(found, is_whole=True))}\n" if found else "")
        if found and found.left_out:
            print_message(
                f"Matches left out because no item was found for them: {found.left_out:,}. `search` lists them."
            )


def _explain_nothing(archive: Archive, words: str, council: str | None, hit: int | None) -> None:
    hits = archive.search(words, council=council, limit=HITS_PER_ITEM * hit if hit else 1)
    if hits and hit and hit > len(hits.by_item):
        print_message(f"there is no hit {hit}. Give --hit a number from 1 to {len(hits.by_item)}.")
    elif hits:
        print_message("no item of a meeting was found for any match. `search` lists the matches.")
    else:
        report_no_matches(hits)


def _find(archive: Archive, words: str, council: str | None, hit: int | None) -> Timeline | None:
    """The timeline of an id or a search, or of one group of hits. If that has no linked item, the next is used."""
    from agendaparse.archive.query.timeline import NO_ITEM, find_timeline

    if hit is None:
        with warnings.catch_warnings():
            warnings.filterwarnings("ignore", NO_ITEM)  # it advises on Python's methods, and not on commands
            return archive.timeline(words, council=council)
    if found := find_timeline(archive.tables, words):
        return found
    items = archive.search(words, council=council, limit=HITS_PER_ITEM * hit).by_item[hit - 1 :]
    return next(filter(None, (archive.timeline(item.hits[0]) for item in items)), None)
