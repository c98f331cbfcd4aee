"""Pair a target with the result that covers the same span: a quarter, the year to date or the whole year."""

from collections.abc import Sequence

from agendaparse.extractors.rag_tables.columns import RagColumn
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.tables.periods import MARCH, Period

_TO_DATE = regex.compile(r"\b(?:ytd|to[ -]date|cumulative)\b", regex.I)
_WHOLE_YEAR = regex.compile(r"\b(?:annual|year[ -]end|full[ -]year|end[ -]of[ -]year)\b", regex.I)
_COMPARISON = regex.compile(r"\b(?:vs?\.?|against|of) target", regex.I)  # "% of target"
_AMBITION = regex.compile(r"\b(?:next|stretch)\b", regex.I)
_FORECAST = regex.compile(r"\b(?:forecast|project(?:ed|ion)|estimated?|predicted)\b", regex.I)


def _is_to_date(column: RagColumn) -> bool:
    """Whether a column covers the year so far."""
    return _TO_DATE.search(column.header) is not None


def _is_for_year(column: RagColumn) -> bool:
    """Whether a column covers a whole year."""
    if _is_to_date(column):
        return False
    return _WHOLE_YEAR.search(column.header) is not None or bool(column.period and column.period.whole_year)


def target_for(targets: list[RagColumn], actual: RagColumn | None, period: Period | None) -> RagColumn | None:
    """The target or tolerance that applies to a result and its period. Those of other years do not."""
    years = {c: c.period.year for c in targets if c.period and c.period.whole_year}
    if len(years) > 1 and period and period.whole_year:
        targets = [c for c in targets if years.get(c, period.year) == period.year]
    elif len(years) > 2 and actual and not period:
        targets = [c for c in targets if c not in years]
    if actual:  # of two that rank alike, the first is chosen
        targets.sort(key=lambda c: _is_to_date(c) != _is_to_date(actual))
    return min(targets, key=lambda c: _target_rank(c, period and period.key), default=None)


def _target_rank(target: RagColumn, period: tuple[int, int, bool] | None) -> tuple[int, int]:
    """Sort key of target columns, best first: that of the same period, an undated one, then that of the year."""
    if target.is_earlier or _COMPARISON.search(target.header):
        return 4, 0
    if target.period is None or (period is None and _is_for_year(target) and not target.period.year):
        return (2 if _is_for_year(target) or _AMBITION.search(target.header) else 1), 0
    year, month, whole_year = target.period.key
    if period is not None and (month, whole_year) == period[1:] and (year == period[0] or not (year and period[0])):
        return 0, 0
    if period is None or not period[0]:
        return (2, -year) if whole_year else (1 if period is None else 3, -target.index)
    months_ahead = 12 * (year - period[0]) + month - period[1]
    return (2 if whole_year and 0 <= months_ahead < 12 else 3), abs(months_ahead)


def result_for_target(target: RagColumn, actual: RagColumn, results: Sequence[RagColumn]) -> RagColumn:
    """The result that can be compared with a target, which is `actual` unless another column covers its span."""
    current = [c for c in results if not c.is_earlier and not _FORECAST.search(c.header)]
    if _is_to_date(target) and not _is_to_date(actual):
        matching = [c for c in current if _is_to_date(c) and _is_as_recent(c, actual, target)]
    elif _is_for_year(target) and actual.period and not _is_for_year(actual):
        has_year_ended = actual.period.month == MARCH
        totals = (c for c in current if _is_for_year(c) or _is_to_date(c))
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
