"""Watermarks, and slanted text that is not one."""

from __future__ import annotations

from agendaparse.document import Box, Page, Run, Shape, Style
from agendaparse.layout.furniture.watermarks import take_watermarks


def sized(size: float) -> Style:
    return Style("Helvetica", size, False, False, 0)


LINES = [Run(f"Words of line {n}", Box(70, 90 + 20 * n, 500, 101 + 20 * n), 100 + 20 * n, sized(11)) for n in range(30)]


def askew(text: str, x: float, y: float, width: float = 12.0) -> Run:
    return Run(text, Box(x, y - 12, x + width, y), y, sized(15), askew=True)


def taken(*marks: Run) -> list[str]:
    page = Page(1, 595, 842, runs=[*LINES, *marks])
    found = [piece.text for piece in take_watermarks(page)]
    assert len(page.runs) == len(LINES) + (0 if found else len(marks))
    return found


def test_a_word_tiled_letter_by_letter_is_one_watermark_for_each_copy() -> None:
    letters = [askew(c, x + 10 * n, y - 7 * n) for x in (80, 300) for y in (200, 500) for n, c in enumerate("Draft")]
    assert taken(*letters) == ["Draft"] * 4


def test_one_word_across_the_page() -> None:
    assert taken(Run("DRAFT", Box(100, 200, 400, 300), 280, sized(90))) == ["DRAFT"]
    assert taken(Run("Draft copy", Box(100, 200, 400, 500), 480, sized(30), askew=True)) == ["Draft copy"]


def test_headings_of_narrow_columns_stay() -> None:
    assert not taken(askew("Roads", 80, 60, 40), askew("Parks", 110, 60, 40))
    assert not taken(Run("Elmbury", Box(100, 20, 400, 70), 60, sized(50)))


def test_a_draft_whose_letters_are_drawn_as_shapes() -> None:
    letters = [Shape("drawing", Box(x, 600 - x, x + 90, 690 - x), fill=0xC0C0C0) for x in range(100, 350, 50)]
    assert [mark.text for mark in take_watermarks(Page(1, 595, 842, runs=LINES, shapes=letters))] == ["DRAFT"]
    assert not list(take_watermarks(Page(1, 595, 842, runs=LINES, shapes=letters[:4])))
