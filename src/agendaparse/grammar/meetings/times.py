"""Times as headings of meetings print them, where a bare figure can only be a time of day."""

from __future__ import annotations

import datetime as dt
from dataclasses import replace

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.dates import TimeText, find_dates, find_times
from agendaparse.grammar.values import make_time, parse_int

MORNING = 9  # councils meet between nine in the morning and nine in the evening

_BARE = regex.compile(  # "at 7.30", "8 o'clock", "8 o'r gloch", "5 May – 19.30 – Village Hall", "at 1930"
    r"(?:(?<=\b(?:at|from|time|commencing|starting|start|starts|commences|am|@)\s?:?\s*)"
    r"(?P<hour>\d{1,2})(?:[.:](?P<minute>[0-5]\d))?(?:\s*o\s?['’]?\s?clock)?(?=\s*(?:$|[,;)]|\.(?!\d)|\b(?:on|in|at|sharp|prompt|yn|ar|nos)\b))"
    r"|\b(?P<hour>\d{1,2})(?:[.:](?P<minute>[0-5]\d))?\s*o\s?['’]?\s?(?:clock|r\s+gloch)\b"
    r"|(?<=^|[-–—,|]\s*)(?P<hour>[01]\d|2[01])\.(?P<minute>[0-5]\d)(?=\s*(?:$|[-–—,|]))"
    r"|(?<=\b20\d\d,?\s+)(?P<hour>\d{1,2})[.:](?P<minute>[0-5]\d)\b"
    r"|(?<=(?:\bat|\bfrom|\btime|\bcommencing|,|@)\s?:?\s*)(?P<hour>[01]\d|2[01])(?P<minute>00|15|30|45)(?=\s*(?:$|[,;.)]|\b(?:on|in|at)\b)))",
    regex.IGNORECASE,
)

_HOURS = "one two three four five six seven eight nine ten eleven twelve".split()
_SPOKEN = regex.compile(  # "half past seven", "ten o'clock forenoon", "six o'clock p.m."
    rf"\b(?:(?P<part>half|quarter)\s+(?P<side>past|to)\s+(?P<hour>{'|'.join(_HOURS)})\b|(?P<hour>{'|'.join(_HOURS)})\s+o\s?['’]?\s?clock)"
    r"(?:,?\s+(?:in\s+the\s+)?(?:(?P<early>forenoon|morning|a\.?\s?m\b)|(?P<late>afternoon|evening|p\.?\s?m\b)))?",
    regex.IGNORECASE,
)
_PARTS = {"half": 30, "quarter": 15, None: 0}
_FIGURES = regex.compile(r"(?!0\d:)[\d.:]+(?:\s*o\b.*)?$")  # neither "am" behind it nor the "0" of 24 hours before


def find_meeting_times(text: str, earliest: int = MORNING) -> list[TimeText]:
    """Find the times in a heading, in printed order: those of `find_times`, "at 7.30", "8 o'clock" and "at 1930" too.

    Args:
        text: Any text.
        earliest: The first hour that may be meant: without "am" or "pm" an hour is the one of the two from there on.
    """
    found = find_times(text)
    taken = [(time.start, time.end) for time in found] + [(date.start, date.end) for date in find_dates(text)]
    for match in _BARE.finditer(text):
        value = make_time(parse_int(match["hour"]), parse_int(match["minute"] or "0"))
        if value is not None and not any(match.start() < end and start < match.end() for start, end in taken):
            found.append(TimeText(value, match.group(), match.start(), match.end()))
    found = [_of_the_day(time, earliest) for time in found]
    found.extend(_spoken(match, earliest) for match in _SPOKEN.finditer(text))
    return sorted(found, key=lambda time: time.start)


def _spoken(match: regex.Match[str], earliest: int) -> TimeText:
    """The time that words tell."""
    minutes = 60 * (_HOURS.index(match["hour"].lower()) + 1)
    part = _PARTS[match["part"] and match["part"].lower()]
    minutes += part if (match["side"] or "").lower() != "to" else -part
    late = match["late"] or (not match["early"] and minutes < 60 * earliest)
    minutes += 12 * 60 if late and minutes < 12 * 60 else 0
    return TimeText(dt.time(minutes // 60, minutes % 60), match.group(), match.start(), match.end())


def _of_the_day(found: TimeText, earliest: int) -> TimeText:
    if found.time.hour >= earliest or _FIGURES.match(found.raw) is None:
        return found
    return replace(found, time=found.time.replace(hour=found.time.hour + 12))
