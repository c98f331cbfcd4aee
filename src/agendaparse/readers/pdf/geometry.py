"""The geometry of runs, for both PDF engines: their boxes and direction, and when two are one.

Tolerances are in ems (multiples of the font size) unless their name ends in `_PT`.
"""

from bisect import bisect_left
from collections.abc import Iterable, Sequence

from agendaparse.document import Box, Run, Shape
from agendaparse.document.content import ASCENT, DESCENT
from agendaparse.document.geometry import new_box

MIDDLE = 0.3  # from the baseline to the middle of the lower-case letters
MAX_SLOPE = 0.1  # of a baseline or stem that counts as straight; scans are never exactly straight
SAME_BASELINE_PT = 0.2
# Between two runs that are one:
MAX_OVERLAP = 0.3
MAX_GAP = 0.5
MAX_GAP_WITH_SPACE = 0.8
MIN_SPACE = 0.2
EDGE_SLACK_PT = 1.0

VerticalEdge = tuple[float, float, float]
"""Its x, top and bottom."""


def text_box(ink: Box, x: float, y: float, size: float, rotation: int) -> Box:
    """The box from ascent to descent of text that starts at (x, y) and is as long as `ink`."""
    above, below = ASCENT * size, DESCENT * size
    if size < 0:
        above, below = -below, -above
    if rotation in (180, 90):  # the tops of the letters point down or to the right
        above, below = below, above
    if rotation in (0, 180):
        return new_box((ink.x0, y - above, ink.x1, y + below))
    return Box(x - above, ink.top, x + below, ink.bottom)


def text_middle(run: Run) -> float:
    """The y of the middle of a horizontal run's letters."""
    return run.baseline - MIDDLE * run.style.size


def rotation_of(dx: float, dy: float) -> int:
    """The reading direction in degrees clockwise, from the direction of the baseline (y grows downwards)."""
    if abs(dx) >= abs(dy):
        return 0 if dx >= 0 else 180
    return 90 if dy > 0 else 270


def is_askew(dx: float, dy: float) -> bool:
    """Whether a baseline is neither horizontal nor vertical."""
    return min(abs(dx), abs(dy)) > MAX_SLOPE * max(abs(dx), abs(dy))


def is_slanted(dx: float, dy: float) -> bool:
    """Whether stems in this direction imitate an italic font."""
    return abs(dx) > MAX_SLOPE * abs(dy)


def vertical_edges(shapes: Iterable[Shape]) -> list[VerticalEdge]:
    """The vertical rules and the sides of areas and frames, from left to right."""
    edges: list[VerticalEdge] = []
    for shape in shapes:
        x0, top, x1, bottom = shape.box
        if shape.kind == "rule" and bottom - top > x1 - x0:
            edges.append(((x0 + x1) / 2, top, bottom))
        elif shape.kind in ("area", "frame"):
            edges += ((x0, top, bottom), (x1, top, bottom))
    return sorted(edges)


def has_edge_between(edges: Sequence[VerticalEdge], left: float, right: float, y: float) -> bool:
    """Whether an edge crosses the horizontal line from `left` to `right` at `y`."""
    for index in range(bisect_left(edges, (left - EDGE_SLACK_PT,)), len(edges)):
        x, top, bottom = edges[index]
        if x > right + EDGE_SLACK_PT:
            return False
        if top <= y <= bottom:
            return True
    return False


def merge(last: Run, run: Run, edges: Sequence[VerticalEdge] = ()) -> bool:
    """Append `run` to `last` if they are one text that the producer wrote in two parts. Return whether it did.

    Runs on either side of one of the `edges` are in different cells, and are not merged.
    """
    if abs(last.baseline - run.baseline) > SAME_BASELINE_PT or last.mcid != run.mcid or not _are_alike(last, run):
        return False
    gap = run.box.x0 - last.box.x1
    size = last.style.size
    has_space = last.text.endswith(" ") or run.text.startswith(" ")  # boxes exclude the spaces at their ends
    if not -MAX_OVERLAP * size <= gap <= (MAX_GAP_WITH_SPACE if has_space else MAX_GAP) * size:
        return False
    spaced = has_space or gap > MIN_SPACE * size
    if spaced and edges and has_edge_between(edges, last.box.x1, run.box.x0, text_middle(last)):
        return False
    last.text = f"{last.text.rstrip()} {run.text.lstrip()}" if spaced else last.text + run.text
    last.box = Box.around((last.box, run.box))
    return True


def _are_alike(last: Run, run: Run) -> bool:
    if last.style is not run.style or last.rotation or run.rotation or run.starts_column or run.typed_spaces:
        return False
    return last.in_xobject == run.in_xobject and last.hidden == run.hidden and last.superscript == run.superscript
