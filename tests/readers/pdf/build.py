"""Read a page that is written from a content stream."""

import io

from pikepdf import Dictionary, Name, Pdf

from agendaparse.document import Page
from agendaparse.layout.lines import lines_of
from agendaparse.readers import read
from tools.builders.pdf import pdf_of, small_objects, text  # noqa: F401


def with_annotations(data: bytes, *annotations: dict) -> bytes:
    """Add annotations to the page. `AP` is the content of an appearance."""
    with Pdf.open(io.BytesIO(data)) as pdf:
        page = pdf.pages[0]
        page.Annots = [pdf.make_indirect(Dictionary(Type=Name.Annot, **entries)) for entries in annotations]
        for annotation in page.Annots:
            if "/AP" in annotation:
                x0, y0, x1, y1 = annotation.Rect
                look = pdf.make_stream(bytes(annotation.AP), Subtype=Name.Form, BBox=[0, 0, x1 - x0, y1 - y0])
                look.Resources = Dictionary(Font=page.Resources.Font)
                annotation.AP = Dictionary(N=look)
        pdf.Root.AcroForm = Dictionary(Fields=[one for one in page.Annots if one.Subtype == Name.Widget])
        pdf.save(out := io.BytesIO())
    return out.getvalue()


def page_of(content: str, **options) -> Page:
    """Read the page that `pdf_of` builds."""
    return read(pdf_of(content, **options), ocr=False).pages[0]


def segments_of(content: str, **options) -> list[str]:
    """The text of each segment of each line."""
    return [segment.text for line in lines_of(page_of(content, **options).runs, 1) for segment in line.segments]
