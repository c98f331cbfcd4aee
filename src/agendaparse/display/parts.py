"""A pack as titled tables, shared by the terminal summary and the notebook view."""

from __future__ import annotations

import datetime as dt
from collections import Counter
from collections.abc import Callable, Iterable, Iterator, Sequence
from functools import singledispatch
from typing import Any, NamedTuple

from agendaparse.checks.quality import warnings_in
from agendaparse.display.status import ARROWS, ordered_counts, status_word
from agendaparse.models import (
    AgendaItem,
    AgendaPack,
    Attendance,
    AttendanceStatus,
    Contact,
    Declaration,
    Diagnostic,
    Member,
    MinuteItem,
    Minutes,
    Motion,
    Person,
    Quality,
    RagTable,
    Recommendation,
    Report,
    Resolution,
    Section,
    SectionBlock,
    Table,
    Where,
    WorkPlan,
)
from agendaparse.models.common import Model, line_span
from agendaparse.models.rag import RagStatus
from agendaparse.text.cells import cells_of
from agendaparse.utils.plurals import plural

MAX_MOTION_CHARS = 240  # enough to identify a motion
ATTENDED: dict[AttendanceStatus, str] = {
    "present": "Present", "virtual": "Attending remotely", "also_present": "Also present", "officer": "Officers",
    "apologies": "Apologies", "absent": "Absent",
}  # fmt: skip
DECISIONS = {"resolved": "RESOLVED", "recommended": "RECOMMENDED", "noted": "NOTED"}
_WITHOUT_CUE = {"resolved": "Decided", "recommended": "Recommended", "noted": "Noted"}
_WITHDREW = {True: "withdrew", False: "stayed", None: None}
_YES_OR_NO = {True: "Yes", False: "No", None: None}
_MOTIONS = {"original": "Motion", "amendment": "Amendment", "substantive": "Substantive motion"}


class StatusCell(NamedTuple):
    """A RAG status, shown in its colour."""

    status: RagStatus | None
    text: str


class ColouredCell(NamedTuple):
    """A cell of a printed table, with the name of its colour."""

    colour: str
    text: str


Cell = str | StatusCell | ColouredCell | list[str] | None
"""The content of a cell. A list is shown one text per line."""


class DisplayTable(NamedTuple):
    """A table. The terminal summary leaves out those with `details` set."""

    heading: tuple[str, ...]
    rows: Sequence[Sequence[Cell]]
    details: bool = False


class DisplayPart(NamedTuple):
    """One part of a pack: a title and its tables. Only a notebook shows its `inner` parts."""

    title: str
    grids: tuple[DisplayTable, ...]
    inner: tuple[DisplayPart, ...] = ()


def meeting_lines(pack: AgendaPack) -> tuple[str, str]:
    """Two lines about a pack's meeting: the committee and council, and the date, time and venue."""
    meeting = pack.meeting or next(iter(pack.minutes), None)
    if meeting is None:
        return pack.source.name or "A document", "No meeting was found."
    time = meeting.commenced if isinstance(meeting, Minutes) else meeting.time
    clock = f"{time:%H:%M}" if time else None
    extra = "supplement" if getattr(meeting, "supplement", False) else None
    bodies = joined(dict.fromkeys((meeting.committee, meeting.council)))
    return bodies, joined((meeting.date, clock, meeting.venue, extra))


def describe_contents(pack: AgendaPack) -> str:
    """What was found, in one line: "12 members, 9 agenda items, 1 set of minutes, 3 reports, 57 RAG rows"."""
    counts = (
        (len(pack.membership), "member", "members"),
        (len(pack.agenda), "agenda item", "agenda items"),
        (len(pack.minutes), "set of minutes", "sets of minutes"),
        (len(pack.reports), "report", "reports"),
        (sum(len(table.rows) for table in pack.rag_tables), "RAG row", "RAG rows"),
        (len(pack.work_plans), "work plan", "work plans"),
    )
    found = ", ".join(f"{count:,} {noun if count == 1 else nouns}" for count, noun, nouns in counts if count)
    if pack.parts is not None:
        return joined((found, f"only {', '.join(pack.parts)} requested"))
    return found or "No members, agenda items, minutes, reports or RAG rows were found"


def parts_of(pack: AgendaPack) -> Iterator[DisplayPart]:
    """The parts of a pack, in display order."""
    if pack.membership:
        yield DisplayPart("Members", (_members_table(pack.membership),))
    if pack.agenda:
        yield DisplayPart("Agenda", (_agenda_table(pack.agenda),))
    for record in (*pack.minutes, *pack.reports, *pack.rag_tables, *pack.work_plans):
        part = part_of(record)
        assert part is not None
        yield part
    if pack.sections:
        tables = (block.table for blocks in coloured_blocks(pack) for block in blocks)
        yield sections_part(pack.sections)._replace(inner=tuple(map(_printed_table, filter(None, tables))))
    if pack.diagnostics:
        yield _diagnostics_part(pack.diagnostics)


