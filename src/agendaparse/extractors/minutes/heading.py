"""The heading of minutes: council, body, date, venue, when the meeting began and ended.

It is read as the heading of an agenda is; only what is peculiar to minutes stands here.
"""

from __future__ import annotations

import datetime as dt
from collections.abc import Iterable, Sequence
from dataclasses import dataclass

from agendaparse.document import Block, Item
from agendaparse.document.texts import sources_of
from agendaparse.extractors.context import Context
from agendaparse.extractors.meeting import note_year
from agendaparse.extractors.minutes.closing import read_closing
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.attendance_words import attendance_label
from agendaparse.grammar.bodies import is_committee
from agendaparse.grammar.dates import find_dates
from agendaparse.grammar.labels import label_field
from agendaparse.grammar.meeting_times import find_meeting_times
from agendaparse.grammar.minutes_words import DRAFT
from agendaparse.roles.front.bodies import committee_of, council_of
from agendaparse.roles.front.lines import Front, lines_of_items
from agendaparse.roles.front.venue import venue_of
from agendaparse.roles.front.when import Moment, moments_of, time_of
from agendaparse.roles.minutes.outline import Outline
from agendaparse.split.paper import Paper

DRAFTED = ("watermark", "running_head", "running_foot")  # where a page says that it is a draft

BEGINNING = 3  # passages of the first item among which the day may stand

_ANOTHER = regex.compile(  # "The minutes of 5 May were approved" tells of another day
    r"\b(?:approved|signed|confirmed|agreed|accepted|adopted|last|previous|next|correct)\b", regex.IGNORECASE
)
_APPROVAL = regex.compile(r"\b(?:approval|acceptance|confirmation|adoption|previous|last)\b", regex.IGNORECASE)
_TITLE = regex.compile(
    r"\b(?:minutes?|notes|record|cofnodion)\b.*\b(?:of|for|meeting|held)\b|\bmeeting\b.*\bheld\b", regex.IGNORECASE
)
_PAPER = regex.compile(r"\b(?:minutes|notes|record|decisions?|attendance|form)\b", regex.IGNORECASE)
_TELLS = regex.compile(
    r"time|venue|date|location|place|commenc|start|meeting\s+(?:open|start|comm)|the\s+meeting",
    regex.IGNORECASE,
)
_FROM_TO = regex.compile(  # "County Hall - 10.00 am - 11.15 am"
    r"\d\s*(?:[ap]\.?m\.?)?\s*(?:[-–—]|to|until)\s*\d{1,2}(?:[.:]\d\d)?\s*(?:[ap]\.?m|noon)\b", regex.IGNORECASE
)
_STARTED = regex.compile(
    r"\b(?:meeting|chair\w*|it)\b[^.]{0,60}?\b(?:opened|commenced|started|began|convened)\b|\bactual\s+start\b|"
    r"\b(?:council|committee|members)\s+met\s+(?:on|at|in)\b|^\s*start(?:ed)?\s*[:\-–]\s*$",
    regex.IGNORECASE,
)
_ENDED = regex.compile(
    r"\b(?:conclud|finish|clos|end)(?:e?d|ing|es|s)?\b(?:\s+(?:time|of\s+(?:the\s+)?meeting|at))*\s*[:\-–]?\s*$",
    regex.IGNORECASE,
)
_GENERIC = regex.compile(
    r"(?:the\s+)?(?:(?:full|annual|extraordinary|town|parish|community)\s+)*council(?:\s+meeting)?", regex.IGNORECASE
)


@dataclass(slots=True)
class HeadingBlock:
    """What the heading and the closing words of minutes tell of the meeting."""

    council: str | None = None
    committee: str | None = None
    date: dt.date | None = None
    venue: str | None = None
    commenced: dt.time | None = None
    concluded: dt.time | None = None
    draft: bool = False
    next_meeting: dt.date | None = None


