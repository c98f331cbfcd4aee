"""One test of visibility for every kind of cover, on typed text, a scan's text and a form field."""

from io import BytesIO

import pikepdf
import pytest
from pikepdf import Dictionary, Name
from PIL import Image

import agendaparse
from agendaparse.readers import read
from agendaparse.readers.pdf.suspects import MAX_SCRIBBLES, Paint, find_suspects
from tests.readers.pdf.build import page_of, pdf_of, segments_of, text, with_annotations
from tests.readers.pdf.covers import BOX, LAYER, LINE, NAME, PAGE_PICTURE, SCAN, SENTENCE, WITHOUT_NAME, field, words_of
from tests.support.limits import known_limit

ROUNDED = "149.5 696 m 186 696 l 186.5 700 186.5 706 186 710 c 149.5 710 l f "
PHOTO = Image.effect_noise((40, 40), 80)
PATCH = f"q 36.5 0 0 14 149.5 696 cm BI /W 32 /H 1 /BPC 8 /CS /G /F /AHx ID {'00FF' * 16}> EI Q "


def zigzag(pen: float, step: float) -> str:
    """A line that goes up and down across the name."""
    turns = (f"{149 + turn * step:.1f} {709 if turn % 2 else 698} l" for turn in range(1, int(38 / step) + 1))
    return f"{pen} w 1 j 149 698 m {' '.join(turns)} S "


COVERS = {
    "grey box": f"0.6 g {BOX} f",
    "white rounded box": f"1 g {ROUNDED}",
    "red marker": "1 0 0 RG 13 w 149.5 703 m 160 704 175 702 186 703 c S",
    "scaled pen": "10 0 0 10 0 0 cm 1 G 1.3 w 14.95 70.3 m 18.6 70.3 l S",
    "blue bar that leaves the tips of letters": "0 0 1 rg 149.5 699.5 36.5 6.5 re f",
    "marker with a slight slant": "14 w 149.5 703 m 186 703.4 l S",
    "scribble": zigzag(1, 1.2),
    "scribble of a few long strokes": "2.4 w 149 698.5 m 186 700 l 149 702 l 186 704 l 149 706 l 186 708 l S",
    "scribble with a thick red pen": "1 0 0 RG " + zigzag(2.8, 3),
}
NO_COVERS = {
    "nothing": "",
    "translucent box": f"/Half gs 1 0 0 rg {BOX} f",
    "highlight": f"/Multiply gs 1 1 0 rg {BOX} f",
    "frame": f"{BOX} S",
    "thick frame": "4 w 90 690 200 28 re S",
    "ring": "3 w 90 703 m 90 740 290 740 290 703 c 290 666 90 666 90 703 c S",
    "signature": zigzag(1, 5),
    "opaque stroke of a watermark": "0.8 G 8 w 150 650 m 185 750 l S",
}
PAGES = {
    "typed": lambda cover: pdf_of(LINE + cover),
    "scan": lambda cover: pdf_of(PAGE_PICTURE + LAYER + cover, picture=SCAN),
    "scan with the layer drawn last": lambda cover: pdf_of(f"{PAGE_PICTURE} q {cover} Q {LAYER}", picture=SCAN),
    "scan over ordinary text": lambda cover: pdf_of(LINE + PAGE_PICTURE + cover, picture=SCAN),
}


@pytest.mark.parametrize("page", PAGES)
@pytest.mark.parametrize("cover", COVERS)
def test_covered_words_are_left_out(cover, page):
    assert words_of(PAGES[page](COVERS[cover])) == (WITHOUT_NAME, True)


@pytest.mark.parametrize(("again", "words"), [(LINE, (SENTENCE, False)), (LAYER, (WITHOUT_NAME, True))])
def test_words_stay_if_they_are_drawn_again_on_their_outline(again, words):
    assert words_of(pdf_of(f"{LINE} q 1 g {ROUNDED} Q {again}")) == words


@pytest.mark.parametrize("page", PAGES)
@pytest.mark.parametrize("cover", NO_COVERS)
def test_words_that_can_be_read_stay(cover, page):
    assert words_of(PAGES[page](NO_COVERS[cover])) == (SENTENCE, False)


