"""Find pictures of tables and of text on pages that otherwise have real text.

Photographs, maps and charts are far more common and OCR takes seconds, so a small rendering is looked at first: text
is bands of fine detail, each as high as a line, with calm rows between them, on a plain background.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from contextlib import closing, suppress
from itertools import groupby
from typing import TYPE_CHECKING

import pypdfium2

from agendaparse.document import Box, Page
from agendaparse.readers.pdf.lock import pdfium_lock
from agendaparse.readers.pdf.rendering import render_region, scale_within
from agendaparse.runtime.deadline import checkpoint

if TYPE_CHECKING:
    from PIL.Image import Image

MIN_WIDTH = 0.4  # share of the page's shorter side
MIN_HEIGHT_PT = 45.0
MARGIN = 0.18  # share of the page height at the top and at the bottom where letterheads are
MAX_PICTURES_PER_PAGE = 8
SCALE = 1.0
MAX_PIXELS = 1_000_000
ILLUSTRATIONS = frozenset(("chart", "graph", "map", "photo", "photograph", "logo"))

CONTRAST = 40  # of 255, between neighbouring pixels at the edge of a stroke
MIN_EDGES = 5  # of 255: the share of a row's pixels that are edges, if the row runs through text
LINE_HEIGHT_PX = (3, 16)
MIN_LINES = 3
MIN_IN_LINES = 0.7  # share of all edges that are in lines of text
MIN_PLAIN = 0.6  # share of the pixels that are in flat colour
MIN_DENSITY = 16  # of 255: the same as MIN_EDGES, on average over a line; the label of an axis has less
MAX_BETWEEN_LINES = 0.5  # share of the average detail of two lines, in the calmest row between them
MAX_FIRST_LINE = 0.25  # share of the height above the first line; a chart has its text at the bottom


def find_text_pictures(document: pypdfium2.PdfDocument, pages: Sequence[Page]) -> list[tuple[Page, Box]]:
    """The pictures that appear to show a table or text, each with its page."""
    found = []
    for page in pages:
        if boxes := list(large_pictures(page))[:MAX_PICTURES_PER_PAGE]:
            checkpoint()
            pictures = _rendered(document, page.number, boxes)
            found += [(page, box) for box, picture in pictures if looks_like_text(picture)]
    return found


def _rendered(document: pypdfium2.PdfDocument, number: int, boxes: Sequence[Box]) -> list[tuple[Box, Image]]:
    """A small grey picture of each box that PDFium can render. The page is loaded only once."""
    pictures = []
    with pdfium_lock(), suppress(pypdfium2.PdfiumError), closing(document[number - 1]) as page:
        for box in boxes:
            scale = scale_within(SCALE, box.width, box.height, MAX_PIXELS)
            with suppress(pypdfium2.PdfiumError):
                pictures.append((box, render_region(page, scale, box, "L")))
    return pictures


def large_pictures(page: Page) -> Iterator[Box]:
    """The parts of a page that a large picture has to itself."""
    if page.problem or page.confidence is not None or page.is_textless:
        return
    for picture in _joined_strips([image.box for image in page.images if not _is_illustration(image.alt or "")]):
        x0, top, x1, bottom = picture
        box = Box(max(x0, 0), max(top, 0), min(x1, page.width), min(bottom, page.height))
        large = box.width >= MIN_WIDTH * min(page.width, page.height) and box.height >= MIN_HEIGHT_PT
        in_body = box.bottom > MARGIN * page.height and box.top < (1 - MARGIN) * page.height
        if large and in_body and not any(box.contains(run.box.mid_x, run.box.mid_y) for run in page.shown_runs):
            yield box


def _is_illustration(alt: str) -> bool:
    """Whether a picture's alternative text says that it is no table, which saves rendering it."""
    words = set(alt.lower().replace(",", " ").split())
    return not words.isdisjoint(ILLUSTRATIONS) and words.isdisjoint(("table", "text", "screenshot"))


def _joined_strips(boxes: Sequence[Box]) -> list[Box]:
    """Join the horizontal strips into which printer drivers cut a picture."""
    joined: list[Box] = []
    for box in boxes:
        last = joined[-1] if joined else None
        if last and abs(last.x0 - box.x0) < 1 and abs(last.x1 - box.x1) < 1 and last.overlap_y(box) > -1:
            joined[-1] = Box.around((last, box))
        else:
            joined.append(box)
    return joined


def looks_like_text(picture: Image) -> bool:
    """Whether a picture of about one pixel a point is mostly lines of text."""
    from PIL import Image, ImageChops

    grey = picture.convert("L")
    steps = ImageChops.difference(grey, ImageChops.offset(grey, 1, 0))
    if sum(steps.histogram()[:3]) < MIN_PLAIN * grey.width * grey.height:
        return False
    edges = steps.point(lambda step: 255 if step >= CONTRAST else 0)
    rows = edges.resize((1, grey.height), Image.Resampling.BOX).tobytes()
    rules = sorted(rows)[len(rows) // 5]  # vertical rules add the same to every row
    lines = list(_lines_of_text([max(row - rules, 0) for row in rows]))
    if len(lines) < MIN_LINES or lines[0][0] > MAX_FIRST_LINE * len(rows):
        return False
    return sum(detail for _, detail in lines) >= MIN_IN_LINES * sum(row - rules for row in rows if row > rules)


def _lines_of_text(rows: Sequence[int]) -> Iterator[tuple[int, int]]:
    """The top and the total detail of each band of rows that is as high and as dense as a line of text."""
    top = 0
    for busy, group in groupby(rows, lambda row: row >= MIN_EDGES):
        band = list(group)
        for line in _parted(band):
            if busy and LINE_HEIGHT_PX[0] <= len(line) <= LINE_HEIGHT_PX[1] and sum(line) >= MIN_DENSITY * len(line):
                yield top, sum(line)
            top += len(line)


def _parted(band: list[int]) -> list[list[int]]:
    """A band, or the two lines in it. A figure that is centred beside a wrapped label leaves no calm row between."""
    lowest, highest = LINE_HEIGHT_PX
    if not highest < len(band) <= 2 * highest:
        return [band]
    cut = min(range(lowest, len(band) - lowest), key=band.__getitem__)
    return [band[:cut], band[cut:]] if band[cut] <= MAX_BETWEEN_LINES * sum(band) / len(band) else [band]
