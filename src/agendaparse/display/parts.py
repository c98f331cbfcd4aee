"""The views of a pack and of its papers."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from functools import singledispatch

from agendaparse.checks.quality import warnings_in
from agendaparse.display.columns import one_line
from agendaparse.display.record_tables import (
    actions_table,
    agenda_table,
    applications_table,
    items_table,
    members_table,
    paragraphs_table,
    rag_rows_table,
    sections_table,
    short_headers,
)
from agendaparse.display.status import COLOURS, ordered_counts, repeats_note, status_word
from agendaparse.display.view import (
    Cell,
    ColouredCell,
    Content,
    DisplayPart,
    DisplayTable,
    Line,
    StatusCell,
    labelled,
    shortened,
    status_cell,
)
from agendaparse.display.wording import (
    ATTENDED,
    attendees,
    cited,
    contact_line,
    joined,
    long_date,
    meeting_status,
    outcome_lines,
    titled,
    warning_note,
)
from agendaparse.full_text.cells import cells_of
from agendaparse.matching.repeats import find_repeats, repeated_rows
from agendaparse.models import (
    AgendaPack,
    Diagnostic,
    ItemPapers,
    Member,
    MinuteItem,
    Minutes,
    Quality,
    RagRow,
    RagTable,
    Report,
    SectionBlock,
    Table,
    WorkPlan,
)
from agendaparse.models.rag import RagStatus
from agendaparse.utils.grouping import group_pairs

MAX_SUMMARY_CHARS = 240  # of a report's own summary, in the summary of its pack
MAX_TITLE_CHARS = 120  # of a red or amber row there
MAX_AMBER_ROWS = 20  # of one table there
_YES_OR_NO = {True: "Yes", False: "No", None: None}


def meeting_lines(pack: AgendaPack) -> tuple[str, str]:
    """Two lines about a pack's meeting: the committee and council, and the date, time and venue."""
    meeting = pack.meeting or next(iter(pack.minutes), None)
    if meeting is None:
        return pack.source.name or "A document", "No meeting was found."
    time = meeting.commenced if isinstance(meeting, Minutes) else meeting.time
    clock = f"{time:%H:%M}" if time else None
    extra = "supplement" if getattr(meeting, "supplement", False) else None
    bodies = joined(dict.fromkeys((meeting.committee, meeting.council)))
    return bodies, joined((pack.meeting and meeting_status(pack.meeting), meeting.date, clock, meeting.venue, extra))


def describe_contents(pack: AgendaPack) -> str:
    """What was found, in one line: "12 members, 9 agenda items, 1 set of minutes, 3 reports, 57 RAG rows"."""
    repeats = find_repeats(pack.rag_tables)
    rag_rows = sum(len(table.rows) for table in pack.rag_tables) - len(repeated_rows(repeats))
    note = repeats_note(repeats.values())
    counts = (
        (len(pack.membership), "member", "members"),
        (len(pack.agenda), "agenda item", "agenda items"),
        (len(pack.minutes), "set of minutes", "sets of minutes"),
        (len(pack.reports), "report", "reports"),
        (rag_rows, f"RAG row{note}", f"RAG rows{note}"),
        (len(pack.work_plans), "work plan", "work plans"),
    )
    found = ", ".join(f"{count:,} {noun if count == 1 else nouns}" for count, noun, nouns in counts if count)
    if pack.parts is not None:
        return joined((found, f"only {', '.join(pack.parts)} requested"))
    return found or "No members, agenda items, minutes, reports or RAG rows were found"


def parts_of(pack: AgendaPack) -> Iterator[DisplayPart]:
    """The parts of a pack, in display order."""
    if pack.membership:
        yield DisplayPart("Members", [members_table(pack.membership)], _members_summary(pack.membership)).folded()
    if pack.agenda:
        yield DisplayPart("Agenda", (agenda_table(pack.agenda),))
    if listed := [found for item in pack.agenda for found in item.applications]:
        yield DisplayPart("Applications on the agenda", [applications_table(listed, "note")]).folded()
    decided = [found for minutes in pack.minutes for item in minutes.items for found in item.applications]
    if decided:
        yield DisplayPart("Applications in the minutes", [applications_table(decided, "outcome")]).folded()
    if proposed := [found for report in pack.reports for found in report.applications]:
        yield DisplayPart("Applications in the reports", [applications_table(proposed, "recommended")]).folded()
    for record in (*pack.minutes, *pack.reports, *pack.rag_tables, *pack.work_plans):
        part = part_of(record)
        assert part is not None
        yield part.folded()
    if pack.sections:
        tables = (block.table for blocks in coloured_blocks(pack) for block in blocks)
        sections = sections_table(pack.sections)
        yield DisplayPart("Sections", [sections, *_coloured(filter(None, tables))], [sections]).folded()
    if pack.diagnostics:
        yield _diagnostics_part(pack.diagnostics).folded()


def _members_summary(members: Sequence[Member]) -> list[Content] | None:
    """A line for each role, unless the members have parties or wards, which need the table."""
    if any(member.party or member.ward for member in members):
        return None
    by_role = group_pairs((member.role.replace("_", " "), str(member.person)) for member in members)
    return [labelled((role, ", ".join(names)) for role, names in by_role.items())]


