"""Distinguish a map or photograph from a page of text, and its captions from the junk that OCR sees in it.

Colour is no guide: a plan may be black and white, and a letter may be tinted or photographed on a desk. But the ink of
text, even of handwriting, is in small pieces on an even background. That of a map joins into large, irregular shapes,
and a photograph has no even background.
"""

from collections.abc import Sequence

import cv2
import numpy as np

from agendaparse.readers.scan.components import Components
from agendaparse.readers.scan.engine import Pixels
from agendaparse.readers.scan.words import Word, by_line, mean_confidence
from agendaparse.utils.grouping import group_consecutive

DPI = 100  # at which the ink is measured; the sizes in pixels are for this resolution
BLUR_PX = 0.7  # which evens out the dots that a copier makes of a tint
WINDOW_PX = 21  # the side of the square with which a pixel is compared
MIN_CONTRAST = 12  # ink is this many grey levels darker than that square
MIN_RULE_PX = 150
MIN_STROKE_PX = 25  # of a straight stroke, such as the side of a cell
MIN_DRAWING_PX = 42  # both ways, which is more than a word has
MIN_DRAWN_INK = 0.3  # the share of the ink that is in drawings
TILE_PX = 40
MIN_DRAWN_TILES = 0.15  # the share of the page's tiles that drawings reach; a crest or a signature has less
LETTER_STROKE_PX = 7  # wider than that of bold type
TONE_STEP_PX = 4
MIN_TONE_CHANGE = 6  # a background is uneven if it changes by more grey levels than this in one step
MIN_UNEVEN_SHARE = 0.07  # of the page; coloured tables have about 0.01

MIN_WORD_LETTERS = 3
MIN_TEXT_PT = 7.0  # a map's copyright notice is smaller
MIN_PROSE_WORDS = 6  # in a line
MIN_PROSE_LINES = 3  # in a paragraph
MIN_PROSE_DENSITY = 0.6  # the share of such a line that its words cover; the labels of a map are far apart
MIN_BLOCK_LINES = 4  # of a list or a short note; a caption has fewer
MAX_LINE_STEP = 4.0  # font sizes from one such line to the next
MAX_MISALIGNMENT = 0.5  # font sizes between their left edges, right edges or centres
MAX_CAPTION_WORDS = 30
CLEAR_CONFIDENCE = 85.0
MIN_CLEAR_LETTERS = 4  # in a line; the windows of a building give fewer
TEXT_CONFIDENCE = 75.0  # the mean from which words are text with a few misreadings, and not junk


def looks_like_illustration(grey: Pixels, dpi: int) -> bool:
    """Whether much of a level page is a drawing or a photograph. It may have text as well."""
    if min(grey.shape) < dpi:
        return False
    smooth = cv2.GaussianBlur(grey, (0, 0), BLUR_PX * dpi / DPI)
    scale = min(1.0, DPI / dpi)
    small = np.asarray(cv2.resize(smooth, None, fx=scale, fy=scale, interpolation=cv2.INTER_AREA), np.uint8)
    return _has_uneven_background(small) or _is_mostly_drawn(small)


def _has_uneven_background(grey: Pixels) -> bool:
    """The tone must change in both directions, which it does not at the edge of a coloured cell."""
    background = cv2.dilate(grey, np.ones((LETTER_STROKE_PX, LETTER_STROKE_PX), np.uint8))
    tones = background[::TONE_STEP_PX, ::TONE_STEP_PX].astype(np.int16)
    across = abs(tones[1:, 1:] - tones[1:, :-1])
    down = abs(tones[1:, 1:] - tones[:-1, 1:])
    return bool((np.minimum(across, down) > MIN_TONE_CHANGE).mean() >= MIN_UNEVEN_SHARE)


