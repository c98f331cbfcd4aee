"""Papers that have some of a report's labels, but are not reports."""

import pytest

from agendaparse import parse_text

AGENDA = """Ambry Town Council
You are summoned to a meeting of the Parks Committee on 6 May 2031 at 7pm in the Town Hall.
AGENDA
1. Apologies
2. Minutes
"""
MINUTES = """Minutes of the Parks Committee held on 4 March 2031
Present: Councillors Ash (Chair), Elm and Oak
1. Apologies
None.
"""
REPORT = """Report to: Parks Committee
Date: 6 May 2031
Subject: Allotment Rents
Report of: Town Clerk
Purpose
To set the rents.
Recommendation
That rents rise.
"""
LETTER = """Quay Works Ltd
Reference: QW/41
Date: 1 April 2031
Attention: Town Clerk
Dear Sir or Madam
The pier deck was inspected in March and many of the boards were found to be worn. The
work would take six weeks and could be done before the summer season, when the pier is busiest.
Yours faithfully
Bob Elm
"""
DETAILS = "Report of the Director of Place\nWards affected: All\nLead member: Councillor Ash\n"


def pack(*pages):
    return parse_text("\f".join(pages))


def titles(records):
    return [record.title for record in records]


@pytest.mark.parametrize(
    "paper",
    [
        LETTER,
        "Summer Fair\nDate: 12 July 2031\nLocation: Mill Field\nDescription: Stalls and music.\nContact: Jo Fir\n",
        "Declaration of Interest Form\nName: ........\nMeeting: ........\nDate: ........\nItem: ........\n",
    ],
    ids=["letter", "event", "blank form"],
)
def test_an_enclosure_with_everyday_labels_is_no_report(paper):
    assert titles(pack(f"{AGENDA}3. Allotment Rents\n", REPORT, paper).reports) == ["Allotment Rents"]


def test_an_appendix_that_lists_sites_is_no_report():
    sites = (f"Site: {name}\n\nArea: 2 hectares\n\nWard: Harbour\n\n" for name in ("Mill Field", "Quay Green"))
    assert [section.kind for section in parse_text(f"Appendix B - Sites\n\n{''.join(sites)}").sections] == ["appendix"]


def test_a_page_of_an_agenda_may_start_with_an_item_that_has_labels():
    found = pack(AGENDA, f"3. Pier Repairs\n{DETAILS}4. Fees\n{DETAILS}")
    assert (titles(found.agenda), titles(found.reports)) == (["Apologies", "Minutes", "Pier Repairs", "Fees"], [])


def test_a_page_of_minutes_may_start_with_an_item_that_has_labels():
    item = f"2. Pier Repairs\n{DETAILS}RESOLVED that the deck be replaced.\nThe meeting closed at 8pm.\n"
    found = pack(AGENDA, MINUTES, item, REPORT)
    assert titles(found.minutes[0].items) == ["Apologies", "Pier Repairs"]
    assert titles(found.reports) == ["Allotment Rents"]


def test_a_report_may_be_headed_with_the_number_of_its_item():
    found = pack(f"{AGENDA}3. Pier Repairs\n", f"3. Pier Repairs\n{DETAILS}Recommendation\nThat it be mended.\n")
    assert [section.kind for section in found.sections] == ["front_sheet", "report"]


def test_the_first_line_of_a_text_may_name_a_plan():
    entries = (
        f"Title: {title}\n\nDecision maker: Cabinet\n\nDate of decision: {date} 2031\n\n"
        "Lead officer: Jo Fir\n\nWards: All\n\n"
        for title, date in (("Library Roof", "6 June"), ("Bus Contract", "4 July"))
    )
    found = parse_text(f"Forward Plan of Key Decisions\n\n{''.join(entries)}")
    assert [section.kind for section in found.sections] == ["work_plan"]
