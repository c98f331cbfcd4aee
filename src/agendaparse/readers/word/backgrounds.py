"""The colour behind a paragraph, which hides the text that has the same."""

from __future__ import annotations

from typing import TYPE_CHECKING

from agendaparse.readers.invisible import UNKNOWN, WHITE
from agendaparse.readers.word.markup import W, child_value
from agendaparse.readers.word.styles import Styles, backdrop_of, colour

if TYPE_CHECKING:
    from lxml.etree import _Element as Element

_VML_SHAPES = ("{*}shape", "{*}rect", "{*}roundrect", "{*}oval", "{*}group")
_LINES = ("line", "straightConnector1")


def paper_colour(root: Element) -> int:
    """The colour of the pages. It is unknown if a shape may lie behind some text, since shapes are not placed."""
    anchors = (anchor for anchor in root.iter("{*}anchor") if anchor.get("behindDoc") in ("1", "true"))
    if any(anchor.find("{*}wrapNone") is not None and not _is_line(anchor) for anchor in anchors):
        return UNKNOWN
    shapes = (shape for picture in root.iter(f"{W}pict") for shape in picture.iterchildren(*_VML_SHAPES))
    if any("absolute" in shape.get("style", "") and shape.get("type") != "#_x0000_t32" for shape in shapes):  # a line
        return UNKNOWN
    background = root.find(f"{W}background")
    if background is None:
        return WHITE
    return WHITE if not len(background) and colour(background.get(f"{W}color")) == WHITE else UNKNOWN


def _is_line(anchor: Element) -> bool:
    outlines = [outline.get("prst") for outline in anchor.iter("{*}prstGeom")]
    return len(outlines) == 1 and outlines[0] in _LINES


def colour_behind(paragraph: Element, styles: Styles, paper: int) -> int:
    """The colour of the cell, table or page that a paragraph is on."""
    for holder in paragraph.iterancestors(f"{W}tc", f"{W}tr", f"{W}tbl", f"{W}txbxContent"):
        for properties in holder.iterchildren(f"{W}tcPr", f"{W}tblPrEx", f"{W}tblPr"):
            if (fill := backdrop_of(properties.find(f"{W}shd"))) is not None:
                return fill
            if any(style.find(f".//{W}shd") is not None for style in styles.chain(child_value(properties, "tblStyle"))):
                return UNKNOWN  # a table's style shades some of its rows
        if holder.tag == f"{W}txbxContent":
            return UNKNOWN
    return paper
