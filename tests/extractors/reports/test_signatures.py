"""The signatures at the end of a report."""

import pytest

import agendaparse
from tests.extractors.reports import build
from tests.extractors.reports.build import report

HEAD = "# Gritting\nReport of: Head of Streets\n"
TOP = "Title: Moorings\nReport of: Town Clerk\n# Background\nThe berths are full.\n"


def contacts(found):
    return [(contact.name, contact.role) for contact in found.contact_officers]


def signatories(found):
    return [(signatory.name, signatory.role) for signatory in found.signatories]


def test_signatories_are_taken_from_the_end() -> None:
    found = build.report(f"{HEAD}# Background\nText.\n# Background Papers\nNone\n# Ann Marsh\nHead of Streets")
    assert [(s.name, s.role) for s in found.signatories] == [("Ann Marsh", "Head of Streets")]


def test_a_signature_with_an_address_and_a_date_under_it() -> None:
    signed = "ANN MARSH\nTreasurer, Hazel Pension Fund\nCounty Hall\nHazelmoor\n17 June 2031\n"
    found = build.report(f"{HEAD}# Recommendation\nThat it be agreed.\n{signed}Background documents: None")
    assert [(s.name, s.role) for s in found.signatories] == [("ANN MARSH", "Treasurer, Hazel Pension Fund")]
    assert found.recommendations[0].text == "That it be agreed."


def test_a_job_title_under_a_dotted_line_is_a_signature() -> None:
    found = build.report("""
# 5. Finance comments
There is no cost.
……………………………
Head of Parks
# Background papers
Tree Survey 2030
The recommendation(s) set out above were approved by the Cabinet Member for Parks
……………………………
Cabinet Member for Parks
""")
    assert [(one.name, one.role) for one in found.signatories] == [
        (None, "Head of Parks"),
        (None, "Cabinet Member for Parks"),
    ]
    assert [paper.title for paper in found.background_papers] == ["Tree Survey 2030"]


@pytest.mark.parametrize("link", ["Link to the plans:\nhttps://example.org/a", "https://example.org/a"])
def test_a_link_may_follow_the_signature(link):
    found = report(f"{TOP}Contact Officer: Jo Fir Extension: 7361\n# Sam Reed\n# Chief Planning Officer\n{link}")
    assert (contacts(found), signatories(found)) == ([("Jo Fir", None)], [("Sam Reed", "Chief Planning Officer")])


@pytest.mark.parametrize(
    ("lines", "is_signature"),
    [
        ("**Sam Reed**\nDirector of Place", True),
        ("**Sam Reed**\n**Director of Place**", True),
        ("Sam Reed Director of Place", False),
    ],
)
def test_a_bold_name_that_markdown_joins_to_its_post_is_a_signature(lines, is_signature):
    text = f"{TOP}# Recommendation\nThat it be noted.\n# Background papers\nSurvey\n".replace("\n", "\n\n") + lines
    (found,) = agendaparse.parse_text(text).reports
    assert signatories(found) == ([("Sam Reed", "Director of Place")] if is_signature else [])
