"""The checks of a page before it is opened. No test here lets PDFium open a page that should be refused."""

import zlib
from base64 import a85encode
from io import BytesIO
from random import Random

import pytest
from pikepdf import Dictionary, Name, Pdf
from pypdfium2 import PdfDocument

import agendaparse
from agendaparse import limits
from agendaparse.errors import TooLargeError
from agendaparse.inspection.review.page_images import page_images
from agendaparse.readers import read
from agendaparse.readers.pdf import guard
from agendaparse.readers.pdf.covered_pages import opened_with_covers
from agendaparse.readers.pdf.repairs import repaired
from agendaparse.readers.source import from_bytes
from tests.robustness import pdf_graphs as graphs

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


def is_refused(data: bytes) -> bool:
    with Pdf.open(BytesIO(data)) as pdf:
        return guard.Guard(pdf).check(1).problem in guard.REFUSALS


@pytest.mark.parametrize("use", graphs.USES)
def test_a_chain_is_refused_if_it_multiplies_or_loops(use):
    assert not is_refused(graphs.chain_of_forms(use, 3))
    assert is_refused(graphs.chain_of_forms(use, 26))
    assert is_refused(graphs.loop_of_forms(use))


@pytest.mark.parametrize("first", graphs.USES + graphs.ANNOTATIONS)
def test_forms_count_however_the_page_reaches_them(first):
    assert not is_refused(graphs.chain_of_forms(graphs.as_form, 5, first=first))
    assert is_refused(graphs.chain_of_forms(graphs.as_form, 26, first=first))


@pytest.mark.parametrize(
    ("length", "refused"), [(limits.MAX_DRAWING_DEPTH - 1, False), (limits.MAX_DRAWING_DEPTH, True)]
)
def test_the_depth_of_forms_is_limited(length, refused):
    assert is_refused(graphs.chain_of_forms(graphs.as_form, length, repeats=1)) == refused


def test_a_short_chain_with_many_repeats_is_refused():
    assert is_refused(graphs.chain_of_forms(graphs.as_form, 3, repeats=100))


@pytest.mark.parametrize(
    ("instructions", "refused"),
    [
        ("{} Do", True),
        ("{}%a comment\nDo", True),
        ("/#52#30 Do", True),
        ("<5230> Do", True),
        ("", False),
        ("BT ({} Do) Tj ET", False),
        (r"BT (a (b) \) {} Do) Tj ET", False),
        ("% {} Do", False),
        ("BI /W 6 /H 1 /BPC 8 /CS /G ID {} Do EI", False),
        ("BI /W 6 /H 1 /IM true /CS [/I /G 1 <00 FF>] /DP << /K -1 >> ID {} Do EI", False),
        ("BI /W 1 /H 1 /BPC 8 /CS /G ID x EI BT (EI) Tj ({} Do) Tj ET", False),
        ("BI /W 6 /H 1 /BPC 8 /CS /G ID  EI (  EI {} Do", True),
        ("BI /W 6 /H 1 /BPC 8 /CS /G ID  EI %  EI {} Do", True),
        ("BI /W 6 /H 1 /F [/A85 /Fl] ID 9jqoEI\n{} Do ~>\nEI ", False),
        ("BI /W 4 /H 1 /BPC 8 /CS /G ID 9jqoEI\n{} Do ~>\nEI ", True),
        ("BI /W 6 /H 1 /F /A85 ID 9jqoEI\n9jqoEI\n~>\nEI {} Do", True),
        ("BI n ID {} Do EI", True),
        ("ID {} Do", True),
        ("(" * 40 + ")" * 39 + "%) {} Do", True),
        ("(" * 40 + ")" * 39 + " {} Do)", False),
        ("<( > {} Do", True),
        ("<52z30> Do", True),
    ],
)
def test_only_a_form_that_is_drawn_counts(instructions, refused):
    file = graphs.File()
    form = file.reserve()
    file.close(form, graphs.form_of(file, [(graphs.as_form, form)] * 2))
    file.content.add("XObject", form, instructions)
    assert is_refused(file.save()) == refused


@pytest.mark.parametrize("space", [b"\0", b"\x80", b"\xff"])
def test_tokens_end_where_they_do_in_pdfium(space):
    assert is_refused(graphs.loop_of_forms(graphs.as_form).replace(b" Do", space + b"Do"))


def test_reading_again_after_each_false_end_of_a_picture_counts(monkeypatch):
    monkeypatch.setattr(limits, "MAX_DRAWING_STEPS", 100_000)
    file = graphs.File()
    file.content.instructions += "BI ID x EI " + "% EI " * 5000
    assert is_refused(file.save())


def test_a_form_without_resources_draws_those_of_its_page():
    file = graphs.File()
    file.content.add("XObject", file.stream(graphs.FORM, "/R0 Do /R0 Do"), "{} Do")
    assert is_refused(file.save())


