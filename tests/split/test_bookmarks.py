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
