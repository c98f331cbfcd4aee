"""How search hits are displayed."""

from __future__ import annotations

from collections.abc import Sequence
from typing import TYPE_CHECKING

from agendaparse.display.view import MAX_ROWS, Cell, Content, DisplayPart, DisplayTable, Line
from agendaparse.display.wording import body_name, citation_line, index_line, joined, short_date, without_pipes

if TYPE_CHECKING:
    from agendaparse.archive.query.search.hits import Hit, ItemHits, SearchResults


def results_view(found: SearchResults) -> DisplayPart:
    """The matches, followed by a spelling to try and the near matches."""
    body: list[Content] = [_by_item(found) if found else Line(f"No matches. {found.searched or ''}")]
    if found.more:
        omission = f"{found.more:,} more not shown"
        body.append(Line(f"{omission}; raise the limit or narrow the search.", for_readers=f"{omission}."))
    if found.suggestion:
        body.append(Line(f"Did you mean: {found.suggestion}"))
    if found.near:
        rows = [(index_line(index, "near"), _lines(hit)) for index, hit in enumerate(found.near)]
        body.append(DisplayPart("Near matches", [DisplayTable((), rows)]))
    return DisplayPart("", body)


def hits_view(hits: Sequence[Hit]) -> DisplayPart:
    """Hits in the order given, each with its index."""
    rows = [(index_line(index), _lines(hit)) for index, hit in enumerate(hits[:MAX_ROWS])]
    return DisplayPart("", [DisplayTable((), rows, total=len(hits))])


def items_view(items: Sequence[ItemHits]) -> DisplayPart:
    """The best hit of each item, with the item's index and its number of matches."""
    rows = [
        (index_line(index), [*_lines(hits[0]), Line(f"Matches in this item: {len(hits) + more:,}", "faint")])
        for index, (hits, more) in enumerate(items[:MAX_ROWS])
    ]
    return DisplayPart("", [DisplayTable((), rows, total=len(items))])


def hit_view(hit: Hit) -> DisplayPart:
    """A hit, with its full text folded below it."""
    is_cut = " ".join(hit.text.split()) not in hit.snippet
    full_text = DisplayPart("Full text", [Line(without_pipes(hit.text))]).folded()
    return DisplayPart("", [*_lines(hit), full_text if is_cut else None])


def _by_item(found: SearchResults) -> DisplayTable:
    """Hits grouped by item. Each has its index in the list, and only the first of an item names the meeting."""
    indexes = {id(hit): index_line(index) for index, hit in enumerate(found)}
    listed = [(hit, item) for item in found.by_item for hit in item.hits if id(hit) in indexes]  # not those removed
    rows: list[Sequence[Cell]] = []
    for hit, (hits, more) in listed[:MAX_ROWS]:
        lines = _lines(hit, with_meeting=hit is hits[0])
        if more and hit is hits[-1]:
            lines.append(Line(f"{more:,} more in this item", "faint"))
        rows.append((indexes[id(hit)], lines))
    return DisplayTable((), rows, total=len(listed))


def _kind_and_number(hit: Hit) -> tuple[str, str | None]:
    """What a hit is, and its number. In minutes that is the minute's: "resolution", "minute 86"."""
    kind = "" if hit.kind == "other" else hit.kind.replace("_", " ")
    if hit.number and "/minutes/" in (hit.record or ""):
        return "" if kind == "minute" else kind, f"minute {hit.number}"
    return kind, hit.number if hit.number != hit.agenda_item else None


def _lines(hit: Hit, *, with_meeting: bool = True) -> list[Line]:
    item = f"item {hit.agenda_item}" if hit.agenda_item else None
    meeting = joined((short_date(hit.date), body_name(hit.committee, hit.council), hit.council, item))
    pieces = [(without_pipes(text), is_highlighted) for text, is_highlighted in hit.snippet_parts()]
    return [
        Line(meeting if with_meeting else "", "strong"),
        Line(joined((*_kind_and_number(hit), hit.heading)), "faint"),
        Line("".join(text for text, _ in pieces), pieces=pieces),
        Line(hit.difference or "", "flagged"),
        citation_line(hit.citation),
    ]
