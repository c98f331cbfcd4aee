"""The PDF reader. `read_pdf` shows the steps.

PDFium reads what is drawn (`scanner`), pikepdf reads the structure tree (`tagtree`), and pdfplumber and OCR take over
the pages on which PDFium finds no usable text. Each page is opened once and closed straight away.
"""

import logging
from collections.abc import Callable, Container, Iterator, Sequence
from typing import Literal

import pikepdf
import pypdfium2

from agendaparse.document import Box, Document, Notice, Page, Tag
from agendaparse.document.source import TextLayer
from agendaparse.errors import DamagedError, MissingExtraError, UsageError
from agendaparse.limits import MAX_PAGES
from agendaparse.readers.invisible import count_words, invisible_words, remove_from_titles
from agendaparse.readers.pdf.alt_text import attach_alt_texts
from agendaparse.readers.pdf.encodings import repair_characters
from agendaparse.readers.pdf.fallback import reread_with_pdfplumber
from agendaparse.readers.pdf.guard import STRUCTURE_ERRORS
from agendaparse.readers.pdf.lock import pdfium_lock
from agendaparse.readers.pdf.metadata import read_language, read_outline, read_properties
from agendaparse.readers.pdf.opening import reason_of, release_freed_memory
from agendaparse.readers.pdf.outlined_text import find_outlined_text, outlined_text_notices
from agendaparse.readers.pdf.page_counter import PageCounter
from agendaparse.readers.pdf.pages import open_file, read_pages
from agendaparse.readers.pdf.rendering import count_pages
from agendaparse.readers.pdf.tagtree import read_tags
from agendaparse.readers.pdf.text_pictures import TextPicture, find_text_pictures, not_read
from agendaparse.readers.pictures.availability import can_read_pictures
from agendaparse.readers.scan.availability import how_to_install_ocr, ocr_missing, opencv_fault
from agendaparse.readers.scan.selection import (
    copier_faults,
    copier_notices,
    has_undecodable_text,
    is_garbled,
    is_jumbled,
    needs_ocr,
    runs_without_stamps,
)
from agendaparse.readers.source import Source
from agendaparse.readers.undecodable import undecodable_notice
from agendaparse.runtime.interruptions import reraise_interruption
from agendaparse.utils.extras import install_command

MAX_LISTED = 12  # pages or file names in a message
LONG_DOCUMENT_PAGES = 100

logging.getLogger("pypdfium2").addHandler(logging.NullHandler())  # its warnings about forms are not for our users


