"""Recognise a chart, diagram or map whose lines and labels were taken for a table."""

from collections.abc import Iterable, Sequence
from itertools import pairwise, takewhile

from agendaparse.document import Cell, Table
from agendaparse.extractors.rag_tables.cells import fill_status, light_in
from agendaparse.extractors.rag_tables.rows import MAX_TITLE_ROWS, names_columns
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.tables.columns import column_role
from agendaparse.grammar.tables.status import has_words, rag_grade
from agendaparse.utils.grouping import group_by

_TICK = regex.compile(r"£?[0-9][0-9,]{0,14}(?:\.[0-9]{1,3})?[%km]?")  # "20%", "£1,500", "2.5m"

MIN_TICKS = 4  # on an axis; one fewer if it starts at zero
MIN_MAP_SHAPES = 50  # in one cell; an icon has a few
MAX_ICON_RATIO = 3.0  # between the areas of the icons in a column
MIN_ROW_LAYOUTS = 3  # ways to divide the rows of a diagram; a table with group headings has two


def is_chart(table: Table) -> bool:
    """Whether a grid has an axis, bars or a large drawing, and neither headers nor the words of RAG."""
    if _has_header(table):
        return False
    columns = group_by(table.cells, lambda cell: cell.column)
    has_map = any(len(cell.drawings) >= MIN_MAP_SHAPES and 2 * cell.rowspan > len(table.rows) for cell in table.cells)
    is_drawn = has_map or _has_axis(table) or any(map(_has_unequal_shapes, columns.values()))
    return is_drawn and not any(rag_grade(cell.text) for cell in table.cells)


def may_be_diagram(table: Table) -> bool:
    """Whether a grid with drawings is irregular and mostly without text. This is too weak a sign to refuse rows."""
    if _has_header(table) or any(rag_grade(cell.text) for cell in table.cells):
        return False
    layouts = {tuple(cell.colspan for cell in row) for row in table.rows}
    is_sparse = 2 * sum(bool(cell.text) for cell in table.cells) < len(table.cells)
    return is_sparse and len(layouts) >= MIN_ROW_LAYOUTS and any(cell.drawings for cell in table.cells)


def _has_header(table: Table) -> bool:
    """Whether every column has a name, or a row near the top has usual headers."""
    if sum(has_words(cell.text) for cell in table.rows[0]) == table.width:
        return True
    top = table.rows[:MAX_TITLE_ROWS]
    return any(map(names_columns, top)) or any(column_role(cell.text) == "status" for cell in top[0])


def _has_axis(table: Table) -> bool:
    """Whether a scale runs up the first column, or from zero along the top or the bottom."""
    if _is_scale(_ticks(cell for cell in table.cells if cell.column == 0)[::-1]):
        return True
    across = map(_ticks, (table.rows[0], table.rows[-1]))
    return any(_is_scale(ticks) and _value(ticks[0]) == 0 for ticks in across)


def _ticks(cells: Iterable[Cell]) -> list[str]:
    """The numbers that uncoloured cells start with. Several labels of an axis may share a cell."""
    plain = (cell for cell in cells if not fill_status(cell))
    return [word for cell in plain for word in takewhile(_TICK.fullmatch, cell.text.split())]


def _value(tick: str) -> float:
    return float(tick.strip("£%km").replace(",", ""))


def _is_scale(ticks: Sequence[str]) -> bool:
    """Whether numbers rise in equal steps. Without a unit or a zero, steps of 1 may be references or years."""
    steps = {round(higher - lower, 3) for lower, higher in pairwise(map(_value, ticks))}
    if len(steps) != 1 or min(steps) <= 0:
        return False
    if _value(ticks[0]) == 0:
        return len(ticks) >= MIN_TICKS - 1
    return len(ticks) >= MIN_TICKS and not (steps == {1} and ticks[0].isdecimal())


def _has_unequal_shapes(cells: Sequence[Cell]) -> bool:
    """Whether the main shapes in coloured cells differ in size, as bars and areas do. Icons are alike."""
    drawn = (cell.drawings for cell in cells if cell.drawings and light_in(cell))
    areas = [max(shape.box.width * shape.box.height for shape in shapes) for shapes in drawn]
    return bool(areas) and max(areas) > MAX_ICON_RATIO * min(areas)
