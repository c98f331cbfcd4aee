"""A result belongs to the question that it names, and must agree with the resolution that follows."""

import pytest

from tests.extractors.minutes.debate.build import AMENDMENT, MOTION, SECOND_AMENDMENT, summaries, typed_minute
from tests.support.limits import known_limit

REFUSAL = "Councillor Ash moved, seconded by Councillor Elm, that permission be refused.\n"


@pytest.mark.parametrize(
    ("text", "outcomes"),
    [
        ("ON A VOTE THE AMENDMENT BY COUNCILLOR FIR WAS LOST", ["lost", None]),
        ("Councillor Fir's proposed amendment was lost.", ["lost", None]),
        ("The amendment on selling, put forward by Councillor Fir, was lost.", ["lost", None]),
        ("The amendment that the pier be sold was lost.", ["lost", None]),
        ("The amendments were put to the vote and lost.", ["lost", "lost"]),
        ("The amendment from the Green Group was lost.", [None, "lost"]),
    ],
)
def test_a_result_goes_to_the_amendment_that_it_names(text, outcomes):
    item, _ = typed_minute(MOTION + AMENDMENT + SECOND_AMENDMENT + text)
    assert [motion.outcome for motion in item.motions] == [None, *outcomes]


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        (
            "It having been moved and seconded that it go ahead, it was\nRESOLVED that the pier be let.",
            "original Ash carried",
        ),
        ("The motion, having been moved and seconded, was put to the vote and carried.", "original Ash carried"),
        (
            REFUSAL.replace("Ash", "Fir") + "The motion was carried.\nRESOLVED that the pier be let.",
            "original Ash carried; original Fir",
        ),
        (
            AMENDMENT + "The amendment was carried.\nThe motion, with Councillor Fir's amendment, was lost.",
            "original Ash; amendment Fir carried; substantive lost",
        ),
    ],
)
def test_a_result_goes_to_the_motion_that_it_means(text, expected):
    assert summaries(typed_minute(MOTION + text)[0]) == expected


def test_the_result_of_an_unknown_amendment_is_flagged_and_left_out():
    item, warnings = typed_minute(MOTION + AMENDMENT + "The amendment in the name of Councillor Pine was rejected.")
    assert (summaries(item), warnings) == ("original Ash; amendment Fir", {"motion-unclaimed"})


def test_a_mover_who_is_named_by_office_may_be_anybody():
    amendment = AMENDMENT.replace("Councillor Fir", "The Leader")
    item, _ = typed_minute(MOTION + amendment + "The amendment in the name of Councillor Pine was lost.")
    assert item.motions[1].outcome == "lost"


def test_the_votes_on_an_amendment_may_end_the_minute():
    results = "The amendment was lost.\nThe motion was carried.\nRESOLVED that the pier be let.\n"
    item, _ = typed_minute(MOTION + AMENDMENT + results + "For the amendment: 3\nAgainst the amendment: 4")
    assert summaries(item) == "original Ash carried; amendment Fir lost 3-4"


@pytest.mark.parametrize(
    ("text", "outcome"),
    [
        (MOTION + "The motion was lost.\nRESOLVED that the pier be let.", None),
        (MOTION + "For 3, against 4.\nRESOLVED that the pier be let.", None),
        (MOTION + "The motion was carried.\nRESOLVED that the pier not be let.", None),
        (REFUSAL + "The motion was carried.\nRESOLVED that permission be granted.", None),
        (REFUSAL + "The motion was carried.\nRESOLVED that the application be approved with conditions.", None),
        (REFUSAL + "The motion was carried.\nRESOLVED that the application for the hut be approved.", "carried"),
        (MOTION + "The motion was lost.\nRESOLVED that the pier not be let.", "lost"),
        (MOTION + "The motion was lost.\nRESOLVED that the pier be let for a month.", "lost"),
        (MOTION + "The motion was carried.\nRESOLVED that the hut not be sold.", "carried"),
        (
            REFUSAL + "The motion was carried.\nThe next site was shown.\nRESOLVED that permission be granted.",
            "carried",
        ),
        known_limit(
            "Cllr Ash moved, seconded by Cllr Elm, that the Scouts be given £500 for tents.\n"
            "The motion was carried.\nRESOLVED that a grant of £300 be paid to the Scouts.",
            None,
            reason="A motion keeps its printed result beside a decision with another sum, unless one has all the "
            "words of the other.",
        ),
    ],
)
def test_an_outcome_that_its_resolution_contradicts_is_flagged_and_left_out(text, outcome):
    item, warnings = typed_minute(text)
    assert [motion.outcome for motion in item.motions] == [outcome]
    assert ("motion-outcome-conflict" in warnings) == (outcome is None)


@pytest.mark.parametrize(("moved", "outcome"), [("to refuse the hut", "lost"), ("to not accept refusal", "carried")])
def test_a_resolution_may_defeat_a_motion_by_naming_its_aim(moved, outcome):
    item, _ = typed_minute(f"Cllr Ash moved, seconded by Cllr Elm, {moved}.\nRESOLVED to not accept refusal.")
    assert [motion.outcome for motion in item.motions] == [outcome]


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        (REFUSAL + "RESOLVED not to support refusal (5 for, 2 against).", "original Ash lost 2-5"),
        (
            "Cllr Ash moved, seconded by Cllr Elm, to appeal against the refusal.\nRESOLVED not to accept the refusal.",
            "original Ash",
        ),
        (MOTION + "The amendments were put to the vote and carried.", "original Ash carried"),
        (MOTION + "Letters from residents:\nFor the scheme (2)\nAgainst the scheme (20)", "original Ash"),
        (MOTION + "Members voted.\nFor letting it (2)\nFor selling it (4)\nAgainst both (1)", "original Ash"),
        (
            REFUSAL + "Votes for approving it (5)\nVotes against approving it (2)",
            "original Ash; original carried 5-2",
        ),
        (REFUSAL + "Members voted.\nFor approval|5\nAgainst approval|2", "original Ash; original carried 5-2"),
        known_limit(
            f"{MOTION}The amendment was lost.\nThe original motion was carried.",
            "amendment Ash lost; original carried",
            reason="A proposal that was lost as 'the amendment' is carried by 'The original motion was carried', if "
            "no decision follows and the minute mentions no recommendation.",
        ),
    ],
)
def test_a_result_is_not_turned_against_its_question(text, expected):
    assert summaries(typed_minute(text)[0]) == expected


