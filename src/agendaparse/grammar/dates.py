"""Dates and times as councils write them, in English and Welsh.

A date needs a day, a month and a year. The year may come from the end of its list ("2nd May and 7th November 2017") or
from the caller. Numeric dates have the day first, unless only the other order fits their weekday. Section numbers, sums
and references are not dates, and "10.30" is a time only with "am", "pm", "noon" or a word such as "at".
"""

import datetime
import re
from collections.abc import Iterable, Iterator
from dataclasses import dataclass, replace
from functools import lru_cache

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.text import contains_any
from agendaparse.grammar.values import look_up, lower_case, make_date, make_time, parse_int

MONTHS: dict[str, int] = {
    "january": 1, "february": 2, "march": 3, "april": 4, "may": 5, "june": 6, "july": 7, "august": 8,
    "september": 9, "october": 10, "november": 11, "december": 12,
    "jan": 1, "feb": 2, "mar": 3, "apr": 4, "jun": 6, "jul": 7, "aug": 8, "sep": 9, "sept": 9, "oct": 10,
    "nov": 11, "dec": 12,
    "ionawr": 1, "chwefror": 2, "mawrth": 3, "fawrth": 3, "ebrill": 4, "mai": 5, "fai": 5, "mehefin": 6,
    "fehefin": 6, "gorffennaf": 7, "orffennaf": 7, "awst": 8, "medi": 9, "fedi": 9, "hydref": 10,
    "tachwedd": 11, "dachwedd": 11, "rhagfyr": 12, "ragfyr": 12,
}  # fmt: skip
"""Month names: English, abbreviated, and Welsh with their soft mutations."""

FULL_MONTHS = tuple(map(str.title, MONTHS))[:12]
"""The English names, for a word without a day or year beside it: "Jan" and "Mai" are also people."""

MONTH = rf"(?:{regex.any_of(MONTHS)})(?!\p{{L}})"
"""A pattern for any of `MONTHS`, in lower case."""

CAPITALISED_MONTH = rf"{regex.any_title_case(MONTHS)}(?!\p{{L}})"
"""The same with a capital, for running text, in which "may" and "march" are verbs."""

WEEKDAYS: dict[str, int] = {
    "monday": 0, "tuesday": 1, "wednesday": 2, "thursday": 3, "friday": 4, "saturday": 5, "sunday": 6,
    "mon": 0, "tue": 1, "tues": 1, "wed": 2, "weds": 2, "thu": 3, "thur": 3, "thurs": 3, "fri": 4,
    "sat": 5, "sun": 6,
    "llun": 0, "mawrth": 1, "mercher": 2, "iau": 3, "gwener": 4, "sadwrn": 5, "sul": 6,
}  # fmt: skip
"""Weekday names; the Welsh ones follow "Dydd" or "Nos"."""

LEAP_YEAR = 2000  # any day and month is valid in it
MAX_DATE_CHARS = 30  # characters in "Wednesday 30th September 2031"
WINDOW_CHARS = 60  # on each side of a month or a number, within which the rest of its date must lie
LOOK_BACK_CHARS = 14  # searched for the word or time before a number
ORDINALS: tuple[str, ...] = (
    "st", "nd", "rd", "th", "af", "ail", "il", "ydd", "edd", "fed", "eg", "ed", "ain",
)  # fmt: skip
"""Ordinal suffixes, English and Welsh."""

DAY_WORDS: dict[str, int] = {
    word: number
    for number, word in enumerate(
        """first second third fourth fifth sixth seventh eighth ninth tenth eleventh twelfth thirteenth fourteenth
        fifteenth sixteenth seventeenth eighteenth nineteenth twentieth""".split(),
        1,
    )
} | {"thirtieth": 30}
"""Days of the month in words. "Twenty" or "thirty" may come before the first nine."""

TIME_WORDS: dict[str, datetime.time] = {
    "noon": datetime.time(12, 0),
    "midday": datetime.time(12, 0),
    "hanner dydd": datetime.time(12, 0),
    "midnight": datetime.time(0, 0),
    "hanner nos": datetime.time(0, 0),
}
"""Words that are a time of day."""

MERIDIEMS: dict[str, bool] = {"am": False, "pm": True, "yb": False, "yp": True, "yh": True}
"""The suffixes of a time, without stops or spaces, and whether each means after noon."""

