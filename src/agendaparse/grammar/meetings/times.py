"""Times in the headings of meetings, where even a number without "am" or "pm" is a time of day."""

import datetime as dt
from dataclasses import replace

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.dates import TimeText, find_dates, find_times
from agendaparse.grammar.text import contains_any
from agendaparse.grammar.values import make_time, parse_int

MORNING = 9  # councils meet between nine in the morning and nine in the evening

_WITHOUT_SUFFIX = regex.compile(
    r"""
      (?<=\b(?:at|from|time|commencing|starting|start|starts|commences|am|@)\s?:?\s*)            # at 7.30
      (?P<hour>\d{1,2}) (?:[.:](?P<minute>[0-5]\d))? (?:\s*o\s?['’]?\s?clock)?
      (?=\s*(?:$|[;)]|[.,](?!\d)|[-–]\s?\d\d?[.:]\d\d|\b(?:on|in|at|sharp|prompt|yn|ar|nos)\b))
    | (?=\d) (?<= \b(?:opened|commenced|started|began|closed|ended|concluded|finished)           # closed at 8.50
                  (?:\sthe\smeeting)? (?: \sat(?:\sabout|\sapprox\w*\.?)? | (?<=meeting\s\w+)(?::|\s[-–])? ) \s )
      (?: (?P<hour>\d{1,2})[.:,] | (?<=at\s)(?P<hour>[01]\d|2[0-3]) ) (?P<minute>[0-5]\d) \b (?![.,]\d|%)
    | \b(?P<hour>\d{1,2}) (?:[.:](?P<minute>[0-5]\d))? \s*o\s?['’]?\s?(?:clock|r\s+gloch)\b     # 8 o'clock, 8 o'r gloch
    | (?<=^|[-–—,|]\s*) (?P<hour>[01]\d|2[01])\.(?P<minute>[0-5]\d) (?=\s*(?:$|[-–—,|]))     # 5 May – 19.30 – Mill Hall
    | (?<=\b20\d\d,?\s+) (?P<hour>\d{1,2})[.:](?P<minute>[0-5]\d)\b                              # 5 May 2031 19.30
    | (?<=(?:\bat|\bfrom|\btime|\bcommencing|,|@)\s?:?\s*)                                       # at 1930
      (?P<hour>[01]\d|2[01])(?P<minute>00|15|30|45) (?=\s*(?:$|[,;.)]|\b(?:on|in|at)\b))
    """,
    regex.IGNORECASE | regex.VERBOSE,
)

_RANGE_END = regex.compile(r"\s*(?:[-–—]|to|until)\s*(?P<hour>\d{1,2})[.:](?P<minute>[0-5]\d)\b(?!\.\d)")
_HOURS = "one two three four five six seven eight nine ten eleven twelve".split()
_HOUR = "|".join(_HOURS)
_IN_WORDS = regex.compile(
    rf"""
    \b(?: (?P<part>half|quarter)\s+(?P<side>past|to)\s+(?P<hour>{_HOUR})\b        # half past seven
        | (?P<hour>{_HOUR})\s+o\s?['’]?\s?clock )                                 # ten o'clock
    (?: ,?\s+(?:in\s+the\s+)?                                                     # ... in the forenoon
        (?:(?P<early>forenoon|morning|a\.?\s?m\b)|(?P<late>afternoon|evening|p\.?\s?m\b)) )?
    """,
    regex.IGNORECASE | regex.VERBOSE,
)
_PARTS = {"half": 30, "quarter": 15, None: 0}
_IN_ANY_TIME = (*"0123456789", "clock", "half", "quarter", "noon", "mid", "hanner")
_AMBIGUOUS = regex.compile(r"(?!0\d:)[\d.:,]+(?:\s*o\b.*)?$")  # without "am" or "pm", and without a leading zero
_PRELIMINARY = r"""(?: briefing | pre-?\s?meet(?:ing)? | group\smeeting | site\s(?:visit|inspection) | training | door
    | refreshment | public\s(?:forum|session|participation|question(?:\stime)?) ) s?"""
