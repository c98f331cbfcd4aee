"""Reporting periods: quarters, months and years, as column headers and report titles name them.

A year printed as "2031/32" is a financial year, which begins in April.
"""

import calendar
import datetime as dt
import re
from collections.abc import Sequence
from functools import lru_cache
from itertools import pairwise
from typing import NamedTuple

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.dates import MONTHS, find_dates, full_year
from agendaparse.grammar.sentences import with_bracket_closed
from agendaparse.grammar.tables.period_pieces import (
    DAY,
    DAY_AND_MONTH,
    LONG_OR_SHORT_YEAR,
    MONTH,
    PART_OF_YEAR,
    TWO_YEARS,
    YEAR,
)
from agendaparse.grammar.text import fold
from agendaparse.grammar.values import look_up, make_date, parse_int

MARCH = 3  # the last month of a financial year
MAX_TIME_CHARS = 30
_NUMBER_WORDS = {
    "one": 1, "two": 2, "three": 3, "four": 4, "first": 1, "second": 2, "third": 3, "fourth": 4, "final": 4,
}  # fmt: skip

_ANY_YEARS = rf"(?:{YEAR}|'?\d\d)(?:\s*[/–-]\s*{LONG_OR_SHORT_YEAR})?"
_ONE_OR_TWO_YEARS = rf"{YEAR}(?:[/–-]{LONG_OR_SHORT_YEAR}\b)?"
# Every match of `PART_OF_YEAR` has one of these, and `re` scans for them much faster.
_PART_OF_YEAR_CUE = re.compile(r"q(?:uarter|tr|\s*\d)|chwarter|[fd][ -]?year|year[ -]end|h[12]|month ?\d|period ?\d")
_ONLY_PERIOD = regex.compile(
    rf"""(?:end\ of\ |as\ at\ |at\ |to\ |for\ )*
    (?:{PART_OF_YEAR}|{DAY_AND_MONTH}\.?|fy|ytd|year|annual|{_ANY_YEARS})
    (?:[\s,/()'–-]|to|and|of|{MONTH}|q[1-4]|quarter|qtr|{_ANY_YEARS}|{DAY})*+""",
    regex.IX,
)
_NAMED_PERIOD = regex.compile(
    rf"""\m(?P<name>
        (?:(?P<years>{TWO_YEARS})[\s,:(–-]*)?         # 2031/32 Quarter 2
        {PART_OF_YEAR}
        (?:[\s,:(–-]*(?:of\ |for\ )?{TWO_YEARS}\)?)?  # Quarter 2 (2031/32)
    )(?:\s*[,:(–-]*\s*(?P<days>                       # July to Sept
        {DAY_AND_MONTH}.{{0,12}}?\s*(?:-|–|to)\s*{DAY_AND_MONTH}\s*(?:{_ONE_OR_TWO_YEARS})?
    ))?""",
    regex.IX,
)
_DATED_PERIOD = regex.compile(
    rf"""\b(?:
          (?:(?:as\ |position\ )?at|as\ o[fn]|(?:ending|ended|end\ of|up\ to)(?:\ the\ end\ of)?)
          \ (?: {DAY_AND_MONTH},?\ {_ONE_OR_TWO_YEARS}                                       # as at 30 June 2031
              | \d\d?[/.-]\d\d?[/.-](?:20)?\d\d\b )                                          # at 30/06/31
        | {DAY_AND_MONTH}(?:\ \d{{4}})?\s*(?:-|–|to)\s*{DAY_AND_MONTH}\ {_ONE_OR_TWO_YEARS}  # April to June 2031
    )""",
    regex.IX,
)
_WHOLE_YEAR = regex.compile(r"\b(?:annual|outturn|year[ -]end|end[ -]of[ -]year)\b", regex.IGNORECASE)
_TOKEN = regex.compile(
    rf"""(?<![\p{{L}}\d])(?:
          {PART_OF_YEAR}
        | \d{{1,2}}[/.](?P<month>\d{{1,2}})[/.](?P<year>(?:20)?\d\d)\b  # 30/06/31
        | (?P<month>0?[1-9]|1[0-2])/(?P<year>20\d\d|1[4-9]|[2-9]\d)\b   # 06/31
        | (?:1[3-9]|[23]\d)/(?P<month>0[1-9]|1[0-2])\b                  # 30/06
        | (?:FY\ ?)?(?P<first>{LONG_OR_SHORT_YEAR})\s?(?:[/–-]|to(?=\ 20))\s?(?:19|20)?(?P<second>\d\d)\b  # 2031/32
        | (?:{DAY}[\ -])?(?P<month>(?-i:(?=\p{{Lu}})){MONTH})\.?        # 30 June 2031, Jun-31
          (?:[\ '’-]+(?P<year>{YEAR}|\d\d)\b(?![/%]|[–-](?:20)?\d\d\b(?!\ {MONTH})))?
        | (?P<year>{YEAR})\b                                            # 2031
    )""",
    regex.IX,
)
_QUARTER = regex.compile(
    r"""  \b (?:q|quarter|qtr|chwarter) \s* ([1-4]) \b               # "q2", "quarter 2"
        | \b ([1-4]) (?:st|nd|rd|th)? \s* (?: q\b | quarter | qtr )  # "2q", "2nd quarter"
    """,
    regex.VERBOSE,
)
_CALENDAR = regex.compile(rf"\b{MONTH}|\b{YEAR}\b|\b\d\d/\d\d\b")
_FULL_YEAR = regex.compile(rf"(?<!\d){YEAR}(?!\d)")  # "FY2024", but not "120245"
_NUMBER_OR_SCORE = regex.compile(r"(?!(?:199|20[0-5])\d$)[\d,]+|\d\d?[/–-]\d\d?|\d{1,3} \(\d+\)")
_NUMERIC_DATE = regex.compile(r"\d\d?(?:[/-](?:\d\d?|\p{L}{3})[/-](?:20)?|\.\d\d?\.20|(?<=\d\d)\.[01]\d\.)\d\d")
_SEASON_OR_WEEK = regex.compile(r"\b(?:(spring|summer|autumn|winter)|week[ -]?0?(\d\d?))\b")
_OTHER_WORDS = regex.compile(r"\b(?!(?:to|of|for)\b)\p{L}", regex.IGNORECASE)


