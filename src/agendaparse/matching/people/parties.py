"""How each party voted on one question, and who voted otherwise."""

import math
from collections import Counter
from collections.abc import Hashable, Iterable, Sequence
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

    def __init__(self, ballots: Iterable[Ballot], unnamed: float = 0) -> None:
        """Count the sides of each party. `lines` has the side that most of its voters took, if there is one.

        A party has no line if the voters who are not named could have outvoted it.
        """
        distinct = set(ballots)
        times_named = Counter(ballot.voter for ballot in distinct)
        self._clear = {ballot for ballot in distinct if times_named[ballot.voter] == 1}
        sides = group_pairs((party, side) for _, party, side in self._clear if party and is_group(party))
        self.lines = {party: line for party, own in sides.items() if (line := _commonest(own, unnamed))}

    def with_party(self, ballot: Ballot) -> bool | None:
        """Whether somebody voted as most of their party did; None if it had no line."""
        line = self.lines.get(ballot.party or "")
        return ballot.side == line if line and ballot in self._clear else None


def unnamed_voters(counts: Sequence[int | None], names: Sequence[Sequence[str]]) -> float:
    """How many voted without being named, from the printed counts and names of each side, the ayes first.

    Minutes often name only those who object or abstain. Without a count of the ayes, there may then be any number.
    """
    if counts[0] is None and not names[0]:
        return math.inf
    return sum(max((count or 0) - len(named), 0) for count, named in zip(counts, names, strict=True))


def _commonest(sides: list[str], unnamed: float) -> str | None:
    if len(sides) < MIN_PARTY_VOTERS:
        return None
    (side, count), *others = Counter(sides).most_common()
    lead = count - (others[0][1] if others else 0)
    return side if lead > unnamed else None


@lru_cache(maxsize=256)
def is_group(party: str) -> bool:
    """Whether those with a label act together, as an "Independent Group" does and "Independent / Other" do not."""
    words = set(folded_words(party))
    if not words.isdisjoint({"no", "non", "not"}):  # "No group"
        words.discard("group")
    return words.isdisjoint(_NO_PARTY) or not words <= _NO_PARTY | _BESIDE_NO_PARTY