def coloured_blocks(pack: AgendaPack) -> Iterator[list[SectionBlock]]:
    """For each section, the coloured tables that no report or minute has, such as a dashboard that stands alone.

    Those on the pages of a RAG table are left out: they are that table, its key or its totals.
    """
    rated = {(place.file, place.page) for table in pack.rag_tables for place in table.where}
    held = {table.rows for report in pack.reports for table in report.tables}
    held |= {table.rows for minutes in pack.minutes for item in minutes.items for table in item.tables}
    for section in pack.sections:
        found = (one for one in section.blocks if one.table and one.table.colours and one.table.rows not in held)
        yield [one for one in found if rated.isdisjoint((place.file, place.page) for place in one.where)]


def describe_quality(quality: Quality | None) -> str:
    """Whether a result needs review and why, and its coverage, in one line."""
    if quality is None:
        return "Quality not assessed"
    verdict = f"Needs review: {', '.join(quality.reasons)}" if quality.needs_review else "No warnings"
    return joined((verdict, quality.coverage is not None and f"coverage {quality.coverage:.0%}"))


def describe_model(pack: AgendaPack) -> str:
    """Which parts a language model chose, in one line; empty if none read the pack."""
    uses = [section.model for section in pack.sections if section.model]
    names = ", ".join(dict.fromkeys(use.name for use in uses))
    parts = ", ".join(dict.fromkeys(part for use in uses for part in use.parts)) or "nothing"
    return f"Chosen by a language model ({names}): {parts}" if uses else ""


def _agenda_title(item: AgendaItem) -> str:
    title = item.title
    if item.exempt:
        title += " (exempt)"
    if item.withdrawn:
        title += " (withdrawn)"
    return title


def _diagnostics_part(diagnostics: Sequence[Diagnostic]) -> DisplayPart:
    """One row for each code, most serious first, with its first message."""
    counts = Counter(one.code for one in diagnostics)
    first: dict[str, Diagnostic] = {}
    for one in (*warnings_in(diagnostics), *diagnostics):
        first.setdefault(one.code, one)
    rows = [(str(counts[code]), one.severity, code, one.message, cited(one.where)) for code, one in first.items()]
    heading = ("count", "severity", "code", "first message", "")
    return DisplayPart("Diagnostics (agendaparse explain CODE)", (DisplayTable(heading, rows),))


def sections_part(sections: Iterable[Section]) -> DisplayPart:
    """The sections of a pack, each with its main reason for review if it has one."""
    rows = [
        (
            "-".join(dict.fromkeys(str(page) for page in (one.first_page, one.last_page) if page)),
            "-".join(map(str, line_span(one.where) or ())),
            one.kind.replace("_", " "),
            one.agenda_item,
            one.title,
            next(iter(one.quality.reasons), None) if one.quality else None,
        )
        for one in sections
    ]
    return DisplayPart(
        "Sections", (DisplayTable(("PDF pages", "lines", "kind", "item", "title", "needs review"), rows),)
    )


@singledispatch
def part_of(record: Model) -> DisplayPart | None:
    """The tables for a record, or None if it is too small to need any."""
    return None


@part_of.register
def _minutes(minutes: Minutes) -> DisplayPart:
    times = " to ".join(f"{time:%H:%M}" for time in (minutes.commenced, minutes.concluded) if time)
    by_status = minutes.attendance_by_status()
    details = [
        ("When", ", ".join(part for part in (_long_date(minutes.date), times) if part)),
        ("Where", minutes.venue),
    ]
    details += [
        (f"{name} ({len(by_status[key])})", attendees(by_status[key]))
        for key, name in ATTENDED.items()
        if key in by_status
    ]
    details += [("Next meeting", _long_date(minutes.next_meeting))]
    draft = "draft, not yet confirmed" if minutes.draft else None
    title = joined((f"Minutes of {minutes.date or 'an undated meeting'}", minutes.committee or minutes.council, draft))
    return DisplayPart(
        title,
        (DisplayTable((), [row for row in details if row[1]]), _items_table(minutes.items)),
        tuple(_printed_table(table) for item in minutes.items for table in item.tables if table.colours),
    )


