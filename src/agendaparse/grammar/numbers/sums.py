"""Find the sums of money in running text."""

from __future__ import annotations

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.values import parse_float

_SCALES = {"k": 10**3, "thousand": 10**3, "m": 10**6, "mn": 10**6, "million": 10**6, "bn": 10**9, "billion": 10**9}
_SUM = regex.compile(
    r"""
    (?P<pound> £\s? | \bGBP\s? | (?<![\d,.]) )
    (?P<whole> \d{1,3} (?: ,\d{3} | ,?\s000 ){1,4} | \d{1,12} ) (?P<fraction> \.\d{1,6} )?      # £1,250.50, £300 000
    (?! [,.]?\d )                                                                             # but not £1,25
    (?: \s? (?P<scale> thousand | million | billion | k | mn? | bn ) \b )?                    # £1.2m, £3 million
    (?P<word> \spounds\b )?                                                                   # 500 pounds
    """,
    regex.IGNORECASE | regex.VERBOSE,
)


def sums_in(text: str | None) -> list[float]:
    """Return the amounts in pounds that a text mentions, in order, with thousands and millions multiplied out."""
    return [
        round(number * _SCALES.get(_scale(found), 1), 2)
        for found in _SUM.finditer(text or "")
        if found["pound"] or found["word"]
        if (number := parse_float(_digits(found["whole"]) + (found["fraction"] or ""))) is not None
    ]


def _digits(number: str) -> str:
    return "".join(filter(str.isdecimal, number))


def _scale(found: regex.Match[str]) -> str:
    return (found["scale"] or "").casefold()
