"""`Quality` for a pack and its sections, from their diagnostics and coverage."""

from __future__ import annotations

from collections.abc import Iterable, Sequence

from agendaparse.checks.coverage import Coverage, total_coverage
from agendaparse.diagnostics import CATALOGUE, Severity
from agendaparse.models import AgendaPack, Diagnostic, Quality, Section

# The warnings that most often mean wrong facts, in that order; `tests/gate/review_flag.py` gives the rate of each.
# Errors come before them and other warnings after.
_MOST_SERIOUS = (
    "nothing-recognised", "items-unreadable", "editions-conflict",
    "section-uncertain", "decision-unclaimed", "heading-unclaimed",
    "outline-uncertain", "attendance-conflict", "motion-unclaimed", "vote-unclaimed", "vote-count-mismatch",
    "attendance-unaccounted", "unclaimed-text", "table-unclaimed", "value-implausible", "agenda-number-gap",
    "minute-number-gap", "field-missing", "application-unclaimed", "declaration-unclaimed",
    "rag-summary-mismatch",
)  # fmt: skip


def with_quality(pack: AgendaPack, coverages: Sequence[Coverage] = ()) -> AgendaPack:
    """Return the pack with `quality` set on it and on each section.

    Args:
        pack: A pack with all its diagnostics.
        coverages: The coverage of each section; empty if it was not measured.
    """
    serious = [one for one in pack.diagnostics if one.severity != "info"]
    sections = tuple(
        section.model_copy(update={"quality": assess(_concerning(section, serious), coverage.share)})
        for section, coverage in zip(pack.sections, coverages or [Coverage()] * len(pack.sections), strict=True)
    )
    return pack.model_copy(update={"sections": sections, "quality": assess(serious, total_coverage(coverages).share)})


def reassessed(pack: AgendaPack) -> AgendaPack:
    """Return the pack with its flags and reasons updated for changed diagnostics. Coverage stays the same."""
    if pack.quality is None:
        return pack
    serious = warnings_in(pack.diagnostics)
    sections = tuple(
        section.model_copy(update={"quality": assess(_concerning(section, serious), section.quality.coverage)})
        if section.quality
        else section
        for section in pack.sections
    )
    return pack.model_copy(update={"sections": sections, "quality": assess(serious, pack.quality.coverage)})


def merged_quality(pack: AgendaPack) -> Quality:
    """Assess a pack merged from several files. Its coverage is that of its sections, weighted by their length."""
    shares = ((section.quality.coverage, section) for section in pack.sections if section.quality)
    weighted = [(share, len(section.text)) for share, section in shares if share is not None]
    length = sum(weight for _, weight in weighted)
    coverage = round(sum(share * weight for share, weight in weighted) / length, 3) if length else None
    return assess(pack.diagnostics, coverage)


def assess(diagnostics: Iterable[Diagnostic], coverage: float | None) -> Quality:
    """A result needs review if it has a warning or an error."""
    reasons = tuple(dict.fromkeys(one.code for one in warnings_in(diagnostics)))
    return Quality(needs_review=bool(reasons), reasons=reasons, coverage=coverage)


def warnings_in(diagnostics: Iterable[Diagnostic]) -> list[Diagnostic]:
    """The errors and warnings, most serious first."""
    serious = (one for one in diagnostics if one.severity != "info")
    return sorted(serious, key=lambda one: seriousness(one.code, one.severity))


def seriousness(code: str, severity: Severity | None = None) -> int:
    """A sort key that puts errors first, then the warnings that most often mean wrong facts.

    Args:
        code: A diagnostic code.
        severity: Its severity, if that may differ from the catalogue's.
    """
    if (severity or (code in CATALOGUE and CATALOGUE[code].severity)) == "error":
        return -1
    return _MOST_SERIOUS.index(code) if code in _MOST_SERIOUS else len(_MOST_SERIOUS)


def _concerning(section: Section, diagnostics: Sequence[Diagnostic]) -> list[Diagnostic]:
    """The diagnostics that cite a page of the section. Those that cite no page may concern any section."""
    if section.kind == "blank":
        return []
    cited = ((one, [citation.page for citation in one.where if citation.page is not None]) for one in diagnostics)
    return [one for one, pages in cited if not pages or any(page in section.pages for page in pages)]