@part_of.register
def _report(report: Report) -> DisplayPart:
    recommendations = [
        (f"To {recommendation.to}" if recommendation.to else "Recommended", recommendation.full_text)
        for recommendation in report.recommendations
    ]
    header: list[tuple[str, Cell]] = [
        ("Item", report.agenda_item),
        ("By", report.author),
        ("For", report.committee),
        ("Status", report.status),
        ("Key decision", _YES_OR_NO[report.key_decision]),
        ("Portfolio holders", [_person(person) for person in report.portfolio_holders]),
        ("Contacts", [_contact(contact) for contact in report.contact_officers]),
    ]
    implications = [(one.kind, one.text) for one in report.implications]
    title = joined((_titled("Report", report.title), cited(report.where)))
    return DisplayPart(
        title,
        (
            DisplayTable((), [row for row in [*header, *recommendations] if row[1]]),
            DisplayTable((), implications, details=True),
        ),
        tuple(_printed_table(table) for table in report.tables if table.colours),
    )


@part_of.register
def _printed_table(table: Table) -> DisplayPart:
    rows = [[ColouredCell(colour, text) if colour else text for text, colour in row] for row in cells_of(table)]
    heading = table.columns + ("",) * (max(map(len, rows), default=0) - len(table.columns)) if table.columns else ()
    notes = DisplayTable((), [[table.notes]] if table.notes else [])
    return DisplayPart(
        joined((_titled("Table", table.title), cited(table.where))), (DisplayTable(heading, rows), notes)
    )


@part_of.register
def _rag_table(table: RagTable) -> DisplayPart:
    counts = [StatusCell(status, f"{count} {status_word(status)}") for status, count in ordered_counts(table)]
    rows = [
        (row.ref, row.title, StatusCell(row.status, status_word(row.status)), ARROWS[row.direction], row.due,
         row.commentary, cited(row.where))
        for row in table.rows
    ]  # fmt: skip
    heading = ("ref", "action or measure", "status", "", "due", "commentary", "")
    title = joined((_titled("RAG table", table.title), table.period, cited(table.where)))
    return DisplayPart(title, (DisplayTable((), [counts] if counts else []), DisplayTable(heading, rows, details=True)))


@part_of.register
def _work_plan(plan: WorkPlan) -> DisplayPart:
    rows = [(str(entry.date or entry.date_raw or ""), list(entry.items)) for entry in plan.entries]
    as_at = f"as at {plan.as_at}" if plan.as_at else None
    return DisplayPart(joined((_titled("Work plan", plan.title), as_at)), (DisplayTable(("meeting", "items"), rows),))


def table_of(records: Sequence[Model]) -> DisplayTable | None:
    """A row for each of some records of one type; None if there are none, or if their type has no such table."""
    build = _TABLES.get(type(records[0])) if records else None
    return build(records) if build else None


def _agenda_table(items: Sequence[AgendaItem]) -> DisplayTable:
    rows = [(item.number, _agenda_title(item), str(item.pages or "")) for item in items]
    return DisplayTable(("", "item", "printed pages"), rows)


def _members_table(members: Sequence[Member]) -> DisplayTable:
    rows = [
        (_person(member.person), member.role.replace("_", " "), member.party, member.ward, cited(member.where))
        for member in members
    ]
    return DisplayTable(("member", "role", "party", "ward", ""), rows)


def _attendance_table(entries: Sequence[Attendance]) -> DisplayTable:
    return DisplayTable(("status", "person", ""), [(one.status, _attendee(one), cited(one.where)) for one in entries])


def _items_table(items: Sequence[MinuteItem]) -> DisplayTable:
    rows = [(item.number, item.title, list(_outcome_lines(item)), cited(item.where)) for item in items]
    return DisplayTable(("", "minute", "decisions", ""), rows)


def _decisions_table(decisions: Sequence[Resolution]) -> DisplayTable:
    rows = [(one.kind, one.to, one.text, one.basis, cited(one.where)) for one in decisions]
    return DisplayTable(("kind", "to", "decision", "basis", ""), rows)


def _declarations_table(declarations: Sequence[Declaration]) -> DisplayTable:
    rows = [(_declarer(one), *_interest_details(one), one.interest, cited(one.where)) for one in declarations]
    return DisplayTable(("declared by", "kind", "in", "", "interest", ""), rows)


def _recommendations_table(recommendations: Sequence[Recommendation]) -> DisplayTable:
    rows = [(entry.to, entry.full_text, cited(entry.where)) for entry in recommendations]
    return DisplayTable(("to", "recommendation", ""), rows)


def _diagnostics_table(diagnostics: Sequence[Diagnostic]) -> DisplayTable:
    rows = [(one.severity, one.code, one.message, cited(one.where)) for one in diagnostics]
    return DisplayTable(("severity", "code", "message", ""), rows)


_TABLES: dict[type, Callable[[Any], DisplayTable]] = {
    AgendaItem: _agenda_table,
    Member: _members_table,
    Attendance: _attendance_table,
    MinuteItem: _items_table,
    Resolution: _decisions_table,
    Declaration: _declarations_table,
    Recommendation: _recommendations_table,
    Diagnostic: _diagnostics_table,
    Section: lambda sections: sections_part(sections).grids[0],
}


