"""A vote against a member's party is marked, and a member who keeps casting them is reported."""

import re

import pytest

import agendaparse
from agendaparse.matching.people.parties import Ballot, Division, is_group
from tests.archive.councillors.samples import held, vote, with_list
from tests.support.limits import known_limit

TIDE, QUAY = ("Ash", "Elm", "Oak", "Yew", "Vine"), ("Fir", "Box", "Bay")


@pytest.mark.parametrize(
    ("sides", "expected"),
    [
        ("aye aye no", [True, True, False]),
        ("no no aye abstention", [True, True, False, False]),
        ("aye aye no no", [None] * 4),
        ("aye aye", [None] * 2),
    ],
)
def test_a_party_has_a_line_if_three_vote_and_one_side_has_most(sides, expected):
    ballots = [Ballot(voter, "Tide", side) for voter, side in enumerate(sides.split())]
    assert list(map(Division(ballots).with_party, ballots)) == expected


def test_somebody_who_is_named_on_two_sides_is_no_rebel():
    ballots = [*(Ballot(voter, "Tide", "aye") for voter in range(4)), Ballot(0, "Tide", "no")]
    assert list(map(Division(ballots).with_party, ballots)) == [None, True, True, True, None]


@pytest.mark.parametrize(
    ("party", "with_party"),
    [("Labour", False), known_limit("Labour and Co-operative", False, reason="Without a group, they are two parties.")],
)
def test_a_rebel_is_one_of_the_party(party, with_party):
    ballots = [Ballot(0, party, "no"), *(Ballot(voter, "Labour", "aye") for voter in (1, 2, 3))]
    assert Division(ballots).with_party(ballots[0]) is with_party


def test_independents_have_a_line_only_as_a_group():
    alone = ["Independent", "IND", "Independent / Other", "Non-aligned", "No group", "Independent (ungrouped)"]
    alone += ["Un-aligned", "Standalone Independent", "Individual member", "Independent Candidate", "OTH"]
    groups = ["Independent Group", "Quay Independents", "Tide", "Independent Alliance"]
    assert list(filter(is_group, alone + groups)) == groups


@pytest.mark.parametrize("result", ["Carried.", "Carried by 9 votes to 3."])
def test_those_who_are_named_only_because_they_dissent_are_not_the_party(tmp_path, result):
    words = f"{result} Councillors Ash, Elm and Oak voted against, and Councillor Yew abstained."
    paper = held("March", ", ".join(TIDE), ("Pier", f"It was moved that the pier be let. {words}"))
    archive = with_list(tmp_path, [paper], *((f"Sam {name}", "Tide") for name in TIDE))
    assert archive.sql("select party, with_party from member_votes").fetchall() == [("Tide", None)] * 4
    assert "against their party" not in archive.meeting(date="2030-03-04")._repr_html_()


@pytest.mark.parametrize(("unnamed", "expected"), [(1, False), (2, None)])
def test_a_line_holds_if_those_who_are_not_named_cannot_change_it(unnamed, expected):
    ballots = [Ballot(voter, "Tide", side) for voter, side in enumerate(["no", "aye", "aye", "aye"])]
    assert Division(ballots, unnamed).with_party(ballots[0]) is expected


@pytest.fixture(scope="module")
def archive(tmp_path_factory):
    """Yew always votes with the other party, and Vine does once."""
    usual = vote("Ash, Elm, Oak and Vine", "Yew, Fir, Box and Bay")
    votes = {"March": usual, "April": usual, "May": vote("Ash, Elm and Oak", "Vine, Yew, Fir, Box and Bay")}
    papers = [held(month, ", ".join(TIDE + QUAY), item) for month, item in votes.items()]
    rows = [(f"Sam {name}", "Tide" if name in TIDE else "Quay") for name in TIDE + QUAY]
    return with_list(tmp_path_factory.mktemp("votes"), papers, *rows)


def test_the_brief_frame_has_the_rebels_and_its_long_id_comes_last(archive):
    votes = archive.tables.member_votes.to_frame()
    assert votes.query("with_party == False").name.value_counts().to_dict() == {"Sam Yew": 3, "Sam Vine": 1}
    assert list(votes.columns[-2:]) == ["citation", "motion"]


def test_a_persons_page_lists_their_votes_against_the_party(archive):
    section = str(archive.person("Vine")).partition("Votes against their party (1)")[2].partition("Named votes")[0]
    assert "4 May 2030" in section
    assert "Apr" not in section
    assert "against their party" not in str(archive.person("Ash"))


def test_a_votes_view_marks_the_rebels(archive):
    words = " ".join(re.sub("<.*?>", " ", archive.meeting(date="2030-03-04")._repr_html_()).split())
    assert "Tide (4) Ash, Elm, Oak, Vine Against (4) Quay (3) Fir, Box, Bay Tide (1, against their party) Yew" in words


def test_check_reports_a_member_who_votes_mostly_with_another_party(archive):
    report = agendaparse.check(archive)
    (sentence,) = report.doubtful_parties
    assert sentence.startswith("Sam Yew is listed as Tide, but voted with Quay on 3 of the 3 questions")
    assert "Sam Yew" in str(report)
