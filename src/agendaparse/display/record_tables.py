"""The columns that are shown for the common types of record. Any other type shows all its fields."""

import re
from collections.abc import Callable, Iterable, Sequence
from typing import Any

from agendaparse.display.status import ARROWS, status_word
from agendaparse.display.view import (
    DisplayTable,
    Line,
    SymbolCell,
    shortened,
    status_cell,
)
from agendaparse.display.wording import (
    FROM_PICTURE,
    attendee,
    cited,
    cited_row,
    commentary_line,
    declarer,
    interest_details,
    joined,
)
from agendaparse.models import (
    Action,
    AgendaItem,
    Application,
    Attendance,
    Declaration,
    Diagnostic,
    Member,
    MinuteParagraph,
    RagRow,
    ReportParagraph,
    Section,
    SectionBlock,
    TextChunk,
)
from agendaparse.models.common import line_span
from agendaparse.models.rag import aspects_of

_EXAMPLE = re.compile(r"[(\[]?\b(?:e\.g\b|eg\b|for example\b)", re.IGNORECASE)  # "Score (e.g. 3x2=6)"
_COLUMN_NUMBER = re.compile(r" \(column \d+\)$")  # which makes a repeated header unique


def table_of(records: Sequence[object]) -> DisplayTable | None:
    """A row for each of some records of one type; None if there are none, or if their type has no such table."""
    build = _TABLES.get(type(records[0])) if records else None
    return build(records) if build else None


def agenda_table(items: Sequence[AgendaItem]) -> DisplayTable:
    """Agenda items with their printed pages."""
    rows = [(item.number, _agenda_title(item), str(item.pages or "")) for item in items]
    return DisplayTable(("", "item", "printed pages"), rows)


def _agenda_title(item: AgendaItem) -> str:
    title = item.title
    if item.exempt:
        title += " (exempt)"
    if item.withdrawn:
        title += " (withdrawn)"
    return title


def members_table(members: Sequence[Member]) -> DisplayTable:
    """Members with their roles."""
    rows = [
        (
            str(member.person),
            member.role.replace("_", " "),
            member.position,
            member.party,
            member.ward,
            cited(member.where),
        )
        for member in members
    ]
    return DisplayTable(("member", "role", "position", "party", "ward", ""), rows)


def _attendance_table(entries: Sequence[Attendance]) -> DisplayTable:
    return DisplayTable(
        ("status", "person", ""), [(entry.status, attendee(entry), cited(entry.where)) for entry in entries]
    )


def applications_table(applications: Sequence[Application], outcome_header: str) -> DisplayTable:
    """Applications with their outcomes, or with the printed comment where there is none."""
    rows = []
    for case in applications:
        subject = [line for line in (Line(case.site or "", "strong"), Line(case.proposal or "")) if line.text]
        rows.append((case.reference, subject, case.outcome or case.outcome_raw, cited(case.where)))
    return DisplayTable(("application", "site and proposal", outcome_header, ""), rows)


def actions_table(actions: Sequence[Action]) -> DisplayTable:
    """Who is to do what, and by when, under the heading of each minute."""
    rows = [(action.owner, action.text, action.due, action.basis, cited(action.where)) for action in actions]
    minutes = [joined((action.minute_number, action.minute_title)) or None for action in actions]
    return DisplayTable(("owner", "action", "due", "basis", ""), rows, groups=minutes)


def _declarations_table(declarations: Sequence[Declaration]) -> DisplayTable:
    rows = [
        (declarer(declaration), *interest_details(declaration), declaration.interest, cited(declaration.where))
        for declaration in declarations
    ]
    return DisplayTable(("declared by", "kind", "in", "", "interest", ""), rows)


def _diagnostics_table(diagnostics: Sequence[Diagnostic]) -> DisplayTable:
    rows = [
        (diagnostic.severity, Line(diagnostic.code, for_readers=""), diagnostic.message, cited(diagnostic.where))
        for diagnostic in diagnostics
    ]
    return DisplayTable(("severity", "code", "message", ""), rows)


