"""Run OCR on the pages of a PDF in parallel."""

from __future__ import annotations

import logging
import os
from collections import deque
from collections.abc import Callable, Collection, Iterator, Sequence
from concurrent.futures import Future
from dataclasses import replace

import numpy as np
import pypdfium2

from agendaparse.document import Box, Notice, Page
from agendaparse.limits import MAX_OCR_PIXELS
from agendaparse.readers.pdf.rendering import render_page, scale_within
from agendaparse.readers.scan.engine import EngineError, OcrEngine
from agendaparse.readers.scan.image import render
from agendaparse.readers.scan.notices import RELIABLE_CONFIDENCE, with_warning
from agendaparse.readers.scan.page import read_page
from agendaparse.readers.scan.selection import picture_not_read, reads_better, runs_without_stamps
from agendaparse.readers.scan.tesseract import Tesseract, find_tesseract
from agendaparse.runtime.deadline import checkpoint
from agendaparse.runtime.interruptions import reraise_interruption
from agendaparse.runtime.workers import WorkerPool, result_of

logger = logging.getLogger(__name__)

__all__ = ["read_pictures", "read_scans"]

PICTURE_DPI = 300
BORDER_PT = 18.0
MIN_PICTURE_CONFIDENCE = 80.0  # below this, a picture's words would do more harm to the text around it than good


def read_scans(
    document: pypdfium2.PdfDocument,
    pages: Sequence[Page],
    engine: OcrEngine | None = None,
    *,
    anew: bool = False,
    faulty: Collection[int] = (),
    on_page: Callable[[Page], None] = lambda _: None,
) -> Iterator[Notice]:
    """Replace the content of pages by the words and rules that OCR finds in their images.

    The engine runs in its own processes, so threads are enough to keep all processors busy. Only a few images are in
    memory at a time.

    Args:
        document: The open document. Pages are rendered one at a time, because PDFium is not thread-safe.
        pages: The pages to read. They are changed in place.
        engine: Tesseract by default.
        anew: Whether to replace a page's text even if the new reading is no better.
        faulty: The numbers of the pages whose copier's text any reliable reading replaces.
        on_page: Called with each page when it is done.

    Yields:
        For each page, the engine's confidence or why it failed.
    """
    engine = engine or find_tesseract()
    if engine is None or not pages:
        return
    jobs = _jobs()
    waiting: deque[tuple[Page, Future[tuple[Page, list[Notice]]]]] = deque()

    def finish_oldest() -> Iterator[Notice]:
        page, future = waiting.popleft()
        yield from _finish(page, future, engine, anew, faulty)
        on_page(page)

    with WorkerPool(jobs, "agendaparse-ocr") as pool:
        for page in pages:
            checkpoint()
            try:
                pixels, dpi = render(document, page.number - 1)
            except pypdfium2.PdfiumError:
                continue
            waiting.append((page, pool.submit(read_page, page.number, pixels, dpi, engine)))
            del pixels
            if len(waiting) > jobs:
                yield from finish_oldest()
        while waiting:
            yield from finish_oldest()
    for language in sorted(engine.missing_languages) if isinstance(engine, Tesseract) else ():
        package = f"tesseract-ocr-{language.lower().replace('_', '-')}"
        yield Notice("ocr-language-missing", f"The language {language!r} is not installed; on Debian it is {package}.")


