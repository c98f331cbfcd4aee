"""Open a PDF in both libraries: PDFium reads what is drawn, and pikepdf (qpdf) the structure and repairs damage."""

import ctypes
import sys
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from io import BytesIO
from pathlib import Path

import pikepdf
import pypdfium2
import pypdfium2.raw as c

from agendaparse.document import Notice
from agendaparse.errors import DamagedError, EncryptedError
from agendaparse.readers.pdf.guard import STRUCTURE_ERRORS
from agendaparse.readers.pdf.lock import pdfium_lock
from agendaparse.readers.source import Source
from agendaparse.runtime.deadline import Deadline, working_until
from agendaparse.runtime.interruptions import reraise_interruption, suppress_failures

MAX_IN_MEMORY_BYTES = 4 << 20


def encodable_password(password: str | None) -> str | None:
    """Replace undecodable bytes from a terminal, which would fail deep inside the libraries."""
    return password and password.encode("utf-8", "replace").decode("utf-8").replace("\0", "?")


def open_structure(source: Source, password: str | None, notes: list[Notice]) -> pikepdf.Pdf | None:
    """Open the file in pikepdf, and add a note if it is damaged. Return None if pikepdf cannot open it."""
    try:
        structure = _open_in_pikepdf(source, password or source.password or "")
    except pikepdf.PasswordError:
        return None  # `opened` raises the error
    except STRUCTURE_ERRORS as error:
        reraise_interruption(error)
        notes.append(Notice("document-repaired", f"The structure of the file could not be read: {reason_of(error)}"))
        return None
    warnings = [warning for warning in structure.get_warnings() if "a common error handled correctly" not in warning]
    if warnings:
        notes.append(Notice("document-repaired", f"The file is damaged and was repaired: {reason_of(warnings[0])}"))
    return structure


def check_page_count(source: Source, password: str | None, page_count: int) -> None:
    """Check a file that `open_structure` gave up, as it does if a branch of the tree of pages is listed twice.

    Raises:
        DamagedError: PDFium, which takes each repeat for more pages, finds more pages than the file has objects.
    """
    with suppress_failures(pikepdf.PasswordError, *STRUCTURE_ERRORS):
        with _open_in_pikepdf(source, password or "", list_pages=False) as structure:
            objects = len(structure.objects)
        if page_count > objects:
            raise DamagedError(f"{source.called} is a damaged PDF: its tree of pages repeats the same pages.")


def _open_in_pikepdf(source: Source, password: str, *, list_pages: bool = True) -> pikepdf.Pdf:
    def open_with(key: bytes) -> pikepdf.Pdf:
        file = source.path if source.path is not None else BytesIO(source.data or b"")
        return pikepdf.open(file, password=key, inherit_page_attributes=list_pages)

    with suppress(pikepdf.PasswordError):
        return open_with(b"")  # pikepdf warns about a password that was not needed
    with suppress(pikepdf.PasswordError, UnicodeEncodeError):
        return open_with(password.encode("latin-1"))  # for encryption before AES-256, as PDFium tries it
    return open_with(password.encode("utf-8", "replace"))


@contextmanager
def opened(
    source: Source, password: str | None, structure: pikepdf.Pdf | None, notes: list[Notice]
) -> Iterator[pypdfium2.PdfDocument]:
    """Open the file in PDFium. If that fails, open a copy that pikepdf has rebuilt.

    Args:
        source: The PDF.
        password: The password, if it is encrypted.
        structure: The same file in pikepdf, or None.
        notes: Receives a note if the file was rebuilt.

    Yields:
        The document. Use it inside `pdfium_lock`, or through `rendering`.

    Raises:
        EncryptedError: The password is missing or wrong.
        DamagedError: The file cannot be opened.
    """
    with pdfium_lock():
        try:
            document = _open_in_pdfium(_bytes_or_path(source), password or source.password)
        except pypdfium2.PdfiumError as error:
            if error.err_code in (c.FPDF_ERR_PASSWORD, c.FPDF_ERR_SECURITY):
                raise EncryptedError(source.name or None, password_given=password is not None) from error
            document = _open_rebuilt(source, structure, error)
            notes.append(Notice("document-repaired", "The file is damaged and was rebuilt before it could be read."))
    try:
        yield document
    finally:
        with working_until(Deadline()), pdfium_lock():  # even after the time limit
            document.close()


def open_forms(document: pypdfium2.PdfDocument, structure: pikepdf.Pdf | None) -> None:
    """Let PDFium read the form fields, unless their tree could not be checked. Do this before any other use."""
    if structure is not None:
        with pdfium_lock(), suppress(pypdfium2.PdfiumError):  # a broken form loses its values, not the pages
            document.init_forms()


def _bytes_or_path(source: Source) -> bytes | Path:
    """The bytes of a small file, because PDFium would read it in thousands of small pieces."""
    if source.path is not None and source.path.stat().st_size > MAX_IN_MEMORY_BYTES:
        return source.path
    return source.content()


def _open_in_pdfium(data: object, password: str | None) -> pypdfium2.PdfDocument:
    try:
        return pypdfium2.PdfDocument(data, password=password)
    except pypdfium2.PdfiumError as error:
        if error.err_code != c.FPDF_ERR_PASSWORD or password is None:
            raise
    return pypdfium2.PdfDocument(data)  # the file may need no password


def _open_rebuilt(source: Source, structure: pikepdf.Pdf | None, reason: Exception) -> pypdfium2.PdfDocument:
    with suppress_failures(pypdfium2.PdfiumError, *STRUCTURE_ERRORS):
        if structure is not None and len(structure.pages):
            buffer = BytesIO()
            structure.save(buffer, encryption=False)
            return pypdfium2.PdfDocument(buffer.getvalue())
    raise DamagedError(f"{source.called} is a damaged PDF and cannot be opened: {reason}") from reason


def release_freed_memory() -> None:
    """Give the memory that PDFium and qpdf have freed back to the system.

    glibc would keep it, and Python's objects cannot use it, so the later stages would add their memory on top.
    """
    if sys.platform == "linux" and (trim := getattr(ctypes.CDLL(None), "malloc_trim", None)):
        trim(0)


def reason_of(warning: object) -> str:
    """A message of pikepdf without the file or stream name that it starts with."""
    return str(warning).rpartition(": ")[2]
