"""Typeset tables: cells in the columns of their grid, with their borders and fills."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Sequence
from typing import TYPE_CHECKING, NamedTuple

from agendaparse.document import Box, Shape, Tag
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.tables.headers import is_usual_header
from agendaparse.readers.invisible import WHITE
from agendaparse.readers.tab_tables import is_header_line
from agendaparse.readers.word.lines import PageStrip
from agendaparse.readers.word.markup import W, attribute_of, child_value, children_of, is_on, parse_number, parse_twips
from agendaparse.readers.word.styles import Styles, shading
from agendaparse.readers.word.table_styles import options_of

if TYPE_CHECKING:
    from lxml.etree import _Element as Element

SetCell = Callable[["Element", float, float, Tag, bool, bool], Iterable[PageStrip]]

MAX_SPAN = 200
PADDING = 5.4  # points between the side of a cell and its text
VERTICAL_PADDING = 1.5  # points above and below the text
BORDER_WIDTH = 0.5  # points
MAX_SHADED_CHARS = 24  # of a text whose background colours its cell; a highlighted sentence is only emphasis
_ITEM_NUMBER = regex.compile(r"\d{1,4}(?:[./]\d{1,4})?\.?")  # "7.", "7.1", "30/112"
_HIGHLIGHTS = {"red": 0xFF0000, "yellow": 0xFFFF00, "green": 0x00FF00, "darkGreen": 0x008000, "blue": 0x0000FF}


class TableSetter:
    """Typesets one table.

    Args:
        element: The table.
        styles: The styles of the file.
        left: Left edge of the surrounding text.
        right: Right edge.
        tag: The structure element that gains its rows.
        set_cell: Typesets the content of a cell, given its element, left and right edge and tag, whether it is bold,
            and whether it was deleted.
    """

    def __init__(
        self, element: Element, styles: Styles, left: float, right: float, tag: Tag, set_cell: SetCell
    ) -> None:
        """Read the properties of the whole table."""
        self._tag = tag
        self._set_cell = set_cell
        direct = element.find(f"{W}tblPr")
        chain = [*styles.chain(child_value(direct, "tblStyle"))]
        self._ruled = False
        for properties in (*(style.find(f"{W}tblPr") for style in chain), direct):
            self._ruled = _is_ruled(None if properties is None else properties.find(f"{W}tblBorders"), self._ruled)
        self._bold_header, self._fill = _header_format(direct, chain)
        self._rows = [row for row in children_of(element) if row.tag == f"{W}tr"]
        self._edges = _edges(element, self._rows, left, right, parse_twips(child_value(direct, "tblInd", "w")) or 0.0)
        self._merged: dict[int, tuple[Tag, int | None]] = {}

    def strips(self) -> Iterator[PageStrip]:
        """The rows, from the top down."""
        header: Tag | None = None
        for index, row in enumerate(self._rows):
            properties = row.find(f"{W}trPr")
            tag = Tag("TR")
            if properties is not None and is_on(properties.find(f"{W}tblHeader")) and index == len(self._tag.children):
                header = header or Tag("THead")
                if header not in self._tag.children[:1]:
                    self._tag.children.append(header)
                header.children.append(tag)
            else:
                self._tag.children.append(tag)
            yield self._row(row, properties, tag, index)

    def _row(self, row: Element, properties: Element | None, tag: Tag, index: int) -> PageStrip:
        column = min(parse_number(child_value(properties, "gridBefore")) or 0, MAX_SPAN)
        if column:
            tag.children.append(Tag("TD", colspan=column))
        deleted = properties is not None and properties.find(f"{W}del") is not None
        strip = PageStrip()
        cells: list[tuple[int, int, bool, int | None]] = []
        for cell in children_of(row):
            if cell.tag != f"{W}tc":
                continue
            direct = cell.find(f"{W}tcPr")
            span = _span(cell)
            ruled = _is_ruled(None if direct is None else direct.find(f"{W}tcBorders"), self._ruled)
            merge = None if direct is None else direct.find(f"{W}vMerge")
            fill = _fill(direct) or (self._fill if index == 0 else None)
            if fill in (None, WHITE):
                fill = _text_background(cell) or fill
            if merge is not None and attribute_of(merge) != "restart" and column in self._merged:
                above, fill = self._merged[column]
                above.rowspan += 1
            else:
                self._merged.pop(column, None)
                cell_tag = Tag("TD", colspan=span, fill=None if fill == WHITE else fill)
                tag.children.append(cell_tag)
                if merge is not None:
                    self._merged[column] = cell_tag, fill
                x0, x1 = self._edge(column), self._edge(column + span)
                content = self._set_cell(
                    cell, x0 + PADDING, x1 - PADDING, cell_tag, self._bold_header and index == 0, deleted
                )
                strip.height = max(strip.height, _stack(content, strip))
            cells.append((column, column + span, ruled, fill))
            column += span
        strip.height = max(strip.height, min(parse_twips(child_value(properties, "trHeight")) or 0.0, 400.0), 6.0)
        for first, end, ruled, fill in cells:
            strip.shapes.extend(_cell_shapes(Box(self._edge(first), 0.0, self._edge(end), strip.height), ruled, fill))
        return strip

    def _edge(self, column: int) -> float:
        return self._edges[min(column, len(self._edges) - 1)]


def _header_format(properties: Element | None, styles: Sequence[Element]) -> tuple[bool, int | None]:
    """Return whether a table's style makes its first row bold, and the fill it gives that row."""
    if "firstRow" not in (options_of(properties) or ()):
        return False, None
    parts = (part for style in styles for part in style.findall(f"{W}tblStylePr"))
    headers = [part for part in parts if attribute_of(part, "type") == "firstRow"]
    fill = next((fill for part in reversed(headers) if (fill := _fill(part.find(f"{W}tcPr")))), None)
    return any(is_on(part.find(f"{W}rPr/{W}b")) for part in headers), fill


