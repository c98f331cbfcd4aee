"""Which of two kinds a paper is where the signs leave it open: it is read as both, and the better reading tells."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from contextlib import contextmanager

from agendaparse.document import Table
from agendaparse.extractors.agenda import extract_agenda
from agendaparse.extractors.context import Context
from agendaparse.extractors.meeting import extract_meeting
from agendaparse.extractors.minutes import extract_minutes
from agendaparse.extractors.rag import extract_rag_tables
from agendaparse.extractors.workplans import extract_work_plans
from agendaparse.grammar.plan_columns import is_plan_title
from agendaparse.models import Minutes
from agendaparse.models.section import SectionKind
from agendaparse.roles.front import FrontSheet, label_front_sheet
from agendaparse.roles.minutes import label_minutes
from agendaparse.roles.report import label_report
from agendaparse.split import Paper

UNREAD = 0.4  # support of a kind that nothing is read from
FEW = 2  # people or items that show a list of them


def settle_kinds(papers: Sequence[Paper], ctx: Context, *, listed: bool = True) -> None:
    """Give each paper that may be of two kinds the one that more can be read as, and say the doubt.

    Accounts, budgets and other tables that stand alone are reports, whatever they call themselves.

    Args:
        papers: The papers; changed.
        ctx: Notes the doubts.
        listed: Whether business was read from the front sheet; one without must name the body that meets.
    """
    for paper in papers:
        if len(paper.likely) > 1 and paper.kind in paper.likely and paper.parent is None:
            found = {kind: share * _support(paper, kind, ctx) for kind, share in paper.likely.items()}
            best = max(found, key=lambda kind: found[kind])
            other = next(kind for kind in paper.likely if kind != best)
            names = (best.replace("_", " "), other.replace("_", " "))
            ctx.note("section-uncertain", "Read as {}, but it may be {}.".format(*names), list(paper.blocks)[:1])
            paper.kind = best
            paper.likely = {best: 1.0}
    alone = [paper for paper in papers if paper.kind != "blank"]
    if len(alone) == 1 and (alone[0].kind == "work_plan" or _is_titled_plan(alone[0])):
        planned = _plans(alone[0], ctx)
        if not planned or alone[0].kind != "work_plan":
            reported = _support(alone[0], "report", ctx) >= UNREAD
            reported = reported or (not planned and _has_tables(alone[0], ctx))
            alone[0].kind = "report" if reported else "work_plan" if planned else "other"
    elif len(alone) == 1 and alone[0].kind in ("appendix", "other"):
        alone[0].kind = "report" if _has_tables(alone[0], ctx) else alone[0].kind
    elif len(alone) == 1 and alone[0].kind == "front_sheet" and not listed and _calls_nobody(alone[0], ctx):
        alone[0].kind = "other"


def _calls_nobody(paper: Paper, ctx: Context) -> bool:
    """Whether a paper with a day and an hour names no body that meets, as a poster does."""
    with _trial(paper, ctx) as trial:
        meeting = (trial.guarded(label_front_sheet, [paper], ctx.properties) or FrontSheet()).announcement
    return meeting is None or not (meeting.council or meeting.committee)


def _is_titled_plan(paper: Paper) -> bool:
    return paper.kind in ("report", "appendix", "other") and is_plan_title(paper.title or "")


def _plans(paper: Paper, ctx: Context) -> bool:
    """Whether planned items are read from a paper that is taken for a work plan."""
    with _trial(paper, ctx) as trial:
        paper.kind = "work_plan"
        return bool(trial.guarded(extract_work_plans, [paper], trial))


def _has_tables(paper: Paper, ctx: Context) -> bool:
    """Whether a paper is made of tables that only a report would hold: those of ratings stand for themselves."""
    tabled = sum(len(item.text) for item in paper.items if isinstance(item, Table))
    if 2 * tabled < sum(len(item.text) for item in paper.items):
        return False
    with _trial(paper, ctx) as trial:
        if trial.guarded(extract_rag_tables, [paper], trial):
            return False
        report = trial.guarded(label_report, paper.items)
    return report is not None and bool(report.tables)


@contextmanager
def _trial(paper: Paper, ctx: Context) -> Iterator[Context]:
    """A context for a reading that decides nothing: its doubts are not told, and the paper is left as it was."""
    kind, roles = paper.kind, [(block, block.role) for block in paper.blocks]
    try:
        yield Context(ctx.labels, ctx.properties, paged=ctx.paged, measured=ctx.measured)
    finally:
        paper.kind = kind
        for block, role in roles:
            block.role = role


def _support(paper: Paper, kind: SectionKind, ctx: Context) -> float:
    """How much of what a kind has to tell is read from a paper, from 0 to 1."""
    with _trial(paper, ctx) as trial:
        paper.kind = kind
        if kind == "minutes":
            outline = trial.guarded(label_minutes, paper.items)
            minutes = trial.guarded(extract_minutes, outline, paper, trial) if outline else None
            return _of_minutes(minutes) if minutes else 0.0
        if kind == "report":
            report = trial.guarded(label_report, paper.items)
            return report.evidence if report else 0.0
        if kind == "front_sheet":
            sheet = trial.guarded(label_front_sheet, [paper], ctx.properties) or FrontSheet()
            meeting = trial.guarded(extract_meeting, sheet, trial)
            items = trial.guarded(extract_agenda, sheet.agenda, trial) or ()
            told = [meeting.date, meeting.time, meeting.venue] if meeting else []
            return (sum(map(bool, told)) + 2 * (len(items) > FEW)) / 5
        if kind == "work_plan" and is_plan_title(paper.title or "") and _plans(paper, ctx):
            return 1.0
        return UNREAD


def _of_minutes(minutes: Minutes) -> float:
    present = [one for one in minutes.attendance if one.status in ("present", "virtual")]
    decided = any(item.resolutions or item.motions or item.actions for item in minutes.items)
    return (bool(minutes.date) + 2 * (len(present) >= FEW) + decided + (len(minutes.items) >= FEW)) / 5
