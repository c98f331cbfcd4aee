"""Readers turn bytes into a `Document`. They know file formats and nothing about meetings.

`identify` detects a file's format from its content, `open_source` finds and hashes the file, and `read` does both and
then reads it.
"""

from collections.abc import Callable, Container, Iterator
from contextlib import contextmanager
from typing import Literal

from agendaparse.document import Document
from agendaparse.errors import DamagedError, EncryptedError, NotAPdfError, UsageError
from agendaparse.readers.containers import ENCRYPTED, identify_container, is_truncated_document
from agendaparse.readers.mail import is_mail, open_mail
from agendaparse.readers.source import Source, SourceLike, identify, open_source
from agendaparse.readers.unsupported import unsupported_error
from agendaparse.utils.advice import warn_caller

PDF = "application/pdf"
Form = Literal["pdf", "docx", "doc", "rtf", "odt", "markdown", "html", "text", "hocr", "alto", "pdf2xml"]
FORMS = {
    "pdf": PDF,
    "docx": "application/vnd.openxmlformats-officedocument.wordprocessingml.document",
    "doc": "application/msword",
    "rtf": "application/rtf",
    "odt": "application/vnd.oasis.opendocument.text",
    "markdown": "text/markdown",
    "html": "text/html",
    "text": "text/plain",
    "hocr": "text/vnd.hocr+html",
    "alto": "application/alto+xml",
    "pdf2xml": "application/pdf2xml+xml",
}
"""The supported file formats and their media types."""

_TEXTS = ("text/plain", "text/html", "text/csv", "application/xml")

Engine = Literal["auto", "pdfium", "pdfplumber"]
Ocr = Literal["auto"] | bool
Tables = Literal["auto", "camelot"]


def read(
    source: SourceLike | Source,
    *,
    password: str | None = None,
    engine: Engine = "auto",
    ocr: Ocr = "auto",
    pages: Container[int] | None = None,
    progress: Callable[[int, int], None] | None = None,
    form: str | None = None,
    with_pictures: bool = True,
) -> Document:
    """Read a document.

    Args:
        source: A path, bytes, a file open in binary mode, or the result of `open_source`. An e-mail stands for its
            one paper.
        password: The password of an encrypted document.
        engine: "pdfium" (which "auto" means) or "pdfplumber", which is about twenty times slower.
        ocr: Whether scanned pages are read by OCR: "auto" (if it is installed), True (it must be) or False.
        pages: The PDF pages to read, from 1; all if None. Pages that the document does not have are ignored.
        progress: Called after each page with the number of pages read and the number requested.
        form: The file format, one of `FORMS`, such as "docx" or "html". By default it is detected from the content.
        with_pictures: Whether to look for tables and text in the pictures that are pasted into a PDF.

    Returns:
        The document before layout.

    Raises:
        SourceError: The file cannot be found or read.
        NotAPdfError: It is empty, or its format is not supported.
        EncryptedError: It is encrypted, and the password is missing or wrong.
        DamagedError: None of its pages can be read.
        UsageError: No requested page exists, or OCR is required but not installed.
    """
    source = only_paper(open_source(source)) if form is None else open_source(source)
    kind = _media_type(source, form)
    with _explaining_wrong_form(source, form):
        if kind != PDF:
            return _read_other(source, kind, pages)
        from agendaparse.readers.pdf import read_pdf  # PDFium and pikepdf are slow to import
        from agendaparse.readers.pdf.covered_gaps import close_gaps

        document = read_pdf(
            source, password=password, engine=engine, ocr=ocr, pages=pages, progress=progress,
            with_pictures=with_pictures,
        )  # fmt: skip
        for page in document.pages:
            close_gaps(page)
        return document


def _read_other(source: Source, kind: str, pages: Container[int] | None) -> Document:
    if kind == FORMS["docx"]:
        from agendaparse.readers.word import read_word

        return read_word(source)
    if kind in (FORMS["doc"], FORMS["rtf"], FORMS["odt"]):
        from agendaparse.readers.libreoffice import read_office

        return read_office(source, kind)
    if kind == ENCRYPTED:
        raise EncryptedError(source.name or None, remedy="Open it in Word with its password and save it without one.")
    if kind == "application/zip" and is_truncated_document(source):
        raise DamagedError(f"{source.called} is a damaged document: its end is missing.")
    if kind not in FORMS.values():
        raise unsupported_error(source, kind)
    from agendaparse.readers.text_formats import read_conversion

    return read_conversion(source, kind, pages)


def is_pdf(source: Source, form: str | None = None) -> bool:
    """Whether `read` treats a source as a PDF."""
    return form == "pdf" or (form is None and identify(source.head) == PDF)


def papers_in(source: Source) -> list[Source]:
    """The attachments of an e-mail that are in a supported format, or else its innermost text.

    Any other file is one paper.
    """
    if not is_mail(source):
        return [source]
    mail = open_mail(source)
    papers = [file for file in mail.attachments if _media_type(file, None) in FORMS.values()]
    return papers or mail.texts[-1:] or [source]


def only_paper(source: Source) -> Source:
    """The one paper of a file.

    Raises:
        UsageError: It is an e-mail with several.
    """
    first, *others = papers_in(source)
    if others:
        raise UsageError(
            f"{source.called} is an e-mail with {len(others) + 1} papers.", remedy="Save the attachments and give one."
        )
    return first


@contextmanager
def _explaining_wrong_form(source: Source, form: str | None) -> Iterator[None]:
    """Blame a `form` that the content contradicts, and not the file. `--as markdown` sounds like the output."""
    if source.head.startswith(b"%PDF-") and form not in (None, "pdf"):
        message = f"{source.called} is a PDF, not {form}."
    elif source.head.startswith(b"PK\x03\x04") and form not in (None, "docx", "doc", "rtf", "odt"):
        message = f"{source.called} is a Word or zip file, not {form}."
    else:
        yield
        return
    remedy = "Leave out `form` (--as), which describes the input. For the output, use --format or to_markdown()."
    try:
        yield
    except (DamagedError, NotAPdfError) as error:
        raise type(error)(message, remedy=remedy) from None
    warn_caller(f"{message} {remedy}")


def _media_type(source: Source, form: str | None) -> str:
    if form is not None:
        return FORMS[form]
    kind = identify(source.head)
    if kind in ("application/zip", "application/msword"):
        return identify_container(source, kind)
    # The first bytes of a text may be too few to detect its format.
    return identify(source.text_content()) if kind in _TEXTS else kind
