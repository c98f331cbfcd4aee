"""Widen a grid that is drawn only around the figures of a table, so that it has the labels of their rows."""

from collections.abc import Sequence
from dataclasses import replace

from agendaparse.document import Run
from agendaparse.grammar.tables.cell_numbers import is_figure
from agendaparse.layout.tables.columns import has_word, runs_by_line
from agendaparse.layout.tables.edges import SNAP, Edge
from agendaparse.layout.tables.grid import RuledGrid

MIN_ROWS = 2
LABELLED_SHARE = 0.75  # of the lines of figures have a label beside the grid
MAX_OTHER_LINES = 1.0  # beside the grid for each label: headings and wrapped labels. Running text has more


def with_outer_labels(grid: RuledGrid, runs: Sequence[Run], grids: Sequence[RuledGrid]) -> RuledGrid:
    """The grid with a further column on its left, if its figures have no labels but those printed there."""
    box = grid.box
    level = [run for run in runs if box.top <= run.box.mid_y <= box.bottom and not run.rotation]
    others = [other.box for other in grids if other is not grid]
    beside = [run for run in level if run.box.x1 <= box.x0 + SNAP and run.text.strip()]
    if not beside or any(other.contains(run.box.mid_x, run.box.mid_y) for other in others for run in beside):
        return grid
    inside = runs_by_line(run for run in level if box.x0 < run.box.mid_x < box.x1)
    figures = [line for line in inside if any(is_figure(run.text) for run in line)]
    if len(figures) < MIN_ROWS or any(has_word(line[0].text) for line in figures):
        return grid
    words = runs_by_line(run for run in beside if has_word(run.text))
    labelled = sum(any(label[0].box.overlap_y(line[0].box) > 0 for label in words) for line in figures)
    if labelled < LABELLED_SHARE * len(figures) or len(words) - len(inside) > MAX_OTHER_LINES * labelled:
        return grid
    left = min(run.box.x0 for run in beside) - SNAP
    horizontal = [edge._replace(start=left) if edge.start <= box.x0 + SNAP else edge for edge in grid.horizontal]
    vertical = [Edge(box.x0, box.top, box.bottom, False), *grid.vertical]
    return replace(grid, xs=[left, *grid.xs], horizontal=horizontal, vertical=vertical, open_left=True)
