"""The last day of a printed deadline or reporting period.

`periods.last_day` finds a period among any other words. Here the whole text must be understood, apart from a note after
it, because "from May 2031" and "Spring 2031" also contain a date, but do not end on it.
"""

import datetime as dt

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.dates import FULL_MONTHS, MONTHS, WEEKDAYS, full_year, parse_date
from agendaparse.grammar.tables.period_pieces import DAY, DAY_AND_MONTH, MONTH, PART_OF_YEAR, TWO_YEARS, YEAR
from agendaparse.grammar.tables.periods import last_day, month_end
from agendaparse.grammar.text import fold
from agendaparse.grammar.values import parse_int

MAX_CHARS = 160
_REST_OF_WEEK = dt.timedelta(days=6)

_CUT_MONTHS = {name[:length]: name for name in map(str.lower, FULL_MONTHS) for length in range(4, len(name))}
"""The English names that are cut short anywhere: "Febr"."""
_WORD = regex.compile(r"(?P<letters>[a-z]+)\.?(?=(?P<digit>\d)?)")
_TO = r"\ ?(?:-|to|until|through)\ ?(?:(?:the\ )?end\ (?:of\ )?)?"
_DATE = rf"""(?:
      {DAY} (?:\ of)? [\ -]? {MONTH} [\ -]? (?:{YEAR}|'?\d\d)  # 4th June 2031, 04-Jun-31
    | {MONTH} \ {DAY} \ {YEAR}                                 # June 4 2031
    | \d\d?[/.-]\d\d?[/.-](?:{YEAR}|\d\d) | {YEAR}-\d\d-\d\d   # 4/6/31, 2031-06-04
)"""
_START = rf"(?:{_DATE}|{DAY_AND_MONTH}(?:[\ -](?:{YEAR}|\d\d))?|{DAY})"
_MONTH_RANGE = rf"{DAY_AND_MONTH}{_TO}{DAY_AND_MONTH}"
_LEAD_IN = rf"""(?:(?:
      by | due | on | in | during | for | as | at | of | the | up | to | until | and\ including | no\ later\ than
    | end(?:ed|ing)? | (?:be\ )?complet(?:ed?|ion) | target | deadline | date | position | on-?going\ (?:to|until)
    | week\ end(?:ed|ing) | w/e | ytd(?=\ {MONTH})
    | (?:\d\d?\ |three\ |six\ |nine\ |twelve\ )months\ (?:to|end(?:ed|ing))
    | (?:financial\ )?(?:year|quarter|month|period)(?!\ end\ \d{{4}}$|\ \d\d?\b) | {regex.any_of(WEEKDAYS)}
)[\ -]){{0,8}}"""

