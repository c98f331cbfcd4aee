"""The colour and outline of an icon from its pixels, for PDF and Word files alike."""

from collections import Counter
from collections.abc import Sequence

from agendaparse.document import Box

RENDERED_SIDE_PX = 24
MAX_SOURCE_SIDE_PX = 1500  # an image with more pixels is not an icon
MIN_ALPHA = 128  # of 255; fainter pixels are background
MAX_LIGHTNESS = 245  # of 255; pixels that are lighter in all channels are background too
MIN_CHROMA = 50  # of 255; a pixel whose channels differ by less is grey
MIN_COLOUR_SHARE = 0.12  # of the foreground pixels
SIMILAR_BITS = 0xC0C0C0  # those that similar colours share

Pixel = Sequence[int]  # red, green, blue and alpha
Outline = tuple[tuple[float, float], ...]


def describe_icon(pixels: Sequence[Sequence[Pixel]], box: Box) -> tuple[int | None, Outline]:
    """The main colour of some rows of pixels, and the outline of their foreground when they are drawn in a box."""
    if not any(pixels):
        return None, ()
    rows = [
        {
            x: r << 16 | g << 8 | b
            for x, (r, g, b, a) in enumerate(row)
            if a >= MIN_ALPHA and min(r, g, b) <= MAX_LIGHTNESS
        }
        for row in pixels
    ]
    pixel_width = box.width / len(pixels[0])
    pixel_height = box.height / len(pixels)
    ends = [(y, min(row), max(row) + 1) for y, row in enumerate(rows) if row]
    left = [(round(box.x0 + x0 * pixel_width, 2), round(box.top + y * pixel_height, 2)) for y, x0, _ in ends]
    right = [(round(box.x0 + x1 * pixel_width, 2), round(box.top + y * pixel_height, 2)) for y, _, x1 in reversed(ends)]
    return _main_colour([colour for row in rows for colour in row.values()]), (*left, *right)


def _main_colour(colours: list[int]) -> int | None:
    """The most frequent colour that is not grey. Similar colours are counted together."""
    vivid: dict[int, list[int]] = {}
    for colour in colours:
        if max(channels := colour.to_bytes(3)) - min(channels) >= MIN_CHROMA:
            vivid.setdefault(colour & SIMILAR_BITS, []).append(colour)
    commonest = max(vivid.values(), key=len, default=[])
    is_main = commonest and len(commonest) >= MIN_COLOUR_SHARE * len(colours)
    return Counter(commonest).most_common(1)[0][0] if is_main else None
