"""An election or a run of amendments takes time in proportion to its length."""

import time
from itertools import islice, product

import pytest

from agendaparse import clear_caches, parse_text

pytestmark = pytest.mark.extended

MAX_GROWTH = 8  # for four times the length: 4 if linear, 16 if quadratic
OPENING = ["Minutes of the Parks Committee held on 4 June 2031", "1. Pier"]
MOVED = "Councillor Reed moved, seconded by Councillor Hale, that"
LOST = "The amendment was lost by 4 votes to 3."


def election(count, votes):
    starts = islice(product("BDFGHKLMNPRST", "aeiou", "lmnrstdkpg"), count)
    names = [f"Councillor {''.join(start)}ley" for start in starts]
    nominations = [f"{MOVED} {name} be elected Chair." for name in names]
    return nominations + [f"{name} received {votes} votes." for name in names]


def amendments(count):
    return [f"Councillor Ash moved an amendment, seconded by Councillor Oak, that it cost £{n}." for n in range(count)]


DEBATES = {
    "many votes": lambda count: election(count // 4, 40),
    "few votes": lambda count: election(count // 4, 2),
    "amendments in turn": lambda count: [line for moved in amendments(count) for line in (moved, LOST)],
    "amendments together": lambda count: amendments(count) + [f"On being put to the vote, {LOST.lower()}"] * count,
}


def seconds(lines):
    clear_caches()
    started = time.thread_time()
    pack = parse_text("\n\n".join([*OPENING, *lines]))
    assert len(pack.minutes[0].items[0].motions) >= len(lines) // 2
    return time.thread_time() - started


@pytest.mark.timing
@pytest.mark.parametrize("debate", DEBATES.values(), ids=DEBATES)
def test_time_is_linear(debate):
    seconds(debate(16))  # compiles the patterns
    assert seconds(debate(1000)) < MAX_GROWTH * seconds(debate(250))
