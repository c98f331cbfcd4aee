"""The tables of an archive as Arrow, pandas or polars, read from the Parquet files when they are needed."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping
from dataclasses import dataclass, replace
from functools import cache, cached_property
from typing import TYPE_CHECKING, Any

import pyarrow as pa
import pyarrow.compute as pc
import pyarrow.dataset as ds

from agendaparse.archive.definitions.columns import SCHEMA_VERSION, ArchiveTable
from agendaparse.archive.definitions.content_tables import RECORD, RECORDS, TABLES
from agendaparse.archive.names import name_patterns
from agendaparse.archive.storage.manifest import Catalogue
from agendaparse.archive.storage.migrations import STEPS, read_parts
from agendaparse.errors import UsageError

if TYPE_CHECKING:
    import pandas as pd
    import polars as pl


@dataclass(frozen=True)
class TableReader:
    """One table, or the rows of it that were asked for.

    It has an Arrow C stream, so `polars.from_arrow`, `pyarrow.table` and DuckDB take it as it is.

    Attributes:
        name: Its name.
        catalogue: The chunks it is read from.
        condition: What its rows must fulfil, or None for all.
        made: What gives its rows, where they do not stand in the files as they are.
    """

    name: str
    catalogue: Catalogue
    condition: pc.Expression | None = None
    made: Callable[[], pa.Table] | None = None

    @property
    def about(self) -> ArchiveTable:
        """What its rows and columns mean."""
        return TABLES[self.name]

    @property
    def columns(self) -> tuple[str, ...]:
        """Names of its columns."""
        return self.about.names

    def __len__(self) -> int:
        """Number of rows."""
        if self.condition is None and self.made is None:
            return self.catalogue.rows(self.name)
        return int(self.dataset.count_rows(filter=self.condition))

    def __repr__(self) -> str:
        """Its name, size and columns."""
        return f"<{self.name}: {len(self):,} rows of {', '.join(self.columns)}>"

    def __arrow_c_stream__(self, requested_schema: object = None) -> object:
        """Hand the rows over to any library that speaks Arrow."""
        return self.to_arrow().__arrow_c_stream__(requested_schema)

    @cached_property
    def dataset(self) -> ds.Dataset:
        """The Parquet files as one Arrow dataset under the schema of today."""
        if self.made is not None:
            return ds.dataset(self.made())
        schema, store = self.about.schema, self.catalogue.store
        if outdated(self.catalogue, self.name):
            return ds.dataset([ds.dataset(part) for part in read_parts(self.catalogue, self.name)])
        filesystem = None if store.local is not None else store.filesystem
        paths = self.catalogue.paths(self.name)
        if not paths:
            return ds.dataset(schema.empty_table())
        return ds.dataset(paths, schema=schema, format="parquet", filesystem=filesystem)

    def scanned(self) -> ds.Dataset:
        """The rows as a dataset, for what takes one."""
        return self.dataset if self.condition is None else self.dataset.filter(self.condition)

    def filter(self, condition: pc.Expression | None) -> TableReader:
        """Take only some rows.

        Args:
            condition: An Arrow expression, such as `pyarrow.compute.field("ayes") > 40`.

        Returns:
            The table with fewer rows; nothing is read yet.
        """
        if condition is None:
            return self
        both = condition if self.condition is None else self.condition & condition
        return replace(self, condition=both)

    def where(self, **values: object) -> TableReader:
        """Take only the rows that have these values, by column.

        Args:
            **values: Column → value, None for null.

        Returns:
            The table with fewer rows; nothing is read yet.

        Raises:
            UsageError: The table has no such column.
        """
        narrowed = self
        for column, value in values.items():
            if column not in self.columns:
                raise UsageError(
                    f"The table {self.name!r} has no column {column!r}.", remedy=f"It has: {', '.join(self.columns)}."
                )
            field = pc.field(column)
            narrowed = narrowed.filter(field.is_null() if value is None else field == value)
        return narrowed

    def named(self, column: str, words: str | None) -> TableReader:
        """Take only the rows in which a name has all the words asked for; all rows when None."""
        narrowed = self
        for pattern in name_patterns(words):
            narrowed = narrowed.filter(pc.match_substring_regex(pc.field(column), pattern, ignore_case=True))
        return narrowed

    def to_arrow(self, *columns: str) -> pa.Table:
        """Read the rows as an Arrow table.

        Args:
            *columns: Columns wanted; all when none is named.

        Returns:
            The table.
        """
        return self.dataset.to_table(columns=list(columns) or None, filter=self.condition)

    def to_pandas(self, *columns: str) -> pd.DataFrame:
        """Read the rows as a pandas frame whose columns are the Arrow columns themselves, without a copy.

        Args:
            *columns: Columns wanted; all when none is named.

        Returns:
            The frame; missing values are `pandas.NA`.
        """
        import pandas as pd

        frame: pd.DataFrame = self.to_arrow(*columns).to_pandas(types_mapper=pd.ArrowDtype)
        return frame

    def to_polars(self, *columns: str) -> pl.DataFrame:
        """Read the rows as a polars frame, which takes over the Arrow columns.

        Args:
            *columns: Columns wanted; all when none is named.

        Returns:
            The frame.

        Raises:
            UsageError: polars is not installed.
        """
        try:
            import polars as pl
        except ImportError as error:
            raise UsageError("polars is not installed.", remedy="Run: pip install polars") from error
        frame = pl.from_arrow(self.to_arrow(*columns))
        assert isinstance(frame, pl.DataFrame)
        return frame

    def batches(self, *columns: str) -> Iterator[pa.RecordBatch]:
        """Read the rows batch by batch, for tables that do not fit into memory."""
        # File by file: the dataset as a whole would read many ahead.
        for fragment in self.dataset.get_fragments(filter=self.condition):
            yield from fragment.to_batches(
                schema=self.about.schema, columns=list(columns) or None, filter=self.condition, batch_size=10_000
            )

    def rows(self, *columns: str) -> list[dict[str, Any]]:
        """Read the rows as dictionaries, column → value."""
        found: list[dict[str, Any]] = self.to_arrow(*columns).to_pylist()
        return found


class Tables(Mapping[str, TableReader]):
    """The tables of an archive by name: `tables["minutes"]` or `tables.minutes`.

    Each record counts once. `tables.all_minutes` and so on have it as often as it was published.
    """

    def __init__(self, catalogue: Catalogue, only: Mapping[str, pc.Expression] | None = None) -> None:
        """Take the tables of a catalogue, or some of their rows.

        Args:
            catalogue: The archive.
            only: Column → what the rows of tables that have it must fulfil; tables with none of them have no rows.
        """
        self.catalogue, self._only = catalogue, only

    @cached_property
    def _readers(self) -> dict[str, TableReader]:
        copies = TableReader("copies", self.catalogue).to_arrow("id")["id"].combine_chunks()
        record = pc.replace_substring_regex(pc.field("id"), RECORD, r"\1")
        once = ~record.isin(copies) if len(copies) else None
        whole = {name: self._narrowed(TableReader(name, self.catalogue)) for name in TABLES}
        known = pc.field("meeting_key").is_valid()  # a copy of minutes without a day is no other meeting
        told = whole["meetings"].filter(None if once is None else once | known)
        readers = {name: reader.filter(once) if name in RECORDS else reader for name, reader in whole.items()}
        readers["meetings"] = TableReader(told.name, self.catalogue, made=cache(lambda: each_meeting(told.to_arrow())))
        return readers | {f"all_{name}": whole[name] for name in RECORDS}

    def _narrowed(self, reader: TableReader) -> TableReader:
        if self._only is None:
            return reader
        told = (condition for column, condition in self._only.items() if column in reader.columns)
        return reader.filter(next(told, pc.scalar(False)))

    def __getitem__(self, name: str) -> TableReader:
        """A table by name."""
        return self._readers[name]

    def __getattr__(self, name: str) -> TableReader:
        """A table by name."""
        if not name.startswith("_") and name in self._readers:
            return self._readers[name]
        raise AttributeError(f"an archive has no table {name!r}; it has {', '.join(TABLES)}")

    def __iter__(self) -> Iterator[str]:
        """Names of the tables that hold each record once."""
        return iter(TABLES)

    def __len__(self) -> int:
        """Number of these tables."""
        return len(TABLES)

    def __repr__(self) -> str:
        """Names and sizes."""
        return "\n".join(f"{name:<18} {len(reader):>10,}" for name, reader in self.items())


def each_meeting(told: pa.Table) -> pa.Table:
    """Put the rows in which papers tell of one meeting together.

    Args:
        told: Rows of `all_meetings`.

    Returns:
        A row for each meeting: that of the paper which counts most, its gaps filled from the others.
    """
    ids = pc.coalesce(told["meeting_key"], told["id"])
    counts = pc.value_counts(ids)
    several = pc.is_in(ids, value_set=counts.field("values").filter(pc.greater(counts.field("counts"), 1)))
    told = told.set_column(0, told.schema.field(0), ids)
    groups: dict[str, list[dict[str, Any]]] = {}
    for row in sorted(told.filter(several).to_pylist(), key=_weight):
        groups.setdefault(row["id"], []).append(row)
    rows = []
    for first, *others in groups.values():
        agenda = next((row for row in (first, *others) if row["source"] == "agenda"), first)
        filled = {name: next((row[name] for row in (first, *others) if row[name]), None) for name in _FILLED}
        papers = list(dict.fromkeys(row["pack"] for row in (first, *others)))
        rows.append({**first, **filled, "supplement": agenda["supplement"], "papers": papers})
    return pa.concat_tables([told.filter(pc.invert(several)), pa.Table.from_pylist(rows, told.schema)])


_FILLED = ("time", "concluded", "venue", "kind", "published", "agenda_item", "next_meeting", "notices")


def _weight(row: Mapping[str, Any]) -> tuple[int, bool, int, int, str]:
    """Order of papers on one meeting: approved minutes, drafts, the last edition of the agenda, what adds to it."""
    published = row["published"].toordinal() if row["published"] else 0
    kind = ("minutes", "agenda", "report").index(row["source"])
    return kind, bool(row["draft"] or row["supplement"]), -published, -(row["items"] or 0), row["pack"]


def outdated(catalogue: Catalogue, name: str) -> bool:
    """Say whether some part of a table must be brought to the schema of today by more than null columns."""
    held = [manifest.schema_version for manifest in catalogue.chunks.values() if name in manifest.tables]
    return any(name in STEPS.get(step, {}) for version in held for step in range(version, SCHEMA_VERSION))
