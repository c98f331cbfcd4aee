"""Read a page that is written from a content stream."""

from __future__ import annotations

from agendaparse.document import Page
from agendaparse.layout.lines import lines_of
from agendaparse.readers import read
from tools.builders.pdf import pdf_of, small_objects, text  # noqa: F401


def page_of(content: str, **options) -> Page:
    """Read the page that `pdf_of` builds."""
    return read(pdf_of(content, **options), ocr=False).pages[0]


def segments_of(content: str, **options) -> list[str]:
    """The text of each segment of each line."""
    return [segment.text for line in lines_of(page_of(content, **options).runs, 1) for segment in line.segments]
