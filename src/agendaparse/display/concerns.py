"""The indicators of an item that need attention: those that are red, and those whose status fell."""

from collections import Counter
from collections.abc import Iterator, Sequence
from typing import NamedTuple

from agendaparse.display.record_tables import rag_rows_table, short_headers
from agendaparse.display.status import COLOURS, status_word
from agendaparse.display.view import (
    Cell,
    Content,
    DisplayPart,
    DisplayTable,
    Line,
    StatusCell,
    not_shown,
    section,
    shortened,
    status_cell,
)
from agendaparse.display.wording import cited_row, counted, joined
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


def red_indicators(tables: Sequence[RagTable]) -> DisplayPart | None:
    """All the red rows of some tables, below the count of each status; None if there are no rows.

    An indicator that is printed twice is shown once, under the table that first prints it.
    """
    repeats = find_repeats(tables)
    placed = [
        (min([(number, index), *repeats.get((number, index), ())]), row)
        for number, own in enumerate(distinct_rows(tables, repeats))
        for index, row in own.items()
    ]
    if not placed:
        return None
    placed.sort(key=lambda pair: pair[0])
    counts = Counter("red" if _is_red(row) else row.status for _, row in placed)
    totals = [StatusCell(status, f"{counts[status]:,} {status_word(status)}") for status in COLOURS if counts[status]]
    red = [(joined((tables[number].title, row.group)), row) for (number, _), row in placed if _is_red(row)]
    table = rag_rows_table([row for _, row in red])._replace(groups=[group for group, _ in red], is_whole=True)
    return section("Red indicators", [DisplayTable((), [totals]), table], f"{len(red):,} of {len(placed):,}")


def has_red_rows(tables: Sequence[RagTable]) -> bool:
    """Whether any indicator of some tables is red."""
    return any(_is_red(row) for table in tables for row in table.rows)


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
    return status_cell(row.status or "red"), cited_row(row), text
