"""Footnotes, which are known by their place and type."""

import pytest

from tests.extractors.reports.build import items, report_of
from tests.layout.build import BODY, blocks, layout_pages, page, rule, run, tag, texts, wrapped

NOTE = "1 See the lease of the pier"
RULE = rule(72, 216, 745)
TEXT = wrapped(BODY, y=300, width=430)
LAST_LINE = run("The pier is let.", y=740)
CITING = run("The pier is let.¹", y=740)


def note(text=NOTE, y=758, size=10):
    return run(text, y=y, size=size)


@pytest.mark.parametrize(
    ("runs", "shapes", "count"),
    [
        pytest.param([LAST_LINE, note()], [RULE], 1, id="small and under a rule"),
        pytest.param([LAST_LINE, note(size=11)], [RULE], 1, id="one point smaller"),
        pytest.param([CITING, note()], [], 1, id="small and cited"),
        pytest.param([run("The pier is let.1", y=740), note()], [], 1, id="cited by a number that is not raised"),
        pytest.param([CITING, note(size=12)], [RULE], 1, id="cited and under a rule"),
        pytest.param([run("The pier is let [1].", y=740), note("[1] See the lease")], [], 1, id="in brackets"),
        pytest.param([CITING, note("1. See the lease")], [RULE], 1, id="a number with a stop"),
        pytest.param([run("Let the pier.¹", y=740, bold=True), note()], [RULE], 1, id="under a bold clause"),
        pytest.param([note(), note("It ends in May.", 785)], [RULE], 2, id="two paragraphs"),
        pytest.param([note("12 Quay Street, Orle")], [], 0, id="a small address on its own"),
        pytest.param([run("Papers", y=740, bold=True), note()], [RULE], 0, id="a small list under a ruled heading"),
        pytest.param([LAST_LINE, note()], [rule(72, 168, 742)], 0, id="a small list under an underlined line"),
        pytest.param(
            [run("It has 40m² of deck.", y=700), note(y=730), note("2 Chart of the bay")], [], 0, id="square metres"
        ),
        pytest.param([LAST_LINE, note()], [], 0, id="a small list under its text"),
        pytest.param([LAST_LINE, note()], [rule(72, 520, 745)], 0, id="a rule across the page"),
        pytest.param([LAST_LINE, note(size=12)], [RULE], 0, id="only a rule"),
        pytest.param([CITING, note(size=12)], [], 0, id="only a raised number"),
        pytest.param([note(y=600)], [], 0, id="high on the page"),
        pytest.param([note(y=600), note("The ferry")], [], 0, id="a small list that ends at the foot"),
        pytest.param([note("1. See the lease")], [RULE], 0, id="a numbered paragraph"),
        pytest.param([note("4 June 2030")], [RULE], 0, id="a date under a signature"),
        pytest.param([note(), note("The ferry runs daily.", 785, 12)], [RULE], 0, id="text below it"),
    ],
)
def test_footnotes_are_marked(runs, shapes, count):
    (only,) = layout_pages(page([*TEXT, *runs], shapes=shapes))
    marked = [block.in_footnote for block in blocks(only)]
    assert marked == [False] * (len(marked) - count) + [True] * count


def test_a_note_under_a_table_is_no_footnote():
    cells = [
        run(f"Pier {row}{x}", x, y, mcid=2 * row + x // 200) for row, y in enumerate((700, 714)) for x in (72, 200)
    ]
    table = tag("Table", tag("TR", tag("TD", 0), tag("TD", 1)), tag("TR", tag("TD", 2), tag("TD", 3)))
    (only,) = layout_pages(page([*TEXT, *cells, run(NOTE, y=750, size=10, mcid=4)]), tags=[table, tag("P", 4)])
    assert (texts(only)[-1], blocks(only)[-1].in_footnote) == (NOTE, False)


def test_a_footnote_follows_the_paragraph_that_runs_on_to_the_next_page():
    first = page([run(NOTE, y=758, size=10, mcid=0), run("The pier is let to", y=730, mcid=1)])
    second = page([run("the ferry company.", y=200, mcid=0)], number=2)
    paragraph = tag("P", 1)
    paragraph.children.append((2, 0))
    laid_out = layout_pages(first, second, tags=[tag("Note", 0), paragraph])
    assert texts(laid_out[0]) == ["The pier is let to the ferry company.", NOTE]


def test_a_footnote_is_in_the_text_of_a_report_and_not_in_its_recommendations():
    clauses = ["That the pier be let to the ferry company for ten years.", "That the fees be raised."]
    first = page([run("Recommendations", y=690, bold=True), run(f"1. {clauses[0]}", y=720), note()], shapes=[RULE])
    second = page([run(f"2. {clauses[1]}", y=200)], number=2)
    printed = [item for laid_out in layout_pages(first, second) for item in laid_out.items]
    found = report_of([*items("Report to: Cabinet\nTitle: Pier"), *printed])
    assert [advice.text for advice in found.recommendations] == [f"1. {clauses[0]} 2. {clauses[1]}"]
    assert "See the lease of the pier" in found.text
