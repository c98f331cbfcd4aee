"""The entry point of the labelling stage for minutes."""

from __future__ import annotations

from collections.abc import Mapping, Sequence

from agendaparse.document import Item, LaidPage
from agendaparse.roles.applications import body_of, label_applications
from agendaparse.roles.minutes.attendance import label_attendance
from agendaparse.roles.minutes.debate import label_debate
from agendaparse.roles.minutes.decisions import find_decisions
from agendaparse.roles.minutes.declarations import label_declarations
from agendaparse.roles.minutes.meeting import find_minutes_heading
from agendaparse.roles.minutes.outline import Outline, find_outline
from agendaparse.roles.minutes.paragraphs import group_paragraphs


def label_minutes(
    items: Sequence[Item], pages: Sequence[LaidPage] = (), properties: Mapping[str, str] | None = None
) -> Outline:
    """Find the structure of one set of minutes.

    Args:
        items: The blocks and tables of the paper, in reading order.
        pages: Its pages, for running heads, logos and watermarks.
        properties: The file's document properties.

    Returns:
        Everything that `extract_minutes` needs to build the models.
    """
    outline = find_outline(items)
    outline.meeting = find_minutes_heading(outline, pages, properties or {})
    outline.attendance = label_attendance(outline, items)
    names = outline.attendance.people
    council, committee = (one.name if one else None for one in (outline.meeting.council, outline.meeting.committee))
    body = body_of(council, committee, outline.preamble)
    for heading in outline.items:
        heading.declarations = label_declarations(heading.title, heading.body, names)
        heading.paragraphs = group_paragraphs(heading.body, heading.number)
        heading.decisions = find_decisions(heading.body, heading.paragraphs)
        title = heading.sources[0] if heading.sources else None
        heading.motions = label_debate(title, heading.body, heading.paragraphs, heading.decisions, names)
        heading.applications = label_applications(title, heading.title or "", heading.body, heading.decisions, body)
    return outline
