"""Filters on the rows of the archive's tables."""

from collections.abc import Iterable
from functools import reduce
from operator import and_

import pyarrow as pa
import pyarrow.compute as pc

from agendaparse.utils.grouping import group_by


def is_in(column: str, values: Iterable[str | None]) -> pc.Expression:
    """Select the rows that have one of the values in a column of text. None selects the rows without a value."""
    return pc.field(column).isin(pa.array(list(values), pa.string()))


def is_outside(records: Iterable[str]) -> pc.Expression | None:
    """Select the rows that are neither one of some records nor in one, by their ids. None selects all rows.

    An id is a path, so "3f2a/minutes/0/items/2" is in "3f2a/minutes/0".
    """
    by_length = group_by(records, lambda record: record.count("/") + 1)
    conditions = [~_start_of_id(steps).isin(ids) for steps, ids in by_length.items()]
    return reduce(and_, conditions) if conditions else None


def _start_of_id(steps: int) -> pc.Expression:
    """The first steps of each id. A pattern would take seven times as long."""
    return pc.binary_join(pc.list_slice(pc.split_pattern(pc.field("id"), "/", max_splits=steps), 0, steps), "/")
