"""The cells and types of every data frame. They are pandas' own, and survive saving and `drop_duplicates`."""

from __future__ import annotations

import json
from collections.abc import Callable, Mapping, Sequence
from functools import cache, partial
from typing import TYPE_CHECKING, Any, Final

from agendaparse.tabular.cells import flat
from agendaparse.tabular.definitions.columns import ColumnType
from agendaparse.tabular.rag_rows import aspect_columns
from agendaparse.utils.extras import import_pandas

if TYPE_CHECKING:
    import pandas as pd


class NumbersCell(tuple[float, ...]):
    """A tuple of numbers in a data frame. Unlike a plain tuple, it survives `to_sql`."""

    __slots__ = ()

    def __conform__(self, protocol: object) -> str:
        """Give `sqlite3` the numbers as JSON."""
        return json.dumps(self)


def _pairs(separator: str, pairs: Sequence[Mapping[str, str | None]]) -> str | None:
    return "; ".join(separator.join(filter(None, pair.values())) for pair in pairs) or None


LIST_CELLS: Final[Mapping[ColumnType, Callable[[Any], object]]] = {
    ColumnType.TEXTS: lambda texts: "; ".join(texts) or None,
    ColumnType.DECIMALS: NumbersCell,
    ColumnType.CLAUSES: partial(_pairs, " "),
    ColumnType.CELLS: partial(_pairs, ": "),
    ColumnType.DOCUMENTS: partial(_pairs, ", "),
    ColumnType.LOCATIONS: flat,
    ColumnType.ROW_LINES: flat,
}
"""How each type of list becomes one cell: "MBE; JP", "Cost: red; Time: green"."""

_DTYPES: Final = {
    ColumnType.DATE: "datetime64[ms]",
    ColumnType.INTEGER: "Int64",
    ColumnType.DECIMAL: "float64",
    ColumnType.BOOLEAN: "boolean",
    ColumnType.DECIMALS: "object",
}


def frame_cells(values: Sequence[Any], kind: ColumnType) -> Sequence[Any]:
    """Turn each list in a column into one cell."""
    to_cell = LIST_CELLS.get(kind)
    return [None if value is None else to_cell(value) for value in values] if to_cell else values


def frame_column(values: Sequence[Any], kind: ColumnType) -> pd.Series | pd.api.extensions.ExtensionArray:
    """Convert the values of a column. An array is quicker than a series, but would unpack tuples."""
    pandas, dtype = import_pandas(), _DTYPES.get(kind) or _text_dtype()
    return (pandas.Series if dtype == "object" else pandas.array)(frame_cells(values, kind), dtype=dtype)


@cache
def _text_dtype() -> Any:
    """The type for text in this version of pandas, which it cannot infer if all the values are missing."""
    return import_pandas().Series([""]).dtype


def frame_of_rows(rows: Sequence[Mapping[str, Any]], columns: Mapping[str, ColumnType]) -> pd.DataFrame:
    """Convert some columns of some rows."""
    converted = {name: frame_column([row.get(name) for row in rows], kind) for name, kind in columns.items()}
    return import_pandas().DataFrame(converted, copy=False)


def with_aspects(frame: pd.DataFrame, rows: Sequence[Mapping[str, Any]]) -> pd.DataFrame:
    """Add to the whole frame of some RAG rows a column for each aspect of a dashboard."""
    aspects = {name: frame_column(values, ColumnType.TEXT) for name, values in aspect_columns(rows).items()}
    return import_pandas().concat([frame, import_pandas().DataFrame(aspects)], axis=1) if aspects else frame
