"""Inline icons: the discs, ticks and arrows that show a status."""

from __future__ import annotations

import re
from typing import TYPE_CHECKING, NamedTuple

from agendaparse.readers.word.markup import parse_number
from agendaparse.readers.word.styles import colour

if TYPE_CHECKING:
    from lxml.etree import _Element as Element

MAX_ICON_SIZE = 60.0  # points; anything larger is an illustration
_EMU_PER_POINT = 12700  # drawings are measured in English Metric Units
_WP = "{http://schemas.openxmlformats.org/drawingml/2006/wordprocessingDrawing}"
_DRAWING = "{http://schemas.openxmlformats.org/drawingml/2006/main}"
_GENERATED_ALT_TEXT = re.compile(r"\W*Description automatically generated.*", re.DOTALL)
_ARROW = re.compile(r"(up|down|left|right)Arrow")


class Icon(NamedTuple):
    """An inline drawing, with its size in points."""

    width: float
    height: float
    colour: int | None = None
    alt: str | None = None


def icon_of(drawing: Element) -> Icon | None:
    """Return a drawing as an icon; None for illustrations and text boxes."""
    size = drawing.find(f"*/{_WP}extent")
    if size is None:
        return None
    width, height = (_points(size.get(side)) for side in ("cx", "cy"))
    if not 0 < width <= MAX_ICON_SIZE or not 0 < height <= MAX_ICON_SIZE:
        return None
    properties = drawing.find(f"*/{_WP}docPr")
    alt = (
        None
        if properties is None
        else _GENERATED_ALT_TEXT.sub("", properties.get("descr") or properties.get("title") or "").strip()
    )
    shape = drawing.find(f".//{_DRAWING}prstGeom")
    outline = None if shape is None else shape.getparent()
    fill = None if outline is None else outline.find(f"{_DRAWING}solidFill/{_DRAWING}srgbClr")
    arrow = None if shape is None else _ARROW.fullmatch(shape.get("prst") or "")
    return Icon(
        width, height, None if fill is None else colour(fill.get("val")), alt or (arrow and f"{arrow[1]} arrow")
    )


def _points(text: str | None) -> float:
    return (parse_number(text, 10**9) or 0) / _EMU_PER_POINT
