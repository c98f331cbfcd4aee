"""A pandas column of Arrow lists that SQLite stores as JSON. pandas would give it a list's raw memory."""

from __future__ import annotations

import copy
from typing import Any, SupportsIndex

import numpy as np
import pandas as pd
import pyarrow as pa

from agendaparse.tabular.cells import flat


class _ListCell(np.ndarray[Any, Any]):
    """A list that `sqlite3` converts to JSON. It prints and pickles as pandas' own cell, which is a plain array."""

    scalar: pa.Scalar | None = None  # an array that NumPy derives from a cell has none

    def __conform__(self, protocol: object) -> object:
        return None if self.scalar is None else flat(self.scalar.as_py())

    def __repr__(self) -> str:
        return repr(np.asarray(self))

    def __reduce_ex__(self, protocol: SupportsIndex) -> Any:
        return copy.copy, (np.asarray(self),)

    def __array_wrap__(self, array: Any, *_: Any) -> Any:
        """Make a sum or another result an ordinary number or array."""
        return np.asarray(array)[()]


class ListColumn(pd.arrays.ArrowExtensionArray):  # type: ignore[misc]
    """The values of such a column. Its `dtype` and the type of its frame are pandas' own.

    pandas gives this class to the results of `explode` and `map` too, so it may hold values of any type.
    """

    def astype(self, dtype: Any, copy: bool = True) -> Any:
        """Convert the values. `DataFrame.to_sql` asks for objects, which it passes to the database."""
        values = super().astype(dtype, copy=copy)
        if _holds_lists(self.dtype) and isinstance(values, np.ndarray) and values.dtype == object:
            for position, scalar in enumerate(self.__arrow_array__()):
                if scalar.is_valid:
                    cell = values[position].view(_ListCell)
                    cell.scalar = scalar
                    values[position] = cell
        return values

    def __reduce__(self) -> Any:
        """Pickle it as pandas' own array, so that it opens without this library."""
        return pd.arrays.ArrowExtensionArray(self.__arrow_array__()).__reduce__()


def _holds_lists(dtype: object) -> bool:
    return isinstance(dtype, pd.ArrowDtype) and pa.types.is_list(dtype.pyarrow_dtype)


def convert_list_columns(frame: pd.DataFrame) -> None:
    """Give each column of Arrow lists a `ListColumn`, in place."""
    for position, dtype in enumerate(frame.dtypes):
        if _holds_lists(dtype):
            frame.isetitem(position, ListColumn(frame.iloc[:, position].array.__arrow_array__()))
