"""Small pictures and shapes between the words: discs, ticks and arrows that tell how something stands."""

from __future__ import annotations

import re
from typing import TYPE_CHECKING, NamedTuple

from agendaparse.readers.word.markup import number
from agendaparse.readers.word.styles import colour

if TYPE_CHECKING:
    from lxml.etree import _Element as Element

LARGEST = 60.0  # points; what is larger is an illustration
_POINT = 12700  # of the units that drawings are measured in
_PLACED = "{http://schemas.openxmlformats.org/drawingml/2006/wordprocessingDrawing}"
_DRAWN = "{http://schemas.openxmlformats.org/drawingml/2006/main}"
_MADE_UP = re.compile(r"\W*Description automatically generated.*", re.DOTALL)
_WAY = re.compile(r"(up|down|left|right)Arrow")


class Sign(NamedTuple):
    """What is drawn at a place in the text, its size in points."""

    width: float
    height: float
    colour: int | None = None
    alt: str | None = None


def sign_of(drawing: Element) -> Sign | None:
    """The sign that a drawing is; None for illustrations and text boxes."""
    size = drawing.find(f"*/{_PLACED}extent")
    if size is None:
        return None
    width, height = (_points(size.get(side)) for side in ("cx", "cy"))
    if not 0 < width <= LARGEST or not 0 < height <= LARGEST:
        return None
    named = drawing.find(f"*/{_PLACED}docPr")
    alt = None if named is None else _MADE_UP.sub("", named.get("descr") or named.get("title") or "").strip()
    shape = drawing.find(f".//{_DRAWN}prstGeom")
    outline = None if shape is None else shape.getparent()
    fill = None if outline is None else outline.find(f"{_DRAWN}solidFill/{_DRAWN}srgbClr")
    way = None if shape is None else _WAY.fullmatch(shape.get("prst") or "")
    return Sign(width, height, None if fill is None else colour(fill.get("val")), alt or (way and f"{way[1]} arrow"))


def _points(text: str | None) -> float:
    return (number(text, 10**9) or 0) / _POINT
