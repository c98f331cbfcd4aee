"""`Quality` for a pack and its sections, from their diagnostics and coverage."""

from collections.abc import Iterable, Sequence

from agendaparse.models import AgendaPack, Diagnostic, Quality, Section
from agendaparse.models.navigation import file_of, section_at
from agendaparse.models.seriousness import warnings_in
from agendaparse.pipeline.checks.coverage import Coverage, total_coverage


def with_quality(pack: AgendaPack, coverages: Sequence[Coverage] = (), found: Sequence[Diagnostic] = ()) -> AgendaPack:
    """Return the pack with the findings of the checks, and with `quality` set on it and on each section.

    Args:
        pack: A pack with the diagnostics of the earlier stages.
        coverages: The coverage of each section; empty if it was not measured.
        found: The diagnostics of the checks.
    """
    diagnostics = (*pack.diagnostics, *found)
    serious = warnings_in(diagnostics)
    measured = zip(
        pack.sections, by_section(serious, pack), coverages or [Coverage()] * len(pack.sections), strict=True
    )
    sections = tuple(
        section.model_copy(update={"quality": assess(own, coverage.share)}) for section, own, coverage in measured
    )
    quality = assess(serious, total_coverage(coverages).share)
    return pack.model_copy(update={"diagnostics": diagnostics, "sections": sections, "quality": quality})


def reassessed(pack: AgendaPack) -> AgendaPack:
    """Return the pack with its flags and reasons updated for changed diagnostics. Coverage stays the same."""
    if pack.quality is None:
        return pack
    serious = warnings_in(pack.diagnostics)
    sections = tuple(
        section.model_copy(update={"quality": assess(own, section.quality.coverage)}) if section.quality else section
        for section, own in zip(pack.sections, by_section(serious, pack), strict=True)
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
    reasons = tuple(dict.fromkeys(diagnostic.code for diagnostic in warnings_in(diagnostics)))
    return Quality(needs_review=bool(reasons), reasons=reasons, coverage=coverage)


def by_section(diagnostics: Iterable[Diagnostic], pack: AgendaPack) -> list[list[Diagnostic]]:
    """For each section of a pack, the diagnostics that concern it."""
    found: list[list[Diagnostic]] = [[] for _ in pack.sections]
    for diagnostic in diagnostics:
        for index in sections_of(diagnostic, pack.sections):
            found[index].append(diagnostic)
    return found


def sections_of(diagnostic: Diagnostic, sections: Sequence[Section]) -> list[int]:
    """The indexes of the sections that a diagnostic concerns.

    These are the sections that it cites. A stored result without pages no longer shows which those are, but they have
    the code among their reasons. Failing that, it may concern any section of its file.
    """
    files = {where.file for where in diagnostic.where if where.file}
    candidates = {index: section for index, section in enumerate(sections) if not files or file_of(section) in files}
    in_order = list(candidates.values())
    cited = {id(section_at(in_order, where)) for where in diagnostic.where}
    indexes = (
        [index for index in candidates if id(sections[index]) in cited]
        or [
            index
            for index, section in candidates.items()
            if section.quality and diagnostic.code in section.quality.reasons
        ]
        or candidates
    )
    return [index for index in indexes if sections[index].kind != "blank"]