def sections_table(sections: Iterable[Section]) -> DisplayTable:
    """The sections of a pack, each with its main reason for review if it has one."""
    rows = [
        (
            "-".join(dict.fromkeys(str(page) for page in (section.first_page, section.last_page) if page)),
            "-".join(map(str, line_span(section.where) or ())),
            section.kind.replace("_", " "),
            section.agenda_item,
            section.title,
            Line(section.quality.reasons[0], for_readers="yes")
            if section.quality and section.quality.reasons
            else None,
        )
        for section in sections
    ]
    return DisplayTable(("PDF pages", "lines", "kind", "item", "title", "needs review"), rows)


def rag_rows_table(rows: Sequence[RagRow]) -> DisplayTable:
    """Rows of a RAG table under the headings of their groups, each with its ratings and commentary below its title.

    A dashboard has a coloured column for each aspect instead of the status.
    """
    aspects = aspects_of(rows, rows[0].cells if rows else ())
    cells = []
    for row in rows:
        statuses = [row.ratings.get(aspect) for aspect in aspects] or [row.status]
        ratings = "" if aspects else _ratings_line(row)
        text = [Line(row.title or ""), Line(ratings), commentary_line(row.commentary)._replace(style="faint")]
        details = (row.actual, row.target, row.lead, row.due, cited_row(row))
        direction = row.direction and SymbolCell(ARROWS[row.direction], row.direction)
        cells.append((row.ref, *map(status_cell, statuses), direction, text, *details))
    rated = list(short_headers(aspects).values()) or ["status"]
    subject = "project" if aspects else "action or measure"
    heading = ("", *rated, "", subject, "actual", "target", "lead", "due", "")
    return DisplayTable(heading, cells, groups=[row.group for row in rows])


def _ratings_line(row: RagRow) -> str:
    names = short_headers(list(row.ratings))
    return "; ".join(f"{names[header]}: {status_word(status)}" for header, status in row.ratings.items())


def short_headers(headers: Sequence[str]) -> dict[str, str]:
    """The short name of each rating, or its whole header where the short names would be equal."""
    names = [_short_header(header) for header in headers]
    return {header: name if names.count(name) == 1 else header for header, name in zip(headers, names, strict=True)}


def _short_header(header: str) -> str:
    """A header without its example and its column's number."""
    name = _COLUMN_NUMBER.sub("", header)
    return _EXAMPLE.split(name)[0].rstrip(" ,:;-–") or name


def _paragraphs_table(paragraphs: Sequence[MinuteParagraph]) -> DisplayTable:
    return DisplayTable((), [(paragraph.label, paragraph.text) for paragraph in paragraphs])


def _report_paragraphs_table(paragraphs: Sequence[ReportParagraph]) -> DisplayTable:
    return DisplayTable(
        (),
        [
            (paragraph.number, [paragraph.text, *(f"• {text}" for text in paragraph.bullets)])
            for paragraph in paragraphs
        ],
    )


def _blocks_table(blocks: Sequence[SectionBlock]) -> DisplayTable:
    rows = [(cited(block.where), _block_kind(block), shortened(block.full_text).splitlines()) for block in blocks]
    return DisplayTable(("", "kind", "text"), rows)


def _block_kind(block: SectionBlock) -> str:
    return joined((block.kind.replace("_", " "), block.table and block.table.from_picture and FROM_PICTURE))


def _chunks_table(chunks: Sequence[TextChunk]) -> DisplayTable:
    names = ("item_number", "section_kind", "first_page", "first_line")
    rows = [
        (*(str(chunk.metadata.get(name) or "") for name in names), shortened(" ".join(chunk.text.split())))
        for chunk in chunks
    ]
    return DisplayTable((*names, "text"), rows)


_TABLES: dict[type, Callable[[Any], DisplayTable]] = {
    AgendaItem: agenda_table,
    Member: members_table,
    Attendance: _attendance_table,
    Action: actions_table,
    Declaration: _declarations_table,
    Diagnostic: _diagnostics_table,
    Section: sections_table,
    SectionBlock: _blocks_table,
    RagRow: rag_rows_table,
    MinuteParagraph: _paragraphs_table,
    ReportParagraph: _report_paragraphs_table,
    TextChunk: _chunks_table,
}
