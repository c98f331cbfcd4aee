"""Bookmarks that point to the wrong pages."""

import pytest

from tests.split.build import AGENDA, REPORT, TEXT, document, page, split

TITLES = {"1": "Pier Repairs", "2": "Pond Dredging", "3": "Hall Letting"}
RANGES = {"1": (1, 3), "2": (4, 6), "3": (7, 9)}


def papers_of(bookmarked, ranges):
    """Split a pack whose reports start on PDF pages 2, 5 and 8."""
    texts = [one for title in TITLES.values() for one in ((title, *REPORT[1:]), TEXT, TEXT)]
    pages = [page(1, *AGENDA), *(page(printed + 1, *one, stamp=printed) for printed, one in enumerate(texts, 1))]
    outline = [(f"{item} {title}", 0, at) for (item, title), at in zip(TITLES.items(), bookmarked, strict=True)]
    papers = split(document(*pages, outline=[("Agenda", 0, 1), *outline]), ranges, TITLES).papers
    return [(paper.first_page, paper.title) for paper in papers[1:]]


@pytest.mark.parametrize("ranges", [RANGES, {}])
@pytest.mark.parametrize("bookmarked", [(2, 5, 8), (1, 4, 7), (4, 7, 10), (2, 4, 7)])
def test_the_pages_outvote_bookmarks(bookmarked, ranges):
    assert papers_of(bookmarked, ranges) == [(2, "Pier Repairs"), (5, "Pond Dredging"), (8, "Hall Letting")]


def test_wrong_page_ranges_move_no_bookmark():
    assert (5, "Pond Dredging") in papers_of((2, 5, 8), {"1": (1, 4), "2": (5, 7), "3": (8, 9)})


@pytest.mark.parametrize(
    ("names", "items"),
    [
        (["Agenda", "1 Pond Dredging", "2 Hall Letting"], ["2", "3"]),
        (["01 Agenda", "02 Report on the pond", "03 Quote for the hall"], ["2", "3"]),
        (["01 Agenda", "02 Scan", "03 Hall Letting"], [None, "3"]),
        (["00 Agenda", "02 Scan", "03 Hall Letting"], ["2", "3"]),
        (["01 Agenda", "03 Scan", "04 Scan"], ["3", "4"]),
        (["Agenda", "1 June scan", "2 Jun 2030 scan"], [None, None]),
        (["Agenda", "1 Pier Repairs", "1a Pier Repairs"], ["1", "1"]),
    ],
)
def test_the_number_of_a_file_is_not_that_of_its_item(names, items):
    pages = [page(1, *AGENDA), page(2, *TEXT), page(3, *TEXT)]
    outline = [(name, 0, number) for number, name in enumerate(names, 1)]
    papers = split(document(*pages, outline=outline), {}, TITLES | {"4": "Mooring Fees"}).papers
    assert [paper.agenda_item for paper in papers[1:]] == items


def test_an_item_whose_title_starts_with_a_month_keeps_its_number():
    pages = [page(1, *AGENDA), page(2, *TEXT), page(3, *TEXT)]
    outline = [("Agenda", 0, 1), ("1 Pier Repairs", 0, 2), ("4 May Day Fair", 0, 3)]
    papers = split(document(*pages, outline=outline), {}, TITLES | {"4": "May Day Fair"}).papers
    assert [paper.agenda_item for paper in papers[1:]] == ["1", "4"]
