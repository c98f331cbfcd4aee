"""The part of an archive's results that the public may read; see `display/public.py`."""

from collections.abc import Iterator, Sequence
from dataclasses import replace
from itertools import groupby
from typing import Any, Final

from agendaparse.archive.filters import is_in
from agendaparse.archive.query.exempt_rows import ExemptRows, exempt_rows
from agendaparse.archive.query.history import RagHistory, RagPoint
from agendaparse.archive.query.meetings import ArchivedMeeting
from agendaparse.archive.query.persons import ArchivedPerson, AttendanceRate, DeclaredInterest, PersonSource
from agendaparse.archive.query.private_items import items_with_private_titles
from agendaparse.archive.query.tables import TableReader, Tables
from agendaparse.archive.query.timeline import EventSource, Timeline, TimelineEvent
from agendaparse.display.public import all_public, public, refuse
from agendaparse.display.stand_ins import LEFT_OUT
from agendaparse.matching.exempt.flags import is_same
from agendaparse.matching.titles import terms_of

_OWN_WORDS: Final = frozenset(
    """actions applications attendance decision_clauses decisions declarations members minutes motions paragraphs
    rag_periods rag_rows recommendations reports resolutions sections table_cells votes work_plan_entries""".split()
)
"""The tables in which a row has only the words of the record that its `id` names."""

_NO_BUSINESS: Final[dict[str, Any]] = dict.fromkeys(
    ("number", "item_id", "decision", "vote", "motion_text", "motion_outcome")
)


@public.register
def _only_counts(result: Tables | AttendanceRate) -> object:
    return result


@public.register
def _listed_meeting(meeting: ArchivedMeeting) -> ArchivedMeeting:
    """A list has only its names and date. Its own page is filtered by `meeting_view`."""
    return meeting


@public.register
def _table(table: TableReader) -> TableReader:
    if table.name == "figures":  # each has the flag of its own paragraph or table
        return table.where(exempt=False)
    exempt = exempt_rows(table.catalogue)
    if table.name not in _OWN_WORDS:  # a row may quote any paper
        return refuse(table) if exempt.has_any_of(Tables(table.catalogue).json_names) else table
    is_private = exempt.has_part_of if table.name == "minutes" else exempt.has  # that row has all its paragraphs
    private = list(filter(is_private, table.to_arrow("id")["id"].to_pylist()))
    return table.filter(~is_in("id", private)) if private else table


@public.register
def _point(point: RagPoint) -> RagPoint | None:
    return None if point.exempt else point


@public.register
def _history(history: RagHistory) -> RagHistory | None:
    points = all_public(history.points)
    if len(points) == len(history.points):
        return history
    return replace(history, ref=None if history.points[-1].exempt else history.ref, points=points) if points else None


@public.register
def _event(event: TimelineEvent) -> TimelineEvent | None:
    return next(_public_events([event]), None)


@public.register
def _timeline(timeline: Timeline) -> Timeline | None:
    """Its title stays only if the public text has those words. They may be from an exempt title, or a name in one."""
    events = tuple(_public_events(timeline.events))
    if is_same(timeline.events, events):
        return timeline
    if not events:
        return None
    is_title_public = any(terms_of(timeline.title) <= terms_of(event.text) for event in events)
    return replace(timeline, title=timeline.title if is_title_public else LEFT_OUT, events=events)


def _public_events(events: Sequence[TimelineEvent]) -> Iterator[TimelineEvent]:
    sourced: list[tuple[TimelineEvent, EventSource]] = [(event, event._source() or refuse(event)) for event in events]
    for _, (*same,) in groupby(sourced, key=lambda pair: id(pair[1].tables)):
        tables = same[0][1].tables
        exempt = exempt_rows(tables.catalogue)
        untitled = items_with_private_titles(tables, [source.row for event, source in same if event.kind == "item"])
        for event, source in same:
            if event.kind == "item":
                if shown := _heading(event, source, exempt, has_private_title=event.item_id in untitled):
                    yield shown
            elif not _is_exempt_step(event, source, exempt):
                yield event


def _heading(
    event: TimelineEvent, source: EventSource, exempt: ExemptRows, *, has_private_title: bool
) -> TimelineEvent | None:
    """The event that names an item. The warnings about its minute are left out if they may quote private business."""
    row = source.row
    if has_private_title or (row.get("records") and exempt.has(row["id"])):  # or the record of a decision
        return None
    if row.get("warning_codes") and row.get("minute") and exempt.has_part_of(row["minute"]):
        return replace(event)._with_source(source._replace(row=row | {"warning_codes": ""}))
    return event


def _is_exempt_step(event: TimelineEvent, source: EventSource, exempt: ExemptRows) -> bool:
    row = source.row
    if "id" not in row:  # a hit
        return bool(row["exempt"])
    return exempt.has_part_of(row["id"]) if event.kind == "mention" else exempt.has(row["id"])


@public.register
def _person(person: ArchivedPerson) -> ArchivedPerson | None:
    source: PersonSource = person._source() or refuse(person)
    exempt = exempt_rows(source.tables.catalogue)
    mentions = tuple(mention for mention in person.mentions if not exempt.has(mention.record))
    interests = tuple(_public_interests(person.interests, source.tables, exempt))
    if is_same(person.mentions, mentions) and is_same(person.interests, interests):
        return person
    if not mentions:
        return None
    # The evidence and the warnings name other spellings, which may be printed only in private.
    spellings = tuple(name for name in person.spellings if any(mention.name == name for mention in mentions))
    shown = replace(person, mentions=mentions, interests=interests, spellings=spellings, evidence=(), warnings=())
    return shown._with_source(source._replace(with_exempt=False))


def _public_interests(
    interests: Sequence[DeclaredInterest], tables: Tables, exempt: ExemptRows
) -> Iterator[DeclaredInterest]:
    """An interest that was declared in public stays, without the private business that it concerns."""
    declared = tables["all_declarations"].filter(is_in("id", {interest.declaration for interest in interests}))
    private = {
        row["id"] for row in declared.rows("id", "concerns") if any(map(exempt.has_part_of, row["concerns"] or ()))
    }
    for interest in interests:
        if not exempt.has(interest.declaration):
            yield replace(interest, title=LEFT_OUT, **_NO_BUSINESS) if interest.declaration in private else interest
