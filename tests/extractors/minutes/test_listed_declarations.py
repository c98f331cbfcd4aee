# ruff: noqa: E501  (one example per line)
"""Declarations of interest in lists and tables."""

import pytest

from tests.extractors.minutes.build import minutes_of, table
from tests.extractors.minutes.samples import FOUR_MEMBERS, PREAMBLE, TOWN_COUNCIL


def items_of(text):
    return minutes_of(PREAMBLE + text).items


def test_declarations_one_per_person():
    (first, _) = items_of(
        "**1. Declarations of Interest**\nCllrs Ash and Elm declared that they were members of the club, and Cllr Elm further "
        "declared that she was its treasurer.\n**2. Trees**\nNone.\n"
    )
    assert [(d.person.name, d.interest) for d in first.declarations] == [
        ("Ash", "they were members of the club"), ("Elm", "they were members of the club; she was its treasurer"),
    ]  # fmt: skip


def test_a_name_after_the_title_is_a_declaration():
    minutes = minutes_of(
        TOWN_COUNCIL, "PRESENT: Cllr Elm\n1. Declarations of interest: Cllr Elm.\n2. Finance: None.\n3. Trees: None."
    )
    assert [(one.person and one.person.name, one.interest) for one in minutes.items[0].declarations] == [("Elm", None)]


@pytest.mark.parametrize(
    "text",
    [
        "Councillor Elm - Chair\n",
        table(["Member", "Interest"], ["Cllr Elm", "None"], ["Nil", "Nil"], ["Cllr Oak", "N/A"]),
    ],
)
def test_a_nil_declaration_is_not_a_declaration(text):
    minutes = minutes_of(
        TOWN_COUNCIL, "PRESENT: Cllr Elm\n**1. DECLARATIONS OF INTEREST**\n", text, "**2. FINANCE**\nNothing."
    )
    assert not [one for item in minutes.items for one in item.declarations]


@pytest.mark.parametrize(
    "text",
    [
        "Councillor Elm\nPersonal interest in item 8 as a user of the path.\nCouncillor Oak\nPersonal interest in item 9.\n",
        "Councillor Elm – had worked with the applicant.\nCouncillor Oak – Member of the Trust\n",
        table(["Member(s)", "Minute No.", "Interest"], ["S Elm", "8", "Personal"], ["Mrs T Oak", "9", "Prejudicial"]),
    ],
)
def test_declarations_listed_by_member(text):
    minutes = minutes_of(TOWN_COUNCIL, FOUR_MEMBERS, "**1. APOLOGIES**\nNone.\n**2. DECLARATIONS OF INTEREST**\n", text)
    assert [d.person.name.split()[-1] for d in minutes.items[1].declarations] == ["Elm", "Oak"]
    assert all(d.interest for d in minutes.items[1].declarations)


def test_declarations_named_as_follows():
    minutes = minutes_of(TOWN_COUNCIL, FOUR_MEMBERS, "**1. Declarations of Interest**\nMembers declared personal interests in minute 3 as follows:\n",
                         "Councillor Elm\n- Member of the Trust\nCouncillor Oak\n– Member of the Club\n**2. ROADS**\nNothing.")  # fmt: skip
    assert [(d.person.name, d.interest) for d in minutes.items[0].declarations] == [
        ("Elm", "Member of the Trust"),
        ("Oak", "Member of the Club"),
    ]