@pytest.mark.parametrize(("letters", "refused"), [(10, False), (10_000, True)])
def test_a_glyph_counts_for_each_character(letters, refused):
    file = graphs.File()
    graphs.as_glyph(file, file.content, file.stream(graphs.FORM, graphs.AREA * 100))
    file.content.instructions = file.content.instructions.replace("(a)", f"({'a' * letters})")
    assert is_refused(file.save()) == refused


@pytest.mark.parametrize(
    ("annotation", "refused"),
    [
        ("/Widget /Ff 16777216 /MaxLen 30", False),
        ("/Widget /Ff 16777216 /MaxLen 100000", True),
        ("/Widget /Parent << /Ff 16777216 /MaxLen 2000000000.0 >>", True),
        ("/Widget /Ff 4096 /MaxLen 2000000000", False),
        ("/Widget /Ff 16777216 /MaxLen (many)", False),
        ("/Squiggly /QuadPoints [50 630 550 630 50 590 550 590]", False),
        ("/Squiggly /QuadPoints [-200000000 630 50 630 -200000000 590 50 590]", True),
        ("/Squiggly /QuadPoints [100000000 630 100000050 630 100000000 590 100000050 590]", True),
        (f"/Squiggly /QuadPoints [{'0 630 100000 630 0 590 100000 590 ' * 100}]", True),
        ("/Squiggly /QuadPoints (none)", False),
        ("/Underline /QuadPoints [0 630 200000000 630 0 590 200000000 590]", False),
    ],
    ids=lambda value: str(value)[:60],
)
def test_the_strokes_that_pdfium_makes_for_an_annotation_count(annotation, refused):
    file = graphs.File()
    file.annotations.append(file.add(f"<< /Subtype {annotation} /Rect [50 590 200 630] >>"))
    assert is_refused(file.save()) == refused


@pytest.mark.parametrize(("step", "refused"), [(20, False), (0.01, True)])
def test_a_pattern_counts_for_each_tile(step, refused):
    file = graphs.File()
    pattern = file.stream(f"/PatternType 1 /BBox [0 0 10 10] /XStep {step} /YStep {step}", "0 0 5 5 re f")
    file.content.add("Pattern", pattern, "/Pattern cs {} scn " + graphs.AREA)
    assert is_refused(file.save()) == refused


@pytest.mark.parametrize(("uses", "refused"), [(2, False), (1000, True)])
def test_a_picture_counts_for_each_use(uses, refused):
    file = graphs.File()
    picture = file.stream("/Subtype /Image /Width 4000 /Height 4000", "")
    for _ in range(uses):
        graphs.as_form(file, file.content, picture)
    assert is_refused(file.save()) == refused


