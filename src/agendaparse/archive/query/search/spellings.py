"""The other ways to print a sum of money, a financial year or a section of an Act."""

from collections.abc import Iterator

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.numbers.sums import sums_in
from agendaparse.grammar.numbers.units import SCALE, SCALE_WORD, SCALE_WORDS

MAX_DECIMALS = 6  # of a sum in thousands or millions

_MONEY_WORDS = "budget cost deficit funding grant investment loan overspend pound saving spend underspend worth".split()
_SUM = regex.compile(rf"(?i)(?!\d+$)£? ?(?P<sum>\d[\d,.]*[¼½¾]?(?:[- ]?(?:{SCALE_WORD}))?)")
_YEARS = regex.compile(r"(?:20)?(\d\d)[-–/](?:20)?(\d\d)")
_SECTION = regex.compile(r"(?i)s(?:ection)?[. ]?(\d{1,3}[a-z]{0,2})")


def other_spellings(typed: str) -> Iterator[tuple[str, ...]]:
    """Yield the words of each spelling, in their normal form: "£500k" for "£500,000", "section 106" for "S106"."""
    if (years := _YEARS.fullmatch(typed)) and int(years[2]) == int(years[1]) + 1:
        yield from ((f"20{years[1]}", end) for end in (years[2], f"20{years[2]}"))
    elif section := _SECTION.fullmatch(typed):
        number = section[1].lower()
        yield from (("section", number), ("s", number), (f"s{number}",))
    else:
        for pounds in _large_sums(typed):
            yield from _spellings_of_sum(pounds)


def unsigned_millions(typed: str) -> list[str]:
    """A typed sum in millions without its pound sign: "1.5m" for "£1,500,000"."""
    return [f"{pounds / SCALE['£m']:.{MAX_DECIMALS}f}".rstrip("0").rstrip(".") + "m" for pounds in _large_sums(typed)]


def as_money(figure: str) -> Iterator[tuple[str, ...]]:
    """Yield the phrases in which such a figure is money, as in "a budget of 1.5m". Elsewhere it is mostly metres."""
    for word in _MONEY_WORDS:
        yield from ((figure, word), (word, figure))
        yield from ((word, link, figure) for link in ("of", "is", "was"))


def _large_sums(typed: str) -> list[int]:
    amount = _SUM.fullmatch(typed)
    sums = sums_in(f"£{amount['sum']}") if amount else []
    return [int(pounds) for pounds in sums if pounds >= SCALE["£000"] and pounds.is_integer()]


def _spellings_of_sum(pounds: int) -> Iterator[tuple[str, ...]]:
    """A sum in full, and in each scale with any number of decimals that is exact: "£0.5m", "£0.500 m"."""
    yield (f"£{pounds}",)
    for word, unit in SCALE_WORDS.items():
        for places in range(MAX_DECIMALS + 1):
            if pounds * 10**places % SCALE[unit] == 0:
                number = f"£{pounds / SCALE[unit]:.{places}f}"
                yield from ((number + word,), (number, word))
