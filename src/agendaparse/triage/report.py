"""The result of `check`: papers in order of seriousness, and groups of papers with the same problem."""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable
from dataclasses import dataclass, field
from functools import cached_property

from agendaparse.checks.profile_entries import describe_unmatched
from agendaparse.checks.quality import seriousness, warnings_in
from agendaparse.models import AgendaPack, Diagnostic


@dataclass(frozen=True)
class CheckedPaper:
    """The quality of one file's result.

    Attributes:
        source: The file's path or URL. For a stored result or a pack, the name of the file that was parsed.
        council: The council, if known.
        needs_review: Whether a person should check it. None if an earlier release stored it without assessing it.
        reasons: The diagnostic codes, most serious first. For a file that could not be parsed, the cause.
        coverage: The share of the printed words that typed records hold.
        error: Why the file could not be parsed, or None if it was.
        load: Returns the result; None if there is none.
        review: Returns the review page as HTML; None if there is no result.
    """

    source: str
    council: str | None = None
    needs_review: bool | None = None
    reasons: tuple[str, ...] = ()
    coverage: float | None = None
    error: str | None = None
    load: Callable[[], AgendaPack] | None = field(default=None, repr=False, compare=False)
    review: Callable[[], str] | None = field(default=None, repr=False, compare=False)
    _warnings: tuple[Diagnostic, ...] | None = field(default=None, repr=False, compare=False)

    @cached_property
    def warnings(self) -> tuple[Diagnostic, ...]:
        """Its errors and warnings, most serious first. For an archive, this reads the stored result."""
        if self._warnings is not None or self.load is None:
            return self._warnings or ()
        return tuple(warnings_in(self.load().diagnostics))


@dataclass(frozen=True)
class ReviewGroup:
    """The papers of one council that have the same main reason, which usually means the same house style.

    Attributes:
        council: The council, or None for papers that do not name one.
        reason: The most serious reason of each paper.
        papers: The papers, worst first.
    """

    council: str | None
    reason: str
    papers: tuple[CheckedPaper, ...]

    @property
    def other_reasons(self) -> dict[str, int]:
        """The papers' other reasons, each with the number of papers that have it, most common first."""
        return dict(Counter(reason for paper in self.papers for reason in paper.reasons[1:]).most_common())


@dataclass(frozen=True)
class CheckReport:
    """Which results need review. Print it for a summary.

    Attributes:
        papers: Every paper that was checked, in the order it was found.
        skipped: The files in folders and zip files that are neither papers nor results.
        unmatched_entries: The entries of the profile that match nothing in the papers that were parsed.
    """

    papers: tuple[CheckedPaper, ...]
    skipped: tuple[str, ...] = ()
    unmatched_entries: tuple[str, ...] = ()

    @cached_property
    def needing_review(self) -> tuple[CheckedPaper, ...]:
        """The papers that need review, worst first. Files that could not be parsed come first."""
        return tuple(sorted((paper for paper in self.papers if paper.needs_review), key=_worst_first))

    @property
    def not_assessed(self) -> tuple[CheckedPaper, ...]:
        """The papers without a quality assessment, because an earlier release stored them or `parts` skipped pages."""
        return tuple(paper for paper in self.papers if paper.needs_review is None)

    @cached_property
    def groups(self) -> tuple[ReviewGroup, ...]:
        """The papers that need review, grouped by council and main reason. The most serious reason comes first."""
        grouped: dict[tuple[str, str], list[CheckedPaper]] = {}
        for paper in self.needing_review:
            grouped.setdefault(((paper.council or "").casefold(), paper.reasons[0]), []).append(paper)
        members = sorted(grouped.values(), key=lambda papers: (_worst_first(papers[0])[:2], -len(papers)))
        return tuple(ReviewGroup(papers[0].council, papers[0].reasons[0], tuple(papers)) for papers in members)

    @property
    def headline(self) -> str:
        """How many papers need review, in a sentence."""
        flagged, total = len(self.needing_review), len(self.papers) - len(self.not_assessed)
        return f"{flagged:,} of {total:,} paper{'s' * (total != 1)} need{'s' * (flagged == 1)} review."

    def __str__(self) -> str:
        """The headline, then one line for each group with an example under it."""
        lines = [self.headline]
        for group in self.groups:
            lines += ["", *_describe(group)]
        if count := len(self.not_assessed):
            lines += ["", f"Not assessed (stored by an earlier version, or read in part): {count:,}. Parse them again."]
        if self.skipped:
            lines += ["", f"Skipped because they are not papers or results: {len(self.skipped):,}."]
        if self.unmatched_entries:
            lines += ["", describe_unmatched(self.unmatched_entries)]
        return "\n".join(lines)


def _worst_first(paper: CheckedPaper) -> tuple[bool, int, int, float]:
    coverage = 1.0 if paper.coverage is None else paper.coverage
    return paper.error is None, seriousness(paper.reasons[0]), -len(paper.reasons), coverage


def _describe(group: ReviewGroup) -> list[str]:
    worst = group.papers[0]
    others = ", ".join(f"{reason} {count}" for reason, count in group.other_reasons.items())
    heading = f"{len(group.papers):>5}  {group.reason} · {group.council or 'council not known'}"
    example = next(iter(worst.warnings), None)
    page = next((citation.page for citation in example.where if citation.page), None) if example else None
    return [
        f"{heading} (also {others})" if others else heading,
        f"{'':7}{worst.source}{f', PDF page {page}' if page else ''}",
        f"{'':7}{example.message if example else worst.error}",
    ]
