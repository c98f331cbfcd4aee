"""Draw a strip of a PDF page, with the cited boxes highlighted."""

from __future__ import annotations

from typing import TYPE_CHECKING

from agendaparse.document import Box
from agendaparse.inspection.picture import HIGHLIGHT, SCALE
from agendaparse.readers import read
from agendaparse.readers.pdf.covered_pages import opened_with_covers
from agendaparse.readers.pdf.rendering import count_pages, has_text, render_page
from agendaparse.readers.source import Source

if TYPE_CHECKING:
    from PIL.Image import Image

MARGIN = 24.0  # points shown above and below the highlight

_ROTATIONS: dict[tuple[str, int], int] = {}


def draw_boxes(file: Source, number: int, boxes: list[Box], password: str | None) -> Image | None:
    """Draw the part of a page that has some boxes; None if the file has no such page."""
    with opened_with_covers(file, password, [number]) as document:
        if number > count_pages(document):
            return None
        page = render_page(document, number, SCALE)
        if not has_text(document, number):
            page = page.rotate(-_ocr_rotation(file, number, password), expand=True)
    return _strip(page, boxes)


def _ocr_rotation(file: Source, number: int, password: str | None) -> int:
    """The degrees by which OCR rotated a scanned page. This needs OCR to run again, so it is cached."""
    if (file.sha256, number) not in _ROTATIONS:
        _ROTATIONS[file.sha256, number] = (
            read(file, password=password, pages=range(number, number + 1)).pages[0].ocr_rotation
        )
    return _ROTATIONS[file.sha256, number]


def _strip(page: Image, boxes: list[Box]) -> Image:
    from PIL import Image, ImageChops

    marker = Image.new("RGB", page.size, "white")
    for x0, top, x1, bottom in boxes:
        marker.paste(
            HIGHLIGHT, (int((x0 - 2) * SCALE), int((top - 2) * SCALE), int((x1 + 2) * SCALE), int((bottom + 2) * SCALE))
        )
    high = int(max(0.0, min(box[1] for box in boxes) - MARGIN) * SCALE)
    low = min(int((max(box[3] for box in boxes) + MARGIN) * SCALE), page.height)
    return ImageChops.darker(page, marker).crop((0, high, page.width, low))
