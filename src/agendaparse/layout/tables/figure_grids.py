"""Find the rows and columns of text that is known to be a table of figures. Rules and fills help where they are drawn.

Each line with figures is a row, with the wrapped lines of its label. The lines above the first are the header.
"""

import re
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from itertools import pairwise
from statistics import median
from typing import NamedTuple

from agendaparse.document import Box, Run, Shape
from agendaparse.grammar.tables.cell_numbers import is_figure, is_numeric
from agendaparse.layout.tables.edges import SNAP, Edge
from agendaparse.layout.tables.grid import RuledGrid
from agendaparse.utils.grouping import group_consecutive

MAX_OFFSET_EMS = 0.4  # between the middles of two runs of one line
MAX_SPACE_EMS = 0.5  # between two runs of one cell
OVERHANG_PT = 1.5  # of a text into the next column
MAX_TITLE_LINES = 3
MIN_FIGURE_SHARE = 0.25  # of the texts below the header
CROSSING_COST = 2  # how many lines with a gap outweigh one whose text crosses it
WRAPPED_PITCH = 0.85  # the lines of a wrapped label are closer than this share of the distance between rows
MAX_OFF_CENTRE = 0.06  # of its width, for a text that is centred over a table or a group of columns
MIN_BLANK_LINE_EMS = 2.0  # between the baselines on either side of a blank line

_REFERENCE = re.compile(r"\d\d?(?:\.\d\d?)*\.?")  # "4" or "1.2" at the start of a row
_OPEN_END = re.compile(r"(?:[,&/-]|\b(?:and|of|for|to|the|in|on|from))$")


class _Text(NamedTuple):
    """A part of a line that no rule and no wide gap divides."""

    text: str
    box: Box
    runs: Sequence[Run]

    def crosses(self, x: float) -> bool:
        """Whether it continues over a position. Wide spaces do not, as they may be between narrow columns."""
        return any(run.box.x0 + OVERHANG_PT < x < run.box.x1 - OVERHANG_PT for run in self.runs)


@dataclass(eq=False)
class _Line:
    texts: list[_Text]
    box: Box

    @property
    def has_figures(self) -> bool:
        """Whether it has a figure, or only dashes beside its label."""
        are_nil = len(self.texts) > 1 and all(text.text == "-" for text in self.texts[1:])
        return are_nil or any(is_figure(text.text) for text in self.texts)


def find_figure_grids(
    runs: Sequence[Run], shapes: Sequence[Shape], horizontal: Sequence[Edge], vertical: Sequence[Edge]
) -> list[RuledGrid]:
    """The grid of each table of figures among some runs, given what is drawn there and its edges."""
    from_top = sorted((run for run in runs if not run.rotation), key=lambda run: run.box.mid_y)
    lines = [_line(row, vertical) for row in group_consecutive(from_top, _is_level)]
    grids = (_grid(table, shapes, horizontal, vertical) for table in group_consecutive(lines, _continues_table))
    return [grid for grid in grids if grid is not None]


def _is_level(line: Sequence[Run], run: Run) -> bool:
    """Whether a run is on a line. OCR gives a lone figure only a rough baseline and size."""
    return run.box.mid_y - median(other.box.mid_y for other in line) < MAX_OFFSET_EMS * run.style.size


def _line(runs: Sequence[Run], vertical: Sequence[Edge]) -> _Line:
    def continues(before: list[Run], run: Run) -> bool:
        left = before[-1].box
        is_ruled = any(left.mid_x < x < run.box.mid_x for x in _walls(vertical, run.box.mid_y))
        return run.box.x0 - left.x1 < MAX_SPACE_EMS * run.style.size and not is_ruled

    texts = [
        _Text(" ".join(run.text.strip() for run in group), Box.around(run.box for run in group), group)
        for group in group_consecutive(sorted(runs, key=lambda run: run.box.x0), continues)
    ]
    return _Line(texts, Box.around(text.box for text in texts))


def _walls(vertical: Iterable[Edge], y: float) -> list[float]:
    """The positions of the vertical edges that are drawn at a height."""
    return [edge.at for edge in vertical if edge.start < y < edge.end]