@pytest.mark.parametrize(
    ("filters", "encode", "listings"),
    [
        (["/FlateDecode"], zlib.compress, 3),
        (["/FlateDecode", "/FlateDecode"], lambda data: zlib.compress(zlib.compress(data)), 1),
        (["/ASCII85Decode", "/FlateDecode"], lambda data: a85encode(zlib.compress(data)) + b"~>", 1),
    ],
)
@pytest.mark.parametrize(("size", "refused"), [(LIMIT // 2, False), (2 * LIMIT, True)])
def test_the_content_of_a_page_is_measured_whole(filters, encode, listings, size, refused, monkeypatch):
    monkeypatch.setattr(limits, "MAX_STREAM_BYTES", LIMIT)
    pdf = Pdf.new()
    stream = pdf.make_stream(encode(b" " * (size // listings)), Filter=list(map(Name, filters)))
    pdf.add_blank_page().Contents = [stream] * listings
    assert (guard.Guard(pdf).check(1).problem in guard.REFUSALS) == refused


@pytest.mark.parametrize("holder", ["colour profile", "picture", "mask of a picture", "inline picture"])
@pytest.mark.parametrize(("size", "refused"), [(LIMIT // 2, False), (2 * LIMIT, True)])
def test_whatever_pdfium_inflates_whole_is_measured(holder, size, refused, monkeypatch):
    monkeypatch.setattr(limits, "MAX_STREAM_BYTES", LIMIT)
    monkeypatch.setattr(limits, "MAX_DRAWING_STEPS", 100_000)
    pdf = Pdf.new()
    data = zlib.compress(bytes(size))
    picture = pdf.make_stream(data, Subtype=Name.Image, Filter=[Name.FlateDecode, Name.DCTDecode])
    page = pdf.add_blank_page()
    page.Resources, content = {
        "colour profile": (
            Dictionary(ColorSpace={"/C": [Name.ICCBased, pdf.make_stream(data, Filter=Name.FlateDecode)]}),
            b"/C cs",
        ),
        "picture": (Dictionary(XObject={"/X": picture}), b"/X Do"),
        "mask of a picture": (
            Dictionary(XObject={"/X": pdf.make_stream(b"", Subtype=Name.Image, Mask=picture)}),
            b"/X Do",
        ),
        "inline picture": (Dictionary(), b"BI /W 1 /H 1 /F /Fl ID %s EI" % data),
    }[holder]
    page.Contents = pdf.make_stream(content)
    assert (guard.Guard(pdf).check(1).problem in guard.REFUSALS) == refused


def test_a_scan_may_be_larger_than_the_limit_on_streams(monkeypatch):
    monkeypatch.setattr(limits, "MAX_STREAM_BYTES", LIMIT)
    pdf = Pdf.new()
    scan = pdf.make_stream(zlib.compress(bytes(2 * LIMIT)), Subtype=Name.Image, Filter=Name.FlateDecode)
    page = pdf.add_blank_page()
    page.Resources, page.Contents = Dictionary(XObject={"/X": scan}), pdf.make_stream(b"/X Do")
    assert guard.Guard(pdf).check(1).problem is None


def pages_that_share_a_form(length: int, padding: int = 0) -> bytes:
    """Ten pages with the same chain of forms, in a file with some more bytes."""
    with Pdf.open(BytesIO(graphs.chain_of_forms(graphs.as_form, length))) as pdf:
        pdf.pages.extend([pdf.pages[0]] * 9)
        pdf.Root.Padding = pdf.make_stream(Random(0).randbytes(padding))
        pdf.save(saved := BytesIO())
    return saved.getvalue()


@pytest.mark.parametrize(("padding", "expected"), [(0, range(3, 8)), (100_000, [10])])
def test_the_steps_of_all_pages_are_limited_by_the_size_of_the_file(padding, expected, monkeypatch):
    monkeypatch.setattr(limits, "MAX_DRAWING_STEPS", 20_000)
    monkeypatch.setattr(limits, "MAX_STEPS_PER_BYTE", 1)
    data = pages_that_share_a_form(4, padding)
    pages = read(data, ocr=False).pages
    readable = sum(bool(page.runs) for page in pages)
    assert readable in expected
    assert all("than the size of the file allows" in page.problem for page in pages[readable:])
    with page_images(from_bytes("minutes.pdf", data), None, pages) as images:
        assert len(list(images)) == readable


def test_refused_pages_use_up_the_steps_of_a_file():
    with Pdf.open(BytesIO(pages_that_share_a_form(26))) as pdf:
        checks = list(guard.Guard(pdf).check_pages(range(1, 11)))
    assert ["size of the file" in check.problem for check in checks] == [False] * 2 + [True] * 8


def test_a_font_with_a_damaged_filter_does_not_lose_the_page():
    file = graphs.File()
    font = f"<< /Subtype /Type1 /ToUnicode {file.stream('/Filter /Flate#AFecode', 'x')} >>"
    file.content.add("Font", font, "BT {} 9 Tf (Pier) Tj ET")
    assert not is_refused(file.save())


def test_a_page_that_only_pdfium_finds_is_checked():
    document = PdfDocument(graphs.loop_of_forms(graphs.as_form))
    assert guard.Guard(None, document).check(1).problem in guard.REFUSALS
    document.close()


@pytest.fixture
def second_page_over_the_limit(monkeypatch) -> bytes:
    monkeypatch.setattr(limits, "MAX_DRAWING_STEPS", 10_000)
    first, second = (Pdf.open(BytesIO(graphs.chain_of_forms(graphs.as_form, length))) for length in (1, 8))
    first.pages.extend(second.pages)
    first.save(saved := BytesIO())
    return saved.getvalue()


def test_the_other_pages_are_read(second_page_over_the_limit):
    first, second = read(second_page_over_the_limit, ocr=False).pages
    assert (bool(first.runs), first.problem) == (True, None)
    assert not second.runs
    assert "steps to draw" in second.problem


def test_a_refused_page_is_not_drawn(second_page_over_the_limit):
    source = from_bytes("minutes.pdf", second_page_over_the_limit)
    with opened_with_covers(source, None, [1]) as document:
        assert len(document) == 2
    with pytest.raises(TooLargeError, match="PDF page 2"), opened_with_covers(source, None, [2]):
        pass


def test_a_refused_page_is_not_saved(second_page_over_the_limit, tmp_path):
    pack = agendaparse.parse(second_page_over_the_limit, ocr=False)
    with pytest.raises(TooLargeError, match="PDF page 2"):
        agendaparse.save_pdf(second_page_over_the_limit, pack.sections, tmp_path / "saved.pdf", pack=pack)


def test_the_review_page_shows_the_other_pages(second_page_over_the_limit):
    pages = read(second_page_over_the_limit, ocr=False).pages
    with page_images(from_bytes("minutes.pdf", second_page_over_the_limit), None, pages) as images:
        assert [number for number, _ in images] == [1]


@pytest.mark.filterwarnings("error")
def test_the_repaired_copy_gives_no_warning_about_a_field_outside_the_form():
    file = graphs.File()
    for _ in range(2):  # the form lists only the first
        graphs.as_field(file, file.content, graphs.form_of(file, []))
    labels = file.reserve()
    file.close(labels, file.add(f"<< /Kids [{labels}] >>"))
    file.catalogue["PageLabels"] = labels
    with Pdf.open(BytesIO(data := file.save())) as structure:
        shown, _ = repaired(from_bytes("minutes.pdf", data), structure, [])
    assert shown.content() != data
