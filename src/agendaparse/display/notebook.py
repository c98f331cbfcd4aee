"""The notebook view of a pack and its records: collapsible tables, each row with its page."""

from __future__ import annotations

from lxml.html import HtmlElement

from agendaparse.display.parts import (
    DisplayPart,
    describe_contents,
    describe_quality,
    meeting_lines,
    part_of,
    parts_of,
    table_of,
)
from agendaparse.display.tables import E, collapsible, markup, table
from agendaparse.models import AgendaPack
from agendaparse.models.common import Model


def to_html(value: Model | tuple[Model, ...]) -> str | None:
    """Render a pack, a paper, a table or a tuple of records as HTML.

    Returns None for a small record or an empty tuple, for which `repr` is enough.
    """
    if isinstance(value, AgendaPack):
        committee, when_and_where = meeting_lines(value)
        parts = [_part(part, opened=part.title == "Agenda") for part in parts_of(value)]
        flagged = value.quality is not None and value.quality.needs_review
        quality = E.p({"class": "flagged" if flagged else "faint"}, describe_quality(value.quality))
        contents = E.p(describe_contents(value))
        return markup(E.div(contents, E.h4(committee), E.p({"class": "faint"}, when_and_where), quality, *parts))
    if isinstance(value, tuple) and (grid := table_of(value)):
        return markup(table(grid.heading, grid.rows))
    records = value if isinstance(value, tuple) else (value,)
    parts = [_part(part, opened=len(records) == 1) for part in map(part_of, records) if part]
    return markup(E.div(*parts)) if parts else None


def _part(part: DisplayPart, *, opened: bool) -> HtmlElement:
    grids = (table(grid.heading, grid.rows) for grid in part.grids if grid.rows)
    return collapsible(part.title, *grids, *(_part(inner, opened=False) for inner in part.inner), opened=opened)
