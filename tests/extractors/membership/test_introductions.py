"""A run of councillors' names on a front sheet is its membership, whatever sentence introduces it."""

import pytest

from tests.extractors.membership.sheets import THREE, members
from tests.support.limits import known_limit

NAMES = "Councillors Ann Ash (Chair), Bo Elm and Cy Oak"


def roles(text):
    return [(member.person.name, member.role) for member in members(text)]


@pytest.mark.parametrize(
    "text",
    [
        f"Panel members are {NAMES}.",
        f"The Sub-Committee for this hearing will be {NAMES}.",
        f"The hearing will be conducted by {NAMES}.",
        f"This summons is sent to {NAMES}",
        f"Those who sit on the panel this year are: {NAMES}.",
        f"The meeting is open to the public. The panel is made up of {NAMES}.",
        f"{NAMES} are summoned to attend.",
        f"{NAMES}, you are hereby summoned to attend.",
        f"{NAMES} will sit on the panel.",
        f"The panel, which is {NAMES}, will meet in public.",
        f"The panel will be drawn from {NAMES}.",
        f"Members of the Local Plan Panel are {NAMES}.",
        f"Members of the Wardley Panel are {NAMES}.",
        f"Dear {NAMES},",
        f"The following have been appointed to the Licensing Panel: {NAMES}.",
        f"The panel is made up as follows – {NAMES}.",
        f"The following will sit on the Licensing Panel: {NAMES}.",
        f"The panel has three members, {NAMES}.",
        f"The seats on the panel are filled as follows – {NAMES}.",
        f"Notice is given to {NAMES} that their attendance is required.",
        f"{NAMES} are requested to be present.",
        f"{NAMES} have been selected for this hearing.",
        f"{NAMES} will consider the applications.",
        "Serving on the panel are Cllr Ann Ash (Chair), Cllr Bo Elm and Cllr Cy Oak.",
        "Panel members are Councillors Ann Ash (Chair),\nBo Elm and Cy Oak.",
        "The Committee comprises Ann Ash (Chair), Bo Elm and Cy Oak.",
        "Chair: Councillor Ann Ash\nThe other members are Councillors Bo Elm and Cy Oak.",
    ],
)
def test_any_sentence_introduces_the_members(text):
    assert roles(text) == THREE


def test_two_names_are_enough_only_if_they_are_called_members():
    assert roles("Panel members are Councillors Ann Ash (Chair) and Bo Elm.") == THREE[:2]
    assert roles("The hall will be opened by Councillors Ann Ash and Bo Elm.") == []


def test_a_sentence_introduces_substitutes():
    found = roles(f"Panel members are {NAMES}.\n\nThe reserves for this meeting are Councillors Fir and Yew.")
    assert found == [*THREE, ("Fir", "substitute"), ("Yew", "substitute")]


def test_a_later_sentence_adds_no_members():
    assert roles(f"Members: {NAMES}\n\nThe members who will lead the visit are Councillors Fir and Yew.") == THREE


@pytest.mark.parametrize(
    "text",
    [
        "Apologies have been given by Councillors Ash, Elm and Oak.",
        "The ward members are Councillors Ash, Elm and Oak.",
        "This meeting was requisitioned by Councillors Ash, Elm and Oak.",
        "Questions have been received from Councillors Ash, Elm and Oak.",
        "For more about the agenda, contact Councillors Ash, Elm and Oak.",
        "Councillors Ash, Elm and Oak have sent their apologies.",
        "Councillors Ash, Elm and Oak are unable to attend.",
        "Councillors Ash, Elm and Oak are not members of the panel.",
        "Councillors Ash, Elm and Oak will plant a tree.",
        "There will be a presentation by Councillors Ash, Elm and Oak.",
        "The local members are Councillors Ash, Elm and Oak.",
        "The site was visited by Councillors Ash, Elm and Oak.",
        "This meeting has been convened by Councillors Ash, Elm and Oak.",
        "A silence will be held for former Councillors Ash, Elm and Oak.",
        "Flag Bearers: Councillors Ash, Elm and Oak",
        "Copied to Group Leaders: Councillors Ash, Elm and Oak",
        "Registered speakers - Councillors Ash, Elm and Oak",
        "Representatives on the Village Hall Committee: Councillors Ash, Elm and Oak",
        "The Mayor welcomed the new members, Councillors Ash, Elm and Oak.",
        "Notice of Motion by Councillors Ash, Elm and Oak",
        "Notice has been given by Councillors Ash, Elm and Oak.",
        "Councillors Ash, Elm and Oak will be in attendance.",
        "Councillors Ash, Elm and Oak will be present to answer.",
        "Councillors Ash, Elm and Oak have been selected to lay the wreath.",
        "The speakers are Ann Ash, Bo Elm and Cy Oak.",
        "Members are reminded that Councillor Ash retires in May.",
    ],
)
def test_people_who_are_named_for_something_else(text):
    assert roles(text) == []


@pytest.mark.parametrize(
    ("text", "names"),
    [
        ("Membership: Councillors Ann Ash and Bo Elm", ["Ann Ash", "Bo Elm"]),
        known_limit(
            "Membership: Councillor Ann Ash", ["Ann Ash"], reason="A membership of one name is usually not read."
        ),
    ],
)
def test_a_short_membership(text, names):
    assert [name for name, _ in roles(text)] == names
