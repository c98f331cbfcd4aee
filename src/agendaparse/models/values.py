"""Dates and numbers that are derived from printed text. They are not stored, so the results of any version have them.

The grammar is imported on first use, which keeps `import agendaparse.models` quick.
"""

import datetime as dt
from collections.abc import Mapping
from typing import Any, Final, Literal

from agendaparse.grammar.numbers.quantity import Quantity

GAP_DECIMALS = 9  # so that 80.9 - 98 is -17.1

FIGURE_COLUMNS: Final = tuple("target_value target_unit target_bound actual_value actual_unit actual_bound gap".split())
"""The columns that `figure_columns` fills."""


def end_date(printed: str | None) -> dt.date | None:
    """The last day of a printed deadline or period, or None if that is ambiguous."""
    if not printed:
        return None
    from agendaparse.grammar.tables.end_dates import read_end_date

    return read_end_date(printed)


def sums(printed: str) -> tuple[float, ...]:
    """The sums of money in a text, in pounds."""
    from agendaparse.grammar.numbers.sums import sums_in

    return tuple(sums_in(printed))


def figure(printed: str | None, role: Literal["target", "actual"], cells: Mapping[str, str]) -> Quantity | None:
    """A printed figure as a quantity, given the headers and texts of its row."""
    from agendaparse.grammar.tables.row_figures import read_figure

    return read_figure(printed, role, cells)


def figure_columns(target: Quantity | None, actual: Quantity | None) -> dict[str, Any]:
    """A target and a result as the plain columns of a frame or a table."""
    missing = (None, None, None)
    values = (*(target or missing), *(actual or missing), _gap(target, actual))
    return dict(zip(FIGURE_COLUMNS, values, strict=True))


def same_unit(first: str | None, second: str | None) -> bool:
    """Whether two figures can be compared. "8" beside "10 days" is in days, but beside "£9m" or "90%" it is unclear."""
    units = {first, second}
    return len(units) == 1 or (None in units and units.isdisjoint({"£", "%"}))


def _gap(target: Quantity | None, actual: Quantity | None) -> float | None:
    if target is None or actual is None or actual.bound or not same_unit(target.unit, actual.unit):
        return None
    return round(actual.number - target.number, GAP_DECIMALS)
