"""Infer the year of a meeting whose heading omits it from the other dates in the paper."""

import datetime as dt
from collections.abc import Collection, Mapping
from dataclasses import replace

from agendaparse.extractors.meeting.lines import FrontMatter
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.dates import WEEKDAYS, DateText, find_dates
from agendaparse.grammar.values import look_up, make_date, parse_int

NEAR_DAYS = 100  # between a meeting and most dates in its papers: the meetings before and after, payments, events

_YEAR = regex.compile(  # "the budget for 2030/31", but not "the Localism Act 2011", "£2000" or "2010.50"
    r"(?<![\w£.,]|\b(?:Act|Order|Regulations)\)?,?\s)20[0-4]\d(?![\w]|[.,]\d)", regex.IGNORECASE
)


def with_inferred_year(found: DateText, front: FrontMatter, properties: Mapping[str, str]) -> DateText | None:
    """Give a date its year, from the printed dates or else from the date of the file; None if neither shows it.

    Compressing or printing a paper again gives its file a new date, so that date is not used if the printed years
    are all well before it.
    """
    margins = (furniture.text for page in front.pages for furniture in page.furniture)
    texts = (*(block.text for block in front.texts), *margins, properties.get("Title", ""))
    if date := with_likeliest_year(found, [printed.date for text in texts for printed in find_dates(text)]):
        return date
    creation = properties.get("CreationDate", "").removeprefix("D:")
    created = make_date(parse_int(creation[:4]), parse_int(creation[4:6]), parse_int(creation[6:8]))
    years = [int(year) for text in texts for year in _YEAR.findall(text)]
    if created is None or (years and max(years) < created.year - 1):
        return None
    return with_likeliest_year(found, [created])


def with_likeliest_year(found: DateText, dates_printed: Collection[dt.date]) -> DateText | None:
    """Move a date to the year in which most other dates are near it; None if no year has any.

    Args:
        found: The date, in whatever year; a weekday printed with it must be right.
        dates_printed: The other dates in the paper.
    """
    years = {known.year + step for known in dates_printed for step in (-1, 0, 1)}
    dates = [date for year in years if (date := make_date(year, found.date.month, found.date.day)) is not None]
    if found.weekday is not None:
        dates = [date for date in dates if date.weekday() == look_up(WEEKDAYS, found.weekday)]
    near = {date: sum(abs((known - date).days) <= NEAR_DAYS for known in dates_printed) for date in dates}
    best = max(near, key=lambda date: (near[date], date), default=None)
    return replace(found, date=best, weekday_mismatch=False) if best is not None and near[best] else None
