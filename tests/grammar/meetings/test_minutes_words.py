# ruff: noqa: E501  (one example per line)
"""The vocabulary of minutes."""

import pytest

from agendaparse.grammar.meetings.closings import mentions_exclusion
from agendaparse.grammar.meetings.exclusions import is_closed_title
from agendaparse.grammar.meetings.minutes_words import (
    CONCLUDED,
    DECLARATIONS_TITLE,
    GROUP_HEADING,
    NEXT_MEETING,
    SIGNATURE,
    item_reference,
)


@pytest.mark.parametrize(
    ("text", "number"),
    [
        ("(Item 3)", "3"),
        ("(Agenda Item No 1)", "1"),
        ("Title (Item 12a)", "12a"),
        ("(minute 3)", None),
        ("items 3", None),
    ],
)
def test_item_reference(text, number):
    assert item_reference(text) == number


@pytest.mark.parametrize("text", [
    "THE MEETING WAS CONCLUDED AT 9.26 PM", "The meeting closed at 21:05", "Meeting Closed 21:00pm", "Meeting ended at 8.10 pm",
    "There being no further business the Chairman closed the meeting at 8.47pm.", "Daeth y cyfarfod i ben am 8.25 yh.",
    "The Chairman declared the meeting closed at 4.10 pm.",
])  # fmt: skip
def test_concluded(text):
    assert CONCLUDED.search(text)


@pytest.mark.parametrize(
    "text", ["Signed", "CHAIRMAN", "Signed........ Date......", "Chair ____", "Date: 13 February 2031"]
)
def test_signature(text):
    assert SIGNATURE.fullmatch(text)


def test_groups_and_exempt_matters():
    assert GROUP_HEADING.match("UNRESTRICTED ITEMS")
    assert GROUP_HEADING.match("Part II - Exempt")
    assert is_closed_title("EXEMPT ITEMS")
    assert not is_closed_title("UNRESTRICTED ITEMS")
    assert mentions_exclusion("That the press and public be excluded")


def test_the_next_meeting_and_declarations():
    assert NEXT_MEETING.search("Date of next meeting: 7 May")
    assert DECLARATIONS_TITLE.search("Declarations of Disclosable Pecuniary Interests")
