"""The council, committee and date in the headings of many kinds of body."""

from __future__ import annotations

import datetime as dt
from pathlib import Path

import pytest

import agendaparse
from tests.extractors.front_sheets import context, paper_of, read_meeting

CASES = [line.split(" => ") for line in Path(__file__).with_name("headings.txt").read_text("utf8").splitlines()[1:]]
RECORD = """
Present: Ann Ash (Chair), Bob Elm, Cy Oak

## 1. Pier

Moved by Ann Ash, seconded by Bob Elm, that the pier be let. Carried.

## 2. Ferry

The timetable was noted.
"""


@pytest.mark.sweep(every=5)
@pytest.mark.parametrize(("heading", "expected"), CASES)
def test_the_heading_of_minutes(heading: str, expected: str, tmp_path: Path) -> None:
    path = tmp_path / "paper.md"
    path.write_text("\n\n".join([*heading.split(" / "), RECORD]), "utf8")
    (minutes,) = agendaparse.parse(path).minutes
    assert f"{minutes.council} | {minutes.committee}" == expected
    assert minutes.date == dt.date(2031, 5, 6)


def test_a_board_is_not_the_council_that_its_papers_mention() -> None:
    sheet = paper_of(
        "# BOARD MEETING\nDate: 6 May 2031\nVenue: Quay Hall, Ambry\nIn Attendance:\nAnn Ash, Chair Patients Council\n"
        "# Agenda\n1. Apologies\n2. Talks with Ambry District Council\n3. Finance"
    )
    meeting = read_meeting([sheet], context())
    assert meeting is not None
    assert (meeting.council, meeting.committee) == (None, "BOARD")
