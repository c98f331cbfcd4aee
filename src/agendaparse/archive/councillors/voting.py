"""Compare members' named votes with those of the parties on the list of councillors."""

from collections import Counter
from collections.abc import Collection, Iterable, Iterator
from typing import Final, NamedTuple

from agendaparse.archive.filters import is_in
from agendaparse.archive.identities import known_people
from agendaparse.archive.query.rows import Readers, Row, by_id, grouped
from agendaparse.matching.people.parties import Ballot, Division, unnamed_voters

MIN_QUESTIONS: Final = 3  # on which a member sides with another party against their own, before that is reported

_COUNTS: Final = ("ayes", "noes", "abstentions")
_NAMES: Final = ("ayes_named", "noes_named", "abstentions_named")


class PartyVote(NamedTuple):
    """A row of `people` for a named vote, with the voter's party and all the votes on its question."""

    row: Row
    ballot: Ballot
    division: Division

    @property
    def with_party(self) -> bool | None:
        """Whether they voted as most of their party did."""
        return self.division.with_party(self.ballot)


def party_votes(tables: Readers, ids: Collection[str] | None = None) -> Iterator[PartyVote]:
    """Yield each named vote, or only those on the rows of `votes` that have some ids."""
    people, votes = tables["people"].where(record_table="votes"), tables["votes"]
    if ids is not None:
        people, votes = people.filter(is_in("record", ids)), votes.filter(is_in("id", ids))
    known = known_people(people.catalogue)
    printed = by_id(votes, *_COUNTS, *_NAMES)
    for key, rows in grouped(people.rows(), "record").items():
        unnamed = unnamed_voters(
            [printed[key][side] for side in _COUNTS], [printed[key][side] or () for side in _NAMES]
        )
        ballots = [Ballot(row["person_id"], known.seat(row)["party"], row["part"]) for row in rows]
        division = Division(ballots, unnamed)
        yield from (PartyVote(row, ballot, division) for row, ballot in zip(rows, ballots, strict=True))


def doubtful_parties(tables: Readers) -> tuple[str, ...]:
    """Return a sentence for each member who votes mostly with another party where the two parties differ."""
    if not known_people(tables["people"].catalogue).listed.councils:
        return ()
    members: dict[tuple[str, str, str], list[PartyVote]] = {}
    for vote in party_votes(tables):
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
