"""Dates and times as councils write them, in English and Welsh.

Only full forms are dates: a month with a year alone is not one, and a day with a month is one only when
the year can be had from a list that ends in a full date ("2nd May, 4th July and 7th November 2017") or
from the caller. Day stands before month in figures (13/02/2025). Section numbers, sums and references are
not dates; a figure with a point ("10.30") is a time only with "am", "pm", "noon" or a word such as "at".
"""

from __future__ import annotations

import datetime
from dataclasses import dataclass, replace
from functools import lru_cache

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.text import contains_any
from agendaparse.grammar.values import look_up, make_date, make_time, parse_int

MONTHS: dict[str, int] = {
    "january": 1, "february": 2, "march": 3, "april": 4, "may": 5, "june": 6, "july": 7, "august": 8,
    "september": 9, "october": 10, "november": 11, "december": 12,
    "jan": 1, "feb": 2, "mar": 3, "apr": 4, "jun": 6, "jul": 7, "aug": 8, "sep": 9, "sept": 9, "oct": 10,
    "nov": 11, "dec": 12,
    "ionawr": 1, "chwefror": 2, "mawrth": 3, "fawrth": 3, "ebrill": 4, "mai": 5, "fai": 5, "mehefin": 6,
    "fehefin": 6, "gorffennaf": 7, "orffennaf": 7, "awst": 8, "medi": 9, "fedi": 9, "hydref": 10,
    "tachwedd": 11, "dachwedd": 11, "rhagfyr": 12, "ragfyr": 12,
}  # fmt: skip
"""Month names, shortened ones and Welsh ones with their soft mutations."""

WEEKDAYS: dict[str, int] = {
    "monday": 0, "tuesday": 1, "wednesday": 2, "thursday": 3, "friday": 4, "saturday": 5, "sunday": 6,
    "mon": 0, "tue": 1, "tues": 1, "wed": 2, "weds": 2, "thu": 3, "thur": 3, "thurs": 3, "fri": 4,
    "sat": 5, "sun": 6,
    "llun": 0, "mawrth": 1, "mercher": 2, "iau": 3, "gwener": 4, "sadwrn": 5, "sul": 6,
}  # fmt: skip
"""Weekday names; the Welsh ones follow "Dydd" or "Nos"."""

LEAP_YEAR = 2000  # has every day that a date without a year may mean
LONGEST_DATE = 30  # letters of "Wednesday 30th September 2031"
ORDINALS: tuple[str, ...] = (
    "st", "nd", "rd", "th", "af", "ail", "il", "ydd", "edd", "fed", "eg", "ed", "ain",
)  # fmt: skip
"""Endings of day numbers, English and Welsh."""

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
"""Marks after a clock time, stops and spaces left out, and whether the time is after noon."""

NUMBER_NOUNS: tuple[str, ...] = (
    "section", "sections", "paragraph", "paragraphs", "para", "paras", "clause", "article", "rule",
    "regulation", "minute", "item", "version", "table", "figure", "chapter", "policy", "appendix",
)  # fmt: skip
"""Words after which a dotted figure is a number of something and no date or time."""

CENTURY_PIVOT = 70
"""Two-figure years below this are 20xx, the others 19xx."""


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


_MONTH = rf"(?P<month>{regex.any_of(MONTHS)})(?!\p{{L}})\.?"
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
_YEAR = r"(?P<year>(?:1[89]|20|21)\d\d(?![\d\p{L}])|['’]\d\d\b|\d\d(?=\s*(?:$|[\n,;)\]]|\.(?!\d)|at\b|@)))"
_FULL_YEAR = r"(?P<year>(?:1[89]|20|21)\d\d(?![\d\p{L}]))"

