"""The tables printed in minutes and reports, for exporters that write each one separately."""

from collections.abc import Iterator
from itertools import islice
from typing import Final, NamedTuple

from agendaparse.archive.export.rowsets import Rowset
from agendaparse.models import AgendaPack, Table

MAX_TABLES: Final = 500
"""The most tables that are written separately. `table_cells` always has all of them."""


class PrintedTable(NamedTuple):
    """A table, the name of its file, and its title or else that of its minute or report."""

    source: str | None
    title: str | None
    table: Table


def printed_tables(rowset: Rowset) -> Iterator[PrintedTable]:
    """Return the first `MAX_TABLES` tables of minutes and reports, in printed order. RAG tables are not included."""
    return islice((printed for pack in rowset.packs() for printed in _tables(pack)), MAX_TABLES)


def _tables(pack: AgendaPack) -> Iterator[PrintedTable]:
    name = pack.source.name
    for minutes in pack.minutes:
        for item in minutes.items:
            yield from (PrintedTable(name, table.title or item.title, table) for table in item.tables)
    for report in pack.reports:
        yield from (PrintedTable(name, table.title or report.title, table) for table in report.tables)
