"""Where the list under "Key Implications" ends."""

import pytest

from agendaparse import parse_text
from tests.extractors.reports.build import report

TOP = """HARBOUR PLAN

Harbour Committee - 4 June 2030

Report of: Director of Place

Recommendation: That the plan be adopted.

Introduction

1 The pier needs a new deck.

"""
TEXT = "The matter has been looked into."


def implications(*headings, group="Key Implications"):
    text = TOP + group + "".join(f"\n\n{heading}\n\n{TEXT}" for heading in headings)
    found = parse_text(text).reports[0].implications
    assert {implication.text for implication in found} == {TEXT}
    return [implication.kind.capitalize() for implication in found]


@pytest.mark.parametrize("style", [str, str.upper])
@pytest.mark.parametrize("heading", ["Options", "Next steps", "Alternative options considered"])
def test_a_heading_of_the_body_between_two_topics_is_an_implication(heading, style):
    listed = ["Financial", heading, "Legal"]
    assert implications(*map(style, [*listed, "Conclusions"])) == listed


@pytest.mark.parametrize(
    "headings",
    [
        ("Financial", "Legal", "Options", "Conclusions"),
        ("Financial", "Options", "Conclusions", "Legal"),
        ("Introduction", "Financial", "Legal"),
    ],
)
def test_one_before_or_after_the_list_is_not(headings):
    marked = [f"### {heading}" for heading in headings]
    assert implications(*marked, group="## Key Implications") == ["Financial", "Legal"]


@pytest.mark.parametrize(("header", "count"), [("Implications", 4), ("Progress", 0)])
def test_under_a_column_of_implications_a_kind_may_have_any_other_words(header, count):
    kinds = ["Legal including Harbour Byelaws", "Finance and other means", "Effect on climate", "Talks with owners"]
    rows = "".join(f"| {kind} | Nothing arises. |\n" for kind in kinds)
    found = report(f"Title: Moorings\n# Background\nThe pier is old.\n# Checks\n| Issue | {header} |\n{rows}")
    assert [implication.kind for implication in found.implications] == kinds[:count]


def test_a_table_of_contents_lists_no_implications():
    rows = "| Finance | 4 |\n| Legal | 6 |\n| Equalities | 7 |\n"
    assert report(f"Title: Moorings\n# Background\nThe pier is old.\n{rows}").implications == ()
