"""Turn the results of elections into a list of those who were elected."""

import datetime as dt
from collections import Counter
from collections.abc import Iterable, Sequence
from typing import Final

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
    dated = [(row, days.first) for row in winners if (days := read_days(row.get("from", "")))]
    elections = group_pairs(dict.fromkeys(((row.get("council"), row.get("ward")), day) for row, day in dated))
    for row, day in dated:
        if later := [other for other in elections[row.get("council"), row.get("ward")] if other - day >= MIN_TERM]:
            row.setdefault("to", (min(later) - dt.timedelta(days=1)).isoformat())


def _contest(row: Cells) -> tuple[str | None, ...]:
    return row.get("council"), row.get("ward"), row.get("from")
