"""Infer the year of a meeting whose heading omits it from the other dates in the paper."""

from __future__ import annotations

import datetime as dt
from collections.abc import Collection, Iterator, Mapping
from dataclasses import replace

from agendaparse.extractors.meeting.lines import FrontMatter
from agendaparse.grammar.dates import WEEKDAYS, DateText, find_dates
from agendaparse.grammar.values import look_up, make_date, parse_int

NEAR_DAYS = 100  # between a meeting and most dates in its papers: the meetings before and after, payments, events


def dates_in_paper(front: FrontMatter, properties: Mapping[str, str]) -> Iterator[dt.date]:
    """Every full date in the papers and in their headers and footers, and the date of the file."""
    margins = (one.text for page in front.pages for one in page.furniture)
    for text in (*(block.text for block in front.texts), *margins, properties.get("Title", "")):
        yield from (found.date for found in find_dates(text))
    creation = properties.get("CreationDate", "").removeprefix("D:")
    if (created := make_date(parse_int(creation[:4]), parse_int(creation[4:6]), parse_int(creation[6:8]))) is not None:
        yield created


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
