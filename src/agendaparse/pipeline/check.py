"""The last stage: run the checks, and give the pack its diagnostics and quality."""

from __future__ import annotations

from collections.abc import Sequence

from agendaparse.checks.completeness import check_completeness
from agendaparse.checks.counted_pages import check_counted_pages
from agendaparse.checks.coverage import check_coverage
from agendaparse.checks.minutes import check_minutes
from agendaparse.checks.quality import with_quality
from agendaparse.checks.rag import check_rag_tables
from agendaparse.checks.readings import check_attendance, check_outline, check_title_block
from agendaparse.extractors.context import Context
from agendaparse.models import AgendaPack, Diagnostic
from agendaparse.pipeline.label import LabelledPack


def checked(pack: AgendaPack, labelled: LabelledPack, notes: Sequence[Diagnostic], ctx: Context) -> AgendaPack:
    """Return the pack with its diagnostics and quality.

    Args:
        pack: The pack as extracted.
        labelled: The structure it was extracted from.
        notes: The diagnostics of reading, layout and the split.
        ctx: Holds the diagnostics of labelling and extraction.
    """
    papers = labelled.papers
    roles = labelled.source_roles(reports=False)  # a report has no boilerplate
    coverages = ctx.guarded(check_coverage, pack, papers, roles, ctx) if pack.parts is None else None
    ctx.guarded(check_rag_tables, pack, ctx)
    if pack.sections:
        ctx.guarded(check_counted_pages, papers, ctx)
    found = [
        *(ctx.guarded(check_minutes, pack.minutes, pack.sections) or ()),
        *(ctx.guarded(check_completeness, pack) or ()),
        *(ctx.guarded(_check_readings, pack, labelled, ctx) or ()),
    ]
    return with_quality(pack.model_copy(update={"diagnostics": (*notes, *ctx.diagnostics, *found)}), coverages or ())


def _check_readings(pack: AgendaPack, labelled: LabelledPack, ctx: Context) -> list[Diagnostic]:
    front = next((paper for paper in labelled.papers if paper.kind in ("front_sheet", "supplement_letter")), None)
    found = (
        check_outline(labelled.agenda.choice, front, ctx) if front and "agenda" in (pack.parts or ("agenda",)) else []
    )
    for paper, outline in labelled.minutes:
        found += [*check_outline(outline.choice, paper, ctx), *check_attendance(outline, paper, ctx)]
    for report in labelled.reports if pack.reports else ():
        found += check_title_block(report.structure.title_choice, report.part, ctx)
    return found
