"""The cells of a table that another library has read, and the text of each value."""

import datetime as dt
import numbers
from collections.abc import Iterable, Sequence
from decimal import Decimal
from enum import Enum, auto
from typing import NamedTuple

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.tables.status import STATUS_SYMBOLS, is_status
from agendaparse.grammar.text import join_lines

_MISSING = ("None", "nan", "NaN", "NaT", "<NA>")  # how the empty values of Python, NumPy and pandas print
_AFTER_ARTICLE = regex.compile(  # how a word after "A" or "I" can start, unlike "(A)ction", "(A)udit" or "(I)ncrease"
    r"(?:[b-df-hj-np-tv-z]|[bcfgps]l|[bcdfgptw]r|[cpstw]h|s[ckmnpqtw]|s[cpt]r|thr|kn|[dt]w)[aeiouy]|am\b"
)
_SHAPE = regex.compile(r"(?P<digits>\d+(?:,\d+)*)|\p{L}+")
_TIMESTAMP = regex.compile(r"(?P<year>\d{4})-(?P<month>\d\d)-(?P<day>\d\d)[ T]\d\d:\d\d:\d\d(?:\.\d+)?")
MAX_SHAPE_WORDS = 3


class Cover(Enum):
    """Stands for a cell that is part of a merged one, and says where that one starts.

    A list of rows shows only that a cell may be covered. It is likely to be, from above, if its row's first cell is.
    """

    LEFT = auto()
    ABOVE = auto()
    LIKELY_ABOVE = auto()
    UNKNOWN = auto()

    def __bool__(self) -> bool:
        """Like an empty cell, it has no text."""
        return False


Row = list[str | Cover]


class Grid(NamedTuple):
    """A table's cells, row by row, and the name of its sheet."""

    rows: list[Row]
    title: str = ""


def texts_in(cells: Iterable[str | Cover]) -> list[str]:
    """The texts of the cells that have any."""
    return [cell for cell in cells if isinstance(cell, str) and cell]


def own_text(cell: str | Cover) -> str:
    """The text of a cell; empty if it is covered."""
    return cell if isinstance(cell, str) else ""


def is_rating(text: str) -> bool:
    """Whether a text is only a status, in words or as a symbol."""
    return text in STATUS_SYMBOLS or is_status(text)


def shape_of(text: str) -> str:
    """What references, dates or figures of one kind share: "H12" gives "a9", and "£1,400" "£9". Empty for words."""
    if len(text.split()) > MAX_SHAPE_WORDS or not any(map(str.isdecimal, text)):
        return ""
    return _SHAPE.sub(lambda match: "9" if match["digits"] else "a", text)


def read_texts(values: Sequence[Sequence[object]]) -> list[Row]:
    """The text of each value that is not a `Cover`, in rows of one length."""
    keeps_spaces = any(isinstance(value, str) and " \n" in value for row in values for value in row)
    width = max(map(len, values), default=0)
    rows: list[Row] = []
    for row in values:
        cells = [value if isinstance(value, Cover) else text_of(value, keeps_spaces=keeps_spaces) for value in row]
        rows.append([*cells, *[""] * (width - len(row))])
    return rows


def text_of(value: object, *, keeps_spaces: bool = False) -> str:
    """A cell as a spreadsheet shows it: 40.0 is "40", and a date has no time.

    `keeps_spaces` says that the table has a space at the end of a wrapped line, as camelot's usually do.
    """
    if isinstance(value, str):
        if date := _TIMESTAMP.fullmatch(value):  # from polars, if the column has any text
            return f"{date['day']}/{date['month']}/{date['year']}"
        lines = value.splitlines()
        if len(lines) > 1 and _is_first_letter(lines[0], lines[1], keeps_spaces=keeps_spaces):
            lines[:2] = [lines[0] + lines[1]]
        return join_lines(lines)
    if str(value) in _MISSING:
        return ""
    if isinstance(value, dt.date):
        return f"{value:%d/%m/%Y}"
    if isinstance(value, numbers.Real) and not isinstance(value, numbers.Integral):
        rounded = Decimal(f"{float(value):.15g}")  # further digits are rounding errors
        return f"{rounded:f}"
    return str(value)


def _is_first_letter(first: str, rest: str, *, keeps_spaces: bool) -> bool:
    """Whether camelot has put the first letter of a cell on a line of its own: "P" above "ercentage"."""
    if len(first) != 1 or not first.isupper():
        return False
    if not rest[:1].islower():
        return rest[:1].isalpha() and is_status(first + rest)  # "G" above "REEN"
    may_be_word = first in "AI" and _AFTER_ARTICLE.match(rest) is not None
    return keeps_spaces or not may_be_word