_DAY_FIRST = regex.compile(
    rf"(?:{_WEEKDAY})?(?<![\d./£$€]|[\d\s],|\d{{4}}[-–])(?:\b|(?<=day|\bon)){_DAY}(?:\s+day)?(?:\s+(?:of|o))?(?:\s*[-,]?\s*){_MONTH}"
    rf"(?:\s*/\s*(?P<again>{regex.any_of(MONTHS)})\b)?"  # "12 Mehefin / June 2025"
    rf"(?:(?:\s*,\s*|\s+|-){_YEAR}|{_FULL_YEAR})?",
    regex.IGNORECASE,
)
_MONTH_FIRST = regex.compile(
    rf"(?:{_WEEKDAY})?(?<!\d\s)\b{_MONTH}\s+(?:the\s+)?{_DAY}(?![\d\p{{L}}])(?:\s*,\s*|\s+){_FULL_YEAR}"
    rf"|{_WEEKDAY}{_MONTH}\s+{_DAY}(?![\d\p{{L}}])"
    rf"|(?<!\d\s)\b{_MONTH}\s+(?:the\s+)?(?P<day>\d{{1,2}})(?:st|nd|rd|th)(?![\d\p{{L}}])",
    regex.IGNORECASE,
)
_FIGURES = regex.compile(
    rf"(?:{_WEEKDAY})?(?<![\d./£$€\-–\p{{L}}])(?:"
    r"(?P<day>\d{1,2})(?P<sep>[/.\-])(?P<month>\d{1,2})(?P=sep)(?P<year>(?:19|20|21)\d\d|\d\d)"
    r"|(?P<year>(?:19|20|21)\d\d)-(?P<month>\d\d)-(?P<day>\d\d))(?![\d\p{L}]|[./\-]\d)",
    regex.IGNORECASE,
)
_MONTH_STEMS = tuple(sorted({name[:3] for name in MONTHS}))
_FIGURE = regex.compile(r"\d")
_WORD = regex.compile(r"\p{L}{3}")
_PARTED_TWICE = regex.compile(r"\d[/.\-]\d{1,4}[/.\-]\d")
_DATED = regex.compile(r"\b(?:held|meeting)\s+(?:on\s+)?$|\bdated?\s*:?\s*$", regex.IGNORECASE)
_NUMBER_NOUN_BEFORE = regex.compile(rf"\b(?:{regex.any_of(NUMBER_NOUNS)})s?\s*$", regex.IGNORECASE)
_LIST_LINK = regex.compile(r"\s*(?:(?:,|;|&|[-–—]|\band\b|\bto\b|\bor\b|\buntil\b|\ba\b|\bi\b)\s*)+", regex.IGNORECASE)

_CLOCK = r"(?P<hour>\d{1,2})(?:[.:]\s?(?P<minute>[0-5]\d)|-(?P<minute>00|15|30|45))?"
_MERIDIEM = r"(?P<meridiem>[ap]\.\s?m\.|[ap]\.?\s?m\b|y\.\s?[bph]\.|y\.?\s?[bph]\b)"
_TIME = regex.compile(
    r"(?:(?<![\d.,/£$€\p{L}]|\d:)|(?<=\bat))(?:"  # "at7.30pm"
    rf"{_CLOCK}\s*{_MERIDIEM}"
    r"|(?:12(?:[.:]00)?\s*)?(?P<word>noon|midday|midnight|hanner\s+dydd|hanner\s+nos)\b"
    r"|(?P<hour>[01]\d|2[0-4])[.:]?(?P<minute>[0-5]\d)\s*(?:hours|hrs|hrs\.|h)\b"
    r"|(?P<hour>[01]\d|2[0-3]):(?P<minute>[0-5]\d)(?![\d:]|\.\d)"
    r"|(?<=(?:\bat|@|\bam|\bfrom|\btime:|\bo)\s*)(?P<hour>[01]?\d|2[0-3])"
    r"(?:(?<=\d\d)\.|:)(?P<minute>[0-5]\d)(?![\d:%\p{L}]|\.\d|\s*(?:%|per\b|million|billion|pence|m\b|k\b|fte|miles|km))"
    r")",
    regex.IGNORECASE,
)
_TO = r"\s*(?:-|–|—|\bto\b|\buntil\b|\btill\b|\btan\b)\s*"
_RANGE_LINK = regex.compile(_TO, regex.IGNORECASE)
_RANGE_START = regex.compile(
    rf"(?<![\d.:,/£$€])(?P<hour>\d{{1,2}})(?:[.:](?P<minute>[0-5]\d))?{_TO}$", regex.IGNORECASE
)


def find_dates(text: str, *, default_year: int | None = None) -> list[DateText]:
    """Find the dates in a text, in printed order.

    Args:
        text: Any text.
        default_year: The year for dates printed without one; without it they are left out, unless the list
            they stand in ends in a date with a year.

    Returns:
        One entry per date; impossible dates are left out.
    """
    if not _may_hold_date(text):
        return []
    return list(_dates_in(text, default_year))


def _may_hold_date(text: str) -> bool:
    """Whether a text has a figure and a word, or figures parted twice: what has neither holds no date."""
    if _FIGURE.search(text) is None:
        return False
    return _WORD.search(text) is not None or _PARTED_TWICE.search(text) is not None


@lru_cache(maxsize=512)  # several readers ask for the dates of one paragraph
def _dates_in(text: str, default_year: int | None) -> tuple[DateText, ...]:
    matches: list[regex.Match[str]] = []
    if contains_any(text.casefold(), _MONTH_STEMS):
        matches = [m for m in _DAY_FIRST.finditer(text) if _is_title(text, m) or not _a_number(text, m.start("day"))]
        matches += _DAY_IN_WORDS.finditer(text) if " of " in text or " OF " in text else ()
        matches += [m for m in _MONTH_FIRST.finditer(text) if not _overlaps(m, matches)]
    for match in _FIGURES.finditer(text):
        if _plausible_figures(match) and not _overlaps(match, matches) and not _a_number(text, match.start()):
            matches.append(match)
    matches.sort(key=lambda m: m.start())
    found: list[DateText] = []
    following: tuple[int, int] | None = None
    for match in reversed(matches):
        year, year_from = full_year(match["year"]), "printed"
        if year is None and following is not None and _LIST_LINK.fullmatch(text, match.end(), following[0]):
            year, year_from = following[1], "list"
        if year is None:
            year, year_from = default_year, "default"
        if year is None:
            following = None
            continue
        entry = _dated(match, year, year_from)
        if entry is None:
            following = None
            continue
        following = None if year_from == "default" else (match.start(), year)
        found.append(entry)
    return tuple(reversed(found))


