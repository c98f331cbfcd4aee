"""The labelling stage: the structure of every paper of a pack.

The rules for minutes and for reports are most of the package, so they are imported only for a pack that has any.
"""

from __future__ import annotations

from collections.abc import Collection, Iterator, Sequence
from dataclasses import dataclass
from typing import TYPE_CHECKING, NamedTuple

from agendaparse.document import Block, RoleName
from agendaparse.extractors.agenda.label import Agenda
from agendaparse.extractors.common.context import Context
from agendaparse.extractors.meeting.label import FrontSheet
from agendaparse.extractors.rag_tables.label import LabelledRagTable, label_rag_tables
from agendaparse.extractors.source_roles import SourceRoles
from agendaparse.extractors.work_plans.label import LabelledPlan, label_work_plans
from agendaparse.models.pack import PartName
from agendaparse.models.section import FRONT_KINDS
from agendaparse.pipeline.label_front import PackFront
from agendaparse.split import Paper
from agendaparse.split.bound_minutes import whole_paper
from agendaparse.split.cases import cases_in
from agendaparse.utils.grouping import group_pairs
from agendaparse.utils.readings import Choice

if TYPE_CHECKING:
    from agendaparse.extractors.minutes.outline import Outline
    from agendaparse.extractors.reports.structure import DataTable, ReportStructure


@dataclass(frozen=True, slots=True)
class LabelledReport:
    """One report. A schedule of planning applications is one paper with a report for each application.

    Attributes:
        paper: The paper that holds it.
        part: The part of the paper that is this report.
        structure: Its title block, sections and tables.
        appendix_tables: The data tables of the appendices that follow it.
    """

    paper: Paper
    part: Paper
    structure: ReportStructure
    appendix_tables: Sequence[DataTable]


class PaperChoice(NamedTuple):
    """A decision between competing readings, and the paper that it was made for."""

    paper: Paper
    subject: str
    choice: Choice[object]


@dataclass(frozen=True, slots=True)
class LabelledPack:
    """The papers of a pack with their structure. Papers that no requested part needs are not labelled."""

    papers: Sequence[Paper]
    agenda: Agenda
    front: FrontSheet
    minutes: Sequence[tuple[Paper, Outline]]
    reports: Sequence[LabelledReport]

    @property
    def choices(self) -> list[PaperChoice]:
        """Every decision that was made between competing readings."""
        return [PaperChoice(paper, subject, choice) for paper, subject, choice in self._choices() if choice is not None]

    def _choices(self) -> Iterator[tuple[Paper, str, Choice[object] | None]]:
        yield from ((paper, "kind", paper.kind_choice) for paper in self.papers)
        front = next((paper for paper in self.papers if paper.kind in FRONT_KINDS), None)
        if front is not None:
            yield front, "agenda", self.agenda.choice
        for paper, outline in self.minutes:
            yield paper, "attendance", outline.attendance.choice
        for report in self.reports:
            yield report.part, "title block", report.structure.title_choice

    def text_blocks(self) -> Iterator[Block]:
        """The labelled copies that the full text follows. A mover and a seconder keep their separate lines."""
        yield from (entry for entry in self.agenda.entries if entry.has_role(RoleName.ITEM, RoleName.SUB_ITEM))
        for _, outline in self.minutes:
            yield from (block for block in outline.blocks if not block.has_role(RoleName.MOTION))
        for report in self.reports:
            yield from report.structure.blocks

    def source_roles(self, *, reports: bool = True) -> SourceRoles:
        """The roles of layout's blocks; `reports` says whether to include those of reports, which are the most."""
        roles = SourceRoles()
        roles.add_agenda(self.front.agenda if self.front.agenda.entries else self.agenda)
        for supplement in self.agenda.supplements:
            roles.add_agenda(supplement)
        roles.add_front_sheet(self.front)
        for _, outline in self.minutes:
            roles.add_minutes(outline)
        if reports:
            for report in self.reports:
                roles.add_report(report.structure, report.appendix_tables)
        return roles


def label_pack(
    papers: Sequence[Paper],
    front: PackFront,
    parts: Collection[PartName],
    ctx: Context,
    earlier: Sequence[LabelledPack] = (),
) -> LabelledPack:
    """Label each paper according to its kind.

    Args:
        papers: The papers after the split.
        front: Their front sheet and agenda.
        parts: The parts of the pack that are wanted.
        ctx: Records a failure in one paper as a diagnostic.
        earlier: What this split or another has labelled. Minutes and reports with the same blocks keep their structure.
    """
    needs_reports = not {"reports", "rag_tables", "sections"}.isdisjoint(parts)  # the others use a report's title
    known_minutes = [minutes for pack in earlier for minutes in pack.minutes]
    known_reports = [report for pack in earlier for report in pack.reports]
    return LabelledPack(
        papers,
        front.agenda,
        front.sheet,
        _minutes(papers, known_minutes, ctx) if "minutes" in parts else (),
        label_reports(papers, known_reports, ctx) if needs_reports else (),
    )


def _minutes(
    papers: Sequence[Paper], earlier: Sequence[tuple[Paper, Outline]], ctx: Context
) -> list[tuple[Paper, Outline]]:
    minutes = [whole_paper(paper, papers) for paper in papers if paper.kind == "minutes" and not paper.resumes_minutes]
    if not minutes:
        return []
    from agendaparse.extractors.minutes.label import label_minutes

    known = {id(paper.items): outline for paper, outline in earlier}
    labelled = (
        (paper, known.get(id(paper.items)) or ctx.guarded(label_minutes, paper.items, paper.pages, ctx.properties))
        for paper in minutes
    )
    return [(paper, outline) for paper, outline in labelled if outline is not None]


def label_tables(
    papers: Sequence[Paper], parts: Collection[PartName], ctx: Context
) -> tuple[list[LabelledRagTable], list[LabelledPlan]]:
    """Label the RAG tables and the work plans, if they are wanted. The reports must have their final titles."""
    rag_tables = ctx.guarded(label_rag_tables, papers) if "rag_tables" in parts else None
    work_plans: list[LabelledPlan] = []
    if "work_plans" in parts:
        for paper in papers:
            work_plans += ctx.guarded(label_work_plans, [paper], papers) or ()
    return rag_tables or [], work_plans


def label_reports(papers: Sequence[Paper], earlier: Sequence[LabelledReport], ctx: Context) -> list[LabelledReport]:
    """Label the reports among some papers, except those whose structure is in `earlier`."""
    children = group_pairs((paper.parent.place, paper) for paper in papers if paper.parent)
    known = {id(report.part.items): report.structure for report in earlier}
    found: list[LabelledReport] = []
    for paper in papers:
        if paper.kind == "report":
            appendices = children.get(paper.place, [])
            parts = cases_in(paper)
            labelled = (
                ctx.guarded(_report, paper, part, appendices if part is parts[-1] else (), known.get(id(part.items)))
                for part in parts
            )
            found.extend(filter(None, labelled))
    return found


def _report(paper: Paper, part: Paper, appendices: Sequence[Paper], known: ReportStructure | None) -> LabelledReport:
    from agendaparse.extractors.reports.label import label_report, label_tables

    listed_title = paper.listed_title if part is paper else None  # it names only one application of a schedule
    structure = known or label_report(part.items, part.running_heads, part.title if part.bookmarked else listed_title)
    return LabelledReport(
        paper, part, structure, [table for appendix in appendices for table in label_tables(appendix.items)]
    )
