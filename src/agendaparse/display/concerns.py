"""The indicators of an item that need attention: those that are red, and those whose status fell."""

from collections.abc import Iterator, Sequence
from typing import NamedTuple

from agendaparse.display.record_tables import short_headers
from agendaparse.display.status import status_word
from agendaparse.display.view import Cell, Content, DisplayTable, Line, not_shown, shortened, status_cell
from agendaparse.display.wording import cited, counted, joined
from agendaparse.matching.repeats import distinct_rows, find_repeats
from agendaparse.models import RagRow, RagTable
from agendaparse.models.navigation import file_name
from agendaparse.utils.grouping import group_pairs

MAX_CONCERNS = 12  # of one item
MAX_TITLE_CHARS = 200  # of a row
_FALLS = {("green", "amber"), ("green", "red"), ("amber", "red")}


class _FiledRow(NamedTuple):
    row: RagRow
    file: str | None


def concerns(tables: Sequence[RagTable], agenda_file: str | None) -> Iterator[Content]:
    """The red rows of some tables, and then those that fell; nothing if there are none.

    Each indicator is shown once, under the name of its file, unless they are all in `agenda_file`.
    """
    distinct = zip(tables, distinct_rows(tables, find_repeats(tables)), strict=True)
    rows = [_FiledRow(row, file_name(table)) for table, own in distinct for row in own.values()]
    red = [filed for filed in rows if _is_red(filed.row)]
    fallen = [filed for filed in rows if _has_fallen(filed.row) and not _is_red(filed.row)]
    if not red and not fallen:
        return
    total = counted(len(rows), "rated row")
    yield Line(joined((f"{len(red):,} red of {total}", fallen and f"{len(fallen):,} fell from green to amber")))
    shown = [*red, *fallen][:MAX_CONCERNS]
    by_file = group_pairs((file, row) for row, file in shown)
    for file, own in by_file.items():
        if file and set(by_file) != {agenda_file}:
            yield Line(f"In {file}:", "faint")
        yield DisplayTable((), list(map(_cells, own)))
    yield not_shown(len(red) + len(fallen) - len(shown), "row", "papers_for(number).rag_tables")


def _is_red(row: RagRow) -> bool:
    return row.status == "red" or bool(_red_aspects(row))


def _red_aspects(row: RagRow) -> list[str]:
    """What is red in the row of a dashboard, which has no overall status."""
    names = {} if row.status else short_headers(list(row.ratings))
    return [name for header, name in names.items() if row.ratings[header] == "red"]


def _has_fallen(row: RagRow) -> bool:
    return (row.previous_status, row.status) in _FALLS


def _cells(row: RagRow) -> tuple[Cell, ...]:
    figures = ", ".join(filter(None, (row.actual, row.target and f"target {row.target}")))
    was = _has_fallen(row) and f"was {status_word(row.previous_status)}"
    text = joined((shortened(row.title, MAX_TITLE_CHARS) or row.ref, ", ".join(_red_aspects(row)), figures, was))
    return status_cell(row.status or "red"), cited(row.where), text
