"""Read a list of councillors as it is published or typed: choose its columns, and check its rows."""

from collections.abc import Iterator, Mapping, Sequence
from functools import cache
from typing import Any, Final, NamedTuple

from agendaparse.archive.councillors import elections
from agendaparse.archive.councillors.days import read_days, split_term
from agendaparse.archive.councillors.elections import Cells
from agendaparse.archive.councillors.headers import NAME_FIELDS, field_of, likeness_to_header, preference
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
    rows = [_checked(cells, number, headers) for number, cells in numbered if _is_councillor(cells, number, headers)]
    if not rows:
        raise refusal(f"has nobody in it{' who was elected to a council' if 'elected' in columns else ''}")
    if "elected" in columns:
        elections.end_at_next_election(rows)
    else:
        elections.require_only_winners(rows)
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


def _choose_columns(header: Sequence[str], rows: Sequence[Sequence[str]]) -> dict[str, int]:
    """The index of each field's column. Of several, it is the one with the best header, or else the first."""
    columns: dict[str, int] = {}
    for at, name in enumerate(header):
        field = field_of(name)
        if field in ("elected", "election", "term"):
            field = _field_by_values(name, field, {row[at] for row in rows} - {""})
        elif field is None and elections.has_losers({row[at] for row in rows}):
            field = "elected"
        if field and (field not in columns or preference(name, field) > preference(header[columns[field]], field)):
            columns[field] = at
    fields = list(map(field_of, header))
    if "election" in columns and "elected" in fields:  # until the count, the column of results is empty
        columns.setdefault("elected", fields.index("elected"))
    return columns


def _field_by_values(header: str, field: str, values: set[str]) -> str | None:
    """The field of a column whose header can mean several things, as "Elected" can mean when or whether."""
    if not values:
        return None
    if field == "term":
        return field if all(map(split_term, values)) else None
    if field == "elected" and elections.are_results(values):
        return field
    if field == "election" and all(map(elections.is_election_id, values)):
        return field
    return "from" if header.strip().lower() in ("elected", "election") and any(map(read_days, values)) else None


def _is_councillor(cells: Cells, number: int, headers: Mapping[str, str]) -> bool:
    """Whether a row has a name and, in the results of elections, whether that is a winner of a council's seat."""
    name = cells.get("name") or cells.get("surname", "")
    if name.lower() in NO_VALUE or name.isdecimal():  # a number is a total
        return False
    if "election" in cells and not elections.council_of_election(cells["election"]):
        return False
    has_won = elections.has_won(cells.get("elected", "")) if "elected" in headers else True
    if has_won is None:
        place = f"in the column {headers['elected']!r} of row {number}"
        raise refusal(f"has {cells['elected']!r} {place}, which does not say who was elected", "Write yes or no.")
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
        if cells.get(field, "").lower() not in NO_VALUE and read_days(cells[field]) is None:
            raise refusal(f"has {printed(field)}, which is no date", "Write 31/05/2030, May 2030 or 2030.")
    start, end = read_days(cells.get("from", "")), read_days(cells.get("to", ""))
    if start and end and end.last < start.first:
        raise refusal(f"has {printed('to')}, which is before the term starts", "Correct one of the two dates.")


def _describe(header: Sequence[str], columns: Mapping[str, int]) -> Iterator[str]:
    names = [" ".join(name.split()) for name in header]
    used = {field: at for field, at in columns.items() if field not in ("votes", "seats")}
    yield f"Columns of the list of councillors: {', '.join(f'{field} = {names[at]!r}' for field, at in used.items())}."
    if ignored := [repr(name) for at, name in enumerate(names) if name and at not in used.values()]:
        yield f"Ignored columns: {', '.join(ignored)}. {_HOW_TO_RENAME}"
