"""The meeting on a front sheet of a few lines without labels."""

import datetime as dt

import pytest

from agendaparse import parse_text
from tests.support.limits import known_limit

WHEN = "4 June 2030 at 7.00 pm"
MEMBERS = "Membership:\nCllrs Ash (Chair), Elm and Oak"
INVITATION = "The public are welcome to attend"
AGENDA = "Agenda\n1. Minutes\n2. Work Plan"


def meeting(lines, committee="Harbour Committee", after=""):
    return parse_text(f"{lines}\n\n{committee}\n\n{MEMBERS}\n\n{AGENDA}{after}").meeting


@pytest.mark.parametrize(
    "venue",
    [
        "Members' Room, Ambry",
        "All Saints Church",
        "Telford Suite",
        "The Maltings",
        "Riverside, Ambry",
        "Quayside, Little Elms",
    ],
)
@pytest.mark.parametrize("gap", ["\n", ", "], ids=["below", "beside"])
def test_a_venue_is_known_by_its_place_after_the_date(venue, gap):
    assert meeting(WHEN + gap + venue).venue == venue


def test_neighbours_confirm_an_unusual_venue():
    assert meeting(f"{WHEN}\nWoodhatch\nDespatched: 27.05.30").venue == "Woodhatch"
    assert meeting(f"Elms Town Council\n{WHEN}\nQuayside, Elms").venue == "Quayside, Elms"


@pytest.mark.parametrize(
    "line",
    [
        "Working Together, Serving You",
        "The Heart of the Weald",
        "The Garden Borough",
        "A Great Place to Live",
        "Cleaner, Greener, Safer",
        "Pride, Passion, Progress",
        "One Borough, One Team",
        "Forward",
        "Ann Ash, Treasurer",
        "Councillor Hall",
        known_limit(
            "The Bright Future",
            reason="If no venue is printed, a motto under the date is taken for it if it has the form of an address.",
        ),
        known_limit(
            "Olu Yew, Overton",
            reason="An untitled name and a town under the date are taken for the venue, as 'Rose Cottage, Elms' is.",
        ),
    ],
)
def test_a_motto_or_a_person_under_the_date_is_no_venue(line):
    assert meeting(f"{WHEN}\n{line}").venue is None


def test_a_label_may_follow_a_bullet():
    assert meeting(f"# Notice\n\n- **When:** {WHEN}\n- **Where:** Mill Hall").venue == "Mill Hall"


@pytest.mark.parametrize(
    ("printed", "name"),
    [
        ("City Centre Advisory Committee", "City Centre Advisory Committee"),
        ("Parks & Piers\nAdvisory Committee", "Parks & Piers Advisory Committee"),
        ("Democratic Services\nScrutiny Committee", "Scrutiny Committee"),
        ("Agenda: Harbour Committee", "Harbour Committee"),
    ],
)
def test_the_committee_under_the_venue(printed, name):
    found = meeting(f"{WHEN}\nMill Hall", printed)
    assert (found.venue, found.committee) == ("Mill Hall", name)


def test_a_later_paper_shows_that_two_lines_are_one_name():
    minutes = "\n\nPIER SCRUTINY COMMITTEE\nMinutes of the meeting held on 7 May 2030\nPresent: Cllrs Ash and Elm"
    assert meeting(WHEN, "Pier\nScrutiny Committee", minutes).committee == "Pier Scrutiny Committee"


def test_the_time_is_not_that_of_the_training():
    lines = "Date: 4 June 2030\n\nTraining session at 1.00 pm\n\nThe committee will meet at 2.00 pm"
    assert meeting(lines).time == dt.time(14)


@pytest.mark.parametrize(
    "end", ["", AGENDA, "If the fire alarm sounds, please leave the building by the nearest exit."]
)
def test_a_committee_a_date_and_members_are_a_front_sheet(end):
    pack = parse_text(f"# Harbour Committee\n\n**4 June 2030**\n\n{MEMBERS}\n\n{end}")
    assert (pack.meeting.date, len(pack.membership), pack.reports) == (dt.date(2030, 6, 4), 3, ())


