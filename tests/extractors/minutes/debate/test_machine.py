# ruff: noqa: E501  (one example per line)
"""Which motion each vote and resolution is assigned to."""

import pytest

from agendaparse.extractors.common.context import Context
from agendaparse.pipeline.checks.votes import check_votes
from tests.extractors.minutes.build import minutes_of, paper_of, read_minutes
from tests.extractors.minutes.debate.build import (
    AMENDMENT,
    CLOSURE,
    MOTION,
    OPENING,
    SECOND_AMENDMENT,
    motions_of,
    summary,
)
from tests.extractors.minutes.samples import INITIALS_KNOWN, PREAMBLE

DEBATES = [
    # Amendments and the substantive motion
    (MOTION + AMENDMENT + "The amendment was lost and the motion was carried.", "original Ash carried; amendment Fir lost"),
    (MOTION + AMENDMENT + "The amendment was carried and became the substantive motion, which was put to the vote and carried.", "original Ash; amendment Fir carried; substantive carried"),
    (MOTION + AMENDMENT + "The amendment was carried and upon being put to the vote it was\nRESOLVED that it be sold.", "original Ash; amendment Fir carried; substantive carried"),
    (MOTION + AMENDMENT + "The amendment to the substantive motion fell.\nThe substantive motion was carried by 3 votes to 2.", "original Ash; amendment Fir lost; substantive carried 3-2"),
    (MOTION + AMENDMENT + "On a vote, three Members voted for the amendment and two against and it was declared carried.\nThe amendment was then put to the Council as the substantive motion and agreed.", "original Ash; amendment Fir carried 3-2; substantive carried"),
    (MOTION + AMENDMENT + "Councillor Ash accepted the amendment.\nThe motion was put to the vote and declared to be carried.", "original Ash; amendment Fir; substantive carried"),
    (MOTION + AMENDMENT + "The amendment was not accepted by the mover.\nOn being put to the vote it was carried.", "original Ash; amendment Fir carried"),
    (MOTION + AMENDMENT + "Councillor Fir withdrew his amendment.\nRESOLVED that the pier be let.", "original Ash carried; amendment Fir withdrawn"),
    (MOTION + AMENDMENT + "The amendment was lost.\nAs every amendment had been decided or withdrawn, the Chair put the motion to the vote.\nFor (4)\nAgainst (1)", "original Ash carried 4-1; amendment Fir lost"),
    (MOTION + AMENDMENT + "The amendment having been lost, the original motion was put to the vote and carried.", "original Ash carried; amendment Fir lost"),
    (MOTION + "Moved by Councillor Fir, seconded by Councillor Oak;\n“That the pier be sold.”\nOn a vote the amendment was lost.", "original Ash; amendment Fir lost"),
    # References
    (MOTION + AMENDMENT + SECOND_AMENDMENT + "The amendment in the name of Councillor Fir was lost.\nCouncillor Yew’s amendment was carried.", "original Ash; amendment Fir lost; amendment Yew carried"),
    (MOTION + AMENDMENT + SECOND_AMENDMENT + "Amendment A was put to the vote and declared to be lost.\nAmendment B was put to the vote and declared to be carried.", "original Ash; amendment Fir lost; amendment Yew carried"),
    (MOTION + "The motion, as proposed by Councillor Ash and seconded by Councillor Elm, was put to the vote and carried.", "original Ash carried"),
    (f"1) {MOTION}2) {CLOSURE}3) The Chair put the motion in paragraph 1 to the vote.\nFor (2)\nAgainst (3)\nMotion lost.", "original Ash lost 2-3; procedural Yew carried"),
    (MOTION + "Part 1 of the motion was put to the vote and carried.\nPart 2 of the motion was put to the vote and lost.", "original Ash; substantive carried; substantive lost"),
    # Procedural motions
    (MOTION + AMENDMENT + CLOSURE + "The closure motion was lost.\nThe amendment was lost.\nThe motion was carried.", "original Ash carried; amendment Fir lost; procedural Yew lost"),
    (MOTION + "Councillor Yew moved, seconded by Councillor Oak, that the debate be adjourned.\nThis was carried.\nRESOLVED that the debate be adjourned.", "original Ash deferred; procedural Yew carried"),
    (MOTION + "Councillor Yew moved, seconded by Councillor Oak, that standing orders be suspended.\nThe procedure motion was lost.\nThe motion was carried.", "original Ash carried; procedural Yew lost"),
    # Divisions
    (MOTION + AMENDMENT + "On a vote being taken, 3 Members voted for the Amendment and 2 Members voted for the Motion. The Amendment was accordingly declared carried.", "original Ash lost 2-3; amendment Fir carried 3-2"),
    (MOTION + AMENDMENT + "On a division there voted:-\nFor the Motion (3)\nCouncillors Ash, Elm and Yew\nFor the Amendment (2)\nCouncillors Fir and Oak\nAbstentions (0)", "original Ash carried 3-2-0; amendment Fir lost 2-3-0"),
    (MOTION + AMENDMENT + "On a division, there voted:- For the motion by the Convener (2) - the Convener; and Councillor Elm; For the amendment by Councillor Fir (1) - Councillor Fir; Declined to vote (2) Councillors Oak and Yew.", "original Ash carried 2-1-2; amendment Fir lost 1-2-2"),
    (MOTION + AMENDMENT + "Voting\nMotion - 2 votes\nAmendment - 3 votes", "original Ash lost 2-3; amendment Fir carried 3-2"),
    (MOTION + AMENDMENT + SECOND_AMENDMENT + "For the motion - 7 votes\nFor Amendment 1 - 4 votes\nFor Amendment 2 - 1 vote", "original Ash carried 7-5; amendment Fir lost 4-8; amendment Yew lost 1-11"),
    (MOTION + AMENDMENT + "On a vote, 2 voted for the motion and 2 for the amendment.\nThe Convener gave her casting vote for the amendment.", "original Ash lost 2-2; amendment Fir carried 2-2"),
    ("Motion\nTo let the pier.\nMoved by Councillor Ash, seconded by Councillor Elm.\nAmendment\nTo sell the pier.\nMoved Councillor Fir, seconded Councillor Oak.\nThe Motion received 3 votes and the Amendment 2 votes.", "original Ash carried 3-2; amendment Fir lost 2-3"),
    # Casting votes
    (MOTION + "There were 2 votes for and 2 against. The Chair used her casting vote in favour of the motion.", "original Ash carried 2-2"),
    (MOTION + "On being put to the vote there was an equality of votes and the Chair used her casting vote to vote against.", "original Ash lost"),
    # Planning committees
    ("It was MOVED by Councillor Fir and SECONDED by Councillor Oak that the application be DEFERRED.\nOn being put to the vote 2 VOTES were cast IN FAVOUR OF DEFERRAL and 3 VOTES were cast AGAINST with 0 ABSTENTIONS.", "original Fir lost 2-3-0"),
    ("Councillor Ash moved approval, seconded by Councillor Elm.\nCouncillor Fir proposed that it be refused, seconded by Councillor Oak.\nThe motion to refuse was lost.\nOn being put to the vote the application was approved.", "original Ash carried; original Fir lost"),
    ("Councillor Ash proposed the recommendation.\nCouncillor Elm seconded the proposal.\nThe vote on the recommendation was then taken, and carried by 22 votes to one, with two abstentions.", "original Ash carried 22-1-2"),
    ("The Chair put the officer recommendation to the vote, with the following result:\nFor: 4\nAgainst: 1\nAbstentions: 0", "original carried 4-1-0"),
    ("It was RESOLVED that PERMISSION BE GRANTED.\nThe vote for the resolution to grant permission was granted by 2 votes to 0 with 1 abstention.\nCouncillors Ash and Elm voted for the resolution.\nCouncillor Fir abstained from voting.", "original carried 2-0-1"),
    ("On a vote of 4 in favour, 0 against and 1 abstention, the Committee RESOLVED:\nThat permission be granted.", "original carried 4-0-1"),
    ("On a vote of 1 in favour of the officer recommendation and 4 against, the Committee did not accept it.\nCouncillor Fir moved that the application be refused, seconded by Councillor Oak, and on a vote of 4 in favour and 1 against it was RESOLVED:\nThat permission be refused.", "original lost 1-4; original Fir carried 4-1"),
    ("Councillor Fir moved refusal. This was seconded by Councillor Oak.\nOn being put to the vote, with 2 voting for and 3 against, the motion fell.\nCouncillor Ash moved approval. This was seconded by Councillor Elm.\nRESOLVED that it be approved.", "original Fir lost 2-3; original Ash carried"),
    ("Councillor Fir moved refusal, seconded by Councillor Oak.\nRESOLVED that the application be approved.", "original Fir"),
    # Elections
    ("Mr Ash proposed Mrs Yew. He praised her work.\nMr Ash’s proposal was duly seconded by Mr Elm.\nRESOLVED that Mrs Yew be elected.", "original Ash carried"),
    ("Councillor Ash proposed that Councillor Yew be elected, this was duly seconded.\nCouncillor Fir proposed that Councillor Oak be elected, this was duly seconded.\nThe Chairman then put the proposal in the name of Councillor Ash to the Committee and the voting was as follows:\nFor the recommendation:\nCouncillors Ash, Elm and Yew.\nAgainst the recommendation:\nCouncillor Fir.\nRESOLVED that Councillor Yew be elected.", "original Ash carried; original Fir"),
    # Movers
    ("1.1 It was\nPROPOSED by Councillor Ash\nSeconded by Councillor Elm, and\nRESOLVED: that the pier be let.", "original Ash carried"),
    ("Proposed by Councillor Ash, seconded by Alderman Elm, that the recommendation be adopted.\nAGREED TO RECOMMEND, on the proposal of Councillor Ash, seconded by Alderman Elm, that the recommendation be adopted.", "original Ash carried"),
    ("Cllr Ash MOVED, Cllr Elm SECONDED and it was RESOLVED to let the pier.", "original Ash carried"),
    ("To be moved by Councillor Ash.\nTo be seconded by Councillor Elm.", ""),
    ("Councillor Ash moved that items 4 and 5 be taken together. Seconded by Councillor Elm.\nThe Solicitor advised that this was allowed.\nResolved: That the motion be carried.", "original Ash carried"),
    ("Councillor Ash proposed that it be let. The proposal was duly seconded by Councillor Elm. On being put to the vote, the proposal by Councillor Ash was CARRIED.", "original Ash carried"),
    (MOTION + "The amendment by the Harbour Group was lost by 47 votes to 17.\nThe amendment by the Quay Group was lost by 44 votes to 12 with 3 abstentions.\nThe substantive motion was carried 31 votes to 29.", "original Ash; amendment lost 17-47; amendment lost 12-44-3; substantive carried 31-29"),
    (MOTION + AMENDMENT + SECOND_AMENDMENT + "On a division, there voted:- For the motion (3) - Councillors Ash, Elm and Yew; For the amendment by Councillor Fir (1) - Councillor Fir.\nThe Committee then divided between the motion and the amendment by Councillor Yew.\nOn a division, there voted:- For the motion (1) - Councillor Ash; For the amendment (2) - Councillors Yew and Oak.", "original Ash lost 1-2; amendment Fir lost 1-3; amendment Yew carried 2-1"),
    (MOTION + AMENDMENT + "On a vote, two Members voted for the amendment and two against and, there being an equality of votes, the Chairperson cast the deciding vote in favour of the amendment.", "original Ash; amendment Fir carried 2-2"),
    (MOTION + "Motion withdrawn.", "original Ash withdrawn"),
    (MOTION + "The motion was not seconded and therefore fell.", "original Ash lost"),
    (MOTION + "(Voting: For 3, Against 1, Abstentions 1)\nRESOLVED that it be let.", "original Ash carried 3-1-1"),
    (MOTION + "The votes were recorded as follows:\n3 For\n1 Against\n1 Abstention", "original Ash carried 3-1-1"),
    (MOTION + "The vote was as follows: 3 for and 2 against. There was one abstention.", "original Ash carried 3-2-1"),
    (MOTION + "A vote was taken: those in favour 3, those against 2, abstentions 0. The motion was carried.", "original Ash carried 3-2-0"),
    (MOTION + "RESOLVED by 4 votes to 1 that the pier be let.", "original Ash carried 4-1"),
    ("Moved by the Lord Mayor (Councillor Ash),\nSeconded by Councillor Elm and\nResolved - That the pier be let.", "original Ash carried"),
    ("Moved by Councillor Ash,\nSeconded by Councillor Elm,\nThat the pier be let.\nThe Council proceeded to vote, with two Members for and three against and it was declared lost.", "original Ash lost 2-3"),
    ("7.48 pm – Councillor Ash moved, seconded by Councillor Elm, the special motion standing in their names:\n“This Council loves its pier.”\nThe motion was put to the vote:\nFOR 3\nAGAINST 1\nNOT VOTING 1\nThe motion was declared CARRIED.", "original Ash carried 3-1-1"),
    ("Councillor Ash proposed the following, supported by Councillor Elm:\nThat the pier be let.\nOn being put to the vote, the motion was lost.", "original Ash lost"),
    ("It was moved by the Leader of the Council, Councillor Ash, and seconded by Councillor Elm that the pier be let. Carried.", "original Ash carried"),
    ("Councillor Ash (Cabinet Member for Ports) moved the report. In seconding the motion, Councillor Elm praised the pier.\nRESOLVED that it be let.", "original Ash carried"),
    ("Mr Ash proposed and Mr Elm seconded that the record is true, and this was confirmed by all present.", "original Ash carried"),
    (MOTION + "On being put to the vote 4 VOTES were cast IN FAVOUR and\n1 VOTE was cast AGAINST with 0 ABSTENTIONS.", "original Ash carried 4-1-0"),
    (MOTION + AMENDMENT + "The amendment was lost.\nThe original proposal standing in the name of Councillor Ash and seconded by Councillor Elm was put and passed.", "original Ash carried; amendment Fir lost"),
    # Announced results
    (MOTION + "The Mayor declared that the motion had been lost.", "original Ash lost"),
    (MOTION + "The Solicitor advised that 4 Members had voted for the motion and 1 against.", "original Ash carried 4-1"),
    (MOTION + AMENDMENT + "The Committee voted against the amendment.\nMembers voted in favour of the motion.", "original Ash carried; amendment Fir lost"),
    (MOTION + "On being put to the vote, the motion was supported.", "original Ash carried"),
    (MOTION + "Motion status: Rejected", "original Ash lost"),
    (MOTION + "The Chair informed Members that the motion was carried by 4 votes to 1.", "original Ash carried 4-1"),
    (MOTION + "Resolved (4:1) (One abstention) - That the pier be let.", "original Ash carried 4-1-1"),
    ("Moved by Councillor Ash, seconded by Councillor Elm and decided that the pier be let.", "original Ash carried"),
    # Questions without a seconder
    ("Councillor Ash moved that the pier be let. There was no seconder.\nRESOLVED that the pier be sold.", "original Ash"),
    (MOTION + "Councillor Fir moved an amendment, which was not seconded.\nOn being put to the vote it was carried.", "original Ash carried; amendment Fir"),
    (MOTION + "Councillor Fir moved an amendment that it be sold but, on failing to find a seconder, the amendment fell.", "original Ash; amendment Fir lost"),
    # Resolutions about the question itself
    (MOTION + "RESOLVED not to adopt the Notice of Motion.", "original Ash lost"),
    (MOTION + "RESOLVED that the motion not be supported.", "original Ash lost"),
    (MOTION + "RESOLVED that the motion be withdrawn.", "original Ash withdrawn"),
    (MOTION + AMENDMENT + "RESOLVED that the amendment be lost.\nRESOLVED that the motion be carried.", "original Ash carried; amendment Fir lost"),
    # Words that are not a result
    (MOTION + "Councillor Oak confirmed that the motion was lost in 2019.", "original Ash"),
    (MOTION + "Councillor Oak voted against the motion.", "original Ash"),
    (MOTION + "Councillor Oak said that a similar motion was lost in 2019.\nCouncillor Fir withdrew from the meeting.", "original Ash"),
    (MOTION + "The Chair explained the effect if the motion was carried.", "original Ash"),
]  # fmt: skip


