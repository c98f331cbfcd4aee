"""Recognise a table with RAG statuses, whose numbered rows are not the items of an agenda or of minutes."""

from __future__ import annotations

from agendaparse.document import Table
from agendaparse.grammar.tables.columns import column_role
from agendaparse.grammar.tables.status import rag_grade


def is_rated(table: Table) -> bool:
    """Whether most rows of a table have a RAG status."""
    rated = [row for row in table.rows if any(len(cell.text) > 1 and rag_grade(cell.text) for cell in row[1:])]
    if len(rated) < 2 or 2 * len(rated) <= len(table.rows):
        return False
    statuses = {cell.text for row in rated for cell in row[1:] if rag_grade(cell.text)}
    has_status_column = any(column_role(cell.text) == "status" for cell in table.rows[0])
    return has_status_column or len(statuses) > 1  # otherwise "Green" may be who presents the items
