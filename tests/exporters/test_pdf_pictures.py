"""A saved PDF holds nothing that its pages hide."""

from io import BytesIO

import pikepdf
import pypdfium2
import pytest
from pikepdf import Dictionary, Name
from PIL import Image, ImageChops, ImageStat

from agendaparse import parse, save_pdf
from agendaparse.readers import read
from agendaparse.readers.pdf import covered_pages
from agendaparse.readers.source import open_source
from tests.cli.commands import run
from tests.readers.pdf.build import pdf_of, text, with_annotations
from tests.readers.pdf.covers import BOX, LAYER, LINE, NAME, PAGE_PICTURE, SCAN, SENTENCE, WITHOUT_NAME, field

pytestmark = pytest.mark.extended

TITLE = text("Report on the allotments", y=750)
SCREENSHOT = "q 300 0 0 400 50 250 cm /P Do Q "
BLACK_BOX = {"Subtype": Name.Square, "Rect": NAME, "IC": [0, 0, 0]}


@pytest.fixture
def save(tmp_path):
    """Save all of a file, and return the pages that became pictures and the new file."""

    def saved(data, **options):
        pack = parse(data, ocr=False, **options)
        result = save_pdf(data, pack.sections, tmp_path / "saved.pdf", pack=pack, **options)
        return result.picture_pages, result.path.read_bytes()

    return saved


def stored_words(data):
    """All the text that can be copied from a file, whether it is shown or not."""
    page = pypdfium2.PdfDocument(data)[0]
    with pikepdf.open(BytesIO(data)) as pdf:
        values = [str(one.get("/V", "")) for one in pdf.objects if isinstance(one, Dictionary)]
    return " ".join(" ".join([page.get_textpage().get_text_range(), *values]).split())


def picture_of(data):
    return pypdfium2.PdfDocument(data)[0].render().to_pil().convert("L")


def on_hidden_layer(content, **options):
    with pikepdf.open(BytesIO(pdf_of(f"{TITLE} /OC /Draft BDC {content} EMC", **options))) as pdf:
        layer = pdf.make_indirect(Dictionary(Type=Name.OCG, Name="Draft"))
        pdf.pages[0].Resources.Properties = Dictionary(Draft=layer)
        pdf.Root.OCProperties = Dictionary(OCGs=[layer], D=Dictionary(OFF=[layer]))
        pdf.save(file := BytesIO())
    return file.getvalue()


HIDING_THE_NAME = {
    "box": pdf_of(f"{LINE} {BOX} f"),
    "box on a scan": pdf_of(f"{PAGE_PICTURE} {LAYER} {BOX} f", picture=SCAN),
    "annotation": with_annotations(pdf_of(LINE), BLACK_BOX),
    "mark for redaction": with_annotations(pdf_of(LINE), {"Subtype": Name.Redact, "Rect": NAME}),
    "field as a cover": with_annotations(pdf_of(LINE), field("", None) | {"Rect": NAME, "MK": {"/BG": [0]}}),
    "cover on a field": with_annotations(pdf_of(""), field(SENTENCE, SENTENCE), BLACK_BOX),
    "white cover on a field": with_annotations(pdf_of(""), field(SENTENCE, SENTENCE), BLACK_BOX | {"IC": [1, 1, 1]}),
    "password": with_annotations(pdf_of(text(WITHOUT_NAME, y=600)), field("Quigley", "") | {"Ff": 1 << 13}),
    "invisible": pdf_of(text(WITHOUT_NAME, y=600) + text("Quigley", 150, more="3 Tr")),
    "off the page": pdf_of(text(WITHOUT_NAME, y=600) + text("Quigley", y=900)),
}


@pytest.mark.parametrize("case", HIDING_THE_NAME)
def test_hidden_words_are_in_neither_the_text_nor_the_picture(case, save):
    pictured, saved = save(HIDING_THE_NAME[case])
    assert (pictured, stored_words(saved)) == ((1,), WITHOUT_NAME)
    assert ImageStat.Stat(picture_of(saved).crop((152, 93, 183, 101))).stddev[0] < 2


@pytest.mark.parametrize("rotate", [0, 90, 180, 270])
def test_the_picture_looks_like_the_page_and_is_read_like_it(rotate, save):
    original = pdf_of(f"{TITLE} {LINE} {BOX} f", rotate=rotate)
    _, saved = save(original)
    difference = ImageChops.difference(picture_of(original), picture_of(saved))
    assert ImageStat.Stat(difference).mean[0] < 0.15
    (page,) = read(saved, ocr=False).pages
    assert " ".join(run.text.strip() for run in page.runs) == f"Report on the allotments {WITHOUT_NAME}"
    assert page.runs[0].box == pytest.approx(read(original).pages[0].runs[0].box, abs=1)


HIDING_A_PICTURE = {
    "mark for redaction": with_annotations(
        pdf_of(f"{TITLE} q 40 0 0 14 149 696 cm /P Do Q", picture=SCAN), {"Subtype": Name.Redact, "Rect": NAME}
    ),
    "hidden layer": on_hidden_layer(SCREENSHOT, picture=SCAN),
}


