# ruff: noqa: E501  (one printed form a row)
"""Councils, committees and pack titles."""

import datetime

import pytest
from hypothesis import given
from hypothesis import strategies as st

from agendaparse.grammar.meetings.bodies import (
    council_in_position,
    find_council_name,
    is_committee,
    is_council_name,
    parse_pack_title,
)
from agendaparse.grammar.meetings.names import bodies_that_meet, body_in_heading


@pytest.mark.parametrize(
    ("text", "want"),
    [
        ("Open Minutes of Ashby City and District Council", "Ashby City and District Council"),
        ("COFNODION CYNGOR TREF LLANFAIR A GYNHALIWYD NOS IAU", "CYNGOR TREF LLANFAIR"),
        ("Fiveashes District Council", "Fiveashes District Council"),
        ("appointed by the City of Ashmere Council.", "City of Ashmere Council"),
        ("CITY OF ASHMERE COUNCIL", "CITY OF ASHMERE COUNCIL"),
        ("City of Ashmere Metropolitan District Council", "City of Ashmere Metropolitan District Council"),
        ("the City of Ashmere and the Council", None),
        ("ELMBURN PARISH COUNCIL", "ELMBURN PARISH COUNCIL"),
        ("ALDER-CUM-HOLT PARISH COUNCIL", "ALDER-CUM-HOLT PARISH COUNCIL"),
        ("Minutes of Bath and North East Somerset District Council", "Bath and North East Somerset District Council"),
        ("a meeting of the Wold County Council held in", "Wold County Council"),
        ("Stoke-on-Trent City Council", "Stoke-on-Trent City Council"),
        ("The London Borough of Barking and Dagenham", "London Borough of Barking and Dagenham"),
        ("the Royal Borough of Windsor and Maidenhead Council", "Royal Borough of Windsor and Maidenhead Council"),
        ("Council of the City of Wakefield", "Council of the City of Wakefield"),
        ("Cyngor Sir Gwynedd", "Cyngor Sir Gwynedd"),
        ("CYNGOR CYMUNED LLANFECHAN A BRYNTEG", "CYNGOR CYMUNED LLANFECHAN A BRYNTEG"),
        ("Cyfarfod Cyngor Tref Llanfechan ac Aberwen ar y 3ydd", "Cyngor Tref Llanfechan ac Aberwen"),
        ("Blaenau Gwent County Borough Council", "Blaenau Gwent County Borough Council"),
        ("The Corporation of the Township of Larchmont", "The Corporation of the Township of Larchmont"),
        ("All Members of the County Council", None),
        ("the Town Council Standing Orders", None),
        ("Wiltshire Council", "Wiltshire Council"),
        ("Bournemouth, Christchurch and Poole Council", "Bournemouth, Christchurch and Poole Council"),
        ("The Ashland Council", "The Ashland Council"),
        ("The Shadow Council", None),
        ("Full Council", None),
        ("a Plan by Wold County Council", "Wold County Council"),
        ("Sedgegate Library, Sedgegate Parish Council", "Sedgegate Parish Council"),
        ("Elm, Oak and Ashdown District Council", "Elm, Oak and Ashdown District Council"),
        ("Royal Elmham Borough Council", "Royal Elmham Borough Council"),
        ("LONDON BOROUGH OF ELM AND ASHHAM", "LONDON BOROUGH OF ELM AND ASHHAM"),
        ("Borough Council of Queen's Elm & West Ashby", "Borough Council of Queen's Elm & West Ashby"),
        ("City and County of Elmport", "City and County of Elmport"),
        ("Elmford & Oakley Council", "Elmford & Oakley Council"),
        ("Cyngor Elmedd", "Cyngor Elmedd"),
        ("Minutes of the Proceedings of the Ashby City Council", "Ashby City Council"),
        ("Council Tax", None),
        ("the Parish Council meeting", None),
        ("no body at all", None),
    ],
)
def test_find_council_name(text: str, want: str | None) -> None:
    assert find_council_name(text) == want
    if want:
        assert is_council_name(want)


@pytest.mark.parametrize(
    ("text", "want"),
    [
        ("Parks & Leisure Advisory Committee", True), ("CABINET", True), ("Cabinet", True), ("COUNTY COUNCIL", True),
        ("Corporate Parenting Panel", True), ("Licensing Sub-Committee", True), ("Local Plan Working Group", True),
        ("Planning Committee (North)", True), ("Joint Transportation Board", True), ("Pwyllgor Craffu", True),
        ("Overview and Scrutiny Commission", True), ("Schools Forum", True), ("Health and Wellbeing Board", True),
        ("Municipal District of Ambry-Coldwell", True), ("METROPOLITAN DISTRICT OF AMBRY", True),
        ("Ambry West Municipal District", True), ("Municipal District", False), ("District of Ambry", False),
        ("Cathaoirleach of the Ambry Municipal District", False),
        ("Minutes of the Committee", False), ("Minute of Meeting of the Housing Committee", False),
        ("The Committee noted the report", False), ("Referral from Cabinet", False),
        ("Budget 2024", False), ("Any Other Business", False), ("the committee", False), ("Cabinet.", False), ("Report to Cabinet", False), ("", False),
    ],
)  # fmt: skip
def test_is_committee(text: str, want: bool) -> None:
    assert is_committee(text) is want


