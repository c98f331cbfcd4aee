"""The line at a report's top that repeats the agenda's title is its title."""

import pytest

from tests.split.committee import END, SENTENCE, agenda, read, report

BLOCK = "**HARBOUR COMMITTEE**\n**9 July 2030**\nReport of the Director of Place\nWards: All"
TEXT = f"**1.1 Background**\n{SENTENCE}\n**1.2 Recommendations**\nThat the new terms be approved."


@pytest.mark.parametrize(
    ("listed", "lines", "title"),
    [
        ("Mooring Fees", "**Delegated**\n**1 MOORING FEES**", "MOORING FEES"),
        ("Mooring Fees", "### PART I FOR DECISION\n### MOORING FEES", "MOORING FEES"),
        (
            "Recommendations of the Inspector",
            "**Recommendations of the Inspector**",
            "Recommendations of the Inspector",
        ),
    ],
)
def test_a_listed_title_outranks_other_lines(listed, lines, title):
    (found,) = read(agenda(f"3. {listed}"), BLOCK, lines, TEXT).reports
    assert (found.title, found.agenda_item) == (title, "3")


@pytest.mark.parametrize(
    "title", ["Subject: Charges", "**Mooring Fees Review**", "**Charges**\n**Summary**\nThey rose."]
)
def test_a_section_with_the_listed_title_stays_a_section_of_a_titled_report(title):
    (found,) = read(agenda("3. Mooring Fees"), BLOCK, title, "**1 MOORING FEES**", SENTENCE, TEXT).reports
    assert "MOORING FEES" in [section.heading for section in found.content]


def test_a_list_of_councillors_is_no_signatory():
    (found,) = read(report("SEATS"), END, "**Audit Committee**\nCllrs. Elm, Fir and Yew").reports
    assert not found.signatories