def read_pictures(
    document: pypdfium2.PdfDocument, pictures: Sequence[tuple[Page, Box]], engine: OcrEngine | None = None
) -> Iterator[Notice]:
    """Add the words and rules of pasted pictures to the pages of real text that they are on.

    Args:
        document: The open document.
        pictures: Each picture's page, which is changed in place, and its box.
        engine: Tesseract unless given.

    Yields:
        For each picture, the engine's confidence or why it was not read.
    """
    engine = engine or find_tesseract()
    for page, box in pictures:
        dpi = int(72 * scale_within(PICTURE_DPI / 72, box.width, box.height, MAX_OCR_PIXELS))
        rgb = np.asarray(render_page(document, page.number, dpi / 72, box))
        border = round(BORDER_PT * dpi / 72)  # a table's outer rules are at the very edge of its picture
        pixels = np.pad(rgb[:, :, ::-1], ((border, border), (border, border), (0, 0)), constant_values=255)
        try:
            read = read_page(page.number, pixels, dpi, engine)[0] if engine else None
        except Exception as error:  # as for a page: a failure costs the picture, not the document
            reraise_interruption(error)
            logger.exception("OCR failed on a picture on PDF page %d", page.number)
            yield picture_not_read(page, box, f"OCR failed ({error})")
            continue
        if read is None or read.ocr_rotation or (read.confidence or 0) < MIN_PICTURE_CONFIDENCE:
            yield picture_not_read(page, box, "OCR could not make out its words")
            continue
        _paste(read, page, box.x0 - BORDER_PT, box.top - BORDER_PT)
        message = f"A picture on PDF page {page.number} was read by OCR with a confidence of {read.confidence:.0f}%."
        yield from with_warning(Notice("ocr-used", message, page.number, box), read.confidence or 0)


def _paste(picture: Page, page: Page, left: float, top: float) -> None:
    """Add what was read in a picture to a page, with the picture's top left corner at the given point."""

    def moved(box: Box) -> Box:
        return Box(box.x0 + left, box.top + top, box.x1 + left, box.bottom + top)

    for run in picture.runs:
        baseline = run.baseline + (left if run.rotation in (90, 270) else top)
        page.runs.append(replace(run, box=moved(run.box), baseline=baseline))
    for shape in picture.shapes:
        points = tuple((x + left, y + top) for x, y in shape.points)
        page.shapes.append(replace(shape, box=moved(shape.box), points=points))


def _jobs() -> int:
    wanted = os.environ.get("AGENDAPARSE_OCR_JOBS", "")
    if wanted.isdecimal() and int(wanted):
        return int(wanted)
    return len(os.sched_getaffinity(0)) if hasattr(os, "sched_getaffinity") else os.cpu_count() or 1


def _finish(
    page: Page, future: Future[tuple[Page, list[Notice]]], engine: OcrEngine, anew: bool, faulty: Collection[int]
) -> Iterator[Notice]:
    try:
        read, stamps = result_of(future)
    except Exception as error:  # even a bug loses only this page, not the document
        reraise_interruption(error)
        logger.exception("OCR failed on PDF page %d", page.number)
        reason = error if isinstance(error, EngineError) else f"{type(error).__name__}: {error}"
        yield Notice("ocr-failed", f"The text of PDF page {page.number} could not be recognised: {reason}", page.number)
        return
    layer = runs_without_stamps(page)
    is_preferred = anew or (page.number in faulty and (read.confidence or 0) >= RELIABLE_CONFIDENCE)
    if read.confidence is None or (layer and not is_preferred and not reads_better(read.runs, layer)):
        return
    # The publishing system's stamps are in the image too. Keep the originals, not their OCR copies.
    stamped = page.stamps or [run for run in page.runs if run.in_xobject and not run.hidden]
    printed = [] if read.ocr_rotation else stamped
    page.runs = [run for run in read.runs if not any(_lies_on(run.box, other.box) for other in printed)] + printed
    page.width = read.width
    page.height = read.height
    page.ocr_rotation = read.ocr_rotation
    page.shapes, page.confidence = read.shapes, read.confidence
    yield from stamps
    confidence = f"with a confidence of {page.confidence:.0f}%"
    message = f"The text of PDF page {page.number} was recognised by {engine.name} {confidence}."
    if not read.runs:
        message = f"PDF page {page.number} is a scan of a blank page."
    yield from with_warning(Notice("ocr-used", message, page.number), read.confidence)


def _lies_on(box: Box, other: Box) -> bool:
    """Whether most of a box is covered by another."""
    return box.overlap(other) > 0.5 * box.width * box.height
