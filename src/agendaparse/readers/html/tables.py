"""Build tables from HTML, and distinguish them from tables that only lay out a page."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from typing import TYPE_CHECKING

from agendaparse.document import Block, Box, Cell, Given, Shape, Spans, Table
from agendaparse.grammar.tables.inner_tables import is_table_in_form
from agendaparse.grammar.values import parse_int
from agendaparse.limits import check_table_size
from agendaparse.readers.css import read_colour, style_of, words_of
from agendaparse.readers.html.styles import background_of
from agendaparse.readers.invisible import WHITE

if TYPE_CHECKING:
    from lxml.html import HtmlElement

MAX_SPAN = 200

BlocksOf = Callable[["HtmlElement"], list[Block]]

_LINE_STYLES = frozenset({"solid", "double", "dotted", "dashed"})
_GIVEN: dict[str | None, Given] = {"start": "start", "continuation": "continuation"}  # marks of `readers.grids`
_CELL_COUNT = "count(tr/*) + count(thead/tr/*) + count(tbody/tr/*) + count(tfoot/tr/*)"


def make_table(element: HtmlElement, blocks_of: BlocksOf, page: int | None) -> Table | None:
    """Build the table of an element; None if it has no text, icons or colours.

    Args:
        element: The table.
        blocks_of: Returns the blocks of a cell.
        page: The page it is on, or None.
    """
    cells: list[Cell] = []
    spans = Spans()
    number = 0
    for row, in_head in rows_of(element):
        spans.begin_row()
        for cell in row:
            colspan, rowspan = span_of(cell, "colspan"), span_of(cell, "rowspan")
            cells.append(
                Cell(
                    number,
                    spans.place(rowspan, colspan),
                    blocks_of(cell),
                    rowspan,
                    colspan,
                    None if (fill := read_colour(background_of(cell))) == WHITE else fill,
                    in_head or cell.tag == "th",
                    page,
                    drawings=[read_icon(svg) for svg in cell.iter("svg")],
                )
            )
        number += 1
    if not any(cell.blocks or cell.drawings or cell.fill is not None for cell in cells):
        return None
    height = number
    for cell in cells:
        cell.rowspan = min(cell.rowspan, height - cell.row)
    table = Table(cells, "source", _is_ruled(element), (page,), given=_GIVEN.get(element.get("data-agendaparse-given")))
    return table.note(make_table, "marked up as a table, in HTML or by the reader of Markdown, Word or frames")


def check_table_sizes(root: HtmlElement) -> None:
    """Raise `TooLargeError` if a table in a tree has too many cells, before any time is spent on them."""
    for table in root.iter("table"):
        check_table_size(int(table.xpath(_CELL_COUNT)))


def continues_table(element: HtmlElement, above: Table, table: Table) -> bool:
    """Whether a table of labels and values continues the one directly before it; in print they are one."""
    if table.given:
        return False
    before = element.getprevious()
    touches = before is not None and before.tag == "table" and not (before.tail or "").strip()
    return touches and above.width == table.width == 2 and not any(cell.header for cell in (*above.cells, *table.cells))


def is_layout(element: HtmlElement) -> bool:
    """Whether a table only lays out the page: it has a menu, one column, or no header and tables in its cells."""
    if element.get("role") == "presentation" or next(element.iter("nav"), None) is not None:
        return True
    rows = [row for row, _ in rows_of(element)]
    if rows and all(len(row) <= 1 for row in rows):
        return True
    if any(True for _ in element.iter("th")):
        return False
    return any(True for row in rows for cell in row for _ in cell.iter("table"))


def take_inner_tables(element: HtmlElement) -> list[HtmlElement]:
    """Remove the tables of figures from the cells of a form, and return them."""
    if element.find(".//table") is None:
        return []
    found = []
    for cells, _ in rows_of(element):
        for column, answer in enumerate(cells[1:], 1):
            for inner in (table for table in answer.iter("table") if next(table.iterancestors("table")) is element):
                rows = ([cell_text(cell) for cell in row] for row, _ in rows_of(inner))
                label = " ".join(map(cell_text, cells[:column])).strip()
                if is_table_in_form(label, cell_text(answer), rows):
                    found.append(inner)
    for inner in found:
        inner.drop_tree()
    return found


def cells_in_order(element: HtmlElement) -> Iterator[HtmlElement]:
    """The cells of a table, row by row."""
    return (cell for row, _ in rows_of(element) for cell in row)


def rows_of(element: HtmlElement, in_head: bool = False) -> Iterator[tuple[list[HtmlElement], bool]]:
    """The cells of each row, and whether the row is in the table's `thead`.

    Rows of nested tables and rows without cells are left out.
    """
    for child in element:
        if child.tag == "tr":
            cells = [cell for cell in child if cell.tag in ("td", "th")]
            if cells:
                yield cells, in_head
        elif child.tag in ("thead", "tbody", "tfoot"):
            yield from rows_of(child, in_head or child.tag == "thead")


def cell_text(cell: HtmlElement) -> str:
    """All the text of a cell, with single spaces."""
    return " ".join(cell.text_content().split())


def span_of(cell: HtmlElement, name: str) -> int:
    """A cell's `rowspan` or `colspan`."""
    value = (cell.get(name) or "1").strip()
    return min(max(parse_int(value) or 1, 1), MAX_SPAN)


def _is_ruled(element: HtmlElement) -> bool:
    """Whether its cells have borders. A converter's tables do not say, and are assumed to have them."""
    if any(map(_has_border, cells_in_order(element))):
        return True
    return element.get("border") != "0" and "none" not in words_of(style_of(element).get("border", ""))


def _has_border(cell: HtmlElement) -> bool:
    borders = (value for name, value in style_of(cell).items() if "border" in name)  # also Word's `mso-border-alt`
    return any(not _LINE_STYLES.isdisjoint(words_of(border)) for border in borders)


def read_icon(svg: HtmlElement) -> Shape:
    """An icon, with its colour and its alternative text."""
    alt = (svg.get("aria-label") or svg.findtext("title") or "").strip()
    colours = (read_colour(part.get(paint) or "") for part in svg.iter() for paint in ("fill", "stroke"))
    fill = next((colour for colour in colours if colour is not None), None)
    return Shape("drawing", Box(0.0, 0.0, 0.0, 0.0), fill, alt=alt or None)
