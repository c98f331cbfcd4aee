"""Pages whose fonts would expand beyond the limit are not opened."""

import zlib
from random import Random

import pytest
from pikepdf import Dictionary, Name, Pdf

from agendaparse import limits
from agendaparse.readers.pdf import guard

LIMIT = 1 << 22


@pytest.mark.parametrize("noise", [0, 50_000])  # bytes that do not compress, before those that do
@pytest.mark.parametrize(("size", "refused"), [(LIMIT, False), (LIMIT + 1, True)])
def test_a_font_is_refused_exactly_above_the_limit(noise, size, refused, monkeypatch):
    monkeypatch.setattr(limits, "MAX_STREAM_BYTES", LIMIT)
    pdf = Pdf.new()
    program = pdf.make_stream(zlib.compress(Random(0).randbytes(noise).ljust(size, b"\0"), 9), Filter=Name.FlateDecode)
    font = Dictionary(FontDescriptor=Dictionary(FontFile2=program))
    page = pdf.add_blank_page()
    page.Resources = Dictionary(Font=Dictionary(F1=font))
    page.Contents = pdf.make_stream(b"BT /F1 9 Tf (Pier) Tj ET")
    assert (guard.Guard(pdf).check(1).problem in guard.REFUSALS) == refused
