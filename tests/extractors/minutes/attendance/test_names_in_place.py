"""An entry of a list is a name because of its place, and the rest of the minutes settle what is uncertain."""

import pytest

import agendaparse
from tests.extractors.minutes.attendance.build import minutes_from_diagram
from tests.extractors.minutes.build import minutes_of
from tests.support.limits import known_limit

TITLE = "# Hazelmoor District Council\nMinutes of the meeting held on 3 March 2031\n"


def minutes(present, text="Noted."):
    return minutes_of(f"{TITLE}Present: {present}\n**1. Minutes**\nApproved.\n**2. Pier**\n{text}")


def names(found):
    return " / ".join(entry.person.name for entry in found.attendance)


@pytest.mark.parametrize(
    ("present", "expected"),
    [
        ("Councillors Ann Ash, Bo Urban and Cy Oak", "Ann Ash / Bo Urban / Cy Oak"),
        ("Councillors Bo Urban (Chair), Ann Ash and Cy Oak", "Bo Urban / Ann Ash / Cy Oak"),
        ("Councillors B Urban (Chair), A Ash and C Oak", "B Urban / A Ash / C Oak"),
        ("Ann Ash (Chair), Bo Urban, Cy Oak", "Ann Ash / Bo Urban / Cy Oak"),
        ("Cllrs Urban, Ash, Bailie and Oak", "Urban / Ash / Bailie / Oak"),
        ("Cllrs Bailie (Chair), Ash and Oak", "Bailie / Ash / Oak"),
        ("Cllr Ann Ash\nCllr Bo Urban\nCllr Cy Oak", "Ann Ash / Bo Urban / Cy Oak"),
        ("Cllrs Ash, Vacancy, Oak and Officers", "Ash / Oak"),
        ("Councillors Ann Ash, Hazelmoor Housing, Cy Oak", "Ann Ash / Cy Oak"),
        ("Councillors Ann Ash MEng, Bo Elm OBE KHS, Cy Oak, FCIH", "Ann Ash / Bo Elm / Cy Oak"),
        ("Ann Ash | Chair\nBo Elm | Member", "Ann Ash / Bo Elm"),
        ("Di Yew, Ann Ash, Bo Elm Cy Oak\nMinute taker: Bo Elm", "Di Yew / Ann Ash / Bo Elm / Cy Oak"),
        ("Chair: Ann Ash Members: Bo Elm, Cy Oak", "Ann Ash / Bo Elm / Cy Oak"),
        ("Ann Ash\nOfficers: Bo Elm, Principal Marine Ecologist", "Ann Ash / Bo Elm"),
        ("Ann Ash\nOfficers: Bo Elm, Head of Parks and Leisure Cy Oak, Solicitor", "Ann Ash / Bo Elm / Cy Oak"),
        known_limit(
            "Cllrs Oak, Ash Elm and Yew",
            "Oak / Ash / Elm / Yew",
            reason="Two surnames without a comma are one attendee, unless the minutes also name 'Cllr Ash'.",
        ),
        known_limit(
            "Chairman Ash, Cllr Elm and Cllr Oak",
            "Ash / Elm / Oak",
            reason="A role and a surname alone are not read in a running list.",
        ),
        known_limit(
            "Cllr Ash B, Cllr Elm and Cllr Oak",
            "B Ash / Elm / Oak",
            reason="An initial after a surname is not read without a comma, if the surname directly follows a title.",
        ),
        known_limit(
            "\nAnn Ash\nBo Elm:\nCy Oak",
            "Ann Ash / Bo Elm / Cy Oak",
            reason="A name that ends in a colon is taken for the label of another list.",
        ),
        known_limit(
            "\nAsh\nGuest\nOak",
            "Ash / Guest / Oak",
            reason="A surname that is also a label or a post ('Guest', 'Warden') is misread on a line of its own, "
            "and so may be the names below it.",
        ),
        known_limit(
            "Councillors Di Yew, Cy Oak Ed Fir, Ann Ash and Bo Elm",
            "Di Yew / Cy Oak / Ed Fir / Ann Ash / Bo Elm",
            reason="Four words between commas are one person, with a warning, unless another mention or the "
            "alphabetical order shows two.",
        ),
        known_limit(
            "Ann Ash, Bo Elm, Swim England",
            "Ann Ash / Bo Elm",
            reason="An organisation such as 'Swim England' in a list of members is taken for a person.",
        ),
        known_limit(
            "Ann Ash, Bo Elm\nAlso present: Cy Oak, Rose Hill",
            "Ann Ash / Bo Elm / Cy Oak / Rose Hill",
            reason="An untitled name that could be a place may be missed in a list.",
        ),
        known_limit(
            "Councillors Ann Ash, Ana Olmo e Silva and Bo Elm",
            "Ann Ash / Ana Olmo e Silva / Bo Elm",
            reason="A name is cut before 'e'.",
        ),
        known_limit(
            "Councillors Ann Ash, Bo Elm, Olu and Di Yew",
            "Ann Ash / Bo Elm / Olu Yew / Di Yew",
            reason="Two people at the end of a list share a surname only if the first has a common first name.",
        ),
        known_limit(
            "Cllrs Oak and Yew\nAlso present: Ann Ash Quayside Marine",
            "Oak / Yew / Ann Ash",
            reason="An untitled name is missed, or joined to an unknown organisation, if that follows it with no "
            "punctuation.",
        ),
        known_limit(
            "Cllrs Oak and Yew\nAlso present: Ann Ash, Bo Elm, Hazel Moor",
            "Oak / Yew / Ann Ash / Bo Elm",
            reason="A firm that is named like a person (here Hazel Moor) is listed as one, unless the form of the "
            "list shows otherwise or it is a national auditor or actuary.",
        ),
        known_limit(
            "Cllrs Fir and Yew\nAlso present: Cllr A Ash - Quayside, Cllr B Oak",
            "Fir / Yew / A Ash / B Oak",
            reason="In a line of several visitors, a ward of one word after the only dash is taken for the rest of a "
            "surname. In a list of members it never is.",
        ),
        known_limit(
            "ASH, Ann; ELM, Bo",
            "Ann ASH / Bo ELM",
            reason="A first name after the surname is not read in a running list.",
        ),
        known_limit(
            "Councillors Ann Ash, Bo Elm - Cy Oak",
            "Ann Ash / Bo Elm / Cy Oak",
            reason="A second name after a dash is taken for the ward or organisation of the first.",
        ),
    ],
)
def test_entries(present, expected):
    assert names(minutes(present)) == expected