def test_a_report_that_lists_members_is_no_front_sheet():
    pack = parse_text(f"Harbour Committee\n4 June 2030\nReport of the Clerk\n\n{MEMBERS}\n\nRecommendation: To note.")
    assert len(pack.reports) == 1


@pytest.mark.parametrize(("below", "count"), [("Meeting on Tuesday 4 June 2030", 0), ("Published on 28 May 2030", 1)])
def test_half_an_invitation_is_no_notice(below, count):
    lines = ["Harbour Committee", "4 June 2030 at 7pm", "The public are welcome to attend this", below]
    assert len(parse_text("\n\n".join([*lines, "Agenda", "1. Minutes", "2. Fees"])).meeting.notices) == count


@pytest.mark.parametrize(
    ("line", "below", "is_notice"),
    [
        (INVITATION, "a meeting about the pier", False),
        (INVITATION, "THE ANNUAL ASSEMBLY", False),
        (INVITATION, "Harbour Committee", False),
        (INVITATION, "Tuesday 4 June 2030", False),
        ("Anyone present may be filmed", "unless they object", False),
        ("Anyone present may be filmed", "Harbour Committee", True),
        (INVITATION, "The doors will open at six", True),
        (INVITATION, "Contact: Committee Clerk", True),
        (INVITATION, "Jo Fir, Clerk to the Council", True),
        (INVITATION, "To all members of the Committee", True),
        (INVITATION, "Council Chamber, Guildhall", True),
        (INVITATION, "1. Minutes of the last meeting", True),
    ],
)
def test_a_notice_without_a_stop_must_end_on_its_line(line, below, is_notice):
    pack = parse_text(f"# Harbour Committee\n\n{WHEN}\n\nAgenda\n\n{line}\n\n{below}\n\n2. Fees\n\n3. Pier")
    assert (line in pack.meeting.notices) == is_notice


@pytest.mark.parametrize("sender", ["Legal Services", "Governance", "The Governance Team", "Member Support"])
def test_a_sender_with_the_town_is_no_venue(sender):
    assert meeting(f"Elms Town Council\n{WHEN}\n{sender}, Elms").venue is None


@pytest.mark.parametrize(
    ("apologies", "text", "is_minutes"),
    [
        ("Apologies: Cllr Yew", "Noted.", True),
        ("", "The fees were approved.", True),
        ("", "To approve the fees.", False),
    ],
)
def test_apologies_or_decisions_show_minutes_without_a_title(apologies, text, is_minutes):
    top = f"Elms Town Council\nHarbour Committee\n4 June 2030\n\nMembers: Cllrs Ash (Chair), Elm and Oak\n{apologies}"
    pack = parse_text(f"{top}\n\nAgenda\n\n1. Fees\n{text}\n\n2. Dues\n{text}")
    assert bool(pack.minutes) == is_minutes


@pytest.mark.parametrize("place", ["The Old Maltings", "The Lord Nelson", "St Marys", "Holy Trinity", "Rose Cottage"])
def test_a_building_with_two_words_is_no_sender(place):
    assert meeting(f"Elms Town Council\n{WHEN}\n{place}, Elms").venue == f"{place}, Elms"


@pytest.mark.parametrize(
    "text",
    [
        "Ambry Parish Council\nSummer Fair\nCome and join us on 4 June 2030 at 2 pm",
        known_limit(
            "Ambry Parish Council\nSummer Fair\nCome and join us on 4 June 2030 at 2 pm\n1. Tombola\n"
            "2. Dog show\n3. Raffle",
            reason="A poster with a time above a numbered list gives a meeting.",
        ),
        known_limit(
            "Ambry Parish Council\n\nLitter Pick\n\nSaturday 4 June 2030 at 10 am\n\nAmbry Village Hall",
            reason="A poster that has only a council, a short title, a date and a hall gives a meeting.",
        ),
        known_limit(
            "Ambry Parish Council\n\nSummer Race Meeting\n\n"
            "The meeting will be held on 4 June 2030 at 2 pm on the green.\n\nCome for games, cakes and music.",
            reason="A poster that calls its event a meeting gives a meeting.",
        ),
    ],
)
def test_other_papers_give_no_meeting(text):
    assert parse_text(text).meeting is None
