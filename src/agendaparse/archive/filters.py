"""Filters on the rows of the archive's tables."""

from collections.abc import Iterable

import pyarrow as pa
import pyarrow.compute as pc


def is_in(column: str, values: Iterable[str | None]) -> pc.Expression:
    """Select the rows that have one of the values in a column of text. None selects the rows without a value."""
    return pc.field(column).isin(pa.array(list(values), pa.string()))
