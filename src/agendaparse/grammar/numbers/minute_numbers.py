"""Numbers of minutes as each council writes them: one figure counts up and the others stay."""

from __future__ import annotations

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.numbers.labels import Label, parse_label

MINUTE_NUMBER: str = (
    r"\p{Lu}{1,5}[.\-/]?\d{1,4}(?:[./\-]\d{1,4}){0,3}|\p{Lu}{1,5}[ ]\d{1,4}/\d{1,4}|"
    r"(?!(?:ITEM|PART|NOTE|TABLE|PAGE|STAGE|PHASE|AREA|RULE|PLOT|UNIT)\b)\p{Lu}{2,5}[ ]\d{1,4}|"
    r"\p{Lu}\p{L}{1,4}/\d{1,4}(?:[./\-]\d{1,4}){0,3}|"
    r"\d{1,4}(?:[/\-]\d{1,4}){1,3}(?:/\p{Lu}{2,5})?|\d{5}"
)
"""A pattern for them: "PLA146/14", "C 10/034", "LIC 14", "Cou/286/07-08", "12/17"."""

_STOPS = regex.compile(r"\.{2,}$")
_NUMBER = regex.compile(MINUTE_NUMBER)
_LETTERED = regex.compile(r"(?P<number>\d{1,3})\s?[.)]?\s?\((?P<letter>[a-z])\)\.?")
_FIGURED = regex.compile(r"\d{1,4}(?:\.\d{1,3}){1,3}\.?")


def is_minute_number(text: str) -> bool:
    """Whether a text is nothing but what may be the number of a minute; only a series of them proves it."""
    return _NUMBER.fullmatch(text.strip().rstrip(".:")) is not None


def cell_number(text: str) -> Label | None:
    """Read a number that has its cell for itself: "12.", "6. (a)", "19.03.10", which elsewhere is a date."""
    text = _STOPS.sub(".", text.strip())
    if (lettered := _LETTERED.fullmatch(text)) is not None:
        return Label("number", f"{lettered['number']}({lettered['letter']})", text, len(text), 0)
    label = parse_label(f"{text} X")
    if label is not None and label.end >= len(text):
        return label
    value = text.rstrip(".")
    return Label("decimal", value, text, len(text), value.count(".")) if _FIGURED.fullmatch(text) else None
