"""An entry of a list is a name because of its place, and the rest of the minutes settle what is in doubt."""

import pytest

from tests.extractors.minutes.attendance.build import minutes_from_diagram
from tests.extractors.minutes.build import minutes_of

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
