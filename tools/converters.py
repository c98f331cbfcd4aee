"""Convert a PDF to text or Markdown with the programs that users have, or see whether it has text."""

import subprocess
from functools import cache
from pathlib import Path

import pypdfium2


def pdf_as_text(pdf: bytes, *options: str) -> str:
    """The output of Poppler's `pdftotext` with these options."""
    return subprocess.check_output(["pdftotext", "-q", *options, "-", "-"], input=pdf).decode("utf8", "replace")


def pdf_as_markdown(pdf: bytes) -> str:
    """The output of pymupdf4llm without OCR. It has the AGPL licence, so no extra of this project installs it."""
    import pymupdf
    import pymupdf4llm

    return pymupdf4llm.to_markdown(pymupdf.open(stream=pdf), use_ocr=False)


@cache
def has_text(path: Path) -> bool:
    """Whether any page has letters; scans and fonts without a Unicode map give none."""
    document = pypdfium2.PdfDocument(path)
    try:
        return any(any(map(str.isalpha, page.get_textpage().get_text_range())) for page in document)
    finally:
        document.close()
