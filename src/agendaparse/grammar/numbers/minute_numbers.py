"""Minute numbers in each council's own pattern, in which one integer counts up and the rest stays the same."""

from __future__ import annotations

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.numbers.labels import Label, parse_label

MINUTE_NUMBER: str = "|".join(
    (
        r"\p{Lu}{1,5}[.\-/]?\d{1,4}(?:[./\-]\d{1,4}){0,3}",  # PLA146/14
        r"\p{Lu}{1,5}[ ]\d{1,4}/\d{1,4}",  # C 10/034
        r"(?!(?:ITEM|PART|NOTE|TABLE|PAGE|STAGE|PHASE|AREA|RULE|PLOT|UNIT)\b)\p{Lu}{2,5}[ ]\d{1,4}",  # LIC 14
        r"\p{Lu}\p{L}{1,4}/\d{1,4}(?:[./\-]\d{1,4}){0,3}",  # Cou/286/07-08
        r"\d{1,4}(?:[/\-]\d{1,4}){1,3}(?:/\p{Lu}\p{L}{1,4})?",  # 12/17, 24/12/Cab
        r"\d{5}",  # 10482
    )
)
"""A pattern for a minute number that is more than a small integer."""

_STOPS = regex.compile(r"\.{2,}$")
_NUMBER = regex.compile(MINUTE_NUMBER)
_LETTERED = regex.compile(r"(?P<number>\d{1,3})\s?[.)]?\s?\((?P<letter>[a-z])\)\.?")
_DECIMAL = regex.compile(r"\d{1,4}(?:\.\d{1,3}){1,3}\.?")


def is_minute_number(text: str) -> bool:
    """Return whether a whole text may be a minute number. Only a series of them makes it certain."""
    return _NUMBER.fullmatch(text.strip().rstrip(".:")) is not None


def cell_number(text: str) -> Label | None:
    """Parse a number that is alone in its cell: "12.", "6. (a)", or "19.03.10", which elsewhere is a date."""
    text = _STOPS.sub(".", text.strip())
    if (lettered := _LETTERED.fullmatch(text)) is not None:
        return Label("number", f"{lettered['number']}({lettered['letter']})", text, len(text), 0)
    label = parse_label(f"{text} X")
    if label is not None and label.end >= len(text):
        return label
    value = text.rstrip(".")
    return Label("decimal", value, text, len(text), value.count(".")) if _DECIMAL.fullmatch(text) else None
