"""The fills of shapes, in the markup of Word 2010 (DrawingML) and in the older one (VML)."""

from __future__ import annotations

from collections.abc import Mapping
from typing import TYPE_CHECKING

from agendaparse.readers.invisible import UNKNOWN, WHITE
from agendaparse.readers.word.markup import DRAWING, VML
from agendaparse.readers.word.styles import colour

if TYPE_CHECKING:
    from lxml.etree import _Element as Element

_NAMES = {"white": WHITE, "window": WHITE, "black": 0}


def fill_of(shape: Element, theme: Mapping[str, int]) -> int | None:
    """The colour inside a shape, which is unknown unless it is plain and opaque; None if it has no fill."""
    if shape.tag.startswith(VML):
        return _vml_fill(shape)
    fill = _fill_element(shape)
    if fill is None:
        return None
    is_solid = fill.tag == f"{DRAWING}solidFill" or fill.get("idx") == "1"
    if not is_solid or len(fill) != 1 or len(fill[0]):  # the children of a colour lighten, darken or thin it
        return UNKNOWN
    name = fill[0].get("lastClr") or fill[0].get("val", "")
    return theme.get(name, _named(name))


def _fill_element(shape: Element) -> Element | None:
    """The element that fills a DrawingML shape, which may be a reference in its style; None if nothing does."""
    own = (child for child in shape.iterfind("{*}spPr/*") if child.tag.endswith("Fill"))
    fill = next(own, shape.find(f"{{*}}style/{DRAWING}fillRef"))
    return None if fill is None or fill.tag == f"{DRAWING}noFill" or fill.get("idx") == "0" else fill


def _vml_fill(shape: Element) -> int | None:
    if shape.find(f"{VML}imagedata") is not None:
        return UNKNOWN
    details = {name: value.lower() for fill in shape.iterfind(f"{VML}fill") for name, value in fill.items()}
    if details.get("on", shape.get("filled", "t").lower()) in ("f", "false"):
        return None
    if "opacity" in details or details.get("type", "solid") != "solid":
        return UNKNOWN
    name = details.get("color", shape.get("fillcolor", "white"))
    return _named(name.partition(" ")[0].removeprefix("#"))  # "black [3213]"


def _named(name: str) -> int:
    value = _NAMES.get(name, colour(name))
    return UNKNOWN if value is None else value