NUMBER_NOUNS: tuple[str, ...] = (
    "section", "sections", "paragraph", "paragraphs", "para", "paras", "clause", "article", "rule",
    "regulation", "minute", "item", "version", "table", "figure", "chapter", "policy", "appendix",
)  # fmt: skip
"""Words after which digits are the number of something, not a date or a time."""

CENTURY_PIVOT = 70
"""Two-digit years below this are 20xx, the others 19xx."""


@dataclass(frozen=True, slots=True)
class DateText:
    """A date found in text.

    Attributes:
        date: The date.
        raw: The text as printed, weekday included.
        start: Where `raw` begins.
        end: Where it ends.
        weekday: The weekday printed with it, or None.
        weekday_mismatch: The printed weekday is not the date's.
        year_from: "printed", "list" (taken from a later date in the same list) or "default".
    """

    date: datetime.date
    raw: str
    start: int
    end: int
    weekday: str | None = None
    weekday_mismatch: bool = False
    year_from: str = "printed"


@dataclass(frozen=True, slots=True)
class TimeText:
    """A time, or a range of times.

    Attributes:
        time: The time.
        until: The end of a range, or None.
        raw: The text as printed.
        start: Where `raw` begins.
        end: Where it ends.
    """

    time: datetime.time
    raw: str
    start: int
    end: int
    until: datetime.time | None = None


_MONTH = rf"(?P<month>{MONTH})\.?"
_WEEKDAY = (
    rf"(?:\b(?:dydd|ddydd|nos)\s+)?\b(?P<weekday>{regex.any_of(WEEKDAYS)})(?!\p{{L}})\.?,?\s*"
    r"(?:(?:morning|afternoon|evening|night)\s+)?(?:the\s+)?"
)
_DAY = rf"(?P<day>\d{{1,2}})(?:\s?(?:{regex.any_of(ORDINALS)})(?:\s?\.(?=\s?\p{{L}}))?)?"
_DAY_IN_WORDS = regex.compile(  # "Tuesday the ninth of March 2027", "twenty-first day of May 2027"
    rf"(?:{_WEEKDAY})?\b(?P<day>(?:(?:twenty|thirty)[ -])?(?:{regex.any_of(DAY_WORDS)}))\s+(?:day\s+)?of\s+{_MONTH}"
    r"(?:,?\s+(?P<year>(?:19|20)\d\d)\b)?",
    regex.IGNORECASE,
)
_FULL_YEAR = r"(?P<year>(?:1[89]|20|21)\d\d(?![\d\p{L}]))"
_SHORT_YEAR = r"(?P<year>['’]\d\d\b|\d\d(?=\s*(?:$|[\n,;)\]]|\.(?!\d)|at\b|@)))"
_DAY_FIRST = regex.compile(
    rf"""
    (?:{_WEEKDAY})?
    (?<! [\d./£$€] | [\d\s], | \d{{4}}[-–] ) (?: \b | (?<=day|\bon) )        # not the end of another number
    {_DAY} (?:\s+day)? (?:\s+(?:of|o))? \s*[-,]?\s* {_MONTH}                 # "9th day of June", "9-Jun"
    (?: \s*/\s* (?P<again>{regex.any_of(MONTHS)}) \b )?                      # "12 Mehefin / June 2025"
    (?: (?:\s*,\s*|\s+|-) (?:{_FULL_YEAR}|{_SHORT_YEAR}) | {_FULL_YEAR} )?   # " 2031", " '31", "2031"
    """,
    regex.IGNORECASE | regex.VERBOSE,
)
_MONTH_FIRST = regex.compile(
    rf"""
      (?:{_WEEKDAY})? (?<!\d\s) \b {_MONTH} \s+ (?:the\s+)? {_DAY} (?![\d\p{{L}}])
      (?:\s*,\s*|\s+) {_FULL_YEAR}                                           # "June 9, 2031"
    | {_WEEKDAY} {_MONTH} \s+ {_DAY} (?![\d\p{{L}}])                         # "Monday June 9"
    | (?<!\d\s) \b {_MONTH} \s+ (?:the\s+)? (?P<day>\d{{1,2}}) (?:st|nd|rd|th) (?![\d\p{{L}}])     # "June the 9th"
    """,
    regex.IGNORECASE | regex.VERBOSE,
)
_NUMERIC_DATE = regex.compile(
    rf"""
    (?:{_WEEKDAY})? (?<![\d./£$€\-–\p{{L}}])
    (?: (?P<day>\d{{1,2}}) (?P<sep>[/.\-]) (?P<month>\d{{1,2}}) (?P=sep) (?P<year>(?:19|20|21)\d\d|\d\d)   # 9/6/31
      | (?P<year>(?:19|20|21)\d\d) - (?P<month>\d\d) - (?P<day>\d\d)                                       # 2031-06-09
    ) (?! [\d\p{{L}}] | [./\-]\d )
    """,
    regex.IGNORECASE | regex.VERBOSE,
)
# Cheap tests that find where the patterns above can match. `re` scans for literals faster than `regex` does.
_MONTH_NAME = re.compile(rf"(?:{'|'.join(MONTHS)})(?![a-z])")
_DAY_AFTER_MONTH = re.compile(r"\.?\s+(?:the\s+)?\d\d?(?!\d)")
_DIGIT = re.compile(r"\d")
_THREE_NUMBERS = re.compile(r"\d[/.\-]\d\d?[/.\-]\d")
_INTRODUCES_DATE = regex.compile(r"\b(?:held|meeting)\s+(?:on\s+)?$|\bdated?\s*:?\s*$", regex.IGNORECASE)
_NUMBER_NOUN_BEFORE = regex.compile(rf"\b(?:{regex.any_of(NUMBER_NOUNS)})s?\s*$", regex.IGNORECASE)
_LIST_LINK = regex.compile(r"\s*(?:(?:,|;|&|[-–—]|\band\b|\bto\b|\bor\b|\buntil\b|\ba\b|\bi\b)\s*)+", regex.IGNORECASE)

