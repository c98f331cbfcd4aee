"""Which papers of an item are its reports, and which are attached to them."""

import datetime as dt

import pytest

import agendaparse
from agendaparse import Report, Section
from agendaparse.matching.attachments import PlacedReport, reports_of_item, reports_without_item
from tests.display import briefing_papers

TODAY = dt.date(2031, 3, 11)
EARLIER = dt.date(2031, 1, 14)
MEND = "That the pier be mended."
FEES = "That all {} fees rise in line with inflation from April, as set out in the schedule."


def paper(title, asks=None, *, to=None, kind="report", **fields):
    recommendations = [{"text": asks, "to": to}] if asks else []
    return PlacedReport(Report(title=title, recommendations=recommendations, **fields), Section(kind=kind))


def application(site, **fields):
    return paper("Planning application", "That it be granted.", applications=[{"site": site}], **fields)


CASES = {  # the papers of an item, and the indexes of its reports
    "an assessment": ([paper("Assessment"), paper("Pier", MEND)], [1]),
    "a report that asks nothing": ([paper("Update"), paper("Plan", kind="appendix")], [0]),
    "only an appendix": ([paper("Plan", MEND, kind="appendix")], []),
    "an appendix that asks this meeting": ([paper("Plan", MEND, kind="appendix", date=TODAY)], [0]),
    "an appendix beside a report": ([paper("Plan", "To go.", kind="appendix", date=TODAY), paper("Pier", MEND)], [1]),
    "a report to an earlier meeting": ([paper("Survey", "To survey.", date=EARLIER), paper("Pier", MEND)], [1]),
    "a report with the day of its writing": (
        [paper("Pier", MEND, date=EARLIER, author="Clerk"), paper("Audit", "To count the cash.")],
        [0, 1],
    ),
    "a report that is lettered as an appendix": ([paper("Pier", MEND, kind="appendix", to="Cabinet")], [0]),
    "only an earlier report": ([paper("Pier", MEND, kind="appendix", to="Cabinet", date=EARLIER)], []),
    "a namesake that differs in one word": (
        [paper("Fees", FEES.format("allotment")), paper("Fees", FEES.format("cemetery"))],
        [0, 1],
    ),
    "a namesake without the negation": ([paper("Pier", "That the pier be not mended."), paper("Pier", MEND)], [0, 1]),
    "a reworded copy": ([paper("Pier", MEND), paper("Pier", "It is recommended that the pier be mended.")], [0]),
    "no title block": ([paper("Slides"), paper("Update", committee="Cabinet", author="Clerk")], [1]),
    "a copy": ([paper("Pier", MEND), paper("PIER", MEND)], [0]),
    "a namesake that asks more": ([paper("Pier", MEND), paper("Pier", "That £900 be spent.")], [0, 1]),
    "two reports": ([paper("Pier", MEND), paper("Quay", MEND)], [0, 1]),
    "a covered paper": ([paper("Cover", MEND, to="Cabinet"), paper("Pier", MEND)], [0]),
    "applications": ([application("1 Ash Road"), application("2 Elm Road")], [0, 1]),
    "an application without the title block of the first": (
        [application("1 Ash Road", date=TODAY, author="Planning Officer"), application("2 Elm Road")],
        [0, 1],
    ),
}


@pytest.mark.parametrize(("papers", "indexes"), CASES.values(), ids=CASES)
def test_the_reports_of_an_item(papers, indexes):
    assert reports_of_item(papers, TODAY) == [papers[index] for index in indexes]


def test_a_paper_of_no_item_is_a_report_if_it_asks_something_or_has_a_title_block():
    papers = [paper("Pier", MEND), paper("Update", date=TODAY, author="Clerk"), paper("Slides", author="Clerk")]
    assert reports_without_item(papers, TODAY) == papers[:2]


def test_a_merged_pack_has_an_appendix_as_a_section_and_keeps_its_table(tmp_path):
    files = briefing_papers.write(tmp_path)
    assert len(agendaparse.parse(files[2]).reports) == 1
    pack = agendaparse.parse(files)
    papers = pack.papers_for(2)
    assert len(pack.reports) == 3
    assert [report.title for report in papers.reports] == ["Harbour Pier Repairs"]
    assert [section.kind for section in papers.attachments] == ["appendix"]
    assert any("Fencing" in row for table in papers.reports[0].tables for row in table.rows)


def test_a_merged_pack_keeps_the_only_report_of_an_item_though_it_is_called_an_appendix(tmp_path):
    text = briefing_papers.report("Allotment Rents", "raise the rents").replace("Date: 11 March 2031", "")
    lettered = tmp_path / "Item 4 Appendix C.md"
    lettered.write_text(f"# Appendix C\n\n{text}", "utf-8")
    pack = agendaparse.parse([*briefing_papers.write(tmp_path)[:2], lettered])
    assert "raise the rents" in str(pack.papers_for(4))


@pytest.mark.parametrize(("heading", "count"), [("Briefing: Pier Repairs", 1), ("Pier Repairs", 0)])
def test_a_briefing_to_a_meeting_is_a_report(heading, count):
    prose = "The pier was surveyed in spring, when the divers found that several piles had rotted below the water. " * 4
    text = f"# {heading}\n\n## Harbour Scrutiny Commission\n\n## 11th March 2031\n\n{prose}"
    assert len(agendaparse.parse(text.encode(), form="markdown").reports) == count