def _coloured(tables: Iterable[Table]) -> list[DisplayPart]:
    return [_printed_table(table).folded() for table in tables if table.colours]


def coloured_blocks(pack: AgendaPack) -> Iterator[list[SectionBlock]]:
    """For each section, the coloured tables that no report or minute has, such as a dashboard that stands alone.

    Those on the pages of a RAG table are left out: they are that table, its key or its totals.
    """
    rated = {(place.file, place.page) for table in pack.rag_tables for place in table.where}
    held = {table.rows for report in pack.reports for table in report.tables}
    held |= {table.rows for minutes in pack.minutes for item in minutes.items for table in item.tables}
    for section in pack.sections:
        found = (
            block for block in section.blocks if block.table and block.table.colours and block.table.rows not in held
        )
        yield [block for block in found if rated.isdisjoint((place.file, place.page) for place in block.where)]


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


def _diagnostics_part(diagnostics: Sequence[Diagnostic]) -> DisplayPart:
    """One row for each code, most serious first, with its first message. The summary only names the notes."""
    counts = Counter(diagnostic.code for diagnostic in diagnostics)
    first: dict[str, Diagnostic] = {}
    for diagnostic in (*warnings_in(diagnostics), *diagnostics):
        first.setdefault(diagnostic.code, diagnostic)
    rows = [
        (str(counts[code]), diagnostic.severity, code, diagnostic.message, cited(diagnostic.where))
        for code, diagnostic in first.items()
    ]
    heading = ("count", "severity", "code", "first message", "")
    notes = [code for code, diagnostic in first.items() if diagnostic.severity == "info"]
    summary: list[Content] = [DisplayTable(heading, rows[: len(rows) - len(notes)])]
    if notes:
        named = ", ".join(code if counts[code] == 1 else f"{code} ({counts[code]})" for code in notes)
        summary.append(Line(f"Notes that need no action: {named}", "faint"))
    return DisplayPart("Diagnostics (agendaparse explain CODE)", [DisplayTable(heading, rows)], summary)


@singledispatch
def part_of(record: object) -> DisplayPart | None:
    """The view of a record, or None if its type has none of its own."""
    return None


@part_of.register
def _pack(pack: AgendaPack) -> DisplayPart:
    committee, when_and_where = meeting_lines(pack)
    is_flagged = pack.quality is not None and pack.quality.needs_review
    lines = (
        Line(describe_contents(pack)),
        Line(committee, "strong"),
        Line(when_and_where, "flagged" if pack.meeting and pack.meeting.not_held else "faint"),
        Line(describe_quality(pack.quality), "flagged" if is_flagged else "faint"),
    )
    return DisplayPart("", [*lines, *parts_of(pack)])


@part_of.register
def _item_papers(papers: ItemPapers) -> DisplayPart:
    item = papers.item
    records = (*papers.reports, *papers.minutes, *papers.rag_tables, *papers.work_plans)
    parts = [part.folded() if index else part for index, part in enumerate(map(part_of, records)) if part]
    body: list[Content] = [
        Line(item.description or ""),
        applications_table(item.applications, "note"),
        sections_table(papers.sections),
        *parts,
    ]
    if not papers.sections and not parts:
        body.append(Line("No papers were found for this item."))
    return DisplayPart(joined((item.number and f"Item {item.number}", item.title, item.pages)), body)


@part_of.register
def _minute(item: MinuteItem) -> DisplayPart:
    marks = (item.exempt and "exempt", item.deferred and "deferred")
    title = joined((f"Minute {item.number or ''}".strip(), item.title, *marks, cited(item.where)))
    return DisplayPart(
        title,
        [
            Line(note, "flagged") if (note := warning_note(item)) else None,
            labelled([("Group", item.group), ("Agenda item", item.agenda_item)]),
            *map(Line, outcome_lines(item)),
            applications_table(item.applications, "outcome"),
            DisplayPart("Text", [paragraphs_table(item.paragraphs)]) if item.paragraphs else None,
            *(_printed_table(table).folded() for table in item.tables),
        ],
    )


@part_of.register
def _minutes(minutes: Minutes) -> DisplayPart:
    times = " to ".join(f"{time:%H:%M}" for time in (minutes.commenced, minutes.concluded) if time)
    if minutes.concluded and not minutes.commenced:
        times = f"ended at {times}"
    by_status = minutes.attendance_by_status()
    details = [
        ("When", ", ".join(part for part in (long_date(minutes.date), times) if part)),
        ("Where", minutes.venue),
    ]
    details += [
        (f"{name} ({len(by_status[key])})", attendees(by_status[key]))
        for key, name in ATTENDED.items()
        if key in by_status
    ]
    details += [("Next meeting", long_date(minutes.next_meeting))]
    draft = "draft, not yet confirmed" if minutes.draft else None
    title = joined((f"Minutes of {minutes.date or 'an undated meeting'}", minutes.committee or minutes.council, draft))
    summary = [labelled(details), items_table(minutes.items)]
    body: list[Content] = [*summary]
    if actions := minutes.actions():
        body.append(DisplayPart(f"Actions ({len(actions)})", [actions_table(actions)]).folded())
    return DisplayPart(title, [*body, *_coloured(table for item in minutes.items for table in item.tables)], summary)


