"""Where a shape floats, in the markup of Word 2010 (DrawingML) and in the older one (VML)."""

from __future__ import annotations

from typing import TYPE_CHECKING, Literal, NamedTuple

from agendaparse.readers.css import Declarations, parse_declarations, quantity_of
from agendaparse.readers.word.icons import points
from agendaparse.readers.word.markup import DRAWING, ON, VML, parse_number

if TYPE_CHECKING:
    from lxml.etree import _Element as Element

MAX_LENGTH_PT = 100_000  # a greater length in a style is not believed
VML_SHAPES = tuple(f"{VML}{name}" for name in ("shape", "rect", "roundrect", "oval", "group"))

_BLOCKS = (
    *("rect", "roundRect", "flowChartProcess", "flowChartAlternateProcess"),
    *("roundrect", "#_x0000_t109", "#_x0000_t202"),  # in VML, where the last two are a flowchart's box and a text box
)
_STROKES = ("line", "straightConnector1", "polyline", "curve", "#_x0000_t32", "#_x0000_t136")  # the last is a watermark
_FROM_TEXT = ("column", "margin", "text")
_FROM_PAGE = ("page", "leftMargin", "left-margin-area")
_ALIGNMENTS = {"left": 0.0, "center": 0.5, "right": 1.0}
_FROM_PARAGRAPH = ("paragraph", "line", "text")
_ANGLE_PER_DEGREE = 60_000
_VML_ANGLE_PER_DEGREE = 65_536  # in the unit "fd"


class Floating(NamedTuple):
    """A drawing that lies over or under the text, and does not push it aside. Lengths are in points.

    Attributes:
        shape: The element with its fill; None for a picture or a group in the newer markup.
        outline: Whether it is a rectangle, or only strokes that text cannot lie on.
        is_behind: Whether it is under the text.
        width: Its width before it is turned; 0 if that is not known.
        height: The same for its height.
        turn: Degrees clockwise.
        x: Its offset from `origin`; None if it is aligned instead.
        alignment: The share of the spare width that is at its left, if it is aligned: 0.5 if it is centred.
        origin: Whether `x` is from the left of the text or of the page; None if it is from anything else.
        y: Its offset from the top of its paragraph; None if it is placed in any other way.
    """

    shape: Element | None
    outline: Literal["block", "stroke"] | None
    is_behind: bool
    width: float
    height: float
    turn: float
    x: float | None
    alignment: float | None
    origin: Literal["text", "page"] | None
    y: float | None


def floating(drawing: Element) -> Floating | None:
    """Describe a `w:drawing`, `w:pict` or `w:object`; None if it is in a line, or the text wraps around it."""
    if (old_shape := _old_shape(drawing)) is not None:
        style = _style(old_shape)
        floats = style.get("position") == "absolute" and old_shape.find("{*}wrap[@type]") is None
        return _from_vml(old_shape, style) if floats else None
    anchor = drawing.find("{*}anchor[{*}wrapNone]")
    return None if anchor is None else _from_anchor(anchor)


def takes_room(drawing: Element) -> bool:
    """Whether a drawing pushes text aside."""
    return floating(drawing) is None


def is_hidden(element: Element) -> bool:
    """Whether a drawing, or a shape in a group, is marked as not drawn, as Word's Selection Pane does."""
    shape = element if element.tag in VML_SHAPES else _old_shape(element)
    if shape is not None:
        return _style(shape).get("visibility") == "hidden"
    names = (*element.iterfind("{*}anchor/{*}docPr"), *element.iterfind("{*}cNvPr"))
    return any(name.get("hidden") in ON for name in names)


def _old_shape(drawing: Element) -> Element | None:
    return drawing.find(f"{VML}*[@style]")


def _style(shape: Element) -> Declarations:
    return parse_declarations(shape.get("style", "").lower())


def _from_anchor(anchor: Element) -> Floating:
    shape = anchor.find(f"*/{DRAWING}graphicData/{{*}}wsp")
    across, down = (f"{{*}}position{axis}" for axis in "HV")
    x, y = (anchor.findtext(f"{axis}/{{*}}posOffset") for axis in (across, down))
    is_from_paragraph = _attribute(anchor, down, "relativeFrom") in _FROM_PARAGRAPH
    angle = parse_number(_attribute(shape, f"*/{DRAWING}xfrm", "rot"), 360 * _ANGLE_PER_DEGREE)
    return Floating(
        shape=shape,
        outline=_outline(_attribute(shape, f"*/{DRAWING}prstGeom", "prst")),
        is_behind=anchor.get("behindDoc") in ON,
        width=points(_attribute(anchor, "{*}extent", "cx")),
        height=points(_attribute(anchor, "{*}extent", "cy")),
        turn=(angle or 0) / _ANGLE_PER_DEGREE,
        x=None if x is None else points(x),
        alignment=_ALIGNMENTS.get(anchor.findtext(f"{across}/{{*}}align", "")),
        origin=_origin(_attribute(anchor, across, "relativeFrom")),
        y=points(y) if y is not None and is_from_paragraph else None,
    )


def _from_vml(shape: Element, style: Declarations) -> Floating:
    def length(*names: str) -> float:
        total = sum(one.points or 0.0 for name in names if (one := quantity_of(style.get(name, ""))))
        return total if abs(total) <= MAX_LENGTH_PT else 0.0

    across = style.get("mso-position-horizontal", "absolute")
    is_offset_down = style.get("mso-position-vertical", "absolute") == "absolute"
    is_from_paragraph = style.get("mso-position-vertical-relative", "text") in _FROM_PARAGRAPH
    angle = quantity_of(style.get("rotation", ""))
    return Floating(
        shape=shape,
        outline=_outline(shape.get("type") or shape.tag.removeprefix(VML)),
        is_behind=(parse_number(style.get("z-index")) or 0) <= 0,
        width=length("width"),
        height=length("height"),
        turn=0.0 if angle is None else angle.number / (_VML_ANGLE_PER_DEGREE if angle.unit == "fd" else 1),
        x=length("left", "margin-left") if across == "absolute" else None,
        alignment=_ALIGNMENTS.get(across),
        origin=_origin(style.get("mso-position-horizontal-relative", "text")),
        y=length("top", "margin-top") if is_offset_down and is_from_paragraph else None,
    )


def _attribute(element: Element | None, path: str, name: str) -> str | None:
    found = None if element is None else element.find(path)
    value: str | None = None if found is None else found.get(name)
    return value


def _outline(name: str | None) -> Literal["block", "stroke"] | None:
    if name in _BLOCKS:
        return "block"
    return "stroke" if name in _STROKES else None


def _origin(name: str | None) -> Literal["text", "page"] | None:
    if name in _FROM_TEXT:
        return "text"
    return "page" if name in _FROM_PAGE else None
