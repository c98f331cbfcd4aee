"""Reports in plain text, where position and wording replace bold type."""

import pytest

import agendaparse
from agendaparse.extractors.reports.flow_blocks import working_copy
from agendaparse.layout.blocks import blocks_of
from agendaparse.models.report import Report
from tests.extractors.reports.build import report as report_without_geometry
from tests.layout.build import run
from tests.support.limits import known_limit
from tests.support.same_words import parse_as

BODY = """
1.    PURPOSE
1.1   The Council keeps forty salt bins in the streets of the old town, and fills them twice each winter.
1.2   Residents of the hill have asked for nine more, and the ward members have said where they should stand.
1.3   A bin costs ninety pounds, and its salt eleven pounds each year at the prices of the last contract.
2.    RECOMMENDATION
2.1   That nine bins be bought.
"""


def report(text: str) -> Report:
    (found,) = agendaparse.parse(f"{text.strip(chr(10))}\n\f".encode()).reports
    return found


def test_labels_in_a_row_above_their_values() -> None:
    found = report(f"""
 Item No.          Classification:        Date:                    Meeting Name:
 7                 Open                   18 May 2032              Streets Committee
 Report title:                            Salt Bins on the Hill
 Wards affected:                          All
 From:                                    Director of Streets
{BODY}""")
    assert found.header["Item No."] == "7"
    assert (found.classification, found.committee, str(found.date)) == ("Open", "Streets Committee", "2032-05-18")
    assert (found.title, found.author) == ("Salt Bins on the Hill", "Director of Streets")


def test_text_in_the_column_of_values_is_not_a_label() -> None:
    found = report(f"""
Report to:              Streets Committee
Subject:                Salt Bins on the Hill
Date of decision:       14 May 2032
                        Pre-decision scrutiny: 28 April 2032
Contact:                Ada Finch
                        Email: ada.finch@hill.gov.example
Report by:              Director of Streets
{BODY}""")
    assert found.header["Date of decision"] == "14 May 2032 Pre-decision scrutiny: 28 April 2032"
    assert found.contact_officers[0].email == "ada.finch@hill.gov.example"


HEAD = """
Report to:              Streets Committee
Date:                   14 May 2032
Subject:                Salt Bins on the Hill
Report by:              Director of Streets
"""


def test_answers_in_a_column_say_which_appendices_are_attached() -> None:
    found = report(f"""{HEAD}{BODY}
3.    LIST OF APPENDICES
Appendix 1: Plan of the hill                                                       Yes
Appendix 2: Equality screening                                                     No
""")
    assert found.appendices == ("Appendix 1: Plan of the hill",)
    assert [part.heading for part in found.content] == ["PURPOSE"]


def test_papers_on_lines_of_their_own() -> None:
    found = report(f"""{HEAD}{BODY}
3.    BACKGROUND PAPERS
Survey of the hill, May 2031
Minutes of the Streets Committee, 15 January 2032
""")
    assert [paper.title for paper in found.background_papers] == [
        "Survey of the hill, May 2031",
        "Minutes of the Streets Committee, 15 January 2032",
    ]


def test_a_job_title_under_a_report_is_a_signature() -> None:
    tail = "\n\nDirector of Streets\nAppendices: None\nContact: Ada Finch, tel 01632 960711"
    found = report(f"{HEAD}{BODY}{tail}")
    assert [(who.name, who.role) for who in found.signatories] == [(None, "Director of Streets")]
    assert report(f"{HEAD}{BODY}{tail.replace('Streets', 'Parks')}").signatories == ()


def test_a_short_line_is_a_heading_if_paragraphs_are_numbered_under_it() -> None:
    found = report_without_geometry("""
Report of: Olive Tarn, Clerk of Works
1. Where we are
1.1 The Council keeps forty salt bins in the streets of the old town.
2. Recommendation
21. That nine bins be bought.
3. What it costs
3.1 A bin costs ninety pounds.""")
    assert [part.heading for part in found.content] == ["Where we are", "What it costs"]
    assert [one.text for one in found.recommendations] == ["That nine bins be bought."]


