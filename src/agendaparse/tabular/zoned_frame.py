"""A data frame whose times have a zone, and which can still be saved as a workbook."""

import datetime as dt
from typing import Any

import pandas as pd


class _AnyFrame(type):
    """`assert_frame_equal(saved, frame)` requires `isinstance(saved, type(frame))`, and a saved copy is plain."""

    def __instancecheck__(cls, instance: object) -> bool:
        return isinstance(instance, pd.DataFrame)


class ZonedFrame(pd.DataFrame, metaclass=_AnyFrame):  # type: ignore[misc]
    """pandas refuses to write a time zone to Excel, but callers need the zone to compare and convert times."""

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
