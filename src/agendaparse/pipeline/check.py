"""The last stage: run the checks, and give the pack its diagnostics and quality."""

from collections.abc import Collection

from agendaparse.extractors.common.context import Context
from agendaparse.models import AgendaPack, Diagnostic
from agendaparse.models.minute_links import MinutePosition
from agendaparse.models.section import FRONT_KINDS
from agendaparse.pipeline.checks.completeness import check_completeness
from agendaparse.pipeline.checks.completeness.findings import about
from agendaparse.pipeline.checks.completeness.front_sheet import check_front_sheet
from agendaparse.pipeline.checks.completeness.parts import check_parts
from agendaparse.pipeline.checks.counted_pages import check_counted_pages
from agendaparse.pipeline.checks.coverage import check_coverage
from agendaparse.pipeline.checks.minute_finder import linked_by_place
from agendaparse.pipeline.checks.minutes import check_minutes
from agendaparse.pipeline.checks.quality import with_quality
from agendaparse.pipeline.checks.rag import check_rag_tables
from agendaparse.pipeline.checks.readings import (
    check_attendance,
    check_minute_headings,
    check_outline,
    check_title_block,
)
from agendaparse.pipeline.checks.statuses.check import check_statuses
from agendaparse.pipeline.extract import with_front_sheet
from agendaparse.pipeline.label import LabelledPack


def checked(
    pack: AgendaPack, labelled: LabelledPack, ctx: Context, reread: Collection[MinutePosition], *, is_excerpt: bool
) -> AgendaPack:
    """Return the pack with its diagnostics and quality.

    Args:
        pack: The pack as extracted, with the diagnostics of the earlier stages.
        labelled: The structure it was extracted from.
        ctx: Collects the diagnostics.
        reread: The minutes whose decisions without a cue a language model chose.
        is_excerpt: Whether only some pages were requested, so that the others are not missing.
    """
    papers = labelled.papers
    roles = labelled.source_roles(reports=False)  # a report has no boilerplate
    coverages = ctx.guarded(check_coverage, pack, papers, roles, ctx) if pack.parts is None else None
    ctx.guarded(check_rag_tables, pack, ctx)
    if pack.parts is None or "rag_tables" in pack.parts:
        ctx.guarded(check_statuses, pack, papers, ctx)
    if pack.sections and not is_excerpt:
        ctx.guarded(check_counted_pages, papers, ctx)
    if pack.parts is None and not is_excerpt:
        ctx.guarded(_check_appendices, labelled, ctx)
    found = [
        *(ctx.guarded(check_minutes, pack.minutes, pack.sections) or ()),
        *(ctx.guarded(check_completeness, pack, ctx.diagnostics, reread) or ()),
    ]
    if pack.parts is not None:
        found += ctx.guarded(_check_front_parts, pack, labelled, ctx.fresh()) or ()
    earlier = tuple(linked_by_place(pack.diagnostics, pack.minutes))
    if earlier != pack.diagnostics:
        pack = pack.model_copy(update={"diagnostics": earlier})
    return with_quality(pack, coverages or (), list(linked_by_place([*ctx.diagnostics, *found], pack.minutes)))


def _check_appendices(labelled: LabelledPack, ctx: Context) -> None:
    """Check each report of a pack. Without a front sheet, the file is a report that was published alone."""
    kinds = {paper.kind for paper in labelled.papers}
    if "appendix" not in kinds or kinds.isdisjoint(FRONT_KINDS):
        return
    from agendaparse.pipeline.checks.appendices import check_appendices  # slow to import

    lists = [(report.paper, report.structure.appendices) for report in labelled.reports if report.part is report.paper]
    check_appendices(labelled.papers, lists, ctx)


def _check_front_parts(pack: AgendaPack, labelled: LabelledPack, ctx: Context) -> list[Diagnostic]:
    """What a full parse reports about the front sheet, for those of its parts that were requested."""
    front = with_front_sheet(pack, labelled, ctx)
    found = (*check_front_sheet(front), *check_parts(front))
    return [diagnostic for diagnostic in found if diagnostic.part in (pack.parts or ())]


def check_readings(pack: AgendaPack, labelled: LabelledPack, ctx: Context) -> list[Diagnostic]:
    """Report the decisions of labelling that were close. Unlike the other checks, this is about the rules alone."""
    front = next((paper for paper in labelled.papers if paper.kind in FRONT_KINDS), None)
    found: list[Diagnostic] = []
    if front and "agenda" in (pack.parts or ("agenda",)):
        found += about("agenda", check_outline(labelled.agenda.choice, front, ctx))
    for paper, outline in labelled.minutes:
        found += about("minutes", check_minute_headings(outline, paper, ctx), check_attendance(outline, paper, ctx))
    if pack.reports:
        for report in labelled.reports:
            found += check_title_block(report.structure.title_choice, report.part, ctx)
    return found
