"""Read one pasted picture. It is level and clean, so it needs none of the repairs of a scan."""

import re
from collections.abc import Iterator, Sequence

import numpy as np

from agendaparse.document import Box, Notice, Page, Shape
from agendaparse.readers.pictures.drawing import WHITE, background_of, contrast_of_marks, fills_of, rules_of
from agendaparse.readers.pictures.ppocr import Models
from agendaparse.readers.pictures.segments import MID_LEVEL, cut_out, darkness_of, find_segments
from agendaparse.readers.pictures.words import RELIABLE_CONFIDENCE, read_words
from agendaparse.readers.scan.components import Components, Rect, find_components
from agendaparse.readers.scan.engine import Pixels
from agendaparse.readers.scan.icons import find_icons
from agendaparse.readers.scan.rules import Rules
from agendaparse.readers.scan.shapes import drawn_shapes, in_points
from agendaparse.readers.scan.styles import build_runs
from agendaparse.readers.scan.words import Word, mean_confidence

MIN_CONFIDENCE = 50.0  # of the least certain character of a figure or a lone letter; with less, it is left out
MAX_SPACE = 0.42  # in font sizes; a wider gap may be between the headers of two narrow columns

_ICON_LIKE = re.compile(r"[A-Za-z•·*+×^<>]")  # what a disc, tick, cross or arrow may be read as


def read_picture(number: int, pixels: Pixels, dpi: int, models: Models) -> tuple[Page, list[Notice]]:
    """Read a picture in blue, green and red, which is on a PDF page.

    Returns:
        The picture as a page, with a confidence of None if it has no word. Also a notice for each uncertain figure, and
            for each place that has ink but no text.
    """
    height, width = pixels.shape[:2]
    page = Page(number, width * 72 / dpi, height * 72 / dpi)
    lines = models.find_lines(pixels, dpi)
    if not lines:
        return page, []
    background = background_of(pixels, dpi)
    marks = contrast_of_marks(pixels, background, dpi)
    rules = rules_of(pixels, marks, background, lines, dpi)
    marks[rules.mask > 0] = 0

    plain = np.full_like(marks, 255)  # the text alone, dark on white
    words: list[Word] = []
    segments = find_segments(pixels, marks, lines, rules)
    boxes = [Box(*segment) for segment in segments]
    unread = [line for line in lines if line.width > line.height and not any(map(Box(*line).overlap, boxes))]
    for line, segment in enumerate(segments):
        area = slice(segment.top, segment.bottom), slice(segment.x0, segment.x1)
        part = cut_out(segment, pixels, rules)
        darkness = darkness_of(part)
        plain[area] = np.minimum(plain[area], 255 - darkness)
        found = read_words(part, darkness, line, models)
        if found and all(map(_is_legible, found)):
            words += [word.moved(segment.x0, segment.top) for word in found]
        else:
            unread.append(segment)

    icons, words = _find_icons(pixels, words, rules, dpi)
    page.runs = build_runs(words, plain, find_components(plain), dpi, MAX_SPACE)
    fills = fills_of(background, rules, dpi)  # without the text, as red digits are no red fill
    page.shapes = [*drawn_shapes(background, WHITE, rules, fills, dpi), *icons]
    page.confidence = round(mean_confidence(words), 1) if words else None
    return page, list(_notices(words, unread, icons, number, dpi))


def _has_digit(word: Word) -> bool:
    return any(map(str.isdecimal, word.text))


def _is_legible(word: Word) -> bool:
    """Whether to keep a word. A longer one is of use even with a wrong letter."""
    return word.confidence >= MIN_CONFIDENCE or sum(map(str.isalpha, word.text)) > 1


def _find_icons(pixels: Pixels, words: Sequence[Word], rules: Rules, dpi: int) -> tuple[list[Shape], list[Word]]:
    """The icons in the cells, and the words that are not misread icons. Sure words are no icons, in any colour."""
    ink = np.zeros(pixels.shape[:2], np.uint8)
    for cell in rules.cells:
        ink[cell.top : cell.bottom, cell.x0 : cell.x1] = darkness_of(cut_out(cell, pixels, rules)) > MID_LEVEL
    for word in words:
        is_sure = word.confidence >= RELIABLE_CONFIDENCE or word.letters > 1
        if is_sure and not _ICON_LIKE.fullmatch(word.text):
            ink[int(word.top) : int(word.bottom), int(word.x0) : int(word.x1)] = 0
    return find_icons(pixels, Components(ink), words, rules.cells, WHITE, dpi)


def _notices(
    words: Sequence[Word], unread: Sequence[Rect], icons: Sequence[Shape], number: int, dpi: int
) -> Iterator[Notice]:
    for segment in unread:
        box = in_points(segment, dpi)
        if not any(box.overlap(icon.box) for icon in icons if icon.fill):  # a black one may be a digit
            message = f"Something in a picture on PDF page {number} could not be read, and was left out."
            yield Notice("ocr-uncertain", message, number, box)
    for word in words:
        if _has_digit(word) and word.confidence < RELIABLE_CONFIDENCE:
            message = f"“{word.text}” in a picture on PDF page {number} may be misread."
            yield Notice("ocr-uncertain", message, number, in_points((word.x0, word.top, word.x1, word.bottom), dpi))
