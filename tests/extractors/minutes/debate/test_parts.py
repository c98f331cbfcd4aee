"""A decision has the vote on its whole, and not the vote on one of its parts."""

import pytest

import agendaparse

HEADING = "Quarley Town Council\nMinutes of the meeting held on 4 June 2030\nPresent: Cllrs Elm and Oak\n\n1. Pier\n\n"
BOTH = "that the Council paints the old pier and sells the harbour crane."
MOVED = f"Councillor Elm proposed, and Councillor Oak seconded, {BOTH}|"
RESOLVED = f"|RESOLVED {BOTH}"
PAINT = "Councillor Elm moved that the Council paints the old pier. This was carried by 5 votes to 0.|"
SELL = "Councillor Oak moved that the Council sells the harbour crane. This was carried by 3 votes to 2."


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
    ],
    ids=["quoted", "separate", "only parts", "ordinals", "two motions", "two decisions", "private part"],
)
def test_the_vote_of_each_decision(text, ayes):
    item = agendaparse.parse_text(HEADING + text.replace("|", "\n\n")).minutes[0].items[0]
    indexes = [decision.motion_index for decision in item.resolutions]
    assert [None if index is None else item.motions[index].vote.ayes.count for index in indexes] == ayes
