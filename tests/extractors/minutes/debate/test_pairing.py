"""A resolution points to the motion, and so the vote, that is printed with it."""

import pytest

from tests.extractors.minutes.build import minutes_of
from tests.extractors.minutes.debate.build import AMENDMENT, MOTION, OPENING, typed_minute
from tests.support.limits import known_limit

LET, MEND = "RESOLVED that the pier be let.\n", "RESOLVED to mend the railings.\n"
VOTE = "Voting: 4 for, 1 against.\n"
OTHER_VOTE = "Voting: 3 for, 2 against.\n"
BY_REFERENCE = "The recommendation was moved by Councillor Ash and seconded by Councillor Elm.\n"
DIVISION = "On a division, 2 members voted for the motion and 3 for the amendment.\n"
AMENDED = MOTION + AMENDMENT + "The amendment was carried by 3 votes to 2.\n"


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        (LET, [None]),
        (MOTION + LET, [0]),
        (MOTION + LET + MEND, [0, None]),
        (MEND + MOTION + LET, [None, 0]),
        (BY_REFERENCE + VOTE + LET + MEND, [0, None]),
        (MEND + BY_REFERENCE + VOTE + LET, [None, 0]),
        (BY_REFERENCE + VOTE + LET + BY_REFERENCE + OTHER_VOTE + MEND, [0, 1]),
        (LET + VOTE + MEND + OTHER_VOTE, [0, 1]),
        (VOTE + LET + OTHER_VOTE + MEND, [0, 1]),
        (LET + VOTE + MEND, [None, None]),
        (MOTION + "The motion was carried.\n" + MEND, [0, None]),
        (MOTION + "The motion was lost.\n" + MEND, [None]),
        (AMENDED + "The substantive motion was carried by 4 votes to 1.\nRESOLVED that the pier be sold.\n", [2]),
        (AMENDED + "RESOLVED that the pier be sold.\n", [None]),
        (MOTION + AMENDMENT + DIVISION + "RESOLVED that the pier be sold.\n", [1]),
    ],
)
def test_a_resolution_points_to_its_motion(text, expected):
    item = minutes_of(OPENING, text, "**2. ROADS**\nNothing.").items[0]
    assert [one.motion_index for one in item.resolutions] == expected


@pytest.mark.parametrize(
    "text",
    [
        "RESOLVED that the pier be let.\nFor 5, against 2.",
        known_limit(
            "RESOLVED that the pier be let.\nFor 5, against 2.\nRESOLVED that the gate be locked.",
            reason="One vote that is printed between two resolutions is linked to neither.",
        ),
    ],
)
def test_a_vote_belongs_to_a_resolution(text):
    item, _ = typed_minute(text)
    assert item.resolutions[0].motion_index == 0


@pytest.mark.parametrize(
    "between",
    [
        "Cllr Fir spoke.",
        known_limit("**2. ROADS**", reason="A vote that is minuted under a later item is not linked to its motion."),
    ],
)
def test_a_vote_is_linked_to_its_motion(between):
    minutes = minutes_of(OPENING, MOTION, between, "The motion on the pier was carried by 4 votes to 1.")
    assert minutes.items[0].motions[0].outcome == "carried"
