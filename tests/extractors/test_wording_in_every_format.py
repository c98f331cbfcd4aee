"""A rule that reads only words gives the same result in text, Word and PDF, without bold type."""

import pytest

from tests.support.same_words import FORMATS, parse_as

pytestmark = pytest.mark.parametrize("file_format", FORMATS)

TITLE_BLOCK = ["Report to: Harbour Committee", "Date: 4 June 2031", "Title: Pier Repairs", "Report of: Port Engineer"]
BODY = ["Recommendation", "That the deck be renewed.", "Background", "The deck is worn."]
MONEY = "The reserve will pay for the work."
APPENDIX = "Appendix 1: Survey of the deck"


def report_ending(file_format, *lines):
    return parse_as(file_format, *TITLE_BLOCK, *BODY, "Financial Implications", MONEY, *lines).reports[0]


@pytest.mark.parametrize(
    "lines",
    [
        ["Legal Implications.", "A licence is needed."],
        ["Legal implications.", "A licence is needed."],
        ["Legal Implications: A licence is needed."],
    ],
)
def test_a_plain_heading_ends_the_section_above(file_format, lines):
    assert [found.text for found in report_ending(file_format, *lines).implications] == [MONEY, "A licence is needed."]


@pytest.mark.parametrize(
    ("line", "appendices"),
    [
        (f"Appendices {APPENDIX}", [APPENDIX]),
        (f"List of Appendices {APPENDIX}", [APPENDIX]),
        (f"APPENDICES {APPENDIX}", [APPENDIX]),
        ("Appendices None.", []),
        ("Background Papers.\n\nNone", []),
        ("Background papers Not applicable", []),
    ],
)
def test_the_label_of_a_list_needs_no_colon(file_format, line, appendices):
    report = report_ending(file_format, line)
    assert ([found.text for found in report.implications], list(report.appendices)) == ([MONEY], appendices)


@pytest.mark.parametrize("line", ["Appendices None of them has been costed.", "Summary None"])
def test_other_words_are_no_label_of_a_list(file_format, line):
    assert [found.text for found in report_ending(file_format, line).implications] == [f"{MONEY} {line}"]


def test_a_label_among_plain_headings(file_format):
    report = parse_as(file_format, *TITLE_BLOCK, *BODY, "Legal Implications: A licence is needed.").reports[0]
    assert [found.text for found in report.implications] == ["A licence is needed."]


def test_a_second_author(file_format):
    top = ["From: Ann Ash, Cabinet Member for Ports", "Bo Elm, Director of Place", "To: Cabinet", "Subject: Pier"]
    assert "Bo Elm" in parse_as(file_format, *top, *BODY).reports[0].author


@pytest.mark.parametrize("contact", [["Ann Ash Tel: 01632 960111"], ["Ann Ash", "Tel: 01632 960111"]])
def test_a_contact_below_an_item(file_format, contact):
    top = ["Harbour Committee", "4 June 2031 at 7.00 pm", "Agenda", "1. Apologies"]
    item = parse_as(file_format, *top, "2. Pier Repairs (Pages 3 - 6)", *contact, "3. Work Plan").agenda[1]
    assert ([found.name for found in item.contacts], item.description) == (["Ann Ash"], None)


def test_a_plain_heading_between_two_tables_of_actions(file_format):
    header = ["Raised", "Action", "Deadline", "Progress"]
    waiting = [["04/03/2031", "Mend the pier", "July 2031", note] for note in ("On track", "Priced", "With the mason")]
    done = [["08/01/2031", action, "March 2031", "Complete"] for action in ("Paint", "Count berths", "Test the crane")]
    pack = parse_as(file_format, "Harbour Board action log", [header, *waiting], "Done in 2031", [header, *done])
    statuses = [row.status for table in pack.rag_tables for row in table.rows]
    assert statuses == ["green", None, None, "complete", "complete", "complete"]
