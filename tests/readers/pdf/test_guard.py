"""Pages whose fonts would expand beyond the limit are not opened."""

import zlib
from random import Random

import pytest
from pikepdf import Dictionary, Name, Pdf

from agendaparse.readers.pdf import guard

LIMIT = 1 << 22


@pytest.mark.parametrize("noise", [0, 50_000])  # bytes that do not compress, before those that do
@pytest.mark.parametrize(("size", "refused"), [(LIMIT, False), (LIMIT + 1, True)])
def test_a_font_is_refused_exactly_above_the_limit(noise, size, refused, monkeypatch):
    monkeypatch.setattr(guard, "MAX_STREAM_BYTES", LIMIT)
    monkeypatch.setattr(guard, "_MIN_SUSPECT_BYTES", LIMIT // guard._MAX_RATIO)
    pdf = Pdf.new()
    program = pdf.make_stream(zlib.compress(Random(0).randbytes(noise).ljust(size, b"\0"), 9), Filter=Name.FlateDecode)
    font = Dictionary(FontDescriptor=Dictionary(FontFile2=program))
    pdf.add_blank_page().Resources = Dictionary(Font=Dictionary(F1=font))
    assert guard.Guard(pdf).check(0) == (guard.TOO_LARGE if refused else None, refused)
