"""The council, committee and date in the headings of many kinds of body."""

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


@pytest.mark.parametrize(
    "heading",
    [
        "Ambry Council\nYou are summoned to the Pier Committee on 6 May 2031.",
        "Ambry Council\nYou are requested to attend the Pier Committee meeting on 6 May 2031.",
        "Ambry Council\nNotice is given that the Pier Committee will meet on 6 May 2031.",
        "Ambry Council\nPier Committee\n\nYou are summoned to the Town Hall for the Pier Committee on 6 May 2031.",
        "Ambry Council\n\nCouncil Meeting Details\n\nPier Committee",
        "Ambry Council\nPier Committee\n\nYou are summoned to the Extraordinary Pier Committee meeting on 6 May 2031.",
        "Ambry Council\nAgenda pack for the Pier Committee",
        "Agenda Pack: Pier Committee\nAuthority: Ambry Council",
        "Ambry Council\nPier Committee | Ambry Council",
        "Ambry Council - Pier Committee Meeting Details",
        "Ambry Council\nMeeting of the Pier Committee\n# PART A - OPEN COMMITTEE",
    ],
)
def test_the_words_around_a_committee_are_not_its_name(heading: str) -> None:
    meeting = read_meeting([paper_of(f"{heading}\n1. Apologies\n2. Minutes\n3. Ferry")], context())
    assert meeting is not None
    assert (meeting.council, meeting.committee) == ("Ambry Council", "Pier Committee")


@pytest.mark.parametrize("board", ["Ambry Internal Drainage Board", "Ambry Integration Joint Board"])
def test_a_statutory_board_publishes_the_agenda_of_its_committee(board: str) -> None:
    sheet = paper_of(
        f"{board}\nPier Committee\n6 May 2031\nCorn Exchange\n# Members\n| Mr A Ash | Chair | Growers |\n"
        "| Cllr B Elm | Member | Wold District Council |\n# Agenda\n1. Apologies\n2. Minutes\n3. Ferry"
    )
    meeting = read_meeting([sheet], context())
    assert meeting is not None
    assert (meeting.council, meeting.committee, meeting.venue) == (board, "Pier Committee", "Corn Exchange")
