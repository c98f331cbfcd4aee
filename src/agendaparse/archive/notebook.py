"""Notebook views of an archive and its hits, people, meetings and RAG histories."""

from __future__ import annotations

from collections import Counter
from collections.abc import Sequence
from dataclasses import replace
from functools import singledispatch
from itertools import groupby
from typing import cast

from lxml.html import HtmlElement

from agendaparse.archive.query.citations import Citation
from agendaparse.archive.query.history import RagHistory
from agendaparse.archive.query.interests import describe_interest
from agendaparse.archive.query.meetings import ArchivedMeeting
from agendaparse.archive.query.people import ArchivedPerson
from agendaparse.archive.query.results import NotebookDisplay, ResultList
from agendaparse.archive.query.search import Hit, SearchResults
from agendaparse.archive.query.timeline import Timeline
from agendaparse.archive.reader import Archive
from agendaparse.display.parts import ATTENDED, StatusCell, decision_label, joined, page_name
from agendaparse.display.status import status_word
from agendaparse.display.tables import E, collapsible, markup, table
from agendaparse.models.rag import RagStatus

MAX_TEXT_CHARS = 400  # shown in a table cell
_HIT_COLUMNS = ("date", "body", "kind", "text", "page")


def to_html(value: NotebookDisplay) -> str:
    """Render an archive, or a result from one, as HTML."""
    return markup(_view(value))


@singledispatch
def _view(value: NotebookDisplay) -> HtmlElement:
    raise TypeError(f"{type(value).__name__} has no table")


@_view.register
def _archive(archive: Archive) -> HtmlElement:
    meetings: dict[tuple[str | None, str | None], list[str]] = {}
    for row in archive.tables["meetings"].rows("council", "committee", "meeting_date"):
        meetings.setdefault((row["council"], row["committee"]), []).append(str(row["meeting_date"] or ""))
    rows = [(*name, str(len(set(dates))), min(dates), max(dates)) for name, dates in sorted(meetings.items(), key=str)]
    files = archive.tables["files"]
    return E.div(
        E.p(f"{len(files):,} files; {len(files.where(needs_review=True)):,} need review"),
        table(("council", "committee", "meetings", "first", "last"), rows),
    )


@_view.register
def _listing(found: ResultList) -> HtmlElement:  # type: ignore[type-arg]
    if not found:
        return E.p("Nothing was found.")
    if isinstance(found[0], ArchivedPerson):
        heading = ("name", "council", "committees", "meetings", "first", "last", "attendance")
        return table(heading, [_person_row(person) for person in found])
    return E.div(*map(_view, found))


@_view.register
def _search_results(found: SearchResults) -> HtmlElement:
    parts = [_matches(found) if found else E.p(f"No matches. {found.searched or ''}")]
    if found.suggestion:
        parts.append(E.p(f"Did you mean: {found.suggestion}"))
    if found.near:
        rows = [(f"near[{index}]", *_hit(hit)) for index, hit in enumerate(found.near)]
        parts += [E.h4("Near matches"), table(("", *_HIT_COLUMNS), rows)]
    return E.div(*parts)


def _matches(found: SearchResults) -> HtmlElement:
    """Hits grouped by item. Each has its index in the list, and only the first of an item names the meeting."""
    indexes = {id(hit): str(index) for index, hit in enumerate(found)}
    rows: list[Sequence[HtmlElement | str | None]] = []
    for (best, *others), more in found.by_item:
        rows.append((indexes[id(best)], *_hit(best)))
        rows += [(indexes[id(hit)], None, None, *_hit(hit)[2:]) for hit in others]
        if more:
            rows.append((None, None, None, None, E.div({"class": "faint"}, f"{more:,} more in this item"), None))
    note = [E.p(f"{found.more:,} more not shown; raise the limit or narrow the search.")] if found.more else []
    return E.div(table(("", *_HIT_COLUMNS), rows), *note)


@_view.register
def _one_hit(hit: Hit) -> HtmlElement:
    return table(_HIT_COLUMNS, [_hit(hit)])


def _hit(hit: Hit) -> Sequence[HtmlElement | str | None]:
    item = f"item {hit.agenda_item}" if hit.agenda_item else None
    heading = joined((item, hit.number if hit.number != hit.agenda_item else None, hit.heading))
    text = E.div(
        *([E.div({"class": "faint"}, heading)] if heading else []),
        *(E.mark(part) if is_highlighted else part for part, is_highlighted in hit.snippet_parts()),
        *([E.div({"class": "flagged"}, hit.difference)] if hit.difference else []),
    )
    body = E.div({"class": "short"}, hit.committee or "", E.div({"class": "faint"}, hit.council or ""))
    return str(hit.date or ""), body, hit.kind.replace("_", " "), text, str(hit.citation)


def _person_row(person: ArchivedPerson) -> Sequence[str | None]:
    dates = (str(person.first or ""), str(person.last or ""))
    attendance = str(person.attendance or "")
    return person.name, person.council, ", ".join(person.committees), str(len(person.meetings)), *dates, attendance


