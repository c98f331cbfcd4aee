# ruff: noqa: E501  (one example per line)
"""The council, committee, date, time and venue in the title block of minutes."""

from pathlib import Path

import pytest

from agendaparse.extractors.common.context import Context
from tests.extractors.minutes.build import minutes_of, paper_of, read_minutes
from tests.extractors.minutes.samples import THREE_PRESENT, TITLE_BLOCK, TWO_ITEMS

BUSINESS = "\nPresent: Cllrs Ash and Elm\n**1. Apologies**\nNone.\n**2. Minutes**\nThose of 5 June 2023 were signed."
AMBRY = "Ambry Community Council"
BODY = "\nPresent: Councillors Ash and Elm\n**1. Apologies**\nNone.\n**2. Minutes**\nThose of 6 February were signed."


def title_blocks():
    """Each case is the lines of a heading, then "=> council | committee", with "-" for none."""
    for case in Path(__file__).with_name("title_blocks.txt").read_text("utf8").strip().split("\n\n"):
        heading, _, expected = case.partition("\n=> ")
        yield heading, *(None if name == "-" else name for name in expected.split(" | "))


def normalised(name):
    return name and name.lower().removeprefix("the ")


@pytest.mark.parametrize(
    ("title_block", "date", "commenced", "venue"),
    [
        ("Ambry Parish Council\nMINUTES\nheld 3 July 2023, 7.30 pm, Chapel Hall", "2023-07-03", "19:30", "Chapel Hall"),
        ("Minutes Monday 3rd July 2023 7pm Ambry Centre", "2023-07-03", "19:00", "Ambry Centre"),
        ("MEETING of Ambry Council held at Mill 81, Bell on\nMonday 3 July 2023", "2023-07-03", None, "Mill 81, Bell"),
        ("AT A MEETING of the PANEL held in the Mill Hall on 3 July 2023", "2023-07-03", None, "Mill Hall"),
        ("Minutes of the Events Panel 3/7/23", "2023-07-03", None, None),
        ("NOT APPROVED UNTIL\n1 August 2023\nMill Hall, Bell,3 July 2023", "2023-07-03", None, "Mill Hall, Bell"),
        ("Final minutes\nHeld virtually at 1930hrs on 3rd July 2023", "2023-07-03", "19:30", "virtually"),
        ("Minutes\n3 July 2023 - Ambry Pavilion - 19.30", "2023-07-03", "19:30", "Ambry Pavilion"),
        ("Minutes of a meeting held in the Hall on Monday 3 July at 8 o'clock", "2023-07-03", "20:00", "Hall"),
        ("Minutes of the meeting at 7pm on 3 July 2023\nThe meeting opened at 7.05pm", "2023-07-03", "19:05", None),
    ],
)  # fmt: skip
def test_date_time_and_venue(title_block: str, date: str, commenced: str | None, venue: str | None) -> None:
    minutes = minutes_of(title_block + BUSINESS)
    time = minutes.commenced.strftime("%H:%M") if minutes.commenced else None
    assert (str(minutes.date), time, minutes.venue) == (date, commenced, venue)


