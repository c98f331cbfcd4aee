"""Read the start and end of a councillor's term, which a list may give as a day, a month or a year."""

import calendar
import datetime as dt
from functools import lru_cache
from typing import Final, NamedTuple

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.dates import MONTHS, full_year, parse_date

_TO_ISO: Final = str.maketrans("/T", "- ")  # "2030/05/31T00:00"
_YEAR: Final = r"(?P<year>(?:19|20)\d\d)"
_MONTH_OR_YEAR: Final = regex.compile(
    rf"""(?x) {_YEAR} (?:\.0)?                                      # pandas writes "2030.0" if a column has gaps
    | {_YEAR} [-/] (?P<month>0[1-9]|1[0-2])                         # "2030-05"
    | (?P<month>0?[1-9]|1[0-2]) [-/.] {_YEAR}                       # "05/2030"
    | (?P<month>\p{{L}}+) (?: [.,]?[-\s] {_YEAR} | -(?P<year>\d\d) )  # "May 2030", which Excel saves as "May-30"
    """
)
_BETWEEN_DAYS: Final = regex.compile(r"\s(?:-|to|until)(?:\s|$)|[–—]|(?<=\b\d{4})[-/](?=\d{4}$|\p{L}|$)")
_SHORT_TERM: Final = regex.compile(r"^((19|20)\d\d)\s?[-–/]\s?(1[3-9]|[2-9]\d)$")  # "2027-31"; "2030-05" is a month


class Days(NamedTuple):
    """The first and the last day that a date may mean."""

    first: dt.date
    last: dt.date


@lru_cache(maxsize=4096)  # most terms start at a few elections
def read_days(text: str) -> Days | None:
    """The days of a date, a month or a year; None for any other text."""
    if day := parse_date(text.translate(_TO_ISO) if text[:4].isdecimal() else text):
        return Days(day, day)
    match = _MONTH_OR_YEAR.fullmatch(text)
    if match is None or (year := full_year(match["year"])) is None:
        return None
    if match["month"] is None:
        return Days(dt.date(year, 1, 1), dt.date(year, 12, 31))
    month = int(match["month"]) if match["month"].isdecimal() else MONTHS.get(match["month"].lower())
    if month is None:
        return None
    return Days(dt.date(year, month, 1), dt.date(year, month, calendar.monthrange(year, month)[1]))


def split_term(text: str) -> tuple[str, str] | None:
    """The two ends of a term such as "2027-2031" or "May 2027 to present"; None if it does not start with a date."""
    start, *ends = (part.strip() for part in _BETWEEN_DAYS.split(_SHORT_TERM.sub(r"\1-\2\3", text)))
    return (start, ends[0]) if len(ends) == 1 and read_days(start) else None
