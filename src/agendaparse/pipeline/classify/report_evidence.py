"""What shows that a paper is a report, whatever the classifier says. `kinds` decides when each test applies.

`report` is the paper's structure when it is read as a report, or None if that failed.
"""

from __future__ import annotations

from itertools import takewhile
from typing import TYPE_CHECKING

from agendaparse.document import RoleName, Table
from agendaparse.document.texts import opening_texts
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.attendance.labels import starts_present_list
from agendaparse.grammar.meetings.paper_words import has_cue
from agendaparse.grammar.paper_marks import Mark, marks_in
from agendaparse.grammar.reports.label_features import without_number
from agendaparse.grammar.reports.labels import line_field
from agendaparse.split import Paper
from agendaparse.split.pages.first_pages import has_prose, is_report_title, names_report, running_heads
from agendaparse.split.second_pass.marks import texts_of

if TYPE_CHECKING:
    from agendaparse.extractors.reports.structure import ReportStructure

TITLE_BLOCKS = 3  # "Appendix 1", the council and the title
LONG_PAPER_PAGES = 20
MAX_TITLE_LABELS = 2  # a report may repeat its title block after a summary sheet

_POLICY_TITLE = regex.compile(r"(?i)\b(?:policy|procedure|protocol|guidance|code of \w+|terms of reference)$")
_ASKS_FOR_DECISION = regex.compile(r"(?i)\b(?:adopt|agree|amend|approv|consider|endors|note|review|revis|updat)")


def may_have_report_structure(paper: Paper) -> bool:
    """A cheap test before a long paper, such as a strategy, is labelled as a report."""
    return len(paper.pages) < LONG_PAPER_PAGES or names_report(paper.pages[0]) or has_mark(paper, Mark.RECOMMENDATION)


def has_mark(paper: Paper, *marks: Mark) -> bool:
    """Whether any line of a paper has one of some marks."""
    return any(marks_in(text).intersection(marks) for item in paper.items for text in texts_of(item))


def has_report_structure(report: ReportStructure | None) -> bool:
    """Whether a paper has a title and recommendations, a full title block, or advice on someone's application."""
    if report is None:
        return False
    block = report.title_block
    if (block.title or block.site) and report.recommendations and not _is_policy_with_advice(report):
        return True
    return has_full_title_block(report) or any(case.applicant and case.outcome_raw for case in report.applications)


def _is_policy_with_advice(report: ReportStructure) -> bool:
    """Whether a paper is titled as a policy, and only advises its readers: "It is recommended that staff ..."."""
    block = report.title_block
    if block.committee or block.author or not _POLICY_TITLE.search(block.title or ""):
        return False
    return not any(
        recommendation.to or _ASKS_FOR_DECISION.search(recommendation.text) for recommendation in report.recommendations
    )


def has_full_title_block(report: ReportStructure | None) -> bool:
    """Whether a paper has a title block with its author, committee and date."""
    if report is None:
        return False
    block = report.title_block
    is_document_control = "version" in map(str.lower, block.header)  # a policy names its author and committee too
    return bool(block.author and block.committee and block.date) and not is_document_control


def is_whole_report(report: ReportStructure | None) -> bool:
    """Whether a paper starts with a report's title block and goes on to recommend something, whatever else it holds.

    Minutes may have both, but start with those present or the apologies. So may a forward plan, which has a form for
    each decision.
    """
    if report is None or not report.recommendations:
        return False
    block = report.title_block
    details = (block.committee or block.date, block.author, block.wards or block.key_decision is not None)
    if not block.title or sum(map(bool, details)) < 2:
        return False
    above = takewhile(lambda line: not line.has_role(RoleName.SECTION_HEADING), report.blocks)
    if any(starts_present_list(line.text) for line in above):
        return False
    first_heading = next((line.text for line in report.blocks if line.has_role(RoleName.SECTION_HEADING)), "")
    if has_cue(first_heading, "apologies"):
        return False
    return sum(line_field(line.text) == "title" for line in report.blocks) <= MAX_TITLE_LABELS


def is_bundle_cover(paper: Paper, report: ReportStructure | None) -> bool:
    """Whether a paper names its meeting only on a cover: a first page without labels, tables or sentences.

    The documents for a hearing have such a cover. So may a report, but it says what it is, or what it is for.
    """
    if report is None or report.recommendations or report.purpose or report.title_block.header:
        return False
    first = paper.pages[0]
    has_body = any(isinstance(item, Table) or item.text.endswith(".") for item in first.items)
    return not has_body and not names_report(first)


def is_officer_report(report: ReportStructure | None) -> bool:
    """Whether a paper has recommendations, and a title block that names a committee or an application's site."""
    if report is None or not report.recommendations:
        return False
    return bool(report.title_block.committee or report.title_block.site)


def is_addressed_as_report(paper: Paper) -> bool:
    """Whether a paper has a running head such as "Report to Cabinet"."""
    return any(head.lower().startswith("report to ") for head in running_heads(paper.pages))


def is_headed_as_report(paper: Paper, report: ReportStructure | None) -> bool:
    """Whether prose calls itself a report, or is addressed to a committee. This only settles a close choice."""
    if report is None or not any(map(has_prose, paper.pages)):
        return False
    top = opening_texts(paper.pages[0])[:TITLE_BLOCKS]
    if any(map(is_report_title, top)):
        return True
    if report.title_block.title is None and any(without_number(text).startswith("This report ") for text in top):
        return True  # its title page is published separately
    block = report.title_block
    return bool(block.title and block.committee and (block.author or block.date))
