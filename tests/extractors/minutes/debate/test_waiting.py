# ruff: noqa: E501  (one example per line)
"""A result or a decision goes to the moved question that is waiting for it, and to no other."""

import pytest

from tests.extractors.minutes.debate.build import AMENDMENT, MOTION, summaries, typed_minute

SWAP = "Cllr Fir moved, seconded by Cllr Oak, that the scheme be amended by swapping two seats.\n"
ADVICE = "Cllr Ash moved the recommendations, seconded by Cllr Elm.\n"
EXTRA = "Cllr Fir moved, seconded by Cllr Oak, that the Minister be told too.\n"
LOST = "The amendment was put to the vote and lost.\n"
BARE = "Proposed by Cllr Ash and seconded by Cllr Elm\n"
WORDING = "“That the pier be let.”\n"
RESOLVED = "RESOLVED to let the pier, and to paint it.\n"
VOTE = "The motion was carried by 5 votes to 2.\n"
DEFEAT = "The motion was lost by 4 votes to 2.\n"


# fmt: off
@pytest.mark.parametrize(
    ("text", "expected"),
    [
        # "The amendment" is what was moved
        (f"{SWAP}{LOST}The scheme was put to the vote and carried.", "amendment Fir lost; original carried"),
        (f"Cllr Fir moved, seconded by Cllr Oak, that the recommendation be changed to June.\n{LOST}", "amendment Fir lost"),
        (f"Cllr Fir moved, seconded by Cllr Oak, that the recommendation be changed to June.\nCllr Yew spoke.\n{LOST}The original motion was carried.", "amendment Fir lost; original carried"),
        # It is another question
        (f"{MOTION}The amendment (to sell it) was lost.\nRESOLVED that the pier be leased.", "original Ash carried; amendment lost"),
        (f"{MOTION}Cllr Fir wanted it sold.\n{LOST}RESOLVED that the pier be let.", "original Ash carried; amendment lost"),
        (f"Cllr Ash moved, seconded by Cllr Elm, that the recommendation be agreed.\n{LOST}RESOLVED that the rents rise.", "original Ash carried; amendment lost"),
        (f"Cllr Ash moved the recommendation, seconded by Cllr Elm, that the pier be let.\n{LOST}RESOLVED that the pier be leased.", "original Ash carried; amendment lost"),
        (f"{MOTION}{LOST}The original motion was carried.", "original Ash carried; amendment lost"),
        (f"{SWAP}Cllr Yew wanted three swapped.\n{LOST}The original motion was carried.", "original Fir carried; amendment lost"),
        (f"{SWAP}Cllr Yew wanted three swapped.\n{LOST}RESOLVED accordingly.", "original Fir carried; amendment lost"),
        (f"{MOTION}Cllr Fir wanted a shorter lease.\n{LOST}The motion was carried.", "original Ash carried; amendment lost"),
        (f"{SWAP}The amendment was approved.\nRESOLVED that the scheme be amended.", "original Fir carried"),
        (f"Cllr Ash moved, seconded by Cllr Elm, that the boiler be replaced.\n{LOST}The motion was carried.", "original Ash carried; amendment lost"),
        (f"{MOTION}Cllr Fir suggested an amendment.\n{LOST}The motion was carried.", "original Ash carried; amendment lost"),
        (f"{MOTION}Cllr Fir suggested an amendment. {LOST}The motion was carried.", "original Ash carried; amendment lost"),
        (f"{MOTION}{LOST}RESOLVED that the pier be let.", "original Ash carried; amendment lost"),
        (f"{MOTION}A shorter lease was put forward from the floor.\n{LOST}RESOLVED accordingly.", "original Ash carried; amendment lost"),
        (f"{MOTION}{LOST}RESOLVED that the motion be agreed.", "original Ash carried; amendment lost"),
        (f"{MOTION}{LOST}RESOLVED accordingly.", "original Ash carried; amendment lost"),
        (f"{ADVICE}{LOST}The recommendations were carried.", "original Ash carried; amendment lost"),
        (f"Cllr Ash moved, seconded by Cllr Elm, that the recommendation be agreed.\n{LOST}", "original Ash; amendment lost"),
        # A change to the motion under debate is an amendment
        (f"{ADVICE}Cllr Fir moved, seconded by Cllr Oak, that recommendation 2 be deleted.\nThis was lost.", "original Ash; amendment Fir lost"),
        ("Cllr Fir moved, seconded by Cllr Oak, that recommendation 2 be deleted.\nRESOLVED accordingly.", "original Fir carried"),
        (f"{ADVICE}Cllr Fir moved, seconded by Cllr Oak, that the motion be amended.\nMotion carried.", "original Ash; amendment Fir carried"),
        # "The motion" is the only amendment
        (f"{AMENDMENT}{DEFEAT}", "amendment Fir lost 2-4"),
        (f"{AMENDMENT}The mover accepted this.\n{DEFEAT}", "amendment Fir; original lost 2-4"),
        (f"{AMENDMENT}The Chair ruled it out of order.\n{DEFEAT}", "amendment Fir; original lost 2-4"),
        (f"{AMENDMENT}The recommendation was carried by 4 votes to 2.", "amendment Fir; original carried 4-2"),
        # The business that is left after a defeat
        (f"{MOTION}{DEFEAT}Members were asked to vote on the original recommendation, which was agreed.", "original Ash lost 2-4; original carried"),
        (f"{MOTION}{DEFEAT}The recommendation was then put and carried.", "original Ash lost 2-4; original carried"),
        # A later result on a carried motion is not that of its rival
        (f"{ADVICE}{EXTRA}This was put and carried.\nThe motion was put to a recorded vote, and carried by 5 votes to 2.", "original Ash; original Fir carried 5-2"),
        (f"{ADVICE}{EXTRA}This was carried.\nThe Chair declared the motion carried.", "original Ash; original Fir carried"),
        # A request for a recorded vote is no motion
        (f"{MOTION}It was agreed that a named vote be taken and the voting was as follows:\nFor: Cllr Oak\nAgainst: Cllrs Ash, Elm and Fir", "original Ash lost"),
        (f"{MOTION}Before a vote was taken, three Members requested that a recorded vote be taken.\nFor: Cllrs Ash, Elm and Fir\nAgainst: Cllr Oak", "original Ash carried"),
        # Movers who are not named
        (f"{ADVICE}Having been duly proposed and seconded, the Council RESOLVED to let the pier.", "original Ash carried"),
        (f"{MOTION}The motion was moved and seconded, and was carried.", "original Ash carried"),
        (f"{MOTION}Another proposal was moved and seconded, and was lost.\nThe original motion was carried.", "original Ash carried; original lost"),
        (f"{MOTION}The recommendation was then moved and seconded, and was carried.", "original Ash; original carried"),
        (f"{ADVICE}The recommendations were moved and seconded, and were carried.", "original Ash carried"),
        ("The motion was moved, seconded and, after a debate, it was RESOLVED that the pier be let.", "original carried"),
        # A motion is mentioned again
        (f"{BARE}The motion was proposed and seconded, as follows:\n{WORDING}{VOTE}", "original Ash carried 5-2"),
        (f"{BARE}A motion was proposed and seconded, as follows:\n{WORDING}{VOTE}", "original Ash carried 5-2"),
        (f"{BARE}Cllr Yew spoke.\nThe motion was proposed and seconded, as follows:\n{WORDING}{VOTE}", "original Ash carried 5-2"),
        (f"{BARE}Cllr Yew spoke.\nThe motion was proposed by Cllr Ash and seconded by Cllr Elm, as follows:\n{WORDING}{VOTE}", "original Ash carried 5-2"),
        (f"{MOTION}{RESOLVED}The second part of the above resolution was proposed by Cllr Yew and accepted by the mover.\n{VOTE}", "original Ash carried 5-2"),
        (f"{MOTION}{RESOLVED}(Note: Resolution 2 above was moved by Cllr Yew.)\n{VOTE}", "original Ash carried 5-2"),
        (f"{MOTION}{RESOLVED}Cllr Yew proposed the last clause of the resolution.\n{VOTE}", "original Ash carried 5-2"),
        # It is a further motion
        (f"{BARE}A further motion was proposed and seconded, as follows:\n{WORDING}{VOTE}", "original Ash; original carried 5-2"),
        (f"{BARE}Cllr Yew spoke.\nA motion was proposed and seconded, as follows:\n{WORDING}{VOTE}", "original Ash; original carried 5-2"),
        (f"{ADVICE}A motion was proposed and seconded, as follows:\n{WORDING}{VOTE}", "original Ash; original carried 5-2"),
        (f"{MOTION}The motion was proposed and seconded, as follows:\n“That the lido close.”\n{VOTE}", "original Ash; original carried 5-2"),
        (f"{MOTION}{RESOLVED}The second motion was proposed by Cllr Yew and seconded by Cllr Fir.\n{DEFEAT}", "original Ash carried; original Yew lost 2-4"),
        # "Carried" makes a motion of a suggestion
        ("Cllr Elm proposed painting it. Carried.", "original Elm carried"),
        ("Cllr Elm proposed painting it. This was agreed.", ""),
    ],
)
def test_a_result_goes_to_its_own_question(text, expected):
    item, _ = typed_minute(text)
    assert summaries(item) == expected


