"""The text of a scan is kept where its picture shows it, and not where that was painted or is a photograph."""

from io import BytesIO

import pikepdf
import pypdfium2
import pytest
from PIL import Image, ImageChops, ImageDraw, ImageFilter

from agendaparse.grammar.text_widths import length_of
from agendaparse.readers import read
from tests.readers.pdf.build import pdf_of, text
from tests.readers.pdf.covers import PAGE_PICTURE, words_of
from tests.support.limits import known_limit

LINES = [
    "The tenant Quigley has paid no rent",
    "Members heard about the allotments",
    "The Clerk will write to the owner",
    "Notice to quit will be served in May",
    "The meeting closed at nine",
]
WHOLE = " ".join(LINES)
WITHOUT_NAME = WHOLE.replace("Quigley ", "")
NAME = (149.5, 90, 186, 104)
SCALE = 2


def by_line(more: str = "") -> str:
    return "q " + "".join(text(line, y=700 - 14 * row, more=more) for row, line in enumerate(LINES)) + "Q "


def by_word(more: str = "") -> str:
    content = ""
    for row, line in enumerate(LINES):
        x = 100.0
        for word in line.split():
            content += text(f"{word} ", round(x, 2), 700 - 14 * row, more)
            x += 10 * length_of(f"{word} ", "Helvetica", False)
    return f"q {content}Q "


def scan_of(content: str) -> Image.Image:
    return pypdfium2.PdfDocument(pdf_of(content))[0].render(scale=SCALE).to_pil().convert("RGB")


def painted(colour: str, area: tuple[float, ...] = NAME) -> Image.Image:
    picture = SCAN.copy()
    ImageDraw.Draw(picture).rectangle([SCALE * edge for edge in area], fill=colour)
    return picture


SCAN = scan_of(by_line())
TEXTURE = Image.frombytes("L", (300, 400), bytes(n * n * 37 % 251 for n in range(300 * 400)))
PHOTOGRAPHS = {"fine": TEXTURE, "smooth": TEXTURE.resize((12, 16)).resize((600, 800), Image.Resampling.BICUBIC)}
PAGES = {
    "layer of lines": PAGE_PICTURE + by_line("3 Tr"),
    "layer of words": PAGE_PICTURE + by_word("3 Tr"),
    "layer drawn first": by_word("3 Tr") + PAGE_PICTURE,
    "ordinary text under the picture": by_line() + PAGE_PICTURE,
}


@pytest.mark.parametrize("page", PAGES)
@pytest.mark.parametrize("colour", ["black", "white", "grey"])
def test_words_that_were_painted_out_of_the_picture_are_left_out(page, colour):
    assert words_of(pdf_of(PAGES[page], picture=painted(colour))) == (WITHOUT_NAME, True)


@pytest.mark.parametrize("page", PAGES)
def test_a_whole_line_that_was_painted_out(page):
    picture = painted("white", (95, 90, 300, 104))
    assert words_of(pdf_of(PAGES[page], picture=picture)) == (" ".join(LINES[1:]), True)


