"""Watermarks, and slanted text that is not one."""

from agendaparse.document import Box, Page, Run, Shape, Style
from agendaparse.layout.furniture.watermarks import take_watermarks


def sized(size: float) -> Style:
    return Style("Helvetica", size, False, False, 0)


LINES = [Run(f"Words of line {n}", Box(70, 90 + 20 * n, 500, 101 + 20 * n), 100 + 20 * n, sized(11)) for n in range(30)]


def slanted(text: str, x: float, y: float, width: float = 12.0) -> Run:
    return Run(text, Box(x, y - 12, x + width, y), y, sized(15), askew=True)


def watermarks_of(*extra_runs: Run) -> list[str]:
    page = Page(1, 595, 842, runs=[*LINES, *extra_runs])
    found = [watermark.text for watermark in take_watermarks(page)]
    assert len(page.runs) == len(LINES) + (0 if found else len(extra_runs))
    return found


def test_a_word_tiled_letter_by_letter_is_one_watermark_for_each_copy() -> None:
    letters = [slanted(c, x + 10 * n, y - 7 * n) for x in (80, 300) for y in (200, 500) for n, c in enumerate("Draft")]
    assert watermarks_of(*letters) == ["Draft"] * 4


def test_one_word_across_the_page() -> None:
    assert watermarks_of(Run("DRAFT", Box(100, 200, 400, 300), 280, sized(90))) == ["DRAFT"]
    assert watermarks_of(Run("Draft copy", Box(100, 200, 400, 500), 480, sized(30), askew=True)) == ["Draft copy"]


def test_slanted_column_headers_and_large_titles_are_not_watermarks() -> None:
    assert not watermarks_of(slanted("Roads", 80, 60, 40), slanted("Parks", 110, 60, 40))
    assert not watermarks_of(Run("Elmbury", Box(100, 20, 400, 70), 60, sized(50)))


def test_a_draft_whose_letters_are_drawn_as_shapes() -> None:
    letters = [Shape("drawing", Box(x, 600 - x, x + 90, 690 - x), fill=0xC0C0C0) for x in range(100, 350, 50)]
    assert [watermark.text for watermark in take_watermarks(Page(1, 595, 842, runs=LINES, shapes=letters))] == ["DRAFT"]
    assert not list(take_watermarks(Page(1, 595, 842, runs=LINES, shapes=letters[:4])))
