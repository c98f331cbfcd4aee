"""Seats that are vacant or shared, and tables in which no seat may be lost."""

import pytest

import agendaparse
from tests.extractors.short_papers import parse, sheet


@pytest.mark.parametrize(
    ("lines", "roles"),
    [
        ("Vice-Chair: To be elected\nCllr Bo Elm\nCllr Cy Oak", "member member"),
        ("Vice-Chair:\nVacancy\nCllr Bo Elm\nCllr Cy Oak", "member member"),
        ("Lay Member - vacant\nCllr Bo Elm\nCllr Cy Oak", "member member"),
        ("Cllrs Bo Elm, TBA, Cy Oak", "member member"),
        ("Cllr Bo Elm\nSubstitutes (1 vacancy):\nCllr Cy Oak", "member substitute"),
        ("Deputy Chairs:\nCllr Bo Elm\nCllr Cy Oak\nCllr Di Yew", "vice_chair vice_chair member"),
        ("Cllr Bo Elm (First Deputy Chair)\nCllr Cy Oak (Co-Vice-Chair)", "vice_chair vice_chair"),
    ],
)
def test_the_roles_below_the_chair(lines, roles):
    members = parse(sheet(f"## Membership\nChair: Cllr Ann Ash\n{lines}")).membership
    assert [member.role for member in members] == ["chair", *roles.split()]


@pytest.mark.parametrize("last", ["\nCy Oak", "Oak, Cy"])
def test_an_irregular_row_of_a_typed_table(last):
    members = agendaparse.extract_membership(text=f"Name | Ward\nAnn Ash | Quay\nBo Elm | Weir\n{last} | Holt")
    assert [(member.person.name, member.ward) for member in members[2:]] == [("Cy Oak", "Holt")]


@pytest.mark.extended
def test_a_typed_table_of_a_large_council():
    names = [f"Ann {first}a{last}ley" for first in "BDFGHKLMNPRT" for last in "bdfgklmnprt"]
    rows = "\n".join(f"Cllr {name} | Labour | North Quay and Old Weir" for name in names)
    members = agendaparse.extract_membership(text=f"Name | Party | Ward\n{rows}")
    assert [member.person.name for member in members] == names


def test_a_vacancy_within_a_line():
    members = parse(sheet("Membership\nChair: Cllr Ann Ash; Vice-Chair: Vacant; Cllrs Bo Elm and Cy Oak")).membership
    assert [member.role for member in members] == ["chair", "member", "member"]