def items_of(text):
    return minutes_of(PREAMBLE + text).items


def motion_texts(text: str) -> list[tuple[str, str | None, str | None]]:
    """Kind, words and outcome of each motion."""
    items = minutes_of(f"{INITIALS_KNOWN}{text}\n**2. ROADS**\nNothing.").items
    return [(motion.kind, motion.text, motion.outcome) for motion in items[0].motions]


def test_an_unseconded_amendment_is_not_carried():
    motions = motions_of(MOTION + "Councillor Fir moved an amendment that it be sold. There was no seconder.\nCarried.")
    assert [(motion.kind, motion.outcome) for motion in motions] == [("original", "carried"), ("amendment", None)]


@pytest.mark.parametrize(("text", "expected"), DEBATES)
def test_votes_are_assigned_to_their_motions(text, expected):
    assert "; ".join(map(summary, motions_of(text))) == expected


def test_a_tally_that_contradicts_an_outcome_goes_to_the_next_question():
    found = motions_of(MOTION + AMENDMENT + "The amendment was lost.\nFor: 4\nAgainst: 1")
    assert [summary(motion) for motion in found] == ["original Ash carried 4-1", "amendment Fir lost"]


@pytest.mark.parametrize(
    ("text", "kept", "code"),
    [
        ("For: 1\nAgainst: 4\nThe motion was carried.", "original Ash 1-4", "vote-outcome-mismatch"),
        ("The motion was lost.\nFor: 4\nAgainst: 1", "original Ash 4-1", "vote-outcome-mismatch"),
        ("For (3): Councillors Ash and Elm\nAgainst (1): Councillor Fir", "original Ash carried 3-1", "vote-count-mismatch"),
        ("For (2): Councillors Ash and Elm\nAgainst (1): Councillor Elm", "original Ash carried 2-1", "voter-on-two-sides"),
        ("The motion was carried.\nThe motion was lost.", "original Ash", "motion-outcome-conflict"),
    ],
)  # fmt: skip
def test_inconsistent_votes_are_reported_and_a_contradicted_outcome_is_dropped(text, kept, code):
    ctx = Context()
    minutes = read_minutes(paper_of(OPENING, MOTION, text, "**2. ROADS**\nNothing."), ctx)
    assert [summary(motion) for motion in minutes.items[0].motions] == [kept]
    assert [diagnostic.code for diagnostic in (*ctx.diagnostics, *check_votes(minutes))] == [code]