@pytest.mark.parametrize(
    ("content", "picture", "expected"),
    [
        (LINE + "q 36.5 0 0 120 149.5 650 cm /P Do Q", PHOTO, WITHOUT_NAME),
        (PAGE_PICTURE + LAYER + PATCH, SCAN, WITHOUT_NAME),
        (LAYER + PAGE_PICTURE + PATCH, SCAN, SENTENCE),  # a scanner may store its text as patches
        (LINE + PAGE_PICTURE, Image.new("RGB", (2, 2), "white"), ""),
        (PAGE_PICTURE + "1 g " + LINE, Image.new("RGB", (2, 2), "white"), ""),
        (PAGE_PICTURE + "1 g " + LINE, Image.new("RGB", (2, 2), "navy"), SENTENCE),
        (PAGE_PICTURE + "/Clear gs " + LINE, SCAN, SENTENCE),  # text with effects
        (text(SENTENCE, more="7 Tr") + PAGE_PICTURE, Image.new("RGB", (2, 2), "navy"), SENTENCE),  # filled with it
        (text(SENTENCE, more="7 Tr"), None, ""),  # letters that only clip, and that nothing fills
        (LINE + "/Half gs q 300 0 0 200 50 600 cm /P Do Q", PHOTO, SENTENCE),
        (f"q 1 g {ROUNDED} Q " + LINE, None, SENTENCE),
        (f"q {ROUNDED} Q " + LINE, None, WITHOUT_NAME),
        ("1 0 0 rg 90 690 200 30 re f " + text("Quigley"), None, ""),
        (LINE + text("Moorings", y=600, more="3 Tr"), None, SENTENCE),
    ],
)
def test_pictures_and_backgrounds(content, picture, expected):
    is_reported = expected != SENTENCE or "Moorings" in content
    assert words_of(pdf_of(content, picture=picture)) == (expected, is_reported)


@pytest.mark.parametrize(("step", "expected"), [(1.2, WITHOUT_NAME), (5, SENTENCE)])
def test_a_scribble_that_is_an_annotation(step, expected):
    points = [number for turn in range(int(38 / step) + 1) for number in (149 + turn * step, 698 + 11 * (turn % 2))]
    ink = {"Subtype": Name.Ink, "Rect": NAME, "C": [0, 0, 0], "InkList": [points]}
    assert words_of(with_annotations(pdf_of(LINE), ink)) == (expected, expected != SENTENCE)


@pytest.mark.parametrize(("height", "expected"), [(14, (WITHOUT_NAME, True)), (200, (SENTENCE, False))])
def test_a_dark_picture_under_dark_words_is_a_bar_unless_it_is_tall(height, expected):
    content = f"q 36.5 0 0 {height} 149.5 696 cm /P Do Q {LINE}"
    assert words_of(pdf_of(content, picture=Image.new("RGB", (2, 2), "black"))) == expected


def test_white_words_are_read_only_as_far_as_their_background_goes():
    assert words_of(pdf_of(f"0 0 1 rg 90 690 59 30 re f 1 g {LINE}")) == ("The tenant", True)


@pytest.mark.parametrize("rotate", [0, 90])
def test_covered_punctuation_goes_with_its_word(rotate):
    content = text("The tenant (Quigley) has paid no rent") + "149 694 43.5 17 re f"
    assert words_of(pdf_of(content, rotate=rotate)) == (WITHOUT_NAME, True)


@pytest.mark.parametrize(("x", "expected"), [(98, WITHOUT_NAME), (108, f"{WITHOUT_NAME} ***")])
def test_a_line_without_letters_is_left_out_only_if_all_of_it_is_covered(x, expected):
    assert words_of(pdf_of(f"{LINE} {BOX} f {text('***', y=600)} {x} 595 30 16 re f")) == (expected, True)


def test_a_covered_word_of_one_letter_is_left_out():
    assert words_of(pdf_of(text("Flat I is let") + "118.5 696 5.5 14 re f")) == ("Flat is let", True)


@pytest.mark.parametrize("rotate", [0, 90])
def test_a_cover_is_found_after_the_fills_of_a_large_table(rotate, monkeypatch):
    monkeypatch.setattr("agendaparse.readers.pdf.suspects.MAX_COMPARISONS", 100)
    rows = "".join(f"0.9 g 90 {y - 4} 200 14 re f 0 g {text('Paid', y=y)}" for y in range(200, 600, 20))
    assert "Quigley" not in words_of(pdf_of(f"{rows} {LINE} {BOX} f", rotate=rotate))[0]


def test_the_lines_of_a_map_are_no_scribbles():
    contours = f"q 1 0 0 1 0 -300 cm {zigzag(1, 5) * MAX_SCRIBBLES} Q "
    assert words_of(pdf_of(LINE + contours + zigzag(1, 1.2))) == (SENTENCE, False)


def test_a_line_under_white_words_is_not_their_background():
    assert words_of(pdf_of(f"{zigzag(1, 5)} /Clear gs {text('Quigley', 150)}")) == ("", True)