_CALENDAR_DATE = regex.compile(
    rf"""{_LEAD_IN}
    (?: (?:{PART_OF_YEAR}|{TWO_YEARS}) [\ -]{{1,3}} {_LEAD_IN} ){{0,2}}  # "Quarter 2", which the dates explain
    (?: (?:from\ )? {_START}{_TO} | between\ {_START}\ and\  | {MONTH}\ ?/\ ? )??  # the start of a range
    (?: (?P<date>{_DATE})
      | (?P<month>{MONTH}) [\ /-]{{0,3}} (?P<year>{YEAR})                # June 2031
      | (?P<month>{MONTH}) (?:[/-]|\ ?') (?P<year>\d\d)                  # Jun-31; "June 21" may be a day
      | (?P<month>0?[1-9]|1[0-2]) / (?P<year>{YEAR})                     # 06/2031
    )""",
    regex.VERBOSE,
)
_WEEK = regex.compile(
    rf"(?:w/?c|w/b|week\ (?:commencing|beginning|starting|of))\ {_LEAD_IN}(?P<date>{_DATE})", regex.VERBOSE
)
_PART = rf"(?:{PART_OF_YEAR}(?:{_TO}|\ ?/\ ?|\ and\ (?=year)))?(?P<part>{PART_OF_YEAR}|{_MONTH_RANGE})"
_FINANCIAL_PERIOD = regex.compile(
    rf"""{_LEAD_IN}
    (?: {_PART} (?:\ {_MONTH_RANGE})? [\ -]{{1,3}} {_LEAD_IN} (?P<years>{TWO_YEARS})  # Q3 of 2031/32
      | (?P<years>{TWO_YEARS}) [\ -]{{1,3}} {_PART}                                   # 2031/32 Q2-Q3
      | (?: {TWO_YEARS}{_TO} )? (?P<years>{TWO_YEARS})                                # 2030/31 to 2031/32
    ) (?: \ (?:financial\ year|fy|out-?turn) )? (?(part) (?: [\ -]{{1,3}} {_MONTH_RANGE} )? )""",
    regex.VERBOSE,
)
_UNCERTAIN_YEARS = regex.compile(  # two calendar years, or a day and a month
    rf"{YEAR}\ ?(?:-|to)\ ?{YEAR} | (?:0\d|1[01])[/-]\d\d", regex.VERBOSE
)
_CALENDAR_YEAR = regex.compile(rf"{_LEAD_IN}(?:calendar\ year\ )?(?P<year>{YEAR})", regex.VERBOSE)
_NUMBER = regex.compile(r"\d+")
_PUNCTUATION = regex.compile(r"[\s,:()*]+")
_NOTE = regex.compile(rf"\([^()]*\)|(?: -|\.) (?!{MONTH})[^\d()]+$")
_CHANGES_MEANING = regex.compile(
    rf"""\b(?: onwards? | start\w* | commenc\w+ | present | (?<=-\ )(?:on-?going|date|tbc)$     # the date is a start
            | spring | summer | autumn | winter | academic | municipal
            | ^(?:{YEAR}|{TWO_YEARS})\ \(.*\b(?:{PART_OF_YEAR}|{MONTH}|to\ date|ytd)           # only part of the year
            | (?: now | revised | extended | moved | delayed | deferred | slipped | postponed | rescheduled
                | new\ (?:date|target|deadline) ) (?!\ from)(?=.*\d)                           # it has been replaced
    )\b""",
    regex.VERBOSE,
)


def read_end_date(printed: str | None) -> dt.date | None:
    """The last day of the day, week, month, financial quarter, year or range that a text names.

    "March 2031" ends on the 31st, and "Q3 2031-32" on 31 December 2031. The result is None for whatever is ambiguous:
    a season, a start, several dates, a date without a year, or "Q3 2031", whose year may begin in January or April.
    """
    if not printed or len(printed) > MAX_CHARS:
        return None
    text = _WORD.sub(_with_plain_month, fold(printed))
    if end := _end_of(text):
        return end
    return None if _CHANGES_MEANING.search(text) else _end_of(_NOTE.sub(" ", text))


def _with_plain_month(word: regex.Match[str]) -> str:
    """Write a month as the patterns expect it: whole, without a stop, and apart from its year. Keep other words."""
    name = _CUT_MONTHS.get(word["letters"], word["letters"])
    if name not in MONTHS:
        return word[0]
    return f"{name} " if word["digit"] else name


def _end_of(text: str) -> dt.date | None:
    text = _PUNCTUATION.sub(" ", text).strip(" .")
    if match := _CALENDAR_DATE.fullmatch(text):
        if match["date"]:
            return _date(match["date"])
        month = parse_int(match["month"]) or MONTHS.get(match["month"])
        return month_end(full_year(match["year"]), month)
    if match := _WEEK.fullmatch(text):
        first_day = _date(match["date"])
        return first_day + _REST_OF_WEEK if first_day else None
    if match := _FINANCIAL_PERIOD.fullmatch(text):
        is_certain = match["part"] or "financial" in text or not _UNCERTAIN_YEARS.fullmatch(match["years"])
        return _end_in_financial_year(match["years"], match["part"] or "") if is_certain else None
    if match := _CALENDAR_YEAR.fullmatch(text):
        return None if "financial" in text else month_end(parse_int(match["year"]), 12)
    return None


def _date(text: str) -> dt.date | None:
    return parse_date(f"dated {text}")  # without that word, "4.6.31" is taken for the number of a paragraph


def _end_in_financial_year(years: str, part: str) -> dt.date | None:
    """The last day of a financial year or of a part of it; None if the years are not consecutive."""
    first, second = map(full_year, _NUMBER.findall(years))
    if first is None or second != first + 1:
        return None
    return last_day(f"{first}/{second} {part.upper()}")
