"""Read a list of councillors as it is published or typed: choose its columns, and check its rows."""

from collections.abc import Iterator, Mapping, Sequence
from functools import cache
from typing import Any, Final, NamedTuple

from agendaparse.archive.councillors import elections
from agendaparse.archive.councillors.days import read_days, split_term
from agendaparse.archive.councillors.elections import Cells
from agendaparse.archive.councillors.headers import (
    NAME_FIELDS,
    field_of,
    has_word,
    is_plain,
    likeness_to_header,
    preference,
)
from agendaparse.archive.councillors.sheets import MAX_TITLE_ROWS, Sheet, read_sheet, refusal
from agendaparse.grammar.names.registers import last_name, read_registered_name
from agendaparse.matching.names import canonical_name, normalise_name
from agendaparse.runtime.collector import collector_paused
from agendaparse.utils.grouping import group_pairs

NO_VALUE: Final = frozenset(
    {"", "-", "–", "n/a", "tbc", "present", "current", "ongoing", "to date", "date", "vacant", "vacancy", "vacant seat"}
)
"""Cells, in lower case, that count as empty."""

_STORED: Final[tuple[str, ...]] = ("name", "given", "surname", "party", "ward", "from", "to", "spellings")
_HOW_TO_RENAME: Final = "To use one, rename its header to name, council, party, group, ward, from, to or spellings."


class ReadList(NamedTuple):
    """A list that has been read.

    Attributes:
        councils: Its checked rows by the normalised name of their council, which is "" if it names none.
        columns: Sentences on which column gave each field, and which were ignored.
    """

    councils: dict[str, list[Cells]]
    columns: tuple[str, ...]


@collector_paused()
def read_councillors(source: Any) -> ReadList:
    """Read a file or a data frame, or raise a `UsageError` that names the cause."""
    sheet = read_sheet(source)
    header = max(sheet[:MAX_TITLE_ROWS], key=likeness_to_header, default=[])
    if not any(likeness_to_header(header)):
        raise refusal("has no column of names")
    body = dict(_rows_below(header, sheet))
    columns = _choose_columns(header, list(body.values()))
    headers = {field: " ".join(header[at].split()) for field, at in columns.items()}
    numbered = ((number, {field: row[at] for field, at in columns.items() if row[at]}) for number, row in body.items())
    named = [(number, cells) for number, cells in numbered if _is_name(cells.get("name") or cells.get("surname", ""))]
    named = _without_continuations(named)
    rows = [_checked(cells, number, headers) for number, cells in named if _has_seat(cells, number, headers)]
    if not rows:
        raise refusal(f"has nobody in it{' who was elected to a council' if 'elected' in columns else ''}")
    if "elected" not in columns and _has_candidates(headers):
        elections.require_only_winners(rows)
    elif "elected" in columns and (_is_of_results(headers) or len(rows) < len(named)):
        elections.end_at_next_election(rows)
    council_key = cache(lambda name: normalise_name(canonical_name(name) or ""))
    stored = ((council_key(row.get("council", "")), {key: row[key] for key in _STORED if key in row}) for row in rows)
    return ReadList(group_pairs(stored), tuple(_describe(header, columns)))


def _rows_below(header: list[str], sheet: Sheet) -> Iterator[tuple[int, list[str]]]:
    """Yield each row with its number, and with as many cells as the header. Titles and headers may recur."""
    start = sheet.index(header) + 1
    titles = {cell.strip() for row in sheet[:MAX_TITLE_ROWS] for cell in row if field_of(cell) in NAME_FIELDS}
    for number, row in enumerate(sheet[start:], start + 1):
        if "".join(row[len(header) :]).strip():
            raise refusal(f"has more cells in row {number} than in its header", "Quote each value that has a comma.")
        cells = [cell.strip() for cell in row] + [""] * (len(header) - len(row))
        if not any(cell in titles and field_of(name) in NAME_FIELDS for name, cell in zip(header, cells, strict=False)):
            yield number, cells


def _without_continuations(rows: Sequence[tuple[int, Cells]]) -> list[tuple[int, Cells]]:
    """Leave out each row that adds nothing to the one above, as when a name is merged beside an address."""
    kept: list[tuple[int, Cells]] = []
    for number, cells in rows:
        if not (kept and cells.items() <= kept[-1][1].items()):
            kept.append((number, cells))
    return kept


def _choose_columns(header: Sequence[str], rows: Sequence[Sequence[str]]) -> dict[str, int]:
    """The index of each field's column. Of several, it is the one with the best header, or else the first."""
    fields = list(map(field_of, header))
    of_names = [at for at, field in enumerate(fields) if field in NAME_FIELDS]
    rows = [row for row in rows if any(_is_name(row[at]) for at in of_names)]  # a vacancy may have a note in any column
    columns: dict[str, int] = {}
    for at, name in enumerate(header):
        field = _field_of_column(name, {row[at] for row in rows} - {""})
        if field and (field not in columns or preference(name, field) > preference(header[columns[field]], field)):
            columns[field] = at
    if "election" in columns and "elected" in fields:  # until the count, the column of results is empty
        columns.setdefault("elected", fields.index("elected"))
    if "from" in columns and "to" in columns:
        start, end = columns["from"], columns["to"]
        if any(_is_backwards(row[start], row[end]) for row in rows):  # "Resigned" may be from an earlier term
            return {field: at for field, at in columns.items() if at not in (start, end) or is_plain(header[at])}
    return columns


