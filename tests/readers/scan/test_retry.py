from collections.abc import Sequence

import pytest

from agendaparse.readers.scan.components import Components, find_components
from agendaparse.readers.scan.engine import Pixels, Shape
from agendaparse.readers.scan.image import to_grey
from agendaparse.readers.scan.retry import retry_words
from agendaparse.readers.scan.words import Word
from tests.readers.scan.draw import DPI, blank, word, write

pytestmark = pytest.mark.extended

SCALE = 0.75  # letters that fit into the boxes of `word`, whichever OpenCV draws them


class FakeEngine:
    """Returns the same word for every picture."""

    name = "Fake"

    def __init__(self, text: str, confidence: float = 95) -> None:
        self.text, self.confidence, self.pictures_read = text, confidence, 0

    def read(self, pictures: Sequence[Pixels], shape: Shape, dpi: int) -> list[list[Word]]:
        self.pictures_read += len(pictures)
        return [[word(self.text, p.shape[1] - 60, confidence=self.confidence, line=i)] for i, p in enumerate(pictures)]


def page_ending_with(
    last_word: str, *, confidence: float = 95, x_height: bool = False
) -> tuple[list[Word], Pixels, Components]:
    """A page with three confidently recognised lines, and `last_word` on a line of its own."""
    pixels = blank()
    words: list[Word] = []
    for i in range(3):
        write(pixels, "approved", 60, 100 + 60 * i, SCALE)
        write(pixels, "members", 240, 100 + 60 * i, SCALE)
        words += [word("approved", 60, y=100 + 60 * i, line=i), word("members", 240, y=100 + 60 * i, line=i)]
    write(pixels, last_word.lower() if x_height else last_word, 60, 280, SCALE)
    words.append(word(last_word, 60, y=280, line=9, confidence=confidence))
    words[-1].x1 = 260  # capitals are wide
    if x_height:
        words[-1].top = 280 - 0.5 * words[-1].size
    return words, to_grey(pixels), find_components(to_grey(pixels))


def test_a_lone_number_is_retried_with_context() -> None:
    words, *page_data = page_ending_with("7.2")
    engine = FakeEngine("7.3")
    read = retry_words(words, *page_data, engine, DPI)
    assert engine.pictures_read == 1
    assert [w.text for w in read][:-1] == [w.text for w in words][:-1]


def test_capitals_of_x_height_are_retried() -> None:
    engine = FakeEngine("success")
    retry_words(*page_ending_with("SUCCESS", x_height=True), engine, DPI)
    assert engine.pictures_read == 1
    engine = FakeEngine("success")
    retry_words(*page_ending_with("SUCCESS"), engine, DPI)
    assert engine.pictures_read == 0


def test_confident_words_are_not_retried() -> None:
    words, *page_data = page_ending_with("Chairman")
    engine = FakeEngine("nothing")
    assert retry_words(words, *page_data, engine, DPI) == words
    assert engine.pictures_read == 0


def test_an_uncertain_line_is_kept_if_the_retry_is_no_better() -> None:
    words, *page_data = page_ending_with("Ch@irman", confidence=40)
    assert retry_words(words, *page_data, FakeEngine("x", 30), DPI)[-1].text == "Ch@irman"


def test_an_empty_page_has_nothing_to_retry() -> None:
    assert retry_words([], to_grey(blank()), find_components(to_grey(blank())), FakeEngine("x"), DPI) == []


def test_a_missed_number_before_a_short_word_is_retried() -> None:
    pixels = blank()
    words: list[Word] = []
    for i in range(3):
        write(pixels, "1.", 20, 100 + 60 * i, SCALE)
        write(pixels, "To approve", 60, 100 + 60 * i, SCALE)
        words += [word("To", 60, y=100 + 60 * i, line=i), word("approve", 95, y=100 + 60 * i, line=i)]
        words[-1].x1 = 260
    engine = FakeEngine("nothing")
    retry_words(words, to_grey(pixels), find_components(to_grey(pixels)), engine, DPI)
    assert engine.pictures_read == 3


def test_a_digit_partly_outside_its_box_is_not_read_twice() -> None:
    pixels = blank()
    words: list[Word] = []
    for i in range(3):
        write(pixels, "21 approve", 60, 100 + 60 * i, SCALE)
        words += [word("21", 60, y=100 + 60 * i, line=i), word("approve", 95, y=100 + 60 * i, line=i)]
        words[-2].x1, words[-1].x1 = 72, 260
    engine = FakeEngine("1")
    retry_words(words, to_grey(pixels), find_components(to_grey(pixels)), engine, DPI)
    assert engine.pictures_read == 0


class MarginEngine:
    """Reads an uncertain text before the context word."""

    name = "Fake"

    def __init__(self, text: str) -> None:
        self.text = text

    def read(self, pictures: Sequence[Pixels], shape: Shape, dpi: int) -> list[list[Word]]:
        return [[word(self.text, 0, y=40, confidence=45, size=20), word("approved", 100, y=40)] for _ in pictures]


def test_a_skipped_number_in_the_margin_is_kept_although_it_is_uncertain() -> None:
    pixels = blank()
    write(pixels, "7.", 60, 100, SCALE)
    write(pixels, "approved", 160, 100, SCALE)
    grey = to_grey(pixels)
    read = retry_words([word("approved", 160)], grey, find_components(grey), MarginEngine("7."), DPI)
    assert [w.text for w in read] == ["approved", "7."]


def test_uncertain_letters_read_from_a_mark_in_the_margin_are_dropped() -> None:
    pixels = blank()
    write(pixels, "#", 60, 100, SCALE)
    write(pixels, "approved", 160, 100, SCALE)
    grey = to_grey(pixels)
    read = retry_words([word("approved", 160)], grey, find_components(grey), MarginEngine("tt"), DPI)
    assert [w.text for w in read] == ["approved"]