def test_short_white_words_under_a_clear_picture_of_the_page_are_left_out():
    content = LINE + f"q 1 g {text('Li', y=600)} Q /Clear gs {PAGE_PICTURE}"
    assert words_of(pdf_of(content, picture=PHOTO)) == (SENTENCE, True)


def test_text_on_a_cover_does_not_pass_for_the_text_under_it():
    content = LINE + "q 1 g 90 696 200 14 re f Q " + text("Withdrawn by the Clerk today") + NO_COVERS["ring"]
    assert words_of(pdf_of(content)) == ("Withdrawn by the Clerk today", True)


def test_shorter_words_that_are_typed_on_a_cover_leave_the_line_whole():
    content = LINE + f"q 1 g {BOX} f Q " + text("Li", 150, 700.6)
    assert segments_of(content) == ["The tenant Li has paid no rent"]


def with_blocks(content: str) -> bytes:
    """A page on which "n" in the font /B is a black square."""
    pdf = pikepdf.open(BytesIO(pdf_of(content)))
    pdf.pages[0].Resources.Font.B.BaseFont = Name.ZapfDingbats
    pdf.save(file := BytesIO())
    return file.getvalue()


@pytest.mark.parametrize(("x", "is_covered"), [(148.5, True), (60, False)])
def test_typed_blocks_hide_only_the_words_under_them(x, is_covered):
    words, is_reported = words_of(with_blocks(LINE + text("n", x, 698.5, "/B 14 Tf 380 Tz")))
    assert ("Quigley" not in words, is_reported) == (is_covered, is_covered)
    assert "tenant" in words
    assert "paid" in words


@pytest.mark.parametrize(("blocks", "is_seen"), [("n" + " " * 20 + "n", False), ("n" * 9, True)])
def test_white_words_are_seen_on_typed_blocks_but_not_between_them(blocks, is_seen):
    words, _ = words_of(with_blocks(text(blocks, more="/B 14 Tf") + "1 g " + text("Quigley", 125)))
    assert ("Quigley" in words) == is_seen


def test_a_block_that_is_not_painted_is_neither_a_cover_nor_a_background():
    block = f"q {text('n', 95, 690, '/B 40 Tf 300 Tz 3 Tr')} Q "
    assert SENTENCE in words_of(with_blocks(LAYER + block))[0]
    assert "Quigley" not in words_of(with_blocks(f"{block} {text(WITHOUT_NAME, y=600)} 1 g {text('Quigley')}"))[0]


def test_white_letters_with_a_dark_outline_show_their_transparent_copy_on_a_blank_page():
    letters = " ".join(f"{x} 700 m {x + 3} 709 l {x + 6} 700 l {x + 3} 703 l h" for x in range(100, 140, 7))
    assert words_of(pdf_of(f"q 1 g 0 G 0.6 w {letters} B Q /Clear gs {text('Budget')}")) == ("Budget", False)


def test_text_on_top_of_a_map_is_judged_by_its_own_pixels():
    page = page_of(PAGE_PICTURE + LINE, picture=SCAN)
    (suspect,) = find_suspects(page.runs, [1], [Paint("drawing", page.runs[0].box, 0, handle=1)], page)
    assert not suspect.stand_ins


@pytest.mark.parametrize(
    ("content", "expected"),
    [
        pytest.param(f"q 1 g {BOX} f Q {LINE}", [], id="white on a blank page"),
        pytest.param(f"q 0 g {BOX} f 1 g {BOX} f Q {LINE}", [0, 0xFFFFFF], id="white on black"),
        pytest.param(f"{LINE} 1 g {BOX} f", [0xFFFFFF], id="white on text"),
    ],
)
def test_text_is_compared_only_with_paint_that_changes_the_page(content, expected, monkeypatch):
    colours = []
    monkeypatch.setattr(
        "agendaparse.readers.pdf.scanner.find_suspects",
        lambda runs, before, paints, *_: colours.extend(paint.colour for paint in paints) or [],
    )
    page_of(content)
    assert colours == expected


def test_a_layer_that_misses_the_words_of_its_scan_is_kept():
    layer = text(SENTENCE, more="3 Tr 130 Tz")
    assert words_of(pdf_of(PAGE_PICTURE + layer + NO_COVERS["highlight"], picture=SCAN)) == (SENTENCE, False)


def test_a_word_typed_on_a_scan_does_not_cost_its_text():
    data = pdf_of(PAGE_PICTURE + LAYER + text("Approved", 300, 400), picture=SCAN)
    assert words_of(data) == (f"{SENTENCE} Approved", False)


