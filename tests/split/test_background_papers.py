"""A report keeps its background papers, and the next report its own title block."""

import pytest

from agendaparse import parse_text

MEETING = "Cabinet - 4 June 2030\n\n"
AUTHOR = "Report of: Director of Place\n\nStatus: For Decision\n\n"
TITLE_FIRST = "## {}\n\n" + MEETING + AUTHOR
BODY = "Recommendation: That it be noted.\n\n### Introduction\n\n1. It was last reviewed a year ago.\n\n"
SIGNATURE = "Lee Birch  \nDirector of Place"
LISTS = {
    "a meeting": ["Cabinet - 12 February 2030"],
    "among others": ["Survey of buildings", "Report to Audit Committee on 9 January 2030", "Tide tables"],
    "two meetings": ["Minutes of Cabinet, 3 May 2029", "Council - 4 July 2029"],
    "a kind of paper": ["Cabinet Report"],
    "like a label": ["Report to Cabinet: Pier Fees, 3 May 2029"],
    "like headings": ["Equality Impact Assessment", "Risk Assessment"],
}
TOPS = {
    "the meeting first": MEETING + "## {}\n\n" + AUTHOR,
    "two meetings": MEETING + "Council - 9 July 2030\n\n## {}\n\n" + AUTHOR,
    "a later meeting": MEETING + "## {}\n\n" + AUTHOR + "Also considered by: Council - 9 July 2030\n\n",
    "a year end in the title": MEETING + "## {} TO 31 MARCH 2030\n\n" + AUTHOR,
    "a deadline in the title": MEETING + "## {}\n\nPlans up to 31 March 2031\n\n" + AUTHOR,
    "an author like a signature": MEETING + SIGNATURE + "\n\n## {}\n\n" + AUTHOR,
}


def two_reports(entries, top=TITLE_FIRST):
    end = "\n\n".join(["### Background Papers", *entries, ""])
    return TITLE_FIRST.format("PIER REPAIRS") + BODY + end + top.format("LIBRARY HOURS") + BODY


def check(text, entries):
    first, second = parse_text(text).reports
    assert [paper.title for paper in first.background_papers] == entries
    assert (second.committee, str(second.date)) == ("Cabinet", "2030-06-04")
    return first


@pytest.mark.parametrize("entries", LISTS.values(), ids=LISTS)
@pytest.mark.parametrize("is_plain", [False, True], ids=["Markdown", "plain text"])
def test_an_entry_stays_in_its_list(entries, is_plain):
    text = two_reports(entries)
    check(text.replace("### ", "").replace("## ", "") if is_plain else text, entries)


def test_all_that_is_above_the_signature_stays():
    entries = ["Tide tables", "Audit Committee - 4 June 2030"]
    assert len(check(two_reports([*entries, SIGNATURE]), entries).signatories) == 1


@pytest.mark.parametrize("top", TOPS.values(), ids=TOPS)
def test_a_title_block_under_the_list_keeps_its_meeting(top):
    check(two_reports(["Tide tables."], top), ["Tide tables."])


def test_a_label_under_an_empty_list_starts_the_next_report():
    check(two_reports([], "Date: 4 June 2030\n\nReport to: Cabinet\n\nSubject: {}\n\n" + AUTHOR), [])


def test_a_page_break_ends_an_empty_list():
    check(two_reports([], "\f" + TOPS["the meeting first"]), [])


@pytest.mark.parametrize(
    "section",
    ["Legal Implications\n\nThe lease allows it.", "### Legal Implications\n\nNone", "Legal Implications: None"],
    ids=["above a sentence", "emphasised", "with a value"],
)
def test_a_section_after_the_list_is_no_entry(section):
    check(two_reports(["Tide tables", section]), ["Tide tables"])


def test_the_last_entry_does_not_date_a_report_to_the_same_meeting():
    entries = ["Tide tables", "Audit Committee - 9 January 2030"]
    check(two_reports(entries, TOPS["the meeting first"]), entries)


def test_both_reports_may_go_to_the_same_two_meetings():
    top = TOPS["two meetings"]
    end = "### Background Papers\n\nTide tables\n\n"
    check(top.format("PIER REPAIRS") + BODY + end + top.format("LIBRARY HOURS") + BODY, ["Tide tables"])


def test_a_heading_that_says_none_has_no_entry_below_it():
    check(two_reports([], TOPS["the meeting first"]).replace("### Background Papers", "Background Papers - none"), [])


def test_an_undated_line_above_the_meeting_is_no_entry():
    check(two_reports(["Tide tables."], "Cabinet Report\n\n" + TOPS["the meeting first"]), ["Tide tables."])


def test_the_header_of_a_table_without_columns_is_no_entry():
    table = (
        "BACKGROUND DOCUMENTS\nBackground Papers\n\nHeld At\n\nTide tables and charts kept at the office for the year"
    )
    [report] = parse_text((TITLE_FIRST.format("PIER") + BODY + table).replace("### ", "").replace("## ", "")).reports
    assert "Held At" not in [paper.title for paper in report.background_papers]