@pytest.mark.parametrize(
    ("text", "want"),
    [
        ("(Public Pack)Agenda Document for Cabinet, 04/03/2025 10:00", ("Agenda Document", "Cabinet", "2025-03-04", "10:00", False)),
        (
            "(Public Pack)Late Questions Agenda Supplement  for County Council, 20/02/2031 09:30",
            ("Late Questions Agenda Supplement", "County Council", "2031-02-20", "09:30", True),
        ),
        ("Agenda Document for Parks & Leisure Advisory Committee, 09/12/2031 19:00", ("Agenda Document", "Parks & Leisure Advisory Committee", "2031-12-09", "19:00", False)),
        ("(Public Pack)Minutes Document for Board for Children, Young People, 01/02/2024", ("Minutes Document", "Board for Children, Young People", "2024-02-01", None, False)),
        ("(Exempt Pack)Agenda Document for Cabinet, 04/03/2025 10:00", ("Agenda Document", "Cabinet", "2025-03-04", "10:00", False)),
        ("Agenda Template", None), ("Scanned document", None), ("", None), ("Agenda for Cabinet, 31/02/2025", None),
    ],
)  # fmt: skip
def test_pack_title(text: str, want: tuple[str, str, str, str | None, bool] | None) -> None:
    found = parse_pack_title(text)
    if want is None:
        assert found is None
        return
    assert found is not None
    time = found.time.strftime("%H:%M") if found.time else None
    assert (found.document, found.committee, found.date.isoformat(), time, found.supplement) == want


@given(
    st.datetimes(datetime.datetime(1990, 1, 1), datetime.datetime(2080, 1, 1)),
    st.sampled_from(["Cabinet", "Licensing Panel, North"]),
)
def test_pack_title_round_trip(when: datetime.datetime, committee: str) -> None:
    found = parse_pack_title(f"(Public Pack)Agenda Document for {committee}, {when:%d/%m/%Y %H:%M}")
    assert found is not None
    assert (found.committee, found.date) == (committee, when.date())
    assert found.time == when.time().replace(second=0, microsecond=0)


def test_a_meeting_may_say_in_brackets_how_it_was_held():
    text = "A hybrid meeting (in person and online) of the Parks Committee was held on 4 May 2031."
    assert "Parks Committee" in bodies_that_meet(text)


def test_the_kind_of_meeting_is_not_part_of_the_committee_name():
    assert body_in_heading("Parks Committee – Blended Meeting") == "Parks Committee"


@pytest.mark.parametrize(
    "name",
    ["CYNGOR SIR GLANMORFA", "WESTRIDGE FIRE AND RESCUE AUTHORITY", "Downland National Park Authority"],
)
def test_welsh_councils_and_other_authorities(name: str) -> None:
    assert is_council_name(name)


def test_the_name_of_a_borough_ends_before_a_committee() -> None:
    assert find_council_name("LONDON BOROUGH OF MARROW HAMLETS") == "LONDON BOROUGH OF MARROW HAMLETS"
    assert find_council_name("London Borough of Marrowby Cabinet") == "London Borough of Marrowby"


def test_job_titles_are_not_committees() -> None:
    assert not is_committee("Clerk to the Council")
    assert not is_committee("Chief Executive")


@pytest.mark.parametrize(
    ("heading", "name"),
    [
        ("Powers of Ambry City Council", "Ambry City Council"),
        ("ACCOUNTS OF AMBRY PARISH COUNCIL", "AMBRY PARISH COUNCIL"),
        ("Duties of Ambry Town Council", "Ambry Town Council"),
        ("Objectives of Ambry Town Council", "Ambry Town Council"),
        ("History of Ambry Council", "Ambry Council"),
        ("Functions of the Vale of Arle District Council", "Vale of Arle District Council"),
        ("Role of Ambry Community Council", "Ambry Community Council"),
        ("Standing Orders Ambry Town Council", "Ambry Town Council"),
        ("Working with Ambry Town Council", "Ambry Town Council"),
        ("Ambry Annual Parish Council", "Ambry Parish Council"),
    ],
)
def test_a_name_has_no_words_of_a_heading(heading: str, name: str) -> None:
    assert find_council_name(heading) == name
    assert council_in_position(heading) is None


@pytest.mark.parametrize(
    "name",
    [
        "Forest of Arle District Council",
        "East Riding of Arle Council",
        "Haugh of Arle Community Council",
        "Braes of Arle Community Council",
        "Ross of Arle Community Council",
        "Heads of Arle Community Council",
        "St Giles of Arle Parish Council",
        "Hundred of Arle Parish Council",
        "St Mary of Arle Parish Council",
    ],
)
def test_the_name_of_a_place_may_have_of(name: str) -> None:
    assert find_council_name(name) == name
