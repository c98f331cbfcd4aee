"""A decision has the vote on its whole, and not the vote on one of its parts."""

import pytest

import agendaparse

HEADING = "Quarley Town Council\nMinutes of the meeting held on 4 June 2030\nPresent: Cllrs Elm and Oak\n\n1. Pier\n\n"
BOTH = "that the Council paints the old pier and sells the harbour crane."
MOVED = f"Councillor Elm proposed, and Councillor Oak seconded, {BOTH}|"
RESOLVED = f"|RESOLVED {BOTH}"
PAINT = "Councillor Elm moved that the Council paints the old pier. This was carried by 5 votes to 0.|"
SELL = "Councillor Oak moved that the Council sells the harbour crane. This was carried by 3 votes to 2."
ADVISED = "Councillor Elm moved the recommendations, which Councillor Oak seconded.|"
EACH = "Recommendation 1 was carried by 5 votes to 0.|Recommendation 2 was carried by 3 votes to 2."
WHOLE = "|The motion as a whole was then carried by 5 votes to 0."


def minute(text):
    return agendaparse.parse_text(HEADING + text.replace("|", "\n\n")).minutes[0].items[0]


@pytest.mark.parametrize(
    ("text", "ayes"),
    [
        (
            f"{MOVED}The Chair put part 2 of the motion – “sells the harbour crane” – to the vote.|For (3)|Against (2)|"
            f"Agreed.|The substantive motion was put to the vote.|For (5)|Against (0)|It was carried.{RESOLVED}",
            [5],
        ),
        (
            f"{MOVED}A separate vote was taken on part 2, which was carried by 3 votes to 2.|"
            f"The motion as a whole was then carried by 5 votes to 0.{RESOLVED}",
            [5],
        ),
        (f"{MOVED}Part 1 was put and carried by 5 votes to 0.|Part 2 was carried by 3 votes to 2.{RESOLVED}", [None]),
        (
            f"{MOVED}The Chair put the first part to the vote. It was carried by 5 votes to 0.|"
            f"The Chair put the second part to the vote. It was carried by 3 votes to 2.{RESOLVED}",
            [None],
        ),
        (f"{PAINT}{SELL}{RESOLVED}", [None]),
        (f"{PAINT}{SELL}|RESOLVED that the old pier be painted.|RESOLVED that the harbour crane be sold.", [5, 3]),
        (f"{MOVED}Before the meeting moved into Part 2, the motion was carried by 5 votes to 0.{RESOLVED}", [5]),
        (f"{MOVED}{EACH}{RESOLVED}", [None]),
        (f"{MOVED}{EACH}", [None]),
        (f"{ADVISED}{EACH}{RESOLVED}", [None]),
        (f"{MOVED}Paragraph 2 was put to the vote and carried by 3 votes to 2.{WHOLE}{RESOLVED}", [5]),
        (f"{MOVED}Point 2 was voted on separately and carried by 3 votes to 2.{WHOLE}", [5]),
        (f"{MOVED}A separate vote was taken on the sale of the crane, which was carried by 3 to 2.{WHOLE}", [5]),
        (f"{MOVED}The proposal to sell the crane was put to a separate vote and carried by 3-2.{WHOLE}{RESOLVED}", [5]),
        (f"{ADVISED}Recommendations 1 and 2 were carried by 5 votes to 0.{RESOLVED}", [5]),
        (f"{ADVISED}Parts 1 and 2 were put to the vote and carried by 5 votes to 0.{RESOLVED}", [5]),
    ],
    ids=[
        "quoted", "separate", "only parts", "ordinals", "two motions", "two decisions", "private part",
        "recommendations", "no resolution", "no wording", "paragraph", "point", "subject after", "subject before",
        "all recommendations", "all parts",
    ],
)  # fmt: skip
def test_the_vote_of_each_decision(text, ayes):
    item = minute(text)
    indexes = [decision.motion_index for decision in item.resolutions]
    votes = [None if index is None else item.motions[index].vote for index in indexes]
    assert [vote and vote.ayes.count for vote in votes] == ayes


@pytest.mark.parametrize(
    ("text", "outcomes"),
    [
        (EACH, ["carried", "carried", "carried"]),
        (f"Recommendation 2 was lost by 2 votes to 3.{WHOLE}", ["carried", "lost"]),
        ("Part 1 was carried.|Part 2 was lost.|RESOLVED that the old pier be painted.", [None, "carried", "lost"]),
        ("Part 1 was carried.", [None, "carried"]),
    ],
)
def test_a_motion_is_carried_by_its_own_vote_or_with_all_its_parts(text, outcomes):
    assert [motion.outcome for motion in minute(MOVED + text).motions] == outcomes
