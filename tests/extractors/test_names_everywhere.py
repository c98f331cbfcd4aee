"""Names of many origins and lengths are read whole in every place where a person can stand."""

import pytest

from tests.extractors.short_papers import minutes, parse, report, sheet

NAMES = [
    "Amir Abdul Karim Rahimi", "María de los Ángeles Olmo Ruiz", "Nguyễn Thị Minh Châu", "Seán Ó Dálaigh", "Wei Ma",
    "Noor binti Abdul Halim", "Olu Adeyemi-Okafor", "Harpreet Kaur Singh Gill", "Ann Board", "Jo England", "April Hill",
    "An Tran", "Ama Serwaa Osei Bonsu", "Fatima al-Sayed", "Venkata Naga Sai Krishna Reddy",
]  # fmt: skip
OTHERS = {"Bo Elm", "Cy Oak", "Di Yew"}


def names_in(text, people):
    return [one.name for one in people(parse(text)) if one.name not in OTHERS]


def attendees(pack):
    return [one.person for one in pack.minutes[0].attendance]


def members(pack):
    return [one.person for one in pack.membership]


def contacts(pack):
    return pack.reports[0].contact_officers


def movers(pack):
    return [person for one in pack.minutes[0].items[0].motions for person in (one.proposer, one.seconder) if person]


def ayes(pack):
    return [person for one in pack.minutes[0].items[0].motions for person in one.vote.ayes.people]


def declarers(pack):
    return [one.person for one in pack.minutes[0].items[0].declarations]


PRESENT = "Present: Councillors Bo Elm (Chair) and Cy Oak"
VOTE = "Councillor Bo Elm moved that the pier be let. A recorded vote was taken.\n"
PLACES = {
    "present": (minutes(), attendees),
    "present, untitled": (minutes(present="Present: Bo Elm (Chair), Ann Ash, Cy Oak and Di Yew"), attendees),
    "present, in lines": (minutes(present="Present:\nBo Elm (Chair)\nAnn Ash\nCy Oak\nDi Yew"), attendees),
    "officer": (minutes(present=PRESENT + "\nOfficers: Ann Ash (Parks Manager), Di Yew (Solicitor)"), attendees),
    "present, titled lines": (minutes(present="Present:\nCllr Bo Elm\nCllr Ann Ash\nCllr Cy Oak"), attendees),
    "apology, untitled": (minutes(present=PRESENT + "\nApologies: Di Yew and Ann Ash"), attendees),
    "elected chair": (
        minutes("Ann Ash was elected Chair.", "Present: Bo Elm, Ann Ash and Cy Oak", "Election of Chair"),
        lambda pack: [one.person for one in pack.minutes[0].attendance if one.role == "chair"],
    ),
    "voter, in lines": (minutes(VOTE + "For:\nBo Elm\nAnn Ash\nCy Oak\nAgainst:\nDi Yew"), ayes),
    "clerk": (minutes(present=PRESENT + "\nClerk: Ann Ash"), attendees),
    "apology": (minutes("Apologies were received from Councillor Ann Ash.", PRESENT, "Apologies"), attendees),
    "mover": (minutes("Councillor Ann Ash moved, seconded by Councillor Cy Oak, that the pier be let."), movers),
    "seconder": (minutes("It was proposed by Cy Oak and seconded by Ann Ash that the pier be let."), movers),
    "voter": (minutes(VOTE + "For: Councillors Bo Elm, Ann Ash and Cy Oak\nAgainst: Councillor Di Yew"), ayes),
    "voter, untitled": (minutes(VOTE + "For: Bo Elm, Ann Ash, Cy Oak\nAgainst: Di Yew"), ayes),
    "declarer": (
        minutes("Councillors Bo Elm and Ann Ash declared an interest in item 2.", title="Declarations of Interest"),
        declarers,
    ),
    "member": (sheet("Membership: Councillors Bo Elm (Chair), Ann Ash and Cy Oak"), members),
    "member, in lines": (sheet("Membership:\nBo Elm (Chair)\nAnn Ash\nCy Oak"), members),
    "meeting's contact": (
        sheet("Contact: Ann Ash, Committee Officer, 01632 960001"),
        lambda pack: pack.meeting.contacts,
    ),
    "contact": (report("Contact Officer: Ann Ash, Parks Manager, parks@harnwell.example"), contacts),
    "author": (report("Report Author: Ann Ash\nTel: 01632 960001"), contacts),
    "closing contact": (report(end="## Contact Officer\nAnn Ash\nParks Manager\nTel: 01632 960001"), contacts),
    "portfolio holder": (
        report("Portfolio Holder: Councillor Ann Ash"),
        lambda pack: pack.reports[0].portfolio_holders,
    ),
}


@pytest.mark.sample(every=3)
@pytest.mark.extended
@pytest.mark.parametrize("place", PLACES)
def test_name_is_read_whole(place):
    paper, people = PLACES[place]
    for name in NAMES:
        assert names_in(paper.replace("Ann Ash", name), people) == [name]


@pytest.mark.parametrize("gap", [", ", "\n"])
@pytest.mark.parametrize("first", ["Al Elm", "Al Hazelton", "Al McPine"])
def test_four_words_are_two_people_if_the_paper_names_them_separately(first, gap):
    present = gap.join(["Present:\nBo Elm", f"{first} Ida Fir", "Cy Oak", "Di Yew"])
    motion = f"Councillor {first} moved, seconded by Councillor Ida Fir, that the pier be let."
    assert names_in(minutes(motion, present), attendees) == [first, "Ida Fir"]


def test_a_missing_comma_that_nothing_settles_is_reported():
    pack = parse(minutes(present="Present: Councillors Ann Ash (Chair), Bo Elm, Jane Harris Tom Yew, Cy Fir"))
    assert "value-implausible" in pack.quality.reasons


def test_letters_in_title_case_are_not_part_of_a_name():
    assert names_in(minutes(present="Present: Cllr Bo Elm, Cllr Ida Fir Jp"), attendees) == ["Ida Fir"]


@pytest.mark.parametrize(
    "present", ["Cllr Bo Elm, Cllr {}, Cllr Cy Oak", "Bo Elm (Chair), {} (Clerk)", "\nBo Elm\n{}\nCy Oak\nDi Yew"]
)
def test_four_words_are_one_name_if_each_entry_is_delimited(present):
    name = "Ama Serwaa Osei Bonsu"
    assert names_in(minutes(present="Present: " + present.format(name)), attendees) == [name]


@pytest.mark.parametrize("lines", ["Sunday Lunch", "In attendance:\nDi Yew\nSwim England"])
def test_common_words_outside_a_list_of_members_are_no_name(lines):
    assert names_in(minutes(present=f"Present: Bo Elm, Cy Oak\n{lines}"), attendees) == []


def test_a_street_is_a_contact_only_with_a_post():
    assert names_in(report("Contact: Ben Street, Parks Manager, 01632 960001"), contacts) == ["Ben Street"]
    assert names_in(report("Contact: High Street, Harnwell, 01632 960001"), contacts) == [None]
