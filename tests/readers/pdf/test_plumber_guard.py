"""The check of a file before pdfplumber opens it. No test here lets pdfplumber open one."""

from io import BytesIO

import pytest
from pikepdf import Pdf

from agendaparse import limits
from agendaparse.errors import TooLargeError
from agendaparse.readers.pdf.plumber_guard import check_for_pdfplumber
from tests.robustness.pdf_graphs import File


def is_refused(data: bytes, numbers=(1,)) -> bool:
    with Pdf.open(BytesIO(data)) as pdf:
        try:
            check_for_pdfplumber(pdf, numbers, "The file")
        except TooLargeError:
            return True
    return False


def chain(file: File, length: int, link: str = "[{0} {0}]") -> str:
    value = "1"
    for _ in range(length):
        value = file.add(link.format(value))
    return value


def with_font(file: File, entries: str) -> bytes:
    file.content.add("Font", file.add(f"<< /Type /Font {entries} >>"), "")
    return file.save()


@pytest.mark.parametrize(("length", "refused"), [(2, False), (30, True)])
@pytest.mark.parametrize("link", ["[{0} {0}]", "<< /A {0} /B {0} >>"])
@pytest.mark.parametrize(("before", "entry"), [("/Root", "/Info << /Title {} >>"), ("/Contents", "/TrimBox {}")])
def test_a_property_or_box_that_multiplies_is_refused(before, entry, link, length, refused):
    file = File()
    value = chain(file, length, link)
    assert is_refused(file.save().replace(before.encode(), f"{entry.format(value)} {before}".encode())) == refused


@pytest.mark.parametrize(("length", "refused"), [(2, False), (30, True)])
@pytest.mark.parametrize(
    "entry", ["/Widths {}", "/FontBBox {}", "/FontDescriptor << /FontBBox {} >>", "/DescendantFonts [<< /W [1 {}] >>]"]
)
def test_a_measure_of_a_font_that_multiplies_is_refused(entry, length, refused):
    file = File()
    data = with_font(file, entry.format(chain(file, length)))
    assert is_refused(data) == refused
    assert not is_refused(data, numbers=[2])


@pytest.mark.parametrize(
    ("widths", "refused"),
    [
        ("/W [0 65535 500]", False),
        ("/W [0 2000000000 500]", True),
        ("/W [-2000000000 0 500]", True),
        ("/W2 [0 2000000000 500 0 0]", True),
    ],
)
def test_a_long_range_of_widths_is_refused(widths, refused):
    assert is_refused(with_font(File(), f"/DescendantFonts [<< {widths} >>]")) == refused


@pytest.mark.parametrize(
    ("ranges", "refused"),
    [
        ("beginbfrange <0000> <FFFF> <0000> endbfrange", False),
        ("beginbfrange <0001> <0002> [<0041> <FB01> <FFFFFF>] <0003> <0004> <00660069> endbfrange", False),
        ("beginbfrange endbfrange beginbfchar <0001> <00660069> <0002> <0041> endbfchar", False),
        ("beginbfrange <00000000> <FFFFFFFF> <0000> endbfrange", True),
        ("begincidrange <00000000> <FFFFFFFF> 0 endcidrange", True),
        ("beginbfrange <0000> <FFFF> <0000> <0000> <FFFF> <0000> <FFFFFF> <000000> <00> endbfrange", True),
        (" " * 2000, True),
    ],
    ids=lambda value: str(value)[:50],
)
def test_a_character_map_with_too_many_codes_is_refused(ranges, refused, monkeypatch):
    monkeypatch.setattr(limits, "MAX_STREAM_BYTES", 1000)
    file = File()
    assert (
        is_refused(with_font(file, f"/ToUnicode {file.stream('/Filter /ASCIIHexDecode', ranges.encode().hex())}"))
        == refused
    )
