"""The colour and outline of small raster images, such as the discs, ticks and arrows that show a status."""

import ctypes

import pypdfium2.raw as c

from agendaparse.document import Box
from agendaparse.readers.icon_pixels import MAX_SOURCE_SIDE_PX, RENDERED_SIDE_PX, Outline, Pixel, describe_icon

MIN_SIDE_PT = 3.0
MAX_SIDE_PT = 30.0  # larger images are photographs and logos


def is_icon_sized(box: Box) -> bool:
    """Whether an image is drawn at the size of an icon."""
    return min(box.width, box.height) >= MIN_SIDE_PT and max(box.width, box.height) <= MAX_SIDE_PT


def colour_and_outline(
    document: c.FPDF_DOCUMENT, page: c.FPDF_PAGE, image: int, box: Box
) -> tuple[int | None, Outline]:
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
        return describe_icon(_pixels(bitmap), box)
    finally:
        c.FPDFBitmap_Destroy(bitmap)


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


def _pixels(bitmap: c.FPDF_BITMAP) -> list[list[Pixel]]:
    """The pixels of a rendered image, row by row. PDFium always gives it as blue, green, red and alpha."""
    stride = c.FPDFBitmap_GetStride(bitmap)
    pixels = ctypes.string_at(c.FPDFBitmap_GetBuffer(bitmap), stride * c.FPDFBitmap_GetHeight(bitmap))
    rows = (pixels[start : start + stride] for start in range(0, len(pixels), stride))
    return [list(zip(row[2::4], row[1::4], row[::4], row[3::4], strict=True)) for row in rows]