def read_pdf(
    source: Source,
    *,
    password: str | None = None,
    engine: Literal["auto", "pdfium", "pdfplumber"] = "auto",
    ocr: Literal["auto"] | bool = "auto",
    pages: Container[int] | None = None,
    progress: Callable[[int, int], None] | None = None,
    with_pictures: bool = True,
) -> Document:
    """Read a PDF. The arguments and errors are those of `agendaparse.readers.read`."""
    if ocr is True and (missing := ocr_missing()):
        raise MissingExtraError(f"OCR is not available: {missing} is not installed.", remedy=how_to_install_ocr())
    notes: list[Notice] = []
    with open_file(source, password, notes) as file:
        document, structure = file.document, file.structure
        page_count = count_pages(document)
        numbers = _page_numbers(pages, page_count, source.called)
        counter = PageCounter(progress, len(numbers), ocr)

        read: list[Page] = []
        for page in read_pages(file, numbers):
            read.append(page)
            if engine != "pdfplumber":
                counter.count_unless_scanned(page)
        repair_characters(read, structure)
        garbled = _garbled_pages(read, among=numbers)
        # pdfplumber is no help with a few such words: it leaves them out.
        undecodable = {page.number for page in read if page.number not in garbled and has_undecodable_text(page)}
        if engine != "pdfium":
            all_pages = engine == "pdfplumber"
            notes += reread_with_pdfplumber(file, read, garbled, counter.count_unless_scanned, all_pages=all_pages)
            garbled = _garbled_pages(read, among=numbers if all_pages else garbled)  # only these were read again
        pictures = find_text_pictures(document, read) if with_pictures else []
        faults = copier_faults(read)
        if ocr:
            only_pictures = {picture.page.number for picture in pictures if picture.page.is_textless}
            others = [page for page in read if page.number not in only_pictures]
            notes += _read_scans(document, others, garbled, undecodable | faults.keys(), counter, anew=ocr is True)
        _check_readable(read, source)
        notes += _unmapped_text([page for page in read if page.number in garbled and page.confidence is None])
        notes += _undecodable_text([page for page in read if page.number not in garbled], undecodable, ocr=bool(ocr))
        notes += copier_notices(read, faults)
        notes += outlined_text_notices(read)
        notes += _invisible_text(read)
        notes += _attachments(structure)

        tags = _read_tags(structure, None if pages is None else set(numbers), notes)
        attach_alt_texts(read, tags)
        pictures = [picture for picture in pictures if picture.page.confidence is None]  # or it was read with its page
        for picture in pictures:
            if reason := picture.why_unreadable:
                notes += not_read([picture], reason)
        pictures = [picture for picture in pictures if not picture.why_unreadable]
        notes += _read_text_pictures(document, read, pictures, counter, ocr=bool(ocr))
        with pdfium_lock():
            properties = read_properties(document.raw, structure)
            outline = read_outline(document.raw)
        result = Document(
            name=source.name,
            sha256=source.sha256,
            media_type="application/pdf",
            properties=properties,
            language=read_language(structure),
            pages=read,
            outline=outline,
            tags=tags,
            page_count=page_count,
            text_layer=_text_layer(read),
            notes=notes,
        )
    invisible = (run.text for page in read for run in page.unseen_runs)
    remove_from_titles(result, invisible, (run.text for page in read for run in page.shown_runs))
    if len(read) >= LONG_DOCUMENT_PAGES or (pictures and ocr):
        release_freed_memory()
    counter.count_all(read)
    return result


def _page_numbers(pages: Container[int] | None, count: int, name: str) -> Sequence[int]:
    """The PDF pages to read."""
    if pages is None:
        if count > MAX_PAGES:
            raise UsageError(
                f"{name} has {count:,} pages.", remedy=f"Read at most {MAX_PAGES:,} pages at a time (`pages`)."
            )
        return range(1, count + 1)
    existing = [number for number in range(1, count + 1) if number in pages]  # `pages` may end in the billions
    if not existing:
        raise UsageError(
            f"{name} has {count} pages; none of the requested pages exists.",
            remedy=f"Request PDF pages from 1 to {count}.",
        )
    return existing


def _garbled_pages(pages: list[Page], among: Container[int]) -> set[int]:
    """The numbers of the pages whose text is unusable. They are tried with pdfplumber, and then with OCR."""
    return {page.number for page in pages if page.number in among and is_garbled(page)}


def _check_readable(pages: list[Page], source: Source) -> None:
    """Raise `DamagedError` if every page failed. One page that is intact or has some text is worth a result."""
    if all(page.problem and not page.runs for page in pages):
        raise DamagedError(f"{source.called} has no readable page: {pages[0].problem}")


def _read_scans(
    document: pypdfium2.PdfDocument,
    pages: list[Page],
    garbled: set[int],
    faulty: set[int],
    counter: PageCounter,
    *,
    anew: bool,
) -> list[Notice]:
    """Run OCR on the pages that are pictures or have unusable text."""
    unusable = garbled | faulty
    if anew:
        unusable |= {page.number for page in pages if find_outlined_text(page) is not None}
    scans = [page for page in pages if needs_ocr(page, garbled=page.number in unusable, anew=anew)]
    if not scans or ocr_missing():
        return []
    if fault := opencv_fault():
        return [Notice("ocr-failed", f"PDF page {page.number} was not read: {fault}.", page.number) for page in scans]
    from agendaparse.readers.scan.runner import read_scans  # slow to import: it loads OpenCV

    return read_scans(document, scans, anew=anew, faulty=faulty, on_page=counter.count)


