"""Page numbers such as "2 of 3" show when a page is missing, repeated or out of order."""

import pytest

from agendaparse.document import Block, Box, Furniture, PageLayout
from agendaparse.extractors.common.context import Context
from agendaparse.grammar.numbers.pages import counted_page
from agendaparse.pipeline.checks.counted_pages import check_counted_pages
from agendaparse.split import Paper

BOX = Box(0, 0, 10, 10)


def faults(*footers: str) -> list[str]:
    """The faults reported for pages with these footers. Text after a slash makes the page differ."""
    pages = []
    for number, footer in enumerate(footers, 1):
        footer, _, other = footer.partition("/")
        furniture = [Furniture("page_number", footer, number, BOX, 0)] if footer else []
        text = f"Text of {footer}{other}"
        pages.append(PageLayout(number, 595, 842, items=[Block("paragraph", text)], furniture=furniture))
    ctx = Context()
    check_counted_pages([Paper("report", None, None, pages)], ctx)
    assert all(d.code == "pages-out-of-count" for d in ctx.diagnostics)
    return [d.message.partition(", but ")[2].removesuffix(".") for d in ctx.diagnostics]


@pytest.mark.parametrize(
    ("footers", "expected"),
    [
        (["1 of 3", "2 of 3", "3 of 3"], []),
        (["1 of 3", "3 of 3"], ["page 2 is missing"]),
        (["Page 1 of 4", "Page 4 of 4", "Page 3 of 4"], ["page 2 is missing and some are out of order"]),
        (["1 of 3", "2 of 3", "2 of 3", "3 of 3"], ["page 2 is repeated"]),
        (["1 of 3", "2 of 3"], ["page 3 is missing"]),
        (["1 of 5", "4 of 5", "5 of 5"], ["pages 2, 3 are missing"]),
        (["1 of 2", "2 of 2", "1 of 2/b", "2 of 2/b"], []),  # two documents of equal length
        (["1 of 3", "", "3 of 3"], []),  # a page without a footer
        (["1 of 3", "2 of 3", ""], []),
        (["", "2 of 3", "3 of 3"], []),  # an unnumbered first page
        (["2 of 3", "3 of 3"], ["page 1 is missing"]),
        (["5 of 60", "6 of 60"], []),  # an extract
        (["1 of 3/a", "1 of 3/b", "1 of 3/c"], []),  # the same footer on every page
        (["1 of 1/a", "1 of 1/b"], []),
        (["", "3", "4"], []),
    ],
)
def test_page_number_faults(footers: list[str], expected: list[str]) -> None:
    assert faults(*footers) == expected


@pytest.mark.parametrize(
    ("text", "pages"),
    [("Planning Committee, Page 2 of 14", (2, 14)), ("3 of 3", (3, 3)), ("Tudalen 2 o 5", (2, 5)), ("4 of 3", None),
     ("0 of 3", None), ("Page 3", None), ("A1 of A3", None), ("² of 3", None)],
)  # fmt: skip
def test_counted_page(text: str, pages: tuple[int, int] | None) -> None:
    assert counted_page(text) == pages
