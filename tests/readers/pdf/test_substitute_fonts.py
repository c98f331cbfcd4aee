"""A page whose font is not embedded is read in the same way, whatever was drawn before."""

from contextlib import closing

import pytest
from pypdfium2 import PdfDocument

from agendaparse.readers import read
from agendaparse.readers.pdf import substitute_fonts
from agendaparse.readers.pdf.rendering import render_page
from tests.robustness.pdf_graphs import File

SANS, SERIF = 32, 34


def paper(flags: int, width: int, stem: int) -> bytes:
    descriptor = f"/Flags {flags} /StemV {stem} /ItalicAngle 0 /Ascent 900 /Descent -210 /CapHeight 730"
    font = (
        "<< /Type /Font /Subtype /TrueType /BaseFont /Harbour /Encoding /WinAnsiEncoding /FirstChar 32 /LastChar 126 "
        f"/Widths [{f'{width} ' * 95}] /FontDescriptor << {descriptor} >> >>"
    )
    file = File()
    file.content.add("Font", font, "BT {} 11 Tf 60 400 Td (12. Moorings) Tj ET")
    return file.save()


def runs_after_drawing(other: bytes, data: bytes) -> list:
    with closing(PdfDocument(other)) as document:
        render_page(document, 1, 1)
    return [(run.text, run.box) for run in read(data, ocr=False).pages[0].runs]


@pytest.mark.parametrize("flags", [SANS, SERIF])
@pytest.mark.parametrize("resets_per_opening", [500, 1])
def test_the_boxes_do_not_depend_on_an_earlier_picture(flags, resets_per_opening, monkeypatch):
    monkeypatch.setattr(substitute_fonts, "_RESETS_PER_OPENING", resets_per_opening)
    data = paper(flags, 640, 50)
    assert runs_after_drawing(paper(flags, 300, 40), data) == runs_after_drawing(paper(flags, 900, 160), data)
