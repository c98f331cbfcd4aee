"""The results of one indicator over time, prepared for a plot."""

import datetime as dt
import math
from collections import Counter
from itertools import pairwise
from typing import Any, NamedTuple, cast

from agendaparse.display.wording import cited, joined, short_date
from agendaparse.errors import UsageError
from agendaparse.models import Quantity, RagRow, RagStatus
from agendaparse.models.values import same_unit


class _Point(NamedTuple):
    date: dt.date | None
    period: str | None
    status: RagStatus | None
    actual: Quantity | None
    target: Quantity | None
    previous_status: RagStatus | None = None


class IndicatorSeries(NamedTuple):
    """Parallel lists with an entry for each period. A figure is NaN if it is missing or in another unit.

    `previous_statuses` has the status that a report prints for the period before, unless the series already shows it.
    """

    title: str
    unit: str | None
    positions: list[int]
    labels: list[str]
    statuses: list[RagStatus | None]
    previous_statuses: list[RagStatus | None]
    actuals: list[float]
    targets: list[float]
    source: str


def indicator_series(indicator: object) -> IndicatorSeries:
    """The series of a `RagHistory`, or of a `RagRow` with several periods. Periods without dates are evenly spaced."""
    points = _points(indicator)
    title = " ".join(filter(None, (getattr(indicator, name) for name in ("ref", "title"))))
    units = Counter(point.actual.unit for point in points if point.actual)
    if not units:
        raise UsageError(
            f"{title!r} has no history of results that are numbers.",
            remedy="Use plot_status_timeline to plot its statuses.",
        )
    ((unit, _),) = units.most_common(1)
    dates = sorted(point.date for point in points if point.date)
    if len(dates) == len(points):
        points.sort(key=lambda point: cast(dt.date, point.date))
        positions = [date.toordinal() for date in dates]
        labels = [short_date(date) for date in dates]
    else:
        positions = list(range(len(points)))
        labels = [point.period or str(point.date or "undated") for point in points]
    return IndicatorSeries(
        title=title,
        unit=unit,
        positions=positions,
        labels=labels,
        statuses=[point.status for point in points],
        previous_statuses=[
            points[0].previous_status,
            *(None if now.previous_status == last.status else now.previous_status for last, now in pairwise(points)),
        ],
        actuals=[_number(point.actual, unit) for point in points],
        targets=[_number(point.target, unit) for point in points],
        source=_source(indicator),
    )


def _source(indicator: Any) -> str:
    """The page of a row, or the body that a history was reported to."""
    is_row = isinstance(indicator, RagRow)
    source = cited(indicator.where) if is_row else joined((indicator.committee, indicator.council))
    return f"Source: {source}" if source else ""


def _points(indicator: object) -> list[_Point]:
    if isinstance(indicator, RagRow):
        has_own_targets = any(period.target for period in indicator.history)
        target = None if has_own_targets else indicator.target_value
        return [
            _Point(period.period_end, period.period, period.status, period.actual_value, period.target_value or target)
            for period in indicator.history
        ]
    if hasattr(indicator, "points"):  # a `RagHistory`, whose package imports this one
        return [
            _Point(
                point.as_at or point.date,
                point.period,
                point.status,
                point.actual_value,
                point.target_value,
                point.previous_status,
            )
            for point in indicator.points
        ]
    raise UsageError(
        f"plot_indicator needs one history or one RAG row, not {type(indicator).__name__}.",
        remedy='Call plot_indicator(archive.rag_history("KPI 4")[0]) or plot_indicator(table.rows[0]).',
    )


def _number(quantity: Quantity | None, unit: str | None) -> float:
    return quantity.number if quantity and same_unit(quantity.unit, unit) else math.nan