def read_heading(paper: Paper, outline: Outline, ctx: Context) -> HeadingBlock:
    """Read the heading and the closing words of minutes."""
    front = Front(lines_of_items(_heading_of(outline.preamble)), paper.pages, listed=True)
    heading = HeadingBlock(draft=_is_draft(paper, front))
    heading.council, heading.committee = _names(front, ctx)
    moments = moments_of(front, ctx.properties)
    if not moments:  # the day stands below those present, or its line was taken for an item
        front = Front(lines_of_items(_opening_of(outline)), paper.pages, listed=True)
        moments = moments_of(front, ctx.properties)
        if heading.council is None and heading.committee is None:
            heading.council, heading.committee = _names(front, ctx)
    if moments:
        heading.date = moments[0].date.date
        note_year(moments[0], ctx)
    _times(heading, front, moments)
    place = venue_of(front, [moment for moment in moments if moment.date.date == heading.date])
    heading.venue = place[0] if place is not None else None
    closing = read_closing(outline, heading.date)
    heading.commenced = heading.commenced or closing.commenced
    heading.concluded = closing.concluded or heading.concluded  # what is told at the end was not planned
    heading.next_meeting = closing.next_meeting
    return heading


def _heading_of(preamble: Sequence[Block]) -> list[Item]:
    """What stands before the first item and tells no attendance; a title ends a list of names that stands above it."""
    found: list[Block] = []
    attended = False
    for passage in preamble:
        if _TITLE.search(passage.text) and not _APPROVAL.search(passage.text):
            attended = False
        elif (label := attendance_label(passage.text)) is not None and label[0] != "public":
            attended = True
        if attended and not _TELLS.match(passage.text) and not _FROM_TO.search(passage.text):
            continue
        found.append(passage)
    return _as_printed(found)


def _as_printed(passages: Iterable[Block]) -> list[Item]:
    return [source.table or source for source in sources_of(passages)]


def _opening_of(outline: Outline) -> list[Item]:
    """All that stands before the business: the preamble and the beginning of what was taken for the first item."""
    bare = next((at for at, item in enumerate(outline.items) if item.body), 0)  # titles with nothing under them
    passages = [*outline.preamble, *(p for item in outline.items[: bare + 1] for p in item.sources)]
    passages += [p for item in outline.items[bare : bare + 1] for p in item.body[:BEGINNING]]
    return _as_printed(passage for passage in passages if not _ANOTHER.search(passage.text))


def _names(front: Front, ctx: Context) -> tuple[str | None, str | None]:
    """The council and the body that met."""
    council = council_of(front, ctx.properties)
    committee = committee_of(front, council, None)
    if committee is None or (council is not None and _GENERIC.fullmatch(committee.name)):
        committee = council
    name = committee.name if committee else _first_line(front.lines)
    labelled = [line for line in front.lines if label_field(line.text.partition(":")[0]) == "committee"]
    told = (text for line in labelled for text, _ in front.values_of(line, len(line.text.partition(":")[0]) + 1))
    return council.name if council else None, next(filter(is_committee, told), name)  # "Decision taken by: Cabinet"


def _first_line(lines: Sequence[Block]) -> str | None:
    """What the heading begins with: minutes of a body without a word for one ("Leisure and Community Services")."""
    text = lines[0].text.strip(" ,:;.–—-|") if lines else ""
    named = not find_dates(text) and not _TITLE.search(text) and not _PAPER.search(text)
    return text if 0 < len(text) < 90 and named else None


def _times(heading: HeadingBlock, front: Front, moments: Sequence[Moment]) -> None:
    """When the meeting began, the real time before the planned one, and when it ended."""
    for line in front.lines:
        for found in find_meeting_times(line.text):
            before = line.text[: found.start]
            if _ENDED.search(before):
                heading.concluded = heading.concluded or found.time
            elif _STARTED.search(before):
                heading.commenced = heading.commenced or found.time
    said = time_of(front, list(moments), moments[0] if moments else None)
    if said is not None:
        heading.commenced = heading.commenced or said[0].time
        heading.concluded = heading.concluded or said[0].until


def _is_draft(paper: Paper, front: Front) -> bool:
    for page in paper.pages:
        marks = ("".join(one.text for one in page.furniture if one.kind == kind) for kind in DRAFTED)
        if any("draft" in mark.lower() for mark in marks):  # a watermark may be drawn letter by letter
            return True
    return any(DRAFT.search(line.text) for line in front.lines[:8])
