"""Each candidate's votes and outcome belong to that candidate's nomination."""

import pytest

from tests.extractors.minutes.build import table
from tests.extractors.minutes.debate.build import motions_of, summaries, summary, typed_minute
from tests.support.limits import known_limit

PINE = "Cllr Ash moved, seconded by Cllr Elm, that Cllr Pine be elected Mayor.\n"
TEAK = "Cllr Fir moved, seconded by Cllr Oak, that Cllr Teak be elected Mayor.\n"
LIME = "Cllr Yew moved, seconded by Cllr Oak, that Cllr Lime be elected Mayor.\n"
RESOLVED = "\nRESOLVED that Cllr Pine be elected Mayor.\n"
THREE_WAY = LIME + "Cllr Pine received 3 votes, Cllr Teak 4 and Cllr Lime 2. "


@pytest.mark.parametrize("nominations", [PINE + TEAK, TEAK + PINE])
@pytest.mark.parametrize(
    "text",
    [
        "There were 4 votes for Cllr Pine and 3 votes for Cllr Teak.",
        "Voting: For Cllr Pine 4 For Cllr Teak 3",
        "There were 4 votes for the nomination of Cllr Pine and 3 for that of Cllr Teak.",
        "The votes for Cllr Pine were 4 and the votes for Cllr Teak were 3.",
        "The ballot gave: Cllr Pine (Labour) 4 votes; Cllr Teak (Green) 3 votes.",
        "Cllr Pine received four votes and Cllr Teak three.",
        "Cllr Teak received 3 votes.\nCllr Pine received 4 votes and was declared elected.",
        "Cllr Pine was elected with 4 votes, against 3 for Cllr Teak.",
        "The ballot gave:\nCllr Pine|4\nCllr Teak|3",
        "The ballot gave:\nPat Pine|-|4 votes\nTom Teak|-|3 votes",
        "The ballot gave:\nCllr Pine|Cllr Teak\n4|3",
        "Members voted.\nFor Cllr Pine (4)\nCllrs Ash, Elm, Yew and Pine\nFor Cllr Teak (3)\nCllrs Fir, Oak and Teak",
        "Cllr Pine (4 votes): Cllrs Ash, Elm, Yew and Pine\nCllr Teak (3 votes): Cllrs Fir, Oak and Teak",
        "Members voted.\nCllr Pine: For 4, Against 3\nCllr Teak: For 3, Against 4",
        RESOLVED + "(Voting: Cllr Pine 4, Cllr Teak 3)",
    ],
)
def test_each_candidate_has_their_own_votes(nominations, text):
    item, warnings = typed_minute(nominations + text)
    assert sorted(map(summary, item.motions)) == ["original Ash carried 4-3", "original Fir lost 3-4"]
    assert not warnings


def test_rivals_may_share_a_surname():
    text = PINE + TEAK + "Cllr Pine had 4 votes and Cllr Teak 3." + RESOLVED
    item, _ = typed_minute(text.replace("Pine", "P Pine").replace("Teak", "T Pine"))
    assert summaries(item) == "original Ash carried 4-3; original Fir lost 3-4"


