"""The Mayor and the Deputy Mayor chair the whole council, on a front sheet as in minutes."""

import pytest

from agendaparse import parse_text
from agendaparse.grammar.names.civic_offices import PostHolder, with_civic_roles
from agendaparse.grammar.names.person import find_people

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


@pytest.mark.parametrize("paper", [FRONT, MINUTES], ids=["front sheet", "minutes"])
@pytest.mark.parametrize("role", ["", " (Chair)"])
@pytest.mark.parametrize(
    "title", ["Elected Mayor", "The Elected Mayor", "Directly-elected Mayor", "Elected City Mayor", "Executive Mayor"]
)
def test_the_deputy_of_an_elected_mayor_is_not_the_vice_chair(paper, title, role):
    pack = parse_text(paper.format("Council", f"{title} Ash{role}\nCllrs Fir, Elm (Deputy Mayor) and Oak"))
    mayor, *others = pack.membership or pack.minutes[0].attendance
    assert (mayor.name, mayor.person.office) == ("Ash", title.removeprefix("The "))
    assert (mayor.role == "chair") is bool(role)
    assert [person.role or "member" for person in others] == ["member"] * 3


@pytest.mark.parametrize(
    ("text", "office"),
    [
        ("Deputy Executive Mayor Ash spoke.", "Deputy Executive Mayor"),
        ("They elected Mayor Ash to the board.", "Mayor"),
        ("Newly Elected Mayor Ash spoke.", "Mayor"),
        ("Re-Elected Mayor Ash spoke.", "Mayor"),
    ],
)
def test_the_title_of_a_mayor_in_a_sentence(text, office):
    assert [(person.office, person.name) for person in find_people(text)] == [(office, "Ash")]


@pytest.mark.parametrize(
    ("kind", "entry", "role"),
    [
        ("Parish", "Borough Cllr Jo Gull (Mayor)", None),
        ("Parish", "Cllr Jo Gull (Deputy Mayor)", None),
        ("Parish", "Cllr Jo Gull (Mayor)", "chair"),
        ("Community", "Cllr Jo Gull (Provost)", None),
        ("Town", "District Cllr Jo Gull (Deputy Mayor)", None),
        ("Town", "Cllr Jo Gull (Mayor of the Borough)", None),
        ("Town", "Cllr Jo Gull (Mayor)", "chair"),
        ("Town", "District Cllr Jo Gull (Town Mayor)", "chair"),
        ("Parish", "Cllr Jo Gull (Deputy Town Mayor)", "vice_chair"),
        ("Community", "Cllr Jo Gull (Mayor of Harnwell)", "chair"),
        ("Borough", "Borough Cllr Jo Gull (Mayor)", "chair"),
    ],
)
def test_the_mayor_of_a_principal_council_has_no_role_at_a_local_one(kind, entry, role):
    text = MINUTES.replace("Borough", kind).format("Council", f"Cllr Bo Elm, Cllr Cy Oak, Cllr Di Yew and {entry}")
    assert [person.role for person in parse_text(text).minutes[0].attendance] == [None, None, None, role]


@pytest.mark.parametrize("kind", ["Parish", "Community"])
@pytest.mark.parametrize(
    ("names", "roles"),
    [
        ("Cllr Ash (Mayor), Cllr Elm (Deputy Mayor)", ["chair", "vice_chair"]),
        ("Cllr Elm (Deputy Mayor), Cllr Ash (Town Mayor)", ["vice_chair", "chair"]),
        ("Cllr Ash (Town Mayor), Borough Cllr Elm (Deputy Mayor)", ["chair", None]),
        ("Cllr Ash (Chair), Cllr Elm (Deputy Mayor)", ["chair", None]),
        ("Cllr Elm (Deputy Mayor), Cllr Ash", [None, None]),
        ("Cllr Elm (Deputy Mayor), Cllr Ash (Mayor)", ["vice_chair", "chair"]),
        ("Cllr Ash (Chair), Cllr Elm (Mayor)", ["chair", None]),
        ("Cllr Elm (Deputy Mayor), Cllr Ash (Mayor) (Chair)", ["vice_chair", "chair"]),
    ],
)
def test_a_parish_with_its_own_mayor_has_its_own_deputy(kind, names, roles):
    text = MINUTES.replace("Borough", kind).format("Council", names)
    assert [person.role for person in parse_text(text).minutes[0].attendance] == roles


def test_a_welsh_town_has_its_own_mayor():
    listed = [PostHolder((), "Cllr", None), PostHolder(("Mayor",), "Cllr", None)]
    assert with_civic_roles("Cyngor Tref Harnwell", "Full Council", listed) == [None, "chair"]