def only_cell(table: Element) -> Element | None:
    """The cell of a table that has exactly one; else None."""
    cells = (
        cell for row in children_of(table) if row.tag == f"{W}tr" for cell in children_of(row) if cell.tag == f"{W}tc"
    )
    first = next(cells, None)
    return first if next(cells, None) is None else None


class TableOutline(NamedTuple):
    """What tells two touching tables apart. Rows of one cell, such as titles, do not count."""

    rows: int
    columns: int
    header: tuple[str, ...]  # empty if it has none
    is_numbered: bool  # as the items of a meeting are

    def continues(self, above: TableOutline) -> bool:
        """Whether this is more rows of the table above, going by its header, columns and item numbers."""
        if above.is_numbered and not above.header:
            return True  # it lays out the minutes, and a few such rows alone would not be read as items
        if self.header and self.header != above.header:
            return False
        if self.columns == above.columns:
            return True
        if self.is_numbered:
            return above.is_numbered  # items without actions may lack that column
        return self.rows == 1  # a total may have fewer cells


def outline_of(table: Element) -> TableOutline | None:
    """The outline of a table; None if it has only one column."""
    elements = (row for row in children_of(table) if row.tag == f"{W}tr")
    cells = ([cell for cell in children_of(row) if cell.tag == f"{W}tc"] for row in elements)
    rows = [row for row in cells if len(row) > 1]
    if not rows:
        return None
    top_row = tuple(map(_text_of, rows[0]))
    is_numbered = any(_ITEM_NUMBER.fullmatch(_text_of(row[0])) for row in rows)
    has_header = is_header_line("\t".join(top_row)) or (is_numbered and is_usual_header(top_row[0]))
    columns = max(sum(map(_span, row)) for row in rows)
    return TableOutline(len(rows), columns, top_row if has_header else (), is_numbered)


