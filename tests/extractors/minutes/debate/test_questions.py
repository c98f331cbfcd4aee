# ruff: noqa: E501  (one example per line)
"""A vote goes to the question that its words name, and a motion has its mover and its wording."""

import pytest

from tests.extractors.minutes.debate.build import AMENDMENT, MOTION, motions_of, summary

LET = "RESOLVED that the pier be let."
APPROVAL = "Councillor Ash moved, seconded by Councillor Elm, that the application be approved.\n"
REFUSAL = "Councillor Fir moved, seconded by Councillor Oak, that the application be refused.\n"


def summaries(text):
    return "; ".join(map(summary, motions_of(text)))


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        (f"On a vote the motion was lost.\n{LET}", "original Ash carried; amendment Fir lost"),
        ("With 2 for and 3 against, the motion fell.\nDebate resumed.\nFor: 4\nAgainst: 1", "original Ash carried 4-1; amendment Fir lost 2-3"),
        ("The motion was lost.\nThe amendment was carried.", "original Ash lost; amendment Fir carried"),
        ("RESOLVED (by 4 votes to 1) that the pier be let.", "original Ash carried 4-1; amendment Fir"),
        (f"{LET}\n(Voting: 4 for, 1 against)", "original Ash carried 4-1; amendment Fir"),
        ("After the defeat of the amendment the motion was carried.", "original Ash carried; amendment Fir"),
        ("As the amendment was lost, Members voted on the motion, which was agreed.", "original Ash carried; amendment Fir lost"),
        ("Members voted by 3 votes to 2 to reject the amendment.", "original Ash; amendment Fir lost 2-3"),
        ("RESOLVED (by 3 votes to 2) that the amendment be rejected.", "original Ash; amendment Fir lost 2-3"),
        ("Councillor Yew moved, seconded by Councillor Elm, that the meeting continue.\nRESOLVED that the meeting continue.\n(Unanimous)", "original Ash; amendment Fir; procedural Yew carried"),
    ],
)  # fmt: skip
def test_a_pending_amendment_takes_only_its_own_vote(text, expected):
    assert summaries(MOTION + AMENDMENT + text) == expected


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        (f"{APPROVAL}A motion to refuse was lost by 3 votes to 2.", "original Ash; original lost 2-3"),
        (f"{APPROVAL}RESOLVED (by 4 votes to 1) that the application be refused.", "original Ash; original carried 4-1"),
        (f"{APPROVAL}RESOLVED that approval of the layout be refused.", "original Ash"),
        (f"{APPROVAL}{REFUSAL}The first proposal was put and carried.", "original Ash carried; original Fir"),
        ("Councillor Ash moved that the item be deferred.\nFor: 1\nAgainst: 4\nThe motion fell.\nThere was a call for a vote on the original motion.\nFor: 3\nAgainst: 2", "procedural Ash lost 1-4; original carried 3-2"),
        ("Motion\nThat the pier be let.\nMoved Councillor Ash, seconded Councillor Elm.\nAmendment\nThat the Committee notes the offer.\nMoved Councillor Fir, seconded Councillor Oak.\nDecision\nOn a show of hands the motion was carried by 3 votes to 2.", "original Ash carried 3-2; amendment Fir lost 2-3"),
        ("Councillor Ash moved that the pier be let, which on being put was declared LOST.", "original Ash lost"),
        (f"{MOTION}For: Councillor Ash (1)\nAgainst: Councillors Fir and Oak\n(2)", "original Ash lost 1-2"),
        (f"The letting was put to the vote, with two abstentions.\n{LET}", "original carried 2"),
        (f"{MOTION}For: Councillor Ash\n(1) Against: Councillors Fir and Oak (2)", "original Ash lost 1-2"),
        (f"{MOTION.strip()} {LET} {REFUSAL}", "original Ash carried; original Fir"),
        ("It was moved by Cllr Ash, seconded by Cllr Elm and by a majority agreed to let it.", "original Ash carried"),
        (f"The old lease was approved. {MOTION}", "original Ash"),
        ("Councillor Ash moved a point of order.\nFor: 4\nAgainst: 1", "original carried 4-1"),
    ],
)  # fmt: skip
def test_each_vote_goes_to_the_question_that_was_put(text, expected):
    assert summaries(text) == expected


@pytest.mark.parametrize(
    ("text", "proposer", "seconder"),
    [
        ("The Leader of the Council moved and Councillor Elm seconded that it be let.", "The Leader of the Council", "Elm"),
        ("It was moved by the Chair of the Council and seconded by the Portfolio Holder for Piers.", "Ann Ash", "the Portfolio Holder for Piers"),
        ("Councillor Fir, Chair of the Pier Panel moved the report.\nCouncillor Elm, the Deputy Leader seconded it.", "Fir", "Elm"),
        ("The report was moved for adoption by the Cabinet Member for Piers, Councillor Fir.", "Fir", None),
        ("Councillor Fir outlined the lease, formally moving it to a vote.", "Fir", None),
        ("Councillor Fir moved the report to the vote.", "Fir", None),
        ("Councillor Elm seconded the proposal.\nOn a motion from Councillor Fir, seconded by Councillor Elm, it was", "Fir", "Elm"),
    ],
)  # fmt: skip
def test_movers(text, proposer, seconder):
    (motion,) = motions_of(f"{text}\n{LET}")
    assert (motion.proposer.name, motion.seconder and motion.seconder.name) == (proposer, seconder)


@pytest.mark.parametrize(
    ("text", "wording"),
    [
        ("To paint the pier. Proposed AA, seconded BE.", "To paint the pier."),
        ("It was proposed to paint it, and this was proposed by Cllr Ash and seconded by Cllr Elm.", "to paint it"),
        ("Cllr Ash proposed approval of the lease, seconded by Cllr Elm.", "approval of the lease"),
        ("Approval of the lease was proposed by Cllr Ash and seconded by Cllr Elm.", "Approval of the lease"),
        ("Cllr Ash proposed and Cllr Elm seconded a resolution that it be let.", "that it be let."),
        ("Cllr Ash moved adoption of the report, seconded by Cllr Elm.", None),
        ("Clerk to order paint. Proposed AA, seconded BE.", "Clerk to order paint."),
        ("The pier is rusty. Proposed AA, seconded BE.", None),
    ],
)  # fmt: skip
def test_wording(text, wording):
    assert [motion.text for motion in motions_of(f"{text} All in favour.")] == [wording]
