"""Read a list of councillors from a CSV file or a data frame, as people save them."""

from __future__ import annotations

import csv
import datetime as dt
import io
import os
from functools import cache, lru_cache
from typing import Any, Final

from agendaparse.errors import UsageError
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.dates import parse_date
from agendaparse.grammar.names.person import is_post_nominal
from agendaparse.grammar.names.titles import ANY_CLLR
from agendaparse.matching.names import canonical_name, normalise_name
from agendaparse.matching.people.councillors import Term
from agendaparse.readers.source import decode, open_source
from agendaparse.runtime.collector import collector_paused
from agendaparse.utils.grouping import group_pairs

Cells = dict[str, str]  # a row of a list, by the keys of `_HEADERS`

MAX_TITLE_ROWS: Final = 20  # above the header

_HEADERS: Final = {  # in lower case, without spaces, and without "name" or "date"
    "name": "councillor councillors cllr member members full person",
    "given": "first fore given christian",
    "surname": "sur last family",
    "council": "council authority localauthority organisation",
    "party": "party politicalparty group politicalgroup partygroup affiliation politicalaffiliation partyaffiliation",
    "ward": "ward wards division electoralward electoraldivision electoralarea warddivision wardrepresented",
    "from": "from start started since elected firstelected termstart startofterm servedfrom inofficefrom",
    "to": "to end ended until left termend endofterm servedto inofficeto",
    "spellings": "spelling spellings otherspellings alias aliases alsoknownas knownas",
}
_NAMES: Final = frozenset({"name", "surname"})
_FIELD_OF: Final = {header: name for name, headers in _HEADERS.items() for header in headers.split()}
_NOT_IN_HEADER: Final = regex.compile(r"names?|date|\(.*\)|[^a-z]")
_NOT_IN_NAME: Final = regex.compile(rf"(?i:^(?:\w+\s)?{ANY_CLLR}\.?\s)|\([^()]*\)|\s[-–]\s.*")
_SURNAME_FIRST: Final = regex.compile(r"^(?!MRS |MISS )(\p{Lu}[\p{Lu}'’-]{2,}) (?=\p{Lu}\p{Ll})")  # "ASH Ann"
_BETWEEN_SPELLINGS: Final = regex.compile(r"[;|]|,(?=\s*\S+\s+\S)")  # not the comma of "Ash, A"
_NO_VALUE: Final = frozenset({"", "-", "–", "n/a", "present", "current", "ongoing", "vacant", "vacancy"})
_TO_ISO: Final = str.maketrans("/T", "- ")  # "2030/05/31T00:00"
_REMEDY: Final = "Give a CSV file whose header has `name`, and any of council, party, ward, from, to and spellings."


@collector_paused()
def read_councillors(source: Any) -> dict[str, list[Cells]]:
    """Return the checked rows of a list by the normalised name of their council, which is "" if it names none."""
    rows = _rows(source)
    header = max(rows[:MAX_TITLE_ROWS], key=_likeness_to_header)
    start, fields = rows.index(header), list(map(_field, header))
    if repeated := [header[at] for at, field in enumerate(fields) if field and fields.count(field) > 1]:
        raise refusal(f"has columns that mean the same: {', '.join(repeated)}", "Keep only one of them.")
    titles = {cell.strip() for row in rows[:MAX_TITLE_ROWS] for cell in row if _field(cell) in _NAMES}  # may recur
    council_key = cache(lambda name: normalise_name(canonical_name(name) or ""))
    found = []
    for number, row in enumerate(rows[start + 1 :], start + 2):
        if "".join(row[len(fields) :]).strip():
            raise refusal(f"has more cells in row {number} than in its header", "Quote each value that has a comma.")
        cells = {key: cell for key, cell in zip(fields, map(str.strip, row), strict=False) if key and cell}
        if (name := cells.get("name") or cells.get("surname", "")).lower() in _NO_VALUE or name in titles:
            continue
        if "council" in fields and "council" not in cells:
            raise refusal(f"has no council in row {number}", "Fill it in, or delete the column.")
        if _period(cells.get("from", ""), cells.get("to", "")) is None:
            printed = " to ".join(repr(cells[key]) for key in ("from", "to") if key in cells)
            raise refusal(f"has {printed} in row {number}, which is no day or period", "Write days as 31/05/2030.")
        found.append((council_key(cells.pop("council", "")), cells))
    if not found:
        raise refusal("has no column of names, or nobody in it")
    return group_pairs(found)