def test_each_recommendation_is_a_motion_of_its_own():
    (first, _) = items_of(
        "**1. Fees**\nRecommendation 1 was moved by Cllr Ash and seconded by Cllr Elm. On being put to the vote it was CARRIED.\n"
        "**It was APPROVED**\n**1a. Boats - a fee of £5.**\nRecommendation 2 was moved by Cllr Ash and seconded by Cllr Oak. "
        "On being put to the vote the recommendation was LOST (1 in favour, 2 against).\n**2. Trees**\nNone.\n"
    )
    assert [r.text for r in first.resolutions] == ["1a. Boats - a fee of £5."]
    assert [(m.seconder.name, m.outcome) for m in first.motions] == [("Elm", "carried"), ("Oak", "lost")]


def test_an_amended_motion_gives_an_original_an_amendment_and_a_substantive_motion():
    (first, _) = items_of(
        "**1. Boat**\n1) Mr Ash proposed, and Mr Elm seconded the motion that\n“Council is asked to:\n(1) buy a boat”\n"
        "2) Mr Oak proposed and Ms Yew seconded the following amendment to the motion printed in paragraph 1:\n“Council is asked to:\n"
        "(1) buy an electric boat”\n3) The Chairman put the amendment printed in paragraph 2 to the vote and Members voted as "
        "follows:\nFor (2)\nMr Oak, Ms Yew\nAgainst (1)\nMr Ash\nAbstain (0)\nAmendment carried.\n"
        "4) The Chairman put the substantive motion printed in paragraph 2 to the vote and it was agreed unanimously.\n"
        "5) RESOLVED that the Council buy an electric boat.\n**2. Trees**\nNone.\n"
    )
    original, amendment, substantive = first.motions
    assert (original.kind, original.outcome, original.label) == ("original", None, "1")
    assert original.text == "Council is asked to: (1) buy a boat"
    assert (amendment.kind, amendment.outcome, amendment.vote.ayes.count) == ("amendment", "carried", 2)
    assert [p.name for p in amendment.vote.ayes.people] == ["Mr Oak", "Ms Yew"]
    assert (substantive.kind, substantive.text, substantive.outcome) == ("substantive", None, "carried")
    assert substantive.vote.unanimous
    assert len(first.resolutions) == 1


