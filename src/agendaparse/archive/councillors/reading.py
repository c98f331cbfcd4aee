"""Read a list of councillors from a CSV file or a data frame, as people save them."""

from __future__ import annotations

import csv
import datetime as dt
import io
import os
from functools import cache, lru_cache
from pathlib import Path
from typing import TYPE_CHECKING, Final

from agendaparse.errors import SourceError, UsageError
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.dates import parse_date
from agendaparse.grammar.names.titles import ANY_CLLR
from agendaparse.grammar.names.words import POST_NOMINALS
from agendaparse.readers.source import decode
from agendaparse.tabular.names import canonical_name, normalise_name
from agendaparse.tabular.people.councillors import Term
from agendaparse.utils.grouping import group_pairs
from agendaparse.utils.paths import expand_home

if TYPE_CHECKING:
    import pandas as pd

MAX_TITLE_ROWS: Final = 20  # above the header

_HEADERS: Final = {  # in lower case, without spaces, and without "name" or "date"
    "name": "councillor councillors cllr member members full person",
    "given": "first fore given christian",
    "surname": "sur last family",
    "council": "council authority localauthority organisation",
    "party": "party politicalparty group politicalgroup partygroup affiliation politicalaffiliation",
    "ward": "ward division electoralward electoraldivision warddivision",
    "from": "from start started since elected firstelected termstart startofterm servedfrom inofficefrom",
    "to": "to end ended until left termend endofterm servedto inofficeto",
    "spellings": "spelling spellings otherspellings alias aliases alsoknownas knownas",
}
_NAMES: Final = frozenset({"name", "surname"})
_FIELD_OF: Final = {header: name for name, headers in _HEADERS.items() for header in headers.split()}
_NOT_IN_HEADER: Final = regex.compile(r"names?|date|\(.*\)|[^a-z]")
_NOT_IN_NAME: Final = regex.compile(rf"(?i:^{ANY_CLLR}\.?\s)|\([^()]*\)|(?:,?\s(?:{regex.any_of(POST_NOMINALS)}))+$")
_BETWEEN_SPELLINGS: Final = regex.compile(r"[;|]|,(?=\s*\S+\s+\S)")  # not the comma of "Ash, A"
_NO_VALUE: Final = frozenset({"", "-", "–", "n/a", "present", "current", "ongoing", "vacant", "vacancy"})
_REMEDY: Final = "Give a CSV file whose header has `name`, and any of council, party, ward, from, to and spellings."


def read_councillors(source: str | os.PathLike[str] | pd.DataFrame) -> dict[str, list[Term]]:
    """Return the rows of a list by the normalised name of their council, which is "" if the list names none."""
    rows = _rows(_text_of(source))
    header = max(rows[:MAX_TITLE_ROWS], key=_likeness_to_header)
    start, fields = rows.index(header), list(map(_field, header))
    if repeated := [header[at] for at, field in enumerate(fields) if field and fields.count(field) > 1]:
        raise _error(f"has columns that mean the same: {', '.join(repeated)}", "Keep only one of them.")
    titles = {cell for row in rows[:MAX_TITLE_ROWS] for cell in row if _field(cell) in _NAMES}  # a header may recur
    council_key = cache(lambda name: normalise_name(canonical_name(name) or ""))
    found = []
    for number, row in enumerate(rows[start + 1 :], start + 2):
        if any(row[len(fields) :]):
            raise _error(f"has more cells in row {number} than in its header", "Quote each value that has a comma.")
        cells = {field: cell for field, cell in zip(fields, row, strict=False) if cell.lower() not in _NO_VALUE}
        if (name := cells.get("name") or cells.get("surname")) and name not in titles:
            if "council" in fields and "council" not in cells:
                raise _error(f"has no council in row {number}", "Fill it in, or delete the column.")
            found.append((council_key(cells.get("council")), _term(cells, number)))
    if not found:
        raise _error("has no column of names, or nobody in it")
    return group_pairs(found)


def _error(problem: str, remedy: str = _REMEDY) -> UsageError:
    return UsageError(f"The list of councillors {problem}.", remedy=remedy)


def _text_of(source: str | os.PathLike[str] | pd.DataFrame) -> str:
    if hasattr(source, "to_csv") and not isinstance(source, str | os.PathLike):
        return str(source.to_csv(index=any(source.index.names)))
    try:
        text = decode(Path(expand_home(source)).read_bytes()) if isinstance(source, str | os.PathLike) else None
    except OSError as error:
        raise SourceError.for_path(Path(str(source)), error) from error
    if text is None:
        raise _error("is neither a text file nor a pandas data frame")
    return text


def _rows(text: str) -> list[list[str]]:
    """Split a text at the separator that gives the best header. `csv.Sniffer` is misled by a title."""
    top = text.split("\n", MAX_TITLE_ROWS)[:MAX_TITLE_ROWS]
    try:
        separator = max(",;\t|", key=lambda mark: max(map(_likeness_to_header, csv.reader(top, delimiter=mark))))
        rows = csv.reader(io.StringIO(f"{text}\n"), delimiter=separator, skipinitialspace=True, strict=True)
        return [[" ".join(cell.split()) for cell in row] for row in rows]
    except csv.Error as error:
        raise _error(f"is not valid CSV: {error}", "Look for a quotation mark that is not closed.") from error


def _field(header: str) -> str | None:
    key = _NOT_IN_HEADER.sub("", header.lower())
    return "name" if not key and "name" in header.lower() else _FIELD_OF.get(key)


def _likeness_to_header(row: list[str]) -> tuple[int, int]:
    """The number of known headers, and then of filled cells, because a title such as "Councillors" is one too."""
    fields = set(map(_field, row)) - {None}
    return (len(fields), sum(map(bool, row))) if fields & _NAMES else (0, 0)


def _term(cells: dict[str | None, str], number: int) -> Term:
    dates = {field: _day(cells[field]) for field in ("from", "to") if field in cells}
    start, end = dates.get("from"), dates.get("to")
    if None in dates.values() or (start and end and end < start):
        printed = " to ".join(repr(cells[field]) for field in dates)
        raise _error(f"has {printed} in row {number}, which is no day or period", "Write days as 31/05/2030.")
    name, surname = cells.get("name") or cells.get("given", ""), cells.get("surname", "")
    name = name if "name" in cells and surname.lower() in name.lower() else f"{name} {surname}"
    listed = _BETWEEN_SPELLINGS.split(cells["spellings"]) if "spellings" in cells else ()
    others = tuple(filter(None, [_name(other.strip(" []'\"")) for other in listed]))  # a frame's cell may be a list
    return Term(_name(name), cells.get("party"), cells.get("ward"), start, end, others)


@lru_cache(maxsize=1024)  # most terms start at a few elections
def _day(text: str) -> dt.date | None:
    return parse_date(text.replace("/", "-") if text[:4].isdecimal() else text)


def _name(text: str) -> str:
    """A name in the usual order, without "Cllr", honours or a note in brackets."""
    surname, _, given = _NOT_IN_NAME.sub("", text.strip()).partition(",")
    return " ".join(f"{given} {surname}".split())