def _read_text_pictures(
    document: pypdfium2.PdfDocument, pages: list[Page], pictures: list[TextPicture], counter: PageCounter, *, ocr: bool
) -> list[Notice]:
    """Run OCR on tables and text that are pasted as pictures, or report them."""
    if not pictures or not ocr:
        return not_read(pictures, "OCR is off")
    if not can_read_pictures():
        return not_read(pictures, f"it needs the extra `pictures` ({install_command('pictures')})")
    if fault := opencv_fault():
        return not_read(pictures, fault)
    from agendaparse.readers.pictures.runner import read_pictures  # slow to import: it loads OpenCV

    counter.count_all(pages, but={picture.page.number for picture in pictures})
    return read_pictures(document, pictures, on_page=counter.count)


def _read_tags(structure: pikepdf.Pdf | None, pages: Container[int] | None, notes: list[Notice]) -> list[Tag]:
    if structure is None:
        return []
    try:
        return read_tags(structure, pages)
    except STRUCTURE_ERRORS as error:
        reraise_interruption(error)
        message = f"The structure tree is damaged and was not used: {reason_of(error)}"
        notes.append(Notice("document-repaired", message))
        return []


def _unmapped_text(pages: list[Page]) -> Iterator[Notice]:
    """One note for the pages whose fonts do not map their glyphs to characters, and which OCR did not read."""
    if pages:
        listed = ", ".join(str(page.number) for page in pages[:MAX_LISTED])
        if len(pages) > MAX_LISTED:
            listed += " …"
        noun = "pages" if len(pages) > 1 else "page"
        message = f"The fonts on PDF {noun} {listed} have no character map; the text needs OCR."
        yield Notice("no-text-layer", message, pages[0].number)


def _undecodable_text(pages: list[Page], undecodable: set[int], *, ocr: bool) -> Iterator[Notice]:
    """A note for each page with undecodable words that OCR did not replace, or with gibberish that it did not check."""
    lacks_ocr = not ocr or ocr_missing()
    for page in pages:
        if page.number in undecodable:
            if page.confidence is None or has_undecodable_text(page):  # OCR keeps the text of stamps
                yield undecodable_notice(page.number)
        elif lacks_ocr and is_jumbled(page):
            yield undecodable_notice(page.number)


def _invisible_text(pages: list[Page]) -> Iterator[Notice]:
    """A note for each page with words that were left out."""
    for page in pages:
        unseen = page.unseen_runs
        if words := sum(count_words(run.text) for run in unseen):
            yield invisible_words(words, page.number, Box.around(run.box for run in unseen))
        elif page.redactions:  # on a scan, whose words are not known
            message = f"What PDF page {page.number} marks for redaction was left out."
            yield Notice("invisible-text-removed", message, page.number, Box.around(page.redactions))


def _attachments(structure: pikepdf.Pdf | None) -> Iterator[Notice]:
    """A note that names the files embedded in the PDF."""
    try:
        names = sorted(structure.attachments) if structure is not None and "/Names" in structure.Root else []
    except STRUCTURE_ERRORS as error:
        reraise_interruption(error)
        return
    if names:
        more = f" and {len(names) - MAX_LISTED} more" if len(names) > MAX_LISTED else ""
        message = f"The PDF has attachments, which are not parsed: {', '.join(names[:MAX_LISTED])}{more}"
        yield Notice("files-enclosed", message)


def _text_layer(pages: list[Page]) -> TextLayer:
    """Where the text of the document comes from. Blank and damaged pages do not count."""
    layers = {layer for page in pages if (layer := _page_layer(page))}
    if not layers:
        return "none"
    return layers.pop() if len(layers) == 1 else "mixed"


def _page_layer(page: Page) -> TextLayer | None:
    if page.confidence is not None:
        return "ocr"
    scanned = page.mostly_images or page.has_outlined_text
    if any(not run.hidden and not run.from_picture for run in (runs_without_stamps(page) if scanned else page.runs)):
        return "native"
    if any(run.hidden or run.from_picture for run in page.runs):
        return "ocr"
    return "none" if scanned else None