def _continues_table(table: list[_Line], line: _Line) -> bool:
    """Whether a line is not the header of another table: words over columns of figures, after a blank line or title."""
    last = next((above for above in reversed(table) if above.has_figures), None)
    if last is None or line.has_figures:
        return True
    figures = [text.box for text in last.texts[1:] if is_figure(text.text)]
    headers = [text for text in line.texts[1:] if any(text.box.overlap_x(box) > 0 for box in figures)]
    is_header = bool(headers) and all(text.runs[0].style.bold or any(map(str.isdecimal, text.text)) for text in headers)
    return not is_header or line.box.bottom - last.box.bottom < MIN_BLANK_LINE_EMS * line.box.height


def _grid(
    lines: Sequence[_Line], shapes: Sequence[Shape], horizontal: Sequence[Edge], vertical: Sequence[Edge]
) -> RuledGrid | None:
    with_figures = [index for index, line in enumerate(lines) if line.has_figures]
    if not with_figures:
        return None
    first, last = with_figures[0], with_figures[-1]
    texts = [text.text for line in lines[first : last + 1] for text in line.texts]
    references = sum(bool(_REFERENCE.fullmatch(line.texts[0].text)) for line in lines[first : last + 1])
    inner = _column_edges(lines[: last + 1], vertical)
    if not inner or sum(map(is_numeric, texts)) - references < MIN_FIGURE_SHARE * len(texts):
        return None
    extent = Box.around(line.box for line in lines if len(line.texts) > 1 or line.has_figures)
    start, end = _header_range(lines[: first + 1], inner[0], extent, horizontal)
    body = _body_rows(lines[end:], inner[0], horizontal)
    while not any(line.has_figures or len(line.texts) > 1 for line in body[-1]):
        body.pop()  # notes
    title = lines[:start] if start <= MAX_TITLE_LINES else []
    box = Box.around(line.box for row in (title, lines[start:end], *body) for line in row)
    xs = [min(box.x0, inner[0]) - SNAP, *inner, max(box.x1, inner[-1]) + SNAP]

    def continues_header(row: list[_Line], line: _Line) -> bool:
        return not _is_ruled_between(row[-1], line, horizontal) and _crossed(row, inner) == _crossed([line], inner)

    header = group_consecutive(lines[start:end], continues_header)
    rows = [title, *header, *body] if title else [*header, *body]
    ys = [box.top, *((above[-1].box.mid_y + below[0].box.mid_y) / 2 for above, below in pairwise(rows)), box.bottom]
    sides = []
    for row, (top, bottom) in zip(rows, pairwise(ys), strict=True):
        spanned = set() if any(line.has_figures for line in row) else _crossed(row, inner)
        if row is title:
            spanned.update(inner)
        elif row in header[:-1]:
            spanned.update(_under_centred_headers(row, xs, vertical))
        sides += [Edge(x, top, bottom, True) for x in xs if x not in spanned]
    return RuledGrid(shapes, xs, ys, [Edge(y, xs[0], xs[-1], True) for y in ys], sides)


def _column_edges(lines: Sequence[_Line], vertical: Sequence[Edge]) -> list[float]:
    """The positions between the columns: the drawn ones, and then those in the most gaps (greedy interval stabbing)."""
    rows = [line for line in lines if len(line.texts) > 1 or line.has_figures]
    texts = [text for line in rows for text in line.texts]
    gaps = [(left.box.x1, right.box.x0) for line in rows for left, right in pairwise(line.texts)]

    def score(x: float) -> int:
        return sum(start <= x <= end for start, end in gaps) - CROSSING_COST * sum(text.crosses(x) for text in texts)

    drawn = {x for line in rows for x in _walls(vertical, line.box.mid_y)}
    edges = [x for x in sorted(drawn) if score(x) > 0]
    gaps = [(start, end) for start, end in gaps if not any(start - SNAP <= x <= end + SNAP for x in edges)]
    ends = sorted({x for gap in gaps for x in gap})
    scores = {x: score(x) for x in ((left + right) / 2 for left, right in pairwise(ends))}
    for x in sorted(scores, key=scores.__getitem__, reverse=True):
        if scores[x] > 1 and any(start <= x <= end for start, end in gaps):
            edges.append(x)
            gaps = [(start, end) for start, end in gaps if not start <= x <= end]
    edges.sort()
    return [x for left, x in pairwise([-SNAP, *edges]) if x in drawn or _has_entries(texts, left, x)]


def _crossed(row: Sequence[_Line], xs: Iterable[float]) -> set[float]:
    return {x for x in xs if any(text.crosses(x) for line in row for text in line.texts)}


