"""Comments that a word processor prints in the margin."""

import pytest

from agendaparse.document import Box, Shape
from agendaparse.layout.stages import lay_out
from tests.layout.build import document, lines, page, rule, run, texts
from tests.support.limits import known_limit

BAND = Shape("area", Box(410, 110, 590, 730), fill=0xF2F2F2)
TEXT = lines("It was agreed that the old pier be let to the rowing club for", "five years.", x=50, y=300, size=10)
SENTENCE = "It was agreed that the old pier be let to the rowing club for five years."


def laid_out(label, *shapes, text=TEXT):
    balloon = [run(label, 432, 300, size=7, bold=True), run(" Was it not", 500, 300, size=7)]
    return lay_out(document(page([*text, *balloon, run("ten?", 432, 308, size=7)], shapes=shapes)))


@pytest.mark.parametrize(
    ("label", "shapes"),
    [
        ("Commented [AA1]: ", [BAND]),
        ("Comment [ann2]: ", []),
        ("Deleted: ", [BAND, rule(50, 410, 297)]),
        known_limit(
            "Kommentar [AA1]: ",
            [BAND],
            reason="A comment stays in the text unless it has one of Word's English labels.",
        ),
    ],
)
def test_balloons_are_quoted_in_a_note_and_are_no_part_of_the_text(label, shapes):
    layout = laid_out(label, *shapes)
    assert texts(layout.pages[0]) == [SENTENCE]
    (note,) = layout.notes
    assert (note.code, note.page) == ("margin-comments-removed", 1)
    assert f"{label}Was it not ten?" in note.message


def test_a_label_of_a_change_without_a_band_is_text():
    assert "Deleted:" in " ".join(texts(laid_out("Deleted: ").pages[0]))


def test_there_is_no_margin_if_the_text_is_as_wide_as_the_page():
    layout = laid_out("Commented [AA1]: ", text=[run(SENTENCE, 50, 200)])
    assert "Commented" in " ".join(texts(layout.pages[0]))
    assert layout.notes == []
