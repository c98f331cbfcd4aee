"""Content that a Word file holds in another markup, converted to Word's own paragraphs and tables."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from typing import TYPE_CHECKING

from lxml import etree

from agendaparse.document import Block, Item, Table
from agendaparse.readers.word.markup import DRAWING, W

if TYPE_CHECKING:
    from lxml.etree import _Element as Element

DIAGRAM = "{http://schemas.openxmlformats.org/drawingml/2006/diagram}"


def from_items(items: Iterable[Item]) -> Iterator[Element]:
    """Convert the blocks and tables of an embedded web page."""
    for item in items:
        yield _table(item) if isinstance(item, Table) else _block(item)


def from_diagram(data: Element) -> Element:
    """Convert the data part of a SmartArt diagram to a text box with a paragraph for each shape."""
    box = etree.Element(f"{W}txbxContent")
    for shape in data.iter(f"{DIAGRAM}pt"):
        lines = ("".join(line.itertext(f"{DRAWING}t")) for line in shape.iter(f"{DRAWING}p"))
        box.extend(paragraph(line) for line in lines if line.strip())
    return box


def paragraph(text: str, *, bold: bool = False) -> Element:
    """A paragraph of one run."""
    element = etree.Element(f"{W}p")
    _add(_add(element, "pPr"), "spacing", after=120)
    run = _add(element, "r")
    if bold:
        _add(_add(run, "rPr"), "b")
    for index, part in enumerate(text.split("\t")):
        if index:
            _add(run, "tab")
        _add(run, "t").text = "".join(letter if letter.isprintable() else " " for letter in part)
    return element


def _block(block: Block) -> Element:
    heading = block.kind == "heading"
    element = paragraph(f"{block.label}\t{block.text}" if block.label else block.text, bold=block.bold or heading)
    if heading:
        _add(element[0], "outlineLvl", val=max(block.level - 1, 0))
    return element


def _table(table: Table) -> Element:
    element = etree.Element(f"{W}tbl")
    borders = _add(_add(element, "tblPr"), "tblBorders")
    for side in ("top", "left", "bottom", "right"):
        _add(borders, side, val="single")
    covering = {(cell.row + down, cell.column): cell for cell in table.cells for down in range(cell.rowspan)}
    rows: dict[int, Element] = {}
    for (row, _), cell in sorted(covering.items()):
        if row not in rows:
            rows[row] = _add(element, "tr")
        converted = _add(rows[row], "tc")
        properties = _add(converted, "tcPr")
        _add(properties, "gridSpan", val=cell.colspan)
        if cell.fill is not None:
            _add(properties, "shd", fill=f"{cell.fill:06X}")
        if cell.rowspan > 1:
            _add(properties, "vMerge", val="restart" if row == cell.row else "continue")
        if row == cell.row:
            converted.extend(map(_block, cell.blocks))
    return element


def _add(parent: Element, name: str, **attributes: object) -> Element:
    return etree.SubElement(parent, W + name, {W + key: str(value) for key, value in attributes.items()})
