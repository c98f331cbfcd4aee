"""What each item of an agenda asks for, in its papers' own words. A pack and an archive's meeting share this view."""

from collections.abc import Iterable, Iterator, Sequence
from itertools import groupby, zip_longest

from agendaparse.display.business import recommendation_outline
from agendaparse.display.concerns import concerns
from agendaparse.display.costs import cost
from agendaparse.display.minutes_views import decided_entry
from agendaparse.display.printed_lines import contains_wording, printed_lines, split_lines
from agendaparse.display.record_tables import applications_table
from agendaparse.display.stand_ins import LEFT_OUT, is_stand_in
from agendaparse.display.verdicts import verdict_lines
from agendaparse.display.view import (
    Content,
    DisplayPart,
    DisplayTable,
    Entry,
    Line,
    Outline,
    OutlineLine,
    fold,
    is_empty,
    screen_fold,
    section,
    shortened,
)
from agendaparse.display.warnings import warnings_of_item
from agendaparse.display.wording import cited, counted, file_and_page, joined, short_date
from agendaparse.grammar.reports.restatements import Printing, printed_again
from agendaparse.grammar.reports.wards import names_wards
from agendaparse.grammar.text import folded_words
from agendaparse.matching.meeting_papers import MeetingPapers
from agendaparse.models import Application, EarlierDecision, ItemPapers, Recommendation, Report, Section
from agendaparse.models.navigation import file_name

MAX_SUMMARY_CHARS = 300  # of a summary that stands in for a recommendation
MAX_TITLE_CHARS = 100  # of an attached paper
LINES_OF_EARLIER_DECISION = 4
_MINUTES = frozenset(("minutes", "minute", "cofnodion"))


def briefing(meeting: MeetingPapers) -> list[Content]:
    """An entry for each item of the agenda, and then for each report that belongs to none."""
    has_papers = bool(meeting.unlisted) or any(map(_has_papers, meeting.items))
    content: list[Content] = []
    for papers, following in zip_longest(meeting.items, meeting.items[1:]):
        has_sub_items = following is not None and following.item.level > papers.item.level
        content.append(item_entry(papers, expects_papers=has_papers and not has_sub_items))
    unlisted: list[Content] = list(map(item_entry, meeting.unlisted))
    content += [section("Not matched to an item of this agenda", unlisted)] if meeting.items else unlisted
    if has_papers:
        content += _other_papers(meeting.other_papers, "of no item" if meeting.items else "")
    return content


def item_entry(papers: ItemPapers, *, expects_papers: bool = False) -> Entry:
    """An item. One without papers takes one line, which unfolds to the agenda's text under its title."""
    item = papers.item
    body = [_missing_papers(papers) if expects_papers else None, *item_body(papers)]
    text = DisplayPart("Agenda text", [Line(item.description)], is_screen_only=True) if item.description else None
    title = Line(item.title or "No title was read", "strong" if papers.reports else "")
    entry = Entry(title, body, item.number or "", note=str(item.pages or ""), style="ruled", full_text=text)
    return entry._replace(style="routine") if expects_papers and all(map(is_empty, body)) else entry


def item_body(papers: ItemPapers) -> Iterator[Content]:
    """What the papers of an item ask and report, and where to read them."""
    yield Line(joined(_marks(papers)), "badge")
    yield warnings_of_item(papers)
    yield from verdict_lines(papers)
    title = papers.item.title
    if not any(report.applications for report in papers.reports) or len(papers.item.applications) > 1:
        yield _applications(papers.item.applications, "note", [title])
    if len(papers.reports) == 1:
        yield from _asked(papers.reports[0], [title])
    else:
        for report in papers.reports:
            asked = _asked(report, [title, report.title])
            body = [Line(joined(_report_marks(report)), "badge"), *asked, *_further_reading(report)]
            yield Entry(report.title or "Report", body, style="nested")
    yield from map(decided_entry, papers.minuted)
    yield from concerns(papers.rag_tables, file_name(papers.item))
    yield from _earlier(papers.earlier)
    if len(papers.reports) == 1:
        yield from _further_reading(papers.reports[0])
    others = [*papers.attachments, *(paper for paper in papers.sections if paper.kind == "work_plan")]
    if len(others) == 1 and not papers.reports and not is_stand_in(others[0]):
        yield _read(others[0])
    else:
        yield from _other_papers(others)


def _has_papers(papers: ItemPapers) -> bool:
    return bool(papers.sections or papers.reports or papers.minutes)


def _missing_papers(papers: ItemPapers) -> Line | None:
    """A warning if the agenda gives an item pages. Minutes and exempt papers are often not with the others."""
    item = papers.item
    is_excused = item.exempt or item.withdrawn or not _MINUTES.isdisjoint(folded_words(item.title))
    if not item.pages or is_excused or _has_papers(papers):
        return None
    return Line("The agenda gives this item pages, but no paper was matched to it.", "flagged")


