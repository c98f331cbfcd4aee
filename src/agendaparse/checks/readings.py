"""Evidence from the labelling stage that another reading of a paper may be the right one."""

from __future__ import annotations

from collections.abc import Sized
from typing import TYPE_CHECKING

from agendaparse.extractors.context import Context
from agendaparse.models import Diagnostic
from agendaparse.roles.readings import Choice
from agendaparse.split import Paper

if TYPE_CHECKING:
    from agendaparse.roles.minutes import Outline
    from agendaparse.roles.report.title_block.readings import ReportHead
NARROW_MARGIN = 0.1  # a lead in outline score; ten numbered bold headings score about 7
NAMES_SHOWN = 6


def check_outline(choice: Choice[Sized] | None, paper: Paper, ctx: Context) -> list[Diagnostic]:
    """Report `outline-uncertain` if an outline with other items scored nearly as well as the one used."""
    if choice is None or choice.runner_up is None or choice.margin is None or choice.margin >= NARROW_MARGIN:
        return []
    used, other = len(choice.best.value), len(choice.runner_up.value)
    kind = paper.kind.replace("_", " ")
    return [
        Diagnostic(
            code="outline-uncertain",
            message=f"{used} items were found in the {kind}, but an outline with {other} is about as likely.",
            where=(ctx.cite_box(paper.first_page),),
            counts={"items": used, "alternative": other},
        )
    ]


def check_title_block(choice: Choice[ReportHead], paper: Paper, ctx: Context) -> list[Diagnostic]:
    """Report `title-block-uncertain` if a reading with another title, committee or date scored higher.

    A tie is no warning, because the borders and tags behind the reading that was used then decide.
    """
    if choice.runner_up is None or choice.margin is None or choice.margin >= 0:
        return []
    values = zip(("title", "committee", "date"), choice.best.value.values, choice.runner_up.value.values, strict=True)
    rivals = [f"{field} “{other}”" for field, used, other in values if other and other != used]
    message = f"Another reading of the report's title block is about as likely, with the {' and '.join(rivals)}."
    where = (ctx.cite_box(paper.first_page),)
    return [Diagnostic(code="title-block-uncertain", message=message, where=where)] if rivals else []


def check_attendance(outline: Outline, paper: Paper, ctx: Context) -> list[Diagnostic]:
    """Report `attendance-unaccounted` if the attendance list has name-like words that belong to no attendee."""
    words = outline.attendance.unaccounted
    if not words:
        return []
    shown = ", ".join(words[:NAMES_SHOWN]) + (" …" if len(words) > NAMES_SHOWN else "")
    return [
        Diagnostic(
            code="attendance-unaccounted",
            message=f"These words in the attendance list belong to no attendee: {shown}",
            where=(ctx.cite_box(paper.first_page),),
            counts={"words": len(words)},
        )
    ]