@pytest.mark.parametrize(
    ("wording", "decision", "outcome"),
    [
        ("the pier be let", "It was AGREED that the Clerk write to the police.", None),
        ("the application be deferred for a month", "It was AGREED that the Clerk write to the police.", None),
        ("the application be deferred", "RESOLVED to wait until June.", None),
        ("the pier be let", "RESOLVED that the public be excluded.", None),
        ("£500 be given towards the kitchen", "RESOLVED to make the donation under section 137.", None),
        ("£500 be given towards the kitchen", "Members liked the hall. RESOLVED to make the donation at once.", None),
        ("the pier be let", "RESOLVED that the pier be leased.", "carried"),
        ("the pier be let", "RESOLVED that the proposal go ahead at once.", "carried"),
        ("the pier be let", "RESOLVED to proceed.", "carried"),
        ("the second option be chosen", "RESOLVED that the pier be let.", "carried"),
        ("the recommendation be followed", "RESOLVED that the pier be let.", "carried"),
        ("the application be refused", "RESOLVED to object to the new flats.", "carried"),
    ],
)
def test_a_decision_on_another_subject_carries_no_motion(wording, decision, outcome):
    item, warnings = typed_minute(f"Cllr Ash moved, seconded by Cllr Elm, that {wording}.\nThe Solicitor gave advice.\n{decision}")
    assert [motion.outcome for motion in item.motions] == [outcome]
    assert warnings == (set() if outcome else {"motion-unclaimed"})