class Period(NamedTuple):
    """A reporting period.

    Attributes:
        label: The words that name it, as printed.
        year: The calendar year in which it ends, or None if that is not printed.
        month: Its last month, 1 to 12.
        whole_year: Whether it is a year, as opposed to a part of one.
    """

    label: str
    year: int | None
    month: int
    whole_year: bool = False

    @property
    def key(self) -> tuple[int, int, bool]:
        """A sort key that is equal for two spellings of one period; the year is 0 if unknown."""
        return self.year or 0, self.month, self.whole_year


@lru_cache(maxsize=2048)
def find_period(text: str) -> Period | None:
    """The period that a header names: "Q2 2031/32 Actual", "Jun-31 RAG", "2030/31 outturn"; None if it names none."""
    tokens = [token for token in _TOKEN.finditer(text) if not token["first"] or _first_year(token) is not None]
    if not tokens:
        return None
    label = _label(text, tokens)
    financial = next(filter(None, map(_first_year, tokens)), None)
    months = [token for token in tokens if token["month"]]
    month = (look_up(MONTHS, months[-1]["month"]) or parse_int(months[-1]["month"])) if months else None
    if month is not None and month <= 12 and months[-1]["year"]:
        return Period(label, full_year(months[-1]["year"]), month)
    month = next(filter(None, map(_last_month, tokens)), month if month and month <= 12 else None)
    if month is not None:
        return Period(label, financial + 1 if financial and month <= MARCH else financial, month)
    if financial is not None:
        return Period(label, financial + 1, MARCH, whole_year=True)
    year = full_year(tokens[-1]["year"])
    return Period(label, year, 12, whole_year=True) if year else None


def _first_year(token: regex.Match[str]) -> int | None:
    """The year in which a financial year begins; None for "2030-35" and for other tokens."""
    first = full_year(token["first"])
    return first if first is not None and (first + 1) % 100 == parse_int(token["second"]) else None


def _last_month(token: regex.Match[str]) -> int | None:
    """The calendar month in which a quarter, half or numbered month of the financial year ends."""
    if token["quarter"]:
        elapsed = 3 * (parse_int(token["quarter"]) or look_up(_NUMBER_WORDS, token["quarter"]) or 0)
    elif token["half"] is not None:
        elapsed = 12 if token["half"] == "2" else 6
    else:
        elapsed = 12 if token["end"] else parse_int(token["count"]) or 0
    return (elapsed + MARCH - 1) % 12 + 1 if elapsed else None


def _label(text: str, tokens: list[regex.Match[str]]) -> str:
    """The tokens with the punctuation between them, but without other words: "2031/32 Target Q2" is "2031/32 Q2"."""
    label = tokens[0].group()
    for before, token in pairwise(tokens):
        between = text[before.end() : token.start()]
        label += (" " if _OTHER_WORDS.search(between) else between) + token.group()
    return with_bracket_closed(label)


