"""Whether two places may have a line in common."""

import pytest

from agendaparse.models import Where
from agendaparse.models.overlap import may_overlap


def lines(first, last):
    return [Where(lines=(first, last))]


def box(top, bottom, page=1):
    return [Where(page=page, bbox=(72, top, 500, bottom))]


@pytest.mark.parametrize(
    ("first", "second", "expected"),
    [
        (lines(1, 3), lines(3, 5), True),
        (lines(1, 3), lines(4, 5), False),
        (lines(1, 3) + lines(8, 9), lines(9, 9), True),
        (lines(1, 3), [Where()], True),
        (box(100, 112), box(111, 123), True),
        (box(100, 112), box(112, 124), False),
        (box(100, 112), box(100, 112, page=2), False),
        (box(100, 112), [Where(page=1)], True),
        (box(100, 112), [], True),
    ],
)
def test_places_may_overlap_unless_they_are_known_to_be_apart(first, second, expected):
    assert may_overlap(first, second) == may_overlap(second, first) == expected