@pytest.mark.parametrize(
    ("decision", "outcome"),
    [
        ("RESOLVED that the ferry company have the pier.", None),
        ("RESOLVED that the pier be let to the ferry company.", "carried"),
        ("RESOLVED that the ferry company have its lease.", None),
        ("It was RESOLVED that the ferry company have its lease.", None),
        ("RESOLVED that the public be excluded.", None),
        ("The Solicitor was sent for and, meanwhile, it was AGREED that the roads be discussed.", None),
    ],
)
def test_a_decision_directly_below_a_motion_needs_its_act_too(decision, outcome):
    item, _ = typed_minute(f"{MOTION}{decision}")
    assert [motion.outcome for motion in item.motions] == [outcome]


@pytest.mark.parametrize(
    ("rest", "expected"),
    [
        (DEFEAT, "original Ash lost 2-4"),
        ("Cllr Ash withdrew the motion.", "original Ash withdrawn"),
        ("Cllr Fir moved an amendment, seconded by Cllr Oak, that it be sold.", "original Ash; amendment Fir"),
        (EXTRA, "original Ash; original Fir"),
    ],
)
def test_a_decision_in_other_words_carries_no_motion_that_is_still_debated(rest, expected):
    item, _ = typed_minute(f"{MOTION}Cllr Yew spoke.\nIt was AGREED that the Clerk write to the police.\n{rest}")
    assert summaries(item) == expected


