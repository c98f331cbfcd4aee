"""The geometry and colour of one page object, through buffers that are allocated once for a document."""

from collections.abc import Callable, Sequence
from dataclasses import dataclass
from itertools import pairwise
from math import hypot, isclose

import pypdfium2.raw as c

from agendaparse.document import Box, Page, Shape
from agendaparse.readers.pdf import bindings
from agendaparse.readers.pdf.bindings import Pointer
from agendaparse.readers.pdf.matrix import Matrix, apply, box_of, compose, rounded
from agendaparse.readers.pdf.suspects import Paint

MAX_SEGMENTS = 4_000  # of one path
MIN_CORNERS = 4
MAX_CORNERS = 6  # a rectangle may repeat its first point
MAX_RULE_THICKNESS_PT = 2.6  # a thicker bar is an area
MAX_SLANT_PT = 0.6  # between the ends of a horizontal or vertical line
MAX_ICON_SIZE_PT = 60.0  # larger drawings keep no corner points
SAME_SIZE_SHARE = 0.001  # by which rounding makes the sides of two copies differ

Point = tuple[float, float]


@dataclass(slots=True)
class _Subpath:
    points: list[Point]
    curved: bool = False

    @property
    def is_rectilinear(self) -> bool:
        """Whether it is a horizontal or vertical line, or a rectangle."""
        if self.curved or len(self.points) > MAX_CORNERS:
            return False
        sides = pairwise(self.points)
        return all(abs(x0 - x1) < MAX_SLANT_PT or abs(y0 - y1) < MAX_SLANT_PT for (x0, y0), (x1, y1) in sides)

    def shape(self, fill: int | None, stroke: int | None, mcid: int | None) -> Shape:
        """The rule, filled area or frame that a rectilinear subpath draws."""
        xs, ys = zip(*self.points, strict=True)
        box = Box(min(xs), min(ys), max(xs), max(ys))
        if min(box.width, box.height) <= MAX_RULE_THICKNESS_PT:
            return Shape("rule", box, fill, stroke, mcid=mcid)
        return Shape("area" if fill is not None else "frame", box, fill, stroke, mcid=mcid)


