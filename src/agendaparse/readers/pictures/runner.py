"""Run OCR on the pasted pictures of a PDF, and add what it reads to their pages."""

import logging
from collections.abc import Callable, Iterator, Sequence
from concurrent.futures import Future
from dataclasses import replace

import numpy as np
import pypdfium2

from agendaparse.document import Box, Notice, Page
from agendaparse.readers.pdf.rendering import render_page, scale_within
from agendaparse.readers.pdf.text_pictures import TextPicture, not_read
from agendaparse.readers.pictures.availability import models_folder, uses_tesseract
from agendaparse.readers.pictures.grids import is_no_table, objection_to
from agendaparse.readers.pictures.ppocr import load_models
from agendaparse.readers.pictures.reading import read_picture
from agendaparse.readers.scan.engine import EngineError, Pixels
from agendaparse.readers.scan.notices import out_of_time, with_warning
from agendaparse.readers.scan.page import read_page
from agendaparse.readers.scan.pool import Reading, read_in_parallel
from agendaparse.readers.scan.tesseract import find_tesseract
from agendaparse.runtime.interruptions import reraise_interruption
from agendaparse.runtime.workers import WorkerPool

logger = logging.getLogger(__name__)

DPI = 216
TESSERACT_DPI = 300
MAX_PIXELS = 6_000_000
BORDER_PT = 12.0  # a table's outer rules are at the very edge of its picture
MIN_CONFIDENCE = 80.0  # below this, a picture's words would do more harm to the text around it than good


def read_pictures(
    document: pypdfium2.PdfDocument,
    pictures: Sequence[TextPicture],
    *,
    on_page: Callable[[Page], None] = lambda _: None,
) -> list[Notice]:
    """Add the words and rules of pasted pictures to the pages that they are on.

    Args:
        document: The open document.
        pictures: The pictures. Their pages are changed in place.
        on_page: Called with each page when its last picture is done.

    Returns:
        For each picture, the engine's confidence and warnings, or why it was not read.
    """
    notices: list[Notice] = []
    last_boxes = {picture.page.number: picture.box for picture in pictures}
    wanted_dpi = TESSERACT_DPI if uses_tesseract() else DPI

    def start(picture: TextPicture, pool: WorkerPool) -> Future[Reading]:
        page, box, _ = picture
        dpi = max(int(72 * scale_within(wanted_dpi / 72, box.width, box.height, MAX_PIXELS)), 1)
        rgb = np.asarray(render_page(document, page.number, dpi / 72, box))
        border = round(BORDER_PT * dpi / 72)
        pixels = np.pad(rgb[:, :, ::-1], ((border, border), (border, border), (0, 0)), constant_values=255)
        return pool.submit(_read, page.number, pixels, dpi)

    def finish(picture: TextPicture, future: Future[Reading]) -> None:
        notices.extend(_finish(picture, future))
        if picture.box == last_boxes[picture.page.number]:
            on_page(picture.page)

    if unread := read_in_parallel(pictures, "picture", start, finish):
        notices.append(out_of_time("picture", [picture.page.number for picture in unread]))
        notices += not_read(unread, "time ran out")
    return notices


def _read(number: int, pixels: Pixels, dpi: int) -> Reading:
    if uses_tesseract() and (tesseract := find_tesseract()):
        return read_page(number, pixels, dpi, tesseract, is_text=True)
    if folder := models_folder():
        return read_picture(number, pixels, dpi, load_models(folder))
    raise EngineError("no engine is installed")


def _finish(picture: TextPicture, future: Future[Reading]) -> Iterator[Notice]:
    page, box, content = picture
    try:
        read, warnings = future.result()
    except Exception as error:  # as for a page: a failure costs the picture, not the document
        reraise_interruption(error)
        logger.exception("OCR failed on a picture on PDF page %d", page.number)
        yield from not_read([picture], f"OCR failed ({error})")
        return
    if is_no_table(read.runs, content):
        return
    if content == "doubtful table":
        picture = picture._replace(content="table")  # so that it is reported if its words are left out
    if read.ocr_rotation or read.confidence is None or read.confidence < MIN_CONFIDENCE:
        yield from not_read([picture], "OCR could not make out its words")
        return
    if objection := objection_to(read.runs, content):
        yield from not_read([picture], objection)
        return
    left, top = box.x0 - BORDER_PT, box.top - BORDER_PT
    _paste(read, page, left, top)
    if content != "text":
        page.pictured_tables.append(box)
    message = f"A picture on PDF page {page.number} was read by OCR with a confidence of {read.confidence:.0f}%."
    yield from with_warning(Notice("ocr-used", message, page.number, box), read.confidence)
    yield from (replace(notice, box=notice.box and _moved(notice.box, left, top)) for notice in warnings)


def _paste(picture: Page, page: Page, left: float, top: float) -> None:
    """Add what was read in a picture to a page, with the picture's top left corner at the given point."""
    own = list(page.shown_runs)
    for run in picture.runs:
        box = _moved(run.box, left, top)
        if not any(box.overlap(other.box) and run.text.strip() in other.text for other in own):  # a stamp on it
            baseline = run.baseline + (left if run.rotation in (90, 270) else top)
            page.runs.append(replace(run, box=box, baseline=baseline, from_picture=True))
    for shape in picture.shapes:
        points = tuple((x + left, y + top) for x, y in shape.points)
        page.shapes.append(replace(shape, box=_moved(shape.box, left, top), points=points))


def _moved(box: Box, left: float, top: float) -> Box:
    return Box(box.x0 + left, box.top + top, box.x1 + left, box.bottom + top)
