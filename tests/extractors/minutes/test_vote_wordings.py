# ruff: noqa: E501  (one printed form a row)
"""Divisions, recorded votes and references to questions, in the wordings of different councils."""

from __future__ import annotations

import pytest

from tests.extractors.minutes.build import minutes_of
from tests.extractors.minutes.test_debates import AMENDMENT, MOTION, SECOND_AMENDMENT, motions_of, summary

# Each motion as `summary` gives it, then the number of names for, against and abstaining if there are any.
CASES = [
    (MOTION + AMENDMENT + "There voted for the motion - the Convener and Councillors Elm and Yew (3); and for the amendment - Councillors Fir and Oak (2) - whereupon the motion was carried.", "original Ash carried 3-2 3/2/0; amendment Fir lost 2-3 2/3/0"),
    (MOTION + "For: Councillors Ash, Elm and Yew; Against: Councillors Fir and Oak, and the motion was carried.", "original Ash carried 3/2/0"),
    (MOTION + AMENDMENT + "The Chair put the words moved by Councillor Fir to the vote.\nFor 2, against 3.", "original Ash; amendment Fir lost 2-3"),
    (MOTION + AMENDMENT + "By roll call, the following members voted for the amendment: Councillors Fir, Oak and Yew.\nThe following members voted for the motion: Councillors Ash and Elm.\nWith 3 members for the amendment and 2 members for the motion, the amendment was carried.", "original Ash lost 2-3 2/3/0; amendment Fir carried 3-2 3/2/0"),
    (MOTION + AMENDMENT + "On a vote being taken, the MOTION received 3 votes and the AMENDMENT received 2 votes, with no abstentions. The MOTION was therefore CARRIED, the votes having been cast as follows:-\nFor the Motion:\nMrs A Ash, Mr B Elm and Ms E Yew.\nFor the Amendment:\nMr C Fir and Ms D Oak.", "original Ash carried 3-2-0 3/2/0; amendment Fir lost 2-3-0 2/3/0"),
    (MOTION + AMENDMENT + "On a vote by roll call, 2 members voted for the amendment, 2 for the motion and 1 abstained. There being an equality of votes, the Provost used his casting vote in favour of the motion, which was declared carried.", "original Ash carried 2-2-1; amendment Fir lost 2-2-1"),
    (MOTION + AMENDMENT + SECOND_AMENDMENT + "On a vote being taken between the first and second amendments, 3 members voted for the first amendment and 2 for the second amendment. On a further vote between the motion and the first amendment, 4 voted for the motion and 1 for the amendment.", "original Ash carried 4-1; amendment Fir lost 1-4; amendment Yew lost 2-3"),
    (MOTION + "Councillors Ash, Elm and Yew voted FOR the motion (3);\nCouncillors Fir and Oak voted AGAINST the motion (2);\nThe motion was therefore declared CARRIED.", "original Ash carried 3-2 3/2/0"),
    (MOTION + "On being put to the meeting, with 3 voting FOR and 2 AGAINST, the proposal was declared CARRIED. The voting was as follows:\nFOR (3)\nAldermen\nAsh\nCouncillors\nElm\nYew\nAGAINST (2)\nCouncillors\nFir\nOak", "original Ash carried 3-2 3/2/0"),
    (MOTION + "For the motion: Councillors Ash, Elm and Yew – 3 votes.\nAgainst the motion: Councillors Fir and Oak – 2 votes.\nAbstentions: None.\nThe motion was CARRIED.", "original Ash carried 3-2-0 3/2/0"),
    (MOTION + "FOR: 3 votes (Councillors Ash, Elm and Yew)\nAGAINST: 1 vote (Councillor Fir)\nABSTAIN: 1 vote (Councillor Oak)", "original Ash carried 3-1-1 3/1/1"),
    (MOTION + "3 members voted for the motion (Cllrs Ash, Elm and Yew), 1 member voted against (Cllr Fir) and 1 abstained (Cllr Oak).", "original Ash carried 3-1-1 3/1/1"),
    (MOTION + "The motion was carried with Councillors Ash, Elm and Yew voting in favour and Councillors Fir and Oak voting against.", "original Ash carried 3/2/0"),
    (MOTION + "Councillors Ash, Elm and Yew voted in favour, Councillor Fir voted against and Councillor Oak abstained.", "original Ash carried 3/1/1"),
    (MOTION + "The motion, having been put, was won by a majority.", "original Ash carried"),
    (MOTION + "Agree: 4\nDisagree: 1\nAbstain: 0", "original Ash carried 4-1-0"),
    (MOTION + "Agree - 1\nDisagree - 4", "original Ash lost 1-4"),
    (MOTION + "Agree: 4, Disagree: 1, Abstain: 0", "original Ash carried 4-1-0"),
    (MOTION + "Agree (4): Councillors Ash, Elm, Oak and Yew\nDisagree (1): Councillor Fir", "original Ash carried 4-1 4/1/0"),
    ("The survey of residents gave these answers.\nAgree: 62%\nDisagree: 38%", ""),
    ("The survey of residents gave these answers.\nAgree: 62\nDisagree: 38", ""),
    (MOTION + "The Council divided: Ayes 3, Noes 2.", "original Ash carried 3-2"),
    (MOTION + "The Labour Group amendment was moved by Councillor Fir and seconded by Councillor Oak.\nThe Green Group amendment was moved by Councillor Yew and seconded by Councillor Oak.\nThe Labour Group amendment was put to the vote and lost.\nThe Green Group amendment was put to the vote and carried.", "original Ash; amendment Fir lost; amendment Yew carried"),
    (MOTION + AMENDMENT + SECOND_AMENDMENT + "Both amendments were put to the vote and lost.\nThe motion was carried.", "original Ash carried; amendment Fir lost; amendment Yew lost"),
    (MOTION + "Present and voting: 5. For: 3. Against: 2.", "original Ash carried 3-2"),
    (MOTION + AMENDMENT + "In terms of Standing Order 22.12, the amendment was accepted as an addendum to the motion.\nDecision\nTo approve the adjusted motion by Councillor Ash.", "original Ash; amendment Fir"),
    (MOTION + AMENDMENT + "Voting\nThe voting was as follows:\nFor the motion (as adjusted) - 3 votes\nFor the amendment - 2 votes\n(For the motion (as adjusted): Councillors Ash, Elm and Yew.\nFor the amendment: Councillors Fir and Oak.)", "original Ash carried 3-2 3/2/0; amendment Fir lost 2-3 2/3/0"),
    (MOTION + AMENDMENT + "On a division, the amendment was supported by 2 members and the motion by 3.", "original Ash carried 3-2; amendment Fir lost 2-3"),
    (MOTION + AMENDMENT + "On a vote being taken, the amendment was carried by 3 votes to 2 for the motion.", "original Ash lost 2-3; amendment Fir carried 3-2"),
    (MOTION + AMENDMENT + "The amendment was voted upon and declared carried (3 votes to 2). The amendment having become the substantive motion was then voted upon and declared carried (4 votes to 1).", "original Ash; amendment Fir carried 3-2; substantive carried 4-1"),
    (MOTION + "RESOLVED that the pier be let.\n(Note: 4 Members voted in favour and 1 against.)", "original Ash carried 4-1"),
    (MOTION + "Councillors who voted for the motion: A Ash, B Elm, E Yew\nCouncillors who voted against the motion: C Fir\nCouncillors who abstained: D Oak", "original Ash carried 3/1/1"),
    (MOTION + "The motion was put to the vote and was carried by a majority of 4 to 1.", "original Ash carried 4-1"),
    ("Councillor Ash proposed that Councillor Elm be elected Chair, seconded by Councillor Fir.\nCouncillor Oak proposed that Councillor Yew be elected Chair, seconded by Councillor Fir.\nOn a vote, Councillor Elm received 3 votes and Councillor Yew 2.\nRESOLVED that Councillor Elm be elected Chair.", "original Ash carried; original Oak"),
    ("Councillor Ash formally moved and Councillor Elm formally seconded the motion.\nAn amendment in the names of Councillors Fir and Oak was moved and seconded.\nThe amendment was lost.\nThe motion was carried.", "original Ash carried; amendment Fir lost"),
    ("On the motion of Councillor Ash, Council RESOLVED that the pier be let.", "original Ash carried"),
    ("Councillor Ash moved, and it was duly seconded, that the pier be let. On a vote this was lost.", "original Ash lost"),
    (MOTION + AMENDMENT + "For the amendment: Councillors Fir and Oak (2)\nAgainst the amendment: Councillors Ash, Elm and Yew (3)\nFor the motion: Councillors Ash, Elm and Yew (3)\nAgainst the motion: Councillors Fir and Oak (2)", "original Ash carried 3-2 3/2/0; amendment Fir lost 2-3 2/3/0"),
    (MOTION + AMENDMENT + "A recorded vote was taken on the amendment:\nFor: Councillors Fir and Oak (2)\nAgainst: Councillors Ash, Elm and Yew (3)\nThe amendment was LOST.\nA recorded vote was then taken on the motion:\nFor: Councillors Ash, Elm and Yew (3)\nAgainst: Councillors Fir and Oak (2)\nThe motion was CARRIED.", "original Ash carried 3-2 3/2/0; amendment Fir lost 2-3 2/3/0"),
    (MOTION + "Whereupon it was moved by Councillor Fir, seconded by Councillor Oak, as an amendment, that the pier be sold.\nOn being put to the vote, the amendment was negatived.\nThe original Motion was then put to the vote and carried.", "original Ash carried; amendment Fir lost"),
    (MOTION + AMENDMENT + "Following a vote the amendment was defeated (For: 2, Against: 3, Abstain: 0) and the motion was then agreed (For: 4, Against: 0, Abstain: 1).", "original Ash carried 4-0-1; amendment Fir lost 2-3-0"),
    ("It was proposed and seconded that the pier be let, and on being put to the vote there were 4 for and 1 against.", "original carried 4-1"),
    ("Councillor Ash moved refusal on highway grounds, seconded by Councillor Elm. On being put to the vote this was lost by 2 votes to 3.\nCouncillor Fir then moved approval, seconded by Councillor Oak, and this was carried by 3 votes to 2.", "original Ash lost 2-3; original Fir carried 3-2"),
    ("Agreed: The accounts were agreed on the proposal of Councillor Ash, seconded by Councillor Elm.", "original Ash carried"),
    (MOTION + "RESOLVED that the pier be let.\nRESOLVED that the rent be £5.\nVoting: 3 for, 2 against.", "original Ash carried; original carried 3-2"),
]  # fmt: skip


def with_names(motion) -> str:
    sides = (motion.vote.ayes, motion.vote.noes, motion.vote.abstentions) if motion.vote else ()
    named = [len(side.people) for side in sides]
    return f"{summary(motion)} {'/'.join(map(str, named))}" if any(named) else summary(motion)


@pytest.mark.parametrize(("text", "expected"), CASES)
def test_votes_land_on_the_right_motion(text, expected):
    assert "; ".join(map(with_names, motions_of(text))) == expected


def test_a_civic_head_who_is_not_the_chair_votes_under_their_own_name():
    present = "**PRESENT: Lord Provost Ann Ash, Bailie Ben Elm (Convener), Bailie Cy Fir and Bailie Di Oak**\n"
    vote = "For: the Convener, Bailies Fir and Oak (3)\nAgainst: the Lord Provost (1)\n"
    move = "Bailie Fir moved, seconded by Bailie Oak, that the pier be let.\n"
    (motion,) = minutes_of(f"{present}**1. PIER**\n{move}{vote}**2. ROADS**\nNothing.").items[0].motions
    assert [one.name for one in motion.vote.ayes.people] == ["Ben Elm", "Fir", "Oak"]
    assert [one.name for one in motion.vote.noes.people] == ["Ann Ash"]