@pytest.mark.parametrize("page", ["typed", "scan"])
@pytest.mark.parametrize("corners", [{}, {"QuadPoints": [149.5, 710, 186, 710, 149.5, 696, 186, 696]}])
def test_words_marked_for_redaction(page, corners):
    mark = {"Subtype": Name.Redact, "Rect": [90, 690, 300, 720] if corners else NAME, **corners}
    assert words_of(with_annotations(PAGES[page](""), mark)) == (WITHOUT_NAME, True)


STROKE = {"Subtype": Name.Line, "L": [149.5, 703, 186, 703]}
POLYGON = {"Subtype": Name.Polygon, "Vertices": [149.5, 696, 186, 696, 186, 710, 149.5, 710]}


@pytest.mark.parametrize(
    ("mark", "expected"),
    [
        ({"Subtype": Name.Redact, "F": 32}, WITHOUT_NAME),
        (STROKE | {"BS": {"/W": 13}}, WITHOUT_NAME),
        (POLYGON | {"IC": [0, 0, 0]}, WITHOUT_NAME),
        (STROKE, SENTENCE),
        (POLYGON, SENTENCE),
        (POLYGON | {"IC": [1, 1, 0], "CA": 0.3}, SENTENCE),
        (POLYGON | {"IC": [0, 0, 0], "F": 32}, SENTENCE),
        (POLYGON | {"IC": [0, 0, 0], "AP": "0 0 36 14 re S"}, SENTENCE),
        (POLYGON | {"IC": [0, 0, 0], "Vertices": "damaged"}, SENTENCE),
    ],
)
def test_marks_that_pdfium_does_not_draw(mark, expected):
    data = with_annotations(pdf_of(LINE), {"Rect": NAME, "C": [0, 0, 0], **mark})
    assert words_of(data) == (expected, expected != SENTENCE)


def test_inserted_words_go_with_the_covered_words_around_them():
    caret = {"Subtype": Name.Caret, "Rect": [165, 696, 171, 703], "Contents": "Maud"}
    assert words_of(with_annotations(pdf_of(f"{LINE} {BOX} f"), caret)) == (WITHOUT_NAME, True)


def test_the_tip_of_a_sign_goes_with_its_covered_number():
    assert words_of(pdf_of(text("9%") + "1 0 0 rg 95 696 18 14 re f 1 g " + text("8%", 97))) == ("8%", True)


def test_a_mark_on_a_scan_without_text_is_reported():
    data = with_annotations(pdf_of(PAGE_PICTURE, picture=SCAN), {"Subtype": Name.Redact, "Rect": NAME})
    assert words_of(data) == ("", True)


@pytest.mark.parametrize(
    ("cover", "expected"),
    [
        ({"Subtype": Name.Square, "IC": [1, 1, 1], "C": [1, 1, 1]}, WITHOUT_NAME),
        ({"Subtype": Name.Redact}, WITHOUT_NAME),
        ({"Subtype": Name.Square, "IC": [1, 1, 0], "C": [1, 1, 0], "CA": 0.3}, SENTENCE),
    ],
)
def test_a_cover_on_a_form_field(cover, expected):
    data = with_annotations(pdf_of(""), field(SENTENCE, SENTENCE), {"Rect": NAME, **cover})
    assert words_of(data) == (expected, expected != SENTENCE)


@pytest.mark.parametrize("cover", [{"Subtype": Name.Redact}, {"Subtype": Name.Square, "IC": [0, 0, 0]}])
def test_a_cover_on_a_form_field_without_an_appearance(cover):
    data = with_annotations(pdf_of(""), field(SENTENCE, None), {"Rect": [90, 690, 310, 720], **cover})
    assert words_of(data) == ("", True)


@pytest.mark.parametrize(
    ("value", "shown", "expected"),
    [("2", "refused", "refused"), ("0.045", "4.5%", "4.5%"), (SENTENCE, "The tenant Quigley", SENTENCE)],
)
def test_a_field_is_read_as_it_is_shown(value, shown, expected):
    assert words_of(with_annotations(pdf_of(""), field(value, shown))) == (expected, False)


@pytest.mark.parametrize(
    ("value", "look", "expected"),
    [
        ("", {"AP": "0 0 37 14 re f"}, WITHOUT_NAME),
        ("", {"MK": {"/BG": [0]}}, WITHOUT_NAME),
        ("Ash", {"MK": {"/BG": [1, 1, 1]}}, f"{WITHOUT_NAME} Ash"),
        ("", {"MK": {"/BC": [0]}}, SENTENCE),
        ("", {"MK": {"/BG": [0]}, "F": 2}, SENTENCE),
    ],
)
def test_a_form_field_as_a_cover(value, look, expected):
    data = with_annotations(pdf_of(LINE), field(value, None) | {"Rect": NAME} | look)
    assert words_of(data) == (expected, expected != SENTENCE)