def _text_of(cell: Element) -> str:
    return "".join(text.text or "" for text in cell.iter(f"{W}t")).strip()


def _cell_shapes(box: Box, ruled: bool, fill: int | None) -> Iterator[Shape]:
    """Yield the fill and the borders of a cell."""
    if fill is not None and fill != WHITE:
        yield Shape("area", box, fill)
    x0, top, x1, bottom = box
    if not ruled:
        return
    for x, y in ((x0, top), (x1, bottom)):
        yield Shape("rule", Box(x, top, x + BORDER_WIDTH, bottom), 0)
        yield Shape("rule", Box(x0, y, x1, y + BORDER_WIDTH), 0)


def _stack(content: Iterable[PageStrip], row: PageStrip) -> float:
    """Add the strips of a cell to its row, and return the cell's height."""
    y = VERTICAL_PADDING
    for strip in content:
        y += strip.space
        row.add(strip, y)
        y += strip.height
    return y + VERTICAL_PADDING


def _edges(element: Element, rows: Sequence[Element], left: float, right: float, indent: float) -> list[float]:
    """Return the x positions of a table's column edges, from left to right."""
    grid = element.find(f"{W}tblGrid")
    widths = [
        parse_twips(attribute_of(column, "w")) or 0.0
        for column in ([] if grid is None else grid.findall(f"{W}gridCol"))
    ]
    count = max([1, *(sum(_span(cell) for cell in children_of(row) if cell.tag == f"{W}tc") for row in rows)])
    if len(widths) < count or min(widths[:count], default=0.0) <= 0:
        widths = _declared_widths(rows, count) or [(right - left) / count] * count
    edges = [max(left + indent - PADDING, 0.0)]
    for width in widths:
        edges.append(edges[-1] + max(width, 2.0))
    return edges


def _declared_widths(rows: Sequence[Element], count: int) -> list[float] | None:
    """Return the cell widths of the first row that declares one for every column."""
    for row in rows:
        cells = [cell for cell in children_of(row) if cell.tag == f"{W}tc"]
        sizes = [cell.find(f"{W}tcPr/{W}tcW") for cell in cells]
        widths = [
            parse_twips(attribute_of(size, "w")) or 0.0 for size in sizes if attribute_of(size, "type") in (None, "dxa")
        ]
        if len(cells) == len(widths) == count and min(widths) > 0:
            return widths
    return None


def _span(cell: Element) -> int:
    return min(max(parse_number(child_value(cell.find(f"{W}tcPr"), "gridSpan")) or 1, 1), MAX_SPAN)


def _is_ruled(borders: Element | None, otherwise: bool) -> bool:
    """Whether most sides have a border; `otherwise` if too few sides are specified."""
    sides = [] if borders is None else [attribute_of(line) not in (None, "nil", "none") for line in borders]
    return next((ruled for ruled in (True, False) if sides.count(ruled) > 2), otherwise)


def _fill(properties: Element | None) -> int | None:
    """Return the background colour of a cell, or None."""
    return None if properties is None else shading(properties.find(f"{W}shd"))


def _text_background(cell: Element) -> int | None:
    """The colour behind all of a cell's short text: its highlight, or the shading of its runs or paragraphs."""
    if next(cell.iter(f"{W}shd", f"{W}highlight"), None) is None:
        return None
    colours = set()
    length = 0
    for paragraph in cell.iter(f"{W}p"):
        for run in paragraph.iter(f"{W}r"):
            if text := (run.findtext(f"{W}t") or "").strip():
                properties = run.find(f"{W}rPr")
                highlight = _HIGHLIGHTS.get(child_value(properties, "highlight") or "")
                colours.add(highlight or _fill(properties) or _fill(paragraph.find(f"{W}pPr")))
                length += len(text)
            if length > MAX_SHADED_CHARS:
                return None
    return colours.pop() if len(colours) == 1 else None
