"""Find the pictures of tables and of text that are pasted on the pages of a PDF."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Sequence
from contextlib import closing, suppress
from typing import TYPE_CHECKING, NamedTuple

import pypdfium2

from agendaparse.document import Box, Notice, Page
from agendaparse.readers.pdf.lock import pdfium_lock
from agendaparse.readers.pdf.rendering import render_region, scale_within
from agendaparse.readers.pictures.appearance import (
    MAX_PIXELS,
    SCALE,
    Content,
    content_of,
    may_be_table,
)
from agendaparse.runtime.deadline import checkpoint

if TYPE_CHECKING:
    from PIL.Image import Image

MIN_TEXT_WIDTH = 0.4  # share of the page's shorter side; a narrower picture of text is an address or a slogan
MARGIN = 0.18  # share of the page height at the top and at the bottom where letterheads are
MIN_SCAN_SIDE = 0.92  # share of the page's width or height that a scan fills
MIN_LETTERHEAD_PAGES = 3


class TextPicture(NamedTuple):
    """A picture that appears to show a table or other text."""

    page: Page
    box: Box
    content: Content

    def not_read(self, reason: str) -> Notice:
        """The notice that its words are not in the result."""
        number = self.page.number
        message = f"PDF page {number} has a picture that looks like a table or text. It was not read: {reason}."
        return Notice("picture-not-read", message, number, self.box)


def find_text_pictures(document: pypdfium2.PdfDocument, pages: Sequence[Page]) -> list[TextPicture]:
    """The pictures of tables, and those of other text that are large and on a page with text of its own."""
    candidates = [(page, list(pasted_pictures(page))) for page in pages]
    in_margins = Counter(box for page, boxes in candidates for box in boxes if _is_in_margin(box, page))
    found = []
    for page, pasted in candidates:
        if boxes := [box for box in pasted if in_margins[box] < MIN_LETTERHEAD_PAGES]:
            checkpoint()
            for box, picture in _rendered(document, page.number, boxes):
                content = content_of(picture)
                if content == "table" or (content == "text" and _is_body_text(box, page)):
                    found.append(TextPicture(page, box, content))
    return found


def _rendered(document: pypdfium2.PdfDocument, number: int, boxes: Sequence[Box]) -> list[tuple[Box, Image]]:
    """A small grey picture of each box that PDFium can render. The page is loaded only once."""
    pictures = []
    with pdfium_lock(), suppress(pypdfium2.PdfiumError), closing(document[number - 1]) as page:
        # Pictures may overlap, so the limit is for them all.
        scale = scale_within(SCALE, sum(box.width * box.height for box in boxes), 1, MAX_PIXELS)
        for box in boxes:
            with suppress(pypdfium2.PdfiumError):
                pictures.append((box, render_region(page, scale, box, "L")))
    return pictures


def pasted_pictures(page: Page) -> Iterator[Box]:
    """The parts of a page that a picture has to itself, if it could be a table and is not a scan of the page."""
    if page.problem or not page.images or page.has_outlined_text:
        return
    for x0, top, x1, bottom in _joined_strips([image.box for image in page.images]):
        box = Box(max(x0, 0), max(top, 0), min(x1, page.width), min(bottom, page.height))
        if may_be_table(box.width, box.height) and not _is_scan(box, page) and not _is_under_text(box, page):
            yield box


def _is_under_text(box: Box, page: Page) -> bool:
    return any(box.contains(run.box.mid_x, run.box.mid_y) for run in page.shown_runs)


def _is_scan(box: Box, page: Page) -> bool:
    """Whether a picture fills a page that has no text of its own. A pasted one leaves margins on all sides."""
    return page.is_textless and max(box.width / page.width, box.height / page.height) >= MIN_SCAN_SIDE


def _is_in_margin(box: Box, page: Page) -> bool:
    return box.bottom <= MARGIN * page.height or box.top >= (1 - MARGIN) * page.height


def _is_body_text(box: Box, page: Page) -> bool:
    """Whether a picture of text is part of the page's text. One that is the whole page is read as a scan."""
    is_wide = box.width >= MIN_TEXT_WIDTH * min(page.width, page.height)
    return is_wide and not _is_in_margin(box, page) and not page.is_textless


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
