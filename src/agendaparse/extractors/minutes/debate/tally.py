"""The votes on one question: the count and the names of each side, with the blocks or cells that they come from."""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass, field, replace

from agendaparse.document import Block, Cell, Table
from agendaparse.grammar.debates.votes import Outcome, Side, VoteText, outcome_by_majority
from agendaparse.grammar.names.parse import PersonText

MAX_VOTES = 130  # the members of the largest councils; more votes are those of the public

VoteSource = Block | Cell | Table


@dataclass(slots=True)
class TallySide:
    """One side of a vote: the printed count, and each voter with the source of the name."""

    count: int | None = None
    voters: list[tuple[PersonText, Sequence[VoteSource]]] = field(default_factory=list)
    sources: list[VoteSource] = field(default_factory=list)

    @property
    def size(self) -> int:
        """The printed count, or else the number of names."""
        return self.count if self.count is not None else len(self.voters)

    def add(self, sources: Sequence[VoteSource], count: int | None = None, voters: Iterable[PersonText] = ()) -> None:
        """Add names, and a count unless one is known already."""
        self.count = count if self.count is None else self.count
        self.voters += [(voter, sources) for voter in voters]
        self.sources += sources

    def __add__(self, other: TallySide) -> TallySide:
        """Return the two groups of voters as one."""
        count = None if self.count is None and other.count is None else self.size + other.size
        return TallySide(count, self.voters + other.voters, self.sources + other.sources)


@dataclass(slots=True)
class Tally:
    """The sides of a vote that are printed; empty if the minutes give no votes."""

    sides: dict[Side, TallySide] = field(default_factory=dict)
    unanimous: bool = False
    sources: list[VoteSource] = field(default_factory=list)
    sides_in_doubt: bool = False  # see `VoteText`

    @classmethod
    def from_text(cls, vote: VoteText | None, sources: Sequence[VoteSource]) -> Tally:
        """Return the tally for the counts in a sentence."""
        if vote is None:
            return cls()
        sides = {side: TallySide(count) for side, count in vote.counts.items()}
        return cls(sides, vote.unanimous, list(sources), vote.sides_in_doubt)

    def __bool__(self) -> bool:
        """Return whether anything is known about the votes."""
        return bool(self.sides) or self.unanimous

    @property
    def is_counted(self) -> bool:
        """Whether it gives the votes in favour and at least one other side."""
        return "ayes" in self.sides and len(self.sides) > 1

    @property
    def is_too_large(self) -> bool:
        """Whether it has more votes than any council has members."""
        return sum(side.size for side in self.sides.values()) > MAX_VOTES

    @property
    def majority(self) -> Outcome | None:
        """The outcome by simple majority; None for a tie, an incomplete tally or sides that are in doubt."""
        if self.sides_in_doubt:
            return None
        return outcome_by_majority({name: side.size for name, side in self.sides.items()})

    @property
    def is_unopposed(self) -> bool:
        """Whether it counts only the votes in favour and fewer abstentions. A list of names may have lost a side."""
        counts = {name: 0 if side.voters else side.count or 0 for name, side in self.sides.items()}
        return counts.keys() == {"ayes", "abstentions"} and counts["ayes"] > counts["abstentions"] > 0

    def contradicts(self, outcome: Outcome | None) -> bool:
        """Return whether a declared outcome is the opposite of the majority."""
        return outcome in ("carried", "lost") and self.majority not in (None, outcome)

    def is_completed_by(self, other: Tally) -> bool:
        """Return whether another tally can be more of the same vote: other sides, or the names for these counts."""
        if any(a.unanimous and "noes" in b.sides and b.sides["noes"].size for a, b in ((self, other), (other, self))):
            return False
        shared = [(side, other.sides[name]) for name, side in self.sides.items() if name in other.sides]
        named_twice = any(a.voters and b.voters for a, b in shared)
        return not named_twice and all(a.count == b.count or None in (a.count, b.count) for a, b in shared)

    def reversed(self) -> Tally:
        """Return a tally that has both sides as that of the opposite question."""
        return replace(self, sides=self.sides | {"ayes": self.sides["noes"], "noes": self.sides["ayes"]})

    def add_dissent(self, other: Tally) -> None:
        """Add the members who asked to be named, unless the vote names everyone."""
        if not self.sides.get("ayes", TallySide()).voters:
            for name, named in other.sides.items():
                self.sides.setdefault(name, TallySide()).add(named.sources, voters=(voter for voter, _ in named.voters))

    def update(self, other: Tally) -> None:
        """Add what another tally says about the same vote."""
        for name, addition in other.sides.items():
            side = self.sides.setdefault(name, TallySide())
            side.add(addition.sources, addition.count)
            side.voters = side.voters or addition.voters
        self.unanimous = self.unanimous or other.unanimous
        self.sides_in_doubt = self.sides_in_doubt or other.sides_in_doubt
        self.sources += other.sources
