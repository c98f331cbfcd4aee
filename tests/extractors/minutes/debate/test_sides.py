# ruff: noqa: E501  (one example per line)
"""Each count goes to its own side, and no outcome contradicts the minute's decision without a warning."""

import pytest

from tests.extractors.minutes.debate.build import AMENDMENT, CLOSURE, MOTION, summaries, typed_minute
from tests.support.limits import known_limit

LET = "RESOLVED that the pier be let.\n"
SCORE = "The vote was 5 votes to 2 against.\n"
DEFER = "Councillor Yew moved, seconded by Councillor Elm, that the item be deferred.\n"
ADJOURN = "Councillor Yew moved, seconded by Councillor Elm, that the meeting be adjourned.\n"
DIVISION = "On a division, there voted:- for the motion (5); for the amendment (2)."


# fmt: off
@pytest.mark.parametrize(
    ("text", "expected"),
    [
        # "Against" is said of the second count
        ("RESOLVED (by 5 votes to 2 against) that the pier be let.", "original carried 5-2"),
        ("The application was refused by 5 votes to 2 against.", "original carried 5-2"),
        (f"{LET}(Voting: 5 votes to 2 against)", "original carried 5-2"),
        (f"{MOTION}RESOLVED by 5 votes to 2 against that the pier be leased.", "original Ash carried 5-2"),
        (f"{MOTION}The motion was carried by 5 votes to 2 against.", "original Ash carried 5-2"),
        (f"{MOTION}{SCORE}The motion was carried.", "original Ash carried 5-2"),
        (f"{MOTION}{SCORE}{LET}", "original Ash carried 5-2"),
        # It is said of the result
        (f"{MOTION}The motion was lost by 5 votes to 2 against.", "original Ash lost 2-5"),
        (f"{MOTION}Members voted by 5 votes to 2 against.", "original Ash lost 2-5"),
        (f"{MOTION}Members voted by 5 votes to 2 against, with 1 abstention.", "original Ash lost 2-5-1"),
        (f"{MOTION}The vote was 5 votes to 2 against the motion.", "original Ash lost 2-5"),
        (f"{MOTION}{SCORE}The motion was lost.", "original Ash lost 2-5"),
        # A defeat beside a decision is that of another question
        (f"{LET}A further proposal was put: 2 for, 5 against.", "original lost 2-5"),
        (f"{MOTION}RESOLVED (2 for, 5 against) that the pier stay shut.", "original Ash lost 2-5"),
        ("RESOLVED that a recorded vote be taken.\nFor: 2\nAgainst: 5", "original lost 2-5"),
        ("Cllr Ash moved approval, seconded by Cllr Elm.\nRESOLVED (2 for, 5 against) that the application be refused.", "original Ash lost 2-5"),
        ("RESOLVED that the motion be lost.\nFor: 2\nAgainst: 5", "original lost 2-5"),
        ("The vote was 2 for and 5 against, and it was RESOLVED that the pier stay shut.", "original lost 2-5"),
        # A division on a procedural motion
        (f"{DEFER}{AMENDMENT}{DIVISION}", "procedural Yew carried 5-2; amendment Fir lost 2-5"),
        (f"{DEFER}{AMENDMENT}On a division, the motion was carried by 5 votes to 2.", "procedural Yew carried 5-2; amendment Fir lost 2-5"),
        (f"{DEFER}{MOTION}{DIVISION}", "procedural Yew carried 5-2; amendment Ash lost 2-5"),
        (f"{MOTION}{AMENDMENT}{CLOSURE}{DIVISION}", "original Ash carried 5-2; amendment Fir lost 2-5; procedural Yew"),
        (f"{MOTION}{CLOSURE}{AMENDMENT}{DIVISION}", "original Ash carried 5-2; procedural Yew; amendment Fir lost 2-5"),
        (f"{MOTION}{AMENDMENT}Councillor Yew moved, seconded by Councillor Elm, that the vote be by roll call.\n{DIVISION}", "original Ash carried 5-2; amendment Fir lost 2-5; original Yew"),
        (f"{AMENDMENT}{DIVISION}", "amendment Fir lost 2-5; original carried 5-2"),
        known_limit(
            f"{MOTION}The vote was 5 votes to 2 against.",
            "original Ash lost 2-5",
            reason="'5 votes to 2 against' gives a warning, and no counts or outcome, unless a result or a "
            "resolution shows which side won.",
        ),
        known_limit(
            f"{MOTION}For rejecting the motion (5)\nAgainst rejecting the motion (2)",
            "original Ash lost 2-5",
            reason="Sides such as 'For rejecting the motion' give vote-unclaimed, and no counts or outcome.",
        ),
        known_limit(
            f"{MOTION}The motion was carried 4/2/1.",
            "original Ash carried 4-2-1",
            reason="Counts between slashes only raise vote-unclaimed.",
        ),
        known_limit(
            f"{MOTION}For|Against|Abstain\n5||2\nThe motion was carried.",
            "original Ash carried 5-2",
            reason="In plain text, a row of counts under 'For', 'Against' and 'Abstain' is not read if one of its "
            "cells is empty.",
        ),
        known_limit(
            f"{MOTION}A vote was taken.\nFor leasing the jetty: 5\nAgainst: 2\nThe motion was carried.",
            "original Ash carried 5-2",
            reason="Sides in their own words are read only if the motion has all those words, or they name a "
            "question, its aim or its owner. Otherwise they raise vote-unclaimed.",
        ),
    ],
)
def test_each_side_has_its_own_count(text, expected):
    item, warnings = typed_minute(text)
    assert (summaries(item), warnings) == (expected, set())