_PRELIMINARY_BEFORE = regex.compile(  # "Site visits: ", but not "after the site visits at"
    rf"""(?r) (?<!\b(?:after|following|of)\s(?:\S+\s){{0,2}}) \b {_PRELIMINARY} \b
    (?! \s (?:room|suite|centre|hall) )
    (?: (?!meeting|committee|panel) [^\d.,;()] ){{0,40}}""",
    regex.IX,
)
_PRELIMINARY_AFTER = regex.compile(
    rf"""\s for \s (?:an?\s)? \d\d? (?:[.:]\d\d|\s?[ap]\.?m)        # 6.45 pm for 7 pm
    | [\s:–-]+ (?:members['’]?\s)? {_PRELIMINARY} (?=$|[.,;)])  # 6.30 pm Briefing""",
    regex.IX,
)


def is_preliminary(time: TimeText, line: str) -> bool:
    """Whether a time in a line is that of something before the meeting, such as a briefing."""
    before, printed, after = line.partition(time.raw)
    return bool(printed and (_PRELIMINARY_BEFORE.match(before) or _PRELIMINARY_AFTER.match(after)))


def may_have_time(text: str) -> bool:
    """A cheap test before `find_meeting_times`."""
    return contains_any(text.lower(), _IN_ANY_TIME)


def find_meeting_times(text: str, earliest: int = MORNING) -> list[TimeText]:
    """Find the times in a heading, in printed order: those of `find_times`, "at 7.30", "8 o'clock" and "at 1930" too.

    Args:
        text: Any text.
        earliest: The earliest plausible hour. An earlier one without "am" is taken to be after noon.
    """
    if not may_have_time(text):
        return []
    found = find_times(text)
    taken = [(time.start, time.end) for time in found] + [(date.start, date.end) for date in find_dates(text)]
    for match in _WITHOUT_SUFFIX.finditer(text):
        value = make_time(parse_int(match["hour"]), parse_int(match["minute"] or "0"))
        if value is not None and not any(match.start() < end and start < match.end() for start, end in taken):
            found.append(TimeText(value, match.group(), match.start(), match.end()))
    found = [_with_range_end(text, _in_meeting_hours(time, earliest)) for time in found]
    found.extend(_parse_words(match, earliest) for match in _IN_WORDS.finditer(text))
    return sorted(found, key=lambda time: time.start)


def _parse_words(match: regex.Match[str], earliest: int) -> TimeText:
    """Parse a time that is written in words."""
    minutes = 60 * (_HOURS.index(match["hour"].lower()) + 1)
    part = _PARTS[match["part"] and match["part"].lower()]
    minutes += part if (match["side"] or "").lower() != "to" else -part
    late = match["late"] or (not match["early"] and minutes < 60 * earliest)
    if late and minutes < 12 * 60:
        minutes += 12 * 60
    return TimeText(dt.time(minutes // 60, minutes % 60), match.group(), match.start(), match.end())


def _with_range_end(text: str, found: TimeText) -> TimeText:
    """Add the end of a range that has no "am" or "pm": "19.30 – 20.50", "7.30 pm to 8.50"."""
    match = _RANGE_END.match(text, found.end) if found.until is None else None
    until = make_time(parse_int(match["hour"]), parse_int(match["minute"])) if match else None
    if until is None:
        return found
    if until < found.time and until.hour < 12:
        until = until.replace(hour=until.hour + 12)
    return replace(found, until=until) if until > found.time else found


def _in_meeting_hours(found: TimeText, earliest: int) -> TimeText:
    if found.time.hour >= earliest or _AMBIGUOUS.match(found.raw) is None:
        return found
    return replace(found, time=found.time.replace(hour=found.time.hour + 12))