def test_candidates_may_be_the_rows_of_a_table():
    found = motions_of(PINE + TEAK, table(["Candidate", "Votes"], ["Cllr Pine", "4"], ["Cllr Teak", "3"]))
    assert list(map(summary, found)) == ["original Ash carried 4-3", "original Fir lost 3-4"]


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("The Chair gave her casting vote for Cllr Pine.", "Ash carried; Fir"),
        ("After a ballot, Cllr Pine was duly elected.", "Ash carried; Fir"),
        ("After a ballot, Cllr Pine was not elected.", "Ash; Fir"),
        ("Cllr Pine was elected to the Council in 2019.", "Ash; Fir"),
        ("If Cllr Pine was elected, he would leave the Trust.", "Ash; Fir"),
        ("The motion was carried, with Cllr Teak dissenting." + RESOLVED, "Ash carried; Fir"),
        ("The first nomination was put to the vote and carried.", "Ash carried; Fir"),
        ("The Chair put Cllr Pine's nomination to the vote. It was carried.", "Ash carried; Fir"),
        ("The motion was carried. Cllr Pine was duly elected.", "Ash carried; Fir"),
        ("The motion was carried. Cllr Pine was appointed Deputy Mayor.", "Ash; Fir carried"),
        ("RESOLVED that, under Rule 4, Cllr Pine be elected Mayor.", "Ash carried; Fir"),
        ("RESOLVED that the Mayor be Cllr Pine, as moved.", "Ash carried; Fir"),
        ("The nomination of Cllr Pine was put to the vote and lost.", "Ash lost; Fir"),
        ("Cllr Pine had 3 votes and Cllr Teak 2, with 1 abstention.", "Ash carried 3-2-1; Fir lost 2-3-1"),
        ("Cllr Pine had 3 votes and Cllr Teak 2. One Member abstained.", "Ash carried 3-2-1; Fir lost 2-3-1"),
        ("Cllr Pine had 3 votes and Cllr Teak 3.", "Ash 3-3; Fir 3-3"),
        ("Cllr Pine had 3 votes and Cllr Teak 3. Lots were drawn." + RESOLVED, "Ash carried 3-3; Fir lost 3-3"),
        (
            "Cllr Pine had 3 votes and Cllr Teak 3. The Chair's casting vote was for Cllr Pine.",
            "Ash carried 3-3; Fir lost 3-3",
        ),
        ("Cllr Teak was appointed as teller." + RESOLVED, "Ash carried; Fir"),
        (
            "Cllr Pine had 4 votes and Cllr Teak 3.\nCllr Teak was appointed Deputy Mayor.",
            "Ash carried 4-3; Fir lost 3-4",
        ),
        (
            "Cllr Pine had 4 votes and Cllr Teak 3.\nRESOLVED that Cllr Teak be Deputy Mayor.",
            "Ash carried 4-3; Fir lost 3-4",
        ),
        ("Cllr Pine had 4 votes and Cllr Teak 3.\nBoth were elected.", "Ash; Fir"),
        ("At the by-election Cllr Pine had 4 votes and Cllr Teak 3.", "Ash; Fir"),
        ("Cllr Pine had 3 votes and Cllr Teak 3.\nRESOLVED to interview Pine and Teak.", "Ash 3-3; Fir 3-3"),
        ("Result: 4 votes Cllr Pine, 3 votes Cllr Teak.", "Ash; Fir"),
        ("With 3 votes for and 4 against the motion fell, so Cllr Pine was elected.", "Ash carried; Fir lost 3-4"),
        (
            "Cllr Pine received 4 votes for and 3 against. Cllr Teak received 2 votes for and 5 against.",
            "Ash carried 4-3; Fir lost 2-5",
        ),
        (THREE_WAY, "Ash 3; Fir 4; Yew 2"),
        (THREE_WAY + "Then Cllr Pine had 5 votes and Cllr Teak 4.", "Ash carried 5-4; Fir lost 4-5; Yew lost 2"),
        (
            "Cllr Pine had 4 votes and Cllr Teak 3.\nRESOLVED that Cllr Pine be appointed, with Cllr Teak.",
            "Ash carried 4-3; Fir 3-4",
        ),
        ("Cllr Pine had 4 votes and Cllr Teak 3.\nRESOLVED to appoint both Pine and Teak.", "Ash carried 4-3; Fir 3-4"),
        ("In May, Cllr Pine had 412 votes and Cllr Teak 300.", "Ash; Fir"),
        ("At the club, Mr Birch had 4 votes and Mr Larch 3.", "Ash; Fir"),
        ("Meetings attended: Cllr Pine 4, Cllr Teak 3.", "Ash; Fir"),
        known_limit(
            f"Cllrs Pine and Teak received 4 and 3 votes respectively.{RESOLVED}",
            "Ash carried 4-3; Fir lost 3-4",
            reason="A count must be next to its candidate's name. Otherwise it raises vote-unclaimed, and the losers "
            "get no outcome.",
        ),
        known_limit(
            "There were two vacancies. Cllr Pine received 4 votes and Cllr Teak 3 votes.",
            "Ash carried 4; Fir carried 3",
            reason="The counts of an election to several seats are not read if the minute says 'two vacancies' or "
            "'both were elected'.",
        ),
    ],
)
def test_the_outcome_of_a_contest(text, expected):
    item, _ = typed_minute(PINE + TEAK + text)
    assert summaries(item).replace("original ", "") == expected


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        (TEAK + RESOLVED, "original Fir"),
        (PINE + RESOLVED.replace("Pine", "Pines"), "original Ash carried"),
        (TEAK + "RESOLVED that Cllr Pine be elected Leader and Cllr Teak Mayor.", "original Fir carried"),
        (PINE + "Members voted.\nFor: Cllr Ash and Cllr Pine (2)\nAgainst: Cllr Teak (1)", "original Ash carried 2-1"),
        (
            PINE + "Those voting for Cllr Pine:\nCllrs Ash and Elm (2)\nAgainst: Cllr Teak (1)",
            "original Ash carried 2-1",
        ),
        (
            PINE + "Cllr Fir moved that a recorded vote be held.\nFor 5, against 1." + RESOLVED,
            "original Ash carried; procedural Fir carried 5-1",
        ),
        (
            "Cllr Fir moved that a recorded vote be needed for each election.\nFor 5, against 1.",
            "original Fir carried 5-1",
        ),
    ],
)
def test_a_sole_nomination(text, expected):
    assert summaries(typed_minute(text)[0]) == expected