def _has_entries(texts: Iterable[_Text], left: float, right: float) -> bool:
    """Whether a column has more than signs, which a spreadsheet sets apart from their figures: "£    1,200"."""
    return any(left < text.box.mid_x < right and text.text not in ("£", "-", "-£") for text in texts)


def _is_ruled_between(upper: _Line, lower: _Line, horizontal: Iterable[Edge]) -> bool:
    """Whether an edge is drawn between two lines, under some text of the one and over some of the other."""
    between = (edge for edge in horizontal if upper.box.mid_y < edge.at < lower.box.mid_y)
    return any(
        all(any(edge.start < text.box.mid_x < edge.end for text in line.texts) for line in (upper, lower))
        for edge in between
    )


def _header_range(lines: Sequence[_Line], labels_end: float, table: Box, horizontal: Sequence[Edge]) -> tuple[int, int]:
    """The start and end of the header, in lines that end with the first figures. A title above it is left out."""
    headers = [
        index
        for index, line in enumerate(lines[:-1])
        if line.texts[-1].box.x0 > labels_end and not (len(line.texts) == 1 and _is_centred(line.box, table))
    ]
    if not headers:
        return len(lines) - 1, len(lines) - 1
    below = range(headers[-1] + 1, len(lines))
    return headers[0], next((at for at in below if _is_ruled_between(lines[at - 1], lines[at], horizontal)), below[0])


def _is_centred(text: Box, area: Box) -> bool:
    return abs(text.mid_x - area.mid_x) <= MAX_OFF_CENTRE * area.width


def _under_centred_headers(row: Sequence[_Line], xs: Sequence[float], vertical: Sequence[Edge]) -> Iterator[float]:
    """The edges of the columns that share a header, which is alone and centred between two drawn edges."""
    drawn = _walls(vertical, row[0].box.mid_y)
    walls = [x for x in xs[1:-1] if x in drawn]
    for left, right in pairwise([xs[0], *walls, xs[-1]] if walls else ()):
        inside = [text.box for line in row for text in line.texts if left < text.box.mid_x < right]
        if inside and all(_is_centred(box, box._replace(x0=left, x1=right)) for box in inside):
            yield from (x for x in xs if left < x < right)


def _body_rows(lines: Sequence[_Line], labels_end: float, horizontal: Sequence[Edge]) -> list[list[_Line]]:
    """Group the lines below the header into rows."""
    pitches = [_pitch(upper, lower) for upper, lower in pairwise(lines) if upper.has_figures and lower.has_figures]
    wrapped_pitch = WRAPPED_PITCH * median(pitches) if pitches else 0.0

    def continues(row: list[_Line], line: _Line) -> bool:
        above = row[-1]
        is_close = _pitch(above, line) < max(wrapped_pitch, WRAPPED_PITCH * line.box.height)
        lacks_label = line.box.x0 > labels_end and not above.has_figures
        is_one_phrase = line.texts[0].text[0].islower() or _OPEN_END.search(above.texts[0].text) is not None
        return is_close or lacks_label or is_one_phrase

    bands = group_consecutive(lines, lambda band, line: not _is_ruled_between(band[-1], line, horizontal))
    rows = []
    for band in bands:
        is_one_row = band is not bands[-1] or _is_closed_below(band[-1], horizontal)
        if is_one_row and sum(line.has_figures for line in band) == 1:
            rows.append(band)
        else:
            rows += [row for close in group_consecutive(band, continues) for row in _with_figures_once(close)]
    return rows


def _is_closed_below(line: _Line, horizontal: Iterable[Edge]) -> bool:
    return any(edge.at > line.box.mid_y for edge in horizontal)


def _with_figures_once(lines: list[_Line]) -> Iterator[list[_Line]]:
    """Cut close lines at the widest space between each two that have figures."""
    with_figures = [index for index, line in enumerate(lines) if line.has_figures]
    cuts = [
        max(range(upper + 1, lower + 1), key=lambda at: _pitch(lines[at - 1], lines[at]))
        for upper, lower in pairwise(with_figures)
    ]
    return (lines[start:end] for start, end in pairwise([0, *cuts, len(lines)]))


def _pitch(upper: _Line, lower: _Line) -> float:
    return lower.box.mid_y - upper.box.mid_y
