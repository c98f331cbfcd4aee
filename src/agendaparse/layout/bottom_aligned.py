"""Rows without rules whose cells are aligned at the bottom, so that a number is level with its title's last line.

Only the padding of the cells shows that "Parking Charges in" is not the rest of item 1:

    1.  Minutes                 1 - 2
        Parking Charges in
    2.  the Town Centre         3 - 4
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace
from itertools import pairwise

from agendaparse.document import Box, Line, Segment
from agendaparse.grammar.text import in_capitals
from agendaparse.layout.labels import is_label
from agendaparse.layout.margins import baseline_of
from agendaparse.layout.tolerances import ALIGNED_PT, FULL_LINE_SHARE
from agendaparse.utils.grouping import group_consecutive

SAME_STEP_SHARE = 0.1  # of the leading: steps between baselines that differ by less are equal


def padded_rows(baselines: Sequence[float]) -> list[tuple[int, int]]:
    """The start and end index of each row, if lines have one leading within rows and one padding between; else none."""
    steps = [below - above for above, below in pairwise(baselines)]
    leading = min(steps, default=0.0)
    tolerance = SAME_STEP_SHARE * leading
    paddings = {index: step - leading for index, step in enumerate(steps, 1) if step - leading > tolerance}
    if not paddings or max(paddings.values()) - min(paddings.values()) > tolerance:
        return []
    return list(pairwise([0, *paddings, len(baselines)]))


def with_numbers_at_top(lines: Sequence[Line]) -> list[Line]:
    """The lines of a page, with the number and other cells of each such row moved up to its first line."""
    moved = list(lines)
    for span in _numbered_lists(lines):
        own = lines[span]
        rows = [own[start:end] for start, end in padded_rows([baseline_of(_title(line)) for line in own])]
        if rows and all(map(_is_numbered_at_bottom, rows)):
            moved[span] = [line for row in rows for line in _aligned_at_top(row)]
    return moved


def _is_numbered(line: Line) -> bool:
    first = line.segments[0].text
    return len(line.segments) > 1 and first[:1].isdecimal() and is_label(first)


def _title(line: Line) -> Segment:
    return line.segments[1 if _is_numbered(line) else 0]


def _numbered_lists(lines: Sequence[Line]) -> Iterator[slice]:
    """Each series of lines whose titles have one left edge, if it ends with a numbered line."""
    if not any(map(_is_numbered, lines)):
        return
    lefts = [_title(line).box.x0 for line in lines]
    for group in group_consecutive(range(len(lines)), lambda group, n: abs(lefts[n] - lefts[group[0]]) <= ALIGNED_PT):
        if _is_numbered(lines[group[-1]]):
            yield slice(group[0], group[-1] + 1)


def _is_numbered_at_bottom(row: Sequence[Line]) -> bool:
    """Whether only the last line has a number, and the line above wraps into it, unlike a heading."""
    *upper, last = row
    if not _is_numbered(last) or any(map(_is_numbered, upper)):
        return False
    if not upper:
        return True
    above = _title(upper[-1])
    title = _title(last)
    if above.runs[-1].style != title.runs[0].style or above.text.endswith(":"):
        return False
    if above.text.isupper() and not in_capitals(title.text):
        return False
    return above.box.width >= FULL_LINE_SHARE * title.box.width or title.text[:1].islower()


def _aligned_at_top(row: Sequence[Line]) -> Sequence[Line]:
    """The lines of a row, with the cells that have only its last line moved to its first."""
    if len(row) == 1:
        return row
    first, *middle, last = row
    rise = baseline_of(_title(last)) - baseline_of(_title(first))
    top = list(first.segments)
    bottom = []
    for segment in last.segments:
        if any(segment.box.overlap_x(above.box) > 0 for above in row[-2].segments) or segment is _title(last):
            bottom.append(segment)
        else:
            top.append(_raised(segment, rise))
    top.sort(key=lambda segment: segment.box.x0)
    return [Line(first.page, top), *middle, Line(last.page, bottom)]


def _raised(segment: Segment, rise: float) -> Segment:
    def raised(box: Box) -> Box:
        return box._replace(top=box.top - rise, bottom=box.bottom - rise)

    runs = [replace(run, box=raised(run.box), baseline=run.baseline - rise) for run in segment.runs]
    return Segment(segment.text, raised(segment.box), runs)
