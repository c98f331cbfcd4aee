"""Work programmes and forward plans: meetings and the items planned for them."""

from __future__ import annotations

import datetime
from collections.abc import Iterator, Sequence
from dataclasses import replace
from itertools import islice

from agendaparse.extractors.context import Context
from agendaparse.extractors.workplans.entries import entries_by_date, register_entry
from agendaparse.extractors.workplans.find import FoundPlan, find_plans, tidy_title
from agendaparse.extractors.workplans.rows import PlanRow
from agendaparse.grammar.dates import parse_date
from agendaparse.grammar.tables.plan_columns import find_as_at
from agendaparse.grammar.tables.plan_dates import infer_dates
from agendaparse.models.workplan import RegisterEntry, WorkPlan, WorkPlanEntry
from agendaparse.split.paper import Paper

__all__ = ["extract_work_plans", "has_work_plan"]

NOT_READ = frozenset({"front_sheet", "minutes", "blank", "supplement_letter"})
OPENING_BLOCKS = 60  # of a paper, in which its date is looked for


def has_work_plan(paper: Paper) -> bool:
    """Whether a paper has a plan when it is read as a work plan. This builds no models and changes nothing."""
    return bool(find_plans(replace(paper, kind="work_plan")))


def extract_work_plans(papers: Sequence[Paper], ctx: Context) -> tuple[WorkPlan, ...]:
    """Read the work programmes and forward plans of a document."""
    front_sheet = next((paper for paper in papers if paper.kind == "front_sheet"), None)
    found = ((plan, paper) for paper in papers if paper.kind not in NOT_READ for plan in find_plans(paper))
    built = (ctx.guarded(build_plan, plan, paper, front_sheet, ctx) for plan, paper in found)
    return tuple(plan for plan in built if plan is not None)


def build_plan(plan: FoundPlan, paper: Paper, front_sheet: Paper | None, ctx: Context) -> WorkPlan:
    """Build the model of one plan."""
    title = plan.heading.text if plan.heading else paper.title
    as_at = next(filter(None, map(find_as_at, (title or "", *_opening(paper)))), None)
    register = [register_entry(row, ctx) for row in plan.rows]
    if any(entry.date is None and entry.date_raw for entry in register):
        plan_date = as_at or _date_of(front_sheet) or _date_of(paper if paper.kind == "report" else paper.parent)
        register = _with_years(register, _titles(title, paper), plan_date, plan, ctx)
    is_register = any(map(_is_register_row, plan.rows))
    entries = entries_by_date(plan.rows, register, ctx)
    return WorkPlan(
        title=tidy_title(title) if title else None,
        as_at=as_at,
        entries=tuple(_scheduled(entries) if is_register else entries),
        register=tuple(entry for entry in register if entry.title) if is_register else (),
        where=ctx.where(plan.heading or (), plan.sources),
    )


def _titles(title: str | None, paper: Paper) -> list[str]:
    """The titles that may name a plan's year, nearest first."""
    return [text for text in (title, paper.title, paper.parent and paper.parent.title) if text]


def _scheduled(entries: list[WorkPlanEntry]) -> list[WorkPlanEntry]:
    """Leave the items that have no meeting yet to the register, unless none has one."""
    return [entry for entry in entries if entry.date or entry.date_raw] or entries


def _with_years(
    register: list[RegisterEntry], titles: Sequence[str], plan_date: datetime.date | None, plan: FoundPlan, ctx: Context
) -> list[RegisterEntry]:
    """The entries with a date for those printed without a year, and a diagnostic if there are any."""
    dates = infer_dates(list(dict.fromkeys(entry.date_raw for entry in register if entry.date_raw)), titles, plan_date)
    if dates:
        raw, date = next(iter(dates.items()))
        message = f"The work programme prints dates without a year; {raw!r} was read as {date.isoformat()}."
        ctx.add_diagnostic("plan-year-inferred", message, plan.heading or plan.sources[:1])
    return [entry.model_copy(update={"date": dates.get(entry.date_raw or "", entry.date)}) for entry in register]


def _is_register_row(row: PlanRow) -> bool:
    """Whether a row gives more than a title and a date."""
    return len(row.named) > 2 or bool(row.cells.keys() - {"date", "title"})


def _opening(paper: Paper) -> Iterator[str]:
    return (block.text for block in islice(paper.blocks, OPENING_BLOCKS))


def _date_of(paper: Paper | None) -> datetime.date | None:
    """The first full date in a paper's opening lines."""
    return next(filter(None, map(parse_date, _opening(paper))), None) if paper is not None else None
