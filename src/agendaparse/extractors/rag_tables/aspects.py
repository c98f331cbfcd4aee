"""The ratings that a RAG table prints besides its status, such as cost and time, or inherent and target risk."""

from agendaparse.extractors.rag_tables.columns import RagColumn
from agendaparse.extractors.rag_tables.structure import RagStructure
from agendaparse.grammar.listed import IGNORED_COLUMNS
from agendaparse.grammar.tables.colours import is_pale
from agendaparse.grammar.tables.columns import column_role

_NOT_ASPECTS = ("status", "previous_status", "previous", "direction", "tolerance", "ref", "title", "group")
"""The fields whose colours are the status, an earlier one, or no rating at all."""


def aspect_columns(structure: RagStructure) -> list[RagColumn]:
    """The other columns that rate the rows. Earlier periods belong to the history."""
    status = structure.status
    if status is None:
        return list(structure.aspects)
    taken = {index for role, index in structure.fields.items() if role in _NOT_ASPECTS}
    named = [c for c in structure.columns if c.header and c.index not in taken and c.header not in IGNORED_COLUMNS]
    return [
        c for c in named if not _is_history(c, status) and _grades_many_rows(c, status) and not _restates(c, status)
    ]


def _is_history(column: RagColumn, status: RagColumn) -> bool:
    if column.is_earlier or column.role == "direction":
        return True
    return column.period is not None and column.period != status.period and not column.is_cumulative


def _grades_many_rows(column: RagColumn, status: RagColumn) -> bool:
    """Whether a column has grades in many rows. A single tint is shading, unless the status uses it too."""
    if column.role == "commentary" and not column.shows_colours:
        return False
    if column.is_prose or not column.grades or 2 * len(column.readings) < len(column.cells):
        return False
    if column.variety > 1 or any(grade.source != "colour" for grade in column.grades):
        return True
    fills = {cell.fill for cell in column.cells if cell.fill is not None}
    is_shading = all(map(is_pale, fills)) and fills.isdisjoint(cell.fill for cell in status.cells)
    return column.holds_ratings and not is_shading


def _restates(column: RagColumn, status: RagColumn) -> bool:
    """Whether a column is the status in another form: its words, its coloured result, or part of a coloured row."""
    if column.header == status.header and abs(column.index - status.index) == 1:
        return True
    is_own_rating = column_role(column.header) in (None, "status") and column.header.lower() not in ("status", "score")
    return column.agrees_with(status) and not (is_own_rating and column.holds_ratings)