def test_a_mover_has_the_surname_of_the_list():
    found = minutes("Councillors Ann Ash, Bo Urban and Cy Oak", "Councillor Bo Urban moved that the pier be let.")
    assert found.items[1].motions[0].proposer.name == "Bo Urban"


@pytest.mark.parametrize(
    ("text", "count"),
    [
        ("Councillor Olmo spoke.", 5),
        ("Ana Olmo spoke.", 5),
        ("Proposed by AO.", 5),
        ("Ann Ash and Luz Pino spoke.", 5),
        ("Councillor Luz Pino answered Councillor Ash.", 4),
        ("Councillor Ana Olmo Luz Pino spoke.", 4),
    ],
)
def test_other_mentions_show_a_missing_comma(text, count):
    assert len(minutes("Councillors Di Yew, Ana Olmo Luz Pino, Ann Ash and Bo Elm", text).attendance) == count


@pytest.mark.parametrize(("entry", "count"), [("Ana Olmo Luz Pino", 5), ("Ana Bel Luz Pino", 4)])
def test_alphabetical_order_shows_a_missing_comma(entry, count):
    assert len(minutes(f"Councillors Ann Ash, Bo Elm, {entry} and Di Yew").attendance) == count


def test_a_column_of_wards_adds_nobody():
    wards = {"Ann Ash": "Quay", "Bo Elm": "Mill", "Cy Oak": "Lady Holt", "Di Yew": "Tarn/Holm/Alder Holt"}
    found = minutes_from_diagram("Present:\n" + "".join(f"Cllr {name:30}{ward}\n" for name, ward in wards.items()))
    assert {entry.person.name: entry.position for entry in found.attendance} == wards


def typed(lists, body="Parks Committee"):
    title = f"Minutes of the meeting of the {body} held on 3 March 2031"
    return agendaparse.parse_text(
        f"{title}\n\n{lists}\n\n1. Minutes\n\nNoted.\n\n2. Pier\n\nRESOLVED that it be let.\n"
    )


@pytest.mark.parametrize(
    "lists",
    [
        "present: Ann Ash, Bo Elm\napologies: Cy Oak",
        "Present: Cllr Ann Ash, Cllr Bo Elm\napologies: Cllr Cy Oak",
        "Attendance:\nAnn Ash - Present\nBo Elm - Present\nCy Oak - Apologies",
    ],
)
def test_typed_statuses(lists):
    found = [(entry.person.name, entry.status, entry.position) for entry in typed(lists).minutes[0].attendance]
    assert found == [("Ann Ash", "present", None), ("Bo Elm", "present", None), ("Cy Oak", "apologies", None)]


def test_a_ward_after_each_untitled_name_is_nobody():
    pack = typed("Present:\nAnn Ash, Mill Ward\nBo Elm, Castle Ward\nCy Oak, North Ward")
    assert names(pack.minutes[0]) == "Ann Ash / Bo Elm / Cy Oak"


def test_a_line_may_hold_only_the_halves_of_two_names():
    apologies = "Ida Fir, Cllr Bo\nElm, Cy\nOak, Di Yew, Edgar Pine"
    found = minutes_of(f"{TITLE}Present: Ann Ash\n**1. Apologies**\n{apologies}\n**2. Pier**\nNoted.")
    assert names(found) == "Ann Ash / Ida Fir / Bo Elm / Cy Oak / Di Yew / Edgar Pine"


@pytest.mark.parametrize(("entry", "is_reported"), [("Bo Elm Cy Oak", True), ("Dr Bo Jane Elm", False)])
def test_a_missing_comma_between_short_names_is_reported(entry, is_reported):
    pack = typed(f"Present: Di Yew (Chair), {entry}, Ann Ash")
    assert ("value-implausible" in pack.quality.reasons) == is_reported


@pytest.mark.parametrize(
    "entry", ["Ann Ash (Chair of Governors)", "Ann Ash, Chair of Governors", "Ann Ash - Chair of Governors"]
)
@pytest.mark.parametrize(("body", "role"), [("Full Governing Body", "chair"), ("Finance Committee", None)])
def test_the_chair_of_governors(entry, body, role):
    assert typed(f"Present:\n{entry}\nBo Elm\nCy Oak", body=body).minutes[0].attendance[0].role == role
