"""Divide a drawn row whose lines each have a status, in a table with rules only between its columns.

    | Dredge the channel | Pilot | Red   |
    | Mend the pier and  |       | Green |
    | the long wall      |       |       |
    | Paint the buoys    | Clerk | Amber |

These are three rows, although a cell is empty and another is wrapped.
"""

from __future__ import annotations

from collections.abc import Callable, Sequence
from itertools import pairwise

from agendaparse.document import Box, Run
from agendaparse.layout.lines import text_of
from agendaparse.layout.tables.columns import runs_by_line
from agendaparse.layout.tables.tolerances import BASELINE_STEP

MIN_STATUSES = 3  # in a cell of a table that also has rules between some rows
MIN_STATUSES_IN_BODY = 2  # in a cell of a drawn row that is most of its table
STATUS_SHARE = 0.6  # of the lines of that cell; the others may have words that are not known

_Lines = dict[int, str]  # the text of a cell on each baseline


def row_edges(cells: Sequence[Sequence[Run]], is_status: Callable[[str], bool], *, is_body: bool) -> list[float]:
    """The heights of the edges between the rows inside a drawn row; none if it is one row.

    Args:
        cells: The runs of each cell that has any, from left to right.
        is_status: Whether a text is a status and nothing else.
        is_body: Whether the drawn row is most of its table. Then its titles need not be in the first cell.
    """
    needed = MIN_STATUSES_IN_BODY if is_body else MIN_STATUSES
    if sum(len(cell) >= needed for cell in cells) < 2:
        return []
    texts = [{_baseline(line): text_of(line).strip() for line in runs_by_line(cell)} for cell in cells]
    statuses = next((lines for lines in texts if _are_statuses(lines, needed, is_status)), None)
    if statuses is None:
        return []
    others = [lines for lines in (texts if is_body else texts[:1]) if lines is not statuses]
    titles = next((lines for lines in others if all(_starts_text(lines, at) for at in statuses)), None)
    if titles is None:
        return []
    lines = runs_by_line(run for cell in cells for run in cell)
    steps = [(_baseline(below) - _baseline(above), above, below) for above, below in pairwise(lines)]
    row_step = min((step for step, _, below in steps if _baseline(below) in statuses), default=0)
    edges = []
    for step, above, below in steps:
        at = _baseline(below)
        is_unrated_row = _starts_text(titles, at) and step >= row_step - 1  # a wrapped line is often closer
        if at in statuses or is_unrated_row:
            edges.append((_middle(above) + _middle(below)) / 2)
    return edges


def _are_statuses(lines: _Lines, needed: int, is_status: Callable[[str], bool]) -> bool:
    if len(lines) < needed or not all(_starts_text(lines, at) for at in lines):
        return False
    return sum(map(is_status, lines.values())) >= max(needed, STATUS_SHARE * len(lines))


def _starts_text(lines: _Lines, at: int) -> bool:
    """Whether a cell has a line on a baseline that does not continue a sentence."""
    return at in lines and not lines[at][:1].islower()


def _baseline(line: Sequence[Run]) -> int:
    return round(line[0].baseline / BASELINE_STEP)


def _middle(line: Sequence[Run]) -> float:
    return Box.around([run.box for run in line]).mid_y
