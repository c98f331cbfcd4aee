"""Words stay if the finished page shows them, whichever object draws their letters."""

from io import BytesIO

import pikepdf
import pypdfium2
import pytest
from pikepdf import Name
from PIL import Image, ImageDraw, ImageOps

import agendaparse
from tests.readers.pdf.build import pdf_of, text
from tests.readers.pdf.covers import BOX, LINE, SENTENCE, WITHOUT_NAME, words_of
from tests.support.limits import known_limit

SCALE = 3
PATCH = "q 200 0 0 30 90 690 cm /P Do Q "
HALF_PATCH = f"q 90 690 75 30 re W n {PATCH} Q "


def picture_of(content: str) -> Image.Image:
    """The part of a page that `PATCH` covers."""
    return pypdfium2.PdfDocument(pdf_of(content))[0].render(SCALE, crop=(90, 690, 310, 80)).to_pil().convert("RGB")


def with_name_replaced(words: str) -> Image.Image:
    return picture_of(f"{LINE} q 1 g {BOX} f Q {text(words, 151)}")


OWN = picture_of(LINE)
REDRAWN = {
    "over it": (LINE + PATCH, OWN),
    "over half of it": (LINE + HALF_PATCH, OWN),
    "under it": (PATCH + LINE, OWN),
    "over a box": (f"{LINE} q 1 g 90 690 200 30 re f Q {PATCH}", OWN),
    "coarse": (LINE + PATCH, OWN.resize((266, 40), Image.Resampling.BOX)),
    "on a tint": (LINE + PATCH, ImageOps.colorize(OWN.convert("L"), "navy", "lightblue")),
    "light on dark": (LINE + PATCH, ImageOps.invert(OWN)),
    "a little aside": (LINE + PATCH, picture_of(text(SENTENCE, 100.7, 700.7))),
}


@pytest.mark.parametrize("case", REDRAWN)
def test_words_stay_with_a_picture_of_themselves(case):
    content, picture = REDRAWN[case]
    assert words_of(pdf_of(content, picture=picture)) == (SENTENCE, False)


STEM = "{0} 700 m {1} 700 l {1} 707.2 l {0} 707.2 l {0} 704 {0} 702 {0} 700 c "
OUTLINES = "".join(STEM.format(x, x + 1) for x in (100.9, 103.7, 106.5)) + "f "  # of "III"
BODY = text(SENTENCE, y=500)


@pytest.mark.parametrize("height", [2, 5])
@pytest.mark.parametrize(
    ("picture", "result"), [(OWN, (SENTENCE, False)), (with_name_replaced(""), (WITHOUT_NAME, True))]
)
def test_a_picture_in_bands_shows_what_a_whole_one_does(height, picture, result):
    with pikepdf.open(BytesIO(pdf_of(LINE))) as pdf:
        page = pdf.pages[0]
        for top in range(0, 30, height):
            band = picture.crop((0, SCALE * top, picture.width, SCALE * (top + height)))
            image = pdf.make_stream(band.tobytes(), Subtype=Name.Image, ColorSpace=Name.DeviceRGB, BitsPerComponent=8)
            image.Width, image.Height = band.size
            name = page.add_resource(image, Name.XObject)
            page.contents_add(f" q 200 0 0 {height} 90 {720 - top - height} cm {name} Do Q ".encode())
        pdf.save(file := BytesIO())
    assert words_of(file.getvalue()) == result


def test_words_stay_under_their_own_outlines():
    assert words_of(pdf_of(f"{text('III')} q 1 g 90 690 200 30 re f Q {OUTLINES}")) == ("III", False)


def test_hidden_words_on_a_pasted_picture_are_left_to_ocr():
    assert words_of(pdf_of(BODY + PATCH + text(SENTENCE, more="3 Tr"), picture=OWN)) == (SENTENCE, True)


def test_tiny_words_are_not_taken_for_those_of_a_picture():
    picture = picture_of(text("The tenant Rumbold has paid", more="/F1 2 Tf"))
    assert words_of(pdf_of(text("The tenant Quigley has paid", more="/F1 2 Tf") + PATCH, picture=picture)) == ("", True)


