"""Tell the reports to a meeting from the papers that are attached to them.

An appendix, an impact assessment or a draft record of decision often has a title block, and so is read as a report.
"""

import datetime as dt
from collections.abc import Sequence
from typing import NamedTuple

from agendaparse.grammar.reports.restatements import restates
from agendaparse.grammar.text import letters_of
from agendaparse.models.report import Report
from agendaparse.models.section import Section

MIN_TITLE_BLOCK_FIELDS = 2  # of the addressee, the date and the author


class PlacedReport(NamedTuple):
    """A report, and the section that it was read from if that is known."""

    report: Report
    section: Section | None

    @property
    def is_appendix(self) -> bool:
        """Whether it was published as an appendix."""
        return self.section is not None and self.section.kind == "appendix"


def as_appendix(section: Section) -> Section:
    """A section of a file that is only an appendix. Parsed alone, it may have been taken for a report."""
    return section.model_copy(update={"kind": "appendix"}) if section.kind in ("report", "other") else section


def reports_of_item(papers: Sequence[PlacedReport], date: dt.date | None) -> list[PlacedReport]:
    """Choose the reports among the papers of one item of the meeting on `date`.

    They are those with the best claim, without copies. Each planning or licensing application has a report of its own.
    """
    candidates = [paper for paper in papers if may_be_report(paper, date)]
    candidates = candidates or [paper for paper in papers if _is_lettered_report(paper.report, date)]
    best = max((_claim(paper, date) for paper in candidates), default=None)
    chosen = [paper for paper in candidates if _claim(paper, date) == best or paper.report.applications]
    covers = [paper.report for paper in chosen if _addresses_body(paper.report)]
    return _without_copies([paper for paper in chosen if not _is_covered(paper.report, covers)])


def reports_without_item(papers: Sequence[PlacedReport], date: dt.date | None) -> list[PlacedReport]:
    """Choose the reports among papers that belong to no item: those that ask something or have a title block."""
    candidates = [paper for paper in papers if may_be_report(paper, date)]
    return _without_copies([paper for paper in candidates if _asks(paper.report) or _has_title_block(paper.report)])


def may_be_report(paper: PlacedReport, date: dt.date | None) -> bool:
    """False for an appendix, unless it asks something of this very meeting."""
    return not paper.is_appendix or (_asks(paper.report) and date is not None and paper.report.date == date)


def is_draft_decision(report: Report, date: dt.date | None) -> bool:
    """Whether an attached paper says if the decision that is still to be taken on `date` is a key decision."""
    return report.key_decision is not None and not report.decision and not _is_reprint(report, date)


def _claim(paper: PlacedReport, date: dt.date | None) -> tuple[int, ...]:
    """The signs that a paper is the report of its item, the strongest first.

    Another date is no stronger than a title block, because many reports print the day on which they were written.
    """
    report = paper.report
    return _asks(report), not paper.is_appendix, int(not _is_reprint(report, date)) + _has_title_block(report)


def _is_lettered_report(report: Report, date: dt.date | None) -> bool:
    """Whether an appendix reads as a report. Some councils publish each report as an appendix to the agenda."""
    return _asks(report) and not _is_reprint(report, date) and (_has_title_block(report) or _addresses_body(report))


def _asks(report: Report) -> bool:
    return bool(report.recommendations or report.applications)


def _is_reprint(report: Report, date: dt.date | None) -> bool:
    return date is not None and report.date not in (None, date)


def _has_title_block(report: Report) -> bool:
    return sum(map(bool, (report.committee, report.date, report.author))) >= MIN_TITLE_BLOCK_FIELDS


def _addresses_body(report: Report) -> bool:
    return any(recommendation.to for recommendation in report.recommendations)


def _is_covered(report: Report, covers: Sequence[Report]) -> bool:
    """Whether a paper's recommendations name no body, and a covering report puts one of them to the meeting."""
    if report.applications or _addresses_body(report):
        return False
    put = (recommendation.text for cover in covers for recommendation in cover.recommendations)
    return any(restates(text, own.text) for text in put for own in report.recommendations)


def _without_copies(papers: Sequence[PlacedReport]) -> list[PlacedReport]:
    """Leave out each paper that repeats the recommendations of an earlier one with the same title."""
    by_title: dict[str, list[Report]] = {}
    kept = []
    for paper in papers:
        namesakes = by_title.setdefault(letters_of(paper.report.title or ""), [])
        if not (paper.report.title and any(_repeats(paper.report, other) for other in namesakes)):
            namesakes.append(paper.report)
            kept.append(paper)
    return kept


def _repeats(report: Report, other: Report) -> bool:
    """Whether each recommendation of a report restates one of another report. Those on applications are all alike."""
    if report.applications or not report.recommendations:
        return False
    return all(any(restates(own.text, first.text) for first in other.recommendations) for own in report.recommendations)
