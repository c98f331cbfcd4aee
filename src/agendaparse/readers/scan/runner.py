"""Run OCR on the scanned pages and pasted pictures of a PDF, and put what it reads into the pages."""

import logging
from collections.abc import Callable, Collection, Iterator, Sequence
from concurrent.futures import Future
from dataclasses import replace
from functools import partial

import numpy as np
import pypdfium2

from agendaparse.document import Box, Notice, Page
from agendaparse.limits import MAX_OCR_PIXELS
from agendaparse.readers.pdf.rendering import render_page, scale_within
from agendaparse.readers.scan.engine import EngineError, OcrEngine
from agendaparse.readers.scan.image import render
from agendaparse.readers.scan.notices import RELIABLE_CONFIDENCE, out_of_time, with_warning
from agendaparse.readers.scan.page import read_page
from agendaparse.readers.scan.pool import read_in_parallel
from agendaparse.readers.scan.selection import keeps_most_text, picture_not_read, reads_better, runs_without_stamps
from agendaparse.readers.scan.tesseract import Tesseract, find_tesseract
from agendaparse.runtime.interruptions import reraise_interruption
from agendaparse.runtime.workers import WorkerPool

logger = logging.getLogger(__name__)


PICTURE_DPI = 300
BORDER_PT = 18.0
MIN_PICTURE_CONFIDENCE = 80.0  # below this, a picture's words would do more harm to the text around it than good

_Reading = Future[tuple[Page, list[Notice]]]


def read_scans(
    document: pypdfium2.PdfDocument,
    pages: Sequence[Page],
    engine: OcrEngine | None = None,
    *,
    anew: bool = False,
    faulty: Collection[int] = (),
    on_page: Callable[[Page], None] = lambda _: None,
) -> list[Notice]:
    """Replace the content of pages by the words and rules that OCR finds in their images.

    Args:
        document: The open document.
        pages: The pages to read. They are changed in place.
        engine: Tesseract by default.
        anew: Whether to replace a page's text even if the new reading is no better.
        faulty: The numbers of the pages whose text is partly misread or undecodable. A reliable reading replaces it.
        on_page: Called with each page when it is done.

    Returns:
        For each page, the engine's confidence or why it was not read.
    """
    engine = engine or find_tesseract()
    if engine is None or not pages:
        return []
    notices: list[Notice] = []

    def start(page: Page, pool: WorkerPool) -> _Reading | None:
        try:
            pixels, dpi = render(document, page.number - 1)
        except pypdfium2.PdfiumError:
            return None
        return pool.submit(read_page, page.number, pixels, dpi, engine)

    def finish(page: Page, future: _Reading) -> None:
        notices.extend(_finish(page, future, engine, anew, faulty))
        on_page(page)

    if unread := read_in_parallel(pages, "scanned page", start, finish):
        notices.append(out_of_time("scanned page", [page.number for page in unread]))
    if isinstance(engine, Tesseract):
        for language in sorted(engine.missing_languages):
            package = f"tesseract-ocr-{language.lower().replace('_', '-')}"
            message = f"The language {language!r} is not installed; on Debian it is {package}."
            notices.append(Notice("ocr-language-missing", message))
    return notices


def read_pictures(
    document: pypdfium2.PdfDocument,
    pictures: Sequence[tuple[Page, Box]],
    *,
    on_page: Callable[[Page], None] = lambda _: None,
) -> list[Notice]:
    """Add the words and rules of pasted pictures to the pages of real text that they are on.

    Args:
        document: The open document.
        pictures: Each picture's page, which is changed in place, and its box.
        on_page: Called with each page when its last picture is done.

    Returns:
        For each picture, the engine's confidence or why it was not read.
    """
    engine = find_tesseract()
    if engine is None:
        return [picture_not_read(page, box, "OCR is not installed") for page, box in pictures]
    notices: list[Notice] = []
    last_boxes = {page.number: box for page, box in pictures}

    def start(picture: tuple[Page, Box], pool: WorkerPool) -> _Reading:
        page, box = picture
        dpi = int(72 * scale_within(PICTURE_DPI / 72, box.width, box.height, MAX_OCR_PIXELS))
        rgb = np.asarray(render_page(document, page.number, dpi / 72, box))
        border = round(BORDER_PT * dpi / 72)  # a table's outer rules are at the very edge of its picture
        pixels = np.pad(rgb[:, :, ::-1], ((border, border), (border, border), (0, 0)), constant_values=255)
        return pool.submit(partial(read_page, is_text=True), page.number, pixels, dpi, engine)

    def finish(picture: tuple[Page, Box], future: _Reading) -> None:
        page, box = picture
        notices.extend(_finish_picture(page, box, future))
        if box == last_boxes[page.number]:
            on_page(page)

    if unread := read_in_parallel(pictures, "picture", start, finish):
        notices.append(out_of_time("picture", [page.number for page, _ in unread]))
        notices.extend(picture_not_read(page, box, "time ran out") for page, box in unread)
    return notices


