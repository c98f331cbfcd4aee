"""The fills of shapes, in the markup of Word 2010 (DrawingML) and in the older one (VML)."""

from __future__ import annotations

import colorsys
from collections.abc import Mapping
from typing import TYPE_CHECKING

from agendaparse.readers.css import Quantity, attribute_colour, colour_of, quantity_of
from agendaparse.readers.invisible import UNKNOWN
from agendaparse.readers.word.markup import DRAWING, VML, parse_number

if TYPE_CHECKING:
    from lxml.etree import _Element as Element

_WHOLE = 100_000  # 100% in DrawingML
_GAMMA = 1 / 2.2  # from the linear channels of `scrgbClr` to those of a screen, roughly
_KNOWN_CHANGES = frozenset({"alpha", "lumMod", "lumOff", "satMod", "shade"})
_VML_OPAQUE = (Quantity(1, ""), Quantity(100, "%"), Quantity(65_536, "f"))


def fill_of(shape: Element, theme: Mapping[str, int]) -> int | None:
    """The colour inside a shape, which is unknown unless it is plain and opaque; None if it has no fill."""
    if shape.tag.startswith(VML):
        return _vml_fill(shape)
    fill = _fill_element(shape)
    if fill is None:
        return None
    is_solid = fill.tag == f"{DRAWING}solidFill" or fill.get("idx") == "1"
    stops = fill.iterfind("*" if is_solid else f"{DRAWING}gsLst/*/*")
    colours = {_colour(one, theme) for one in stops}
    return colours.pop() if len(colours) == 1 else UNKNOWN


def _colour(element: Element, theme: Mapping[str, int]) -> int:
    """A DrawingML colour with its changes. Word's "Black, Lighter 5%" has `lumMod` 95% and `lumOff` 5%."""
    rgb = _base_colour(element, theme)
    changes = {change.tag.removeprefix(DRAWING): _share(change.get("val")) for change in element.iterchildren("*")}
    if rgb == UNKNOWN or changes.get("alpha", 1.0) < 1 or changes.keys() - _KNOWN_CHANGES:
        return UNKNOWN
    shade = _within_whole(changes.get("shade", 1.0)) ** _GAMMA
    hue, lightness, saturation = colorsys.rgb_to_hls(*(shade * channel / 255 for channel in rgb.to_bytes(3)))
    lightness = _within_whole(lightness * changes.get("lumMod", 1.0) + changes.get("lumOff", 0.0))
    saturation = _within_whole(saturation * changes.get("satMod", 1.0))
    return int.from_bytes(round(255 * channel) for channel in colorsys.hls_to_rgb(hue, lightness, saturation))


def _within_whole(share: float) -> float:
    return min(max(share, 0.0), 1.0)


def _base_colour(element: Element, theme: Mapping[str, int]) -> int:
    if element.tag == f"{DRAWING}scrgbClr":
        value = "rgb({:%} {:%} {:%})".format(*(max(_share(element.get(one)), 0) ** _GAMMA for one in "rgb"))
    elif element.tag == f"{DRAWING}hslClr":
        degrees = (parse_number(element.get("hue"), 360 * 60_000) or 0) / 60_000
        value = f"hsl({degrees:f} {_share(element.get('sat')):%} {_share(element.get('lum')):%})"
    else:
        value = element.get("lastClr") or element.get("val", "")
    return theme.get(value, _opaque(attribute_colour(value)))


def _share(text: str | None) -> float:
    """A DrawingML percentage, "95000" or "95%", as 0.95."""
    if text is not None and text.endswith("%"):
        return (parse_number(text.removesuffix("%")) or 0) / 100
    return (parse_number(text, 100 * _WHOLE) or 0) / _WHOLE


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
    if quantity_of(details.get("opacity", "1")) not in _VML_OPAQUE or details.get("type", "solid") != "solid":
        return UNKNOWN
    value = details.get("color", shape.get("fillcolor", "white"))
    return _opaque(attribute_colour(value.partition("[")[0]))  # "black [3213]" names a colour of the theme too


def _opaque(value: str) -> int:
    colour = colour_of(value)
    return UNKNOWN if colour is None or colour.alpha < 1 else colour.rgb