class ObjectReader:
    """Queries page objects. `container` is always the matrix of the page or form that holds the object."""

    def __init__(self) -> None:
        """Allocate the buffers that PDFium writes its results to."""
        self._floats, self._float_addresses = bindings.out_buffer("f", 6)
        self._rect, self._rect_addresses = bindings.out_buffer("f", 4)
        self._colour, self._colour_addresses = bindings.out_buffer("I", 4)
        self._modes, self._mode_addresses = bindings.out_buffer("i", 2)

    def matrix(self, drawn: Pointer, container: Matrix) -> Matrix:
        """The transformation from the object's own space to the page."""
        bindings.get_matrix(drawn, self._float_addresses[0])
        return compose(self._floats, container)

    def bounds(self, drawn: Pointer, container: Matrix) -> Box:
        """The bounding box on the page."""
        bindings.get_bounds(drawn, *self._rect_addresses)
        return box_of(container, self._rect)

    def has_ink(self, handle: int) -> bool:
        """Whether a text object draws anything. A space has no height."""
        bindings.get_bounds(bindings.pointer(handle), *self._rect_addresses)
        left, bottom, right, top = self._rect
        return bool(left < right and bottom < top)

    def have_same_size(self, handle: int, other: int) -> bool:
        """Whether two objects of one container are equally wide and equally high."""
        sizes = []
        for one in (handle, other):
            bindings.get_bounds(bindings.pointer(one), *self._rect_addresses)
            left, bottom, right, top = self._rect
            sizes.append((right - left, top - bottom))
        return all(isclose(side, same, rel_tol=SAME_SIZE_SHARE) for side, same in zip(*sizes, strict=True))

    def font_size(self, drawn: Pointer) -> float:
        """The font size of a text object, before its matrix is applied."""
        bindings.get_font_size(drawn, self._float_addresses[0])
        return float(self._floats[0])

    def colour(self, getter: Callable[..., int], drawn: Pointer) -> int | None:
        """The fill or stroke colour as 0xRRGGBB; None if it is fully transparent."""
        if not getter(drawn, *self._colour_addresses):
            return None
        red, green, blue, alpha = self._colour
        return red << 16 | green << 8 | blue if alpha else None

    def shown_part(self, drawn: Pointer, box: Box, container: Matrix) -> Box | None:
        """The part of an object's box that the rectangles of its clipping path leave; None if they leave nothing."""
        clip = bindings.pointer(bindings.clip_of(drawn))
        for path in range(bindings.count_clip_paths(clip)):
            count = bindings.count_clip_segments(clip, path)
            if MIN_CORNERS <= count <= MAX_CORNERS:
                corners = [self._corner(clip, path, index) for index in range(count)]
                x0, top, x1, bottom = Box.around(box_of(container, corner + corner) for corner in corners)
                box = Box(max(x0, box.x0), max(top, box.top), min(x1, box.x1), min(bottom, box.bottom))
        return box if box.width >= 0 and box.height >= 0 else None

    def is_clipped_away(self, drawn: Pointer, box: Box, container: Matrix, page: Page) -> bool:
        """Whether a box of an object is off the page or entirely outside its clipping path."""
        if _is_outside(box, (0.0, 0.0, page.width, page.height)):
            return True
        clip = bindings.pointer(bindings.clip_of(drawn))
        for path in range(bindings.count_clip_paths(clip)):
            count = bindings.count_clip_segments(clip, path)
            if count == 0:  # an empty path clips everything away
                return True
            if MIN_CORNERS <= count <= MAX_CORNERS:  # only rectangles are used to hide text
                corner = self._corner(clip, path, 0)
                opposite = self._corner(clip, path, 2)
                if _is_outside(box, box_of(container, corner + opposite)):
                    return True
        return False

    def shapes(self, drawn: Pointer, container: Matrix, mcid: int | None, *, outlines: bool) -> list[Shape]:
        """Read a path as rules, areas and frames, or else as one drawing. Without `outlines`, an icon has one point."""
        bindings.get_draw_mode(drawn, *self._mode_addresses)
        filled, stroked = self._modes
        fill = self.colour(bindings.get_fill, drawn) if filled else None
        stroke = self.colour(bindings.get_stroke, drawn) if stroked else None
        if fill is None and stroke is None:
            return []
        count = bindings.count_segments(drawn)
        bounds = self.bounds(drawn, container)
        if count <= MAX_CORNERS and min(bounds.width, bounds.height) <= MAX_RULE_THICKNESS_PT:
            return [Shape("rule", bounds, fill, stroke, (), mcid)]
        is_icon = max(bounds.width, bounds.height) <= MAX_ICON_SIZE_PT
        subpaths = self._subpaths(drawn, count, self.matrix(drawn, container), whole=is_icon and outlines)
        if all(subpath.is_rectilinear for subpath in subpaths):
            return [subpath.shape(fill, stroke, mcid) for subpath in subpaths]
        points = tuple(point for subpath in subpaths for point in subpath.points) if is_icon else ()
        return [Shape("drawing", bounds, fill, stroke, points if outlines else points[:1], mcid)]

    def paints(self, handle: int, container: Matrix, shapes: Sequence[Shape]) -> list[Paint]:
        """Those of a path's `shapes` that can hide text: all that are filled, a thick pen's, and scribbles."""
        paints = [
            Paint(shape.kind, shape.box, shape.fill, handle)
            for shape in shapes
            if shape.fill is not None and (shape.kind == "area" or shape.kind == "drawing")
        ]
        if paints or not shapes or shapes[0].stroke is None:
            return paints
        drawn = bindings.pointer(handle)
        bindings.get_stroke_width(drawn, self._float_addresses[0])
        width = self._floats[0]
        if width * hypot(*self.matrix(drawn, container)[:2]) > MAX_RULE_THICKNESS_PT:
            paints.append(Paint("drawing", self.bounds(drawn, container), shapes[0].stroke, handle))
        if shapes[0].kind == "drawing":
            paints.append(Paint("scribble", shapes[0].box, shapes[0].stroke, handle))
        return paints

    def _subpaths(self, path: Pointer, count: int, matrix: Matrix, *, whole: bool) -> list[_Subpath]:
        """The parts of a path. Unless the `whole` is needed, it is read only until it turns out to be a drawing."""
        subpaths: list[_Subpath] = []
        floats, (x_at, y_at, *_) = self._floats, self._float_addresses
        for index in range(min(count, MAX_SEGMENTS)):
            segment = bindings.pointer(bindings.path_segment(path, index))
            bindings.get_point(segment, x_at, y_at)
            x, y = apply(matrix, floats[0], floats[1])
            point = (rounded(x), rounded(y))
            kind = bindings.segment_kind(segment)
            if kind == c.FPDF_SEGMENT_MOVETO or not subpaths:
                subpaths.append(_Subpath([point]))
                continue
            last = subpaths[-1]
            last.points.append(point)
            last.curved |= kind == c.FPDF_SEGMENT_BEZIERTO
            if not whole and (last.curved or len(last.points) > MAX_CORNERS):
                break
        return [subpath for subpath in subpaths if len(subpath.points) > 1]

    def _corner(self, clip: Pointer, path: int, index: int) -> Point:
        segment = bindings.pointer(bindings.clip_segment(clip, path, index))
        bindings.get_point(segment, self._float_addresses[0], self._float_addresses[1])
        return self._floats[0], self._floats[1]


def is_thin(shape: Shape) -> bool:
    """Whether a shape is a thin rule. The box of a thick line is its centre line, which has hardly any area."""
    x0, top, x1, bottom = shape.box
    return shape.kind == "rule" and (shape.stroke is None or min(x1 - x0, bottom - top) >= MAX_SLANT_PT)


def _is_outside(run: Box, area: tuple[float, float, float, float]) -> bool:
    """Whether the ink of a run, which is a point or so smaller than its box, is outside an area."""
    x0, top, x1, bottom = area
    return run.x1 - 1.0 <= x0 or run.x0 + 1.0 >= x1 or run.bottom - 1.0 <= top or run.top + 1.0 >= bottom


def marked_content_id(drawn: Pointer, form: int | None) -> int | None:
    """The id on the page. An object in a form XObject gets the id of the form, because its own ids are separate."""
    mcid: int = bindings.mcid_of(bindings.pointer(form) if form else drawn)
    return mcid if mcid >= 0 else None
