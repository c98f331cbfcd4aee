"""The colour behind a paragraph, which hides the text that has the same."""

from __future__ import annotations

from collections.abc import Iterable
from typing import TYPE_CHECKING

from agendaparse.readers.invisible import UNKNOWN, WHITE
from agendaparse.readers.word.markup import ON, W, child_value, parse_number
from agendaparse.readers.word.styles import Styles, backdrop_of, colour

if TYPE_CHECKING:
    from lxml.etree import _Element as Element

MAX_LOGO_EMU = 2_700_000  # 75 mm; a smaller picture in a header is not behind the body

_VML_SHAPES = ("{*}shape", "{*}rect", "{*}roundrect", "{*}oval", "{*}group")
_VML_STROKES = ("#_x0000_t32", "#_x0000_t136")  # a line, and the letters of a watermark
_LINES = ("line", "straightConnector1")


def paper_colour(root: Element, headers: Iterable[Element | None]) -> int:
    """The colour of the pages. It is unknown if a shape may lie behind some text, since shapes are not placed."""
    background = root.find(f"{W}background")
    is_white = background is None or (not len(background) and colour(background.get(f"{W}color")) == WHITE)
    has_banner = any(has_shape_behind(header, MAX_LOGO_EMU) for header in headers if header is not None)
    return WHITE if is_white and not has_banner and not has_shape_behind(root) else UNKNOWN


def has_shape_behind(root: Element, min_size: int = 0) -> bool:
    """Whether a part has a shape that text can lie on, with a side of at least `min_size`."""
    for anchor in root.iterfind(".//{*}anchor[{*}wrapNone]"):
        sides = (parse_number(side, min_size) or 0 for side in anchor.xpath("*[local-name() = 'extent']/@*"))
        if anchor.get("behindDoc") in ON and max(sides, default=0) >= min_size and not _is_line(anchor):
            return True
    shapes = (shape for picture in root.iter(f"{W}pict") for shape in picture.iterchildren(*_VML_SHAPES))
    return any("absolute" in shape.get("style", "") and shape.get("type") not in _VML_STROKES for shape in shapes)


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