@part_of.register
def _report(report: Report) -> DisplayPart:
    opening = [("Summary", report.executive_summary), ("Purpose", report.purpose)]
    proposals: list[tuple[str, Cell]] = [
        (
            "Recommendation",
            [f"To {recommendation.to}:", recommendation.full_text] if recommendation.to else recommendation.full_text,
        )
        for recommendation in report.recommendations
    ]
    proposals.append(("Decision", report.decision))
    header: list[tuple[str, Cell]] = [
        ("Item", report.agenda_item),
        ("By", report.author),
        ("For", report.committee),
        ("Status", report.status),
        ("Key decision", _YES_OR_NO[report.key_decision]),
        ("Portfolio holders", [str(person) for person in report.portfolio_holders]),
        ("Contacts", [contact_line(contact) for contact in report.contact_officers]),
    ]
    body: list[Content] = [labelled([*opening, *proposals, ("Reason", report.reason_for_recommendation), *header])]
    if report.applications:
        body.append(applications_table(report.applications, "recommended"))
    if report.implications:
        implications = DisplayTable((), [(implication.kind, implication.text) for implication in report.implications])
        body.append(DisplayPart("Implications", [implications]).folded())
    brief = [(label, shortened(text, MAX_SUMMARY_CHARS)) for label, text in opening if text][:1]
    about = Line(joined(f"{label}: {one_line(value)}" for label, value in header if value), "faint")
    title = joined((titled("Report", report.title), cited(report.where)))
    return DisplayPart(title, [*body, *_coloured(report.tables)], [labelled([*brief, *proposals]), about])


@part_of.register
def _printed_table(table: Table) -> DisplayPart:
    rows = [[ColouredCell(colour, text) if colour else text for text, colour in row] for row in cells_of(table)]
    heading = table.columns + ("",) * (max(map(len, rows), default=0) - len(table.columns)) if table.columns else ()
    notes = DisplayTable((), [[table.notes]] if table.notes else [])
    return DisplayPart(joined((titled("Table", table.title), cited(table.where))), (DisplayTable(heading, rows), notes))


@part_of.register
def _rag_table(table: RagTable) -> DisplayPart:
    title = joined((titled("RAG table", table.title), table.period, cited(table.where)))
    totals = _rag_totals(table)
    return DisplayPart(title, [*totals, rag_rows_table(table.rows)], [*totals, *_rows_of_concern(table)])


def _rag_totals(table: RagTable) -> list[Content]:
    """The number of rows of each status. A dashboard has a line for each aspect."""

    def cells(aspect: str | None) -> dict[RagStatus | None, StatusCell]:
        return {status: StatusCell(status, f"{n} {status_word(status)}") for status, n in ordered_counts(table, aspect)}

    if aspects := table.aspects:
        rows = [(name, *map(cells(aspect).get, COLOURS)) for aspect, name in short_headers(aspects).items()]
        return [Line("No overall status", "faint"), DisplayTable((), rows)]
    return [DisplayTable((), [list(cells(None).values())] if table.rows else [])]


def _rows_of_concern(table: RagTable) -> Iterator[Content]:
    """All the red rows, and then the first amber ones. Those of a dashboard are so in any aspect."""
    aspects = short_headers(table.aspects)

    def cells(row: RagRow) -> list[StatusCell]:
        if not aspects:
            return [status_cell(row.status)]
        ratings = ((name, row.ratings.get(aspect)) for aspect, name in aspects.items())
        return [StatusCell(status, f"{name}: {status_word(status)}") for name, status in ratings]

    rated = [(row, {*row.ratings.values()} if aspects else {row.status}) for row in table.rows]
    red = [row for row, statuses in rated if "red" in statuses]
    amber = [row for row, statuses in rated if "amber" in statuses and "red" not in statuses]
    shown = red + amber[:MAX_AMBER_ROWS]
    yield DisplayTable(
        (),
        [(*cells(row), row.ref, cited(row.where), shortened(row.title, MAX_TITLE_CHARS)) for row in shown],
    )
    if len(amber) > MAX_AMBER_ROWS:
        yield Line(f"… {len(amber) - MAX_AMBER_ROWS:,} more amber", "faint")


@part_of.register
def _work_plan(plan: WorkPlan) -> DisplayPart:
    rows = [(str(entry.date or entry.date_raw or ""), list(entry.items)) for entry in plan.entries]
    as_at = f"as at {plan.as_at}" if plan.as_at else None
    meetings = DisplayTable(("meeting", "items"), rows)
    decisions = [
        (
            str(entry.date or entry.date_raw or ""),
            entry.title,
            entry.decision_taker,
            entry.lead_officer,
            cited(entry.where),
        )
        for entry in plan.register
    ]
    register = DisplayTable(("date", "decision", "taken by", "lead", ""), decisions)
    return DisplayPart(joined((titled("Work plan", plan.title), as_at)), [meetings, register], [meetings])
