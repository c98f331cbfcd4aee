"""What minutes say at their end: when the meeting began and ended, and when the next one is."""

from __future__ import annotations

import datetime as dt
from collections.abc import Sequence

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.dates import TimeText, find_dates, find_times
from agendaparse.grammar.meetings.minutes_words import CONCLUDED, SIGNATURE
from agendaparse.grammar.meetings.times import find_meeting_times
from agendaparse.grammar.values import make_date

ENDS = 10  # the first hour at which a meeting ends: "at 9.30" is in the evening
FARTHEST = 730  # days to the next meeting; a year beyond is misprinted

_BEGAN = regex.compile(
    r"\bmeeting,?\s+(?:(?:was|having)\s+)?(?:started|commenced|opened|began|convened)[\s:–-]+(?:at\s+)?",
    regex.IGNORECASE,
)
_ENDED = regex.compile(  # "was adjourned from 1.00 pm to 1.45 pm and ended at 4.00 pm"
    r"\b(?:and|then)\s+(?:(?:it|finally)\s+)?(?:ended|closed|concluded|finished|rose)\s+at\b", regex.IGNORECASE
)
_BREAK = regex.compile(  # "The Committee adjourned at 7.30 pm for ten minutes"
    r"\badjourned\b.{0,60}?\b(?:for\s+(?:\w+\s+){0,3}(?:minutes|break|lunch|refreshments)|re-?convened|resumed)\b",
    regex.IGNORECASE,
)
_AT = regex.compile(r"\W*(?:at\s+)?", regex.IGNORECASE)  # "At 9.15 pm the Chair closed the meeting"
_NEXT = regex.compile(r"\bnext\s+(?:\p{L}+\s+)?meeting\b", regex.IGNORECASE)
_DEADLINE = regex.compile(r"\b(?:by|before)\s*$", regex.IGNORECASE)  # "Items for the next meeting by 3 May"
NEXT_LABEL = regex.compile(  # "Date of next meetings:", but "The next meeting of the Forum is on ..."
    r"(?:(?:dates?|time|day)\b.{0,30}\bof\s+)?(?:the\s+)?next\s+(?:\p{L}+\s+){0,3}?meetings?\s*(?:[:\-–(]|$|\b(?:is|will|on)\b)",
    regex.IGNORECASE,
)


def start_time(text: str) -> dt.time | None:
    """The time behind the words that open a meeting."""
    began = _BEGAN.search(text)
    return next((t.time for t in find_times(text) if t.start >= began.end() - 3), None) if began else None


def end_time(text: str) -> TimeText | None:
    """The time behind the words that close a meeting; a break is no end."""
    closed = CONCLUDED.search(text)
    ended = _ENDED.search(text, closed.end()) if closed is not None else None
    if closed is None or (ended is None and _BREAK.search(text)):
        return None
    told = find_meeting_times(text, ENDS)
    times = [t for t in told if t.end > closed.start() or _AT.fullmatch(text[: t.start])]
    times = [t for t in times if not _NEXT.search(text, closed.end(), max(closed.end(), t.start))]
    behind = [t for t in times if t.start >= (ended or closed).end() - 2] or times
    return behind[0] if behind else None


def time_above_signature(said: Sequence[str]) -> dt.time | None:
    """The time that stands over the signature and nothing else: "9.05 pm       Chairman"."""
    last = next((text for text in reversed(said) if SIGNATURE.fullmatch(text) is None), "")
    return next((found.time for found in find_times(last) if found.raw == last), None)


def next_meeting_date(text: str, after: dt.date | None) -> dt.date | None:
    """The first day after a meeting that a text names; without its year, or with a wrong one, the next such day."""
    for found in find_dates(text, default_year=after.year if after else None):
        if _DEADLINE.search(text[: found.start]):
            continue
        if after is None or 0 < (found.date - after).days < FARTHEST:
            return found.date
        if found.year_from == "default" or found.date > after:
            days = (make_date(after.year + later, found.date.month, found.date.day) for later in (0, 1))
            return next((date for date in days if date is not None and date > after), None)
    return None
