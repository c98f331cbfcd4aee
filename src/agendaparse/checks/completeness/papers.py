"""Checks of the split into papers, and of how much of each paper the records hold."""

from __future__ import annotations

from collections.abc import Iterator

from agendaparse.checks.completeness.findings import quoted
from agendaparse.models import AgendaPack, Diagnostic

MIN_WORDS = 40  # a shorter file, such as a placeholder, is not expected to hold records


def check_papers(pack: AgendaPack) -> Iterator[Diagnostic]:
    """Report a file without records, and papers that may be part of the paper before them."""
    if not (pack.meeting or pack.agenda or pack.minutes or pack.reports or pack.rag_tables or pack.work_plans):
        if (words := sum(len(section.text.split()) for section in pack.sections)) >= MIN_WORDS:
            message = f"No meeting, minutes, report, RAG table or work plan was found in {words} words of text."
            yield Diagnostic(code="nothing-recognised", message=message, counts={"words": words})
        return
    records = [section for section in pack.sections if section.kind in ("minutes", "report")]
    if not pack.agenda and len(records) > 1 and not _are_complete_minutes(pack):
        second = records[1]
        message = (
            f"The file has no agenda but was split into {len(records)} papers. "
            f"The {second.kind} {quoted(second.title or '')} may be part of the paper before it."
        )
        yield Diagnostic(code="section-uncertain", message=message, where=second.where[:1])


def _are_complete_minutes(pack: AgendaPack) -> bool:
    """Whether the papers are all minutes, each with its own date, attendance and items."""
    return (
        not pack.reports
        and all(one.date and one.attendance and one.items for one in pack.minutes)
        and len(pack.minutes) > 1
    )