def test_a_motion_waits_for_the_next_decision_if_that_repeats_it():
    item, _ = typed_minute(f"{MOTION}Cllr Yew spoke.\nIt was AGREED that the Clerk write to the police.\nRESOLVED that the pier be let.")
    assert [resolution.motion_index for resolution in item.resolutions] == [None, 0]


@pytest.mark.parametrize(
    ("wording", "decision", "outcome"),
    [
        ("the accounts of 4 May, 2030 are not complete", "the accounts be approved", None),
        ("the accounts are not complete", "the motion on the accounts be approved", "carried"),
        ("the precept is not raised", "a precept of £900 be approved", None),
        ("the fees are not raised", "a grant be made to the choir from the fees, which stay the same", None),
        ("the fees are not raised", "the fees not be raised", "carried"),
    ],
)
def test_an_approval_does_not_carry_a_denial(wording, decision, outcome):
    item, _ = typed_minute(f"Cllr Ash moved, seconded by Cllr Elm, that {wording}.\nRESOLVED that {decision}.")
    assert [motion.outcome for motion in item.motions] == [outcome]
# fmt: on


@pytest.mark.parametrize(
    "text",
    [
        f"{SWAP}{LOST}The motion was then carried.",
        f"{SWAP}Cllr Yew spoke against it.\n{LOST}RESOLVED that the rents rise.",
        f"{EXTRA}{LOST}RESOLVED that the rents rise.",
        f"{EXTRA}This amendment was lost.\nRESOLVED that the rents rise.",
        f"{EXTRA}{LOST}The recommendations were then put to the vote and carried.",
    ],
)
def test_a_motion_that_may_be_the_lost_amendment_has_no_outcome(text):
    item, warnings = typed_minute(text)
    assert (summaries(item), warnings) == ("original Fir; amendment lost", {"motion-unclaimed"})


def test_a_decision_does_not_carry_the_motion_of_a_member_whose_amendment_was_lost():
    item, warnings = typed_minute(f"{EXTRA}Councillor Fir's amendment was lost.\nRESOLVED that the rents rise.")
    assert (item.motions[0].outcome, warnings) == (None, {"motion-unclaimed"})


def test_a_second_outcome_of_the_same_motion_is_a_conflict():
    item, warnings = typed_minute(f"{MOTION}The motion was lost.\nOn being put again the motion was carried.")
    assert summaries(item) == "original Ash"
    assert "motion-outcome-conflict" in warnings


def test_a_decision_gives_the_counts_of_the_division_above_it():
    item, _ = typed_minute(
        f"{MOTION}{AMENDMENT}Members voted as follows:\nMotion|Amendment\nCllr Ash|Cllr Fir\nCllr Elm|Cllr Oak\nCllr Yew"
        "\nDecision\nWith the Motion receiving 3 votes and the Amendment 2 votes, the Committee resolved accordingly."
    )
    assert summaries(item) == "original Ash carried 3-2; amendment Fir lost 2-3"
    assert [len(motion.vote.ayes.people) for motion in item.motions] == [3, 2]


@pytest.mark.parametrize(
    ("lead_in", "ayes", "expected"),
    [
        ("The referendum had been held, with this result:", 41, ""),
        ("The village had its say:", 412, ""),
        ("Members voted as follows:", 41, "original carried 41-9"),
    ],
)
def test_a_poll_of_the_public_is_no_motion(lead_in, ayes, expected):
    item, _ = typed_minute(f"{lead_in}\nFor: {ayes}\nAgainst: 9")
    assert summaries(item) == expected