@pytest.mark.parametrize(
    "text", ["The vote was 5 to approve and 2 against.", "Five voted for the motion. Two voted against it."]
)
def test_a_count_that_is_not_read_is_flagged(text):
    assert "vote-unclaimed" in typed_minute(MOTION + text)[1]


@pytest.mark.parametrize(
    ("text", "result"),
    [
        ("Members did not support the motion, by 5 votes to 2.", "lost 2-5"),
        ("By 5 votes to 2, the Committee declined to adopt the motion.", "lost 2-5"),
        ("The Committee voted against the motion by 5 votes to 2.", "lost 2-5"),
        ("The vote was 5 votes to 2, as some members did not support the motion.", "carried 5-2"),
        ("Members supported the motion, by 5 votes to 2.", "carried 5-2"),
    ],
)
def test_the_meetings_refusal_defeats_the_motion(text, result):
    item, _ = typed_minute(MOTION + text)
    assert summaries(item) == f"original Ash {result}"


@pytest.mark.parametrize(
    "text",
    [
        "For rejecting the motion (5)\nAgainst (2)",
        "For rejecting the motion (5)\nAgainst rejecting the motion (2)",
        "For rejecting the motion (5)\nFor the motion (2)",
        "A vote was taken.\nFor the rejection of the motion (5)\nAgainst (2)",
    ],
)
def test_votes_for_a_rejection_are_not_votes_for_the_motion(text):
    item, codes = typed_minute(MOTION + text)
    assert (summaries(item), codes) == ("original Ash", {"vote-unclaimed"})


@pytest.mark.parametrize(
    ("moved", "movers", "amendment"),
    [
        (AMENDMENT, "Cllr Ash", "amendment Fir lost"),
        (AMENDMENT, "Cllr Ash and seconded by Cllr Elm", "amendment Fir lost"),
        ("", "Cllr Ash", "amendment lost"),
        ("", "Cllr Fir", "amendment Fir lost"),
    ],
)
def test_the_mover_of_the_amended_motion_moves_no_amendment(moved, movers, amendment):
    item, _ = typed_minute(f"{MOTION}{moved}The amendment to the motion moved by {movers} was lost.")
    assert summaries(item) == f"original Ash; {amendment}"


SALE = "Cllr Fir moved, seconded by Cllr Oak, that the pier be sold.\n"
APPROVAL = "Cllr Fir moved, seconded by Cllr Oak, that permission be granted.\n"
TWO_AMENDMENTS = MOTION + AMENDMENT + SECOND_AMENDMENT


@pytest.mark.parametrize(
    ("text", "outcomes"),
    [
        (MOTION + SALE + "The motion to let the pier was carried.", ["carried", None]),
        (MOTION + SALE.replace("the pier", "it") + "The motion to sell the pier was carried.", [None, "carried"]),
        (MOTION + SALE + "The Mayor put Cllr Ash's motion to the vote. It was lost.", ["lost", None]),
        (MOTION + SALE + "The Mayor put Cllr Ash's motion to the Clerk. It was lost.", [None, "lost"]),
        (REFUSAL + APPROVAL + "The vote to refuse was lost by 4 votes to 3.", ["lost", None]),
        (REFUSAL + "The vote to approve the motion was carried by 4 votes to 3.", ["carried"]),
        (TWO_AMENDMENTS + "The amendment was lost.\nThe second amendment was carried.", [None, "lost", "carried"]),
        (TWO_AMENDMENTS + "The amendment was lost.\nThe further amendment was carried.", [None, "lost", "carried"]),
        (TWO_AMENDMENTS + "The amendment was lost.\nThe first amendment was carried.", [None, "carried", "lost"]),
        (TWO_AMENDMENTS + "The further amendment was lost.\nThe amendment was carried.", [None, "carried", "lost"]),
        known_limit(
            MOTION + SALE + "The earlier idea was put to the vote and carried.",
            ["carried", None],
            reason="Of rival motions, the last gets a result that names none of them, unless a resolution or a "
            "declaration shows which won.",
        ),
    ],
)
def test_a_result_goes_to_the_rival_that_its_words_single_out(text, outcomes):
    assert [motion.outcome for motion in typed_minute(text)[0].motions] == outcomes


@pytest.mark.parametrize(
    ("earlier", "outcomes"),
    [
        (SALE + "The motion was lost.\n", ["lost", "carried"]),
        (SALE + "The motion was carried.\n", ["carried", None]),
        (AMENDMENT + "The amendment was lost.\n", ["lost", None]),
    ],
)
def test_a_closing_summary_of_an_earlier_defeat_is_no_conflict(earlier, outcomes):
    item, warnings = typed_minute(f"{earlier}{MOTION}The motion was carried.\nThe proposal for a sale was lost.")
    assert [motion.outcome for motion in item.motions] == outcomes
    assert ("motion-outcome-conflict" in warnings) == (None in outcomes)