def test_a_line_between_paragraphs_is_a_heading_where_the_known_headings_are_plain() -> None:
    long = "has been read by the officers of the works department, who found its figures right."
    found = report_without_geometry(f"""
Salt Bins on the Hill
Purpose of report
The survey {long}
Bins that are left
1. The list {long}
Financial implications
2. The budget {long}""")
    assert found.purpose is not None
    assert [part.heading for part in found.content] == [
        "Purpose of report",
        "Bins that are left",
        "Financial implications",
    ]
    assert [one.kind for one in found.implications] == ["Financial implications"]


def test_a_name_above_a_telephone_number_at_the_end_is_a_contact() -> None:
    found = report_without_geometry(f"""{BODY}For further information, contact the Works Unit:
Olive Tarn, Clerk of Works
01632 960217 olive.tarn@hill.gov.example""")
    assert [(one.name, one.telephone) for one in found.contact_officers] == [("Olive Tarn", "01632 960217")]


def test_a_plain_title_is_the_line_that_names_no_council_body_date_or_author() -> None:
    found = report_without_geometry("""
Borough of Ambry
Streets Committee
4 May 2031
Salt Bins on the Hill
Report by the Clerk of Works
1.0 Background
1.1 Forty bins are worn.
2.0 Conclusion
2.1 Nine more are asked for.""")
    assert (found.title, found.committee) == ("Salt Bins on the Hill", "Streets Committee")
    assert [part.heading for part in found.content] == ["Background", "Conclusion"]


def test_a_plain_topic_directly_under_implications_is_an_implication() -> None:
    found = report_without_geometry("""
Report of: Olive Tarn, Clerk of Works
# Introduction
Forty bins are worn.
# Key Implications
Financial
A bin costs ninety pounds
# Legal Implications
None that we know of""")
    assert [one.kind for one in found.implications] == ["Financial", "Legal Implications"]


@pytest.mark.parametrize(("is_bold", "lead"), [(False, "SUMMARY"), (True, "")])
def test_a_line_in_bold_has_no_plain_lead(is_bold, lead):
    (printed,) = blocks_of([run("SUMMARY Of Costs", x=72, y=100)], 1)
    printed.bold = is_bold
    assert working_copy(printed).lead == lead


@pytest.mark.parametrize("file_format", ["word", "pdf"])
def test_plain_labels_among_bold_headings(file_format):
    top = ["Report to: Harbour Committee", "Date: 4 June 2031", "Title: Pier Repairs"]
    decision = ["**Recommendations**", "That the deck be renewed.", "Reason: It is worn."]
    body = ["**Background**", "The auditor wrote to us.", "Recommendation: Survey the pier yearly.", "We agreed."]
    end = ["**Financial Implications**", "We can pay.", "Legal Implications: None.", "Appendices: Appendix 1 - Survey"]
    (found,) = parse_as(file_format, *top, *decision, *body, *end).reports
    assert [implication.text for implication in found.implications] == ["We can pay.", "None."]
    assert [recommendation.text for recommendation in found.recommendations] == ["That the deck be renewed."]
    assert list(found.appendices) == ["Appendix 1 - Survey"]


@pytest.mark.parametrize(
    ("text", "field", "expected"),
    [
        ("\nSummary: The pier is old.", "executive_summary", "The pier is old."),
        known_limit(
            "Purpose: To mend the OFFICIAL pier.",
            "purpose",
            "To mend the pier.",
            reason="A marking such as 'OFFICIAL' stays in a text if only one space separates it from the words of a "
            "sentence.",
        ),
        known_limit(
            "\nSummary - The pier is old.",
            "executive_summary",
            "The pier is old.",
            reason="A label before a dash must be emphasised. One before a colon need not be.",
        ),
    ],
)
def test_a_field_of_a_typed_report(text, field, expected):
    head = "Report to: Cabinet\nDate: 4 June 2030\nTitle: Pier Repairs\nReport of: Town Clerk"
    [found] = agendaparse.parse_text(f"{head}\n{text}\n\nRecommendation\n\nThat the pier be mended.").reports
    assert getattr(found, field) == expected
