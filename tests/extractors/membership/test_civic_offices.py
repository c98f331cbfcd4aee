"""The Mayor and the Deputy Mayor chair the whole council, on a front sheet as in minutes."""

import pytest

from agendaparse import parse_text

FRONT = "Harnwell Borough Council\n{}\n4 June 2030 at 7pm\n\nMembership:\n{}\n\nAgenda\n1. Minutes\n2. Fees"
MINUTES = (
    "Harnwell Borough Council\nMinutes of the meeting of the {} held on 7 May 2030\n\nPresent:\n{}\n\n"
    "1. Pier\nResolved: That the pier be let."
)
BOTH = {"Ash": "chair", "Elm": "vice_chair"}


@pytest.mark.parametrize("paper", [FRONT, MINUTES], ids=["front sheet", "minutes"])
@pytest.mark.parametrize(
    ("body", "names", "expected"),
    [
        ("Council", "Cllrs Ash (Mayor), Elm (Deputy Mayor) and Oak", BOTH),
        ("Full Council", "Cllrs Oak, Elm (Deputy Town Mayor) and Ash (Mayor of Harnwell)", BOTH),
        ("Council", "The Lord Mayor (Cllr Ash)\nThe Deputy Lord Mayor (Cllr Elm)\nCllrs Oak and Fir", BOTH),
        ("Council", "Mayor: Cllr Ash\nDeputy Mayor: Cllr Elm\nCllrs Oak and Fir", BOTH),
        ("Council", "Mayor, Cllr. Ash; Deputy Mayor, Cllr. Elm\nCllrs Oak and Fir", BOTH),
        ("Council", "The Worshipful the Mayor, Cllr Ash\nThe Deputy Mayor, Cllr Elm\nCllrs Oak and Fir", BOTH),
        ("Council", "Cllrs Ash (Provost), Elm (Depute Provost) and Oak", BOTH),
        ("Council", "Cllrs Oak (Mayor), Fir (Deputy Mayor), Ash (Speaker) and Elm (Deputy Speaker)", BOTH),
        ("Council", "Cllrs Ash (Mayor), Elm (Vice-Chair) and Oak (Deputy Mayor)", BOTH),
        ("Council", "Cllrs Ash (Chair), Elm (Mayor) and Oak (Deputy Mayor)", {"Ash": "chair"}),
        ("Council", "Cllrs Ash (Mayor), Elm (Deputy Mayor) and Oak (Deputy Mayor)", {"Ash": "chair"}),
        ("Council", "Cllrs Ash (Chair), Elm (Deputy Mayor) and Oak", BOTH),
        ("Council", "Cllrs Ash, Elm (Deputy Mayor) and Oak", {"Elm": "vice_chair"}),
        ("Council", "Cllrs Ash, Elm (Deputy Mayor) and Oak\nMayor Jo Yew", {}),
        ("Council", "Cllrs Fir, Elm (Deputy Mayor) and Oak\nMayor Ash (Chair)", BOTH),
        ("Council", "Cllrs Fir, Elm (Deputy Mayor) and Oak\nElected Mayor Ash (Chair)", {"Ash": "chair"}),
        ("Council", "Cllrs Fir, Elm (Deputy Mayor) and Oak\nExecutive Mayor Ash (Chair)", {"Ash": "chair"}),
        ("Council", "Mayor Ash (Chair)\nCllrs Elm (Deputy Mayor), Oak (Executive) and Fir", BOTH),
        ("Council", "Cllrs Fir, Elm (Deputy Mayor) and Oak\nDirectly Elected Mayor Ash (Chair)", {"Ash": "chair"}),
        ("Council", "Cllrs Fir, Elm (Deputy Provost) and Oak\nElected Provost Ash (Chair)", BOTH),
        ("Council", "Cllrs Ash (Elected Mayor), Elm (Deputy Mayor) and Oak", {}),
        ("Council", "Cllrs Ash, Elm (Mayor of Oxmere) and Oak", {}),
        ("Harbour Committee", "Cllrs Ash (Mayor), Elm (Deputy Mayor) and Oak", {}),
    ],
)
def test_roles(paper, body, names, expected):
    pack = parse_text(paper.format(body, names))
    people = pack.membership or pack.minutes[0].attendance
    assert len(people) >= 3
    assert {person.name: person.role for person in people if person.role not in (None, "member")} == expected


@pytest.mark.parametrize("paper", [FRONT, MINUTES], ids=["front sheet", "minutes"])
@pytest.mark.parametrize("mayor", ["Mayor Ash (ex officio)", "Ex officio: Mayor Ash"])
def test_the_deputy_of_a_mayor_who_does_not_preside_is_not_the_vice_chair(paper, mayor):
    pack = parse_text(paper.format("Council", f"Cllrs Fir, Elm (Deputy Mayor) and Oak\n{mayor}"))
    roles = {person.name: person.role for person in pack.membership or pack.minutes[0].attendance}
    assert roles["Elm"] in (None, "member")


def test_a_newly_elected_mayor_is_not_an_executive_mayor():
    pack = parse_text(MINUTES.format("Council", "Cllrs Fir, Elm (Deputy Mayor)\nNewly elected Mayor Ash (Chair)"))
    assert {person.name: person.role for person in pack.minutes[0].attendance if person.role} == BOTH


@pytest.mark.parametrize("paper", [FRONT, MINUTES], ids=["front sheet", "minutes"])
def test_a_visiting_mayor_who_speaks_is_not_the_chair(paper):
    pack = parse_text(paper.format("Council", "Cllrs Yew (Mayor), Elm (Deputy Mayor) and Oak\nMayor Ash (Speaker)"))
    roles = {person.name: person.role for person in pack.membership or pack.minutes[0].attendance}
    assert roles["Ash"] in (None, "member")