def term_of(row: Cells) -> Term:
    """Interpret a row. This is slow, and most rows of a national list are never needed."""
    cells = {key: " ".join(cell.split()) for key, cell in row.items() if cell.lower() not in _NO_VALUE}
    start, end = _period(row.get("from", ""), row.get("to", "")) or (None, None)
    name, surname = cells.get("name") or cells.get("given", ""), cells.get("surname", "")
    name = name if "name" in cells and surname.lower() in name.lower() else f"{name} {surname}"
    listed = _BETWEEN_SPELLINGS.split(cells.get("spellings", ""))
    others = tuple(filter(None, [_name(other.strip(" []'\"")) for other in listed]))  # a frame's cell may be a list
    return Term(_name(name), cells.get("party"), cells.get("ward"), start, end, others)


def refusal(problem: str, remedy: str = _REMEDY) -> UsageError:
    """Return the error for a list that cannot be used."""
    return UsageError(f"The list of councillors {problem}.", remedy=remedy)


def _rows(source: Any) -> list[list[str]]:
    """Split a list at the separator that gives the best header. `csv.Sniffer` is misled by a title."""
    if isinstance(source, str | os.PathLike):
        text = decode(open_source(source).text_content())
    else:
        text = source.to_csv(index=any(source.index.names)) if hasattr(source, "to_csv") else None
    if text is None:
        raise refusal("is neither a text file nor a pandas data frame")
    top = text.split("\n", MAX_TITLE_ROWS)[:MAX_TITLE_ROWS]
    try:
        separator = max(",;\t|", key=lambda mark: max(map(_likeness_to_header, csv.reader(top, delimiter=mark))))
        return list(csv.reader(io.StringIO(f"{text}\n"), delimiter=separator, skipinitialspace=True, strict=True))
    except csv.Error as error:
        raise refusal(f"is not valid CSV: {error}", "Look for a quotation mark that is not closed.") from error


def _field(header: str) -> str | None:
    key = _NOT_IN_HEADER.sub("", header.lower())
    return "name" if not key and "name" in header.lower() else _FIELD_OF.get(key)


def _likeness_to_header(row: list[str]) -> tuple[int, int]:
    """The number of known headers, and then of filled cells, because a title such as "Councillors" is one too."""
    fields = set(map(_field, row)) - {None}
    return (len(fields), sum(map(bool, row))) if fields & _NAMES else (0, 0)


@lru_cache(maxsize=4096)  # most terms start at a few elections
def _period(*days: str) -> tuple[dt.date | None, dt.date | None] | None:
    """The first and last day of a term, either of which may be open; None if the cells are no such days."""
    start, end = dates = [parse_date(day.translate(_TO_ISO) if day[:4].isdecimal() else day) for day in days]
    is_read = all(date or day.lower() in _NO_VALUE for date, day in zip(dates, days, strict=True))
    return (start, end) if is_read and not (start and end and end < start) else None


def _name(text: str) -> str:
    """A name in the usual order, without "Cllr", honours or a note."""
    words = _SURNAME_FIRST.sub(r"\1, ", _NOT_IN_NAME.sub("", text.strip())).split()
    kept = (word if not (at and is_post_nominal(word)) else "," * word.count(",") for at, word in enumerate(words))
    surname, _, given = " ".join(kept).partition(",")
    return " ".join(f"{given} {surname}".replace(",", " ").split())