def _field_of_column(header: str, values: set[str]) -> str | None:
    """The field of a column, if its cells fit its header. "Elected" can mean when or whether, and so can "Resigned"."""
    match field := field_of(header):
        case None:
            return "elected" if elections.has_losers(values) else None
        case "from" | "to":  # under a plain header, a cell that is no date is a mistake, and is reported
            return field if is_plain(header) or all(map(_is_date_or_empty, values)) else None
        case "term":
            return field if values and all(map(_is_term, values)) else None
        case "ballot":
            return field if any(map(elections.is_election_id, values)) else None
        case "elected" if elections.are_results(values):
            return field
        case "election" if values and all(map(elections.is_election_id, values)):
            return field
        case "elected" | "election":
            name = header.strip().lower()
            are_dates = name == "elected" or (name == "election" and all(map(_is_date_or_empty, values)))
            return "from" if are_dates and any(map(read_days, values)) else None
    return field


def _is_date_or_empty(text: str) -> bool:
    return text.lower() in NO_VALUE or read_days(text) is not None


def _is_backwards(start: str, end: str) -> bool:
    first, last = read_days(start), read_days(end)
    return bool(first and last and last.last < first.first)


def _is_term(text: str) -> bool:
    term = split_term(text)
    return term is not None and _is_date_or_empty(term[1]) and not _is_backwards(*term)


def _has_candidates(headers: Mapping[str, str]) -> bool:
    """Whether the headers are those of a poll. A list of sitting councillors may give their votes too."""
    if "election" in headers or {"votes", "seats"} <= headers.keys():
        return True
    return any(has_word(headers.get(field, ""), "candidate") for field in NAME_FIELDS)


def _is_of_results(headers: Mapping[str, str]) -> bool:
    """Whether only the winners are marked. Among sitting councillors, a blank "Result" may be one who was co-opted."""
    return _has_candidates(headers) or any(has_word(headers["elected"], word) for word in ("elected", "winner"))


def _is_name(cell: str) -> bool:
    return cell.lower() not in NO_VALUE and not cell.isdecimal()  # a number is a total


def _has_seat(cells: Cells, number: int, headers: Mapping[str, str]) -> bool:
    """Whether a row is that of a councillor, and not of a loser or of an election to another body."""
    if "election" in cells and not elections.council_of_election(cells["election"]):
        return False
    if "elected" not in headers:
        return True
    result = cells.get("elected", "")
    has_won = elections.has_won(result)
    if not _is_of_results(headers):
        is_unmarked = result in NO_VALUE and "votes" not in cells
        return is_unmarked or has_won is not False
    if has_won is None:
        place = f"in the column {headers['elected']!r} of row {number}"
        raise refusal(f"has {result!r} {place}, which does not say who was elected", "Write yes or no.")
    return has_won


def _checked(cells: Cells, number: int, headers: Mapping[str, str]) -> Cells:
    """A row with its group as its party, and with the names, dates and council that other columns imply."""
    if cells.get("group", "").lower() not in NO_VALUE | {"none"}:
        cells["party"] = cells["group"]
    if "initials" in cells and cells.keys().isdisjoint(("name", "given")):
        cells["given"] = cells["initials"]
    if cells.get("known as", "").lower() not in NO_VALUE:
        cells["spellings"] = "; ".join(filter(None, (cells.get("spellings"), _known_as(cells))))
    if term := split_term(cells.get("term", "")):
        cells = {field: day for field, day in zip(("from", "to"), term, strict=True) if day} | cells
    if council := elections.council_of_election(cells.get("election", "")):
        cells = {"council": council, "from": elections.day_of_election(cells["election"])} | cells
    if "council" not in cells and ("council" in headers or "election" in headers):
        column = headers.get("council") or headers["election"]
        raise refusal(f"has no council in row {number}, in the column {column!r}", "Fill it in, or delete the column.")
    _check_dates(cells, number, headers)
    return cells


def _known_as(cells: Cells) -> str:
    """The whole name by which somebody is known. One word is a first name, and no other councillor's surname."""
    known = cells["known as"]
    if " " in known or ";" in known:
        return known
    return f"{known} {cells.get('surname') or last_name(read_registered_name(cells['name'])[0])}"


def _check_dates(cells: Cells, number: int, headers: Mapping[str, str]) -> None:
    def printed(field: str) -> str:
        column = headers.get(field) or headers.get("term") or headers["election"]
        return f"{cells[field]!r} in the column {column!r} of row {number}"

    for field in ("from", "to"):
        if not _is_date_or_empty(cells.get(field, "")):
            raise refusal(f"has {printed(field)}, which is no date", "Write 31/05/2030, May 2030 or 2030.")
    if _is_backwards(cells.get("from", ""), cells.get("to", "")):
        raise refusal(f"has {printed('to')}, which is before the term starts", "Correct one of the two dates.")


def _describe(header: Sequence[str], columns: Mapping[str, int]) -> Iterator[str]:
    names = [" ".join(name.split()) for name in header]
    used = {field: at for field, at in columns.items() if field not in ("votes", "seats", "ballot")}
    yield f"Columns of the list of councillors: {', '.join(f'{field} = {names[at]!r}' for field, at in used.items())}."
    if ignored := [repr(name) for at, name in enumerate(names) if name and at not in used.values()]:
        yield f"Ignored columns: {', '.join(ignored)}. {_HOW_TO_RENAME}"