def _finish_picture(page: Page, box: Box, future: _Reading) -> Iterator[Notice]:
    try:
        read, _ = future.result()
    except Exception as error:  # as for a page: a failure costs the picture, not the document
        reraise_interruption(error)
        logger.exception("OCR failed on a picture on PDF page %d", page.number)
        yield picture_not_read(page, box, f"OCR failed ({error})")
        return
    if read.ocr_rotation or (read.confidence or 0) < MIN_PICTURE_CONFIDENCE:
        yield picture_not_read(page, box, "OCR could not make out its words")
        return
    _paste(read, page, box.x0 - BORDER_PT, box.top - BORDER_PT)
    message = f"A picture on PDF page {page.number} was read by OCR with a confidence of {read.confidence:.0f}%."
    yield from with_warning(Notice("ocr-used", message, page.number, box), read.confidence or 0)


def _paste(picture: Page, page: Page, left: float, top: float) -> None:
    """Add what was read in a picture to a page, with the picture's top left corner at the given point."""

    def moved(box: Box) -> Box:
        return Box(box.x0 + left, box.top + top, box.x1 + left, box.bottom + top)

    for run in picture.runs:
        baseline = run.baseline + (left if run.rotation in (90, 270) else top)
        page.runs.append(replace(run, box=moved(run.box), baseline=baseline, from_picture=True))
    for shape in picture.shapes:
        points = tuple((x + left, y + top) for x, y in shape.points)
        page.shapes.append(replace(shape, box=moved(shape.box), points=points))


def _finish(page: Page, future: _Reading, engine: OcrEngine, anew: bool, faulty: Collection[int]) -> Iterator[Notice]:
    try:
        read, stamps = future.result()
    except Exception as error:  # even a bug loses only this page, not the document
        reraise_interruption(error)
        logger.exception("OCR failed on PDF page %d", page.number)
        reason = error if isinstance(error, EngineError) else f"{type(error).__name__}: {error}"
        yield Notice("ocr-failed", f"The text of PDF page {page.number} could not be recognised: {reason}", page.number)
        return
    layer = runs_without_stamps(page)
    is_reliable = (read.confidence or 0) >= RELIABLE_CONFIDENCE
    is_whole = keeps_most_text(read.runs, [run for run in layer if not run.hidden])
    is_preferred = anew or (page.number in faulty and is_reliable and is_whole)
    if read.confidence is None or (layer and not is_preferred and not reads_better(read.runs, layer)):
        return
    # The publishing system's stamps are in the image too. Keep the originals, not their OCR copies.
    stamped = page.stamps or [run for run in page.runs if run.in_xobject and not run.hidden]
    printed = [] if read.ocr_rotation else stamped
    page.runs = [run for run in read.runs if not any(_lies_on(run.box, other.box) for other in printed)] + printed
    page.width = read.width
    page.height = read.height
    page.ocr_rotation = read.ocr_rotation
    page.shapes = read.shapes
    page.confidence = read.confidence
    page.is_illustration = read.is_illustration
    if page.is_illustration:
        message = f"PDF page {page.number} looks like a map or photograph. Only its clearly legible words were kept."
        yield Notice("ocr-used", message, page.number)
        return
    yield from stamps
    confidence = f"with a confidence of {page.confidence:.0f}%"
    message = f"The text of PDF page {page.number} was recognised by {engine.name} {confidence}."
    if not read.runs:
        message = f"PDF page {page.number} is a scan of a blank page."
    yield from with_warning(Notice("ocr-used", message, page.number), read.confidence)


def _lies_on(box: Box, other: Box) -> bool:
    """Whether most of a box is covered by another."""
    return box.overlap(other) > 0.5 * box.width * box.height