def _marks(papers: ItemPapers) -> Iterator[str | None]:
    """The facts that stand out. Of several reports, each has its own."""
    yield "Exempt" if papers.item.exempt else None
    yield "Withdrawn" if papers.item.withdrawn else None
    draft = next((paper for paper in papers.draft_decisions if paper.key_decision), None)
    if draft and all(report.key_decision is None for report in papers.reports):
        yield "Key decision (says an attached paper)"
    if len(papers.reports) == 1:
        yield from _report_marks(papers.reports[0], is_item_exempt=papers.item.exempt)


def _report_marks(report: Report, *, is_item_exempt: bool = False) -> Iterator[str | None]:
    yield "Exempt, in whole or in part" if report.exempt and not is_item_exempt else None
    yield "Key decision" if report.key_decision else None
    yield f"Wards: {report.wards}" if report.wards and names_wards(report.wards) else None


def _asked(report: Report, titles: Sequence[str | None]) -> Iterator[Content]:
    """What a report under some titles recommends or records, and its cost; its summary only if it does neither."""
    repeats = printed_again([_printing(recommendation) for recommendation in report.recommendations])
    for index, recommendation in enumerate(report.recommendations):
        outline = recommendation_outline(recommendation)
        place = cited(recommendation.where)
        if index in repeats:
            yield screen_fold("Printed again, in other words", [outline], place)
        else:
            yield outline._replace(cue=joined((outline.cue, place)))
    if report.decision:
        yield Outline(printed_lines(report, report.decision), "Decision", style="decided")
    recommended = [recommendation.full_text for recommendation in report.recommendations]
    yield _applications(report.applications, "recommended", [*titles, *recommended])
    if not _asks(report):
        yield Line("No recommendation was read.", "faint")
        if summary := _summary(report):
            yield Outline([OutlineLine(shortened(summary, MAX_SUMMARY_CHARS))], "Summary")
    yield cost(report)


def _further_reading(report: Report) -> Iterator[Content]:
    """Where a report is, and its summary unless all of that is in sight."""
    yield _read(report)
    summary = _summary(report)
    if summary and (_asks(report) or len(summary) > MAX_SUMMARY_CHARS):
        yield screen_fold("Summary", [Outline(printed_lines(report, summary))])


def _asks(report: Report) -> bool:
    return bool(report.recommendations or report.decision or report.applications)


def _summary(report: Report) -> str | None:
    return report.executive_summary or report.purpose


def _printing(recommendation: Recommendation) -> Printing:
    return Printing(recommendation.to, [clause.text for clause in recommendation.clauses] or [recommendation.text])


def _applications(
    applications: Sequence[Application], outcome_header: str, in_sight: Sequence[str | None]
) -> DisplayTable:
    """Some applications. A sole one is its item's subject, and has only what the texts that are in sight lack."""
    if len(applications) != 1:
        return applications_table(applications, outcome_header)
    case = applications[0]
    printed = {name: getattr(case, name) for name in ("reference", "site", "proposal", "outcome_raw")}
    new = {name: text for name, text in printed.items() if not any(contains_wording(own, text) for own in in_sight)}
    if not any(new.values()):
        return applications_table((), outcome_header)
    return applications_table([case.model_copy(update=dict.fromkeys(printed.keys() - new.keys()))], outcome_header)


def _earlier(decisions: Sequence[EarlierDecision]) -> Iterator[Content]:
    """The cue says "Earlier" and not "Last", because an archive may lack later minutes."""
    for (body, date), group in groupby(decisions, lambda decision: (decision.body, decision.date)):
        own = list(group)
        lines = [line for decision in own for line in split_lines(decision.text)]
        cue = f"Earlier: {', '.join(filter(None, (body, short_date(date))))}"
        yield Outline(lines, cue, LINES_OF_EARLIER_DECISION, "decided")
        yield Line(f"Decided in: {own[0].source}", "faint")


def _read(paper: Report | Section) -> Line | None:
    place = file_and_page(paper)
    return Line(f"Read: {place}", "faint") if place else None


def _other_papers(sections: Sequence[Section], qualifier: str = "") -> Iterator[Content]:
    papers = [section for section in sections if not is_stand_in(section)]
    rows = [(shortened(paper.title, MAX_TITLE_CHARS), Line(file_and_page(paper), "faint")) for paper in papers]
    yield fold(f"{counted(len(rows), 'other paper')} {qualifier}".strip(), [DisplayTable((), rows)])
    yield left_out(sections)


def left_out(sections: Iterable[Section]) -> Line | None:
    """The line that says how many of some papers are not in a saved page; None if all are."""
    count = sum(map(is_stand_in, sections))
    return Line(f"{LEFT_OUT} as exempt, in whole or in part: {counted(count, 'paper')}.", "flagged") if count else None
