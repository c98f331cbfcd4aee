"""Check and describe what a caller asks for."""

from typing import get_args

from agendaparse.errors import UsageError
from agendaparse.grammar.numbers.years import find_periods, year_of
from agendaparse.models.figure import FigureUnit


def checked_year(year: str | None) -> str | None:
    """Return a caller's financial year as "2026/27", or raise `UsageError`."""
    if year is None:
        return None
    if written := year_of(find_periods(year)):
        return written
    raise UsageError(f"{year[:40]!r} is not a financial year.", remedy='Give both its years, as in year="2026/27".')


def check_unit(unit: str) -> None:
    """Raise `UsageError` unless figures of a unit can be listed."""
    if unit not in get_args(FigureUnit):
        raise UsageError(f"Unknown unit: {unit!r:.40}.", remedy='Use "£" for sums of money, or "%" for percentages.')


def phrases_for(year: str | None, unit: FigureUnit) -> list[str]:
    """Return the arguments as a saved page states them."""
    phrases = ["Sums of money" if unit == "£" else "Percentages"]
    if year:
        phrases.append(f"Financial year: {year}")
    return phrases
