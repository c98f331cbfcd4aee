"""Inline icons: the discs, ticks and arrows that show a status."""

from __future__ import annotations

import io
import re
from collections.abc import Callable
from typing import TYPE_CHECKING, NamedTuple

from agendaparse.document import Box
from agendaparse.readers.icon_pixels import MAX_SOURCE_SIDE_PX, RENDERED_SIDE_PX, Outline, describe_icon
from agendaparse.readers.word.markup import DRAWING, R, parse_number
from agendaparse.readers.word.styles import colour
from agendaparse.runtime.interruptions import reraise_interruption

if TYPE_CHECKING:
    from lxml.etree import _Element as Element

MAX_ICON_SIZE = 60.0  # points; anything larger is an illustration
_EMU_PER_POINT = 12700  # drawings are measured in English Metric Units
_WP = "{http://schemas.openxmlformats.org/drawingml/2006/wordprocessingDrawing}"
_GENERATED_ALT_TEXT = re.compile(r"\W*Description automatically generated.*", re.DOTALL)
_ARROW = re.compile(r"(up|down|left|right)Arrow")


class Icon(NamedTuple):
    """An inline drawing, with its size in points."""

    width: float
    height: float
    colour: int | None = None
    alt: str | None = None
    outline: Outline = ()  # of a picture, as shares of its width and height


def icon_of(drawing: Element, picture: Callable[[str | None], tuple[int | None, Outline]]) -> Icon | None:
    """Return a drawing as an icon; None for illustrations and text boxes. `picture` reads one by its id."""
    size = drawing.find(f"*/{_WP}extent")
    if size is None:
        return None
    width, height = (points(size.get(side)) for side in ("cx", "cy"))
    if not 0 < width <= MAX_ICON_SIZE or not 0 < height <= MAX_ICON_SIZE:
        return None
    properties = drawing.find(f"*/{_WP}docPr")
    alt = (
        None
        if properties is None
        else _GENERATED_ALT_TEXT.sub("", properties.get("descr") or properties.get("title") or "").strip()
    )
    if (blip := drawing.find(f".//{DRAWING}blip")) is not None:
        main_colour, corners = picture(blip.get(R + "embed"))
        is_turned = any(
            transform.get(name, "0") != "0" for transform in drawing.iter(f"{DRAWING}xfrm") for name in ("rot", "flipV")
        )
        return Icon(width, height, main_colour, alt, () if is_turned else corners)
    shape = drawing.find(f".//{DRAWING}prstGeom")
    outline = None if shape is None else shape.getparent()
    fill = None if outline is None else outline.find(f"{DRAWING}solidFill/{DRAWING}srgbClr")
    arrow = None if shape is None else _ARROW.fullmatch(shape.get("prst") or "")
    return Icon(
        width, height, None if fill is None else colour(fill.get("val")), alt or (arrow and f"{arrow[1]} arrow")
    )


def read_picture(data: bytes) -> tuple[int | None, Outline]:
    """The main colour and the outline of a picture; neither if it is large, damaged or not a bitmap."""
    from PIL import Image  # slow to import

    side = RENDERED_SIDE_PX
    try:
        with Image.open(io.BytesIO(data), formats=("PNG", "JPEG", "GIF", "BMP")) as image:
            if max(image.size) > MAX_SOURCE_SIDE_PX:
                return None, ()
            rgba = image.convert("RGBA").resize((side, side), Image.Resampling.BOX).tobytes()
    except (OSError, ValueError, SyntaxError, Image.DecompressionBombError) as error:
        reraise_interruption(error)
        return None, ()
    pixels = [rgba[at : at + 4] for at in range(0, len(rgba), 4)]
    return describe_icon([pixels[at : at + side] for at in range(0, len(pixels), side)], Box(0, 0, 1, 1))


def points(text: str | None) -> float:
    """A length of a drawing, in points."""
    return (parse_number(text, 10**9) or 0) / _EMU_PER_POINT
