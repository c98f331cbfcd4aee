"""A list of attendees takes time in proportion to its length."""

import textwrap
import time
from itertools import islice, product

import pytest

from agendaparse import clear_caches, parse_text
from agendaparse.document import Block
from agendaparse.extractors.minutes.attendance.list_lines import ListLine
from agendaparse.extractors.minutes.attendance.name_list import NameList, add_list
from agendaparse.extractors.minutes.attendance.roster import Roster

pytestmark = pytest.mark.extended

MAX_GROWTH = 8  # for four times the people: 4 if linear, 16 if quadratic
TRIES = 2  # each with empty caches, which would otherwise answer for all of the short list and none of the long one


def officer_lines(count):
    starts = islice(product("BDFGHKLMNPRST", "aeiou", "lmnrstdkpg", "aeiou", "nr"), count)
    return [f"Mr A {''.join(start)}ley (Parks Officer)" for start in starts]


def seconds_for_paragraph(count):
    officers = textwrap.fill(", ".join(officer_lines(count)), 70)
    clear_caches()
    started = time.thread_time()
    pack = parse_text(
        "Harbour Committee\nMinutes of the meeting held on 4 June 2030\n\n"
        f"Present: Cllr Ash\n\nOfficers: {officers}\n\n1. Fees\n\nResolved: That fees be raised."
    )
    assert len(pack.minutes[0].attendance) == count + 1
    return time.thread_time() - started


def seconds_for_lines(count):
    officers = NameList("officer")
    for line in officer_lines(count):
        officers.add(ListLine(Block("paragraph", line), is_names=True))
    roster = Roster()
    clear_caches()
    started = time.thread_time()
    add_list(officers, roster, has_present_label=True)
    assert len(roster.entries) == count
    return time.thread_time() - started


@pytest.mark.timing
@pytest.mark.parametrize("seconds", [seconds_for_lines, seconds_for_paragraph])
def test_attending_officers_take_linear_time(seconds):
    short, long = (min(seconds(count) for _ in range(TRIES)) for count in (1200, 4800))
    assert long / short < MAX_GROWTH
