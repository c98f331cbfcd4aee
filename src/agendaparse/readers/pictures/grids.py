"""Judge a picture again when its words are known, so that the labels of a chart are not taken for cells."""

from collections.abc import Sequence
from dataclasses import replace
from itertools import pairwise
from operator import attrgetter

from agendaparse.document import Box, Run
from agendaparse.document.scales import ALIGNED_PT, Tick, sideways_scales, ticks_of, upright_scales
from agendaparse.readers.pictures.appearance import Content
from agendaparse.utils.grouping import group_consecutive, join_consecutive

MAX_BASELINE_OFFSET = 0.25  # between two cells of a row, in heights of their text
MAX_EDGE_OFFSET_PT = 1.5  # between two cells of a column
MAX_SPACE = 0.5  # between two words of a cell, in heights
MIN_ROWS = 3  # in which columns can be seen


def is_no_table(runs: Sequence[Run], content: Content) -> bool:
    """Whether the words show that a picture needs no review: it is only a chart, or was doubtful and is still so."""
    cells = join_consecutive(runs, _is_same_cell, _joined)
    rows = _figures_after_labels(cells)
    if content == "doubtful table":
        return sum(len(row) > 1 for row in rows) < MIN_ROWS
    if not rows:
        return _has_scale(ticks_of(cells), cells)
    return all(len(row) == 1 for row in rows) and _are_scattered([row[0] for row in rows])  # at the ends of bars


def objection_to(runs: Sequence[Run], content: Content) -> str | None:
    """Why the words that were read in a picture must be left out; None if they suit what it seemed to show."""
    cells = join_consecutive(runs, _is_same_cell, _joined)
    numbers = ticks_of(cells)
    if _has_scale(numbers, cells):
        return "it has the scale of a chart"
    if content == "text":
        return None
    boxes = [cell.box for cell in cells]
    figures = _figures(numbers)
    if _are_scattered(boxes) or _are_scattered(figures):
        return "its words stand in no columns"
    labels = list(set(boxes) - set(figures))
    if 2 * sum(_has_label(figure, labels) for figure in figures) < len(figures):
        return "its figures have no labels"
    return None


def _is_same_cell(left: Run, right: Run) -> bool:
    return left.box.overlap_y(right.box) > 0 and abs(right.box.x0 - left.box.x1) < MAX_SPACE * left.box.height


def _joined(left: Run, right: Run) -> Run:
    return replace(left, text=left.text + right.text, box=Box.around((left.box, right.box)))


def _has_scale(numbers: Sequence[Tick], runs: Sequence[Run]) -> bool:
    """Whether numbers in even steps stand alone. In a table, they each have a row or head a column."""
    for scale in upright_scales(numbers):
        ticks = [run for run in runs if scale.contains(run.box.mid_x, run.box.mid_y)]
        if not all(_has_neighbour(tick, runs) for tick in ticks):
            return True
    lowest = max((run.baseline for run, _ in numbers), default=0.0)
    return any(scale[0][0].baseline > lowest - ALIGNED_PT for scale in sideways_scales(numbers))


def _has_neighbour(run: Run, runs: Sequence[Run]) -> bool:
    offset = MAX_BASELINE_OFFSET * run.box.height
    return any(other is not run and abs(other.baseline - run.baseline) <= offset for other in runs)


def _are_scattered(boxes: Sequence[Box]) -> bool:
    """Whether most texts share no edge and no centre with another, so that a grid of them would be mostly empty."""
    aligned: set[Box] = set()
    for place in map(attrgetter, ("x0", "mid_x", "x1")):
        pairs = pairwise(sorted(boxes, key=place))
        aligned.update(*(pair for pair in pairs if place(pair[1]) - place(pair[0]) <= MAX_EDGE_OFFSET_PT))
    return len(_rows(boxes)) >= MIN_ROWS and 2 * len(aligned) < len(boxes)


def _has_label(figure: Box, labels: Sequence[Box]) -> bool:
    """Whether there are words beside a figure, or over it."""
    return any(
        label.overlap_y(figure) > 0 or (label.top < figure.top and label.overlap_x(figure) > 0) for label in labels
    )


def _figures_after_labels(cells: Sequence[Run]) -> list[list[Box]]:
    """The figures that follow a label, row by row. A figure may have words after it: "12 days"."""
    first_words = [replace(cell, text=cell.text.strip().partition(" ")[0]) for cell in cells]
    figures = _figures(ticks_of(first_words))
    labels = {cell.box for cell in cells} - {run.box for run, _ in ticks_of(cells)}
    return _rows([box for box in figures if any(label.overlap_y(box) > 0 and label.x0 < box.x0 for label in labels)])


def _figures(numbers: Sequence[Tick]) -> list[Box]:
    """The boxes of those numbers that are not just a dash."""
    return [run.box for run, _ in numbers if any(map(str.isdecimal, run.text))]


def _rows(boxes: Sequence[Box]) -> list[list[Box]]:
    return group_consecutive(sorted(boxes, key=lambda box: box.mid_y), lambda row, box: box.mid_y < row[0].bottom)
