"""Convert values to spreadsheet cells, with protection against formula injection."""

import datetime as dt
import json
from collections.abc import Iterable
from functools import lru_cache
from typing import IO, Any, Final

from agendaparse.grammar import lazy_regex as regex

FORMULA_PREFIXES: Final = ("=", "+", "-", "@", "\t", "\r", "\n", "＝", "＋", "－", "＠")
"""Characters that can start a formula. The full-width forms do so in some locales."""

_JSON: Final = json.JSONEncoder(ensure_ascii=False, default=str)  # `json.dumps` would build one for each cell
_SIGNED_NUMBER = regex.compile(r"[+-]\s?[£$€]?(?:[0-9]{1,3}(?:,[0-9]{3})+|[0-9]+)(?:\.[0-9]+)?\s?%?")


def flat(value: Any) -> str | int | float | bool | None:
    """Convert an archive value to a scalar: dates and times to ISO text, and lists to JSON."""
    if value is None or isinstance(value, (str, int, float)):  # a union would be built for each cell
        return value
    if isinstance(value, dt.date | dt.time):
        return value.isoformat()
    return _JSON.encode(value)


def escape_formula(text: str) -> str:
    """Prefix an apostrophe to text that a spreadsheet could run as a formula.

    A number such as "-2.3" is unchanged, and so is a dash that stands for no amount.
    """
    if not text.startswith(FORMULA_PREFIXES) and not text.lstrip().startswith(FORMULA_PREFIXES):
        return text
    return text if text.strip(" ") == "-" or _SIGNED_NUMBER.fullmatch(text) else f"'{text}"


def safe_cell(value: Any) -> str | int | float | bool | None:
    """Convert a value to a scalar that a spreadsheet will not run as a formula."""
    cell = flat(value)
    return escape_formula(cell) if isinstance(cell, str) else cell


def write_rows(file: IO[str], rows: Iterable[Iterable[Any]]) -> None:
    """Write rows as CSV, with all text quoted and formulas escaped.

    Args:
        file: A file opened with `newline=""`.
        rows: The header row, followed by the data.
    """
    file.writelines(",".join(map(_csv_cell, row)) + "\r\n" for row in rows)


def _csv_cell(value: Any) -> str:
    """A null is unquoted, unlike an empty text. `csv.writer` cannot tell them apart before Python 3.12."""
    if value is None:
        return ""
    cell = str(value).lower() if isinstance(value, bool) else flat(value)
    return _quoted(cell) if isinstance(cell, str) else str(cell)


@lru_cache(maxsize=256)  # most cells repeat the one above, as a council's name does
def _quoted(text: str) -> str:
    """Where the list separator is ";", unquoted text could be split into a formula."""
    return '"' + escape_formula(text).replace('"', '""') + '"'
