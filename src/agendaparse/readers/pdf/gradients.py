"""The colour of cells and icons that are painted with a gradient or another pattern.

PDFium reports a placeholder for their fill, so they are rendered and the colour is taken from the pixels.
"""

from collections.abc import Sequence

import pypdfium2.raw as c

from agendaparse.document import Box, Page, Shape
from agendaparse.readers.pdf.icons import MIN_SIDE_PT, is_icon_sized
from agendaparse.readers.pdf.rendering import Raster

PLACEHOLDERS = (0xFFFFFF, 0xBFBFBF)  # the fills that PDFium reports for a shading pattern and for a tiling pattern
MAX_WIDTH_PT = 200.0  # a wider gradient is a banner or the background of a chart
MAX_SHAPES = 500  # on a page; more are a picture
SAMPLES = 8  # pixels along each side of a shape
MIN_CHROMA = 25  # of 255, between the channels of a pixel that has a colour
MIN_COLOURED_SHARE = 0.4  # of the pixels; fewer are text or an icon on a plain fill


def colour_gradients(handle: c.FPDF_PAGE, page: Page, shadings: Sequence[Shape], *, has_patterns: bool) -> None:
    """Give the shapes of a page that have a gradient its colour.

    Args:
        handle: The open page.
        page: What has been read of it.
        shadings: An area for each shading that is painted without a path. It is added to the page if it has a colour.
        has_patterns: Whether the page's resources have a pattern. If not, white and grey are real fills.
    """
    paths = (
        [shape for shape in page.shapes if shape.fill in PLACEHOLDERS and shape.kind != "rule"] if has_patterns else []
    )
    shapes = [shape for shape in (*paths, *shadings) if MIN_SIDE_PT <= shape.box.width <= MAX_WIDTH_PT]
    if not 0 < len(shapes) <= MAX_SHAPES:
        return
    raster = Raster(handle, page, None, Box.around(shape.box for shape in shapes), annotations=False)
    for shape in shapes:
        if (colour := _typical_colour(list(raster.rows(shape.box)))) is None:
            continue
        shape.fill = colour
        if shape.kind == "area" and is_icon_sized(shape.box):  # a disc is often a square that is clipped
            x0, top, x1, bottom = shape.box
            shape.kind = "drawing"
            shape.points = ((x0, top), (x1, top), (x1, bottom), (x0, bottom))
    page.shapes += [shape for shape in shadings if shape.fill is not None]


def _typical_colour(rows: Sequence[bytes]) -> int | None:
    """The colour at the upper quartile of chroma, which ignores a highlight; None if too few pixels have a colour."""
    pixels = [
        row[at : at + 3]
        for row in rows[:: len(rows) // SAMPLES + 1]
        for at in range(0, len(row), 4 * (len(row) // 4 // SAMPLES + 1))
    ]
    coloured = sorted((chroma, pixel) for pixel in pixels if (chroma := max(pixel) - min(pixel)) >= MIN_CHROMA)
    if len(coloured) <= MIN_COLOURED_SHARE * len(pixels):
        return None
    return int.from_bytes(coloured[3 * len(coloured) // 4][1], "little")
