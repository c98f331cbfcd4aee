"""Convert values to spreadsheet cells, with protection against formula injection."""

import csv
import datetime as dt
import json
from collections.abc import Iterable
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
    # Where the list separator is ";", unquoted text could be split into a formula. A null is unquoted, unlike "".
    csv.writer(file, quoting=csv.QUOTE_STRINGS).writerows(map(_csv_cells, rows))


def _csv_cells(row: Iterable[Any]) -> list[str | int | float | None]:
    cells = [str(value).lower() if isinstance(value, bool) else safe_cell(value) for value in row]
    return [] if cells == [None] else cells  # an empty line; `csv.writer` refuses a row of one null
