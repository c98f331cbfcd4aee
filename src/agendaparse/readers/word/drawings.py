"""What a drawing does to the text around it: it takes room, floats harmlessly, or is a bar that redacts words.

A Word file has no layout, and ours is rough. Crests, signatures, text boxes and coloured shapes are common, and often
land on words in our layout only. So nothing counts as a cover unless its look says that it is one.
"""

from __future__ import annotations

import re
from collections.abc import Mapping
from typing import TYPE_CHECKING

from agendaparse.document import Box
from agendaparse.grammar.values import parse_float
from agendaparse.readers.invisible import UNKNOWN, is_black
from agendaparse.readers.word.fills import fill_of
from agendaparse.readers.word.icons import points
from agendaparse.readers.word.markup import DRAWING, ON, VML, W, parse_number, vml_style

if TYPE_CHECKING:
    from lxml.etree import _Element as Element

MIN_COVER_WIDTH = 20.0  # points; a narrower shape is a bullet or a status
MIN_COVER_HEIGHT = 9.0  # a thinner one is a rule
MAX_COVER_HEIGHT = 850.0  # a page

_BLOCKS = ("rect", "roundRect", "flowChartProcess")
_VML_BLOCKS = (f"{VML}rect", f"{VML}roundrect")
_VML_TEXT_BOX = "#_x0000_t202"
_VML_LENGTH = re.compile(r"(-?\d{0,5}(?:\.\d+)?)(pt|in|cm|mm)")
_POINTS = {"pt": 1.0, "in": 72.0, "cm": 72 / 2.54, "mm": 72 / 25.4}
_FROM_TEXT = ("column", "margin", "text")
_FROM_PARAGRAPH = ("paragraph", "line", "text")


def takes_room(drawing: Element) -> bool:
    """Whether a drawing pushes text aside."""
    shape = _vml_shape(drawing)
    if shape is None:
        return drawing.find("{*}anchor/{*}wrapNone") is None
    return vml_style(shape).get("position") != "absolute" or shape.find("{*}wrap[@type]") is not None


def cover_of(drawing: Element, left: float, theme: Mapping[str, int]) -> Box | None:
    """The place of a floating bar of redaction, from the top of its paragraph; None for any other drawing.

    Args:
        drawing: A drawing that takes no room.
        left: Where the text starts.
        theme: The theme's colours.
    """
    old_shape = _vml_shape(drawing)
    shape = drawing.find(f"*/*/{DRAWING}graphicData/{{*}}wsp") if old_shape is None else old_shape
    if shape is None or not _looks_like_redaction(shape, theme):
        return None
    box = _place(drawing.find("{*}anchor"), shape, left) if old_shape is None else _vml_place(shape, left)
    if box is None or box.width < MIN_COVER_WIDTH or not MIN_COVER_HEIGHT <= box.height <= MAX_COVER_HEIGHT:
        return None
    return box


def _vml_shape(drawing: Element) -> Element | None:
    return drawing.find(f"{VML}*[@style]")


def _looks_like_redaction(shape: Element, theme: Mapping[str, int]) -> bool:
    """Whether a shape is plain black without words, or has any plain colour and only says "Redacted"."""
    fill = fill_of(shape, theme)
    if fill is None or fill == UNKNOWN:
        return False
    label = "".join(filter(str.isalnum, "".join(text.text or "" for text in shape.iter(f"{W}t"))))
    return label.lower() == "redacted" if label else is_black(fill)


def _place(anchor: Element, shape: Element, left: float) -> Box | None:
    """The box of an upright rectangle in front of the text."""
    across, down = (anchor.find(f"{{*}}position{axis}/{{*}}posOffset") for axis in "HV")
    size = anchor.find("{*}extent")
    is_block = any(outline.get("prst") in _BLOCKS for outline in shape.iterfind(f"*/{DRAWING}prstGeom"))
    is_turned = any(parse_number(turn.get("rot")) for turn in shape.iterfind(f"*/{DRAWING}xfrm"))
    if not is_block or is_turned or anchor.get("behindDoc") in ON or None in (across, down, size):
        return None
    lengths = [points(text) for text in (across.text, down.text, size.get("cx"), size.get("cy"))]
    return _box(lengths, [offset.getparent().get("relativeFrom") for offset in (across, down)], left)


def _vml_place(shape: Element, left: float) -> Box | None:
    """The same in the older markup."""
    style = vml_style(shape)
    is_block = shape.tag in _VML_BLOCKS or shape.get("type") == _VML_TEXT_BOX
    is_aligned = any(style.get(f"mso-position-{axis}", "absolute") != "absolute" for axis in ("horizontal", "vertical"))
    if not is_block or is_aligned or "rotation" in style or (parse_number(style.get("z-index")) or 0) <= 0:
        return None
    found = (_VML_LENGTH.match(style.get(name, "")) for name in ("margin-left", "margin-top", "width", "height"))
    lengths = [(parse_float(match[1]) or 0.0) * _POINTS[match[2]] if match else 0.0 for match in found]
    origins = [style.get(f"mso-position-{axis}-relative", "text") for axis in ("horizontal", "vertical")]
    return _box(lengths, origins, left)


def _box(lengths: list[float], origins: list[str], left: float) -> Box | None:
    """A box from its offsets and size. One that is measured from the top of a page has no known place in the text."""
    (x, y, width, height), (across, down) = lengths, origins
    if down not in _FROM_PARAGRAPH or across not in (*_FROM_TEXT, "page"):
        return None
    x += left if across in _FROM_TEXT else 0.0
    return Box(x, y, x + width, y + height)
