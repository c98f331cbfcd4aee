"""The notebook view of a pack: collapsible tables, each row with its page."""

from __future__ import annotations

from lxml.html import HtmlElement

from agendaparse.display.parts import DisplayPart, describe_quality, meeting_lines, part_of, parts_of
from agendaparse.display.tables import E, collapsible, markup, table
from agendaparse.models import AgendaPack
from agendaparse.models.common import Model


def to_html(record: Model) -> str | None:
    """Render a pack, minutes, a report, a RAG table or a work plan as HTML.

    Returns None for smaller records, for which `repr` is enough.
    """
    if isinstance(record, AgendaPack):
        committee, when_and_where = meeting_lines(record)
        parts = [_part(part, opened=part.title == "Agenda") for part in parts_of(record)]
        flagged = record.quality is not None and record.quality.needs_review
        quality = E.p({"class": "flagged" if flagged else "faint"}, describe_quality(record.quality))
        return markup(E.div(E.h4(committee), E.p({"class": "faint"}, when_and_where), quality, *parts))
    found = part_of(record)
    return None if found is None else markup(_part(found, opened=True))


def _part(part: DisplayPart, *, opened: bool) -> HtmlElement:
    return collapsible(part.title, *(table(grid.heading, grid.rows) for grid in part.grids if grid.rows), opened=opened)
