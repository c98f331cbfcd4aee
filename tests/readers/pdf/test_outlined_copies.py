"""A label that is printed as shapes is read from the hidden copy that follows it, unless it is covered."""

import pytest

from tests.readers.pdf.build import pdf_of, text
from tests.readers.pdf.covers import words_of
from tests.support.limits import known_limit

TITLE = text("Plan of the allotments", y=750)
COPY = f"q {text('Orchard', more='3 Tr')} Q "
BOX = "95 695 50 16 re f "


def letters(count: int = 7, x: float = 100, y: float = 700, size: float = 10) -> str:
    """A row of small filled arches, which stand for the outlines of letters."""
    one = "0 0 m 0.1 0.9 0.3 0.9 0.4 0 c 0.3 0.4 0.1 0.4 0 0 c f 1 0 0 1 0.48 0 cm "
    return f"q {size} 0 0 {size} {x} {y} cm {one * count} Q "


@pytest.mark.parametrize(
    ("content", "is_read"),
    [
        pytest.param(letters() + COPY, True, id="alone"),
        pytest.param(letters(4) + COPY, True, id="some letters are rules"),
        pytest.param(f"{BOX} 1 g {letters()} {COPY}", True, id="white on black"),
        pytest.param(f"q {BOX} 1 g {BOX} Q {letters()} {COPY}", True, id="on a white patch"),
        pytest.param(f"{letters()} {COPY} 4 w 90 690 200 28 re S", True, id="in a thick frame"),
        pytest.param(f"{letters()} {COPY} /Half gs 1 0 0 rg {BOX}", True, id="under a tint"),
        pytest.param(letters() + COPY + BOX, False, id="under a box"),
        pytest.param(letters() + BOX + COPY, False, id="box between the shapes and the copy"),
        pytest.param(BOX + letters() + COPY, False, id="black on black"),
        pytest.param(f"1 g {letters()} {COPY}", False, id="white on white"),
        pytest.param(letters(3) + COPY, False, id="too few shapes"),
        pytest.param(letters(y=600) + COPY, False, id="shapes elsewhere"),
        pytest.param(f"q 0 0.5 0 rg {letters()} Q {COPY}", False, id="symbols of another colour"),
        pytest.param("".join(f"{x} 700 4 7 re f " for x in range(100, 135, 5)) + COPY, False, id="blocks"),
        pytest.param(letters() + text("Key", y=600) + COPY, False, id="other text between"),
        pytest.param(f"0 0 9 9 re W n {letters()} {text('Orchard')}", False, id="cropped off"),
        pytest.param(letters(size=0.9) + text("Orchard", more="3 Tr /F1 0.9 Tf"), False, id="specks"),
        known_limit(COPY + letters(), True, reason="A copy that comes before its outlines is left out."),
    ],
)
@pytest.mark.parametrize("rotate", [0, 90])
def test_a_hidden_copy_of_outlines(content, is_read, rotate):
    words, is_reported = words_of(pdf_of(TITLE + content, rotate=rotate))
    assert ("Orchard" in words, is_reported) == (is_read, not is_read)


def test_a_cover_on_one_label_leaves_the_next():
    other = letters(6, y=600) + f"q {text('Meadow', y=600, more='3 Tr')} Q "
    assert words_of(pdf_of(TITLE + letters() + COPY + BOX + other)) == ("Plan of the allotments Meadow", True)


def test_a_page_that_has_only_hidden_text_is_read_whole():
    assert words_of(pdf_of(letters() + COPY + text("Ill", y=600, more="3 Tr"))) == ("Orchard Ill", False)


@pytest.mark.parametrize(("cover", "expected"), [("4 w 90 690 200 28 re S", " 12/8/0.9"), (BOX, "")])
def test_a_tiny_label_on_a_poster_loses_no_digit_to_a_blank_of_one_pixel(cover, expected):
    label = letters(6, 100.5, size=1.8) + text("12/8/0.9", 100.5, more="3 Tr /F1 1.8 Tf")
    assert words_of(pdf_of(TITLE + label + cover, size=(2384, 1684)))[0] == f"Plan of the allotments{expected}"


@pytest.mark.parametrize(
    "count",
    [18, known_limit(12, reason="The end of a copy that is much wider than its outlines is lost if paint is near.")],
)
def test_a_copy_is_read_whole_beside_other_paint(count):
    label = letters(count) + text("Orchard plots 1 2 3", more="3 Tr")
    assert words_of(pdf_of(f"{TITLE} {label} 4 w 90 690 200 28 re S"))[0].endswith("Orchard plots 1 2 3")
