"""Lines that look like a title block, but are part of the paper around them."""

import pytest

import agendaparse
from tests.split.joining import front, markdown, pdf, text, word

pytestmark = pytest.mark.parametrize("join", [pdf, markdown, text, word])

PROSE = "The service has reviewed the arrangements and considers that they should change during the coming year."
TITLES = ("Parking Charges Review", "Housing Allocations Policy", "Leisure Centre Contract")


def report(title):
    labels = ["Report to: Cabinet", "Date: 4 June 2035", f"Subject: {title}", "Report of: Director of Finance"]
    body = ["# 1. Purpose of report", f"1.1 {PROSE}", "# 2. Recommendations", "2.1 That the changes be approved."]
    return ["# Orlemoor District Council", *labels, *body]


def minutes(heading, first):
    one, other = ("Apologies", *TITLES)[first - 1 : first + 1]
    items = [f"# {first}. {one}", "RESOLVED that these be accepted.", f"# {first + 1}. {other}", PROSE]
    return [f"# {heading}", "Present: Councillors A Ash (Chair), B Birch and C Cole", *items]


def kinds(source):
    return [section.kind for section in agendaparse.parse(source).sections]


MAY = minutes("Minutes of the meeting of the Council held on 7 May 2035", 1)


@pytest.mark.parametrize(
    "heading",
    ["Minutes of the Planning Committee held on 23 April 2035", "Reconvened meeting of the Council on 9 May 2035"],
)
def test_minutes_keep_their_items_after_another_list_of_those_present(join, heading):
    assert [len(one.items) for one in agendaparse.parse(join(MAY + minutes(heading, 3))).minutes] == [4]


def test_the_next_meeting_may_continue_the_numbers(join):
    june = minutes("Minutes of the meeting of the Council held on 4 June 2035", 3)
    assert kinds(join(MAY, june)) == ["minutes", "minutes"]


def test_the_last_item_of_an_agenda_is_no_report(join):
    agenda = front("Apologies", "Declarations of interest")
    for at, title in enumerate(TITLES, 3):
        agenda += [f"# {at}. {title}", f"# Scrutiny Committee - {at} May 2035", "Report of the Director", PROSE]
    assert kinds(join(agenda)) == ["front_sheet"]
    assert kinds(join(agenda, report(TITLES[0]))) == ["front_sheet", "report"]


def test_the_entries_of_a_plan_may_state_a_purpose(join):
    plan = ["# Orlemoor District Council", "# Notice of Key Decisions", PROSE]
    labels = ["Decision maker: Cabinet", "Date of decision: 4 June 2035", "Report of: Director", "Wards: All"]
    for title in TITLES:
        plan += [f"# Title: {title}", *labels, f"Purpose: {PROSE}"]
    assert len(kinds(join(plan))) == 1


def test_an_appendix_with_labels_is_no_report(join):
    labels = ["Title: Parking charges", "Date: 3 May 2035", "Author: Jo Fern", "Service: Parking"]
    appendix = ["# Appendix 1", "# Equality Impact Assessment", *labels, "# 1. Introduction", PROSE]
    assert kinds(join(report(TITLES[0]), appendix)) == ["report", "appendix"]


def test_a_report_keeps_its_cover_unless_that_is_a_printed_page(join):
    notes = ["This report is available in large print.", "Please telephone the office if you need any help."]
    cover = ["# Orlemoor District Council", "# Cabinet", "# 4 June 2035", f"# {TITLES[0]}", *notes]
    assert kinds(join(cover, report(TITLES[0])))[join is pdf :] == ["report"]


def test_a_report_may_cite_an_earlier_meeting(join):
    lines = report(TITLES[0])
    present = ["# Working Group held on 23 April 2035", "Present: Councillors B Birch and C Cole", PROSE]
    labels = ["# Previous decision", "Committee: Scrutiny Committee", "Date: 3 March 2035", "Subject: Car parks", PROSE]
    assert kinds(join([*lines[:7], *present, *lines[7:]])) == ["report"]
    assert kinds(join(lines + labels)) == ["report"]


def test_a_report_may_repeat_its_title_block_after_a_summary(join):
    top = report(TITLES[0])[:5]
    body = ["# 1. Introduction", PROSE, *report(TITLES[0])[7:]]
    assert kinds(join([*top, "# Summary", PROSE, PROSE], top + body)) == ["report"]
    assert kinds(join(*map(report, TITLES))) == ["report"] * 3


def test_minutes_may_quote_a_whole_report_before_they_close(join):
    end = ["RESOLVED that the changes be made.", "The meeting closed at 9.00 pm."]
    assert kinds(join([*MAY, *report(TITLES[0]), *end])) == ["minutes"]