@pytest.mark.parametrize(
    ("title_block", "council", "committee"),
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
def test_council_and_committee(title_block: str, council: str | None, committee: str) -> None:
    minutes = minutes_of(title_block + BUSINESS)
    assert (minutes.council, minutes.committee) == (council, committee)


@pytest.mark.parametrize(
    "text",
    [
        "Ambry PC\nPresent: Cllrs Ash and Elm\nMonday 3 July 2023\n**1. Roads**\nThe sign is up.",
        "Ambry Annual Assembly 2023\nheld Monday 3rd July, 7.30 pm" + BUSINESS,
        "Ambry PC, July 2023\nMonday 3rd July, 7.30 pm" + BUSINESS,
        pytest.param(
            "Ambry PC minutes\nMeeting of the Council Monday 3 July 2023 at 7 pm " + "The plan was agreed. " * 80,
            id="all the text in one paragraph",
        ),
    ],
)
def test_a_date_below_the_attendance_or_without_its_year(text: str) -> None:
    assert str(minutes_of(text).date) == "2023-07-03"


def test_a_time_directly_after_the_year() -> None:
    assert str(minutes_of(f"Ambry Community Council\n3rd July 2023 19.00\n{BUSINESS}").commenced) == "19:00:00"


@pytest.mark.parametrize(("heading", "council", "committee"), list(title_blocks()))
def test_the_title_blocks_of_principal_councils(heading, council, committee):
    found = minutes_of(heading + BODY)
    assert (normalised(found.council), normalised(found.committee)) == (normalised(council), normalised(committee))
    assert str(found.date) == "2030-03-27"


@pytest.mark.parametrize(
    "title",
    [
        "(Public Pack)Minutes Document for Cabinet, 27/03/2030 18:00",
        "Wold County Council - Agenda for Cabinet on Wednesday, 27th March, 2030, 6.00 pm",
        "Agenda for Cabinet on Wednesday 27 March 2030, 6.00 pm | Wold County Council",
    ],
)
def test_the_document_title_supplies_a_missing_committee_and_date(title):
    found = read_minutes(paper_of("# Minutes" + BODY), Context(properties={"Title": title}))
    assert (found.committee, str(found.date)) == ("Cabinet", "2030-03-27")


def test_the_title_of_an_agenda_pack_is_about_a_later_meeting():
    ctx = Context(properties={"Title": "(Public Pack)Agenda Document for Cabinet, 24/04/2030 18:00"})
    found = read_minutes(paper_of("# Minutes" + BODY), ctx)
    assert (found.committee, found.date) == (None, None)


def test_a_title_split_before_of_is_joined():
    minutes = minutes_of(
        "**Minutes**\nof the Meeting of the\n**Housing Panel**\nThursday, 13th March 2031\nMeeting Commenced: 2.00 pm\nMeeting Concluded: 3.50 pm\n**1. Minutes**\nThey were signed."
    )
    assert (minutes.committee, str(minutes.commenced), str(minutes.concluded)) == (
        "Housing Panel",
        "14:00:00",
        "15:50:00",
    )


def test_a_sub_committee_in_lower_case():
    minutes = minutes_of(
        "Ashby Parish Council\nMinutes of a meeting of Allotments sub-committee held on 4 May 2031\nPresent: Cllrs Ash and Elm\n__1. Rent__\nNoted."
    )
    assert minutes.committee == "Allotments sub-committee"


def test_the_date_of_the_next_meeting_is_not_the_meeting_date():
    minutes = minutes_of(
        "Ashby Plan Group\nDate: 4 May 2031\nNOTE: DATE OF NEXT MEETNG IS: 8 JUNE (3.00 pm)\nPresent: Ann Ash and Tim Elm\n__1. Pond__\nNoted."
    )
    assert str(minutes.date) == "2031-05-04"


def test_the_start_time_in_a_sentence_about_where_the_council_met():
    minutes = minutes_of(
        "Ashby Parish Council\nMinutes of Meeting, 4 May 2031\nThe Parish Council met on Sunday, 4th May in the Mill Room, at 7.30pm\n"
        "Councillors: A. Ash, B. Elm\n**1. Pond**\nNoted."
    )
    assert str(minutes.commenced) == "19:30:00"


def test_a_labelled_start_time_beats_the_planned_one():
    minutes = minutes_of(TITLE_BLOCK + "Start - 7.05pm\nPresent: Cllrs Ash and Elm\n**1. Trees**\nNoted.")
    assert str(minutes.commenced) == "19:05:00"


def test_venue_and_times_in_welsh():
    minutes = minutes_of(
        "Cyngor Cymuned Bryn Onnen\nCynhaliwyd cyfarfod o'r Cyngor am 7:30 ar 4 Mai 2031 yn yr Ystafell Werdd, Bryn.\n"
        "Presennol: Ann Ash a Tim Elm\n__1. Coed__\nNodwyd.\nCaeodd y cadeirydd y cyfarfod am 8.50pm."
    )
    assert (minutes.venue, str(minutes.commenced), str(minutes.concluded)) == (
        "Ystafell Werdd, Bryn", "19:30:00", "20:50:00",
    )  # fmt: skip


def test_a_committee_name_that_starts_with_a_is_not_cut():
    minutes = minutes_of(
        "**MINUTES of MEETING of ARGATH INTEGRATION JOINT BOARD held on 3 March 2031**\nPresent: Cllrs Ash and Elm\n**1. Apologies**\nNone."
    )
    assert minutes.committee.lower() == "argath integration joint board"


def test_the_venue_is_not_the_committee():
    minutes = minutes_of(
        "**At the Meeting of the COUNCIL held at the Town Hall, Hazelmoor on 3 March 2031**\nPresent: Cllrs Ash and Elm\n**1. Apologies**\nNone."
    )
    assert minutes.venue == "Town Hall, Hazelmoor"


def test_the_second_line_of_a_title_is_not_the_committees_name():
    title = "**MINUTES**\n**OF THE MEETING OF THE HARBOUR COMMITTEE**\n**4 JUNE 2030**"
    assert minutes_of(title, THREE_PRESENT, TWO_ITEMS).committee.title() == "Harbour Committee"