@_view.register
def _person(person: ArchivedPerson) -> HtmlElement:
    rows = []
    for date, committee, parts in person.meetings:
        citation = next(one.citation for one in person.mentions if (one.date, one.committee) == (date, committee))
        rows.append((str(date), committee, ", ".join(part.replace("_", " ") for part in parts), str(citation)))
    notes = [E.p(text) for text in (*map(str, person.evidence), *person.warnings)]
    spellings = (
        [collapsible(f"Spellings ({len(person.spellings)})", E.p("; ".join(person.spellings)), *notes)] if notes else []
    )
    rate = [E.p(f"{str(person.attendance).capitalize()}.")] if person.attendance else []
    heading = E.h4(joined((person.name, person.council)))
    return E.div(heading, *rate, table(("date", "body", "part", "page"), rows), *_interests(person), *spellings)


def _interests(person: ArchivedPerson) -> list[HtmlElement]:
    """A table in which only the first row of a declaration describes it."""
    rows = []
    for _, same in groupby(person.interests, key=lambda one: (one.declaration, one.number, one.title)):
        for index, one in enumerate(same):
            declared = (
                str(one.date or ""), _shortened(one.interest or ""), describe_interest(one.kind, one.withdrew),
                joined((one.number, one.title)),
            )  # fmt: skip
            motion = one.vote and joined((f"motion {one.motion_outcome or 'put'}", one.motion_text))
            result = (_shortened(one.decision or motion or ""), one.vote, None if index else _linked(one.citation))
            rows.append((*(None if index else text for text in declared), *result))
    heading = ("date", "interest", "minuted as", "minute", "decision", "their vote", "page")
    title = f"Interests ({len({one.declaration for one in person.interests})})"
    return [collapsible(title, table(heading, rows), opened=True)] if rows else []


@_view.register
def _meeting(meeting: ArchivedMeeting) -> HtmlElement:
    papers = [(paper.kind, str(paper.published or ""), str(paper.citation)) for paper in meeting.documents]
    minutes = {row["id"]: (row["number"], row["title"]) for row in meeting.tables["minutes"].rows()}
    decided = [
        (*minutes.get(row["minute"], ("", "")),
         f"{decision_label(row['kind'], row['basis'])} {_shortened(row['text'])}".strip(),
         page_name(row["page"], row["label"], row["first_line"]))
        for row in meeting.tables["resolutions"].rows()
    ]  # fmt: skip
    counts = Counter(row["status"] for row in meeting.tables["attendance"].rows("status"))
    attended = [(name, str(counts[status])) for status, name in ATTENDED.items() if status in counts]
    return E.div(
        E.h4(joined(dict.fromkeys((meeting.committee, meeting.council, meeting.date)))),
        table(("paper", "published", "page"), papers),
        table((), attended),
        collapsible(f"Decisions ({len(decided)})", table(("", "minute", "decision", ""), decided), opened=True),
    )


@_view.register
def _history(history: RagHistory) -> HtmlElement:
    rows = [
        (str(point.date or ""), point.period, _status_cell(point.status), point.actual,
         point.target, _shortened(point.commentary or ""), str(point.citation))
        for point in history.points
    ]  # fmt: skip
    heading = ("date", "period", "status", "actual", "target", "commentary", "page")
    about = joined((history.committee, history.council))
    return E.div(E.h4(joined((history.ref, history.title))), E.p({"class": "faint"}, about), table(heading, rows))


@_view.register
def _timeline(timeline: Timeline) -> HtmlElement:
    numbers = {} if timeline.matter_id else timeline.matter_numbers
    rows = []
    for event in timeline.events:
        body = joined(dict.fromkeys((None if timeline.council else event.council, event.committee)))
        item = (str(event.date or ""), body, str(numbers.get(event.matter_id or "", "")))
        kind = "item, mention only" if event.kind == "item" and not event.is_about else event.kind
        step = (joined((kind, event.outcome)), _shortened(event.text or ""), _linked(event.citation))
        rows.append((*(item if event.kind == "item" else ("", "", "")), *step))
    heading = ("date", "body", "matter", "step", "text", "page")
    view = E.div(E.h4(joined((timeline.title, timeline.council))), table(heading, rows))
    if timeline.left_out:
        view.append(E.p(f"Matches left out because they belong to no item: {timeline.left_out:,}."))
    return view


def _linked(cited: Citation) -> HtmlElement | str:
    text = str(replace(cited, url=None))
    return E.a(text, href=cited.link) if (cited.link or "").startswith(("http://", "https://")) else text


def _status_cell(status: str | None) -> StatusCell:
    known = cast("RagStatus | None", status)
    return StatusCell(known, status_word(known))


def _shortened(text: str) -> str:
    return text if len(text) <= MAX_TEXT_CHARS else f"{text[:MAX_TEXT_CHARS].rsplit(' ', 1)[0]} …"