@pytest.mark.parametrize(
    ("text", "code"),
    [
        ("Cllr Pine received 3 votes and Cllr Teak 4." + RESOLVED, "motion-outcome-conflict"),
        (RESOLVED + "(Voting: Cllr Pine 3, Cllr Teak 4)", "motion-outcome-conflict"),
        ("Each of them received 4 votes.", "vote-unclaimed"),
        (THREE_WAY + RESOLVED, "motion-outcome-conflict"),
        ("On a vote Cllr Lime was elected by 4 votes to 3.", "motion-unclaimed"),
    ],
)
def test_a_result_that_disagrees_is_flagged_and_left_out(text, code):
    item, warnings = typed_minute(PINE + TEAK + text)
    assert {motion.outcome for motion in item.motions} == {None}
    assert code in warnings


@pytest.mark.parametrize(
    ("text", "wordings"),
    [
        ("Cllr Ash proposed and Cllr Elm seconded Cllr Pine as Mayor.", ["Cllr Pine as Mayor."]),
        ("Cllr Pine (proposed by Cllr Ash and seconded by Cllr Elm)", ["Cllr Pine"]),
        (
            "Cllr Pine was proposed and seconded. On a vote this was carried by 4 votes to 3.",
            ["Cllr Pine was proposed"],
        ),
        ("Pat Pine had 4 votes and Tom Teak 3.\nRESOLVED that the Council elects Pat Pine.", ["Pat Pine", "Tom Teak"]),
        (
            "Pat Pine had 4 votes and Tom Teak 3.\nRESOLVED that, for a year, Pat Pine be Mayor.",
            ["Pat Pine", "Tom Teak"],
        ),
        ("Pat Pine had 4 votes and Tom Teak 3.\nRESOLVED that the Council thanks Pat Pine.", []),
        ("Pat Pine had 4 votes and Tom Teak 3." + RESOLVED, ["Pat Pine", "Tom Teak"]),
        ("Pat Pine had 4 votes and Tom Teak 3.\nPat Pine was duly elected Mayor.", ["Pat Pine", "Tom Teak"]),
    ],
)
def test_a_nomination_names_its_candidate(text, wordings):
    item, _ = typed_minute(text)
    assert [motion.text for motion in item.motions] == wordings


@pytest.mark.parametrize("nominations", ["", PINE + TEAK])
@pytest.mark.parametrize("result", [RESOLVED, "\nCllr Pine was duly elected Mayor."])
def test_an_election_is_one_decision(nominations, result):
    item, _ = typed_minute(f"{nominations}Cllr Pine had 4 votes and Cllr Teak 3.{result}")
    [decision] = item.resolutions
    assert decision.text.endswith("elected Mayor.")
    assert decision.motion_index == 0


def test_candidates_for_different_offices_are_no_rivals():
    item, _ = typed_minute(PINE + TEAK.replace("Mayor", "Deputy Mayor") + "Cllr Pine had 7 votes and Cllr Teak 6.")
    assert summaries(item) == "original Ash 7; original Fir 6"


def test_a_resolution_goes_to_the_rival_whom_it_names_and_not_to_the_likest_wording():
    longer = TEAK.replace("Mayor", "Mayor of the town for a year")
    item, _ = typed_minute(PINE + longer + "RESOLVED that the Mayor of the town for a year be Cllr Pine.")
    assert summaries(item) == "original Ash carried; original Fir"


def test_a_declaration_does_not_take_the_result_for_another_office():
    deputy = TEAK.replace("Mayor", "Deputy Mayor")
    item, _ = typed_minute(PINE + deputy + "The motion was carried. Cllr Pine was elected Mayor.")
    assert item.motions[1].outcome == "carried"


def test_the_voters_for_each_candidate_may_be_in_a_sentence():
    voters = (
        "Those voting for Cllr Pine were Cllrs Ash, Elm and Yew.\nThose voting for Cllr Teak were Cllrs Fir and Oak."
    )
    item, _ = typed_minute(PINE + TEAK + voters)
    assert [(motion.outcome, len(motion.vote.ayes.people)) for motion in item.motions] == [("carried", 3), ("lost", 2)]


@pytest.mark.parametrize(
    ("first", "second", "expected"),
    [
        ("appointed to the Harbour Board", "appointed to the Fire Authority", "original Ash 7; original Fir 6"),
        ("elected Chair of Planning", "elected Chair of Licensing", "original Ash 7; original Fir 6"),
        (
            "elected Mayor of Harnwell",
            "elected Mayor of the Council",
            "original Ash carried 7-6; original Fir lost 6-7",
        ),
    ],
)
def test_candidates_for_different_bodies_are_no_rivals(first, second, expected):
    nominations = PINE.replace("elected Mayor", first) + TEAK.replace("elected Mayor", second)
    assert summaries(typed_minute(nominations + "Cllr Pine had 7 votes and Cllr Teak 6.")[0]) == expected


def test_nominations_are_counted_from_the_last_election():
    earlier = LIME.replace("Mayor.", "Leader. This was carried.")
    item, _ = typed_minute(earlier + PINE + TEAK + "The second nomination was put to the vote and carried.")
    assert summaries(item) == "original Yew carried; original Ash; original Fir carried"
