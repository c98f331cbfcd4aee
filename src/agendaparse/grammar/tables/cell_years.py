"""The financial year of a table's cell: that of its column, else its row, else its caption."""

from collections.abc import Collection, Iterable, Sequence
from functools import lru_cache
from typing import NamedTuple

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.dates import CAPITALISED_MONTH
from agendaparse.grammar.numbers.sum_years import names_other_time
from agendaparse.grammar.numbers.years import find_periods, year_ending_in, year_of
from agendaparse.grammar.tables.cell_numbers import YEAR
from agendaparse.grammar.tables.row_units import MAX_LABEL_CHARS

_RELATIVE_TIME = regex.compile(
    r"""(?ix) \b (?: current | existing | present | previous | prior | last | old | (?: year | yr ) \ ?\d
                   | lifetime | purchase | (?: initial | scheme | project ) \ (?: cost | investment ) ) \b"""
)
_ONLY_CALENDAR_YEAR = regex.compile(rf"(?!.*\b{CAPITALISED_MONTH}\b)\D*(?P<end>20\d\d)\b(?:\D|000)*")


class NamedTime(NamedTuple):
    """Whether a text names any time, its financial year if it is about just one, and whether it has no more."""

    is_named: bool
    year: str | None
    is_only_year: bool


@lru_cache(maxsize=1024)  # each cell of a row or a column asks
def time_in(text: str, *, is_header: bool = False) -> NamedTime:
    """Return the time that a header or a row's words name."""
    periods = find_periods(text, is_header=is_header)
    is_named = bool(periods or names_other_time(text) or YEAR.search(text))
    return NamedTime(is_named, year_of(periods), any(period.end - period.start == len(text) for period in periods))


def time_of_row(name: str, group: str) -> NamedTime:
    """Return the time that a row's words name, or else its group's heading. A long text only mentions its years."""
    text = name if time_in(name).is_named else group
    time = time_in(text)
    return time if len(text) <= MAX_LABEL_CHARS else time._replace(year=None)


def year_of_table(captions: Iterable[str], headers: Collection[str], row_times: Iterable[NamedTime]) -> str | None:
    """Return the only year that a table's captions name, unless a header or a row is about another time."""
    text = "\n".join(captions)
    periods = find_periods(text)
    years = {None if period.is_baseline else period.year for period in periods}
    if len(years) != 1 or names_other_time(text) or any(map(_RELATIVE_TIME.search, headers)):
        return None
    times = (time_in(header, is_header=True) for header in headers)
    years.update(time.year for time in times if time.is_named)
    years.update(time.year for time in row_times if time.year)
    return years.pop() if len(years) == 1 else None


def years_of_row(
    headers: Sequence[str], row: NamedTime, table_year: str | None, *, is_at_year_end: bool
) -> list[str | None]:
    """Return the year of each cell of a row. Beside columns of years, one such as "Total" takes none from its row.

    In accounts that end at 31 March (`is_at_year_end`), a column that is headed "2031" is of 2030/31.
    """
    columns = [_time_in_accounts(header) if is_at_year_end else time_in(header, is_header=True) for header in headers]
    if not row.is_named:
        fallback = table_year
    elif len({time.year for time in columns} - {None}) > 1 and not row.is_only_year:
        fallback = None
    else:
        fallback = row.year
    return [time.year if time.is_named else fallback for time in columns]


def _time_in_accounts(header: str) -> NamedTime:
    time = time_in(header, is_header=True)
    found = _ONLY_CALENDAR_YEAR.fullmatch(header)
    return time._replace(year=year_ending_in(found["end"])) if found and not names_other_time(header) else time
