"""Tables of HTML: cells at the place their spans give them."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from typing import TYPE_CHECKING

from agendaparse import limits
from agendaparse.document import Block, Box, Cell, Shape, Spans, Table
from agendaparse.errors import TooLargeError
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.values import parse_int
from agendaparse.readers.html.styles import read_colour

if TYPE_CHECKING:
    from lxml.html import HtmlElement

MAX_SPAN = 200

BlocksOf = Callable[["HtmlElement"], list[Block]]

_LINE = regex.compile(r"border[\w-]*+\s*+:[^;]{0,60}\b(?:solid|double|dotted|dashed)\b", regex.IGNORECASE)
_BACKGROUND = regex.compile(r"background(?:-color)?\s*:\s*([^;]+)", regex.IGNORECASE)
WHITE = 0xFFFFFF


def make_table(element: HtmlElement, blocks_of: BlocksOf, page: int | None) -> Table | None:
    """The table of one element; None where it has no words and no colours.

    Args:
        element: The table.
        blocks_of: Gives the blocks of a cell.
        page: Page it stands on, or None.
    """
    cells: list[Cell] = []
    spans = Spans()
    number = 0
    for row, in_head in rows_of(element):
        spans.begin_row()
        for cell in row:
            colspan, rowspan = _span(cell, "colspan"), _span(cell, "rowspan")
            cells.append(
                Cell(
                    number,
                    spans.place(rowspan, colspan),
                    blocks_of(cell),
                    rowspan,
                    colspan,
                    _fill(cell),
                    in_head or cell.tag == "th",
                    page,
                    drawings=[_icon(svg) for svg in cell.iter("svg")],
                )
            )
        number += 1
        check_table_size(len(cells))
    if not any(cell.blocks or cell.drawings or cell.fill is not None for cell in cells):
        return None
    height = number
    for cell in cells:
        cell.rowspan = min(cell.rowspan, height - cell.row)
    return Table(cells, "source", _is_ruled(element), (page,))


def check_table_size(cells: int) -> None:
    """Raise `TooLargeError` for a table with too many cells."""
    if cells > limits.MAX_TABLE_CELLS:
        raise TooLargeError.beyond("The file", limits.MAX_TABLE_CELLS, "cells in one table")


def goes_on(element: HtmlElement, above: Table, table: Table) -> bool:
    """Whether a table of labels and values carries on the one that it touches: in print they are one."""
    before = element.getprevious()
    touches = before is not None and before.tag == "table" and not (before.tail or "").strip()
    return touches and above.width == table.width == 2 and not any(cell.header for cell in (*above.cells, *table.cells))


def is_layout(element: HtmlElement) -> bool:
    """Whether a table only places things on the page: one cell, or other tables inside its cells."""
    if element.get("role") == "presentation":
        return True
    rows = [row for row, _ in rows_of(element)]
    if rows and all(len(row) <= 1 for row in rows):
        return True
    if any(True for _ in element.iter("th")):
        return False
    return any(True for row in rows for cell in row for _ in cell.iter("table"))


def cells_in_order(element: HtmlElement) -> Iterator[HtmlElement]:
    """The cells of a table, row by row."""
    return (cell for row, _ in rows_of(element) for cell in row)


def rows_of(element: HtmlElement, in_head: bool = False) -> Iterator[tuple[list[HtmlElement], bool]]:
    """The cells of each row, and whether the row stands in the table's head.

    Rows of tables inside this one and rows without cells are left out.
    """
    for child in element:
        if child.tag == "tr":
            cells = [cell for cell in child if cell.tag in ("td", "th")]
            if cells:
                yield cells, in_head
        elif child.tag in ("thead", "tbody", "tfoot"):
            yield from rows_of(child, in_head or child.tag == "thead")


def _span(cell: HtmlElement, name: str) -> int:
    value = (cell.get(name) or "1").strip()
    return min(max(parse_int(value) or 1, 1), MAX_SPAN)


def _is_ruled(element: HtmlElement) -> bool:
    """Whether lines are drawn around its cells; a converter's tables, which do not say, are taken to be."""
    if any(_LINE.search(cell.get("style") or "") for cell in cells_in_order(element)):
        return True
    return element.get("border") != "0" and "border:none" not in (element.get("style") or "").replace(" ", "").lower()


def _icon(svg: HtmlElement) -> Shape:
    """An icon by its colour, and by what it says of itself to those who cannot see it."""
    alt = (svg.get("aria-label") or svg.findtext("title") or "").strip()
    colours = (read_colour(part.get(paint) or "") for part in svg.iter() for paint in ("fill", "stroke"))
    fill = next((colour for colour in colours if colour is not None), None)
    return Shape("drawing", Box(0.0, 0.0, 0.0, 0.0), fill, alt=alt or None)


def _fill(cell: HtmlElement) -> int | None:
    """Background colour of a cell; None for none or white."""
    said = cell.get("bgcolor")
    style = _BACKGROUND.search(cell.get("style") or "")
    colour = read_colour(style.group(1)) if style else read_colour(said) if said else None
    return None if colour == WHITE else colour
