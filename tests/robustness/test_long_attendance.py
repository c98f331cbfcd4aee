"""A list of attendees takes time in proportion to its length."""

import time
from itertools import islice, product

import pytest

from agendaparse.document import Block
from agendaparse.extractors.minutes.attendance.list_lines import ListLine
from agendaparse.extractors.minutes.attendance.name_list import NameList, add_list
from agendaparse.extractors.minutes.attendance.roster import Roster

MAX_GROWTH = 8  # for four times the people: 4 if linear, 16 if quadratic
TRIES = 2


def seconds(count):
    officers = NameList("officer")
    for letters in islice(product("BDFGHKLMNPRST", "aeiou", "lmnrstdkpg", "aeiou", "nr"), count):
        officers.add(ListLine(Block("paragraph", f"Mr A {''.join(letters)}ley (Parks Officer)"), is_names=True))
    roster = Roster()
    started = time.thread_time()
    add_list(officers, roster, has_present_label=True)
    assert len(roster.entries) == count
    return time.thread_time() - started


@pytest.mark.timing
def test_attending_officers_take_linear_time():
    short, long = (min(seconds(count) for _ in range(TRIES)) for count in (1200, 4800))
    assert long / short < MAX_GROWTH
