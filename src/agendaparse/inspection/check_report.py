"""The result of `check`: papers in order of seriousness, and groups of papers with the same problem."""

import re
from collections import Counter
from collections.abc import Callable, Sequence
from dataclasses import dataclass, field, replace
from functools import cached_property
from itertools import takewhile

from agendaparse.display.view import Cell, DisplayPart, DisplayTable, Line
from agendaparse.inspection.changes import ProfileComparison
from agendaparse.models import AgendaPack, Diagnostic
from agendaparse.models.common import describe_start
from agendaparse.models.lists import RecordTuple, Result
from agendaparse.models.older_results import Lacks, notice_of
from agendaparse.models.seriousness import seriousness, warnings_in
from agendaparse.pipeline.checks.profile_entries import describe_unmatched
from agendaparse.utils.grouping import group_by
from agendaparse.utils.plurals import plural

MAX_FINDINGS_SHOWN = 12  # of one group

_ABSOLUTE_FOLDER = re.compile(r"(?:[/\\]|\w+:[/\\]++).+[/\\]")  # "/papers/", "C:\papers\", "s3://papers/"

# These mean that records are lost, and are ordered by the usual size of the loss. They come after errors, and before
# the other warnings.
_LOST_RECORDS = (
    "minutes-missing", "items-unreadable", "nothing-recognised", "editions-conflict",  # a whole paper
    "minute-series-gap", "part-unclaimed", "unclaimed-text", "minute-number-gap", "heading-unclaimed",  # whole items
    "nobody-present", "nothing-decided", "action-unclaimed", "application-unclaimed", "payments-unclaimed",  # a list
    "member-unlisted", "attendance-unaccounted", "decision-unclaimed", "declaration-unclaimed", "motion-unclaimed",
    "vote-unclaimed", "voter-not-present",
)  # fmt: skip


@dataclass(frozen=True)
class CheckedPaper(Result):
    """The quality of one file's result.

    Attributes:
        source: The file's path or URL. For a stored result or a pack, the name of the file that was parsed.
        council: The council, if known.
        needs_review: Whether something may be missing. None if an earlier release stored it without assessing it.
        reasons: The diagnostic codes, most serious first. For a file that could not be parsed, the cause.
        coverage: The share of the printed words that typed records hold. It does not measure accuracy.
        error: Why the file could not be parsed, or None if it was.
        load: Returns the result; None if there is none.
        review: Returns the review page as HTML; None if there is no result.
        findings: The warnings that are not in its result, such as those from comparing it with the other papers of its
            archive. Their codes are among the `reasons`.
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
    findings: tuple[Diagnostic, ...] = ()
    _lacks: Lacks = field(default=(), repr=False, compare=False)

    @cached_property
    def warnings(self) -> RecordTuple[Diagnostic]:
        """Its errors and warnings, most serious first. For an archive, this reads the stored result."""
        own = self._warnings if self._warnings is not None or self.load is None else self.load().diagnostics
        return RecordTuple.of(
            Diagnostic, sorted(warnings_in((*self.findings, *(own or ()))), key=lambda warning: _rank(warning.code))
        )


def with_findings(paper: CheckedPaper, findings: Sequence[Diagnostic]) -> CheckedPaper:
    """Add findings to a paper, and put its reasons in the order of the report."""
    reasons = sorted(dict.fromkeys((*paper.reasons, *(finding.code for finding in findings))), key=_rank)
    needs_review = bool(findings) or paper.needs_review
    return replace(paper, needs_review=needs_review, reasons=tuple(reasons), findings=tuple(findings))


@dataclass(frozen=True)
class ReviewGroup(Result):
    """The papers of one council that have the same main reason, which usually means the same house style.

    Attributes:
        council: The council, or None for papers that do not name one.
        reason: The most serious reason of each paper.
        papers: The papers, worst first.
        folder: The folder that all papers of the report are in, which `examples` leaves out of their paths.
    """

    council: str | None
    reason: str
    papers: tuple[CheckedPaper, ...]
    folder: str = ""

    @property
    def other_reasons(self) -> dict[str, int]:
        """The papers' other reasons, each with the number of papers that have it, most common first."""
        return dict(Counter(reason for paper in self.papers for reason in paper.reasons[1:]).most_common())

    @property
    def examples(self) -> list[tuple[str, str]]:
        """The place and the message of its first findings, or else of its worst paper's main warning."""
        worst = self.papers[0]
        found = [
            (paper, finding)
            for paper in sorted(self.papers, key=lambda paper: paper.source)
            for finding in paper.findings
        ]
        shown = [_example(paper, finding, self.folder) for paper, finding in found[:MAX_FINDINGS_SHOWN]]
        if all(finding.code != self.reason for _, finding in found):
            shown.insert(0, _example(worst, next(iter(worst.warnings), None), self.folder))
        more = len(found) - MAX_FINDINGS_SHOWN
        if more > 0:
            shown.append(("", f"{more:,} more; the csv and json formats list them all."))
        return shown


