"""The entry point of the labelling stage for work plans."""

import datetime as dt
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from itertools import islice

from agendaparse.extractors.work_plans.entries import PlannedItem, planned_item
from agendaparse.extractors.work_plans.find import FoundPlan, find_plans, tidy_title
from agendaparse.extractors.work_plans.rows import PlanRow
from agendaparse.grammar.dates import parse_date
from agendaparse.grammar.tables.plan_columns import find_as_at
from agendaparse.grammar.tables.plan_dates import infer_dates, printed_date
from agendaparse.split import Paper

NOT_READ = frozenset({"front_sheet", "minutes", "blank", "supplement_letter"})
OPENING_BLOCKS = 60  # of a paper, in which its date is looked for


@dataclass(frozen=True, slots=True)
class LabelledPlan:
    """A work programme or forward plan.

    Attributes:
        found: Its heading, rows and sources.
        as_at: The date on which it was current, or None.
        items: What each row says.
        is_register: Whether its rows give more than a title and a date.
        inferred_dates: The full date for each date that is printed without a year.
    """

    found: FoundPlan
    title: str | None
    as_at: dt.date | None
    items: Sequence[PlannedItem]
    is_register: bool
    inferred_dates: dict[str, dt.date]


def label_work_plans(papers: Sequence[Paper], pack: Sequence[Paper] = ()) -> list[LabelledPlan]:
    """Find the work programmes and forward plans in some papers. `pack` has all papers, if these are not all."""
    front_sheet = next((paper for paper in pack or papers if paper.kind == "front_sheet"), None)
    readable = (paper for paper in papers if paper.kind not in NOT_READ)
    return [_label_plan(plan, paper, front_sheet) for paper in readable for plan in find_plans(paper)]


def _label_plan(plan: FoundPlan, paper: Paper, front_sheet: Paper | None) -> LabelledPlan:
    title = plan.heading.text if plan.heading else paper.title
    as_at = next(filter(None, map(find_as_at, (title or "", *_opening(paper)))), None)
    items = [planned_item(row) for row in plan.rows]
    dates = list(dict.fromkeys(item.date for item in items if item.date))
    inferred: dict[str, dt.date] = {}
    if None in map(printed_date, dates):
        plan_date = as_at or _date_of(front_sheet) or _date_of(paper if paper.kind == "report" else paper.parent)
        titles = [text for text in (title, paper.title, paper.parent.title if paper.parent else None) if text]
        inferred = infer_dates(dates, titles, plan_date)
    is_register = any(map(_is_register_row, plan.rows))
    return LabelledPlan(plan, tidy_title(title) if title else None, as_at, items, is_register, inferred)


def _is_register_row(row: PlanRow) -> bool:
    return len(row.named) > 2 or bool(row.cells.keys() - {"date", "title"})


def _opening(paper: Paper) -> Iterator[str]:
    return (block.text for block in islice(paper.blocks, OPENING_BLOCKS))


def _date_of(paper: Paper | None) -> dt.date | None:
    """The first full date in a paper's opening lines."""
    return next(filter(None, map(parse_date, _opening(paper))), None) if paper is not None else None
