"""The final kind of each paper, where the classifier left two open or the paper was published alone.

A paper of uncertain kind is labelled as each, on a copy, and the kind that explains more of it wins.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from typing import TYPE_CHECKING

from agendaparse.document import Table
from agendaparse.document.texts import opening_texts
from agendaparse.extractors.context import Context
from agendaparse.extractors.rag import extract_rag_tables
from agendaparse.extractors.workplans import extract_work_plans
from agendaparse.grammar.dates import find_dates
from agendaparse.grammar.meetings.paper_words import says
from agendaparse.grammar.tables.plan_columns import is_plan_title
from agendaparse.models.section import SectionKind
from agendaparse.roles.agenda import ITEM, SUB_ITEM
from agendaparse.roles.front import FrontSheet, label_front_sheet
from agendaparse.split import Paper, revise_papers

if TYPE_CHECKING:
    from agendaparse.roles.minutes import Outline
    from agendaparse.roles.report import ReportStructure
UNLABELLED_SUPPORT = 0.4  # the support of a kind that has no structure to find, such as `other`
FEW = 2  # people or items that make a list


def resolve_kinds(papers: Sequence[Paper], ctx: Context, *, has_agenda: bool = True) -> list[Paper]:
    """Return the papers with their final kinds, and note `section-uncertain` for each that could be of two.

    Args:
        papers: The papers after the split.
        ctx: Collects the diagnostics.
        has_agenda: Whether agenda items were found. A lone front sheet without any must name the body that meets.
    """
    resolved = revise_papers(papers, lambda paper: _resolved(paper, ctx))
    printed = [paper for paper in resolved if paper.kind != "blank"]
    if len(printed) != 1:
        return resolved
    kind = _standalone_kind(printed[0], ctx, has_agenda)
    return revise_papers(resolved, lambda paper: paper if paper.kind == "blank" else replace(paper, kind=kind))


def likeliest_kind(paper: Paper, ctx: Context) -> SectionKind:
    """Weigh the classifier's probability of each kind by how much structure the paper has as that kind."""
    if not _is_uncertain(paper):
        return paper.kind
    return max(paper.kind_probabilities, key=lambda kind: paper.kind_probabilities[kind] * _support(paper, kind, ctx))


def _is_uncertain(paper: Paper) -> bool:
    return len(paper.kind_probabilities) > 1 and paper.kind in paper.kind_probabilities and paper.parent is None


def _resolved(paper: Paper, ctx: Context) -> Paper:
    if _is_unrecognised_report(paper, ctx):
        return replace(paper, kind="report", kind_probabilities={"report": 1.0})
    if not _is_uncertain(paper):
        return paper
    best = likeliest_kind(paper, ctx)
    other = next(kind for kind in paper.kind_probabilities if kind != best)
    message = f"Read as {best}, but it may be {other}.".replace("_", " ")
    ctx.add_diagnostic("section-uncertain", message, list(paper.blocks)[:1])
    return replace(paper, kind=best, kind_probabilities={best: 1.0})


def _is_unrecognised_report(paper: Paper, ctx: Context) -> bool:
    """Whether a paper has the structure of a report although the classifier took it for something else.

    The record of a decision has the labels of a forward plan, and inside a pack a report without labels looks like any
    other enclosure.
    """
    if paper.kind == "work_plan" and not is_plan_title(paper.title or "") and not _has_plan(paper, ctx):
        return _support(paper, "report", ctx) >= UNLABELLED_SUPPORT
    if paper.kind != "other" or paper.first_page == 1 or _is_uncertain(paper):
        return False
    if any(says(text, "motion form") for text in opening_texts(paper.pages[0])):
        return False
    return _support(paper, "report", ctx) >= UNLABELLED_SUPPORT


def _standalone_kind(paper: Paper, ctx: Context, has_agenda: bool) -> SectionKind:
    """Accounts, budgets and other tables published alone are reports, whatever they call themselves."""
    titled_plan = paper.kind in ("report", "appendix", "other") and is_plan_title(paper.title or "")
    if paper.kind == "work_plan" or titled_plan:
        planned = _has_plan(paper, ctx)
        if planned and paper.kind == "work_plan":
            return "work_plan"
        if _support(paper, "report", ctx) >= UNLABELLED_SUPPORT or (not planned and _is_data_tables(paper, ctx)):
            return "report"
        return "work_plan" if planned else "other"
    if paper.kind in ("appendix", "other") and _is_data_tables(paper, ctx):
        return "report"
    if paper.kind == "front_sheet" and not has_agenda and not _names_body(paper, ctx):
        return "other"  # a poster has a date, a time and a venue too
    return paper.kind


def _names_body(paper: Paper, ctx: Context) -> bool:
    meeting = _front_sheet(paper, ctx).announcement
    return meeting is not None and bool(meeting.council or meeting.committee)


def _front_sheet(paper: Paper, ctx: Context) -> FrontSheet:
    return ctx.fresh().guarded(label_front_sheet, [paper.copy_as("front_sheet")], ctx.properties) or FrontSheet()


def _has_plan(paper: Paper, ctx: Context) -> bool:
    trial = ctx.fresh()
    return bool(trial.guarded(extract_work_plans, [paper.copy_as("work_plan")], trial))


def _is_data_tables(paper: Paper, ctx: Context) -> bool:
    """Whether a paper is mostly tables that only a report would hold. RAG tables are records of their own."""
    in_tables = sum(len(item.text) for item in paper.items if isinstance(item, Table))
    if 2 * in_tables < sum(len(item.text) for item in paper.items):
        return False
    trial, copy = ctx.fresh(), paper.copy_as(paper.kind)
    if trial.guarded(extract_rag_tables, [copy], trial):
        return False
    report = _report(paper, ctx)
    return report is not None and bool(report.tables)


def _support(paper: Paper, kind: SectionKind, ctx: Context) -> float:
    """How much of the structure of a kind the paper has, from 0 to 1."""
    if kind == "minutes":
        from agendaparse.roles.minutes import label_minutes  # slow to import

        outline = ctx.fresh().guarded(label_minutes, paper.copy_as(kind).items)
        return _minutes_support(outline) if outline else 0.0
    if kind == "report":
        report = _report(paper, ctx)
        return report.evidence if report else 0.0
    if kind == "front_sheet":
        return _front_sheet_support(_front_sheet(paper, ctx))
    if kind == "work_plan" and is_plan_title(paper.title or "") and _has_plan(paper, ctx):
        return 1.0
    return UNLABELLED_SUPPORT


def _report(paper: Paper, ctx: Context) -> ReportStructure | None:
    from agendaparse.roles.report import label_report  # slow to import

    return ctx.fresh().guarded(label_report, paper.copy_as("report").items)


def _minutes_support(outline: Outline) -> float:
    dated = any(find_dates(block.text) for block in outline.preamble)
    present = sum(one.status in ("present", "virtual") for one in outline.attendance.entries)
    decided = any(item.decisions for item in outline.items)
    return (dated + 2 * (present >= FEW) + decided + (len(outline.items) >= FEW)) / 5


def _front_sheet_support(sheet: FrontSheet) -> float:
    meeting = sheet.announcement
    announced = (meeting.date, meeting.time, meeting.venue) if meeting else ()
    items = sum(entry.has_role(ITEM, SUB_ITEM) for entry in sheet.agenda.entries)
    return (sum(map(bool, announced)) + 2 * (items > FEW)) / 5
