"""The dates of planned meetings, which work programmes often print without a year."""

import datetime
from collections.abc import Iterator, Mapping, Sequence
from functools import lru_cache
from itertools import pairwise
from typing import NamedTuple

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.dates import LEAP_YEAR, MONTH, WEEKDAYS, find_dates
from agendaparse.grammar.meetings.nouns import COMMITTEE_OR_CABINET
from agendaparse.grammar.tables.periods import Period, find_period
from agendaparse.grammar.tables.plan_columns import is_meeting_date, is_month, single_date
from agendaparse.grammar.text import folded_words
from agendaparse.grammar.values import look_up, make_date, parse_int

_ASIDE = regex.compile(
    r"""(?<=\d.{0,80}) [\s,;(–-]{1,6} (?:
          (?:(?:reports?|papers?|agenda|final|draft)\ ){0,2}
          (?:deadline|due|publi\w+|de?i?spatch\w*)\b                # 12 June (papers due 28 May)
        | (?:was|previously|moved\ from|rescheduled\ from)\b        # 12 June (was 5 June)
    ).*""",
    regex.IGNORECASE | regex.VERBOSE,
)
_SHORT_DATE = regex.compile(r"(?P<day>\d{1,2})/(?P<month>\d\d)")
_TIME = regex.compile(r"\b\d{1,2}(?:[.:]\d\d)?\s?[ap]\.?m\b|\b\d\d:\d\d\b", regex.IGNORECASE)
_MONTH_NAME = regex.compile(rf"\b{MONTH}\b", regex.IGNORECASE)
_VENUE = regex.compile(r"\b(?:Hall|Chamber|Room|Centre|Offices|Suite|Virtual|Remote|Hybrid|Teams)\b")
_MEETING_WORDS = regex.compile(
    rf"""\b (?: meetings? | dates? | {COMMITTEE_OR_CABINET}
              | scrutiny | overview | sub | select | special | joint | additional  # "Joint Scrutiny Committee"
              | session | agenda | items? | for | of | the | on | at | and         # "Items for the agenda"
              | provisional | one | two | three | four | five | six                # "Meeting Two (provisional)"
            ) \b""",
    regex.IX,
)
_WORD = regex.compile(r"\p{L}{2,}")
_UNSCHEDULED = regex.compile(
    r"""\b(?: to\ be\ (?:scheduled|allocated|confirmed|programmed|arranged|determined|timetabled|agreed)
            | un(?:scheduled|allocated) | tb[acd] | not\ yet\ \w+ | no\ date
            | (?:future|potential|possible|suggested|reserve|standing|other)\ (?:\w+\ )?(?:items|topics|meetings|work)
    )\b""",
    regex.IGNORECASE | regex.VERBOSE,
)
MAX_LENGTH = 120  # characters of a cell or heading that gives a meeting's date
MAX_OTHER_WORDS = 2  # beside a date without a year, apart from words such as "meeting"
MAY = 5  # the month in which a municipal year begins
ROLLOVER_MONTHS = 4  # a step back by more than this many months, within a list of meetings, starts a new year


class _MonthDay(NamedTuple):
    month: int
    day: int
    weekday: int | None


@lru_cache(maxsize=512)  # a table is tried in each layout of a plan
def is_planned_date(text: str) -> bool:
    """Whether a text gives only when a meeting is held: "Meeting 2: Tue 15 July, 7pm", "Autumn 2031"."""
    if not text or len(text) > MAX_LENGTH:
        return False
    text = _ASIDE.sub("", text)
    if is_meeting_date(text) or _SHORT_DATE.fullmatch(text):
        return _month_day(text) is not None or not _SHORT_DATE.fullmatch(text)
    dates = find_dates(text, default_year=LEAP_YEAR)
    if len(dates) != 1:
        return False
    rest = _TIME.sub(" ", f"{text[: dates[0].start]} {text[dates[0].end :]}")
    return len(_WORD.findall(_MEETING_WORDS.sub(" ", rest))) <= MAX_OTHER_WORDS


def is_planned_time(text: str) -> bool:
    """Whether a text is a meeting's date, or a month or quarter."""
    return is_planned_date(text) or (len(text) <= 20 and is_month(text))


def is_only_date(text: str) -> bool:
    """Whether a text is one date, with or without its year, and nothing else."""
    return any(date.end - date.start == len(text) for date in find_dates(text, default_year=LEAP_YEAR))


def is_only_time(text: str) -> bool:
    """Whether a text is a time of day and nothing else."""
    return _TIME.fullmatch(text.strip("(). ")) is not None


def is_time_or_venue(text: str) -> bool:
    """Whether a text is a meeting's time or place, which may be printed below its date: "10.00 am", "Town Hall"."""
    if len(text) > MAX_LENGTH or not (_TIME.search(text) or _VENUE.search(text)):
        return False
    return not (_MONTH_NAME.search(text) or find_dates(text) or is_unscheduled(text))


def is_unscheduled(heading: str) -> bool:
    """Whether a heading introduces items that have no meeting yet."""
    return _UNSCHEDULED.search(heading) is not None


def has_no_date(text: str) -> bool:
    """Whether an item's date is blank, or only says that it has none yet: "To be scheduled", but not "March (tbc)"."""
    return {*folded_words(_UNSCHEDULED.sub("", text))} <= {"item", "items", "topics", "date", "dates", "meeting", "yet"}


def printed_date(text: str) -> datetime.date | None:
    """The meeting's date if it is printed in full; a deadline or former date after it is ignored."""
    return single_date(_ASIDE.sub("", text)) if len(text) <= MAX_LENGTH else None