@pytest.mark.parametrize("others", ["Members heard about the allotments", "A new lease is to be signed in May", ""])
def test_a_picture_of_other_words_is_a_cover(others):
    assert words_of(pdf_of(LINE + PATCH, picture=picture_of(text(others)))) == ("", True)


def test_a_short_word_that_fits_a_picture_of_other_words_by_chance_is_left_out():
    picture = picture_of(text("The members heard about the allotments"))
    assert words_of(pdf_of(LINE + PATCH, picture=picture)) == ("", True)


@pytest.mark.parametrize(
    "instead",
    [
        "",
        "[name]",
        known_limit("Bradley", reason="A picture of a word of much the same shape passes for the word under it."),
    ],
)
def test_a_word_that_its_picture_lacks_is_left_out(instead):
    assert words_of(pdf_of(LINE + PATCH, picture=with_name_replaced(instead))) == (WITHOUT_NAME, True)


def test_the_rest_of_a_line_stays_if_most_of_its_picture_is_blacked_out():
    picture = OWN.copy()
    ImageDraw.Draw(picture).rectangle((SCALE * 59.5, 0, *picture.size), fill="black")
    assert words_of(pdf_of(LINE + PATCH, picture=picture)) == ("The tenant", True)


def test_a_box_on_the_picture_hides_its_word():
    assert words_of(pdf_of(f"{LINE} {PATCH} {BOX} f", picture=OWN)) == (WITHOUT_NAME, True)


def test_words_that_are_typed_again_on_a_picture_are_read_once():
    between = "".join(text(word, 100, 600 - 14 * row) for row, word in enumerate("abcdef"))
    words, _ = words_of(pdf_of(LINE + between + PATCH + LINE, picture=picture_of("")))
    assert words.count(SENTENCE) == 1


def on_arrow(lines: list[str], right: float, down: float, cover: str = "") -> bytes:
    """White lines on a blue shape, which covers their shadow."""
    shadow = "".join(text(line, 100 - right, 700 + down - 14 * row) for row, line in enumerate(lines))
    white = "".join(text(line, 100, 700 - 14 * row) for row, line in enumerate(lines))
    return pdf_of(f"0.5 g {shadow} 0 0 1 rg 90 620 m 300 620 l 330 670 l 300 720 l 90 720 l f 1 g {white} {cover}")


@pytest.mark.parametrize(("right", "down"), [(-2.7, 2.7), (2, -2), (0, 6)])
@pytest.mark.parametrize("count", [1, 5])
def test_words_stay_if_only_their_shadow_is_covered(right, down, count):
    lines = [SENTENCE, "Members heard a report", "The Clerk will write soon", "Notice is served", "Rent is due"][:count]
    assert sorted(words_of(on_arrow(lines, right, down))[0].split()) == sorted(" ".join(lines).split())


def test_a_word_is_left_out_if_it_is_covered_with_its_shadow():
    assert words_of(on_arrow([SENTENCE], -2.7, 2.7, f"0 g {BOX} f")) == (WITHOUT_NAME, True)


def test_a_cover_on_the_end_of_a_line_does_not_change_how_its_start_is_read():
    head = text("Harbour plan for the years to come, with its costs", y=770)
    body = "/P <</MCID 0>> BDC " + text("The quay wall is to be rebuilt in the summer months.", y=500) + " EMC "
    assert "Harbour plan" in agendaparse.parse(pdf_of(head + body), ocr=False).to_markdown()
    assert "Harbour plan" in agendaparse.parse(pdf_of(f"{head} {body} 159 760 300 30 re f"), ocr=False).to_markdown()


@pytest.mark.parametrize(
    ("typed", "pictured"),
    [
        ("/B 10 Tf", "/B 10 Tf"),
        known_limit(
            "/F1 2.5 Tf", "/F1 2.5 Tf", reason="Words under about 3 points are too small to compare, and are left out."
        ),
        known_limit("/F1 10 Tf", "/B 10 Tf", reason="Words are left out if their picture has another font."),
    ],
)
def test_words_stay_with_a_picture_of_themselves_in_any_type(typed, pictured):
    data = pdf_of(text(SENTENCE, more=typed) + PATCH, picture=picture_of(text(SENTENCE, more=pictured)))
    assert words_of(data) == (SENTENCE, False)
