"""Numbers that are not counts of votes, and motions that need more than a simple majority."""

import pytest

from tests.extractors.minutes.debate.build import MOTION, motions_of, summary


@pytest.mark.parametrize(
    ("sentence", "expected"),
    [
        ("The motion to wait for the meeting set for 5 January 2032 was put to the vote and carried.", "carried"),
        ("The motion to let it for 3 years was put to the vote and carried.", "carried"),
        ("The motion on item 12 for consideration today was put to the vote and carried.", "carried"),
        ("The motion to finish by 5 to 7 May was put to the vote and carried.", "carried"),
        ("The motion was put to the vote and carried, for 4 against 1.", "carried 4-1"),
        ("There voted 3 for and 2 against. The motion did not receive the required two-thirds majority.", "lost 3-2"),
        ("With 3 votes for and 2 against, the necessary majority was not achieved.", "lost 3-2"),
        ("The motion failed to reach the two-thirds majority, by 3 votes to 2.", "lost 3-2"),
        ("For: 3\nAgainst: 2\nThe Clerk advised that a two-thirds majority was needed.", "3-2"),
        ("The motion was carried by the required two-thirds majority, with 4 for and 1 against.", "carried 4-1"),
    ],
)
def test_outcome_and_counts(sentence, expected):
    assert [summary(motion) for motion in motions_of(MOTION + sentence)] == [f"original Ash {expected}"]
