"""Give each paper the kind that its evidence supports, and report those that stay uncertain."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from itertools import pairwise
from typing import TYPE_CHECKING, NamedTuple

from agendaparse.diagnostics import Severity
from agendaparse.extractors.common.context import Context
from agendaparse.grammar.tables.plan_columns import is_plan_title
from agendaparse.models.section import FRONT_KINDS, SectionKind
from agendaparse.pipeline.classify.enclosures import is_from_other_meeting
from agendaparse.pipeline.classify.evidence import ENCLOSURE_KINDS, KindEvidence, is_uncertain
from agendaparse.pipeline.label import LabelledReport
from agendaparse.split import Paper
from agendaparse.split.cases import cases_in
from agendaparse.split.pages.first_pages import (
    is_appendix,
)
from agendaparse.split.pages.other_papers import (
    is_drawing,
)
from agendaparse.split.paper import revise_papers

if TYPE_CHECKING:
    from agendaparse.extractors.minutes.outline import Outline


class Labelled(NamedTuple):
    """The papers that had to be labelled to find their kinds, and so need not be labelled again."""

    minutes: list[tuple[Paper, Outline]]
    reports: list[LabelledReport]


def resolve_kinds(
    papers: Sequence[Paper],
    ctx: Context,
    *,
    has_agenda: bool = True,
    front: KindEvidence | None = None,
    reports: Sequence[LabelledReport] = (),
) -> tuple[list[Paper], Labelled]:
    """Return the papers with their final kinds, and report `section-uncertain` for each that could be of two, or none.

    Args:
        papers: The papers after the split.
        ctx: Collects the diagnostics.
        has_agenda: Whether agenda items were found. A lone front sheet without any must name the body that meets.
        front: The evidence on the first pages, if they were classified before the split.
        reports: The reports that are labelled already.
    """
    known = {report.paper.place: report.structure for report in reports if _is_from_own_text(report)}
    printed = [paper for paper in papers if paper.kind != "blank"]
    previous = {paper.place: before for before, paper in pairwise(printed)}
    standalone = len(printed) == 1
    is_pack = any(paper.agenda_item or paper.kind in (*FRONT_KINDS, "minutes", "report") for paper in printed[1:])
    labelled = Labelled([], [])

    def resolve(proposed: Paper) -> Paper:
        if proposed.resumes_minutes:
            return proposed
        if front is not None and _is_same_paper(front.paper, proposed):
            evidence = front
        else:
            evidence = KindEvidence(proposed, ctx, known.get(proposed.place))
        paper = proposed.as_kind(evidence.likeliest_kind, "it has more of the structure of that kind")
        if not is_pack and paper.place not in previous and evidence.only_resembles_meeting(paper.kind):
            note = "This paper neither calls nor records a meeting, so it gives no meeting, agenda or minutes."
            ctx.add_diagnostic("section-uncertain", note, list(paper.blocks)[:1], severity="info")
            return paper.as_kind("other", "it neither calls nor records a meeting")
        if has_agenda and is_from_other_meeting(proposed, paper.kind, previous.get(paper.place)):
            paper = paper.as_kind("other", "it is a paper of another meeting")
        else:
            paper = _confirmed(paper, evidence, ctx)
        if standalone:
            kind = _standalone_kind(paper.kind, evidence, has_agenda=has_agenda)
            paper = paper.as_kind(kind, "such a paper counts as that when it is published alone")
        if paper.kind == "minutes" and evidence.needs_minutes_structure and evidence.minutes is not None:
            labelled.minutes.append((evidence.paper, evidence.minutes))
        elif paper.kind == "report" and (structure := evidence.new_report) and _is_labelled_alone(paper):
            labelled.reports.append(LabelledReport(evidence.paper, evidence.paper, structure, ()))
        return replace(paper, kind_choice=evidence.choice if is_uncertain(proposed) else None)

    return revise_papers(papers, resolve), labelled


def _is_labelled_alone(paper: Paper) -> bool:
    """Whether a report is labelled as its evidence was: whole, and without a title or running head from elsewhere."""
    return not (paper.bookmarked or paper.running_heads or paper.listed_title) and len(cases_in(paper)) == 1


def _confirmed(paper: Paper, evidence: KindEvidence, ctx: Context) -> Paper:
    """The paper, which becomes `other` if it can give no true record of its kind."""
    kind = paper.kind
    if kind == "report" and evidence.only_resembles_report:
        return paper.as_kind("other", "it only resembles a report, as a letter, a form or a bare table does")
    if not evidence.is_plausible(kind):
        _report_doubt(f"No {kind} could be read from this paper, so it gives no record.", paper, {kind}, ctx)
        return paper.as_kind("other", f"no {kind} could be read from it")
    if (other := evidence.close_runner_up) is not None:
        message = f"This paper was parsed as {kind}, but it may be {other}.".replace("_", " ")
        _report_doubt(message, paper, {kind, other}, ctx)
    return paper


def _report_doubt(message: str, paper: Paper, kinds: set[SectionKind], ctx: Context) -> None:
    severity: Severity = "info" if kinds <= ENCLOSURE_KINDS else "warning"
    ctx.add_diagnostic("section-uncertain", message, list(paper.blocks)[:1], severity=severity)


def _is_from_own_text(report: LabelledReport) -> bool:
    """Whether a whole paper was labelled without a bookmark or a running head, which are no evidence of its kind."""
    paper = report.paper
    return report.part is paper and not (paper.bookmarked or paper.running_heads)


def _is_same_paper(paper: Paper, other: Paper) -> bool:
    """Whether the split left the first pages as they were classified before it."""
    same_pages = [page.number for page in paper.pages if page.items] == [p.number for p in other.pages if p.items]
    return (
        same_pages and paper.kind == other.kind and paper.kind_probabilities.keys() == other.kind_probabilities.keys()
    )


def _standalone_kind(kind: SectionKind, evidence: KindEvidence, *, has_agenda: bool) -> SectionKind:
    """The kind of a paper published alone. Accounts, budgets and other tables are then reports."""
    if kind == "work_plan" and evidence.has_plan:
        return kind
    titled_as_plan = kind in ("report", "appendix", "other") and is_plan_title(evidence.paper.title or "")
    if kind == "work_plan" or titled_as_plan:
        if evidence.is_report or (not evidence.has_plan and evidence.is_data_tables):
            return "report"
        return "work_plan" if evidence.has_plan else "other"
    if kind == "other" and is_drawing(evidence.paper.pages):
        return kind  # its title panel is not a table of data
    if kind in ("appendix", "other") and evidence.is_data_tables:
        return "report"
    if kind == "other" and evidence.is_completed_form:
        return "report"
    if kind == "other" and is_appendix(evidence.paper.pages, evidence.paper.title):
        return "appendix"  # the split leaves this open for a paper that may be a report
    if kind == "front_sheet" and not has_agenda and not evidence.names_body:
        return "other"  # a poster has a date, a time and a venue too
    return kind
