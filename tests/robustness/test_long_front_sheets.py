"""A front sheet takes time in proportion to its number of lines."""

import textwrap
import time
from itertools import islice, product

import pytest

from agendaparse import clear_caches, parse_text

pytestmark = pytest.mark.extended

MAX_GROWTH = 7  # for four times the lines: 4 if linear, 16 if quadratic
TRIES = 2  # each with empty caches, which would otherwise answer for all of the short list and none of the long one
FORMS = {
    "wrapped members": lambda names: "Members:\n" + textwrap.fill("Councillors " + ", ".join(names), 70),
    "one member to a line": lambda names: "Members:\n" + "\n".join(f"Councillor {name}" for name in names),
    "title block": lambda names: "\n\n".join(f"Copy: {name}" for name in names),
}


def seconds(form, count):
    letters = islice(product("BDFGHKLMNPRST", "aeiou", "lmnrstdkpg", "aeiou", "nr"), count)
    lines = FORMS[form](f"Ann {''.join(start)}ley" for start in letters)
    clear_caches()
    started = time.thread_time()
    pack = parse_text(
        f"Harbour Committee\n4 June 2030 at 7pm\n\nAgenda\n\n{lines}\n\n1. Apologies\n2. Minutes\n3. Fees"
    )
    assert pack.meeting.committee == "Harbour Committee"
    assert len(pack.membership) == (count if "member" in form else 0)
    return time.thread_time() - started


@pytest.mark.timing
@pytest.mark.parametrize("form", FORMS)
def test_a_front_sheet_takes_linear_time(form):
    short, long = (min(seconds(form, count) for _ in range(TRIES)) for count in (1200, 4800))
    assert long / short < MAX_GROWTH
