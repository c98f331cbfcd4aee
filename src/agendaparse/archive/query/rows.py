"""Index rows for the joins that views make."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Callable, Iterable
from operator import itemgetter
from typing import TYPE_CHECKING, Any, Protocol

from agendaparse.utils.grouping import group_by

if TYPE_CHECKING:
    from agendaparse.archive.query.tables import TableReader

Row = dict[str, Any]


class Readers(Protocol):
    """Tables by name."""

    def __getitem__(self, name: str, /) -> TableReader:
        """A table by name."""


def by_id(table: TableReader, *columns: str) -> dict[str, Row]:
    """Read `id` and some other columns of a table."""
    return {row["id"]: row for row in table.rows("id", *columns)}


def without_flags(table: TableReader) -> list[Row]:
    """Read all columns but `exempt`, for which the stored results of an older archive would be opened."""
    return table.rows(*(column for column in table.columns if column != "exempt"))


def grouped[T](rows: Iterable[T], key: str | Callable[[T], object]) -> defaultdict[Any, list[T]]:
    """Group rows by a column or a function, keeping their order."""
    key_of: Callable[[Any], object] = itemgetter(key) if isinstance(key, str) else key
    return group_by(rows, key_of)
