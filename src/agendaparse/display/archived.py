"""What a notebook shows of an archive: hits, people, meetings and histories as tables, each row with its page."""

from __future__ import annotations

from collections import Counter
from collections.abc import Sequence
from functools import singledispatch
from typing import cast

from lxml.html import HtmlElement
from lxml.html.builder import E

from agendaparse.archive.query.history import RagHistory
from agendaparse.archive.query.meetings import ArchivedMeeting
from agendaparse.archive.query.people import ArchivedPerson
from agendaparse.archive.query.results import NotebookDisplay, ResultList
from agendaparse.archive.query.search import Hit
from agendaparse.archive.reader import Archive
from agendaparse.display.parts import ATTENDED, DECISIONS, Mark, joined, page_name
from agendaparse.display.status import status_word
from agendaparse.display.tables import folded, markup, table
from agendaparse.models.rag import RagStatus

TEXT = 400  # letters of a text that a table shows


def to_html(shown: NotebookDisplay) -> str:
    """Show something of an archive as HTML."""
    return markup(_view(shown))


@singledispatch
def _view(shown: NotebookDisplay) -> HtmlElement:
    raise TypeError(f"{type(shown).__name__} has no table")


@_view.register
def _archive(archive: Archive) -> HtmlElement:
    meetings: dict[tuple[str | None, str | None], list[str]] = {}
    for row in archive.tables["meetings"].rows("council", "committee", "meeting_date"):
        meetings.setdefault((row["council"], row["committee"]), []).append(str(row["meeting_date"] or ""))
    rows = [(*name, str(len(set(days))), min(days), max(days)) for name, days in sorted(meetings.items(), key=str)]
    return E.div(
        E.p(f"{len(archive.tables['files']):,} files"),
        table(("council", "committee", "meetings", "first", "last"), rows),
    )


@_view.register
def _listing(found: ResultList) -> HtmlElement:  # type: ignore[type-arg]
    if not found:
        return E.p("Nothing was found.")
    if isinstance(found[0], Hit):
        return table(("date", "body", "kind", "text", "page"), [_hit(hit) for hit in found])
    if isinstance(found[0], ArchivedPerson):
        heading = ("name", "council", "committees", "meetings", "first", "last")
        return table(heading, [_person_row(person) for person in found])
    return E.div(*map(_view, found))


@_view.register
def _one_hit(hit: Hit) -> HtmlElement:
    return table(("date", "body", "kind", "text", "page"), [_hit(hit)])


def _hit(hit: Hit) -> Sequence[HtmlElement | str | None]:
    item = f"item {hit.agenda_item}" if hit.agenda_item else None
    heading = joined(
        (item, hit.number if hit.number != hit.agenda_item else None, hit.title if hit.title != hit.text else None)
    )
    text = E.div(*([E.div({"class": "faint"}, heading)] if heading else []), hit.snippet)
    body = E.div({"class": "short"}, hit.committee or "", E.div({"class": "faint"}, hit.council or ""))
    return str(hit.date or ""), body, hit.kind.replace("_", " "), text, str(hit.citation)


def _person_row(person: ArchivedPerson) -> Sequence[str | None]:
    days = (str(person.first or ""), str(person.last or ""))
    return person.name, person.council, ", ".join(person.committees), str(len(person.meetings)), *days


@_view.register
def _person(person: ArchivedPerson) -> HtmlElement:
    rows = []
    for date, committee, parts in person.meetings:
        place = next(one.citation for one in person.mentions if (one.date, one.committee) == (date, committee))
        rows.append((str(date), committee, ", ".join(part.replace("_", " ") for part in parts), str(place)))
    told = [E.p(text) for text in (*map(str, person.evidence), *person.doubts)]
    spelt = [folded(f"Spellings ({len(person.spellings)})", E.p("; ".join(person.spellings)), *told)] if told else []
    return E.div(E.h4(joined((person.name, person.council))), table(("date", "body", "part", "page"), rows), *spelt)


@_view.register
def _meeting(meeting: ArchivedMeeting) -> HtmlElement:
    told = [(telling.kind, str(telling.published or ""), str(telling.citation)) for telling in meeting.tellings]
    minutes = {row["id"]: (row["number"], row["title"]) for row in meeting.tables["minutes"].rows()}
    decided = [
        (*minutes.get(row["minute"], ("", "")), f"{DECISIONS[row['kind']]} {_cut(row['text'])}",
         page_name(row["page"], row["label"]))
        for row in meeting.tables["resolutions"].rows()
    ]  # fmt: skip
    came = Counter(row["status"] for row in meeting.tables["attendance"].rows("status"))
    attended = [(name, str(came[status])) for status, name in ATTENDED.items() if status in came]
    return E.div(
        E.h4(joined(dict.fromkeys((meeting.committee, meeting.council, meeting.date)))),
        table(("paper", "published", "page"), told),
        table((), attended),
        folded(f"Decisions ({len(decided)})", table(("", "minute", "decision", ""), decided), opened=True),
    )


@_view.register
def _history(history: RagHistory) -> HtmlElement:
    rows = [
        (str(point.date or ""), point.period, _mark(point.status), point.actual,
         point.target, _cut(point.commentary or ""), str(point.citation))
        for point in history.points
    ]  # fmt: skip
    heading = ("date", "period", "status", "actual", "target", "commentary", "page")
    about = joined((history.committee, history.council))
    return E.div(E.h4(joined((history.ref, history.title))), E.p({"class": "faint"}, about), table(heading, rows))


def _mark(status: str | None) -> Mark:
    known = cast("RagStatus | None", status)
    return Mark(known, status_word(known))


def _cut(text: str) -> str:
    return text if len(text) <= TEXT else f"{text[:TEXT].rsplit(' ', 1)[0]} …"