_TIME = regex.compile(
    r"""
    (?: (?<![\d.,/£$€\p{L}]|\d:) | (?<=\b(?:at\.?|closed)) )                               # also "at7.30pm"
    (?: (?P<hour>\d{1,2}) (?: [.:]\s?(?P<minute>[0-5]\d) | -(?P<minute>00|15|30|45) )? \s*
        (?P<meridiem> [ap]\.\s?m\. | [ap]\.?\s?m\b | y\.\s?[bph]\. | y\.?\s?[bph]\b )      # "7.30 pm", "7 y.h."
      | (?:12(?:[.:]00)?\s*)? (?P<word>noon|midday|midnight|hanner\s+dydd|hanner\s+nos) \b     # "12 noon"
      | (?P<hour>[01]\d|2[0-4]) [.:]? (?P<minute>[0-5]\d) \s* (?:hours|hrs|hrs\.|h) \b     # "1930 hrs"
      | (?P<hour>[01]\d|2[0-3]) : (?P<minute>[0-5]\d) (?![\d:]|\.\d)                       # "19:30"
      | (?<=(?:\bat|@|\bam|\bfrom|\btime:|\bo)\s*)
        (?P<hour>[01]?\d|2[0-3]) (?:(?<=\d\d)\.|:) (?P<minute>[0-5]\d)                     # "at 10.30"
        (?! [\d:%\p{L}] | \.\d | \s*(?:%|per\b|million|billion|pence|m\b|k\b|fte|miles|km) )
    )""",
    regex.IGNORECASE | regex.VERBOSE,
)
_TIME_WORDS = ("noon", "mid", "hanner")  # one is in every time that has no digit
_TO = r"\s*(?:-|–|—|\bto\b|\buntil\b|\btill\b|\btan\b)\s*"
_RANGE_LINK = regex.compile(_TO, regex.IGNORECASE)
_RANGE_START = regex.compile(
    rf"(?<![\d.:,/£$€])(?P<hour>\d{{1,2}})(?:[.:](?P<minute>[0-5]\d))?{_TO}$", regex.IGNORECASE
)


def find_dates(text: str, *, default_year: int | None = None) -> list[DateText]:
    """Find the dates in a text, in printed order.

    Args:
        text: Any text.
        default_year: The year for dates printed without one; without it they are left out, unless their list
            ends with a date with a year.

    Returns:
        One entry per date; impossible dates are left out.
    """
    return list(_dates_in(text, default_year)) if _DIGIT.search(text) else []