@dataclass(frozen=True)
class CheckReport(Result):
    """Which results need review. Print it for a summary.

    Attributes:
        papers: Every paper that was checked, in the order it was found.
        skipped: The files in folders and zip files that are neither papers nor results.
        unmatched_entries: The entries of the profile that match nothing in the papers that were parsed.
        comparison: What the profile changed, with `compare=True`; otherwise None.
        unmatched_councillors: Sentences on who is only in an archive's papers, or only on its list of councillors.
        doubtful_parties: A sentence for each member who votes mostly with another party than that on the list.
    """

    papers: tuple[CheckedPaper, ...]
    skipped: tuple[str, ...] = ()
    unmatched_entries: tuple[str, ...] = ()
    comparison: ProfileComparison | None = None
    unmatched_councillors: tuple[str, ...] = ()
    doubtful_parties: tuple[str, ...] = ()

    @cached_property
    def needing_review(self) -> RecordTuple[CheckedPaper]:
        """The papers that need review, worst first. Files that could not be parsed come first."""
        return RecordTuple.of(
            CheckedPaper, sorted((paper for paper in self.papers if paper.needs_review), key=_worst_first)
        )

    @property
    def not_assessed(self) -> RecordTuple[CheckedPaper]:
        """The papers without a quality assessment, because an earlier release stored them or `parts` skipped pages."""
        return RecordTuple.of(CheckedPaper, (paper for paper in self.papers if paper.needs_review is None))

    @cached_property
    def groups(self) -> RecordTuple[ReviewGroup]:
        """The papers that need review, grouped by council and main reason. The most serious reason comes first."""
        grouped = group_by(self.needing_review, lambda paper: ((paper.council or "").casefold(), paper.reasons[0]))
        members = sorted(grouped.values(), key=lambda papers: (_worst_first(papers[0])[:2], -len(papers)))
        folder = _common_folder(self.needing_review)
        groups = (ReviewGroup(papers[0].council, papers[0].reasons[0], tuple(papers), folder) for papers in members)
        return RecordTuple.of(ReviewGroup, groups)

    @property
    def headline(self) -> str:
        """How many papers need review, in a sentence."""
        flagged = len(self.needing_review)
        total = len(self.papers) - len(self.not_assessed)
        verb = "needs" if flagged == 1 else "need"
        return f"{flagged:,} of {total:,} {plural('paper', total)} {verb} review."

    @property
    def notes(self) -> list[str]:
        """Sentences on what the headline counts, and on what was not checked."""
        notes = _beyond_parsing(self.needing_review)
        if folder := _common_folder(self.needing_review):
            notes.insert(0, f"The files are in {folder}")
        if count := len(self.not_assessed):
            notes.append(f"Not assessed (stored by an earlier version, or read in part): {count:,}. Parse them again.")
        if notice := notice_of(paper._lacks for paper in self.papers):
            notes.append(notice)
        if self.skipped:
            notes.append(f"Skipped because they are not papers or results: {len(self.skipped):,}.")
        if self.comparison is not None:
            notes.append(str(self.comparison))
            if count := len(self.papers) - self.comparison.papers:
                notes.append(f"Not compared, because they are stored results or could not be parsed: {count:,}.")
        if self.unmatched_entries:
            notes.append(describe_unmatched(self.unmatched_entries))
        return [*notes, *self.unmatched_councillors, *self.doubtful_parties]

    def __str__(self) -> str:
        """The headline, each group with its examples, and the notes."""
        return "\n\n".join((self.headline, *map(_describe, self.groups), *self.notes))

    def _view(self) -> DisplayPart:
        groups = DisplayTable(("papers", "reason", "council", "examples"), list(map(_row, self.groups)))
        return DisplayPart("", [Line(self.headline, "strong"), groups, *map(Line, self.notes)])