def test_an_amendment_lost_and_the_motion_carried_in_one_paragraph() -> None:
    assert motion_texts(
        "Councillor Ash moved and Councillor Elm seconded that the fence be repaired. An amendment that it be painted "
        "was moved by Councillor Fir and seconded by Councillor Oak. The amendment was put and lost. The original "
        "motion was then put and carried."
    ) == [("original", "that the fence be repaired.", "carried"), ("amendment", "that it be painted", "lost")]


def test_an_outcome_above_the_movers_belongs_to_the_earlier_motion() -> None:
    first, second = motion_texts(
        "Moved by Councillor Ash, seconded by Councillor Elm, that it be let.\nThe motion was agreed.\n"
        "Proposed by Councillor Fir, seconded by Councillor Oak"
    )
    assert (first[2], second[2]) == ("carried", None)


def test_a_resolution_does_not_reverse_a_lost_vote() -> None:
    assert motion_texts(
        "Moved by Councillor Ash, seconded by Councillor Elm, that the licence be refused.\nFor (1): Councillor Ash\n"
        "Against (3): Councillors Elm, Fir and Oak\nRESOLVED: That the licence be granted."
    ) == [("original", "that the licence be refused.", "lost")]


def test_an_approval_does_not_carry_the_motion_to_refuse() -> None:
    assert motion_texts(
        "Councillor Ash moved that the application be refused, seconded by Councillor Elm. Following a vote it was "
        "RESOLVED that the application be approved."
    ) == [("original", "that the application be refused", None)]


def test_a_vote_without_named_movers() -> None:
    minutes = minutes_of(
        f"{INITIALS_KNOWN}Councillor Ash proposed that the meeting go on and it was agreed unanimously.\n"
        "The recommendation was put.\nFor (1): Councillor Ash\nAgainst (3): Councillors Elm, Fir and Oak\n"
    )
    motion, recommendation = minutes.items[0].motions
    assert (motion.outcome, motion.vote.noes.people) == ("carried", ())
    assert (recommendation.proposer, recommendation.outcome, recommendation.vote.noes.count) == (None, "lost", 3)
