"""Compare members' named votes with those of the parties on the list of councillors."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Iterator
from typing import TYPE_CHECKING, Final, NamedTuple

from agendaparse.archive.identities import known_people
from agendaparse.archive.query.rows import Row, grouped
from agendaparse.matching.people.parties import Ballot, Division

if TYPE_CHECKING:
    from agendaparse.archive.query.tables import TableReader

MIN_QUESTIONS: Final = 3  # on which a member sides with another party against their own, before that is reported


class PartyVote(NamedTuple):
    """A row of `people` for a named vote, with the voter's party and all the votes on its question."""

    row: Row
    ballot: Ballot
    division: Division

    @property
    def with_party(self) -> bool | None:
        """Whether they voted as most of their party did."""
        return self.division.with_party(self.ballot)


def party_votes(people: TableReader) -> Iterator[PartyVote]:
    """Yield the named votes among some rows of `people`, which must have all the voters on each question."""
    known = known_people(people.catalogue)
    for rows in grouped(people.where(record_table="votes").rows(), "record").values():
        ballots = [Ballot(row["person_id"], known.seat(row)["party"], row["part"]) for row in rows]
        division = Division(ballots)
        yield from (PartyVote(row, ballot, division) for row, ballot in zip(rows, ballots, strict=True))


def doubtful_parties(people: TableReader) -> tuple[str, ...]:
    """Return a sentence for each member who votes mostly with another party where the two parties differ."""
    if not known_people(people.catalogue).listed.councils:
        return ()
    members: dict[tuple[str, str, str], list[PartyVote]] = {}
    for vote in party_votes(people):
        if vote.ballot.party and vote.with_party is not None:
            members.setdefault((vote.row["name"], vote.row["person_id"], vote.ballot.party), []).append(vote)
    return tuple(
        f"{name} is listed as {party}, but voted with {other} on {agreed} of the {differing} questions on which the "
        "two differed. The list of councillors may be out of date."
        for (name, _, party), votes in sorted(members.items(), key=lambda member: member[0])
        for other, agreed, differing in _closer_parties(votes, party)[:1]
    )


def _closer_parties(votes: Iterable[PartyVote], party: str) -> list[tuple[str, int, int]]:
    """Each party that a member prefers to their own, the closest first, with how often they did and could have."""
    differing: Counter[str] = Counter()
    agreed: Counter[str] = Counter()
    for _, ballot, division in votes:
        others = sorted(other for other, line in division.lines.items() if line != division.lines[party])
        differing.update(others)
        agreed.update(other for other in others if division.lines[other] == ballot.side)
    return [
        (other, count, differing[other])
        for other, count in agreed.most_common()
        if count >= MIN_QUESTIONS and 2 * count > differing[other]
    ]
