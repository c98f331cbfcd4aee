"""The title block of minutes, with its lines in any order."""

from __future__ import annotations

import pytest

from tests.extractors.minutes.build import minutes_of

BELOW = "\nPresent: Cllrs Ash and Elm\n**1. Apologies**\nNone.\n**2. Minutes**\nThose of 5 June 2023 were signed."
AMBRY = "Ambry Community Council"


@pytest.mark.parametrize(
    ("head", "date", "commenced", "venue"),
    [
        ("Ambry Parish Council\nMINUTES\nheld 3 July 2023, 7.30 pm, Chapel Hall", "2023-07-03", "19:30", "Chapel Hall"),
        ("Minutes Monday 3rd July 2023 7pm Ambry Centre", "2023-07-03", "19:00", "Ambry Centre"),
        ("MEETING of Ambry Council held at Mill 81, Bell on\nMonday 3 July 2023", "2023-07-03", None, "Mill 81, Bell"),
        ("AT A MEETING of the PANEL held in the Mill Hall on 3 July 2023", "2023-07-03", None, "Mill Hall"),
        ("Minutes of the Events Panel 3/7/23", "2023-07-03", None, None),
        ("NOT APPROVED UNTIL\n1 August 2023\nMill Hall, Bell,3 July 2023", "2023-07-03", None, "Mill Hall, Bell"),
        ("Final minutes\nHeld virtually at 1930hrs on 3rd July 2023", "2023-07-03", "19:30", None),
        ("Minutes\n3 July 2023 - Ambry Pavilion - 19.30", "2023-07-03", "19:30", "Ambry Pavilion"),
        ("Minutes of a meeting held in the Hall on Monday 3 July at 8 o'clock", "2023-07-03", "20:00", "Hall"),
        ("Minutes of the meeting at 7pm on 3 July 2023\nThe meeting opened at 7.05pm", "2023-07-03", "19:05", None),
    ],
)  # fmt: skip
def test_date_time_and_venue(head: str, date: str, commenced: str | None, venue: str | None) -> None:
    minutes = minutes_of(head + BELOW)
    time = minutes.commenced.strftime("%H:%M") if minutes.commenced else None
    assert (str(minutes.date), time, minutes.venue) == (date, commenced, venue)


@pytest.mark.parametrize(
    ("head", "council", "committee"),
    [
        ("Inaugural Meeting of Ambry Community Council\nheld on 3 July 2023", AMBRY, AMBRY),
        ("MINUTES for the\nAmbry Community Council public meeting\non 3 July 2023", AMBRY, AMBRY),
        ("Notes of the Health Panel of Wold County Council held on 3 July 2023", "Wold County Council", "Health Panel"),
        ("Clerk: J Fir, 4 Mill St\nMinutes of Ambry Community Council held on 3 July 2023", AMBRY, AMBRY),
        ("Decisions made at Mill & Road\nPolicy Panel meeting on 3 July 2023", None, "Mill & Road Policy Panel"),
        ("Minutes of: Mill Panel\nDate: 3 July 2023\nAmbry Parish Council", "Ambry Parish Council", "Mill Panel"),
        ("Leisure and Community Services\n3 July 2023", None, "Leisure and Community Services"),
    ],
)  # fmt: skip
def test_council_and_committee(head: str, council: str | None, committee: str) -> None:
    minutes = minutes_of(head + BELOW)
    assert (minutes.council, minutes.committee) == (council, committee)


@pytest.mark.parametrize(
    "text",
    [
        "Ambry PC\nPresent: Cllrs Ash and Elm\nMonday 3 July 2023\n**1. Roads**\nThe sign is up.",
        "Ambry Annual Assembly 2023\nheld Monday 3rd July, 7.30 pm" + BELOW,
        "Ambry PC, July 2023\nMonday 3rd July, 7.30 pm" + BELOW,
    ],
)
def test_a_date_below_the_attendance_or_without_its_year(text: str) -> None:
    assert str(minutes_of(text).date) == "2023-07-03"


def test_a_time_directly_after_the_year() -> None:
    assert str(minutes_of(f"Ambry Community Council\n3rd July 2023 19.00\n{BELOW}").commenced) == "19:00:00"


def test_the_time_before_the_words_that_close_a_meeting() -> None:
    found = minutes_of("**1. Roads**\nNothing.\nAt 12:50 the Convener declared the meeting concluded.")
    assert str(found.concluded) == "12:50:00"
