"""Conversions from text that return None instead of raising.

Python's own conversions raise on ordinary text: `"²".isdigit()` is true but `int("²")` fails, "İ" and "ſ" match
case-insensitive patterns but are in no table of lower-case words, and "inf" is a float.
"""

import datetime
import math
from collections.abc import Mapping

MAX_DIGITS = 15  # longer numbers are not counts, and Python refuses very long ones
ONES = [
    "zero", "one", "two", "three", "four", "five", "six", "seven", "eight", "nine", "ten", "eleven", "twelve",
    "thirteen", "fourteen", "fifteen", "sixteen", "seventeen", "eighteen", "nineteen",
]  # fmt: skip
TENS = ["twenty", "thirty", "forty", "fifty", "sixty", "seventy", "eighty", "ninety"]
# characters that case-insensitive patterns match as i, s and k
_CASE_VARIANTS = str.maketrans({"İ": "i", "ı": "i", "ſ": "s", "\u212a": "k"})


def parse_int(text: str | None) -> int | None:
    """Parse a whole number such as "12" or "-3"."""
    digits = text.removeprefix("-") if text else ""
    return int(text or "") if digits.isdecimal() and len(digits) <= MAX_DIGITS else None


def has_digits(text: str) -> bool:
    """Whether the text has a digit, including a superscript: "Ash²" is not a name."""
    return any(map(str.isdigit, text))


def parse_float(text: str | None) -> float | None:
    """Parse a finite number, with or without a decimal point."""
    try:
        value = float(text or "")
    except ValueError:
        return None
    return value if math.isfinite(value) else None


def lower_case(word: str) -> str:
    """Convert to lower case in the way that case-insensitive patterns match."""
    return word.translate(_CASE_VARIANTS).lower()


def look_up[T](table: Mapping[str, T], word: str | None) -> T | None:
    """Look up a word, in any case, in a table of lower-case words."""
    return None if word is None else table.get(lower_case(word))


def make_date(year: int | None, month: int | None, day_of_month: int | None) -> datetime.date | None:
    """Return the date, or None if it does not exist."""
    try:
        return datetime.date(year or 0, month or 0, day_of_month or 0)
    except ValueError:
        return None


def make_time(hour: int | None, minute: int | None) -> datetime.time | None:
    """Return the time of day, or None if it does not exist."""
    if hour is None or minute is None or not (0 <= hour < 24 and 0 <= minute < 60):
        return None
    return datetime.time(hour, minute)