def counts_down(periods: Sequence[Period]) -> bool:
    """Whether periods without a year are listed latest first: "Q3, Q2, Q1"."""
    return all(0 < (later.month - earlier.month) % 12 < 6 for later, earlier in pairwise(periods))


def is_period(text: str) -> bool:
    """Whether a text names a quarter, a half-year or a range of dates."""
    words = fold(text)
    return bool(_QUARTER.search(words)) or len(_CALENDAR.findall(words)) >= 2 or is_only_period(words)


@lru_cache(maxsize=4096)  # every rule for tables asks this of the same cells
def is_only_period(text: str) -> bool:
    """Whether a text is the name of a period and nothing else: "Q3", "Apr-24", "End of June 2031"."""
    return _ONLY_PERIOD.fullmatch(fold(text)) is not None


def is_time(text: str) -> bool:
    """Whether a cell has only a year, a period or a date. "12/20" may be a score."""
    if len(text) > MAX_TIME_CHARS or _NUMBER_OR_SCORE.fullmatch(text):
        return False
    return is_only_period(text) or _NUMERIC_DATE.fullmatch(text) is not None


def quarter_of(text: str) -> int | None:
    """The number of the quarter a text names, 1 to 4, or None."""
    match = _QUARTER.search(fold(text))
    return parse_int(match[1] or match[2]) if match else None


def seasons_and_weeks_in(text: str) -> list[str]:
    """The seasons and numbered weeks that a text names: "spring" for "Spring 2031", "week 7" for "Week 07"."""
    return [season or f"week {week}" for season, week in _SEASON_OR_WEEK.findall(text.casefold())]


def year_of(text: str) -> int | None:
    """The first four-digit year in a text, or None."""
    match = _FULL_YEAR.search(text)
    return parse_int(match[0]) if match else None


def periods_in(text: str) -> list[str]:
    """The parts of a year that a text names, with their dates after a comma: "Quarter 2, July - Sept 2031"."""
    if _PART_OF_YEAR_CUE.search(text.lower()) is None:
        return []
    return list(map(_named_period, _NAMED_PERIOD.finditer(text)))


def _named_period(match: regex.Match[str]) -> str:
    name = match["name"]
    if match["years"] and not financial_years_in(match["years"]):  # the years of a plan: "2028-2032: Quarter 2"
        name = name.removeprefix(match["years"])
    return ", ".join(_balanced(part.strip(" ,(:–-")) for part in (name, match["days"]) if part)


def financial_years_in(text: str) -> list[str]:
    """The financial years that a text names, as printed."""
    return [token.group() for token in _TOKEN.finditer(text) if _first_year(token)]


def _balanced(text: str) -> str:
    """Close a bracket that the match left open, or drop one that it did not open."""
    return with_bracket_closed(text) if "(" in text else text.rstrip(")")


def dated_period_in(title: str) -> str | None:
    """The period that a title gives by dates ("as at 30 June 2031") or as a completed year ("Outturn 2031/32")."""
    if match := _DATED_PERIOD.search(title):
        return match.group()
    period = find_period(title) if _WHOLE_YEAR.search(title) else None
    return period.label if period is not None and period.whole_year else None


def month_or_year_in(title: str, *, years: bool) -> str | None:
    """The only month ("June 2031") that a title names or, with `years`, financial year. A day dates the paper."""
    tokens = list(_TOKEN.finditer(title))
    months = [token for token in tokens if token["month"] and year_of(token.group()) and token.group()[0].isalpha()]
    found = months or [token for token in tokens if years and _first_year(token)]
    return found[0].group() if len(found) == 1 else None


def last_day(period: str, *, reported: dt.date | None = None) -> dt.date | None:
    """The last day of a period, or None if its year is unknown.

    Args:
        period: A period as printed: "Quarter 3, 2031/32", "1 July 2031 - 30 Sept 2031", "Year End 2031/32".
        reported: The date of the report. A period without a year is then the last one to end by that month.
    """
    if dates := find_dates(period):
        return max(found.date for found in dates)
    found = find_period(period)
    if found is None:
        return None
    year = found.year
    if year is None and reported is not None:
        year = reported.year - 1 if found.month > reported.month else reported.year
    return month_end(year, found.month)


def month_end(year: int | None, month: int | None) -> dt.date | None:
    """The last day of a month, or None if the year or the month is unknown."""
    return make_date(year, month, calendar.monthrange(year, month)[1]) if year and month else None
