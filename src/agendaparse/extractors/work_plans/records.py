"""Build the models of work programmes and forward plans."""

from collections.abc import Sequence

from agendaparse.extractors.common.context import Context
from agendaparse.extractors.work_plans.entries import PlannedItem
from agendaparse.extractors.work_plans.label import LabelledPlan
from agendaparse.grammar.tables.plan_dates import has_no_date, printed_date
from agendaparse.models.workplan import RegisterEntry, WorkPlan, WorkPlanEntry
from agendaparse.utils.grouping import group_pairs


def build_work_plans(plans: Sequence[LabelledPlan], ctx: Context) -> tuple[WorkPlan, ...]:
    """Build the model of each plan."""
    built = (ctx.guarded(_build_plan, plan, ctx) for plan in plans)
    return tuple(plan for plan in built if plan is not None)


def _build_plan(plan: LabelledPlan, ctx: Context) -> WorkPlan:
    heading = plan.found.heading
    sources = plan.found.sources
    if plan.inferred_dates:
        raw, date = next(iter(plan.inferred_dates.items()))
        message = f"The work programme prints dates without a year; {raw!r} was read as {date.isoformat()}."
        ctx.add_diagnostic("plan-year-inferred", message, heading or sources[:1])
    register = [_register_entry(item, plan, ctx) for item in plan.items]
    entries = _entries_by_date(plan.items, register, ctx)
    return WorkPlan(
        title=plan.title,
        as_at=plan.as_at,
        entries=tuple(_scheduled(entries) if plan.is_register else entries),
        register=tuple(entry for entry in register if entry.title) if plan.is_register else (),
        where=ctx.where(heading or (), sources),
    )


def _register_entry(item: PlannedItem, plan: LabelledPlan, ctx: Context) -> RegisterEntry:
    return RegisterEntry(
        title=item.title,
        date=plan.inferred_dates.get(item.date) or printed_date(item.date),
        date_raw=item.date or None,
        decision_taker=item.decision_taker or None,
        lead_officer=item.row.text("lead_officer") or None,
        kind=item.row.text("kind") or None,
        key_decision=item.key_decision,
        exempt=item.exempt,
        summary=item.summary or None,
        cells=item.row.named,
        where=ctx.where(item.row.cells.values()),
    )


def _entries_by_date(
    items: Sequence[PlannedItem], register: Sequence[RegisterEntry], ctx: Context
) -> list[WorkPlanEntry]:
    """The titles planned for each date, in order of first appearance. `register` has an entry for each item."""
    by_date = group_pairs((entry.date or entry.date_raw, number) for number, entry in enumerate(register))
    return [
        WorkPlanEntry(
            date=register[numbers[0]].date,
            date_raw=register[numbers[0]].date_raw,
            items=tuple(register[number].title for number in numbers if register[number].title),
            where=ctx.where(cell for number in numbers for cell in items[number].row.cells.values()),
        )
        for numbers in by_date.values()
    ]


def _scheduled(entries: list[WorkPlanEntry]) -> list[WorkPlanEntry]:
    """Leave the items that have no meeting yet to the register, unless none has one."""
    return [entry for entry in entries if entry.date or not has_no_date(entry.date_raw or "")] or entries
