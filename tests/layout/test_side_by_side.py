"""Two pages on one sheet, and tables side by side."""

import pytest

from agendaparse.document import Page, Run, Shape, Table
from agendaparse.layout.stages import lay_out
from tests.layout.build import BODY, document, layout_pages, page, rule, run, texts, vertical_rule, wrapped
from tests.support.limits import known_limit

HALF = 421.0


def half(name: str, x: float, foot: str = "", y: float = 100.0) -> list[Run]:
    runs = [one for n in (1, 2) for one in wrapped(f"{name}{n} {BODY}", x=x + 40, y=y + 110 * n, width=330)]
    return [*runs, run(foot, x + 200, 570)] if foot else runs


def sheet(*halves: list[Run], number: int = 1, shapes: tuple[Shape, ...] = ()) -> Page:
    return page([one for runs in halves for one in runs], number=number, shapes=shapes, width=2 * HALF, height=595)


def first_words(*sheets: Page) -> list[str]:
    return [text.split()[0] for layout in layout_pages(*sheets) for text in texts(layout)]


@pytest.mark.parametrize("foot", ["Page {}", "{}", "- {} -"])
def test_numbered_pages_are_read_in_turn_without_their_numbers(foot):
    first = sheet(half("A", 0, foot.format(1)), half("B", HALF, foot.format(2)))
    second = sheet(half("C", 0, foot.format(3)), half("D", HALF, foot.format(4)), number=2)
    assert first_words(first, second) == ["A1", "A2", "B1", "B2", "C1", "C2", "D1", "D2"]


def test_pages_without_numbers():
    layout = lay_out(document(sheet(half("A", 0), half("B", HALF, y=60))))
    assert [text.split()[0] for text in texts(layout.pages[0])] == ["A1", "A2", "B1", "B2"]
    assert [(note.code, note.page) for note in layout.notes] == [("two-pages-on-sheet", 1)]


def test_both_halves_cite_the_sheet_and_no_printed_page():
    (layout,) = layout_pages(sheet(half("A", 0, "Page 1"), half("B", HALF, "Page 2")))
    ((number, box),) = layout.items[-1].where
    assert (number, box.x0, layout.printed_number) == (1, HALF + 40, None)


@pytest.mark.parametrize(
    "wide_table",
    [
        sheet(half("A", 0), half("B", HALF)),  # its rows start level
        sheet(half("A", 0), half("B", HALF, y=60), shapes=(rule(40, 800, 120),)),
        sheet(half("A", 0), half("B", HALF - 20, y=60)),
    ],
)
def test_a_wide_table_is_not_two_pages(wide_table):
    assert not lay_out(document(wide_table)).notes


def grid(caption: str, x: float, rows: int) -> tuple[list[Run], list[Shape]]:
    cells = [run(f"{caption} {n}", x + 5 + column, 135 + 20 * n) for n in range(rows) for column in (0, 100)]
    rules = [rule(x, x + 200, 120 + 20 * n) for n in range(rows + 1)]
    rules += [vertical_rule(x + column, 120, 120 + 20 * rows) for column in (0, 100, 200)]
    return [run(caption, x, 110, bold=True), *cells], rules


@pytest.mark.parametrize(("left", "right"), [(3, 5), (5, 3), (3, 3)])
def test_each_table_follows_its_caption(left, right):
    (runs, rules), (more_runs, more_rules) = grid("Income", 60, left), grid("Costs", 320, right)
    (layout,) = layout_pages(page([*runs, *more_runs, run("Outlook", 60, 240)], shapes=[*rules, *more_rules]))
    order = [item.cells[0].text if isinstance(item, Table) else item.text for item in layout.items]
    assert order == ["Income", "Income 0", "Costs", "Costs 0", "Outlook"]


@pytest.mark.parametrize(
    "order", ["1234", known_limit("4123", reason="The pages of a booklet are not put back in order.")]
)
def test_the_pages_of_two_sheets_are_in_order(order):
    halves = [half(f"P{number}-", HALF * (at % 2), f"Page {number}") for at, number in enumerate(order)]
    words = first_words(sheet(*halves[:2]), sheet(*halves[2:], number=2))
    assert [word for word in words if word.endswith("-1")] == ["P1-1", "P2-1", "P3-1", "P4-1"]
