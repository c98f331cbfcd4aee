"""Rows without rules whose cells are aligned at the bottom, so that a number is level with its title's last line.

Only the padding of the cells shows that "Parking Charges in" is not the rest of item 1:

    1.  Minutes                 1 - 2
        Parking Charges in
    2.  the Town Centre         3 - 4

Cells that are centred vertically have the same fault, and show it by a number that is halfway between two lines.
"""

from collections.abc import Iterator, Sequence
from dataclasses import replace
from itertools import pairwise, zip_longest

from agendaparse.document import Box, Line, Segment
from agendaparse.document.rows import group_into_columns
from agendaparse.grammar.text import in_capitals
from agendaparse.layout.labels import is_label
from agendaparse.layout.margins import baseline_of, size_of
from agendaparse.layout.tolerances import ALIGNED_PT, FULL_LINE_SHARE, MAX_LABEL_GAP_PT
from agendaparse.utils.grouping import group_consecutive

SAME_STEP_SHARE = 0.1  # of the leading: steps between baselines that differ by less are equal
CENTRED_PT = 1.0  # by which a number may miss the middle of its row
MAX_HALF_STEP_EM = 1.05  # from a centred number to the line above it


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
    for span in _numbered_tables(lines):
        if rows := _centred_rows(lines[span]) or _rows_beside_taller_cells(lines[span]):
            moved[span] = [line for row in rows for line in _aligned_at_top(row)]
            return moved
    for span in _numbered_lists(lines):
        own = lines[span]
        rows = [own[start:end] for start, end in padded_rows([baseline_of(_title(line)) for line in own])]
        if rows and all(map(_is_numbered_at_bottom, rows)):
            moved[span] = [line for row in rows for line in _aligned_at_top(row)]
    return moved


def _is_numbered(line: Line) -> bool:
    return len(line.segments) > 1 and _starts_with_number(line)


def _title(line: Line) -> Segment:
    return line.segments[1 if _is_numbered(line) else 0]


def _starts_with_number(line: Line) -> bool:
    first = line.segments[0].text
    return first[:1].isdecimal() and is_label(first)


def _baseline(line: Line) -> float:
    return baseline_of(line.segments[0])


def _has_later_column(line: Line) -> bool:
    """Whether a line has a number, and a cell that is too far from it to be its title."""
    return line.segments[-1].box.x0 - line.segments[0].box.x1 > MAX_LABEL_GAP_PT and _starts_with_number(line)


def _numbered_tables(lines: Sequence[Line]) -> Iterator[slice]:
    """Each series of lines that start with a number or to the right of the numbers, if a row has a later column."""
    numbered = next((line for line in lines if len(line.segments) > 1 and _has_later_column(line)), None)
    if numbered is None:
        return
    edge = numbered.segments[0].box.x1
    is_inside = [_starts_with_number(line) or line.box.x0 > edge for line in lines]
    for group in group_consecutive(range(len(lines)), lambda group, n: is_inside[n] == is_inside[group[0]]):
        if is_inside[group[0]]:
            yield slice(group[0], group[-1] + 1)


def _centred_rows(lines: Sequence[Line]) -> list[Sequence[Line]]:
    """The rows, if each extends as far above its number as below it; else none."""
    if not any(map(_is_between_lines, lines, lines[1:], lines[2:], strict=False)):
        return []
    numbers = [index for index, line in enumerate(lines) if _starts_with_number(line)]
    rows: list[Sequence[Line]] = []
    end = len(lines)
    for number, previous in pairwise([*reversed(numbers), -1]):
        top = 2 * _baseline(lines[number]) - _baseline(lines[end - 1])
        start = next((at for at in range(number, previous, -1) if abs(_baseline(lines[at]) - top) <= CENTRED_PT), None)
        if start is None:
            return []
        rows.append(lines[start:end])
        end = start
    return [*([line] for line in lines[:end]), *reversed(rows)]


def _is_between_lines(above: Line, line: Line, below: Line) -> bool:
    """Whether a number is too close to the lines on both sides to be a line of their column."""
    limit = 2 * MAX_HALF_STEP_EM * size_of(line.segments[0])
    return _starts_with_number(line) and _baseline(below) - _baseline(above) <= limit


def _rows_beside_taller_cells(lines: Sequence[Line]) -> list[Sequence[Line]]:
    """The rows, if each number is on the last line of its row, and a last cell starts above its number; else none."""
    rows = [lines[start:end] for start, end in padded_rows(list(map(_baseline, lines)))]
    tall = [row for row in rows if len(row) > 1]
    if not all(_is_numbered(row[-1]) and not any(map(_starts_with_number, row[:-1])) for row in tall):
        return []
    ends = ((row[-2].segments[-1], row[-1].segments[-1]) for row in tall if len(row[-1].segments) > 2)
    return rows if any(abs(above.box.x0 - last.box.x0) <= ALIGNED_PT for above, last in ends) else []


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
    """The lines of a row, with each cell moved up to start on the first."""
    if len(row) == 1:
        return row
    segments = (segment for line in row for segment in line.segments)
    cells = group_into_columns(segments, lambda segment: segment.box, lambda a, b: a.overlap_x(b) > 0)
    raised = [[_raised(part, baseline_of(cell[0]) - _baseline(row[0])) for part in cell] for cell in cells]
    return [Line(row[0].page, [part for part in parts if part is not None]) for parts in zip_longest(*raised)]


def _raised(segment: Segment, rise: float) -> Segment:
    def raised(box: Box) -> Box:
        return box._replace(top=box.top - rise, bottom=box.bottom - rise)

    runs = [replace(run, box=raised(run.box), baseline=run.baseline - rise) for run in segment.runs]
    return Segment(segment.text, raised(segment.box), runs)
