"""A page as a picture: rendered by PDFium, its text lines made level and the page turned upright."""

from __future__ import annotations

from contextlib import closing, suppress

import cv2
import numpy as np
import pypdfium2
import pypdfium2.raw as c

from agendaparse.limits import MAX_OCR_PIXELS
from agendaparse.readers.pdf.lock import using_pdfium
from agendaparse.readers.pdf.rendering import scale_within
from agendaparse.readers.scan.engine import Pixels

LEAST_DPI, MOST_DPI = 200, 300
MOST_SKEW = 6.0  # degrees; pages lie more crooked than this only by intent
LEVEL = 0.04  # degrees of skew that do no harm
FEW_LETTERS = 30  # fewer tell no direction


def render(document: pypdfium2.PdfDocument, index: int) -> tuple[Pixels, int]:
    """The page at `index` (from 0) in blue, green and red, and its dots per inch.

    Raises:
        PdfiumError: PDFium cannot load the page.
    """
    with using_pdfium(), closing(document[index]) as page:
        width, height = page.get_size()
        dpi = max(int(72 * scale_within(_resolution(page) / 72, width, height, MAX_OCR_PIXELS) + 1e-6), 1)
        with closing(page.render(scale=dpi / 72, may_draw_forms=False)) as bitmap:
            return np.array(bitmap.to_numpy(), np.uint8), dpi


def _resolution(page: pypdfium2.PdfPage) -> int:
    """Dots per inch worth rendering: those of the finest large picture on the page."""
    finest = 0.0
    for picture in page.get_objects([c.FPDF_PAGEOBJ_IMAGE], max_depth=1):
        with suppress(pypdfium2.PdfiumError):
            left, bottom, right, top = picture.get_bounds()
            if right - left > 72 and top - bottom > 36:
                finest = max(finest, 72 * max(picture.get_px_size()) / max(right - left, top - bottom))
    return int(min(max(round(finest), LEAST_DPI), MOST_DPI))


def grey_of(pixels: Pixels) -> Pixels:
    """The picture in shades of grey."""
    return np.asarray(cv2.cvtColor(pixels, cv2.COLOR_BGR2GRAY), np.uint8)


def direction_of(grey: Pixels, dpi: int) -> tuple[bool, float]:
    """Whether the lines of text run up or down the page, and by how many degrees they are off (clockwise).

    Letters of a line stand on it: of all slants, the true one gathers the feet of the letters on the fewest heights.
    """
    letters = _letters(grey, dpi)
    if len(letters) < FEW_LETTERS:
        return False, 0.0
    x0, top, width, height = letters.T.astype(np.float64)
    mid_x, mid_y, right, bottom = x0 + width / 2, top + height / 2, x0 + width, top + height
    level, level_slant = _gathered(mid_x, bottom)
    # Turned text stands with its feet to the left or to the right.
    upright, upright_slant = max(_gathered(mid_y, x0), _gathered(mid_y, right))
    if upright > 1.3 * level:
        return True, -upright_slant
    return False, level_slant


def _letters(grey: Pixels, dpi: int) -> np.ndarray[tuple[int, int], np.dtype[np.int32]]:
    """Boxes (left, top, width, height) of marks that have the size of letters, at 150 dots per inch or less."""
    scale = min(1.0, 150 / dpi)
    small = cv2.resize(grey, None, fx=scale, fy=scale, interpolation=cv2.INTER_AREA) if scale < 1 else grey
    ink = cv2.adaptiveThreshold(small, 255, cv2.ADAPTIVE_THRESH_MEAN_C, cv2.THRESH_BINARY_INV, 31, 18)
    stats = cv2.connectedComponentsWithStats(ink, connectivity=8)[2][1:]
    unit = dpi * scale / 72
    width, height = stats[:, 2], stats[:, 3]
    sized = (height > 3 * unit) & (height < 30 * unit) & (width > 1 * unit) & (width < 30 * unit)
    return np.asarray(stats[sized][:, :4], np.int32)


def _gathered(
    along: np.ndarray[tuple[int], np.dtype[np.float64]], across: np.ndarray[tuple[int], np.dtype[np.float64]]
) -> tuple[float, float]:
    """How well points gather on parallel lines at the best slant, and that slant in degrees."""

    def score(slant: float) -> float:
        heights = across - along * np.tan(np.radians(slant))
        heights = (heights - heights.min()).astype(np.int64)
        counts = np.bincount(heights)
        return float((counts[:-1] + counts[1:]).astype(np.float64) ** 2 @ np.ones(max(len(counts) - 1, 0)))

    best, step = 0.0, 0.4
    slants = np.arange(-MOST_SKEW, MOST_SKEW + step, step)
    while True:
        found = max((score(slant), -abs(slant), slant) for slant in slants)
        best = float(found[2])
        if step < 0.03:
            return found[0], best
        slants = np.linspace(best - step, best + step, 9)
        step /= 4


def turned(pixels: Pixels, degrees: int) -> Pixels:
    """The picture turned clockwise by 0, 90, 180 or 270 degrees."""
    return np.ascontiguousarray(np.rot90(pixels, -degrees // 90 % 4))


def levelled(pixels: Pixels, slant: float) -> Pixels:
    """The picture turned about its middle so that lines that fell by `slant` degrees run level."""
    if abs(slant) < LEVEL:
        return pixels
    height, width = pixels.shape[:2]
    matrix = cv2.getRotationMatrix2D((width / 2, height / 2), slant, 1.0)
    level = cv2.warpAffine(pixels, matrix, (width, height), flags=cv2.INTER_LINEAR, borderMode=cv2.BORDER_REPLICATE)
    return np.asarray(level, np.uint8)
