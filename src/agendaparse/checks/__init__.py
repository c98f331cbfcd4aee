"""Consistency checks between the parts of a pack. Each reports what it finds as diagnostics."""

from __future__ import annotations

from collections.abc import Sequence

from agendaparse.checks.counted_pages import check_counted_pages
from agendaparse.checks.coverage import check_coverage
from agendaparse.checks.minutes import check_minutes
from agendaparse.checks.rag import check_rag_tables
from agendaparse.extractors.context import Context
from agendaparse.models import AgendaPack
from agendaparse.split import Paper

__all__ = ["check_pack"]


def check_pack(pack: AgendaPack, papers: Sequence[Paper], ctx: Context) -> None:
    """Run every check over a pack; diagnostics go to `ctx`.

    Args:
        pack: The pack as extracted.
        papers: The papers it was extracted from.
        ctx: Collects the diagnostics.
    """
    if pack.parts is None:  # parts that were not asked for leave their text unclaimed
        ctx.guarded(check_coverage, pack, papers, ctx)
    ctx.diagnostics.extend(ctx.guarded(check_minutes, pack.minutes) or ())
    ctx.guarded(check_rag_tables, pack, ctx)
    if pack.parts is None or "sections" in pack.parts:
        ctx.guarded(check_counted_pages, papers, ctx)