def _is_mostly_drawn(grey: Pixels) -> bool:
    """Whether much of the ink is neither writing nor ruled lines."""
    ink = cv2.adaptiveThreshold(grey, 1, cv2.ADAPTIVE_THRESH_MEAN_C, cv2.THRESH_BINARY_INV, WINDOW_PX, MIN_CONTRAST)
    components = Components(_without_strokes(np.asarray(ink, np.uint8), MIN_RULE_PX))  # rules join what touches them
    _, _, width, height, area = components.boxes.T
    is_large = np.minimum(width, height) > MIN_DRAWING_PX
    if not is_large.any():
        return False
    rows, columns = np.nonzero(_without_strokes(components.select(is_large), MIN_STROKE_PX))
    tiles = np.zeros([side // TILE_PX + 1 for side in grey.shape], bool)
    tiles[rows // TILE_PX, columns // TILE_PX] = True
    drawn = len(rows)
    written = area[~is_large].sum()
    return bool(drawn >= MIN_DRAWN_INK * (drawn + written) and tiles.mean() >= MIN_DRAWN_TILES)


def _without_strokes(ink: Pixels, length: int) -> Pixels:
    """Erase the horizontal and vertical strokes of at least some length, with their ragged edges."""
    across = cv2.morphologyEx(ink, cv2.MORPH_OPEN, np.ones((1, length), np.uint8))
    down = cv2.morphologyEx(ink, cv2.MORPH_OPEN, np.ones((length, 1), np.uint8))
    strokes = cv2.dilate(cv2.bitwise_or(across, down), np.ones((3, 3), np.uint8))
    return np.asarray(cv2.subtract(ink, strokes), np.uint8)


def has_body_text(words: Sequence[Word], dpi: int) -> bool:
    """Whether a page has more than captions. Illegible lines count, because the page may be upside down."""
    readable = [word for word in words if word.size >= MIN_TEXT_PT * dpi / 72]
    if _is_block(by_line(readable)):
        return True
    text = [word for word in readable if word.letters >= MIN_WORD_LETTERS]
    if sum(map(_is_prose, by_line(text))) >= MIN_PROSE_LINES:
        return True
    return sum(map(_is_clear, text)) > MAX_CAPTION_WORDS and mean_confidence(words) >= TEXT_CONFIDENCE  # as in a table


def _is_block(lines: Sequence[Sequence[Word]]) -> bool:
    """Whether most lines are set one under another, as in a short agenda. Labels and junk are scattered."""
    worded = [line for line in lines if any(word.letters >= MIN_WORD_LETTERS for word in line)]
    blocks = group_consecutive(worded, lambda block, line: _is_set_under(block[-1], line))
    return sum(len(block) for block in blocks if len(block) >= MIN_BLOCK_LINES) > len(worded) / 2


def _is_set_under(above: Sequence[Word], below: Sequence[Word]) -> bool:
    """Whether two lines are close, and share their left edge, right edge or centre."""
    size = min(above[0].size, below[0].size)
    left, right = below[0].x0 - above[0].x0, below[-1].x1 - above[-1].x1
    is_aligned = min(abs(left), abs(right), abs(left + right) / 2) <= MAX_MISALIGNMENT * size
    return is_aligned and abs(below[0].baseline - above[0].baseline) <= MAX_LINE_STEP * size


def _is_prose(line: Sequence[Word]) -> bool:
    covered = sum(word.x1 - word.x0 for word in line)
    return len(line) >= MIN_PROSE_WORDS and covered >= MIN_PROSE_DENSITY * (line[-1].x1 - line[0].x0)


def captions_in(words: Sequence[Word]) -> list[Word]:
    """The words of an illustration that are surely printed, such as "APPENDIX B" and the names of streets."""
    kept: list[Word] = []
    for line in by_line(words):
        clear = list(filter(_is_clear, line))
        if sum(word.letters for word in clear) >= MIN_CLEAR_LETTERS:
            kept += line if mean_confidence(line) >= TEXT_CONFIDENCE else clear
    return kept


def _is_clear(word: Word) -> bool:
    return word.letters >= MIN_WORD_LETTERS and word.confidence >= CLEAR_CONFIDENCE
