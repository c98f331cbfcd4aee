"""Filters on the rows of the archive's tables."""

import pyarrow as pa
import pytest

from agendaparse.archive.filters import is_outside

IDS = [
    "3f2a/meeting",
    "3f2a/meeting/contacts/0",
    "3f2a/minutes/1",
    "3f2a/minutes/1/items/2",
    "3f2a/minutes/1/items/2/motions/0",
    "3f2a/minutes/1/items/20",
    "3f2a/minutes/10",
    "9b01/minutes/1",
]


@pytest.mark.parametrize(
    ("records", "inside"),
    [
        (["3f2a/meeting"], IDS[:2]),
        (["3f2a/minutes/1"], IDS[2:6]),
        (["3f2a/minutes/1/items/2"], IDS[3:5]),
        (["3f2a/meeting", "3f2a/minutes/1/items/20", "9b01/minutes/1"], [*IDS[:2], IDS[5], IDS[7]]),
    ],
)
def test_a_record_takes_the_rows_in_it_along(records, inside):
    kept = pa.table({"id": IDS}).filter(is_outside(records))
    assert kept["id"].to_pylist() == [row for row in IDS if row not in inside]


def test_no_records_need_no_filter():
    assert is_outside([]) is None
