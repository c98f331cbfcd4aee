"""Find the documents that a report attaches. They are its appendices, and recommend nothing to this meeting.

A study, a form or an earlier report has a title block too, so only its position and addressee show what it is.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, field, replace
from functools import cached_property
from itertools import dropwhile, islice, takewhile
from typing import TYPE_CHECKING, NamedTuple

from agendaparse.document import Table
from agendaparse.extractors.common.context import Context
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.dates import find_dates
from agendaparse.grammar.meetings.bodies import is_committee
from agendaparse.grammar.names.parse import is_person_name
from agendaparse.grammar.names.posts import has_job_word
from agendaparse.grammar.names.words import COMPANY_SUFFIX
from agendaparse.grammar.reports.appendices import cited_appendices, names_addendum
from agendaparse.grammar.reports.labels import starts_with_report_of
from agendaparse.grammar.reports.meeting_lines import title_case
from agendaparse.grammar.reports.paper_lists import refers_to_attachment
from agendaparse.grammar.tables.plan_columns import names_plan
from agendaparse.grammar.text import fold
from agendaparse.matching.appendix_titles import AppendixTop, describes, is_only_label, listed_titles
from agendaparse.matching.papers import label_in, listed_appendix, subject_of
from agendaparse.matching.titles import same_body
from agendaparse.pipeline.label import LabelledReport, label_reports
from agendaparse.split import Paper
from agendaparse.split.assignment import Listing
from agendaparse.split.pages.first_pages import TITLE_BLOCKS, has_prose, is_enclosed_letter, is_standing_notice
from agendaparse.split.pages.last_pages import is_placeholder
from agendaparse.split.pages.minutes_pages import are_minutes, claims_to_be_minutes
from agendaparse.split.pages.titles import MAX_TITLE_WORDS
from agendaparse.split.report_ends import starts_assessment
from agendaparse.utils.grouping import group_pairs

if TYPE_CHECKING:
    from agendaparse.extractors.reports.structure import ReportStructure, TitleBlock

_ASKS_MEETING = regex.compile(r"(?i)(?:that|(?:it is recommended that )?members)\b")  # "That the pier be let"
_FIRM = regex.compile(rf"(?i)\b(?:{COMPANY_SUFFIX}|associates|consult(?:ing|ants|ancy))\b")
_EARLIER_REPORT = regex.compile(r"\b(?:earlier|previous|original) (?:\w+ )?report\b")


class _Structures:
    """The structure of each report, which is labelled only if it is asked for."""

    def __init__(self, labelled: Sequence[LabelledReport], ctx: Context) -> None:
        self.labelled = list(labelled)
        self._ctx = ctx

    def of(self, paper: Paper) -> ReportStructure | None:
        """None if labelling fails, which is reported when the pack is labelled."""
        own = [report for report in self.labelled if report.paper.items is paper.items]
        if not own:
            own = label_reports([paper], (), self._ctx.fresh())
            self.labelled.extend(own)
        return own[0].structure if own else None


@dataclass
class _Cover:
    """A report, the title of its agenda item, and the appendices that have been found behind it."""

    paper: Paper
    item_title: str
    is_alone: bool  # it starts a file without an agenda, which is the papers of one item
    appendices: list[Paper] = field(default_factory=list)

    @cached_property
    def has_attachment(self) -> bool:
        """Whether its text says that something is attached."""
        return refers_to_attachment([block.text for block in self.paper.blocks])

    @cached_property
    def cited(self) -> set[str]:
        """The labels of the appendices that its text refers to."""
        return cited_appendices(block.text for block in self.paper.blocks)

    @cached_property
    def mentions(self) -> list[str]:
        """Its paragraphs and tables that refer to an attachment, folded."""
        return [fold(item.text) for item in self.paper.items if refers_to_attachment([item.text])]


class _Position(NamedTuple):
    """What the position of a paper behind a report says about it."""

    is_in_item: bool  # it can be of no other agenda item
    expects_appendices: bool  # the report lists or cites some
    is_awaited: bool  # and they have not all been found
    was_cut_off: bool  # the split started it as an attachment


def attach_documents(
    papers: Sequence[Paper], reports: Sequence[LabelledReport], agenda: Listing, ctx: Context
) -> tuple[list[Paper], list[LabelledReport]]:
    """Make each such document, and its own appendices, an appendix of the report before it, under that one's item.

    `reports` are labelled already. They are returned with those that had to be labelled for this.
    """
    structures = _Structures(reports, ctx)
    found: list[Paper] = []
    cover: _Cover | None = None
    first = next((paper for paper in papers if paper.kind != "blank"), None)
    for at, paper in enumerate(papers):
        if paper.kind == "blank":
            found.append(paper)
            continue
        if cover and _may_follow(cover.paper, paper):
            item = cover.paper.agenda_item
            is_in_item = paper.agenda_item is not None or cover.is_alone or _leaves_no_gap(item, papers[at:], agenda)
            if ctx.fresh().guarded(_is_attached, paper, cover, structures, is_in_item):
                reason = "the report before it attaches it"
                found.append(replace(paper, kind="appendix", kind_reason=reason, agenda_item=item, parent=cover.paper))
                cover.appendices.append(paper)
                continue
        if paper.kind == "report":
            cover = _Cover(paper, agenda.titles.get(paper.agenda_item or "", ""), not agenda.titles and paper is first)
        elif cover and paper.agenda_item != cover.paper.agenda_item:
            cover = None
        found.append(paper)
    return found, structures.labelled


def _may_follow(cover: Paper, paper: Paper) -> bool:
    if paper.in_later_pack != cover.in_later_pack or paper.agenda_item not in (None, cover.agenda_item):
        return False
    if paper.kind == "minutes":  # a note or an extract reads like them
        return not _are_whole_minutes(paper)
    if paper.kind == "work_plan":  # a timetable reads like one
        return not any(map(names_plan, [paper.title or "", *_top_lines(paper), *_top_lines(cover)]))
    return paper.kind in ("report", "appendix", "other")


def _are_whole_minutes(paper: Paper) -> bool:
    """Whether a paper is titled as minutes or lists those present, who may be overleaf if it starts in mid-page."""
    if paper.resumes_minutes or are_minutes(paper.pages):
        return True
    return any(claims_to_be_minutes([page], paper.title) for page in paper.pages[:2])


def _leaves_no_gap(item: str | None, later: Sequence[Paper], agenda: Listing) -> bool:
    """Whether no item that may have a paper is between an item and that of the next paper which has one."""
    if item not in agenda.titles:
        return False
    following = next((paper.agenda_item for paper in later if paper.agenda_item), None)
    from_item = dropwhile(lambda number: number != item, agenda.titles)
    between = set(takewhile(lambda number: number != following, from_item)) - {item}
    return between.isdisjoint([*agenda.ranges, *agenda.promised] if agenda.ranges else agenda.titles)


def _is_attached(paper: Paper, cover: _Cover, structures: _Structures, is_in_item: bool) -> bool:
    """Whether a paper is an appendix of the report before it. `is_in_item` says that it can be of no other item."""
    if paper.kind == "appendix":
        return True
    report = structures.of(cover.paper) if cover.has_attachment else None
    if report is None:
        return False
    expected = len(report.appendices or cover.cited)
    position = _Position(
        is_in_item=is_in_item,
        expects_appendices=expected > 0,
        is_awaited=sum(map(_has_content, cover.appendices)) < expected,
        was_cut_off=any(start.source == "attachment" for start in paper.starts),
    )
    if paper.kind != "report":
        return _is_attached_document(paper, cover, position)
    own = structures.of(paper)
    return own is not None and _is_attached_report(paper, own, cover, report, position)


def _is_attached_document(paper: Paper, cover: _Cover, position: _Position) -> bool:
    """Whether a paper that does not read like a report is attached."""
    if is_placeholder(paper.pages[0]) or is_standing_notice(paper.pages, paper.title):
        return False
    if paper.kind != "other":  # its records would be lost
        return position.is_in_item and position.is_awaited
    if position.was_cut_off or position.is_awaited:
        return True
    return position.is_in_item and (position.expects_appendices or bool(cover.appendices))


def _is_attached_report(
    paper: Paper, own: ReportStructure, cover: _Cover, report: ReportStructure, position: _Position
) -> bool:
    """Whether a paper that reads like a report is attached. `own` is its structure, and `report` that of the cover."""
    has_same_item = paper.agenda_item == cover.paper.agenda_item
    if (has_same_item or position.is_in_item) and _is_named_as_earlier(own.title_block, report.title_block, cover):
        return True
    if position.was_cut_off and starts_assessment(paper.pages[0]):  # it may repeat the report's title and date
        return True
    if _is_for_same_meeting(own, report) or any(map(names_addendum, _top_lines(paper))):
        return False
    if _is_listed(paper, own.title_block, report):
        return True
    if cover.is_alone and cover.appendices and not _asks_committee(own):
        return True  # an appendix may be many documents, so the report's list does not count them
    if cover.is_alone and position.is_awaited and own.title_block.committee is None:
        return True  # the list may have another name for it
    if _is_separate_report(paper, own, report, cover.item_title):
        return False
    return _is_attached_by_position(own, report, position)


def _asks_committee(report: ReportStructure) -> bool:
    """Whether a paper recommends something to a committee, and not to one member or to nobody."""
    return bool(report.recommendations) and is_committee(title_case(report.title_block.committee or ""))


def _is_separate_report(paper: Paper, own: ReportStructure, cover: ReportStructure, item_title: str) -> bool:
    """Whether the author, subject or form of an unlisted paper shows that it is a report in its own right."""
    block = own.title_block
    if _is_unaddressed_officer_report(own) or _is_second_subject(block, cover.title_block, item_title):
        return True
    if block.committee:
        return bool(block.author) and _has_same_form(block, cover.title_block)
    return bool(own.recommendations) and _is_signed(own) and _is_unnamed(paper, own, cover)


def _is_attached_by_position(own: ReportStructure, cover: ReportStructure, position: _Position) -> bool:
    """Decide where the words do not. The more a paper is like a report, the more evidence it needs."""
    block = own.title_block
    if own.recommendations and (block.author or block.committee):
        return position.is_in_item and position.is_awaited and not _has_same_form(block, cover.title_block)
    if _is_signed(own) and not position.is_awaited:
        return position.was_cut_off
    return position.was_cut_off or (position.is_in_item and position.expects_appendices)


def _is_signed(report: ReportStructure) -> bool:
    return bool(report.title_block.author or report.contacts)


def _has_content(paper: Paper) -> bool:
    """Whether a paper is more than the title page of the next."""
    is_titled_only = not any(isinstance(item, Table) or item.text.endswith(".") for item in paper.items)
    return not is_titled_only or any(map(has_prose, paper.pages))


def _is_for_same_meeting(paper: ReportStructure, cover: ReportStructure) -> bool:
    """Whether a paper names the meeting of the report before it or, naming none, is a report of the same kind."""
    own, other = paper.title_block, cover.title_block
    if own.date and other.date:
        return own.date == other.date
    if own.committee and other.committee:
        return _is_same_addressee(own.committee, other.committee) and bool(own.author or _has_same_form(own, other))
    return _has_same_form(own, other) or bool(paper.applications and paper.recommendations and cover.applications)


def _is_unaddressed_officer_report(report: ReportStructure) -> bool:
    """Whether a paper names no meeting, but asks one to decide or is an officer's report. It is then for this one.

    An officer's name alone is not enough, because a strategy or an assessment has one too. They do not say which
    wards a decision affects, or whether it is a key decision.
    """
    block = report.title_block
    if block.committee:
        return False
    if block.wards or block.key_decision is not None:
        return True
    if any(
        recommendation.to or _ASKS_MEETING.match(recommendation.lead_in or recommendation.text)
        for recommendation in report.recommendations
    ):
        return True
    is_sent = any(starts_with_report_of(label) or fold(label) == "from" for label in block.header)
    return (is_sent or bool(report.recommendations)) and has_job_word(block.author or "")


def _is_second_subject(own: TitleBlock, cover: TitleBlock, item_title: str) -> bool:
    """Whether the agenda item names a paper beside the report before it: "Pier Repairs and Lamp Posts"."""
    terms = subject_of(own.title or "")
    return bool(terms) and terms <= subject_of(item_title) - subject_of(cover.title or item_title)


def _is_same_addressee(name: str, other: str) -> bool:
    """Whether two names are of one body. "Cabinet Member for Sport" is not "Cabinet"."""
    return same_body(name, other) and ("member" in fold(name).split()) == ("member" in fold(other).split())


def _has_same_form(block: TitleBlock, other: TitleBlock) -> bool:
    """Whether two title blocks have the same author, or mostly the same labels."""
    labels, others = set(map(fold, block.header)), set(map(fold, other.header))
    return 2 * len(labels & others) > len(labels) or (block.author is not None and block.author == other.author)


def _is_listed(paper: Paper, block: TitleBlock, cover: ReportStructure) -> bool:
    """Whether a paper has the title of a listed appendix, and that says more than the title of the report."""
    terms = subject_of(f"{block.title or ''} {paper.title or ''}")
    subject = subject_of(cover.title_block.title or "")
    return any(describes(entry, terms) and entry.terms - subject for entry in map(listed_appendix, cover.appendices))


def _is_unnamed(paper: Paper, own: ReportStructure, cover: ReportStructure) -> bool:
    """Whether a paper has a subject of its own, which the report before it does not list.

    It may still be attached if a firm wrote it, or if the list has an entry such as "Surveyor's Report".
    """
    author = own.title_block.author or ""
    terms = subject_of(own.title_block.title or paper.title or "")
    subject = subject_of(cover.title_block.title or "")
    if _FIRM.search(author) or (subject and subject <= terms):
        return False
    if any("report" in fold(entry).split() for entry in cover.appendices):
        return False
    listed = [listed_appendix(entry).terms for entry in cover.appendices]
    if is_person_name(author):
        return not any(len(terms & entry) > len(terms - entry) for entry in listed)
    return bool(listed) and all(entry and entry.isdisjoint(terms) for entry in listed)


def _is_named_as_earlier(old: TitleBlock, new: TitleBlock, cover: _Cover) -> bool:
    """Whether a report is older than its cover, which names it as an attachment: by its date, title or committee.

    A report that another body had on the same subject needs no naming.
    """
    if old.date is None or new.date is None or old.date >= new.date:
        return False
    other_body = fold(old.committee) if old.committee and old.committee != new.committee else None
    subject = subject_of(new.title or "")
    if other_body and 2 * len(subject & subject_of(old.title or "")) > len(subject):
        return True
    return any(
        any(found.date == old.date for found in find_dates(text))
        or (old.title and fold(old.title) in text)
        or (other_body and other_body in text and "report" in text)
        or _EARLIER_REPORT.search(text)
        for text in cover.mentions
    )


def with_listed_titles(papers: Sequence[Paper], reports: Sequence[LabelledReport]) -> list[Paper]:
    """Give each appendix the title that its report lists, unless its bookmark or heading has a full title."""
    children = group_pairs((paper.parent.place, paper) for paper in papers if paper.parent)
    titles = {}
    for report in reports:
        appendices = children.get(report.paper.place, []) if report.part is report.paper else []
        tops = list(map(_top_of, appendices))
        for paper, title in zip(appendices, listed_titles(report.structure.appendices, tops), strict=True):
            if title and not _has_full_title(paper):
                titles[paper.place] = title
    return [replace(paper, title=titles[paper.place]) if paper.place in titles else paper for paper in papers]


def _top_of(paper: Paper) -> AppendixTop:
    return AppendixTop(paper.title or "", _top_lines(paper), is_letter=is_enclosed_letter(paper.pages[0]))


def _has_full_title(paper: Paper) -> bool:
    if paper.title is None or is_only_label(paper.title):
        return False
    return paper.bookmarked or (label_in(paper.title) is not None and paper.title in _top_lines(paper))


def _top_lines(paper: Paper) -> list[str]:
    return [block.text for block in islice(paper.blocks, TITLE_BLOCKS) if block.word_count <= MAX_TITLE_WORDS]
