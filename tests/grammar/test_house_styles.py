"""Words of house styles that the sample packs do not show."""

from __future__ import annotations

import pytest

from agendaparse.grammar.meetings.bodies import find_council_name, is_committee, is_council_name
from agendaparse.grammar.meetings.exempt import group_heading
from agendaparse.grammar.numbers.pages import is_blank_notice
from agendaparse.grammar.reports.recommendations import split_lead_in


@pytest.mark.parametrize(
    ("text", "exempt"),
    [
        ("Part B – Items for information", False),
        ("Part 2 - Exempt", True),
        ("PART II", True),
        ("Section Two", True),
        ("Section One", False),
        ("PART B - NOT OPEN TO THE PUBLIC", True),
        ("Part C – Items to be taken with the press and public excluded", True),
    ],
)
def test_parts(text: str, exempt: bool) -> None:
    found = group_heading(text)
    assert found is not None
    assert found[1] is exempt


@pytest.mark.parametrize(
    "name",
    ["CYNGOR SIR GLANMORFA", "WESTRIDGE FIRE AND RESCUE AUTHORITY", "Downland National Park Authority"],
)
def test_councils(name: str) -> None:
    assert is_council_name(name)


def test_boroughs_of_two_words() -> None:
    assert find_council_name("LONDON BOROUGH OF MARROW HAMLETS") == "LONDON BOROUGH OF MARROW HAMLETS"
    assert find_council_name("London Borough of Marrowby Cabinet") == "London Borough of Marrowby"


def test_officers_are_no_bodies() -> None:
    assert not is_committee("Clerk to the Council")
    assert not is_committee("Chief Executive")


def test_blank_notice() -> None:
    assert is_blank_notice("This page has been intentionally left blank")
    assert is_blank_notice("This page is intentionally blank.")
    assert is_blank_notice("[Page deliberately left blank]")
    assert not is_blank_notice("Leave this page blank if you have no comments")


def test_a_thing_recommended_is_no_body_asked() -> None:
    text = "That the scheme attached be recommended to Council for adoption."
    assert split_lead_in(text) == ("", text)
