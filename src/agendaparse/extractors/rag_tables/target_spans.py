"""Pair a target with the result that covers the same span: a quarter, the year to date or the whole year."""

from __future__ import annotations

from collections.abc import Sequence

from agendaparse.extractors.rag_tables.columns import RagColumn
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.tables.periods import MARCH

_TO_DATE = regex.compile(r"\b(?:ytd|to[ -]date|cumulative)\b", regex.I)
_WHOLE_YEAR = regex.compile(r"\b(?:annual|year[ -]end|full[ -]year|end[ -]of[ -]year)\b", regex.I)
_FORECAST = regex.compile(r"\b(?:forecast|project(?:ed|ion)|estimated?|predicted)\b", regex.I)


def is_to_date(column: RagColumn) -> bool:
    """Whether a column covers the year so far."""
    return _TO_DATE.search(column.header) is not None


def is_for_year(column: RagColumn) -> bool:
    """Whether a column covers a whole year."""
    if is_to_date(column):
        return False
    return _WHOLE_YEAR.search(column.header) is not None or bool(column.period and column.period.whole_year)


def result_for_target(target: RagColumn, actual: RagColumn, results: Sequence[RagColumn]) -> RagColumn:
    """The result that can be compared with a target, which is `actual` unless another column covers its span."""
    current = [c for c in results if not c.is_earlier and not _FORECAST.search(c.header)]
    if is_to_date(target) and not is_to_date(actual):
        matching = [c for c in current if is_to_date(c) and _is_as_recent(c, actual, target)]
    elif is_for_year(target) and actual.period and not is_for_year(actual):
        has_year_ended = actual.period.month == MARCH
        totals = (c for c in current if is_for_year(c) or is_to_date(c))
        matching = [c for c in totals if has_year_ended and _is_as_recent(c, actual, target)]
    else:
        matching = []
    return matching[-1] if matching else actual


def _is_as_recent(total: RagColumn, actual: RagColumn, target: RagColumn) -> bool:
    """Whether a total includes the latest result. One for last year is usually printed before it."""
    if total.period is None:
        return True
    if total.period.year and target.period and target.period.year:
        return total.period.year == target.period.year
    if total.period.year and actual.period and actual.period.year:
        return total.period.key >= actual.period.key
    return total.index > actual.index
