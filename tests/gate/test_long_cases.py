"""No set of long cases has more than one fewer wholly right than its floor."""

from pprint import pformat

import pytest

from tools.accuracy import long_cases
from tools.accuracy.floors import FOR_LONG_CASES, hash_of, read_floors, shortfalls


@pytest.mark.real_papers
@pytest.mark.parametrize("reading", long_cases.READINGS)
def test_a_set_stays_near_its_floor(reading):
    if reason := long_cases.reason_to_skip():
        pytest.skip(reason)
    recorded = read_floors()[long_cases.SUITE]
    assert recorded["gold"] == hash_of(long_cases.gold()), "the cases changed: run `make floors`"
    points, wrong = long_cases.score(reading)
    assert shortfalls({reading: points}, {reading: recorded["kinds"][reading]}, FOR_LONG_CASES) == [], pformat(wrong)
