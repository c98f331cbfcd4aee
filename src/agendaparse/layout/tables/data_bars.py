"""A spreadsheet's data bars, whose ends are not borders and whose colour is not a rating."""

from collections import defaultdict
from collections.abc import Sequence

from agendaparse.document import Box, Page, Shape
from agendaparse.grammar.tables.cell_numbers import is_numeric
from agendaparse.layout.tables.edges import MAX_LINE_THICKNESS, SNAP
from agendaparse.layout.tables.marks import MAX_MARK_WIDTH, MAX_MARKS, is_coloured

MIN_LENGTHS = 3  # different ones, among the bars of a column


def without_data_bars(page: Page) -> list[Shape]:
    """The shapes of a page, except fills of one colour that start at one edge and end where no cell does."""
    columns: dict[tuple[int, int], list[Box]] = defaultdict(list)
    coloured = [shape for shape in page.shapes if shape.kind == "area" and shape.fill and is_coloured(shape.fill)]
    for shape in coloured[:MAX_MARKS]:
        if shape.box.width <= MAX_MARK_WIDTH and shape.box.height > MAX_LINE_THICKNESS:
            columns[round(shape.box.x0), shape.fill or 0].append(shape.box)
    uneven = [boxes for boxes in columns.values() if len({round(box.x1) for box in boxes}) >= MIN_LENGTHS]
    bars = {box for boxes in uneven if _are_bars(boxes, page) for box in boxes}
    return [shape for shape in page.shapes if shape.box not in bars] if bars else page.shapes


def _are_bars(boxes: Sequence[Box], page: Page) -> bool:
    """Whether fills are in a column of numbers, and neither end at a border nor fit their numbers as highlights do."""
    column = Box.around(boxes)
    borders = {round(shape.box.x0) + step for shape in page.shapes for step in (-1, 0, 1)}
    numbers = [
        r.box for r in page.runs if 0 <= r.box.mid_x - column.x0 <= MAX_MARK_WIDTH and is_numeric(r.text.strip())
    ]
    beside: dict[int, Box] = {}  # the number of each length of bar
    for box in boxes:
        number = min((number_box for number_box in numbers if box.top < number_box.mid_y < box.bottom), default=None)
        if number is not None and abs(number.mid_x - box.mid_x) > SNAP and round(box.x1) not in borders:
            beside[round(box.x1)] = number
    edges = zip(*((number_box.x0, number_box.mid_x, number_box.x1) for number_box in beside.values()), strict=True)
    return len(beside) >= MIN_LENGTHS and any(max(xs) - min(xs) <= SNAP for xs in edges)  # a chart's labels are ragged
