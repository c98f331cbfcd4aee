"""Turn the results of elections into a list of those who were elected."""

import datetime as dt
from collections import Counter
from collections.abc import Container, Iterable, Iterator, Sequence
from typing import Final, NamedTuple

from agendaparse.archive.councillors.days import read_days
from agendaparse.archive.councillors.sheets import refusal
from agendaparse.grammar import lazy_regex as regex
from agendaparse.utils.grouping import group_pairs

Cells = dict[str, str]
"""A row of a list, by the fields of its columns."""

MIN_TERM: Final = dt.timedelta(days=4 * 365 - 14)  # from one ordinary election for a seat to the next

_WON: Final = frozenset({"t", "true", "y", "yes", "1", "1.0", "*", "e", "elected", "re-elected", "won", "winner"})
_WITHOUT_POLL: Final = frozenset({"co-opted", "elected unopposed", "unopposed", "uncontested"})  # also among dates
_NOT_ELECTED: Final = "not elected"
_LOST: Final = frozenset({"", "-", "f", "false", "n", "no", "0", "0.0", _NOT_ELECTED, "unelected", "lost"})
# Democracy Club's ids have the kind of election, the body's name and the day: "local.north-elmbury.2030-05-02".
_ELECTION_ID: Final = regex.compile(r"(?P<kind>[a-z]+)\.(?:(?P<council>[a-z-]+)\.)?(?:[a-z.-]+\.)?\d{4}-\d\d-\d\d")


def are_results(values: Iterable[str]) -> bool:
    """Whether the cells of a column say who won. The header "Elected" is also used for dates."""
    return any(value.lower() in _WON | _LOST - {"", "-"} for value in values)


def has_losers(values: Iterable[str]) -> bool:
    """Whether the cells of a column say that somebody was not elected, so that it needs no header to say so."""
    return _NOT_ELECTED in map(str.lower, values)


def has_won(value: str) -> bool | None:
    """What such a cell says; None if it is neither yes nor no."""
    if value.lower() in _LOST:
        return False
    return True if value.lower() in _WON | _WITHOUT_POLL else None


def is_election_id(value: str) -> bool:
    """Whether a cell is the id of an election."""
    return _ELECTION_ID.fullmatch(value) is not None


def council_of_election(election_id: str) -> str | None:
    """The place of the council that an election was for; None for an election to Parliament or another body."""
    match = _ELECTION_ID.fullmatch(election_id)
    return match["council"] if match and match["kind"] == "local" else None


def day_of_election(election_id: str) -> str:
    """The day of the poll, with which an id ends."""
    return election_id.rpartition(".")[2]


def require_only_winners(rows: Sequence[Cells]) -> None:
    """Refuse a list of candidates that does not say who won, unless it has no more of them than seats."""
    standing = Counter(map(_contest, rows))
    for row in rows:
        seats = row.get("seats", "")
        if standing[_contest(row)] > int(seats) if seats.isdecimal() else "votes" in row:
            problem = "has the candidates at an election, and does not say who was elected"
            raise refusal(problem, "Download it with the results, or add the column `elected`, with yes or no.")


def end_at_next_election(winners: Sequence[Cells]) -> None:
    """Give each winner's term its last day, if the list has the next election for their seat."""
    dated = ((row, read_days(row.get("from", ""))) for row in winners)
    wards = group_pairs(((row.get("council"), row.get("ward")), (days.first, row)) for row, days in dated if days)
    ward_counts = Counter(council for council, _ in wards)
    polling = Counter((council, day) for (council, _), rows in wards.items() for day in {day for day, _ in rows})
    ordinary_days = group_pairs(
        (council, day) for (council, day), count in polling.items() if count > max(1, ward_counts[council] / 2)
    )
    for (council, _), rows in wards.items():
        for poll, next_day in _with_next_polls(_polls(rows, ordinary_days.get(council, ()))):
            for row in poll.winners:
                row.setdefault("to", (next_day - dt.timedelta(days=1)).isoformat())


class _Poll(NamedTuple):
    """The election on one day in one ward."""

    day: dt.date
    winners: list[Cells]
    is_by_election: bool


def _polls(winners: Iterable[tuple[dt.date, Cells]], ordinary_days: Container[dt.date]) -> list[_Poll]:
    """The polls of a ward, in order, given the days on which most wards of its council voted.

    Without an id, a by-election is on another day, and fills one seat where an earlier poll filled more.
    """
    polls: list[_Poll] = []
    most_seats = 0
    for day, rows in sorted(group_pairs(winners).items()):
        if "ballot" in rows[0]:
            is_by_election = all(".by." in row.get("ballot", "") for row in rows)
        else:
            is_by_election = len(rows) == 1 < most_seats and day not in ordinary_days
        polls.append(_Poll(day, rows, is_by_election))
        most_seats = max(most_seats, len(rows))
    return polls


def _with_next_polls(polls: Sequence[_Poll]) -> Iterator[tuple[_Poll, dt.date]]:
    """Yield each poll of a ward with the day of the one that filled its seats again.

    A by-election fills one seat, and does not say whose. So it ends a term only if the ward has no other.
    """
    sitting: list[tuple[_Poll, dt.date]] = []  # each with the day on which its seats were last up at an ordinary poll
    ordinary_days = [poll.day for poll in polls if not poll.is_by_election]
    for poll in polls:
        if poll.is_by_election:
            since = max((start for _, start in sitting), default=poll.day)  # it serves the rest of another's term
            is_only_seat = sum(len(earlier.winners) for earlier, _ in sitting) == 1
            # In a ward that elects by thirds, the list may start after the other seats were filled.
            is_by_thirds = any(since < day < since + MIN_TERM for day in ordinary_days)
            ended = sitting if is_only_seat and not is_by_thirds else []
        else:
            since = poll.day
            ended = [(earlier, start) for earlier, start in sitting if poll.day - start >= MIN_TERM]
        yield from ((earlier, poll.day) for earlier, _ in ended)
        ended_days = {earlier.day for earlier, _ in ended}
        sitting = [*(entry for entry in sitting if entry[0].day not in ended_days), (poll, since)]


def _contest(row: Cells) -> tuple[str | None, ...]:
    return row.get("council"), row.get("ward"), row.get("from")
