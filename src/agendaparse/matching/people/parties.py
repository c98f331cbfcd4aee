"""How each party voted on one question, and who voted otherwise."""

from __future__ import annotations

from collections import Counter
from collections.abc import Hashable, Iterable
from functools import lru_cache
from typing import Final, NamedTuple

from agendaparse.grammar.text import folded_words
from agendaparse.utils.grouping import group_pairs

MIN_PARTY_VOTERS: Final = 3  # of two, neither can vote against most of the party

_NO_PARTY: Final = frozenset(
    """independent independents ind indep annibynnol unaligned nonaligned unaffiliated ungrouped unattached other others
    oth no non none not un unknown unspecified individual""".split()
)
_BESIDE_NO_PARTY: Final = frozenset(
    """aligned affiliated grouped specified standalone party political description affiliation member councillor
    candidate in a any of""".split()
)


class Ballot(NamedTuple):
    """One voter's side on a question."""

    voter: Hashable
    party: str | None
    side: str


class Division:
    """The named votes on one question. Somebody who is named on two sides counts for neither."""

    def __init__(self, ballots: Iterable[Ballot]) -> None:
        """Count the sides of each party. `lines` has the side that most of its voters took, if there is one."""
        distinct = set(ballots)
        times_named = Counter(ballot.voter for ballot in distinct)
        self._clear = {ballot for ballot in distinct if times_named[ballot.voter] == 1}
        sides = group_pairs((party, side) for _, party, side in self._clear if party and is_group(party))
        self.lines = {party: line for party, own in sides.items() if (line := _commonest(own))}

    def with_party(self, ballot: Ballot) -> bool | None:
        """Whether somebody voted as most of their party did; None if it had no line."""
        line = self.lines.get(ballot.party or "")
        return ballot.side == line if line and ballot in self._clear else None


def _commonest(sides: list[str]) -> str | None:
    if len(sides) < MIN_PARTY_VOTERS:
        return None
    (side, count), *others = Counter(sides).most_common()
    return None if others and others[0][1] == count else side


@lru_cache(maxsize=256)
def is_group(party: str) -> bool:
    """Whether those with a label act together, as an "Independent Group" does and "Independent / Other" do not."""
    words = set(folded_words(party))
    if not words.isdisjoint({"no", "non", "not"}):  # "No group"
        words.discard("group")
    return words.isdisjoint(_NO_PARTY) or not words <= _NO_PARTY | _BESIDE_NO_PARTY
