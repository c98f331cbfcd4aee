"""The colour and outline of small raster images, such as the discs, ticks and arrows that show a status."""

from __future__ import annotations

import ctypes
from collections import Counter

import pypdfium2.raw as c

from agendaparse.document import Box

MIN_SIDE_PT, MAX_SIDE_PT = 3.0, 30.0  # larger images are photographs and logos
RENDERED_SIDE_PX = 24
MIN_ALPHA = 128  # of 255; fainter pixels are background
MAX_LIGHTNESS = 245  # of 255; pixels that are lighter in all channels are background too
MIN_CHROMA = 50  # of 255; a pixel whose channels differ by less is grey
MIN_COLOUR_SHARE = 0.12  # of the foreground pixels
MAX_SOURCE_SIDE_PX = 1500  # an image with more pixels is not an icon
IGNORED_BITS = 6  # of each channel, when similar colours are counted together


def is_icon_sized(box: Box) -> bool:
    """Whether an image is drawn at the size of an icon."""
    return min(box.width, box.height) >= MIN_SIDE_PT and max(box.width, box.height) <= MAX_SIDE_PT


def colour_and_outline(
    document: c.FPDF_DOCUMENT, page: c.FPDF_PAGE, image: int, box: Box
) -> tuple[int | None, tuple[tuple[float, float], ...]]:
    """Return the main colour of a small image and the outline of its foreground.

    Args:
        document: The open document.
        page: The open page.
        image: The address of the image object.
        box: Its box on the page.

    Returns:
        0xRRGGBB, or None for black, grey or white; and the points of the outline, which are none for a blank image.
    """
    handle = ctypes.cast(image, c.FPDF_PAGEOBJECT)
    width, height = ctypes.c_uint(), ctypes.c_uint()
    if (
        not c.FPDFImageObj_GetImagePixelSize(handle, width, height)
        or max(width.value, height.value) > MAX_SOURCE_SIDE_PX
    ):
        return None, ()
    bitmap = _render(document, page, handle, box)
    if not bitmap:
        return None, ()
    try:
        rows = _foreground(bitmap)
        columns, row_count = c.FPDFBitmap_GetWidth(bitmap), c.FPDFBitmap_GetHeight(bitmap)
    finally:
        c.FPDFBitmap_Destroy(bitmap)
    pixel_width, pixel_height = box.width / max(columns, 1), box.height / max(row_count, 1)
    ends = [(y, min(row), max(row) + 1) for y, row in rows if row]
    left = [(round(box.x0 + x0 * pixel_width, 2), round(box.top + y * pixel_height, 2)) for y, x0, _ in ends]
    right = [(round(box.x0 + x1 * pixel_width, 2), round(box.top + y * pixel_height, 2)) for y, _, x1 in reversed(ends)]
    return _main_colour([colour for _, row in rows for colour in row.values()]), (*left, *right)


def _render(document: c.FPDF_DOCUMENT, page: c.FPDF_PAGE, handle: c.FPDF_PAGEOBJECT, box: Box) -> c.FPDF_BITMAP | None:
    """Render an image with its mask. It is scaled up first, because PDFium renders one pixel for each point."""
    matrix = c.FS_MATRIX()
    if not c.FPDFPageObj_GetMatrix(handle, matrix):
        return None
    scale = RENDERED_SIDE_PX / max(box.width, box.height)
    larger = c.FS_MATRIX(*(scale * value for value in (matrix.a, matrix.b, matrix.c, matrix.d, matrix.e, matrix.f)))
    c.FPDFPageObj_SetMatrix(handle, larger)
    bitmap = c.FPDFImageObj_GetRenderedBitmap(document, page, handle)
    c.FPDFPageObj_SetMatrix(handle, matrix)
    return bitmap


def _foreground(bitmap: c.FPDF_BITMAP) -> list[tuple[int, dict[int, int]]]:
    """For each row, the colours (0xRRGGBB) of its foreground pixels by column."""
    kind = c.FPDFBitmap_GetFormat(bitmap)
    size = {c.FPDFBitmap_Gray: 1, c.FPDFBitmap_BGR: 3, c.FPDFBitmap_BGRx: 4, c.FPDFBitmap_BGRA: 4}.get(kind)
    columns, row_count, stride = (
        getter(bitmap) for getter in (c.FPDFBitmap_GetWidth, c.FPDFBitmap_GetHeight, c.FPDFBitmap_GetStride)
    )
    if size is None:
        return []
    pixels = ctypes.string_at(c.FPDFBitmap_GetBuffer(bitmap), stride * row_count)
    rows: list[tuple[int, dict[int, int]]] = []
    for y in range(row_count):
        row: dict[int, int] = {}
        for x in range(columns):
            at = y * stride + x * size
            blue, green, red = pixels[at : at + 3] if size > 1 else (pixels[at],) * 3
            if min(blue, green, red) <= MAX_LIGHTNESS and (kind != c.FPDFBitmap_BGRA or pixels[at + 3] >= MIN_ALPHA):
                row[x] = red << 16 | green << 8 | blue
        rows.append((y, row))
    return rows


def _main_colour(colours: list[int]) -> int | None:
    """The most frequent colour that is not grey. Similar colours are counted together."""
    vivid: dict[int, list[int]] = {}
    for colour in colours:
        red, green, blue = colour >> 16, colour >> 8 & 255, colour & 255
        if max(blue, green, red) - min(blue, green, red) >= MIN_CHROMA:
            vivid.setdefault(red >> IGNORED_BITS << 16 | green >> IGNORED_BITS << 8 | blue >> IGNORED_BITS, []).append(
                colour
            )
    commonest = max(vivid.values(), key=len, default=[])
    return (
        Counter(commonest).most_common(1)[0][0]
        if commonest and len(commonest) >= MIN_COLOUR_SHARE * len(colours)
        else None
    )
