"""The fills of shapes, in the markup of Word 2010 (DrawingML) and in the older one (VML)."""

from __future__ import annotations

from collections.abc import Mapping
from typing import TYPE_CHECKING

from agendaparse.readers.invisible import UNKNOWN, WHITE
from agendaparse.readers.word.markup import DRAWING, VML
from agendaparse.readers.word.styles import colour

if TYPE_CHECKING:
    from lxml.etree import _Element as Element

_VML_COLOURS = {"white": WHITE, "window": WHITE, "black": 0}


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
    return _known(theme.get(name, colour(name)))


def has_opaque_fill(shape: Element) -> bool:
    """Whether a shape is filled with colours through which nothing shows."""
    if shape.tag.startswith(VML):
        return _is_filled(shape) and shape.find(f"{VML}fill[@opacity]") is None
    fill = _fill_element(shape)
    if fill is None or fill.tag == f"{DRAWING}blipFill":
        return False
    return all(alpha.get("val") in ("100000", "100%") for alpha in fill.iter(f"{DRAWING}alpha"))


def _fill_element(shape: Element) -> Element | None:
    """The element that fills a DrawingML shape, which may be a reference in its style; None if nothing does."""
    own = (child for child in shape.iterfind("{*}spPr/*") if child.tag.endswith("Fill"))
    fill = next(own, shape.find(f"{{*}}style/{DRAWING}fillRef"))
    return None if fill is None or fill.tag == f"{DRAWING}noFill" or fill.get("idx") == "0" else fill


def _vml_fill(shape: Element) -> int | None:
    if shape.find(f"{VML}imagedata") is not None:
        return UNKNOWN
    if not _is_filled(shape):
        return None
    if not has_opaque_fill(shape) or any(fill.get("type", "solid") != "solid" for fill in shape.iterfind(f"{VML}fill")):
        return UNKNOWN
    name = shape.get("fillcolor", "white").partition(" ")[0]  # "black [3213]"
    return _known(_VML_COLOURS.get(name, colour(name.removeprefix("#"))))


def _is_filled(shape: Element) -> bool:
    switches = [shape.get("filled"), *(fill.get("on") for fill in shape.iterfind(f"{VML}fill"))]
    return not any(switch in ("f", "false") for switch in switches)


def _known(value: int | None) -> int:
    return UNKNOWN if value is None else value
