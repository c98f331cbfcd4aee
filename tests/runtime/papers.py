"""One set of minutes as text, as a PDF and as a scan."""

import io

import pikepdf
import pypdfium2
import pytest

import agendaparse
from agendaparse.readers.scan.availability import ocr_missing
from tests.readers.pdf.build import pdf_of, text

LINES = [
    "Minutes of the meeting of the Harbour Committee held on 9 March 2027",
    "Present: Councillors Orla Finch (Chair) and Piers Lamb",
    "1. Pier",
    "RESOLVED that the pier be let.",
    "2. Slipway",
    "RESOLVED that the slipway be repaired.",
]
TEXT = "\n\n".join(LINES).encode()
PDF = pdf_of("".join(text(line, y=740 - 30 * row) for row, line in enumerate(LINES)))

needs_ocr = pytest.mark.skipif(ocr_missing() is not None, reason="OCR is not installed")


def scan():
    file = io.BytesIO()
    with agendaparse.pdfium_lock(), pypdfium2.PdfDocument(PDF) as document:
        document[0].render(scale=2).to_pil().convert("L").save(file, "PDF", resolution=144)
    return file.getvalue()


def repeated(data, pages):
    file = io.BytesIO()
    with pikepdf.open(io.BytesIO(data)) as pdf:
        pdf.pages.extend([pdf.pages[0]] * (pages - 1))
        pdf.save(file)
    return file.getvalue()
