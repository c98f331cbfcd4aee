"""Sets tables: cells side by side in the columns of their grid, with the lines and colours drawn around them."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Sequence
from typing import TYPE_CHECKING

from agendaparse.document import Box, Shape, Tag
from agendaparse.readers.word.lines import Strip
from agendaparse.readers.word.markup import W, is_on, number, points, said, unwrapped, value
from agendaparse.readers.word.styles import Styles, colour

if TYPE_CHECKING:
    from lxml.etree import _Element as Element

SetCell = Callable[["Element", float, float, Tag, bool, bool], Iterable[Strip]]

MAX_SPAN = 200
PADDING = 5.4  # points between a cell's edge and its words
AIR = 1.5  # points over and under them
LINE = 0.5  # points that a line is thick
WHITE = 0xFFFFFF


class TableSetter:
    """Sets one table.

    Args:
        element: The table.
        styles: The styles of the file.
        left: Left edge of the text around it.
        right: Right edge.
        tag: Gains its rows.
        set_cell: Sets what stands in a cell: the element, its left and right edge, its tag, whether it is heavy, and
            whether it was taken out.
    """

    def __init__(
        self, element: Element, styles: Styles, left: float, right: float, tag: Tag, set_cell: SetCell
    ) -> None:
        """Read what holds for the whole table."""
        self._tag, self._set_cell = tag, set_cell
        said_here = element.find(f"{W}tblPr")
        chain = [*styles.chain(said(said_here, "tblStyle"))]
        self._ruled = False
        for properties in (*(style.find(f"{W}tblPr") for style in chain), said_here):
            self._ruled = _is_ruled(None if properties is None else properties.find(f"{W}tblBorders"), self._ruled)
        look = None if said_here is None else said_here.find(f"{W}tblLook")
        mask = value(look) or ""
        first = value(look, "firstRow") in ("1", "true", "on") or (len(mask) == 4 and mask[2] in "2367abefABEF")
        heads = [
            part for style in chain for part in style.findall(f"{W}tblStylePr") if value(part, "type") == "firstRow"
        ]
        self._heavy = first and any(is_on(part.find(f"{W}rPr/{W}b")) for part in heads)
        self._fill = next((fill for part in reversed(heads) if (fill := _fill(part.find(f"{W}tcPr")))), None)
        self._fill = self._fill if first else None
        self._rows = [row for row in unwrapped(element) if row.tag == f"{W}tr"]
        self._edges = _edges(element, self._rows, left, right, points(said(said_here, "tblInd", "w")) or 0.0)
        self._merged: dict[int, tuple[Tag, int | None]] = {}

    def strips(self) -> Iterator[Strip]:
        """The rows, from the top down."""
        head: Tag | None = None
        for place, row in enumerate(self._rows):
            properties = row.find(f"{W}trPr")
            tag = Tag("TR")
            if properties is not None and is_on(properties.find(f"{W}tblHeader")) and place == len(self._tag.children):
                head = head or Tag("THead")
                if head not in self._tag.children[:1]:
                    self._tag.children.append(head)
                head.children.append(tag)
            else:
                self._tag.children.append(tag)
            yield self._row(row, properties, tag, place)

    def _row(self, row: Element, properties: Element | None, tag: Tag, place: int) -> Strip:
        column = min(number(said(properties, "gridBefore")) or 0, MAX_SPAN)
        if column:
            tag.children.append(Tag("TD", colspan=column))
        deleted = properties is not None and properties.find(f"{W}del") is not None
        strip = Strip()
        cells: list[tuple[int, int, bool, int | None]] = []
        for cell in unwrapped(row):
            if cell.tag != f"{W}tc":
                continue
            said_here = cell.find(f"{W}tcPr")
            span = min(max(number(said(said_here, "gridSpan")) or 1, 1), MAX_SPAN)
            ruled = _is_ruled(None if said_here is None else said_here.find(f"{W}tcBorders"), self._ruled)
            merge = None if said_here is None else said_here.find(f"{W}vMerge")
            fill = _fill(said_here) or (self._fill if place == 0 else None)
            if merge is not None and value(merge) != "restart" and column in self._merged:
                above, fill = self._merged[column]
                above.rowspan += 1
            else:
                self._merged.pop(column, None)
                made = Tag("TD", colspan=span, fill=None if fill == WHITE else fill)
                tag.children.append(made)
                if merge is not None:
                    self._merged[column] = made, fill
                x0, x1 = self._edge(column), self._edge(column + span)
                inside = self._set_cell(cell, x0 + PADDING, x1 - PADDING, made, self._heavy and place == 0, deleted)
                strip.height = max(strip.height, _stack(inside, strip))
            cells.append((column, column + span, ruled, fill))
            column += span
        strip.height = max(strip.height, min(points(said(properties, "trHeight")) or 0.0, 400.0), 6.0)
        for first, end, ruled, fill in cells:
            strip.shapes.extend(_drawn(Box(self._edge(first), 0.0, self._edge(end), strip.height), ruled, fill))
        return strip

    def _edge(self, column: int) -> float:
        return self._edges[min(column, len(self._edges) - 1)]


def only_cell(table: Element) -> Element | None:
    """The cell of a table that has exactly one; else None."""
    cells = (cell for row in unwrapped(table) if row.tag == f"{W}tr" for cell in unwrapped(row) if cell.tag == f"{W}tc")
    first = next(cells, None)
    return first if next(cells, None) is None else None


def _drawn(box: Box, ruled: bool, fill: int | None) -> Iterator[Shape]:
    """Colour of a cell, and the lines around it."""
    if fill is not None and fill != WHITE:
        yield Shape("area", box, fill)
    x0, top, x1, bottom = box
    for x, y in ((x0, top), (x1, bottom)) if ruled else ():
        yield Shape("rule", Box(x, top, x + LINE, bottom), 0)
        yield Shape("rule", Box(x0, y, x1, y + LINE), 0)


def _stack(inside: Iterable[Strip], row: Strip) -> float:
    """Put what stands in a cell into its row; how high it is."""
    down = AIR
    for strip in inside:
        down += strip.space
        row.take(strip, down)
        down += strip.height
    return down + AIR


def _edges(element: Element, rows: Sequence[Element], left: float, right: float, indent: float) -> list[float]:
    """Where the columns of a table end, from its left edge on."""
    grid = element.find(f"{W}tblGrid")
    widths = [points(value(column, "w")) or 0.0 for column in ([] if grid is None else grid.findall(f"{W}gridCol"))]
    count = max([1, *(sum(_span(cell) for cell in unwrapped(row) if cell.tag == f"{W}tc") for row in rows)])
    if len(widths) < count or min(widths[:count], default=0.0) <= 0:
        widths = _own_widths(rows, count) or [(right - left) / count] * count
    edges = [max(left + indent - PADDING, 0.0)]
    for width in widths:
        edges.append(edges[-1] + max(width, 2.0))
    return edges


def _own_widths(rows: Sequence[Element], count: int) -> list[float] | None:
    """The widths that the cells of a row say of themselves, where it has one in each column."""
    for row in rows:
        cells = [cell for cell in unwrapped(row) if cell.tag == f"{W}tc"]
        sizes = [cell.find(f"{W}tcPr/{W}tcW") for cell in cells]
        widths = [points(value(size, "w")) or 0.0 for size in sizes if value(size, "type") in (None, "dxa")]
        if len(cells) == len(widths) == count and min(widths) > 0:
            return widths
    return None


def _span(cell: Element) -> int:
    return min(max(number(said(cell.find(f"{W}tcPr"), "gridSpan")) or 1, 1), MAX_SPAN)


def _is_ruled(borders: Element | None, otherwise: bool) -> bool:
    """Whether lines are said to run around cells; `otherwise` where few sides are named."""
    sides = [] if borders is None else [value(line) not in (None, "nil", "none") for line in borders]
    return next((ruled for ruled in (True, False) if sides.count(ruled) > 2), otherwise)


def _fill(properties: Element | None) -> int | None:
    """Colour behind a cell; None for none."""
    shade = None if properties is None else properties.find(f"{W}shd")
    return colour(value(shade, "color" if value(shade) == "solid" else "fill"))