SCREEN = Image.new("L", SCAN.size, 190).convert("1").convert("L")
POOR_SCANS = {
    "clean": SCAN,
    "faint": SCAN.point(lambda value: 170 + value // 3),
    "very faint": SCAN.point(lambda value: 228 + value // 10),
    "on a halftone screen": ImageChops.multiply(SCAN.convert("L"), SCREEN),
    "blurred": SCAN.filter(ImageFilter.GaussianBlur(1)),
    "on paper that became dots": SCAN.convert("L").point(lambda value: 0.92 * value).convert("1"),
    "shifted": ImageChops.offset(SCAN, 50, 12),
    "shifted, on dots": ImageChops.offset(SCAN, 50, 12).convert("L").point(lambda value: 0.92 * value).convert("1"),
    "skewed": SCAN.rotate(1, Image.Resampling.BICUBIC, fillcolor="white"),
}


@pytest.mark.parametrize("page", PAGES)
@pytest.mark.parametrize("picture", POOR_SCANS)
def test_the_text_of_a_poor_scan_stays(page, picture):
    assert words_of(pdf_of(PAGES[page], picture=POOR_SCANS[picture])) == (WHOLE, False)


def test_black_hides_words_even_if_the_layer_does_not_line_up():
    data = pdf_of(PAGE_PICTURE + by_line("3 Tr 106 Tz"), picture=painted("black", (149.5, 90, 192, 104)))
    assert words_of(data) == (WITHOUT_NAME, True)


def test_a_short_word_that_misses_its_print_stays():
    data = pdf_of(PAGES["layer of words"] + text("a", 400, 600, "3 Tr"), picture=SCAN)
    assert words_of(data) == (f"{WHOLE} a", False)


def test_a_short_word_that_misses_its_print_on_black_stays():
    data = pdf_of(PAGES["layer of words"] + text("1", 400, 600, "3 Tr"), picture=painted("black", (350, 180, 450, 220)))
    assert words_of(data) == (f"{WHOLE} 1", False)


def test_the_words_of_a_scan_that_were_cropped_off_are_left_out():
    assert words_of(pdf_of(PAGES["layer of words"] + text("Secret", y=-30, more="3 Tr"), picture=SCAN)) == (WHOLE, True)


@pytest.mark.parametrize("rotate", [90, 270])
@pytest.mark.parametrize("page", ["layer of lines", "ordinary text under the picture"])
def test_a_sideways_scan(page, rotate):
    (read_page,) = read(pdf_of(PAGES[page], picture=painted("white"), rotate=rotate), ocr=False).pages
    assert [run.text.strip() for run in read_page.invisible] == ["Quigley"]


def test_a_sideways_word_on_an_upright_scan_stays():
    def label(more):
        return f"q BT /F1 10 Tf {more} 0 1 -1 0 400 600 Tm (llllllll) Tj ET Q "

    data = pdf_of(PAGES["layer of words"] + label("3 Tr"), picture=scan_of(by_line() + label("")))
    assert read(data, ocr=False).pages[0].invisible == []


def test_a_typed_page_number_under_a_scan_that_does_not_line_up_is_left_out():
    data = pdf_of(text("7", y=30) + PAGES["ordinary text under the picture"], picture=POOR_SCANS["shifted"])
    assert words_of(data) == (WHOLE, True)


def test_a_word_that_is_a_little_below_its_print_stays():
    data = pdf_of(PAGES["layer of words"] + text("meeting", 120, 637.5, "3 Tr"), picture=SCAN)
    assert words_of(data) == (f"{WHOLE} meeting", False)


def test_a_row_whose_text_is_stretched_over_the_gap_between_its_cells_stays():
    cells = text("Chair of Council", 100, 600) + text("Ash", 250, 600)
    layer = text("Chair of Council Ash", 100, 600, "3 Tr 183 Tz")
    data = pdf_of(PAGES["layer of lines"] + layer, picture=scan_of(by_line() + cells))
    assert words_of(data) == (f"{WHOLE} Chair of Council Ash", False)


@pytest.mark.parametrize("photograph", PHOTOGRAPHS)
def test_typed_text_under_a_photograph_of_the_whole_page_is_left_out(photograph):
    assert words_of(pdf_of(by_line() + PAGE_PICTURE, picture=PHOTOGRAPHS[photograph])) == ("", True)


def with_second_picture(content: str, first: Image.Image, second: Image.Image) -> bytes:
    """A page that has the first picture as /P and the second as /Q."""
    with pikepdf.open(BytesIO(pdf_of(content, picture=first))) as pdf:
        other = pikepdf.open(BytesIO(pdf_of("", picture=second)))
        pdf.pages[0].Resources.XObject.Q = pdf.copy_foreign(other.pages[0].Resources.XObject.P)
        pdf.save(file := BytesIO())
    return file.getvalue()


@pytest.mark.parametrize("page", ["layer of words", "layer drawn first"])
@pytest.mark.parametrize(
    ("place", "expected"), [("600 0 0 800 0 0", ""), ("300 0 0 100 50 668", " ".join(LINES[3:]))], ids=["all", "part"]
)
def test_a_photograph_on_a_scan_is_a_cover(page, place, expected):
    data = with_second_picture(f"{PAGES[page]} q {place} cm /Q Do Q", SCAN, TEXTURE)
    assert words_of(data) == (expected, True)


@pytest.mark.parametrize("page", ["layer of words", "layer drawn first"])
def test_a_scan_that_has_its_paper_and_its_print_in_two_pictures_stays(page):
    paper = Image.new("RGB", (2, 2), "ivory")
    assert words_of(with_second_picture(f"{PAGES[page]} q 600 0 0 800 0 0 cm /Q Do Q", paper, SCAN)) == (WHOLE, False)


@pytest.mark.parametrize(
    "picture",
    [
        painted("white"),
        known_limit(Image.new("RGB", (2, 2), "white"), reason="A wholly blank picture keeps its layer."),
        known_limit(
            scan_of(by_line().replace("Quigley", "Ashdown")),
            reason="A scan is compared by its strokes, so other print passes for a word of its layer.",
        ),
        known_limit(
            ImageChops.offset(painted("white"), 50, 12),
            reason="A blank is not noticed if the layer does not line up with its scan.",
        ),
    ],
)
def test_a_layer_is_left_out_where_its_scan_lacks_the_words(picture):
    assert "Quigley" not in words_of(pdf_of(PAGES["layer of words"], picture=picture))[0]
