"""Parse amounts in table cells: pounds with their scale, percentages, and negatives (a sign, brackets, "CR")."""

from __future__ import annotations

from collections.abc import Sequence
from functools import lru_cache
from typing import Literal, NamedTuple

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.values import parse_float, parse_int

Unit = Literal["£", "£000", "£m", "%"]
"""Pounds, thousands or millions of pounds, or per cent."""

SCALE: dict[str, int] = {"£": 1, "£000": 1_000, "£m": 1_000_000}

_AMOUNT = regex.compile(
    r"""
    (?P<open>\()? \s* (?P<sign>[-–−+])? \s* (?P<pound>£)? \s* (?P<sign2>[-–−+])? \s*     # (£ or -£ or £-
    (?P<number> \d{1,3}(?:,\d{3})+(?:\.\d+)? | \d+(?:\.\d+)? | \.\d+ ) \s*              # 1,250.50
    (?P<scale>k|m|million)? \s* (?P<percent>%)? \s* (?P<close>\))? \s* (?P<after>[-–−]|CR\.?)?  # "CR" is a credit
    """,
    regex.IGNORECASE | regex.VERBOSE,
)
_MISTYPED = regex.compile(  # or wrapped in a narrow cell: "£9.5 0", "£1, 200.00", "£36,00", "£45-20"
    r"£ ?(?P<pounds>\d{1,3}(?:(?:, ?|[. ])\d{3}){1,3}|\d[\d,]{0,12})(?P<mark> ?\. ?|[,:-])(?P<pence>\d ?\d)"
)
_UNITS: tuple[tuple[Unit, regex.Pattern[str]], ...] = (
    ("£m", regex.compile(r"£\s*m(?:illions?|n)?\b", regex.IGNORECASE)),
    ("£000", regex.compile(r"£\s*[‘’'`]?\s*(?:000|k\b)|£\s*thousands?\b", regex.IGNORECASE)),
    ("%", regex.compile(r"%|\bper ?cent(?:age)?\b", regex.IGNORECASE)),
    ("£", regex.compile(r"£(?!\s*\d)")),  # "over £500" is an amount, not a unit
)


class Amount(NamedTuple):
    """A signed number as printed, and its unit; `unit` is None if neither cell nor column gives one."""

    number: float
    unit: Unit | None = None

    @property
    def pounds(self) -> float | None:
        """The amount in pounds, or None if it is not money."""
        return round(self.number * SCALE[self.unit], 2) if self.unit in SCALE else None


def unit_of(*texts: str | None) -> Unit | None:
    """The unit named in the first of these texts that has one, such as a column header, a title or a note."""
    for text in texts:
        for unit, pattern in _UNITS if text else ():
            if pattern.search(text or ""):
                return unit
    return None


@lru_cache(maxsize=2048)  # each reading of a list of payments tests the same cells
def read_amount(text: str, unit: Unit | None = None) -> Amount | None:
    """Parse a cell that holds only an amount; None for any other cell.

    Args:
        text: The cell.
        unit: The unit of the column. A unit in the cell takes precedence.
    """
    if not any(map(str.isdecimal, text)):
        return None
    match = _AMOUNT.fullmatch(text.strip()) or _AMOUNT.fullmatch(_retyped(text))
    if not match or bool(match["open"]) != bool(match["close"]):
        return None
    number = parse_float(match["number"].replace(",", ""))
    if number is None:
        return None
    if match["open"] or any(sign and sign != "+" for sign in (match["sign"], match["sign2"], match["after"])):
        number = -number
    scale = (match["scale"] or "").lower()
    if match["percent"]:
        unit = "%"
    elif scale:
        unit = "£000" if scale == "k" else "£m"
    elif match["pound"] and unit not in SCALE:
        unit = "£"
    return Amount(number, unit)


def _retyped(text: str) -> str:
    """Pounds and pence with the usual punctuation; empty for any other text, such as the range "£20-45"."""
    if (match := _MISTYPED.fullmatch(text)) is None:
        return ""
    pounds, pence = (parse_int("".join(filter(str.isdecimal, match[part]))) or 0 for part in ("pounds", "pence"))
    return "" if match["mark"] == "-" and pounds < pence else f"£{pounds}.{pence:02}"


def column_of_amounts(texts: Sequence[str], unit: Unit | None = None) -> list[Amount | None] | None:
    """The amounts of a column, with None for an empty cell or a dash; None if any cell holds other text."""
    amounts = [read_amount(text, unit) for text in texts]
    if not any(amounts) or any(one is None and text.strip(" -–—") for one, text in zip(amounts, texts, strict=True)):
        return None
    return amounts
