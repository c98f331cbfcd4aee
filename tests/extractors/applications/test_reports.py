"""Planning and licensing applications in officers' reports."""

import pytest

from agendaparse.extractors.applications.reports import join_advice
from tests.extractors.reports.build import report


def summary(text):
    return [(one.reference, one.site, one.proposal, one.outcome) for one in report(text).applications]


def test_a_form_with_a_recommendation():
    text = """
    | Application No: | 31/00412/FUL |
    | Site: | 4 Mill Lane, Overton |
    | Proposal: | Erection of a porch |
    | Applicant: | Ms A Roe |
    | Recommendation: | Refuse |
    # Relevant history
    29/00100/FUL - Erection of a garage - Approved
    """
    assert summary(text) == [("31/00412/FUL", "4 Mill Lane, Overton", "Erection of a porch", "refused")]


def test_two_applications_for_one_site():
    text = """
    Address: 4 Mill Lane, Overton
    31/AP/0412 Demolition of the mill
    31/AP/0413 Erection of nine flats
    # Recommendation
    That planning permission be granted, subject to conditions.
    """
    assert summary(text) == [
        ("31/AP/0412", "4 Mill Lane, Overton", "Demolition of the mill", "granted"),
        ("31/AP/0413", "4 Mill Lane, Overton", "Erection of nine flats", "granted"),
    ]


def test_each_row_of_a_schedule_is_an_application():
    text = """
    # Applications for decision
    | Reference | Location | Proposal | Recommendation |
    | 31/0412/F | 4 Mill Lane | Porch | Approve |
    | 31/0500/F | 9 Ash Road | Garage | Refuse |
    """
    assert summary(text) == [
        ("31/0412/F", "4 Mill Lane", "Porch", "granted"),
        ("31/0500/F", "9 Ash Road", "Garage", "refused"),
    ]


def test_a_licensing_report_that_leaves_the_decision_open():
    text = """
    Subject: Licensing Act 2003: The Ash Tree, 4 Mill Lane, N99 1AB
    Report of: Head of Licensing
    # Recommendation
    That the sub-committee considers whether to grant or refuse the application.
    """
    assert summary(text) == [(None, "The Ash Tree, 4 Mill Lane, N99 1AB", None, None)]


def test_a_key_decision_is_not_an_application():
    text = """
    Subject: Sale of 4 Mill Lane
    Reference: 31/00108
    # Recommendation
    That the sale be approved.
    """
    assert summary(text) == []


def test_a_description_of_the_site_is_not_its_address():
    text = """
    Application No: 31/00412/FUL
    Title: 4 Mill Lane: erection of a porch
    # Recommendation
    That planning permission be granted.
    # The site
    The house was built in 1950 and is not listed.
    """
    assert summary(text) == [("31/00412/FUL", "4 Mill Lane", "erection of a porch", "granted")]


def test_an_address_may_have_a_remark():
    text = """
    Application No: 31/00412/FUL
    Site: The Barn, which is off Long Lane
    Proposal: Erection of a porch
    Recommendation: Refuse
    """
    assert summary(text)[0][1] == "The Barn, which is off Long Lane"


def test_joined_advice_has_no_stray_stops_or_numbers():
    assert join_advice(["Consider it.", "", "1. Note the plan."]) == "Consider it. Note the plan"


@pytest.mark.parametrize(
    ("title", "advice", "count"),
    [
        ("Application for", "", 1),
        ("Representations on", "", 0),
        ("RE: Objection to", "", 0),
        ("Representations on", "# Recommendation\nThat the licence be granted.", 1),
    ],
)
def test_letters_about_an_application_do_not_put_it_forward(title, advice, count):
    assert len(summary(f"Subject: {title} a premises licence at 4 Mill Lane\nDate: 9 July 2031\n{advice}")) == count
