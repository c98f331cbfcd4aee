"""An edited PDF is read as it now stands: without struck characters, with inserted words, and with one text layer."""

import pytest
from pikepdf import Name
from PIL import Image

import agendaparse
from agendaparse.grammar.text_widths import length_of
from agendaparse.layout.stages import lay_out
from agendaparse.readers import read
from tests.readers.pdf.build import page_of, pdf_of, text, with_annotations


def x_after(words: str) -> float:
    return 100 + 10 * length_of(words, "Helvetica", False)


def edited(before: str, struck: str, after: str, inserted: str = "", overshoot: float = 0.0) -> str:
    start, end = x_after(before) - overshoot, x_after(before + struck) + overshoot
    rule = f"{start} 703 {end - start} 0.6 re f" if struck else ""
    caret = {"Subtype": Name.Caret, "Rect": [end - 3, 696, end + 3, 703], "Contents": inserted}
    data = with_annotations(pdf_of(text(before + struck + after) + rule), caret)
    return " ".join(item.text for item in lay_out(read(data)).pages[0].items)


@pytest.mark.parametrize(
    ("parts", "expected"),
    [
        (("It will fill its till with ", "500", " 750 tokens"), "It will fill its till with 750 tokens"),
        (("The plan was ", "dis", "approved"), "The plan was approved"),
        (("A fee of 1", "2", "5,000"), "A fee of 15,000"),
        (("", "The pool will stay shut for the whole of the winter until ", "May"), "May"),
        (("Open on weekdays ", "and on Sundays", "."), "Open on weekdays."),
        (("It was ", "not", " agreed", "", 5.5), "It was agreed"),
        (("Held at ", "Mill Field", " in May", "the Forge"), "Held at the Forge in May"),
        (("Held at ", "Mill Field", "", "the Forge"), "Held at the Forge"),
        (("A fee of 1", "2", ",000", "5"), "A fee of 15,000"),
        (("It was ", "", "agreed", "not"), "It was not agreed"),
        (("It was", "", " agreed", "not"), "It was not agreed"),
        (("Two bench", "", " were bought", "es"), "Two benches were bought"),
    ],
)
def test_struck_and_inserted_characters(parts, expected):
    assert edited(*parts) == expected


@pytest.mark.parametrize(("colour", "expected"), [("0.6 G", "Harbour"), ("0 G", "Hbour"), ("1 0 0 RG", "Hbour")])
def test_a_grey_line_of_a_map_strikes_no_letters_of_a_label(colour, expected):
    line = f"{colour} 0.6 w {x_after('H')} 703 m {x_after('Har')} 703 l S "
    assert [item.text for item in lay_out(read(pdf_of(line + text("Harbour")))).pages[0].items] == [expected]


def layer(lines: list[str], shift: float, *, by_word: bool) -> str:
    return "".join(
        text(f"{words} ", x_after(line[: line.index(words)]) + shift, 700 - 12 * number + shift, "3 Tr")
        for number, line in enumerate(lines)
        for words in (line.split() if by_word else [line])
    )


LINES = ["Members gave 500 to Scouts", "for one new tent", "before their summer camp"]


@pytest.mark.parametrize(
    "layers",
    [
        layer(LINES, 0, by_word=True),
        layer(LINES, 0, by_word=True) + layer(LINES, 0.8, by_word=True),
        layer(LINES, 0, by_word=False) + layer(LINES, 1.5, by_word=True),
        layer(LINES[:2], 0, by_word=True) + layer(LINES, 1, by_word=False),
        layer(LINES, 0, by_word=True) + layer(LINES, 1, by_word=True) + layer(LINES, 2, by_word=True),
    ],
    ids=["one", "two", "lines and words", "a part and the whole", "three"],
)
def test_one_layer_of_a_scan_is_read(layers):
    page = page_of("q 600 0 0 800 0 0 cm /P Do Q " + layers, picture=Image.new("RGB", (2, 2), "white"))
    assert " ".join(run.text for run in page.runs).split() == " ".join(LINES).split()


def test_an_item_whose_number_is_struck_with_its_title_is_withdrawn():
    rows = {700: ("1.", "Apologies"), 680: ("2.", "Car parks"), 660: ("3.", "Taxi fares"), 640: ("4.", "Grants")}
    content = text("AGENDA", y=730) + "".join(text(one, y=y) + text(title, 140, y) for y, (one, title) in rows.items())
    strikes = f"100 663 8.4 0.6 re f 140 663 {x_after('Taxi fares') - 100} 0.6 re f"
    items = agendaparse.parse(pdf_of(content + strikes)).agenda
    assert [(item.number, item.withdrawn) for item in items] == [("1", False), ("2", False), ("3", True), ("4", False)]


def test_close_lines_of_small_print_are_one_layer():
    lines = "".join(text(line, y=690 - 5 * number, more="3 Tr /F1 4.5 Tf") for number, line in enumerate(3 * LINES))
    page = page_of("q 600 0 0 800 0 0 cm /P Do Q " + lines, picture=Image.new("RGB", (2, 2), "white"))
    assert [run.text.strip() for run in page.runs] == 3 * LINES