def infer_dates(
    texts: Sequence[str], titles: Sequence[str], plan_date: datetime.date | None
) -> dict[str, datetime.date]:
    """Give a year to the dates printed without one.

    The year comes from the first of these that gives one: the municipal or calendar year in a title, the nearest date
    in the list that has its year, and the date on which the plan was written. A printed weekday must agree,
    unless most other dates confirm the year and so show it to be a typing error.

    Args:
        texts: The dates of a plan as printed, in order.
        titles: The plan's title and other headings that may name its year, nearest first.
        plan_date: The date of the plan or of the meeting that receives it.

    Returns:
        The date of each text that lacked a year and could be given one.
    """
    full = {text: date for text in texts if (date := printed_date(text))}
    dates = _month_days(texts, full)
    inferred: dict[str, datetime.date] = {}
    mistyped: list[str] = []
    for text, candidates in _candidate_dates(texts, dates, full, titles, plan_date):
        agreeing = [date for date in candidates if dates[text].weekday in (None, date.weekday())]
        inferred[text] = (agreeing or candidates)[0]
        if not agreeing:
            mistyped.append(text)
    confirmed = len(full) + sum(dates[text].weekday is not None for text in inferred) - len(mistyped)
    return {text: date for text, date in inferred.items() if confirmed > 2 * len(mistyped) or text not in mistyped}


def _month_days(texts: Sequence[str], full: Mapping[str, datetime.date]) -> dict[str, _MonthDay]:
    """The month and day of each text that is one definite date, with or without a year."""
    parsed = (_MonthDay(full[text].month, full[text].day, None) if text in full else _month_day(text) for text in texts)
    return {text: month_day for text, month_day in zip(texts, parsed, strict=True) if month_day is not None}


def _candidate_dates(
    texts: Sequence[str],
    dates: Mapping[str, _MonthDay],
    full: Mapping[str, datetime.date],
    titles: Sequence[str],
    plan_date: datetime.date | None,
) -> Iterator[tuple[str, list[datetime.date]]]:
    """Each text that lacks a year with its possible dates, from the most reliable source to the least."""
    if len(dates) == len(full):
        return
    in_order = list(dates.values())
    offsets = dict(zip(dates, _year_offsets(in_order), strict=True))
    period = next((found for title in titles if (found := find_period(title)) and found.whole_year), None)
    for text, month_day in dates.items():
        neighbour = min(full, key=lambda other: abs(texts.index(other) - texts.index(text)), default=None)
        years = [
            _year_in_period(month_day, offsets[text], period, in_order) if period else None,
            full[neighbour].year + offsets[text] - offsets[neighbour] if neighbour else None,
            _first_year(in_order, max(offsets.values()), plan_date) + offsets[text] if plan_date else None,
        ]
        candidates = [date for year in years if year and (date := make_date(year, month_day.month, month_day.day))]
        if candidates and text not in full:
            yield text, candidates


def _month_day(text: str) -> _MonthDay | None:
    """The month and day of a single definite date without a year."""
    text = _ASIDE.sub("", text) if len(text) <= MAX_LENGTH else ""
    if short := _SHORT_DATE.fullmatch(text):
        date = make_date(LEAP_YEAR, parse_int(short["month"]), parse_int(short["day"]))
        return _MonthDay(date.month, date.day, None) if date else None
    found = find_dates(text, default_year=LEAP_YEAR)
    if len(found) != 1 or found[0].year_from != "default":
        return None
    if single_date(f"{text[: found[0].start]} 1 May {LEAP_YEAR} {text[found[0].end :]}") is None:  # "Not before 1 July"
        return None
    return _MonthDay(found[0].date.month, found[0].date.day, look_up(WEEKDAYS, found[0].weekday))


def _year_offsets(dates: Sequence[_MonthDay]) -> list[int]:
    """For each date of a list in calendar order, how many new years have passed since the first."""
    offsets = [0]
    for before, date in pairwise(dates):
        step = date.month - before.month
        offset = offsets[-1]
        if step < -ROLLOVER_MONTHS:
            offset += 1
        elif step > 12 - ROLLOVER_MONTHS and offset > 0:
            offset -= 1
        offsets.append(offset)
    return offsets


def _year_in_period(date: _MonthDay, offset: int, period: Period, dates: Sequence[_MonthDay]) -> int | None:
    """The year of a date in a calendar or municipal year. April and May can be at either end; the order decides."""
    if period.year is None:
        return None
    if period.month == 12:
        return period.year + offset
    starts_in_first_year = dates[0].month >= MAY or (dates[0].month == MAY - 1 and dates[-1] != dates[0])
    if date.month in (MAY - 1, MAY):
        first_year = period.year - 1 if starts_in_first_year else period.year
        return min(first_year + offset, period.year)
    return period.year - 1 if date.month > MAY else period.year


def _first_year(dates: Sequence[_MonthDay], new_years: int, plan_date: datetime.date) -> int:
    """The year of the first date that puts the plan nearest to when it was written, preferring the future."""

    def distance(year: int) -> int:
        """In months; a plan that has already ended counts three times as far."""
        now = 12 * plan_date.year + plan_date.month
        start = 12 * year + dates[0].month
        end = 12 * (year + new_years) + dates[-1].month
        return max(start - now, 3 * (now - end), 0)

    return min((plan_date.year - 1, plan_date.year, plan_date.year + 1), key=distance)
