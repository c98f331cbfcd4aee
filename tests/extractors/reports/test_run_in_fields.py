"""A heading with its text on the same line, where more follows beside it or directly below."""

import pytest

from agendaparse import parse_text

HEAD = "**Subject:** Taxi Ranks\n\n**Report to:** Cabinet\n\n**Report of:** Director of Place\n\n"
ADVICE = "**Recommendation:** 1. To open a rank.  \n2. To close a rank.\n\n### 1. Summary\n\nThere is no rank.\n\n"


def test_points_on_the_lines_below_the_label_are_recommendations():
    [report] = parse_text(HEAD + ADVICE).reports
    assert [found.text for found in report.recommendations] == ["1. To open a rank. 2. To close a rank."]


@pytest.mark.parametrize(
    ("line", "papers", "contacts"),
    [
        ("Nil\tcontact: Jo Reed", [], ["Jo Reed"]),
        ("None\tReport author: Jo Reed", [], ["Jo Reed"]),
        ("Taxi Survey 2030\tContact Officer: Jo Reed 01632 960123", ["Taxi Survey 2030"], ["Jo Reed"]),
        ("Taxi Survey, author: Ann Ash", ["Taxi Survey, author: Ann Ash"], []),
        ("First Contact: A Plan for Customers", ["First Contact: A Plan for Customers"], []),
    ],
)
def test_a_contact_beside_the_background_papers(line, papers, contacts):
    [report] = parse_text(f"{HEAD}{ADVICE}Background papers: {line}").reports
    assert [paper.title for paper in report.background_papers] == papers
    assert [contact.name for contact in report.contact_officers] == contacts


@pytest.mark.parametrize(
    "points",
    [
        "**Decision Required:** 1. To open a rank.  \n2. To close a rank.",
        "| Recommendation: | 1. To open a rank. |\n|---|---|\n| | 2. To close a rank. |",
    ],
)
def test_every_point_beside_the_label_is_read(points):
    [report] = parse_text(f"{HEAD}{points}\n\n### 1. Summary\n\nThere is no rank.").reports
    assert [found.text for found in report.recommendations] == ["1. To open a rank. 2. To close a rank."]


def test_a_status_beside_the_label_is_no_recommendation():
    [report] = parse_text(f"{HEAD}**Decision Required:** Yes\n\n### 1. Summary\n\nThere is no rank.").reports
    assert not report.recommendations
