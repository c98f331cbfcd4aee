"""The mapping from printed pages to PDF pages."""

import pytest

from agendaparse.split.paging import read_paging, without_own_numbers
from tests.split.build import document, page


@pytest.mark.parametrize(
    ("stamps", "shift"),
    [
        ([None, None, 1, 2, 3], 2),
        ([1, 2, 3], 0),
        ([61, 62, 63], -60),
        ([None, None, 1, None, 3], 2),
        ([1, 2, 9, 4, 5], 0),  # one misread
        ([None, None], None),
        ([], None),
    ],
)
def test_shift(stamps: list[int | None], shift: int | None) -> None:
    assert read_paging([page(n, stamp=s) for n, s in enumerate(stamps, 1)]).shift == shift


def test_printed_pages_map_to_pdf_pages() -> None:
    paging = read_paging([page(n, stamp=n - 2 if n > 2 and n != 4 else None) for n in range(1, 7)])
    assert paging.pdf_page(1) == 3
    assert paging.pdf_page(2) == 4  # a blank verso carries no stamp but counts
    assert paging.pdf_page(4) == 6
    assert paging.pdf_page(5) is None
    assert paging.pdf_page(-2) is None


def test_roman_stamps_are_labels_only() -> None:
    built = page(1)
    built.printed_number = "iv"
    paging = read_paging([built])
    assert (paging.shift, paging.pdf_page(1)) == (None, None)


@pytest.mark.parametrize(("report_pages", "shift"), [([2, 6], None), ([3, 6], 2), ([2, 4], 2)])
def test_numbers_that_start_behind_a_report_and_reach_no_other_are_not_the_packs(report_pages, shift) -> None:
    pages = [page(n, stamp=stamp) for n, stamp in enumerate([None, None, 1, 2, 3, None], 1)]
    assert read_paging(without_own_numbers(document(*pages), report_pages).pages).shift == shift
