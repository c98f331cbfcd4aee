"""The closing words of minutes: when the meeting ended, and when the next one is."""

from __future__ import annotations

import datetime as dt
from collections.abc import Sequence
from dataclasses import dataclass
from itertools import zip_longest

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.dates import TimeText, find_dates, find_times
from agendaparse.grammar.meeting_times import find_meeting_times
from agendaparse.grammar.minutes_words import CONCLUDED, NEXT_MEETING, SIGNATURE
from agendaparse.grammar.values import day
from agendaparse.roles.minutes.outline import Outline

NEAR_THE_END = 8  # passages of the last item in which closing words may stand
OPENING = 2  # passages of the first item in which it may be told when the meeting began
LONGEST = 300  # letters of a passage that tells when a meeting ended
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
_OF_CLOSE = regex.compile(r"clos|duration", regex.IGNORECASE)  # the title of an item
_NEXT = regex.compile(r"\bnext\s+(?:\p{L}+\s+)?meeting\b", regex.IGNORECASE)
_NEXT_LABEL = regex.compile(  # "Date of next meetings:", but "The next meeting of the Forum is on ..."
    r"(?:(?:dates?|time|day)\b.{0,30}\bof\s+)?(?:the\s+)?next\s+(?:\p{L}+\s+){0,3}?meetings?\s*(?:[:\-–(]|$|\b(?:is|will|on)\b)",
    regex.IGNORECASE,
)
_DEADLINE = regex.compile(r"\b(?:by|before)\s*$", regex.IGNORECASE)  # "Items for the next meeting by 3 May"


@dataclass(slots=True)
class Closing:
    """What the end of minutes tells of the meeting."""

    commenced: dt.time | None = None
    concluded: dt.time | None = None
    next_meeting: dt.date | None = None


def read_closing(outline: Outline, date: dt.date | None) -> Closing:
    """Read the closing words.

    Args:
        outline: The minutes.
        date: The day of the meeting, after which the next one is.
    """
    found = Closing()
    under = [passage for item in outline.items[-2:] for passage in item.body]
    last = [p for at, p in enumerate(under, NEAR_THE_END - len(under)) if at >= 0 or p.is_a("closing")]
    titled = [p for h in outline.items if NEXT_MEETING.search(h.title or "") for p in [*h.sources, *h.body]]
    closed = [p for h in outline.items if _OF_CLOSE.search(h.title or "") for p in [*h.sources, *h.body]]
    said = [passage.text for passage in [*outline.closing, *last, *titled, *closed] if len(passage.text) < LONGEST]
    for text, below in zip_longest(said, said[1:], fillvalue=""):
        found.commenced = found.commenced or _began(text)
        alone = CONCLUDED.fullmatch(text) is not None  # "Meeting closed" / "21:15hrs"
        if found.concluded is None and (ended := _ended(f"{text}: {below}" if alone else text)) is not None:
            found.concluded = ended.until or ended.time
            if ended.until is not None:  # "Duration of meeting: 6.30 pm to 7.45 pm"
                found.commenced = found.commenced or ended.time
    if outline.items and NEXT_MEETING.search(outline.items[-1].title or ""):
        titled += outline.closing
    ends = [passage.text for passage in (*last, *outline.closing)]
    found.concluded = found.concluded or _time_alone(ends)
    opening = (_began(passage.text) for item in outline.items[:1] for passage in item.body[:OPENING])
    found.commenced = found.commenced or next((began for began in opening if began is not None), None)
    ends = [*(passage.text for passage in under[:-NEAR_THE_END]), *ends]  # lists of tasks may stand below the label
    told = (
        at
        for at, text in enumerate(ends)
        if _NEXT_LABEL.match(text) or (at >= len(under) - NEAR_THE_END and NEXT_MEETING.search(text))
    )
    following = (text for at in told for text in ends[at : at + 3])  # "Dates of next meetings:" / "20 May, 25 June"
    days = (next_day(text, date) for text in [*(passage.text for passage in titled), *following])
    found.next_meeting = next((day for day in days if day is not None), None)
    return found


def _began(text: str) -> dt.time | None:
    began = _BEGAN.search(text)
    return next((t.time for t in find_times(text) if t.start >= began.end() - 3), None) if began else None


def _ended(text: str) -> TimeText | None:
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


def _time_alone(said: Sequence[str]) -> dt.time | None:
    """The time that stands over the signature and nothing else: "9.05 pm       Chairman"."""
    last = next((text for text in reversed(said) if SIGNATURE.fullmatch(text) is None), "")
    return next((found.time for found in find_times(last) if found.raw == last), None)


def next_day(text: str, after: dt.date | None) -> dt.date | None:
    """The first day after a meeting that a text names; without its year, or with a wrong one, the next such day."""
    for found in find_dates(text, default_year=after.year if after else None):
        if _DEADLINE.search(text[: found.start]):
            continue
        if after is None or 0 < (found.date - after).days < FARTHEST:
            return found.date
        if found.year_from == "default" or found.date > after:
            days = (day(after.year + later, found.date.month, found.date.day) for later in (0, 1))
            return next((date for date in days if date is not None and date > after), None)
    return None
