"""The colour and outline of small raster images, such as the discs, ticks and arrows that show a status."""

from __future__ import annotations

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
    """The pixels of a bitmap, row by row."""
    kind = c.FPDFBitmap_GetFormat(bitmap)
    size = {c.FPDFBitmap_Gray: 1, c.FPDFBitmap_BGR: 3, c.FPDFBitmap_BGRx: 4, c.FPDFBitmap_BGRA: 4}.get(kind)
    columns, row_count, stride = (
        getter(bitmap) for getter in (c.FPDFBitmap_GetWidth, c.FPDFBitmap_GetHeight, c.FPDFBitmap_GetStride)
    )
    if size is None:
        return []
    pixels = ctypes.string_at(c.FPDFBitmap_GetBuffer(bitmap), stride * row_count)
    rows = (pixels[y * stride : y * stride + columns * size] for y in range(row_count))
    red, green, blue = (2, 1, 0) if size > 1 else (0, 0, 0)
    has_alpha = kind == c.FPDFBitmap_BGRA
    opaque = b"\xff" * columns
    return [
        list(zip(row[red::size], row[green::size], row[blue::size], row[3::size] if has_alpha else opaque, strict=True))
        for row in rows
    ]
