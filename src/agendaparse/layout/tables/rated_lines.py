"""Divide a drawn row whose lines each have a status, in a table with rules only between its columns.

    | Dredge the channel | Pilot | Red   |
    | Mend the pier and  |       | Green |
    | the long wall      |       |       |
    | Paint the buoys    | Clerk | Amber |

These are three rows, although a cell is empty and another is wrapped. A status may be level with the top, middle or
bottom of a wrapped cell, so the widest step between two statuses shows where a row ends.
"""

from bisect import bisect_left, bisect_right
from collections.abc import Callable, Sequence
from itertools import pairwise

from agendaparse.document import Box, Run
from agendaparse.layout.lines import text_of
from agendaparse.layout.tables.columns import runs_by_line
from agendaparse.layout.wording import Wording
from agendaparse.utils.grouping import group_consecutive

MIN_STATUSES = 3  # in a cell of a table that also has rules between some rows
MIN_STATUSES_IN_BODY = 2  # in a cell of a drawn row that is most of its table
STATUS_SHARE = 0.6  # of the lines of that cell; the others may have words that are not known
MAX_STATUS_WORDS = 6  # in each of them, so that no time is spent on prose
LEVEL_PT = 2.0  # between the baselines of lines that are level, or the lengths of steps that are equal
MAX_LEADING = 1.4  # of a wrapped text, in font sizes

_Lines = dict[float, str]  # the text of a cell on each baseline, from the top


def row_edges(cells: Sequence[Sequence[Run]], wording: Wording, *, is_body: bool) -> list[float]:
    """The heights of the edges between the rows inside a drawn row; none if it is one row.

    Args:
        cells: The runs of each cell that has any, from left to right.
        wording: Recognises statuses.
        is_body: Whether the drawn row is most of its table. Then its titles need not be in the first cell.
    """
    needed = MIN_STATUSES_IN_BODY if is_body else MIN_STATUSES
    if sum(len(cell) >= needed for cell in cells) < 2:
        return []
    is_status = wording.is_status
    printed = [{_baseline(line): text_of(line).strip() for line in runs_by_line(cell)} for cell in cells]
    column = next((n for n, lines in enumerate(printed) if _are_statuses(lines, needed, is_status)), None)
    if column is None:
        return []

    levels = _levels([line for cell in cells for line in runs_by_line(cell)])
    baselines = list(levels)
    texts = [{baselines[bisect_right(baselines, at) - 1]: text for at, text in lines.items()} for lines in printed]
    rated = texts[column]
    leading = MAX_LEADING * max(run.style.size for run in cells[column])
    steps = {below: below - above for above, below in pairwise(baselines)}
    starts = _starts_of_rated_rows(steps, list(_unwrapped(rated, is_status)), leading)
    others = [lines for lines in texts if lines is not rated]
    candidates = others if is_body else [lines for lines in texts[:1] if lines is not rated]
    titles = next((lines for lines in candidates if _has_title_in_each_row(lines, starts)), None)
    if titles is None or not starts:
        return []

    details = [lines for lines in others if lines is not titles]
    row_step = min(steps[at] for at in starts)
    is_padded = row_step > leading
    if not is_padded and details and all(_rows_with_text(lines, starts) < 2 for lines in details):
        return []  # one row with a wrapped title and a list of statuses
    if not is_padded and len(rated) == 2 and sum(map(wording.is_colour, rated.values())) == 1:
        return []  # one status, as a colour and in words: "Amber" above "In progress"
    edges = []
    for above, at in pairwise(levels):
        is_apart = steps[at] > row_step - LEVEL_PT and (is_padded or any(_starts_text(lines, at) for lines in details))
        if at in starts or (is_apart and _starts_text(titles, at)):
            edges.append((_middle(levels[above]) + _middle(levels[at])) / 2)
    return edges


def _levels(lines: Sequence[Sequence[Run]]) -> dict[float, list[Run]]:
    """The runs of all cells on each baseline, from the top."""
    ordered = sorted(lines, key=_baseline)
    groups = group_consecutive(ordered, lambda group, line: _baseline(line) - _baseline(group[0]) <= LEVEL_PT)
    return {_baseline(group[0]): [run for line in group for run in line] for group in groups}


def _unwrapped(lines: _Lines, is_status: Callable[[str], bool]) -> _Lines:
    """The lines of a cell, with each status of two lines on its first: "Not" above "started"."""
    joined: _Lines = {}
    for at, text in lines.items():
        last = next(reversed(joined), None)
        if last is not None and not is_status(joined[last]) and is_status(f"{joined[last]} {text}"):
            joined[last] += f" {text}"
        else:
            joined[at] = text
    return joined


def _are_statuses(lines: _Lines, needed: int, is_status: Callable[[str], bool]) -> bool:
    if len(lines) < needed or any(len(text.split()) > MAX_STATUS_WORDS for text in lines.values()):
        return False
    whole = _unwrapped(lines, is_status)
    if not all(_starts_text(whole, at) for at in whole):
        return False
    return sum(map(is_status, whole.values())) >= max(needed, STATUS_SHARE * len(whole))


def _starts_of_rated_rows(steps: dict[float, float], statuses: Sequence[float], leading: float) -> list[float]:
    """The first baseline of each rated row but the first.

    It follows the last step between two statuses that is wider than the `leading` of wrapped text, or else the widest.
    """
    baselines = list(steps)
    starts = []
    for above, below in pairwise(statuses):
        between = baselines[bisect_right(baselines, above) : bisect_left(baselines, below) + 1]
        too_close = min(leading, max(steps[at] for at in between) - LEVEL_PT)
        starts.append(max(at for at in between if steps[at] > too_close))
    return starts


def _has_title_in_each_row(lines: _Lines, starts: Sequence[float]) -> bool:
    first_lines = {bisect_right(starts, at): at for at in reversed(lines)}
    return len(first_lines) > len(starts) and all(_starts_text(lines, at) for at in first_lines.values())


def _rows_with_text(lines: _Lines, starts: Sequence[float]) -> int:
    return len({bisect_right(starts, at) for at in lines})


def _starts_text(lines: _Lines, at: float) -> bool:
    """Whether a cell has a line on a baseline that does not continue a sentence."""
    return at in lines and not lines[at][:1].islower()


def _baseline(line: Sequence[Run]) -> float:
    return max(run.baseline for run in line)  # not that of a superscript


def _middle(runs: Sequence[Run]) -> float:
    return Box.around([run.box for run in runs]).mid_y