def _beyond_parsing(flagged: Sequence[CheckedPaper]) -> list[str]:
    """Say why more papers need review than `batch` counted, if they do."""
    failed = sum(paper.error is not None for paper in flagged)
    compared = sum(set(paper.reasons) <= {finding.code for finding in paper.findings} for paper in flagged)
    others = {"could not be parsed": failed, "flagged only by comparing meetings": compared}
    listed = "; ".join(f"{why}: {count:,}" for why, count in others.items() if count)
    parsed = len(flagged) - failed - compared
    return [f"Flagged when parsed, which is what `batch` counts: {parsed:,}; {listed}."] if listed else []


def _common_folder(papers: Sequence[CheckedPaper]) -> str:
    """The absolute path or URL that all the papers are under, with its last separator; empty if there is none."""
    files = [paper.source.rpartition("::")[2] for paper in papers]  # for a member, its zip file
    # These may be URLs, or paths of another system, so `os.path.commonpath` does not apply.
    shared = takewhile(lambda letters: len(set(letters)) == 1, zip(*files, strict=False))
    folder = _ABSOLUTE_FOLDER.match("".join(letters[0] for letters in shared))
    return folder[0] if folder else ""


def _rank(code: str) -> tuple[int, int]:
    """A sort key: errors, then lost records, then the other warnings."""
    lost = _LOST_RECORDS.index(code) if code in _LOST_RECORDS else len(_LOST_RECORDS)
    return min(seriousness(code), 0) or lost, seriousness(code)


def _worst_first(paper: CheckedPaper) -> tuple[bool, tuple[int, int], int, float]:
    coverage = 1.0 if paper.coverage is None else paper.coverage
    return paper.error is None, _rank(paper.reasons[0]), -len(paper.reasons), coverage


def _describe(group: ReviewGroup) -> str:
    others = ", ".join(f"{reason} {count}" for reason, count in group.other_reasons.items())
    heading = f"{len(group.papers):>5}  {group.reason} · {group.council or 'council not known'}"
    examples = (f"{'':7}{line}" for example in group.examples for line in example if line)
    return "\n".join((f"{heading} (also {others})" if others else heading, *examples))


def _row(group: ReviewGroup) -> Sequence[Cell]:
    others = (Line(f"also {reason} ({count})", "faint") for reason, count in group.other_reasons.items())
    examples = [line for place, message in group.examples for line in (Line(place, "faint"), Line(message))]
    return f"{len(group.papers):,}", [Line(group.reason), *others], group.council, examples


def _example(paper: CheckedPaper, warning: Diagnostic | None, folder: str) -> tuple[str, str]:
    member, separator, file = paper.source.rpartition("::")
    path = member + separator + file.removeprefix(folder)
    start = describe_start(warning.where) if warning else None
    return f"{path}, {start}" if start else path, warning.message if warning else paper.error or ""
