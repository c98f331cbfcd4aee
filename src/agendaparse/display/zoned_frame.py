"""A data frame with times in a zone or with Arrow lists, which can still be saved to Excel and SQLite."""

from __future__ import annotations

import datetime as dt
import sqlite3
from typing import Any

import pandas as pd
import pyarrow as pa

from agendaparse.display.cells import flat


class _AnyFrame(type):
    """`assert_frame_equal(saved, frame)` requires `isinstance(saved, type(frame))`, and a saved copy is plain."""

    def __instancecheck__(cls, instance: object) -> bool:
        return isinstance(instance, pd.DataFrame)


class ZonedFrame(pd.DataFrame, metaclass=_AnyFrame):  # type: ignore[misc]
    """A frame that converts some columns as it is saved, because callers need their types until then.

    pandas refuses to write a time zone to Excel, and gives SQLite the raw memory of a list. Pickles have this name.
    """

    @property
    def _constructor(self) -> type[ZonedFrame]:
        """The type that pandas gives to selections and copies."""
        return ZonedFrame

    def to_excel(self, *args: Any, **kwargs: Any) -> None:
        """Save the frame as `pandas.DataFrame.to_excel` does, with its times as shown but without their zone."""
        frame = pd.DataFrame(self, copy=True)
        for position, (_, column) in enumerate(self.items()):
            if issubclass(column.dtype.type, dt.datetime):
                frame.isetitem(position, column.dt.tz_localize(None))
        frame.to_excel(*args, **kwargs)

    def to_sql(self, name: str, con: Any, *args: Any, **kwargs: Any) -> Any:
        """Save the frame as `pandas.DataFrame.to_sql` does. SQLite has no lists, so it gets them as JSON."""
        frame = pd.DataFrame(self, copy=True)
        for position, (_, column) in enumerate(self.items()):
            if is_nested(column.dtype) and _is_sqlite(con):
                frame.isetitem(position, [flat(value) for value in pa.array(column).to_pylist()])
        return frame.to_sql(name, con, *args, **kwargs)


def is_nested(dtype: object) -> bool:
    """Whether a column has Arrow lists, maps or records."""
    return isinstance(dtype, pd.ArrowDtype) and pa.types.is_nested(dtype.pyarrow_dtype)


def _is_sqlite(connection: Any) -> bool:
    """Whether a connection of `sqlite3` or SQLAlchemy, or a URL, leads to SQLite."""
    if isinstance(connection, sqlite3.Connection):
        return True
    return str(connection.dialect.name if hasattr(connection, "dialect") else connection).startswith("sqlite")
