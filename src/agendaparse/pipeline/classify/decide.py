"""The steps that decide the kinds of a pack's papers, in order."""

import logging
from collections.abc import Mapping, Sequence
from dataclasses import replace

from agendaparse.extractors.agenda.label import Agenda
from agendaparse.extractors.common.context import Context
from agendaparse.extractors.meeting.label import FrontSheet
from agendaparse.models import SectionKind
from agendaparse.models.section import FRONT_KINDS
from agendaparse.pipeline.agenda import AgendaIndex
from agendaparse.pipeline.classify.kinds import resolve_kinds
from agendaparse.pipeline.label import LabelledPack, LabelledReport
from agendaparse.pipeline.profile import with_profile_kind
from agendaparse.split import Paper
from agendaparse.split.paper import revise_papers
from agendaparse.split.starts import Place

logger = logging.getLogger(__name__)


def decide_kinds(
    papers: Sequence[Paper],
    index: AgendaIndex,
    reports: Sequence[LabelledReport],
    given: Mapping[Place, SectionKind] | None,
    earlier: Sequence[Paper],
    ctx: Context,
) -> LabelledPack:
    """Give each paper its kind: by its text, by the report before it, and then as the caller or the profile says.

    Args:
        papers: The papers, with the kinds that the split proposes.
        index: The agenda that was found before the split.
        reports: The reports that are labelled already.
        given: The kinds that the caller has decided, by the place where a paper starts.
        earlier: The papers before the caller decided those.
        ctx: Collects the diagnostics.
    """
    has_items = bool(index.agenda.listed)
    papers, labelled = resolve_kinds(papers, ctx, has_agenda=has_items, front=index.front, reports=reports)
    reports = [*reports, *labelled.reports]
    if any(paper.kind == "report" for paper in papers[:-1]):
        from agendaparse.pipeline.classify.attached_reports import attach_documents  # slow to import

        papers, reports = attach_documents(papers, reports, index.listing, ctx)
    if given is not None:
        papers = _with_decisions(papers, given, earlier)
    papers = list(with_profile_kind(papers, ctx))
    for paper in papers:
        logger.debug("PDF pages %d to %d: %s", paper.first_page, paper.last_page, paper.kind)
    has_front_sheet = any(paper.kind in FRONT_KINDS for paper in papers)
    return LabelledPack(papers, index.agenda if has_front_sheet else Agenda(), FrontSheet(), labelled.minutes, reports)


def _with_decisions(
    papers: Sequence[Paper], kinds: Mapping[Place, SectionKind], earlier: Sequence[Paper]
) -> list[Paper]:
    """Give each paper the kind that was decided for it. One with the same pages as before keeps its blocks."""
    items = {_extent(paper): paper.items for paper in earlier}

    def decided(paper: Paper) -> Paper:
        paper = replace(paper, items=items.get(_extent(paper), paper.items))
        kind = kinds.get(paper.place, paper.kind)
        if kind == paper.kind:
            return paper
        return replace(paper.as_kind(kind, "the caller gave that kind"), parent=None)

    return revise_papers(papers, decided)


def _extent(paper: Paper) -> tuple[Place, int, int]:
    return paper.place, paper.last_page, len(paper.pages[-1].items)
