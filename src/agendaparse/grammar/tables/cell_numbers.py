"""Whether the text of a cell is a number. Layout, the extractors and the displays all ask here."""

import re
from functools import lru_cache

from agendaparse.grammar.numbers.units import names_unit
from agendaparse.grammar.values import has_digits

YEAR = re.compile(r"(?:19|20)\d\d")

_NUMBER = re.compile(
    r"""  (?-i: Cr\s )?                                 # "Cr 1,250"
          [-+–−(£$€<>~]{0,4} \s? [£$€]? \s? \.?\d[\d,.]*+  # "1,250", "-£40", "(.2)"
          \s? (?: % | k | mn? | bn | pp? | FTE )? \)? %?    # "<5%", "(£1.2m)", "45p", "3.5 FTE"
          (?: \s?cr \)? | [*†]{1,3} | (?<!m) [¹²³⁴-⁹] )?   # a credit, or a footnote's mark
        | [-–—] | n/?a | nil | tbc                        # in place of a number
    """,
    re.IGNORECASE | re.VERBOSE,
)


@lru_cache(maxsize=4096)  # the same figures recur
def is_numeric(text: str) -> bool:
    """Whether a text is one number, amount of money or percentage, or stands in place of one."""
    return _NUMBER.fullmatch(text.strip()) is not None


def has_only_numbers(text: str) -> bool:
    """Whether a text is numeric, or is several numbers, as the cell of several printed lines may be."""
    return is_numeric(text) or (
        " " in text and all(is_numeric(word) and has_digits(word) for word in text.removeprefix("£ ").split())
    )


def _may_head_figures(text: str) -> bool:
    """Whether a number is a year or a scale such as "£000", which usually names a column."""
    return YEAR.fullmatch(text.strip()) is not None or names_unit(text)


def is_numeric_data(text: str) -> bool:
    """Whether a cell has only numbers, or stands in place of one, and cannot be a header."""
    return has_only_numbers(text) and not _may_head_figures(text)


def is_figure(text: str) -> bool:
    """Whether a text is a number with digits that cannot be a header."""
    return is_numeric(text) and has_digits(text) and not _may_head_figures(text)


def is_amount(text: str) -> bool:
    """Whether a text is a figure of several digits."""
    return is_figure(text) and sum(map(str.isdecimal, text)) > 1
