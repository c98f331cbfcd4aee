"""Convert a PDF to text or Markdown with the programs that users have."""

import subprocess


def pdf_as_text(pdf: bytes, *options: str) -> str:
    """The output of Poppler's `pdftotext` with these options."""
    return subprocess.check_output(["pdftotext", "-q", *options, "-", "-"], input=pdf).decode("utf8", "replace")


def pdf_as_markdown(pdf: bytes) -> str:
    """The output of pymupdf4llm without OCR. It has the AGPL licence, so no extra of this project installs it."""
    import pymupdf
    import pymupdf4llm

    return pymupdf4llm.to_markdown(pymupdf.open(stream=pdf), use_ocr=False)