def _outcome_lines(item: MinuteItem) -> Iterator[str]:
    """One line for each declaration, motion, resolution and action of a minute."""
    for declared in item.declarations:
        details = "; ".join(filter(None, _interest_details(declared)))
        yield f"Declared by {_declarer(declared)}{details and f' ({details})'}: {declared.interest or 'an interest'}"
    recorded = {one.motion_index: one.text.casefold() for one in item.resolutions}
    for index, motion in enumerate(item.motions):
        is_repeated = (motion.text or "").casefold().rstrip(".") in recorded.get(index, "")
        yield _motion_line(motion, "" if is_repeated else motion.text or "")
    for decision in item.resolutions:
        addressee = f" to {decision.to}" if decision.to else ""
        yield f"{decision_label(decision.kind, decision.basis)}{addressee}: {decision.text}"
    for action in item.actions:
        owner = ", ".join(part for part in (action.owner, action.due) if part)
        yield f"Action: {action.text}{f' ({owner})' if owner else ''}"


def decision_label(kind: str, basis: str | None) -> str:
    """The word before a decision. Capitals are kept for one that the minutes set apart with a cue."""
    return (_WITHOUT_CUE if basis in ("narrative", "motion") else DECISIONS)[kind]


def _declarer(declaration: Declaration) -> str:
    return _person(declaration.person) if declaration.person else declaration.who or "Members"


def _interest_details(declaration: Declaration) -> tuple[str | None, str | None, str | None]:
    """The class of an interest, its items and whether the member left."""
    kind, items = declaration.kind, declaration.items
    numbers = f"{plural('item', len(items))} {', '.join(items)}" if items else None
    return kind and kind.replace("_", "-"), numbers, _WITHDREW[declaration.withdrew]


def _motion_line(motion: Motion, text: str) -> str:
    movers = " / ".join(_person(one) for one in (motion.proposer, motion.seconder) if one is not None)
    result: list[str] = [motion.outcome] if motion.outcome else []
    if motion.vote is not None:
        sides = (("for", motion.vote.ayes), ("against", motion.vote.noes), ("abstaining", motion.vote.abstentions))
        counted = [f"{side.count} {name}" for name, side in sides if side.count is not None]
        result += counted
        if motion.vote.unanimous and not counted:
            result.append("unanimously")
    text = text if len(text) <= MAX_MOTION_CHARS else f"{text[:MAX_MOTION_CHARS].rsplit(' ', 1)[0]} …"
    head = f"{_MOTIONS.get(motion.kind, 'Procedural motion')}{f' ({movers})' if movers else ''}"
    return f"{head}: {', '.join(result) or 'no outcome recorded'}{f': {text}' if text else ''}"


def attendees(entries: Iterable[Attendance]) -> str:
    """List people in one line, each with their role."""
    return ", ".join(map(_attendee, entries))


def _attendee(entry: Attendance) -> str:
    notes = [{"chair": "Chair", "vice_chair": "Vice-Chair"}[entry.role]] if entry.role else []
    notes += [entry.position] if entry.position else []
    notes += [f"for {_person(entry.substituting_for)}"] if entry.substituting_for else []
    return _person(entry.person) + (f" ({', '.join(notes)})" if notes else "")


def _person(person: Person) -> str:
    return " ".join((*filter(None, (person.office, person.name)), *person.post_nominals))


def _contact(contact: Contact) -> str:
    return ", ".join(filter(None, (contact.name, contact.role, contact.telephone, contact.email)))


def _titled(kind: str, title: str | None) -> str:
    """A title after the kind of its record, unless it starts with that: "Report: Harbour Plan"."""
    if not title:
        return kind
    return title if f"{title} ".casefold().startswith(f"{kind} ".casefold()) else f"{kind}: {title}"


def _long_date(date: dt.date | None) -> str:
    return f"{date:%A} {date.day} {date:%B %Y}" if date else ""


def joined(parts: Iterable[object]) -> str:
    """Join the values that are not empty into one line."""
    return " · ".join(str(part) for part in parts if part)


def cited(where: Iterable[Where]) -> str:
    """The first cited page or line, as `page_name` gives it."""
    place = next((place for place in where if place.page or place.lines), None)
    return "" if place is None else page_name(place.page, place.label, place.lines[0] if place.lines else None)


def page_name(page: int | None, label: str | None, line: int | None = None) -> str:
    """Cite a page: "p. 12" by its printed number, or "PDF p. 14" if it has none. A text file gives "line 212"."""
    if line:
        return f"line\u00a0{line}"
    return f"p.\u00a0{label}" if label else f"PDF\u00a0p.\u00a0{page}" if page else ""