@pytest.mark.parametrize("case", HIDING_A_PICTURE)
def test_a_picture_that_is_withheld_is_not_copied(case, save):
    pictured, saved = save(HIDING_A_PICTURE[case])
    with pikepdf.open(BytesIO(saved)) as pdf:
        sizes = [(one.Width, one.Height) for one in pdf.objects if isinstance(one, pikepdf.Stream) and "/Width" in one]
    assert (pictured, len(sizes)) == ((1,), 1)
    assert SCAN.size not in sizes


@pytest.mark.parametrize("letters", ["ŷŵ", "é£’", "".join(map(chr, range(0x410, 0x450))) + "ŷŵ≤"])
def test_a_picture_keeps_the_letters_of_any_alphabet(letters, save):
    codes = range(0xB0, 0xB0 + len(letters))
    words = text("T" + "".join(f"\\{code:o}" for code in codes), 20, 600, "/B 8 Tf")
    with pikepdf.open(BytesIO(pdf_of(f"{LINE} {words} {BOX} f"))) as pdf:
        meanings = " ".join(f"<{code:x}> <{ord(letter):04x}>" for code, letter in zip(codes, letters, strict=True))
        font = pdf.pages[0].Resources.Font.B
        font.Encoding = Name.WinAnsiEncoding
        font.ToUnicode = pdf.make_stream(f"begincmap {len(letters)} beginbfchar {meanings} endbfchar endcmap".encode())
        pdf.save(file := BytesIO())
    pictured, saved = save(file.getvalue())
    assert (pictured, stored_words(saved)) == ((1,), f"{WITHOUT_NAME} T{letters}")


@pytest.mark.parametrize(("shown", "pictured"), [("\\24324,663", ()), ("\\24324,000", (1,))])
def test_a_field_that_formats_its_number_hides_nothing(shown, pictured, save):
    assert save(with_annotations(pdf_of(TITLE), field("24663", shown)))[0] == pictured


OVER_THE_FOOT = " q 600 0 0 100 0 0 cm /P Do Q "


@pytest.mark.parametrize(
    ("content", "pictured"),
    [
        pytest.param(text("27", y=40) + OVER_THE_FOOT, (), id="page number under a photograph"),
        pytest.param(text("1", y=40) + OVER_THE_FOOT + text("Adopted in May", 300, 40), (), id="its own number"),
        pytest.param(text("Jo", y=40) + OVER_THE_FOOT, (1,), id="short word"),
        pytest.param(text("allotments", y=40) + OVER_THE_FOOT, (1,), id="covered word that is shown elsewhere"),
        pytest.param(text("-", y=900) + text("' ", y=400, more="3 Tr"), (), id="signs in empty cells"),
        pytest.param(text("14", y=40) + OVER_THE_FOOT + text("Mill Lane", 120, 40), (1,), id="number in a line"),
        pytest.param(text("4821", y=40) + OVER_THE_FOOT, (1,), id="long number"),
        pytest.param(text("14", y=400) + SCREENSHOT, (1,), id="number in the body"),
        pytest.param(text("14", y=400) + " q 600 0 0 100 0 350 cm /P Do Q ", (1,), id="number under a wide picture"),
        pytest.param(text("87", y=40) + " q 0 g 90 35 60 18 re f Q ", (1,), id="number under a bar"),
        pytest.param(text("87", y=40) + " q 60 0 0 18 90 35 cm /P Do Q ", (1,), id="number under a patch"),
        pytest.param(text("87", y=40, more="3 Tr") + " q 600 0 0 100 0 350 cm /P Do Q ", (1,), id="picture elsewhere"),
        pytest.param(text("4", y=40) + text("7", 300, 70) + OVER_THE_FOOT, (1,), id="two numbers"),
    ],
)
def test_a_page_is_kept_if_what_it_hides_is_no_word(content, pictured, save):
    assert save(pdf_of(TITLE + content, picture=Image.new("RGB", (20, 20), "navy")))[0] == pictured


def test_a_change_of_font_neither_splits_nor_joins_the_words_of_a_picture(save):
    words = "BT 100 600 Td /F1 10 Tf (Un) Tj /B 10 Tf (paid ) Tj /F1 10 Tf (rent) Tj ET "
    assert stored_words(save(pdf_of(f"{LINE} {words} {BOX} f"))[1]) == f"{WITHOUT_NAME} Unpaid rent"


def test_a_note_on_a_hidden_layer_is_not_copied(save):
    note = {"Subtype": Name.Text, "Rect": NAME, "Contents": "Quigley"}
    with pikepdf.open(BytesIO(with_annotations(on_hidden_layer(""), note))) as pdf:
        pdf.pages[0].Annots[0].OC = pdf.pages[0].Resources.Properties.Draft
        del pdf.pages[0].Resources.Properties
        pdf.save(file := BytesIO())
    pictured, saved = save(file.getvalue())
    assert pictured == (1,)
    assert b"Quigley" not in saved


