"""The form of a tidy data frame: no ids, lists as text, and pandas' own types."""

from __future__ import annotations

import json
from collections.abc import Mapping, Sequence
from typing import TYPE_CHECKING

from agendaparse.utils.extras import import_pandas

if TYPE_CHECKING:
    import pandas as pd


class NumbersCell(tuple[float, ...]):
    """A tuple of numbers in a data frame. Unlike a plain tuple, it survives `to_sql`."""

    __slots__ = ()

    def __conform__(self, protocol: object) -> str:
        """Give `sqlite3` the numbers as JSON."""
        return json.dumps(self)


def tidy_frame(frame: pd.DataFrame, *, without: Sequence[str] = (), dates: Sequence[str] = ()) -> pd.DataFrame:
    """Tidy a frame of Python values.

    Args:
        frame: The frame, which is not changed.
        without: The columns to leave out.
        dates: The columns to convert to `datetime64`, so that they compare with text and resample.
    """
    tidy = frame.drop(columns=list(without), errors="ignore")
    for name in dates:
        tidy[name] = import_pandas().Series(list(tidy[name]), index=tidy.index, dtype="datetime64[ms]")
    return tidy


def readable(value: object) -> object:
    """Turn a list of texts or records into one text: `["MBE", "JP"]` gives "MBE; JP".

    A list of numbers becomes a tuple, which can be added up and hashed, and an empty list gives None.
    """
    if value is None or isinstance(value, str):  # most values; the test for a mapping is slow
        return value
    if isinstance(value, Mapping):
        return ", ".join(str(readable(field)) for name, field in value.items() if field and name != "where")
    if not isinstance(value, list | tuple):
        return value
    if not value:
        return None
    if isinstance(value[0], int | float):
        return NumbersCell(value)
    return "; ".join(str(readable(entry)) for entry in value if entry is not None)