def parse_date(text: str, *, default_year: int | None = None) -> datetime.date | None:
    """Give the first date in a text, or None."""
    found = find_dates(text, default_year=default_year)
    return found[0].date if found else None


def is_date_cut(above: str, below: str) -> bool:
    """Say whether a date begins in one text and ends in the next: "held on Monday 9th June" / "2031 in the hall"."""
    above, below = above.rstrip()[-LONGEST_DATE:], below[:LONGEST_DATE]
    return any(date.start < len(above) < date.end for date in find_dates(f"{above} {below}"))


def starts_with_date(text: str) -> bool:
    """Say whether a line begins with a date, full or without its year."""
    stripped = text.lstrip()
    match = _DAY_FIRST.match(stripped) or _MONTH_FIRST.match(stripped)
    if match is not None:
        return 1 <= (parse_int(match["day"]) or 0) <= 31
    match = _FIGURES.match(stripped)
    return match is not None and _plausible_figures(match) and _dated(match, 2000, "default") is not None


def find_times(text: str) -> list[TimeText]:
    """Find the times of day in a text, in printed order; "2.00 pm to 4.10 pm" is one entry."""
    singles: list[TimeText] = []
    for match in _TIME.finditer(text):
        if match["word"] is None and _a_number(text, match.start()):
            continue
        value = _clock(match)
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
        found.append(_widened(text, single))
    return found


def parse_time(text: str) -> datetime.time | None:
    """Give the first clock time in a text, or None."""
    return next((found.time for found in find_times(text)), None)


def _widened(text: str, single: TimeText) -> TimeText:
    """Take in the bare beginning of a range: "2.00 - 4.10 pm"."""
    start = _RANGE_START.search(text, max(0, single.start - 14), single.start)
    value = make_time(parse_int(start["hour"]), parse_int(start["minute"] or "0")) if start is not None else None
    if start is None or value is None or _a_number(text, start.start()):
        return single
    if value.hour < 12 <= single.time.hour and (later := value.replace(hour=value.hour + 12)) <= single.time:
        value = later
    return TimeText(value, text[start.start() : single.end], start.start(), single.end, until=single.time)


def _clock(match: regex.Match[str]) -> datetime.time | None:
    """Give the time a match of `_TIME` stands for."""
    if match["word"] is not None:
        return look_up(TIME_WORDS, " ".join(match["word"].split()))
    hour, minute = parse_int(match["hour"]) or 0, parse_int(match["minute"] or "0")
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
    """Give the full year for a printed one."""
    if printed is None:
        return None
    figures = parse_int(printed.lstrip("'’"))
    if figures is None or figures > 99:
        return figures
    return figures + (2000 if figures < CENTURY_PIVOT else 1900)


def _dated(match: regex.Match[str], year: int, year_from: str) -> DateText | None:
    """Make the entry for a match, or None where there is no such day."""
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
    """Give the number for "ninth" or "twenty-first"."""
    tens, _, units = words.lower().replace(" ", "-").rpartition("-")
    number = look_up(DAY_WORDS, units)
    return None if number is None else number + {"twenty": 20, "thirty": 30}.get(tens, 0)


def _plausible_figures(match: regex.Match[str]) -> bool:
    """Tell 02.12.19 from a paragraph's number: it has two figures for each, or "held on" or a weekday before it."""
    if match["sep"] == "/" or match["sep"] is None or len(match["year"]) == 4 or match["weekday"] is not None:
        return True
    return (len(match["day"]) == 2 and len(match["month"]) == 2) or _DATED.search(
        match.string[: match.start()]
    ) is not None


def _a_number(text: str, start: int) -> bool:
    """Say whether the word before a figure makes it the number of a section, a paragraph and so on."""
    return _NUMBER_NOUN_BEFORE.search(text, max(0, start - 14), start) is not None


def _is_title(text: str, match: regex.Match[str]) -> bool:
    """Whether a full date stands behind "Minutes", which it is the title of and no number."""
    return match["year"] is not None and text[: match.start("day")].rstrip().lower().endswith("minutes")


def _overlaps(match: regex.Match[str], others: list[regex.Match[str]]) -> bool:
    """Say whether a match shares characters with one found before."""
    return any(match.start() < other.end() and other.start() < match.end() for other in others)
