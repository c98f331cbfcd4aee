"""Printed labels at the start of a block: numbers, letters and bullets."""

import re
from collections.abc import Sequence

from agendaparse.grammar.numbers.labels import parse_label, roman_value
from agendaparse.grammar.values import parse_int
from agendaparse.grammar.vocabulary import active, cached

MAX_NUMBER_CHARS = 12
MAX_LABEL_CHARS = 14
LABEL_SEARCH_CHARS = 40  # at the start of a text: its label, and enough words to confirm it
SHORT_TEXT_CHARS = 8  # a text this short may be only a label: "xviii."

_ORDINARY_WORD = re.compile(  # a label of letters has a stop, bracket or slash, unless it is "Item 5"
    r"(?!(?i:agenda|item) )(?:[^\W\d_]{5}|[^\W\d_]{2,4} )"
)
_MAX_PAGE_MARK_DIGITS = 2
_FIGURE = re.compile(r"(\()?-?£?\d[\d,]*(?:\.\d+)?%?(?(1)\))")
_LAST_NUMBER = re.compile(r"(?<!\d)\d{1,4}$")
_FIRST_NUMBER = re.compile(r"\d{1,4}\b")


def split_label(text: str) -> tuple[str | None, str]:
    """The label that a text starts with, as printed, and the rest; (None, text) if it has none.

    "Item 5" without a title is an agenda reference, not a label.
    """
    if len(text) > SHORT_TEXT_CHARS and _ORDINARY_WORD.match(text) and not active().item_examples:
        return None, text  # most paragraphs, which would only crowd the cache
    label, rest = _split(text)
    return (None, text) if label is not None and not rest and "tem" in label.lower() else (label, rest)


@cached(maxsize=4096)
def _split(text: str) -> tuple[str | None, str]:
    label = parse_label(text[:LABEL_SEARCH_CHARS])
    if label is None:
        return None, text
    return label.raw.strip(), text[label.end :].lstrip()


def is_label(text: str) -> bool:
    """Whether the whole text is a label."""
    if len(text) > MAX_LABEL_CHARS:
        return False
    label, rest = _split(text)
    return label is not None and not rest


def is_figure(text: str) -> bool:
    """Whether a text is only a figure: "549.40", "£1,200", "(3.5%)". "4." and "4.1.2" can only be labels."""
    return _FIGURE.fullmatch(text) is not None


def may_be_page_mark(text: str) -> bool:
    """Whether a figure in the right margin may be the number of a page or of a tab: "7", "25"."""
    return len(text) <= _MAX_PAGE_MARK_DIGITS and text.isdecimal()


def figures_in_row(row: Sequence[str]) -> set[int]:
    """The indices of the later cells of a row that are figures and not labels: each ends the row or is beside another.

    A single one before words may number a paragraph that has its heading at the side, but not "7.5" in a row that
    ends in "8.5".
    """
    figures = {at for at in range(1, len(row)) if is_figure(row[at])}
    found = {at for at in figures if at == len(row) - 1 or at - 1 in figures or at + 1 in figures}
    decimals = {at for at in figures if "." in row[at]}
    return found | decimals if found & decimals else found


def is_reference_number(text: str) -> bool:
    """Whether a text may be a number of a form that `is_label` does not know: "CAB12", "99/23", "XIV"."""
    return (
        len(text) <= MAX_NUMBER_CHARS
        and text[:1].isalnum()
        and (any(map(str.isdecimal, text)) or roman_value(text) > 0)
    )


def is_range(above: str, below: str) -> bool:
    """Whether a dash at the start of a line joins the ends of a range: "18 / – 25", "2019 / – 20"."""
    first, last = _LAST_NUMBER.search(above[-8:]), _FIRST_NUMBER.match(below)
    if first is None or last is None:
        return False
    return (parse_int(first.group()[-len(last.group()) :]) or 0) < (parse_int(last.group()) or 0)