@pytest.mark.parametrize("look", [{"Ff": 1 << 13}, {"Rect": [98, 900, 300, 914]}, {"Rect": [0, 0, 0, 0]}])
def test_a_field_that_never_shows_its_value(look):
    assert words_of(with_annotations(pdf_of(LINE), field("Secret", None) | look))[0] == SENTENCE


@pytest.mark.parametrize(("size", "is_seen"), [(0.5, False), (3, True)])
def test_type_that_is_too_small_to_read(size, is_seen):
    words, is_reported = words_of(pdf_of(LINE + text("Moorings", y=600, more=f"/F1 {size} Tf")))
    assert ("Moorings" in words, is_reported) == (is_seen, not is_seen)


def test_a_type_3_font_with_a_tiny_nominal_size_is_read():
    with pikepdf.open(BytesIO(pdf_of(LINE + text("aaaa", y=600, more="/B 0.1 Tf")))) as pdf:
        glyph = pdf.make_stream(b"60 0 0 0 50 70 d1 0 0 50 70 re f")
        pdf.pages[0].Resources.Font.B = Dictionary(
            Type=Name.Font, Subtype=Name.Type3, FontBBox=[0, 0, 50, 70], FontMatrix=[1, 0, 0, 1, 0, 0], FirstChar=97,
            LastChar=97, Widths=[60], CharProcs=Dictionary(a=glyph), Encoding=Dictionary(Differences=[97, Name.a]),
        )  # fmt: skip
        pdf.save(file := BytesIO())
    assert words_of(file.getvalue()) == (f"{SENTENCE} aaaa", False)


def test_a_list_gives_only_the_option_that_is_chosen():
    options = {"FT": Name.Ch, "Opt": [["1", "agreed"], ["2", "refused"]]}
    assert words_of(with_annotations(pdf_of(""), field("2", "agreed refused") | options)) == ("refused", False)


@pytest.mark.parametrize(("cover", "is_secret"), [(f"{BOX} f", True), ("", False)])
def test_links_bookmarks_and_titles_go_with_their_words(cover, is_secret):
    link = {"Subtype": Name.Link, "Rect": NAME, "A": Dictionary(S=Name.URI, URI="https://example.org/quigley")}
    with pikepdf.open(BytesIO(with_annotations(pdf_of(LINE + cover), link))) as pdf:
        pdf.docinfo["/Title"] = "Rent of QUIGLEY"
        with pdf.open_outline() as outline:
            outline.root.append(pikepdf.OutlineItem("5 Tenant Quigley", 0))
        pdf.save(out := BytesIO())
    document = read(out.getvalue())
    found = document.properties["Title"], document.outline[0].title, len(document.pages[0].links)
    assert found == (("Rent of", "5 Tenant", 0) if is_secret else ("Rent of QUIGLEY", "5 Tenant Quigley", 1))
    assert ("quigley" in agendaparse.parse(out.getvalue()).to_json().lower()) != is_secret


@pytest.mark.parametrize(
    "content",
    [
        LINE + BOX + "f",
        known_limit(
            text("The tenant of the plot is Quigley", 489), reason="The end of a line that runs off its page is kept."
        ),
        known_limit(f"0 0 149 800 re W n {LINE}", reason="The end of a line that runs out of its cell is kept."),
        known_limit(
            LINE + "".join(f"1.6 w 149 {y} m 186 {y} l S " for y in range(697, 710)),
            reason="Level strokes that are each a path of their own count as rules, and hide nothing.",
        ),
        known_limit(
            "1 0 0 rg 90 690 200 30 re f " + text("Q7"),
            reason="A score of up to two characters in the colour of its cell is kept.",
        ),
    ],
)
def test_hidden_words_are_left_out_wherever_they_are(content):
    assert "Q" not in words_of(pdf_of(content))[0]


@pytest.mark.parametrize(
    "x",
    [100.5, known_limit(100, reason="The last character of a tiny label can fall outside the pixels that are tested.")],
)
def test_a_tiny_label_on_a_poster_is_left_out_under_a_box(x):
    content = text("12/8/0.9", x, more="/F1 1.8 Tf") + "98 698 12 6 re f"
    assert words_of(pdf_of(content, size=(2384, 1684))) == ("", True)
