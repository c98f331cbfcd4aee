"""The headings of the minutes of boroughs, districts and counties. All names are invented."""

from __future__ import annotations

from pathlib import Path

import pytest

from agendaparse.extractors.context import Context
from tests.extractors.minutes.build import minutes_of, paper_of, read_minutes

BODY = "\nPresent: Councillors Ash and Elm\n**1. Apologies**\nNone.\n**2. Minutes**\nThose of 6 February were signed."


def headings():
    """Each case is the lines of a heading, then "=> council | committee", with "-" for none."""
    for case in Path(__file__).with_name("principal_headings.txt").read_text("utf8").strip().split("\n\n"):
        heading, _, expected = case.partition("\n=> ")
        yield heading, *(None if name == "-" else name for name in expected.split(" | "))


def plain(name):
    return name and name.lower().removeprefix("the ")


@pytest.mark.parametrize(("heading", "council", "committee"), list(headings()))
def test_council_committee_and_date(heading, council, committee):
    found = minutes_of(heading + BODY)
    assert (plain(found.council), plain(found.committee)) == (plain(council), plain(committee))
    assert str(found.date) == "2030-03-27"


@pytest.mark.parametrize(
    "title",
    [
        "(Public Pack)Minutes Document for Cabinet, 27/03/2030 18:00",
        "Wold County Council - Agenda for Cabinet on Wednesday, 27th March, 2030, 6.00 pm",
        "Agenda for Cabinet on Wednesday 27 March 2030, 6.00 pm | Wold County Council",
    ],
)
def test_the_title_of_the_document_names_a_meeting_that_the_heading_does_not(title):
    found = read_minutes(paper_of("# Minutes" + BODY), Context(properties={"Title": title}))
    assert (found.committee, str(found.date)) == ("Cabinet", "2030-03-27")


def test_the_title_of_an_agenda_pack_is_about_a_later_meeting():
    ctx = Context(properties={"Title": "(Public Pack)Agenda Document for Cabinet, 24/04/2030 18:00"})
    found = read_minutes(paper_of("# Minutes" + BODY), ctx)
    assert (found.committee, found.date) == (None, None)
