"""What a drawing does to the text around it: it takes room, floats harmlessly, or may cover words."""

from __future__ import annotations

import io
import re
from typing import TYPE_CHECKING, NamedTuple

from agendaparse.document import Box
from agendaparse.grammar.values import parse_float
from agendaparse.readers.word.fills import has_opaque_fill
from agendaparse.readers.word.icons import points
from agendaparse.readers.word.markup import DRAWING, ON, VML, R, W, parse_number, vml_style
from agendaparse.runtime.interruptions import reraise_interruption

if TYPE_CHECKING:
    from lxml.etree import _Element as Element

MIN_COVER_WIDTH = 15.0  # points; a narrower shape is a tick or a bullet
MIN_COVER_HEIGHT = 6.0  # a thinner one is a rule
MAX_LABEL_HEIGHT = 40.0  # of a box that says "Redacted". A taller box with words is a part of the layout
MAX_PICTURE_PX = 4000  # the side of the largest picture whose transparency is examined

_BLOCK = re.compile(r"[rR]ect|ellipse|Process")  # in the names of outlines that fill most of their box
_VML_LENGTH = re.compile(r"(-?[\d.]+)(pt|in|cm|mm)")
_POINTS = {"pt": 1.0, "in": 72.0, "cm": 72 / 2.54, "mm": 72 / 25.4}
_FROM_TEXT = ("column", "margin", "text")
_FROM_PARAGRAPH = ("paragraph", "line", "text")


class Cover(NamedTuple):
    """A shape in front of the text, measured from the top of its paragraph. A `picture` may yet be transparent."""

    box: Box
    picture: str | None = None  # the id of its relationship


def takes_room(drawing: Element) -> bool:
    """Whether a drawing pushes text aside."""
    shape = _vml_shape(drawing)
    if shape is None:
        return drawing.find("{*}anchor/{*}wrapNone") is None
    return vml_style(shape).get("position") != "absolute" or shape.find("{*}wrap[@type]") is not None


def cover_of(drawing: Element, left: float) -> Cover | None:
    """A floating drawing as a cover; None if it hides nothing or its place is unknown. The text starts at `left`."""
    shape = _vml_shape(drawing)
    cover = _cover(drawing.find("{*}anchor"), left) if shape is None else _vml_cover(shape, left)
    if cover is None or cover.box.width < MIN_COVER_WIDTH or cover.box.height < MIN_COVER_HEIGHT:
        return None
    has_words = next(drawing.iter(f"{W}t"), None) is not None
    return None if has_words and cover.box.height > MAX_LABEL_HEIGHT else cover


def _vml_shape(drawing: Element) -> Element | None:
    return drawing.find(f"{VML}*[@style]")


def _cover(anchor: Element, left: float) -> Cover | None:
    offsets = [anchor.find(f"{{*}}position{axis}/{{*}}posOffset") for axis in "HV"]
    size, shape = anchor.find("{*}extent"), anchor.find(f"*/{DRAWING}graphicData/*")
    if anchor.get("behindDoc") in ON or any(part is None for part in (*offsets, size, shape)):
        return None
    blip = shape.find(f"*/{DRAWING}blip")
    is_picture = blip is not None and all(effect.tag == f"{DRAWING}extLst" for effect in blip)
    outline = shape.find(f"*/{DRAWING}prstGeom")
    is_block = outline is not None and _BLOCK.search(outline.get("prst", "")) is not None
    is_turned = any(parse_number(turn.get("rot")) for turn in shape.iterfind(f"*/{DRAWING}xfrm"))
    if is_turned or not is_block or not (is_picture or has_opaque_fill(shape)):
        return None
    lengths = [points(text) for text in (offsets[0].text, offsets[1].text, size.get("cx"), size.get("cy"))]
    origins = [offset.getparent().get("relativeFrom") for offset in offsets]
    return _placed(lengths, origins, left, blip.get(R + "embed", "") if is_picture else None)


def _vml_cover(shape: Element, left: float) -> Cover | None:
    style = vml_style(shape)
    image = shape.find(f"{VML}imagedata")
    is_picture = image is not None and image.get("chromakey") is None
    is_block = shape.tag in (f"{VML}rect", f"{VML}roundrect", f"{VML}oval") or shape.get("type") == "#_x0000_t202"
    is_aligned = any(style.get(f"mso-position-{axis}", "absolute") != "absolute" for axis in ("horizontal", "vertical"))
    if is_aligned or "rotation" in style or (parse_number(style.get("z-index")) or 0) <= 0:
        return None
    if not (is_picture or (is_block and has_opaque_fill(shape))):
        return None
    found = (_VML_LENGTH.match(style.get(name, "")) for name in ("margin-left", "margin-top", "width", "height"))
    lengths = [(parse_float(match[1]) or 0.0) * _POINTS[match[2]] if match else 0.0 for match in found]
    origins = [style.get(f"mso-position-{axis}-relative", "text") for axis in ("horizontal", "vertical")]
    return _placed(lengths, origins, left, image.get(R + "id", "") if is_picture else None)


def _placed(lengths: list[float], origins: list[str], left: float, picture: str | None) -> Cover | None:
    """A cover from its offsets and size. One that is measured from the top of a page has no known place in the text."""
    (x, y, width, height), (across, down) = lengths, origins
    if down not in _FROM_PARAGRAPH or across not in (*_FROM_TEXT, "page"):
        return None
    x += left if across in _FROM_TEXT else 0.0
    return Cover(Box(x, y, x + width, y + height), picture)


def is_opaque(picture: bytes) -> bool:
    """Whether a file is a bitmap through which nothing shows."""
    from PIL import Image  # slow to import

    try:
        with Image.open(io.BytesIO(picture), formats=("PNG", "JPEG", "GIF", "BMP")) as image:
            if "A" not in image.getbands() and "transparency" not in image.info:
                return True
            return max(image.size) <= MAX_PICTURE_PX and not any(image.convert("RGBA").getchannel("A").histogram()[:-1])
    except (OSError, ValueError, SyntaxError, Image.DecompressionBombError) as error:
        reraise_interruption(error)
        return False
