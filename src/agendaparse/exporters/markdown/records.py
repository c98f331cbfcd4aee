"""Markdown of agenda items, minutes, RAG tables and work plans, from their typed fields."""

from collections.abc import Iterator, Sequence

from agendaparse.exporters.markdown import syntax as md
from agendaparse.grammar.text import letters_of
from agendaparse.models import AgendaItem, Attendance, MinuteItem, Minutes, RagRow, RagTable, Resolution, WorkPlan
from agendaparse.models.context.parents import origin_of
from agendaparse.models.prose import with_number


def agenda_item_blocks(item: AgendaItem, depth: int = 1) -> Iterator[str]:
    """The entry of an item on the agenda."""
    yield md.heading(with_number(item.number, item.title), depth)
    yield md.paragraph(item.description or "")
    contacts = (
        filter(None, (contact.name, contact.role, contact.telephone, contact.email)) for contact in item.contacts
    )
    yield md.fields([
        ("Pages", str(item.pages) if item.pages else None),
        ("Exempt", item.exemption or "Yes" if item.exempt else None),
        ("Withdrawn", "Yes" if item.withdrawn else None),
        *(("Contact", ", ".join(details)) for details in contacts),
    ])  # fmt: skip


def minutes_blocks(minutes: Minutes) -> Iterator[str]:
    """The meeting, the attendance and every minute."""
    title = "Draft minutes" if minutes.draft else "Minutes"
    yield md.heading(f"{title}: {minutes.committee}" if minutes.committee else title, 1)
    yield md.fields([
        ("Council", minutes.council),
        ("Date", minutes.date.isoformat() if minutes.date else None),
        ("Venue", minutes.venue),
        ("Commenced", f"{minutes.commenced:%H:%M}" if minutes.commenced else None),
        ("Concluded", f"{minutes.concluded:%H:%M}" if minutes.concluded else None),
        ("Next meeting", minutes.next_meeting.isoformat() if minutes.next_meeting else None),
    ])  # fmt: skip
    for status, entries in minutes.attendance_by_status().items():
        yield md.labelled(f"{status.replace('_', ' ').capitalize()}:", "; ".join(map(_attendee, entries)))
    for item in minutes.items:
        yield from minute_blocks(item, 2)


def _attendee(entry: Attendance) -> str:
    substitute = f"for {entry.substituting_for.name}" if entry.substituting_for else None
    details = ", ".join(filter(None, (entry.role and entry.role.replace("_", "-"), entry.position, substitute)))
    name = " ".join(filter(None, (entry.person.office, entry.person.name, *entry.person.post_nominals)))
    return f"{name} ({details})" if details else name


def minute_blocks(item: MinuteItem, depth: int = 1) -> Iterator[str]:
    """One minute. Tables, resolutions and actions are added only if its paragraphs do not already contain them."""
    yield md.heading(with_number(item.number, item.title) or "Untitled minute", depth)
    for paragraph in item.paragraphs:
        yield md.labelled(paragraph.label, paragraph.text)
    printed = letters_of("".join(f"{paragraph.label or ''} {paragraph.text}" for paragraph in item.paragraphs))
    for table in item.tables:
        cells = letters_of("".join(cell for row in table.rows for cell in row))
        if not cells or table.colours or cells not in printed:
            yield from md.table(table)
            printed += cells
    for resolution in item.resolutions:
        if not _is_printed(resolution, letters_of(item.title or ""), printed):
            word = "decided" if resolution.kind == "resolved" and resolution.basis != "cue" else resolution.kind
            yield md.labelled(f"{word.capitalize()}:", resolution.text)
    for action in item.actions:
        details = [action.text, action.owner, action.due]
        if missing := [text for text in details if text and letters_of(text) not in printed]:
            yield md.labelled("Action:", "; ".join(missing))
    yield from map(md.note, origin_of(item).correction_notes)


def _is_printed(resolution: Resolution, title: str, body: str) -> bool:
    """Whether a minute's text has a decision. One without a cue may start in the heading, or with a row's label."""
    texts = [letters_of(clause.text) for clause in resolution.clauses] or [letters_of(resolution.text)]
    if resolution.basis == "cue":
        return all(text in body for text in texts)
    return all(text[len(text) // 4 :] in title + body for text in texts)


def rag_table_blocks(table: RagTable) -> Iterator[str]:
    """The printed columns, and the status in words, since the page may show it only as a colour."""
    if table.title:
        yield f"**{md.inline(table.title)}**"
    yield md.paragraph(table.period or "")
    columns = list(dict.fromkeys(name for row in table.rows for name in row.cells))
    rows = [[*(row.cells.get(name, "") for name in columns), _status(row)] for row in table.rows]
    if any(row.group for row in table.rows):
        columns = ["Group", *columns]
        rows = [[row.group or "", *cells] for row, cells in zip(table.rows, rows, strict=True)]
    columns.append("RAG status")
    if any(row.ratings for row in table.rows):
        columns.append("Ratings")
        rows = [[*cells, _ratings(row)] for row, cells in zip(table.rows, rows, strict=True)]
    yield md.grid(columns, rows)
    if table.from_picture:
        yield md.FROM_PICTURE


def _status(row: RagRow) -> str:
    return (row.status or "").replace("_", " ")


def _ratings(row: RagRow) -> str:
    return "; ".join(f"{name}: {rating.replace('_', ' ')}" for name, rating in row.ratings.items())


def work_plan_blocks(plan: WorkPlan) -> Iterator[str]:
    """A forward plan as a table; a work programme as a list of items under each meeting date."""
    yield md.heading(plan.title or "Work plan", 1)
    if plan.as_at:
        yield f"As at {plan.as_at.isoformat()}"
    if columns := _register_columns(plan):
        yield md.grid(columns, [[entry.cells.get(name, "") for name in columns] for entry in plan.register])
        return
    for meeting in plan.entries:
        yield md.heading(meeting.date_raw or str(meeting.date or "No date"), 2)
        yield md.bullets(meeting.items)


def _register_columns(plan: WorkPlan) -> Sequence[str]:
    return list(dict.fromkeys(name for entry in plan.register for name in entry.cells))
