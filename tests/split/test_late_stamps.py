"""A stamp that first appears on the second page of a paper."""

import pytest

from agendaparse.document import Block, PageLayout, Style
from agendaparse.split.late_stamps import timely_stamps
from agendaparse.split.starts import Start

STYLE = Style("Arial", 11, False, False, (0, 0, 0))
CASES = {
    "the sentence continues": ("1|The boards at the", "|seaward end are rotten.", None, [2], []),
    "the numbers continue": ("32.|Fees", "33.|Pier", None, [2], []),
    "the numbers start again": ("32.|Fees", "1.|Pier", None, [2], [3]),
    "a title follows": ("|Report of the", "|Pier Repairs", None, [2], [3]),
    "the page has a title block": ("3.|Fees", "4.|Pier", None, [2, 3], [3]),
    "the first page has a stamp": ("3.|Fees", "4.|Pier", "3", [2], [2, 3]),
    "no paper starts on the page before": ("3.|Fees", "4.|Pier", None, [], [3]),
}


def page(number, line, item):
    label, text = line.split("|")
    block = Block("paragraph", text, label=label or None, pages=(number,), style=STYLE)
    return PageLayout(number, 595, 842, [block], stamped_item=item)


@pytest.mark.parametrize(("above", "below", "first_stamp", "titled", "expected"), CASES.values(), ids=CASES)
def test_it_starts_a_paper_unless_the_text_continues(above, below, first_stamp, titled, expected):
    pages = [page(2, above, first_stamp), page(3, below, "4")]
    starts = timely_stamps([Start(number, "context") for number in titled], pages)
    assert [start.page for start in starts] == expected
