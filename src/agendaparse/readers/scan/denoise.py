"""Remove scanner noise and specks of dust from an image."""

import cv2
import numpy as np

from agendaparse.readers.scan.components import Components, closed
from agendaparse.readers.scan.engine import Pixels

MAX_NOISE = 3.5  # standard deviation of blank paper in grey levels; more noise hides thin rules
WINDOW = 15  # pixels over which noise is measured
X_HEIGHT = 0.55  # in font sizes: the usual height of a letter
MIN_LETTERS = 20  # fewer do not show the font size
MAX_DOT_SIZE = 0.17  # in font sizes; full stops are smaller
MAX_SPECK_AREA = 0.0035  # in square font sizes; full stops are larger
NEAR_X = 0.3  # font sizes from a dot to its letter, horizontally
NEAR_Y = 0.4  # and vertically
LEADER_GAP = 1.3  # in font sizes: between the dots of a leader
MIN_LEADER_DOTS = 4
STEP = 4  # downsampling factor for estimating the paper colour around a speck


def noise_level(grey: Pixels) -> float:
    """Estimate the noise of blank paper, as a standard deviation in grey levels."""
    shades = grey.astype(np.float32)
    variance = (shades - cv2.blur(shades, (WINDOW, WINDOW))) ** 2
    return float(np.sqrt(np.percentile(cv2.blur(variance, (WINDOW, WINDOW))[::8, ::8], 20)))


def denoise(pixels: Pixels, dpi: int) -> Pixels:
    """Return the image without noise and specks.

    Args:
        pixels: Blue, green, red.
        dpi: Dots per inch.
    """
    grey = np.asarray(cv2.cvtColor(pixels, cv2.COLOR_BGR2GRAY), np.uint8)
    if noise_level(grey) > MAX_NOISE:
        pixels = np.asarray(cv2.bilateralFilter(pixels, 5, 60, 2), np.uint8)
        grey = np.asarray(cv2.cvtColor(pixels, cv2.COLOR_BGR2GRAY), np.uint8)
    specks = find_specks(grey, dpi)
    if not specks.any():
        return pixels
    pixels = pixels.copy()
    rows, columns = np.nonzero(cv2.dilate(specks, np.ones((3, 3), np.uint8)) > 0)
    paper = cv2.medianBlur(np.ascontiguousarray(pixels[::STEP, ::STEP]), 5)
    pixels[rows, columns] = paper[rows // STEP, columns // STEP]
    return pixels


def find_specks(grey: Pixels, dpi: int) -> Pixels:
    """Return a mask (255) of dots that are too small for a full stop or have no letter near them."""
    ink = cv2.adaptiveThreshold(grey, 255, cv2.ADAPTIVE_THRESH_MEAN_C, cv2.THRESH_BINARY_INV, max(dpi // 7, 9) | 1, 25)
    components = Components(np.asarray(ink, np.uint8))
    unit = dpi / 72
    left, top, width, height, area = components.boxes.T
    letters = height[(height > 3.5 * unit) & (height < 20 * unit) & (width < 20 * unit)]
    if len(letters) < MIN_LETTERS:
        return np.zeros(grey.shape, np.uint8)
    size = float(np.median(letters)) / X_HEIGHT
    dots = (width <= MAX_DOT_SIZE * size) & (height <= MAX_DOT_SIZE * size)
    across, down = 2 * round(NEAR_X * size) + 1, 2 * round(NEAR_Y * size) + 1
    beside = cv2.dilate(components.select(~dots), np.ones((down, across), np.uint8))
    middle = top + height // 2, left + width // 2
    alone = dots & (beside[middle] == 0)
    # Keep dot leaders, as in a table of contents.
    rows = closed(components.select(alone), LEADER_GAP * size)
    row = np.asarray(cv2.connectedComponents(rows)[1], np.int32)[middle]
    leaders = alone & (np.bincount(row[alone], minlength=row.max(initial=0) + 1)[row] >= MIN_LEADER_DOTS)
    tiny = dots & (area < MAX_SPECK_AREA * size * size)
    return 255 * components.select((tiny | alone) & ~leaders)