@lru_cache(maxsize=2048)  # several stages search the same paragraph
def _dates_in(text: str, default_year: int | None) -> tuple[DateText, ...]:
    found: list[DateText] = []
    following: DateText | None = None  # the next date, if its year can apply to this one
    for match in reversed(_date_matches(text)):
        year = full_year(match["year"])
        year_from = "printed"
        if year is None and following is not None and _LIST_LINK.fullmatch(text, match.end(), following.start):
            year = following.date.year
            year_from = "list"
        if year is None:
            year = default_year
            year_from = "default"
        date = None if year is None else _build_date(match, year, year_from)
        following = None if year_from == "default" else date
        if date is not None:
            found.append(date)
    return tuple(reversed(found))


def _date_matches(text: str) -> list[regex.Match[str]]:
    """The matches of all date patterns, in printed order. An earlier pattern wins where two overlap."""
    lower = text.lower() if text.isascii() else lower_case(text)
    months = list(_MONTH_NAME.finditer(lower))
    matches = [
        match for match in _find_near(_DAY_FIRST, text, months) if _is_title(match) or not _is_numbering(match, "day")
    ]
    matches += _find_near(_DAY_IN_WORDS, text, [month for month in months if lower.endswith(" of ", 0, month.start())])
    before_days = [month for month in months if _DAY_AFTER_MONTH.match(lower, month.end())]
    matches += [match for match in _find_near(_MONTH_FIRST, text, before_days) if not _overlaps(match, matches)]
    for match in _find_near(_NUMERIC_DATE, text, _THREE_NUMBERS.finditer(text)):
        if _is_numeric_date(match) and not _overlaps(match, matches) and not _is_numbering(match):
            matches.append(match)
    return sorted(matches, key=lambda match: match.start())


def _find_near(pattern: regex.Pattern[str], text: str, anchors: Iterable[re.Match[str]]) -> Iterator[regex.Match[str]]:
    """Search only the parts of a text around some anchors."""
    windows: list[list[int]] = []
    for anchor in anchors:
        if windows and anchor.start() - WINDOW_CHARS <= windows[-1][1]:
            windows[-1][1] = anchor.end() + WINDOW_CHARS
        else:
            windows.append([max(0, anchor.start() - WINDOW_CHARS), anchor.end() + WINDOW_CHARS])
    for start, end in windows:
        yield from pattern.finditer(text, start, end)


def parse_date(text: str, *, default_year: int | None = None) -> datetime.date | None:
    """Return the first date in a text, or None."""
    found = find_dates(text, default_year=default_year)
    return found[0].date if found else None


def is_date_split(above: str, below: str) -> bool:
    """Whether a date starts in one text and ends in the next: "held on Monday 9th June" / "2031 in the hall"."""
    above, below = above.rstrip()[-MAX_DATE_CHARS:], below[:MAX_DATE_CHARS]
    return any(date.start < len(above) < date.end for date in find_dates(f"{above} {below}"))


@lru_cache(maxsize=2048)
def starts_with_date(text: str) -> bool:
    """Whether a line starts with a date, with or without its year."""
    stripped = text.lstrip()
    match = _DAY_FIRST.match(stripped) or _MONTH_FIRST.match(stripped)
    if match is not None:
        return 1 <= (parse_int(match["day"]) or 0) <= 31
    match = _NUMERIC_DATE.match(stripped)
    return match is not None and _is_numeric_date(match) and _build_date(match, LEAP_YEAR, "default") is not None


def find_times(text: str) -> list[TimeText]:
    """Find the times of day in a text, in printed order; "2.00 pm to 4.10 pm" is one entry."""
    if not _DIGIT.search(text) and not contains_any(text.casefold(), _TIME_WORDS):
        return []
    singles: list[TimeText] = []
    for match in _TIME.finditer(text):
        if match["word"] is None and _is_numbering(match):
            continue
        value = _build_time(match)
        if value is not None:
            raw = match.group().rstrip()
            singles.append(TimeText(value, raw, match.start(), match.start() + len(raw)))
    found: list[TimeText] = []
    for single in singles:
        if found and found[-1].until is None:
            link = _RANGE_LINK.fullmatch(text, found[-1].end, single.start)
            if link is not None:
                before = found.pop()
                raw = text[before.start : single.end]
                found.append(replace(before, until=single.time, raw=raw, end=single.end))
                continue
        found.append(_with_range_start(text, single))
    return found


def parse_time(text: str) -> datetime.time | None:
    """Return the first time of day in a text, or None."""
    return next((found.time for found in find_times(text)), None)


