"""Markdown and plain text in which every printed line is a paragraph."""

import pytest

from agendaparse.layout.stages import lay_out
from agendaparse.readers.text.reader import read_text
from tests.readers.markdown.reading import items_of, texts
from tests.support.limits import known_limit

PROSE = [
    "The clerk reported that the contractor had been asked to repair the roof of the",
    "pavilion before the winter, and that the insurers had agreed to meet most of the",
    "cost of the work.",
]
FULL = "Members heard that the lease of the field beside the school would run out in May"


def read_lines(*lines: str) -> list[tuple[str | None, str]]:
    """The blocks of these lines, in a file whose first paragraph shows how it was converted."""
    first, *rest = texts("\n\n".join(["**MINUTES**", *PROSE, *lines]))[1:]
    assert first == (None, " ".join(PROSE))
    return rest


@pytest.mark.parametrize(
    ("lines", "expected"),
    [
        pytest.param([FULL, "2031."], [(None, f"{FULL} 2031.")], id="a year is not a list item"),
        pytest.param([f"{FULL} (Ms.", "C. Ash)."], [(None, f"{FULL} (Ms. C. Ash).")], id="nor is an initial"),
        pytest.param([FULL, "(a) Fees"], [(None, FULL), ("(a)", "Fees")], id="a label starts a block"),
        pytest.param([f"{FULL}.", "It was noted."], [(None, f"{FULL}."), (None, "It was noted.")], id="full stop"),
        pytest.param(["Mill Lane,", "Marlbeck"], [(None, "Mill Lane,"), (None, "Marlbeck")], id="short lines"),
        pytest.param(["**4.**", "**Allotments**"], [("4.", "Allotments")], id="a number above its title"),
        pytest.param([f"**{FULL}**", "**Day**", "Noted."], [(None, f"{FULL} Day"), (None, "Noted.")], id="a title"),
        pytest.param([f"**{FULL}**", "Noted."], [(None, FULL), (None, "Noted.")], id="a full title ends"),
        pytest.param([f"{FULL}\n---", "2", "next year."], [(None, f"{FULL} next year.")], id="over a page end"),
        pytest.param(["(Image omitted)", "**2.**Budget"], [("2.", "Budget")], id="a placeholder, and tight bold"),
        pytest.param(["***An up**-date.***"], [(None, "An up-date.")], id="emphasis span by span"),
        known_limit(
            [f"{FULL}.", "It is short."],
            [(None, f"{FULL}. It is short.")],
            reason="A sentence that ends at the end of a printed line also ends its paragraph.",
        ),
    ],
)
def test_lines_are_rejoined(lines: list[str], expected: list[tuple[str | None, str]]) -> None:
    assert read_lines(*lines) == expected


def test_a_sentence_above_a_rule_is_not_a_heading() -> None:
    assert items_of("# Report\n\nThe fees were noted.\n---\n\nNext")[1].kind == "paragraph"


def test_plain_text_is_rejoined_too() -> None:
    pages = lay_out(read_text("\n\n".join([*PROSE, FULL, "2031."]))).pages
    assert [item.text for page in pages for item in page.items] == [" ".join(PROSE), f"{FULL} 2031."]


@pytest.mark.parametrize(
    ("passage", "count"),
    [
        pytest.param("Background\nThe roof leaks.", 2, id="a plain heading"),
        pytest.param("Report of the District Councillor\nNo report was received", 2, id="a heading with an office"),
        pytest.param("Councillors Ash, Elm and Oak\n……… 3", 1, id="dot leaders"),
        pytest.param("That grants be paid to\nAmbry Scouts £100\nAmbry Band £200", 1, id="short rows of amounts"),
        pytest.param("The Board had a report from the Harbour Master.\nDecision\nTo sell.", 3, id="a one-word heading"),
        pytest.param(f"{FULL}\nWeather: Fine", 2, id="any field"),
        pytest.param("Borough of Ambry\n**Harbour Committee**", 2, id="a bold committee"),
        pytest.param("Minutes of the Harbour Board held on 4 May 2031\n58. Moorings", 2, id="a lone number"),
        pytest.param("**Review of Harbour Dues and Mooring Fees in the Estuary**\nAnn Ash", 2, id="a bold title"),
        pytest.param("\n".join([*PROSE[:2], FULL.lower(), "Recommendation to Harbour", "Board: Sell."]), 2, id="label"),
        pytest.param("**Recommendation to Harbour Advisory  \nBoard:** That it be sold.", 1, id="a hard break in it"),
        pytest.param("**Harbour Board  \nPresent:** Cllr Ash", 2, id="a hard break above a label"),
        pytest.param(f"{FULL}.\nIt was noted.", 1, id="a stop at the margin"),
        pytest.param("Review of Harbour Dues and Mooring Fees in the Lower\nEstuary", 1, id="a wrapped title"),
        pytest.param("**Review of Harbour Dues and Mooring Fees in the Lower**\n**Estuary**", 1, id="the same in bold"),
        pytest.param("Mill Lane,\nMarlbeck", 1, id="a comma"),
        pytest.param("It costs approx.\nten pounds.", 1, id="lower case"),
    ],
)
def test_a_short_passage_of_markdown_is_divided_like_plain_text(passage: str, count: int) -> None:
    assert len(texts(f"# Pier\n\n{passage}")[1:]) == count
