"""How search hits are displayed."""

from __future__ import annotations

from bisect import bisect_right
from collections.abc import Iterator, Sequence
from typing import TYPE_CHECKING

from agendaparse.display.view import (
    MAX_ROWS,
    Cell,
    Content,
    DisplayPart,
    DisplayTable,
    Entry,
    Heading,
    Line,
    fold,
    section,
)
from agendaparse.display.wording import (
    FROM_PICTURE,
    body_name,
    citation_line,
    counted,
    index_line,
    joined,
    short_date,
    without_pipes,
)

if TYPE_CHECKING:
    from agendaparse.archive.query.search.hits import Hit, ItemHits, SearchResults
    from agendaparse.archive.query.search.scope import Filters

HITS_IN_SIGHT = 3  # of each item, on a saved page


def results_view(found: SearchResults) -> DisplayPart:
    """The matches, followed by a spelling to try and the near matches."""
    body: list[Content] = [_by_item(found) if found else Line(f"No matches. {found.searched or ''}"), *_advice(found)]
    if found.near:
        rows = [(index_line(index, "near"), _lines(hit)) for index, hit in enumerate(found.near)]
        body.append(DisplayPart("Near matches", [DisplayTable((), rows)]))
    return DisplayPart("", body)


def results_page(found: SearchResults) -> DisplayPart:
    """What was sought, and then every item that matches. Each has its best hits in sight, and the others in a fold."""
    items = _listed_items(found)
    count = counted(len(found) + found.more, "match") or "No matches"
    if items and not found.more:
        count += f" in {counted(len(items), 'item')}"
    title = f"Search for “{found._words}”" if found._words else "Search"
    facts = (joined(filter_phrases(found._filters)), Line(count, "strong"), Line(str(found.searched or ""), "faint"))
    near = [Entry("", _lines(hit), style="ruled") for hit in found.near]
    entries = (_item_entry(*item) for item in items)
    return DisplayPart("", [Heading("", title, facts), *entries, *_advice(found), section("Near matches", near)])


def filter_phrases(filters: Filters) -> Iterator[object]:
    """Yield a phrase for each filter, or a false value if it was not given."""
    yield filters.council and f"Council: {filters.council}"
    yield filters.committee and f"Committee: {filters.committee}"
    yield filters.since and f"From {short_date(filters.since)}"
    yield filters.until and f"Until {short_date(filters.until)}"
    yield filters.kind and f"Kind of text: {filters.kind.replace('_', ' ')}"
    yield filters.added and f"Papers added since {short_date(filters.added)}"
    yield filters.all_editions and "All editions"


def _item_entry(hits: Sequence[Hit], more: int) -> Entry:
    entries = [Entry("", _lines(hit, with_meeting=False)) for hit in hits]
    others = entries[HITS_IN_SIGHT:]
    body = [*entries[:HITS_IN_SIGHT], fold(counted(len(others), "more match"), others)]
    return Entry(_meeting(hits[0]) or "Meeting not known", body, note=counted(len(hits) + more, "match"), style="ruled")


def _advice(found: SearchResults) -> Iterator[Line]:
    if found.more:
        omission = f"{found.more:,} more not shown"
        yield Line(f"{omission}; raise the limit or narrow the search.", for_readers=f"{omission}.")
    if found.suggestion:
        yield Line(f"Did you mean: {found.suggestion}")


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


def _listed_items(found: SearchResults) -> list[tuple[list[Hit], int]]:
    """The hits of each item, without any that were removed from the list, and the number beyond the limit."""
    listed = set(map(id, found))
    items = (([hit for hit in hits if id(hit) in listed], more) for hits, more in found.by_item)
    return [(hits, more) for hits, more in items if hits]


def _by_item(found: SearchResults) -> DisplayTable:
    """Hits grouped by item. Each has its index in the list, and only the first of an item names the meeting.

    If they are too many, the items share the rows, so that a long one does not push out the others.
    """
    indexes = {id(hit): index_line(index) for index, hit in enumerate(found)}
    items = _listed_items(found)
    shares = range(1, MAX_ROWS + 1)
    share = bisect_right(shares, MAX_ROWS, key=lambda share: sum(min(len(hits), share) for hits, _ in items)) or 1
    rows: list[Sequence[Cell]] = []
    for hits, beyond_limit in items[:MAX_ROWS]:
        shown = [_lines(hit, with_meeting=hit is hits[0]) for hit in hits[:share]]
        if more := len(hits) - len(shown) + beyond_limit:
            shown[-1].append(Line(f"{more:,} more in this item", "faint"))
        rows += [(indexes[id(hit)], lines) for hit, lines in zip(hits, shown, strict=False)]
    return DisplayTable((), rows, total=len(rows) + sum(len(hits) for hits, _ in items[MAX_ROWS:]))


def _meeting(hit: Hit) -> str:
    item = f"item {hit.agenda_item}" if hit.agenda_item else None
    return joined((short_date(hit.date), body_name(hit.committee, hit.council), hit.council, item))


def _kind_and_number(hit: Hit) -> tuple[str, str | None]:
    """What a hit is, and its number. In minutes that is the minute's: "resolution", "minute 86"."""
    kind = "" if hit.kind == "other" else hit.kind.replace("_", " ")
    if hit.number and "/minutes/" in (hit.record or ""):
        return "" if kind == "minute" else kind, f"minute {hit.number}"
    return kind, hit.number if hit.number != hit.agenda_item else None


def _lines(hit: Hit, *, with_meeting: bool = True) -> list[Line]:
    pieces = [(without_pipes(text), is_highlighted) for text, is_highlighted in hit.snippet_parts()]
    return [
        Line(_meeting(hit) if with_meeting else "", "strong"),
        Line(joined((*_kind_and_number(hit), hit.heading, hit.from_picture and FROM_PICTURE)), "faint"),
        Line("".join(text for text, _ in pieces), pieces=pieces),
        Line(hit.difference or "", "flagged"),
        citation_line(hit.citation),
    ]
