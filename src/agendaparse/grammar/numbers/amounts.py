"""Figures as numbers: sums in pounds and in thousands of them, percentages, and minus as a sign or as brackets."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Literal, NamedTuple

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.values import parse_float

Unit = Literal["£", "£000", "£m", "%"]
"""What a figure counts: pounds, thousands or millions of them, or hundredths."""

SCALE: dict[str, int] = {"£": 1, "£000": 1_000, "£m": 1_000_000}

_AMOUNT = regex.compile(
    r"(?P<open>\()?\s*(?P<sign>[-–−+])?\s*(?P<pound>£)?\s*(?P<sign2>[-–−+])?\s*"
    r"(?P<figures>\d{1,3}(?:,\d{3})+(?:\.\d+)?|\d+(?:\.\d+)?|\.\d+)\s*"
    r"(?P<scale>k|m|million)?\s*(?P<percent>%)?\s*(?P<close>\))?\s*(?P<after>[-–−])?",
    regex.IGNORECASE,
)
_UNITS: tuple[tuple[Unit, regex.Pattern[str]], ...] = (
    ("£m", regex.compile(r"£\s*m(?:illions?|n)?\b", regex.IGNORECASE)),
    ("£000", regex.compile(r"£\s*[‘’'`]?\s*(?:000|k\b)|£\s*thousands?\b", regex.IGNORECASE)),
    ("%", regex.compile(r"%|\bper ?cent(?:age)?\b", regex.IGNORECASE)),
    ("£", regex.compile(r"£(?!\s*\d)")),  # "over £500" is an amount, not a unit
)


class Amount(NamedTuple):
    """A figure with its sign, as printed, and what it counts; `unit` is None for a bare number."""

    number: float
    unit: Unit | None = None

    @property
    def pounds(self) -> float | None:
        """The sum in pounds, or None where it is no money."""
        return round(self.number * SCALE[self.unit], 2) if self.unit in SCALE else None


def unit_of(*texts: str | None) -> Unit | None:
    """What figures count, as the first of these texts that tells it: a column's head, a table's title or note."""
    for text in texts:
        for unit, pattern in _UNITS if text else ():
            if pattern.search(text or ""):
                return unit
    return None


def read_amount(text: str, unit: Unit | None = None) -> Amount | None:
    """The figure a cell is, or None where it is none or says more.

    Args:
        text: The cell.
        unit: What the column counts; what the cell itself says goes before it.
    """
    if not any(map(str.isdecimal, text)) or (said := _AMOUNT.fullmatch(text.strip())) is None:
        return None
    if bool(said["open"]) != bool(said["close"]):
        return None
    number = parse_float(said["figures"].replace(",", ""))
    if number is None:
        return None
    if said["open"] or any(sign and sign != "+" for sign in (said["sign"], said["sign2"], said["after"])):
        number = -number
    scale = (said["scale"] or "").lower()
    if said["percent"]:
        unit = "%"
    elif scale:
        unit = "£000" if scale == "k" else "£m"
    elif said["pound"] and unit not in SCALE:
        unit = "£"
    return Amount(number, unit)


def column_of_figures(texts: Sequence[str], unit: Unit | None = None) -> list[Amount | None] | None:
    """The figures of a column, None for an empty cell or a dash; None alone where a cell says something else."""
    figures = [read_amount(text, unit) for text in texts]
    if not any(figures) or any(one is None and text.strip(" -–—") for one, text in zip(figures, texts, strict=True)):
        return None
    return figures