def _with_range_start(text: str, single: TimeText) -> TimeText:
    """Extend a time to the start of its range if that has no "am" or "pm": "2.00 - 4.10 pm"."""
    start = _RANGE_START.search(text, max(0, single.start - LOOK_BACK_CHARS), single.start)
    value = make_time(parse_int(start["hour"]), parse_int(start["minute"] or "0")) if start is not None else None
    if start is None or value is None or _is_numbering(start):
        return single
    if value.hour < 12 <= single.time.hour and (later := value.replace(hour=value.hour + 12)) <= single.time:
        value = later
    return TimeText(value, text[start.start() : single.end], start.start(), single.end, until=single.time)


def _build_time(match: regex.Match[str]) -> datetime.time | None:
    """Convert a match of `_TIME`; None if there is no such time."""
    if match["word"] is not None:
        return look_up(TIME_WORDS, " ".join(match["word"].split()))
    hour = parse_int(match["hour"]) or 0
    minute = parse_int(match["minute"] or "0")
    if match["meridiem"] is not None:
        after_noon = look_up(MERIDIEMS, "".join(c for c in match["meridiem"] if c.isalpha()))
        if hour > 23 or (hour == 0 and after_noon):
            return None
        if hour <= 12:
            hour = hour % 12 + (12 if after_noon else 0)
        elif not after_noon:
            return None
    if hour == 24 and minute == 0:
        hour = 0
    return make_time(hour, minute)


def full_year(printed: str | None) -> int | None:
    """Convert a printed year of two or four digits."""
    if printed is None:
        return None
    number = parse_int(printed.lstrip("'’"))
    if number is None or number > 99:
        return number
    return number + (2000 if number < CENTURY_PIVOT else 1900)


def _build_date(match: regex.Match[str], year: int, year_from: str) -> DateText | None:
    """Convert a match of a date pattern; None if there is no such date."""
    month = match["month"]
    number = parse_int(month) or look_up(MONTHS, month)
    again = match.groupdict().get("again")
    if again is not None and look_up(MONTHS, again) != number:
        return None
    if match["year"] is not None:
        year = full_year(match["year"]) or year
    date = make_date(year, number, parse_int(match["day"]) or _day_in_words(match["day"]))
    if date is None:
        return None
    weekday = match["weekday"]
    if weekday is not None and match.groupdict().get("sep"):  # only its weekday can show that the month is first
        readings = filter(None, (date, make_date(year, date.day, date.month)))
        date = next((each for each in readings if each.weekday() == look_up(WEEKDAYS, weekday)), date)
    return DateText(
        date=date,
        raw=match.group(),
        start=match.start(),
        end=match.end(),
        weekday=weekday,
        weekday_mismatch=weekday is not None and look_up(WEEKDAYS, weekday) != date.weekday(),
        year_from=year_from,
    )


def _day_in_words(words: str) -> int | None:
    """Convert "ninth" or "twenty-first" to a number."""
    tens, _, units = words.lower().replace(" ", "-").rpartition("-")
    number = look_up(DAY_WORDS, units)
    return None if number is None else number + {"twenty": 20, "thirty": 30}.get(tens, 0)


def _is_numeric_date(match: regex.Match[str]) -> bool:
    """Whether 2.1.19 is a date, not a paragraph number: it has two digits in each part, or words introduce it."""
    if match["sep"] in ("/", None) or len(match["year"]) == 4 or match["weekday"] is not None:
        return True
    is_padded = len(match["day"]) == len(match["month"]) == 2
    return is_padded or _INTRODUCES_DATE.search(match.string, 0, match.start()) is not None


def _is_numbering(match: regex.Match[str], group: str | int = 0) -> bool:
    """Whether a word such as "paragraph" directly precedes the digits of a match."""
    start = match.start(group)
    return _NUMBER_NOUN_BEFORE.search(match.string, max(0, start - LOOK_BACK_CHARS), start) is not None


def _is_title(match: regex.Match[str]) -> bool:
    """Whether a full date follows "Minutes", where it is a title and not the number of a minute."""
    return match["year"] is not None and match.string[: match.start("day")].rstrip().lower().endswith("minutes")


def _overlaps(match: regex.Match[str], others: list[regex.Match[str]]) -> bool:
    """Whether a match shares characters with any of the others."""
    return any(match.start() < other.end() and other.start() < match.end() for other in others)
