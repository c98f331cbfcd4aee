"""The notebook view of the report of `check`."""

from __future__ import annotations

from typing import TYPE_CHECKING

from lxml.html import HtmlElement

from agendaparse.display.tables import E, markup, table

if TYPE_CHECKING:
    from agendaparse.triage import CheckReport, ReviewGroup


def to_html(report: CheckReport) -> str:
    """Render a report as a table, with a row for each group of papers."""
    groups = [table(("papers", "reason", "council", "examples"), list(map(_row, report.groups)))] * bool(report.groups)
    return markup(E.div(E.h4(report.headline), *groups, *map(E.p, report.notes)))


def _row(group: ReviewGroup) -> tuple[str, HtmlElement, str | None, HtmlElement]:
    others = (E.div({"class": "faint"}, f"also {reason} ({count})") for reason, count in group.other_reasons.items())
    examples = (E.div(E.div({"class": "faint"}, place), message) for place, message in group.examples)
    return f"{len(group.papers):,}", E.div({"class": "short"}, group.reason, *others), group.council, E.div(*examples)
