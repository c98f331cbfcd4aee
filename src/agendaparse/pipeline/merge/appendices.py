"""Treat the files that are appendices as a bound pack treats its appendices: as sections, and not as reports."""

from agendaparse.matching.attachments import PlacedReport, is_draft_decision, may_be_report, reports_of_item
from agendaparse.models import AgendaPack, Report
from agendaparse.models.navigation import SectionIndex, meeting_date
from agendaparse.utils.grouping import group_by


def reports_without_appendices(merged: AgendaPack) -> tuple[Report, ...]:
    """Leave out what was read as a report from an appendix, and give its tables to the report of its item.

    The draft decision of an item stays, because it may be the only paper to say that the decision is a key one.
    """
    index = SectionIndex(merged)
    date = meeting_date(merged)
    papers = [PlacedReport(report, index.section_of(report)) for report in merged.reports]
    by_item = group_by(papers, lambda paper: paper.report.agenda_item)
    chosen = {number: reports_of_item(own, date) for number, own in by_item.items() if number}

    def stays(paper: PlacedReport) -> bool:
        number = paper.report.agenda_item
        is_needed = bool(number and (paper in chosen[number] or is_draft_decision(paper.report, date)))
        return is_needed or may_be_report(paper, date)

    completed = {}
    for number, own in by_item.items():
        tables = tuple(table for paper in own if not stays(paper) for table in paper.report.tables)
        if number and tables and (hosts := chosen[number]):
            host = hosts[0].report
            completed[id(host)] = host.model_copy(update={"tables": (*host.tables, *tables)})
    return tuple(completed.get(id(paper.report), paper.report) for paper in papers if stays(paper))
