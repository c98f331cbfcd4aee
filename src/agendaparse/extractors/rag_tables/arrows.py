"""The direction of a drawn arrow, from its outline."""

from collections.abc import Sequence
from functools import lru_cache

from agendaparse.document import Box, Shape
from agendaparse.grammar.tables.status import Arrow

NEAR_END = 0.05  # share of the length, from either end, at which widths are compared
TAPER = 1.6  # how much wider the tail must be than the tip
SMALLEST = 2.0  # points
FLAT = 1.8  # width of a horizontal arrow or bar, as a multiple of its height

Points = tuple[tuple[float, float], ...]


def arrow_of(drawings: Sequence[Shape]) -> Arrow | None:
    """Where the arrow among these drawings points; None if there is none, or if two disagree."""
    if not drawings:  # most cells
        return None
    outlines = (shape.points for shape in drawings if len(shape.points) >= 3 and shape.kind == "drawing")
    found = {arrow for points in outlines if (arrow := _points_to(points)) is not None}
    return found.pop() if len(found) == 1 else None


@lru_cache(maxsize=512)
def _points_to(points: Points) -> Arrow | None:
    """Where an outline points: towards its narrow end."""
    xs, ys = zip(*points, strict=True)
    box = Box(min(xs), min(ys), max(xs), max(ys))
    if box.width > max(SMALLEST, FLAT * box.height):  # on its side, or a bar for no change
        return "level"
    down, across = _taper(xs, ys), _taper(ys, xs)
    if down is None or across is None or max(down, 1 / down, across, 1 / across) < TAPER:
        return None
    if max(across, 1 / across) >= max(down, 1 / down):
        return "level"
    return "up" if down > 1 else "down"


def _taper(xs: Sequence[float], ys: Sequence[float]) -> float | None:
    """How much wider an outline is at its high end than at its low one, along the second coordinate."""
    low, high = min(ys), max(ys)
    inset = NEAR_END * (high - low)
    least = 0.02 * (high - low)
    if high - low < SMALLEST:
        return None
    edges = list(zip(xs, ys, [*xs[1:], xs[0]], [*ys[1:], ys[0]], strict=True))
    return max(_width(edges, high - inset), least) / max(_width(edges, low + inset), least)


def _width(edges: Sequence[tuple[float, float, float, float]], level: float) -> float:
    """Extent of the outline, along the first coordinate, where the second has this value."""
    crossings = [x0 + (x1 - x0) * (level - y0) / (y1 - y0) for x0, y0, x1, y1 in edges if (y0 > level) != (y1 > level)]
    return max(crossings) - min(crossings) if crossings else 0.0
