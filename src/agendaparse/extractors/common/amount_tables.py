"""Recognise a table of sums of money."""

from agendaparse.document import Table
from agendaparse.document.rows import filled_rows
from agendaparse.grammar import lazy_regex as regex

_MOST = 0.6  # share of the rows

AMOUNT = regex.compile(r"[-(]*(?:£ ?\d[\d,.]*[kmbn]*|\d{1,3}(?:,\d{3})+(?:\.\d+)?)\)?")  # unlike a page or a section


def holds_amounts(table: Table) -> bool:
    """Whether most rows have an amount after their first cell, so that a table is data however it is labelled."""
    rows = filled_rows(table.rows)
    count = sum(any(AMOUNT.fullmatch(cell.text) for cell in row[1:]) for row in rows)
    return count >= max(2, _MOST * len(rows))