@pytest.mark.parametrize(("kind", "loaded"), [("/Link", []), ("/Square", [1])])
def test_a_page_is_loaded_for_its_covers_only_if_it_has_more_than_links(kind, loaded, monkeypatch):
    numbers = []
    monkeypatch.setattr(covered_pages, "_draw_covers", lambda document, structure, number: numbers.append(number))
    data = with_annotations(pdf_of(LINE), {"Subtype": Name(kind), "Rect": NAME})
    with covered_pages.opened_with_covers(open_source(data), None, [1]):
        assert numbers == loaded


def test_a_hidden_layer_stays_hidden(save):
    _, saved = save(on_hidden_layer(LINE))
    assert stored_words(saved) == "Report on the allotments"


WHITE = Image.new("RGB", (2, 2), "white")
PROSE = "".join(text(SENTENCE, y=600 - 14 * row) for row in range(6))
LINK = {"Subtype": Name.Link, "Rect": NAME, "A": Dictionary(S=Name.URI, URI="https://example.org")}
HIDING_NOTHING = {
    "typed": pdf_of(LINE),
    "hidden copy of a stamp": pdf_of(LINE + text("Page 7", y=30) + text("Page 7", y=60, more="3 Tr")),
    "filled field": with_annotations(pdf_of(TITLE), field(SENTENCE, SENTENCE)),
    "cropped crest": pdf_of(f"{LINE} q 400 730 60 60 re W n 90 0 0 90 385 715 cm /P Do Q", picture=SCAN),
    "strips": pdf_of(f"{TITLE} q 300 0 0 51 50 300 cm /P Do Q q 300 0 0 51 50 250 cm /P Do Q", picture=SCAN),
    "scan": pdf_of(PAGE_PICTURE + LAYER, picture=SCAN),
    "framed screenshot": pdf_of(
        f"{TITLE} q 0.9 g 50 250 300 400 re f Q {SCREENSHOT} 50 250 300 400 re S", picture=SCAN
    ),
    "screenshot and a link": with_annotations(pdf_of(LINE + SCREENSHOT, picture=SCAN), LINK),
    "letterhead": pdf_of(f"{PAGE_PICTURE} q 0.9 g {BOX} f Q {PROSE}", picture=WHITE),
    "watermark": pdf_of(f"q 60 0 0 90 140 650 cm /P Do Q q 0.9 g {BOX} f Q {LINE}", picture=WHITE),
    "icon on a shaded cell": pdf_of(f"{LINE} q 20 0 0 20 300 600 cm /P Do Q 305 605 8 8 re f", picture=WHITE),
}


@pytest.mark.parametrize("case", HIDING_NOTHING)
def test_other_pages_are_copied(case, save):
    pictured, saved = save(HIDING_NOTHING[case])
    assert (pictured, picture_of(saved)) == ((), picture_of(HIDING_NOTHING[case]))


@pytest.mark.parametrize("flag", [2, 32])
def test_a_hidden_field_is_not_copied(flag, save):
    pictured, saved = save(with_annotations(pdf_of(TITLE), field("Quigley", None) | {"F": flag}))
    assert (pictured, stored_words(saved)) == ((), "Report on the allotments")


def test_a_hidden_name_in_the_body_is_a_secret_even_if_it_is_printed_elsewhere(save):
    _, saved = save(pdf_of(LINE + text("Evicted:", y=400) + text("Quigley", 150, 400, "3 Tr")))
    assert stored_words(saved) == f"{SENTENCE} Evicted:"


def test_a_page_that_was_not_read_to_its_end_is_a_picture(save, monkeypatch):
    monkeypatch.setattr("agendaparse.limits.MAX_PAGE_OBJECTS", 1)
    assert stored_words(save(pdf_of(f"{TITLE} {LINE} {BOX} f"))[1]) == "Report on the allotments"


def test_a_picture_keeps_the_links_of_visible_words(save):
    links = [LINK, LINK | {"Rect": [100, 746, 200, 760]}]
    with pikepdf.open(BytesIO(save(with_annotations(pdf_of(f"{TITLE} {LINE} {BOX} f"), *links))[1])) as pdf:
        assert [(list(one.Rect), one.A.URI) for one in pdf.pages[0].Annots] == [(links[1]["Rect"], LINK["A"].URI)]


def test_a_very_long_page(save):
    with pikepdf.open(BytesIO(HIDING_THE_NAME["box"])) as pdf:
        pdf.pages[0].MediaBox = [90, 0, 290, 40_000]
        pdf.save(long := BytesIO())
    assert save(long.getvalue())[0] == (1,)


def test_an_encrypted_file(save):
    with pikepdf.open(BytesIO(HIDING_THE_NAME["box"])) as pdf:
        pdf.save(locked := BytesIO(), encryption=pikepdf.Encryption(user="oar", owner="clerk"))
    assert stored_words(save(locked.getvalue(), password="oar")[1]) == WITHOUT_NAME


def test_the_command_names_the_page(tmp_path):
    (tmp_path / "pack.pdf").write_bytes(HIDING_THE_NAME["box"])
    assert "saved as a picture" in run("sections", tmp_path / "pack.pdf", "--split", tmp_path / "papers").output
