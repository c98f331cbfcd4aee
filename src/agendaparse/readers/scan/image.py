"""Render a page with PDFium, detect its skew and orientation, and straighten it."""

from contextlib import closing, suppress

import cv2
import numpy as np
import pypdfium2
import pypdfium2.raw as c

from agendaparse.limits import MAX_OCR_PIXELS
from agendaparse.readers.pdf.lock import pdfium_lock
from agendaparse.readers.pdf.rendering import scale_within
from agendaparse.readers.scan.components import Components
from agendaparse.readers.scan.engine import Pixels

MIN_DPI = 200
MAX_DPI = 300
MAX_SKEW = 6.0  # degrees; a larger angle is intentional
MIN_SKEW = 0.04  # degrees of skew that need no correction
MIN_LETTERS = 30  # fewer do not show a direction


def render(document: pypdfium2.PdfDocument, index: int) -> tuple[Pixels, int]:
    """The page at `index` (from 0) in blue, green and red, and its dots per inch.

    Raises:
        PdfiumError: PDFium cannot load the page.
    """
    with pdfium_lock(), closing(document[index]) as page:
        width, height = page.get_size()
        dpi = max(int(72 * scale_within(_resolution(page) / 72, width, height, MAX_OCR_PIXELS) + 1e-6), 1)
        with closing(page.render(scale=dpi / 72, may_draw_forms=False)) as bitmap:
            return np.array(bitmap.to_numpy(), np.uint8), dpi


def _resolution(page: pypdfium2.PdfPage) -> int:
    """Choose the dots per inch to render at: those of the finest large image on the page."""
    finest = 0.0
    for picture in page.get_objects([c.FPDF_PAGEOBJ_IMAGE], max_depth=1):
        with suppress(pypdfium2.PdfiumError):
            left, bottom, right, top = picture.get_bounds()
            if right - left > 72 and top - bottom > 36:
                finest = max(finest, 72 * max(picture.get_px_size()) / max(right - left, top - bottom))
    return int(min(max(round(finest), MIN_DPI), MAX_DPI))


def to_grey(pixels: Pixels) -> Pixels:
    """The picture in shades of grey."""
    return np.asarray(cv2.cvtColor(pixels, cv2.COLOR_BGR2GRAY), np.uint8)


def detect_skew(grey: Pixels, dpi: int) -> tuple[bool, float]:
    """Return whether the text runs vertically, and its skew in degrees clockwise.

    This is the projection profile method: at the true angle, the bottoms of letters fall on the fewest heights.
    """
    letters = _letters(grey, dpi)
    if len(letters) < MIN_LETTERS:
        return False, 0.0
    x0, top, width, height = letters.T.astype(np.float64)
    mid_x = x0 + width / 2
    mid_y = top + height / 2
    right = x0 + width
    bottom = top + height
    horizontal, horizontal_skew = _best_projection(mid_x, bottom)
    # The baseline of vertical text is on its left or its right.
    vertical, vertical_skew = max(_best_projection(mid_y, x0), _best_projection(mid_y, right))
    if vertical > 1.3 * horizontal:
        return True, -vertical_skew
    return False, horizontal_skew


def _letters(grey: Pixels, dpi: int) -> np.ndarray[tuple[int, int], np.dtype[np.int32]]:
    """Return the boxes (left, top, width, height) of letter-sized components, at no more than 150 dpi."""
    scale = min(1.0, 150 / dpi)
    small = cv2.resize(grey, None, fx=scale, fy=scale, interpolation=cv2.INTER_AREA) if scale < 1 else grey
    ink = cv2.adaptiveThreshold(small, 255, cv2.ADAPTIVE_THRESH_MEAN_C, cv2.THRESH_BINARY_INV, 31, 18)
    stats = Components(np.asarray(ink, np.uint8)).boxes
    unit = dpi * scale / 72
    width, height = stats[:, 2], stats[:, 3]
    sized = (height > 3 * unit) & (height < 30 * unit) & (width > 1 * unit) & (width < 30 * unit)
    return np.asarray(stats[sized][:, :4], np.int32)


def _best_projection(
    along: np.ndarray[tuple[int], np.dtype[np.float64]], across: np.ndarray[tuple[int], np.dtype[np.float64]]
) -> tuple[float, float]:
    """Return the best score for points lying on parallel lines, and the angle that gives it, in degrees."""

    def score(skew: float) -> float:
        heights = across - along * np.tan(np.radians(skew))
        counts = np.bincount((heights - heights.min()).astype(np.int64))
        return float((counts[:-1] + counts[1:]).astype(np.float64) ** 2 @ np.ones(max(len(counts) - 1, 0)))

    best = 0.0
    step = 0.4
    angles = np.arange(-MAX_SKEW, MAX_SKEW + step, step)
    while True:
        found = max((score(skew), -abs(skew), skew) for skew in angles)
        best = float(found[2])
        if step < 0.03:
            return found[0], best
        angles = np.linspace(best - step, best + step, 9)
        step /= 4


def rotate(pixels: Pixels, degrees: int) -> Pixels:
    """Rotate an image clockwise by 0, 90, 180 or 270 degrees."""
    return np.ascontiguousarray(np.rot90(pixels, -degrees // 90 % 4))


def deskew(pixels: Pixels, skew: float) -> Pixels:
    """Rotate an image about its centre to correct a skew in degrees."""
    if abs(skew) < MIN_SKEW:
        return pixels
    height, width = pixels.shape[:2]
    matrix = cv2.getRotationMatrix2D((width / 2, height / 2), skew, 1.0)
    rotated = cv2.warpAffine(pixels, matrix, (width, height), flags=cv2.INTER_LINEAR, borderMode=cv2.BORDER_REPLICATE)
    return np.asarray(rotated, np.uint8)
