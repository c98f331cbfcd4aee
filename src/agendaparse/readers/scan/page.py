"""One page of a scan: from its picture to the runs and shapes layout works with."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, replace

import cv2
import numpy as np

from agendaparse.document import Box, Notice, Page, Shape
from agendaparse.readers.scan.bullets import find_bullets
from agendaparse.readers.scan.components import Rect, marks_on
from agendaparse.readers.scan.denoise import cleaned
from agendaparse.readers.scan.engine import OcrEngine, Pixels
from agendaparse.readers.scan.fills import Colour, fill_of, find_fills, paper_of, whitened
from agendaparse.readers.scan.icons import find_icons
from agendaparse.readers.scan.image import direction_of, grey_of, levelled, turned
from agendaparse.readers.scan.postprocess import mend
from agendaparse.readers.scan.retry import look_again
from agendaparse.readers.scan.rotated_text import Turned, read_turned
from agendaparse.readers.scan.rules import Drawn, find_drawn, ink_of, marks_of
from agendaparse.readers.scan.stamps import find_emblems, part_stamps, without_emblems
from agendaparse.readers.scan.styles import set_runs
from agendaparse.readers.scan.words import Word, confidence_of

MARGIN = 10  # pixels of white an engine wants around words
SOFT = 5  # pixels that letters fade out over
LEAST_INK = 12  # pixels; fewer are specks
DOUBTFUL = 60.0  # mean confidence below which a page may stand on its head
NONSENSE = 15.0  # confidence below which nothing is believed
FITTING, WIDEST = 85.0, 1.3  # confidence and type sizes a letter: less sure and wider is no word
FEW, LONELY = 3, 50.0  # letters of a line that is suspect, and the confidence it must have
MARKS = 65.0  # the same for what is no letter and no figure
BULLETS = frozenset("•●▪■·*-–—°o»>")


def read_page(number: int, pixels: Pixels, dpi: int, engine: OcrEngine) -> tuple[Page, list[Notice]]:
    """Read the picture of a page.

    Args:
        number: That of the page.
        pixels: Blue, green, red.
        dpi: Dots per inch.
        engine: Reads the words.

    Returns:
        The page turned upright, its confidence None where the engine found no word; and what rubber stamps on it say,
        which is no part of its text.

    Raises:
        EngineError: The engine failed.
    """
    sideways, slant = direction_of(grey_of(pixels), dpi)
    pixels = cleaned(levelled(pixels, slant), dpi)
    degrees = 0
    if sideways:
        degrees = _way_up(pixels, dpi, engine)
        pixels = turned(pixels, degrees)
    seen = _read(pixels, dpi, engine)
    if seen.words and seen.confidence < DOUBTFUL:
        again = _read(turned(pixels, 180), dpi, engine)
        if again.confidence * len(again.words) > 1.2 * seen.confidence * len(seen.words):
            seen, degrees = again, (degrees + 180) % 360
    marks = marks_on(seen.plain)
    words, stamps = part_stamps(_worth_a_look(seen.words), marks)
    marks.lift_off(words, seen.drawn.across)
    words = find_bullets(words, marks, seen.drawn.mask)
    emblems = [*find_emblems(words, marks, dpi), *(_around(stamp) for stamp in stamps)]
    words = look_again(without_emblems(words, emblems), seen.plain, marks, engine, dpi)
    words = _without_stains([word for word in without_emblems(words, emblems) if _credible(word)])
    words = mend(words)
    icons, words = find_icons(seen.pixels, marks, words, seen.drawn.cells, seen.paper, dpi)
    height, width = seen.plain.shape[:2]
    page = Page(
        number,
        width * 72 / dpi,
        height * 72 / dpi,
        [*set_runs(words, seen.plain, marks, dpi), *(turned.run(dpi) for turned in seen.sideways)],
        [*_shapes(seen, dpi), *icons],
        confidence=round(confidence_of(words), 1) if words else None,
        ocr_rotation=degrees,
    )
    said = ((" ".join(word.text for word in stamp), _placed(_around(stamp), dpi)) for stamp in stamps)
    return page, [
        Notice("unclaimed-text", f"A stamp on page {number} reads “{text}”.", number, box) for text, box in said
    ]


def _around(words: Sequence[Word]) -> Rect:
    left, top = min(word.x0 for word in words), min(word.top for word in words)
    return Rect(int(left), int(top), int(max(word.x1 for word in words)), int(max(word.bottom for word in words)))


@dataclass(slots=True)
class _Seen:
    """What was made out on an upright page: `plain` is its grey picture, shades, lines and turned words taken out."""

    pixels: Pixels
    plain: Pixels
    paper: Colour
    drawn: Drawn
    fills: list[tuple[Rect, int]]
    words: list[Word]
    sideways: list[Turned]

    @property
    def confidence(self) -> float:
        return confidence_of(self.words)


def _way_up(pixels: Pixels, dpi: int, engine: OcrEngine) -> int:
    """Degrees clockwise that set a page up which lies on its side: its densest part is read both ways."""
    clockwise = turned(pixels, 90)
    grey = grey_of(clockwise)
    rows = ink_of(grey, dpi).astype(np.float32).sum(axis=1)
    tall = min(len(rows), round(1.5 * dpi))
    sums = np.convolve(rows, np.ones(tall), "valid")
    top = int(sums.argmax())
    part = grey[top : top + tall]
    one, other = engine.read([part, turned(part, 180)], "block", dpi)
    worse = sum(word.confidence for word in other) > sum(word.confidence for word in one)
    return 270 if worse else 90


def _read(pixels: Pixels, dpi: int, engine: OcrEngine) -> _Seen:
    """Words, lines and cells of an upright page."""
    grey = grey_of(pixels)
    drawn = find_drawn(marks_of(pixels, dpi), dpi)
    paper = paper_of(pixels)
    plain = grey.copy()
    fills = find_fills(pixels, paper, drawn.cells, dpi)
    for rect, _ in fills:
        plain[rect.top : rect.bottom, rect.x0 : rect.x1] = whitened(grey, rect)
    white = round(0.114 * paper[0] + 0.587 * paper[1] + 0.299 * paper[2])
    walls = cv2.dilate(drawn.mask, np.ones((3, 3), np.uint8)) > 0
    insides = [Rect(cell.x0 + 2, cell.top + 2, cell.x1 - 2, cell.bottom - 2) for cell in drawn.cells]
    for inner in insides:
        crop = whitened(grey, inner)
        crop[walls[inner.top : inner.bottom, inner.x0 : inner.x1]] = 255
        plain[inner.top : inner.bottom, inner.x0 : inner.x1] = crop
    rest = plain.copy()
    _erase(plain, drawn, white)
    sideways = read_turned(plain, engine, dpi)
    for one in sideways:
        rest[one.rect.top : one.rect.bottom, one.rect.x0 : one.rect.x1] = white
    crops: list[Pixels] = []
    corners: list[tuple[int, int]] = []
    for cell, inner in zip(drawn.cells, insides, strict=True):
        crop = rest[inner.top : inner.bottom, inner.x0 : inner.x1].copy()
        rest[cell.top - 2 : cell.bottom + 2, cell.x0 - 2 : cell.x1 + 2] = white
        inked = (crop < 128).astype(np.uint8)
        if np.count_nonzero(inked) >= LEAST_INK:
            x, y, wide, high = cv2.boundingRect(inked)
            left, top = max(x - SOFT, 0), max(y - SOFT, 0)
            corners.append((inner.x0 + left - MARGIN, inner.top + top - MARGIN))
            crop = crop[top : y + high + SOFT, left : x + wide + SOFT]
            crops.append(np.pad(crop, MARGIN, constant_values=255))
    words = engine.read([rest], "page", dpi)[0]
    for corner, found in zip(corners, engine.read(crops, "block", dpi), strict=True):
        last = words[-1].line if words else 0
        words.extend([replace(word.moved(*corner), line=last + word.line) for word in found])
    return _Seen(pixels, plain, paper, drawn, fills, words, sideways)


def _erase(grey: Pixels, drawn: Drawn, white: int) -> None:
    """Paint over the lines, leaving the strokes of letters that cross them."""
    for rect in drawn.across:
        top, bottom = max(rect.top - 1, 1), min(rect.bottom + 1, grey.shape[0] - 1)
        dark = white - 60
        crossed = (grey[top - 1, rect.x0 : rect.x1] < dark) & (grey[bottom, rect.x0 : rect.x1] < dark)
        strip = grey[top:bottom, rect.x0 : rect.x1]
        strip[:, ~crossed] = white
    for rect in drawn.down:
        grey[rect.top : rect.bottom, max(rect.x0 - 1, 0) : rect.x1 + 1] = white


def _without_stains(words: Sequence[Word]) -> list[Word]:
    """The words but for what dirt, stamps and drawings were taken for."""
    letters = Counter[int]()
    for word in words:
        letters[word.line] += word.letters
    return [word for word in words if letters[word.line] > FEW or word.confidence >= LONELY]


def _worth_a_look(words: Sequence[Word]) -> list[Word]:
    """Credible words, and what was misread beside them on a line of text: that is read again with its neighbours."""
    text = {word.line for word in words if word.confidence >= FITTING and len(word.text) > FEW}
    return [word for word in words if _credible(word) or (word.line in text and word.text.isalnum())]


def _credible(word: Word) -> bool:
    if word.confidence < FITTING and word.x1 - word.x0 > WIDEST * len(word.text) * max(word.size, 1.0):
        return False  # the letters do not fill the place: a stain or drawing
    if word.letters:
        return word.confidence >= NONSENSE
    return word.confidence >= MARKS or word.text in BULLETS


def _placed(rect: Iterable[float], dpi: int) -> Box:
    return Box(*(round(edge * 72 / dpi, 2) for edge in rect))


def _shapes(seen: _Seen, dpi: int) -> Iterator[Shape]:
    """An area for each fill, and rules, which a scanner makes thicker and crooked, in points."""
    cells = ((cell, fill_of(seen.pixels, cell, seen.paper)) for cell in seen.drawn.cells)
    for rect, fill in [*((cell, fill) for cell, fill in cells if fill is not None), *seen.fills]:
        yield Shape("area", _placed(rect, dpi), fill=fill)
    for x0, top, x1, bottom in seen.drawn.across:
        middle, half = (top + bottom) / 2, min(bottom - top, 3) / 2
        yield Shape("rule", _placed((x0, middle - half, x1, middle + half), dpi), fill=0)
    for x0, top, x1, bottom in seen.drawn.down:
        middle, half = (x0 + x1) / 2, min(x1 - x0, 3) / 2
        yield Shape("rule", _placed((middle - half, top, middle + half, bottom), dpi), fill=0)