@pytest.mark.parametrize(
    ("text", "expected", "warning"),
    [
        (f"{MOTION}{SCORE}", "original Ash", "motion-unclaimed"),
        (f"{MOTION}{SCORE}RESOLVED that the pier stay shut.", "original Ash", "motion-unclaimed"),
        (f"{MOTION}{SCORE}RESOLVED that the pier be let next year instead.", "original Ash", "motion-unclaimed"),
        (f"{MOTION}The motion was refused by 5 votes to 2 against.", "original Ash", "motion-unclaimed"),
        (f"{MOTION}Members voted in favour by 5 votes to 2 against.", "original Ash", "motion-unclaimed"),
        (f"{MOTION}Members voted by 5 votes to 2 against to let it.", "original Ash", "motion-unclaimed"),
        (f"{MOTION}Members voted by 5 votes to 2 against the officer's advice.", "original Ash", "motion-unclaimed"),
        (f"{MOTION}{ADJOURN}{AMENDMENT}{DIVISION}", "original Ash 5-2; procedural Yew; amendment Fir lost 2-5", "motion-unclaimed"),
        ("RESOLVED (2 for, 5 against) that the pier be let.", "original 2-5", "motion-outcome-conflict"),
        (f"{LET}(Voting: 2 for, 5 against)", "original 2-5", "motion-outcome-conflict"),
        (f"{LET}For: Cllr Ash\nAgainst: Cllrs Elm and Fir", "original", "motion-outcome-conflict"),
        (f"{MOTION}For: 2 Against: 5\nThe Clerk will write.\n{LET}", "original Ash 2-5", "motion-outcome-conflict"),
        (f"{MOTION}{DEFER}{AMENDMENT}{DIVISION}", "original Ash 5-2; procedural Yew; amendment Fir lost 2-5", "motion-unclaimed"),
    ],
)
def test_a_side_in_doubt_gives_a_warning_and_no_outcome(text, expected, warning):
    item, warnings = typed_minute(text)
    assert summaries(item) == expected
    assert warning in warnings
# fmt: on


def test_a_score_is_not_a_part_of_the_decision():
    item, _ = typed_minute("RESOLVED by 5 votes to 2 against that the pier be let.")
    assert [resolution.text for resolution in item.resolutions] == ["that the pier be let."]
