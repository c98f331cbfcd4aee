"""Distinguish a table of data from clauses that are set in a table.

Such clauses may have references to the rest of their report beside them:

Recommendations                       Paragraph   Annex
A. approves the ferry contract.       3.1         2
B. notes the advice of the master.    4.2         N/A
"""

from collections.abc import Sequence

from agendaparse.document.blocks import Cell, Table
from agendaparse.document.rows import filled_rows
from agendaparse.grammar.numbers.labels import parse_label
from agendaparse.grammar.reports.cross_references import is_cross_reference
from agendaparse.grammar.sentences import ends_clause


def reference_cells(table: Table) -> list[Cell]:
    """The cells to the right of a table's clauses, if all of them are references or their headers; otherwise none."""
    cells = [cell for cell in table.cells if cell.text]
    if not cells:
        return []
    column = max(cells, key=lambda cell: len(cell.text)).column
    beside = [cell for cell in cells if cell.column > column]
    if not beside or not all(is_cross_reference(cell.text) for cell in beside):
        return []
    referring = {cell.row for cell in beside}
    texts = [cell for cell in cells if cell.row in referring and cell.column == column]
    return beside if 2 * sum(map(_is_clause, texts)) > len(texts) else []


def holds_clauses(table: Table) -> bool:
    """Whether most rows of a table are running text, and not a name with its figures."""
    rows = filled_rows(table.rows)
    return 2 * sum(map(_is_running_text, rows)) > len(rows) or bool(reference_cells(table))


def _is_running_text(row: Sequence[Cell]) -> bool:
    """Whether a row ends as a clause does, or has one text with at most its number before it."""
    text = max(row, key=lambda cell: len(cell.text))
    is_alone = text is row[-1] and all(_is_number(cell.text) for cell in row[:-1])
    return is_alone or ends_clause(text.text)


def _is_number(text: str) -> bool:
    """Whether a text is only the number or letter of a clause, with or without its stop."""
    return " " not in text and any(parse_label(f"{text}{stop} x") for stop in ("", "."))


def _is_clause(cell: Cell) -> bool:
    return cell.blocks[0].label is not None or ends_clause(cell.text)
