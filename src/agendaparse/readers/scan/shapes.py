"""Convert the rules and fills of an image to the shapes that layout reads."""

from collections.abc import Iterable, Iterator

from agendaparse.document import Box, Shape
from agendaparse.readers.scan.components import Rect
from agendaparse.readers.scan.engine import Pixels
from agendaparse.readers.scan.fills import Colour, fill_colour
from agendaparse.readers.scan.rules import Rules


def in_points(rect: Iterable[float], dpi: int) -> Box:
    """Convert a rectangle in pixels."""
    return Box(*(round(edge * 72 / dpi, 2) for edge in rect))


def drawn_shapes(
    pixels: Pixels, paper: Colour, rules: Rules, fills: Iterable[tuple[Rect, int]], dpi: int
) -> Iterator[Shape]:
    """Yield fills and rules as shapes in points. Rules are thinned, because scanning thickens them."""
    cells = ((cell, fill_colour(pixels, cell, paper)) for cell in rules.cells)
    for rect, fill in [*((cell, fill) for cell, fill in cells if fill is not None), *fills]:
        yield Shape("area", in_points(rect, dpi), fill=fill)
    for x0, top, x1, bottom in rules.horizontal:
        middle = (top + bottom) / 2
        half = min(bottom - top, 3) / 2
        yield Shape("rule", in_points((x0, middle - half, x1, middle + half), dpi), fill=0)
    for x0, top, x1, bottom in rules.vertical:
        middle = (x0 + x1) / 2
        half = min(x1 - x0, 3) / 2
        yield Shape("rule", in_points((middle - half, top, middle + half, bottom), dpi), fill=0)
