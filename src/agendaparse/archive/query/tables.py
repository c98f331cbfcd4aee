"""The tables of an archive as Arrow, pandas or polars, read from the Parquet files when they are needed."""

from __future__ import annotations

import datetime as dt
from collections.abc import Callable, Collection, Container, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, fields, replace
from functools import cache, cached_property, partial
from typing import TYPE_CHECKING, Any

import pyarrow as pa
import pyarrow.compute as pc
import pyarrow.dataset as ds

from agendaparse.archive.filters import is_in, is_outside
from agendaparse.archive.linking.state import LinkState
from agendaparse.archive.query.agenda_applications import distinct_applications
from agendaparse.archive.query.cited_names import cited_names
from agendaparse.archive.query.decision_keys import with_decision_keys
from agendaparse.archive.query.decisions import DECISION_SOURCES, combine_decisions, recorded_decisions
from agendaparse.archive.query.editions import withdrawn_packs
from agendaparse.archive.query.exempt_rows import FLAGGED_TABLES, exempt_rows
from agendaparse.archive.query.frames import table_frame
from agendaparse.archive.query.interests import combine_interests
from agendaparse.archive.query.paper_flags import with_paper_flags
from agendaparse.archive.query.part_keys import PartKey, parts_with
from agendaparse.archive.query.person_names import name_sources, with_person_names
from agendaparse.archive.query.rows import Readers
from agendaparse.archive.query.shared_texts import table_of
from agendaparse.archive.query.similar_names import LIST_COLUMNS, with_similar_names
from agendaparse.archive.query.stored_files import FILE_COLUMNS, PackFile, files_by_pack
from agendaparse.archive.query.table_notes import note_on_table
from agendaparse.archive.query.unknown_names import list_names, warn_of_unknown_body
from agendaparse.archive.query.views import VIEWS
from agendaparse.archive.query.withdrawn_words import TABLES_THAT_QUOTE, without_withdrawn_words
from agendaparse.archive.storage.arrow_tables import check_columns, with_column
from agendaparse.archive.storage.manifest import Catalogue
from agendaparse.archive.storage.migrations import open_table
from agendaparse.errors import MissingExtraError, UsageError
from agendaparse.matching.names import ID_HASH_CHARS, name_patterns
from agendaparse.models import AgendaPack
from agendaparse.models.common import name_file
from agendaparse.models.lists import Result
from agendaparse.runtime.arguments import checks_types
from agendaparse.runtime.collector import collector_paused
from agendaparse.tabular.definitions.columns import ArchiveTable
from agendaparse.tabular.definitions.schema import PERSON_NAMES, RECORD_ID, RECORD_TABLES, TABLES
from agendaparse.tabular.table_names import TABLE_OF_FIELD, suggest_tables
from agendaparse.utils.advice import warn_caller

if TYPE_CHECKING:
    import pandas as pd
    import polars as pl

BATCH_ROWS = 10_000

_NORMALISED_COLUMNS = (
    "status", "kind", "outcome", "role", "vote", "direction", "basis", "severity", "colour", "state", "verdict",
)  # fmt: skip
"""How the names of columns with fixed values end. Checking a value reads its column, so no other is checked."""


@dataclass(frozen=True)
class TableReader(Result):
    """A lazy view of a table, or of some of its rows.

    It implements the Arrow C stream interface, so `polars.from_arrow`, `pyarrow.table` and DuckDB accept it.

    Attributes:
        name: Its name.
        catalogue: The chunks it is read from.
        condition: The filter on its rows, or None.
        compute: A function that returns the rows, for a table that is derived and not stored.
        keeps_spellings: Whether `name` and the like are as printed, and not each person's one name.
        part_key: A value that `condition` requires. Files without it are not read.
    """

    name: str
    catalogue: Catalogue
    condition: pc.Expression | None = None
    compute: Callable[[], pa.Table] | None = None
    keeps_spellings: bool = False
    part_key: PartKey | None = None

    @property
    def about(self) -> ArchiveTable:
        """The table's definition, with descriptions of its rows and columns."""
        return TABLES[self.name]

    @property
    def columns(self) -> tuple[str, ...]:
        """Names of its columns."""
        return self.about.names

    def __len__(self) -> int:
        """Number of rows."""
        if self.condition is None and self.compute is None and self.catalogue.repeats is None:
            return self.catalogue.rows(self.name)
        with self.catalogue.scanning(self.name):
            return int(self.dataset.count_rows(filter=self.condition))

    def __repr__(self) -> str:
        """Its name, size and columns."""
        return f"<{self.name}: {len(self):,} rows of {', '.join(self.columns)}>"

    def __getstate__(self) -> dict[str, object]:
        """Pickle a derived table as its rows, because the function that computes them may be local."""
        compute = self.compute and partial(pa.concat_tables, [self.compute()])
        return {field.name: getattr(self, field.name) for field in fields(self)} | {"compute": compute}

    def __arrow_c_stream__(self, requested_schema: object = None) -> object:
        """Export the rows through the Arrow C stream interface."""
        return self.to_arrow().__arrow_c_stream__(requested_schema)

    @cached_property
    def dataset(self) -> ds.Dataset:
        """The Parquet files as one Arrow dataset in the current schema, without the filter."""
        if self.compute is not None:
            return ds.dataset(self.compute())
        opened, key = self.catalogue.lookup_tables, ("dataset", self.name)  # each filter makes a new reader
        with self.catalogue.scanning(self.name):
            if key not in opened:
                opened[key] = open_table(self.catalogue, self.name)
            return parts_with(self.part_key, self.catalogue, self.name, opened[key]) if self.part_key else opened[key]

    def scanned(self) -> ds.Dataset:
        """Return the filtered rows as an Arrow dataset."""
        return ds.dataset(self.to_arrow()) if self._lacks_flags else self._scanned_as_flagged()

    def _scanned_as_flagged(self) -> ds.Dataset:
        """The filtered rows, in which `exempt` is not completed."""
        if self._names_people:
            stored = self.dataset.to_table(filter=self.condition)
            return ds.dataset(with_person_names(stored, self.name, self.catalogue))
        return self.dataset if self.condition is None else self.dataset.filter(self.condition)

    def as_printed(self) -> TableReader:
        """Return a lazy view of the stored rows, in which `name` and the like are as printed."""
        return replace(self, keeps_spellings=True)

    @property
    def _names_people(self) -> bool:
        """Whether the names of people are filled in as the rows are read."""
        return self.name in PERSON_NAMES and self.compute is None and not self.keeps_spellings

    @property
    def _lacks_flags(self) -> bool:
        """Whether `exempt` is completed as the rows are read. A view has not even the flags of its files."""
        is_view = self.name not in RECORD_TABLES
        return self.name in FLAGGED_TABLES and (is_view or not exempt_rows(self.catalogue).is_stored)

    def _read(self, columns: Sequence[str], read: Callable[..., pa.Table]) -> pa.Table:
        """Read some columns, or all, with a function that returns stored ones."""
        columns = columns or self.columns
        if "exempt" in columns and self._lacks_flags:
            stored = read(columns=list(dict.fromkeys([*columns, "id"])))
            return exempt_rows(self.catalogue).completed(stored).select(columns)
        if not (self._names_people and (sources := name_sources(self.name, columns))):
            return read(columns=list(columns))
        stored = read(columns=list(dict.fromkeys([*columns, *sources])))
        return with_person_names(stored, self.name, self.catalogue).select(columns)

    @checks_types()
    def filter(self, condition: pc.Expression | None) -> TableReader:
        """Return a lazy view of the rows that match an Arrow expression, such as `pc.field("ayes") > 40`."""
        if condition is None:
            return self
        if self._names_people and any(name in str(condition) for name in PERSON_NAMES[self.name]):
            return replace(self, condition=condition, compute=cache(self.to_arrow))  # the parts lack the one name
        if self.name in FLAGGED_TABLES and "exempt" in str(condition) and self._lacks_flags:
            return replace(self, condition=condition, compute=cache(self.to_arrow))
        both = condition if self.condition is None else self.condition & condition
        return replace(self, condition=both)

    def where(self, **values: object) -> TableReader:
        """Return a lazy view of the rows that have the given values, such as `status="red"`. None matches null.

        A date may be given as a datetime, or as ISO text: `meeting_date="2030-06-04"`.

        Raises:
            UsageError: The table has no such column, or the text for a date is not one.

        Warns:
            AgendaParseWarning: No row has a value such as "Red", but some have it in lower case. Or the archive has no
                council or committee with exactly this name. Or a page is below 1.
        """
        narrowed = self
        for column, value in values.items():
            if column not in self.columns:
                raise UsageError(
                    f"The table {self.name!r} has no column {column!r}.", remedy=f"It has: {', '.join(self.columns)}."
                )
            holds_dates = pa.types.is_date(self.about.schema.field(column).type)
            if isinstance(value, str) and holds_dates:
                value = _iso_date(column, value)
            elif isinstance(value, dt.datetime) and holds_dates:
                value = value.date() if value == value else None  # pandas' NaT stands for null
            elif column == "page" and isinstance(value, int) and value < 1:
                warn_caller(f"No row has page={value}, because pages are counted from 1.")
            elif isinstance(value, str) and column in ("council", "committee"):
                self._warn_of_unknown_name(column, value)
            elif isinstance(value, str) and column.endswith(_NORMALISED_COLUMNS):
                self._warn_of_wrong_case(column, value)
            field = pc.field(column)
            narrowed = narrowed.filter(field.is_null() if value is None else field == value)
        return narrowed

    def _tables_with_names(self) -> list[TableReader]:
        """A known body may have no rows here. So this table, which may be large, is read only if no meeting fits."""
        return [TableReader("meetings", self.catalogue), replace(self, condition=None, part_key=None)]

    def _warn_of_unknown_name(self, column: str, name: str) -> None:
        tables = self._tables_with_names()
        if not any(len(table.filter(pc.field(column) == name)) for table in tables):
            warn_caller(f"No {column} in the archive is called exactly {name!r}. {list_names(tables, column, name)}")

    def _warn_of_wrong_case(self, column: str, value: str) -> None:
        """Statuses and kinds are normalised: "Not started" is stored as "not_started"."""
        normalised = value.lower().replace(" ", "_")
        if normalised == value:
            return
        found = self.filter(is_in(column, {value, normalised})).to_arrow(column)[column].unique().to_pylist()
        if found == [normalised]:
            message = f"No row has {column}={value!r}. The values are in lower case: use {normalised!r}."
            warn_caller(message)

    @checks_types()
    def named(self, column: str, words: str | None) -> TableReader:
        """Return a lazy view of the rows in which a column has all the given words. None matches every row.

        Warns:
            AgendaParseWarning: The archive has no council or committee with these words.
        """
        if column == "council" and column in self.columns:
            warn_of_unknown_body(self._tables_with_names(), words)
        elif column == "committee" and column in self.columns:
            warn_of_unknown_body(self._tables_with_names(), None, words)
        return self.with_words(column, words)

    @checks_types()
    def with_words(self, column: str, words: str | None) -> TableReader:
        """Return the same view as `named`, without its warning, for a caller that tries several names."""
        narrowed = self
        for pattern in name_patterns(words):
            narrowed = narrowed.filter(pc.match_substring_regex(pc.field(column), pattern, ignore_case=True))
        return narrowed

    def head(self, count: int) -> TableReader:
        """Return a view of the first rows, without reading the others."""
        with self.catalogue.scanning(self.name):
            first = self._read((), partial(self.dataset.head, count, filter=self.condition))
        return replace(self, condition=None, compute=lambda: first)

    @checks_types()
    def to_arrow(self, *columns: str) -> pa.Table:
        """Read the given columns, or all of them, as an Arrow table."""
        with self.catalogue.scanning(self.name):
            try:
                return self._read(columns, partial(self.dataset.to_table, filter=self.condition))
            except pa.ArrowInvalid:
                check_columns(f"The table {self.name!r}", columns, self.columns)
                raise
            except pa.ArrowNotImplementedError as error:
                error.add_note(f"What to do: Give each column in {self.condition} one value of its own type.")
                raise

    @checks_types()
    def to_frame(self, *columns: str, brief: bool = True) -> pd.DataFrame:
        """Read the rows as a pandas data frame, in the order of their meetings' dates, with undated ones last.

        Args:
            *columns: Any columns of the whole frame, in the order wanted. The default is the main content, the meeting
                and a citation.
            brief: False adds all the other columns to that default, such as ids and boxes.
        """
        if note := note_on_table(self.name, self.catalogue):  # not in `to_arrow`, which the views also read it with
            warn_caller(note)
        return table_frame(self, columns, brief=brief, by_date=True)

    @checks_types()
    def to_polars(self, *columns: str) -> pl.DataFrame:
        """Read the given columns, or all of them, as a polars frame.

        Raises:
            UsageError: polars is not installed.
        """
        try:
            import polars as pl
        except ImportError as error:
            raise MissingExtraError("polars is not installed.", remedy="Run: pip install polars") from error
        frame = pl.from_arrow(self.to_arrow(*columns))
        assert isinstance(frame, pl.DataFrame)
        return frame

    @checks_types()
    def batches(self, *columns: str) -> Iterator[pa.RecordBatch]:
        """Read the rows batch by batch, for tables that do not fit in memory."""
        # File by file: the dataset as a whole would read many ahead.
        for fragment in self.dataset.get_fragments(filter=self.condition):
            with self.catalogue.scanning(self.name):
                part = self._read(columns, partial(fragment.to_table, self.about.schema, filter=self.condition))
            yield from part.to_batches(BATCH_ROWS)

    @checks_types()
    def rows(self, *columns: str) -> list[dict[str, Any]]:
        """Read the rows as dictionaries, column → value."""
        found: list[dict[str, Any]] = self.to_arrow(*columns).to_pylist()
        return found


class Tables(Result):
    """The tables of an archive by name: `tables["minutes"]` or `tables.minutes`.

    Each record is included once. `tables.all_minutes` and so on have it as often as it was published.
    It is no `Mapping`, because `tables.items` is a table. Loop over the names, or over `values()`.
    """

    def __init__(
        self,
        catalogue: Catalogue,
        only: Mapping[str, pc.Expression] | None = None,
        known: Collection[str] = (),
        part_key: PartKey | None = None,
    ) -> None:
        """Open the tables of a catalogue, optionally filtered.

        Args:
            catalogue: The archive.
            only: Column → filter for the tables that have that column. Tables with none of the columns are empty.
            known: The ids of top-level records to leave out, except in the `all_` tables.
            part_key: A value that the filters require, by which files are skipped.
        """
        self.catalogue = catalogue
        self._only = only
        self._known = known
        self._part_key = part_key

    def __reduce__(self) -> tuple[type[Tables], tuple[object, ...]]:
        """Pickle the catalogue and the filters, and nothing that was read."""
        return Tables, (self.catalogue, self._only, self._known, self._part_key)

    @cached_property
    def _readers(self) -> dict[str, TableReader]:
        read_copies = partial(TableReader("copies", self.catalogue).to_arrow, "id", "pack", "meeting_key", "whole_file")
        stored = once(self.catalogue, "copies", read_copies)
        not_a_copy = once(self.catalogue, "not a copy", lambda: is_outside(stored["id"].to_pylist()))
        is_current = ~is_in("pack", self.withdrawn) if self.withdrawn else None
        with_copies = {name: self._narrowed(TableReader(name, self.catalogue)) for name in TABLES}
        record = pc.replace_substring_regex(pc.field("id"), RECORD_ID, r"\1")
        is_new = ~record.isin(sorted(self._known)) if self._known else None
        # A copy that does not share a key with its original is not another meeting.
        unplaced = stored.filter(pc.field("meeting_key").is_null())["id"].to_pylist()
        documents = with_copies["meetings"].filter(is_outside(unplaced)).filter(is_new)
        readers = dict(with_copies)
        for condition in (not_a_copy, is_current):
            readers |= {name: readers[name].filter(condition) for name in RECORD_TABLES if condition is not None}
        readers["meetings"] = TableReader("meetings", self.catalogue, compute=cache(lambda: _meetings(documents)))
        hidden = self.withdrawn.union(stored.filter(pc.field("whole_file"))["pack"].unique().to_pylist())
        if hidden or self._known:
            doubted = None if self._known else hidden
            records = [readers[name].filter(is_new) for name in ("agenda_items", "minutes", "reports")]
            readers["items"] = replace(
                readers["items"], compute=partial(_items, with_copies["items"], records, doubted)
            )
        readers["decisions"] = replace(with_copies["decisions"], compute=cache(lambda: _decisions(readers)))
        readers["interests"] = TableReader("interests", self.catalogue, compute=cache(lambda: _interests(readers)))
        listed = cache(partial(_agenda_applications, self.catalogue))
        readers["agenda_applications"] = replace(with_copies["agenda_applications"], compute=listed)
        persons = TableReader("persons", self.catalogue)
        readers["persons"] = self._narrowed(replace(persons, compute=cache(lambda: _persons(persons))))
        if self.withdrawn:
            for name in TABLES_THAT_QUOTE:
                cleaned = cache(partial(without_withdrawn_words, readers[name], self.withdrawn))
                readers[name] = replace(readers[name], compute=cleaned)
        whole = self.whole  # an outcome may be in any paper
        readers |= {name: replace(with_copies[name], compute=cache(partial(_view, name, whole))) for name in VIEWS}
        readers |= {name: readers[name].filter(is_new) for name in (*RECORD_TABLES, *VIEWS) if self._known}
        readers |= {f"all_{name}": with_copies[name] for name in RECORD_TABLES}
        return readers

    @property
    def whole(self) -> Tables:
        """The tables of the whole archive. All its meetings share them, so that each view is computed once."""
        return self if self._only is None else once(self.catalogue, "whole", partial(Tables, self.catalogue))

    @property
    def meeting_key(self) -> str | None:
        """The key of the meeting that they are narrowed to, if it has one."""
        key = self._part_key
        return key.value if key and key.column == "meeting_key" else None

    @cached_property
    def withdrawn(self) -> set[str]:
        """The packs that were saved over or redacted. Only the `all_` tables have their records."""
        return once(
            self.catalogue, "withdrawn", partial(withdrawn_packs, partial(TableReader, catalogue=self.catalogue))
        )

    @cached_property
    def json_names(self) -> dict[str, str]:
        """The name of the stored JSON of each pack of the archive."""
        read = partial(TableReader("files", self.catalogue).rows, "pack", "json")
        return once(self.catalogue, "json names", lambda: {row["pack"]: row["json"] for row in read() if row["json"]})

    def reopened(self) -> Tables:
        """Return the same tables, without anything that was read from them."""
        return Tables(self.catalogue, self._only, self._known, self._part_key)

    def _narrowed(self, reader: TableReader) -> TableReader:
        if self._only is None:
            return reader
        documents = (condition for column, condition in self._only.items() if column in reader.columns)
        key = self._part_key
        # An item may start in another pack than its meeting's, but a record is always in its own.
        if key and key.column in reader.columns and (key.column != "pack" or reader.name in RECORD_TABLES):
            reader = replace(reader, part_key=key)
        return reader.filter(next(documents, pc.scalar(False)))

    def __getitem__(self, name: str) -> TableReader:
        """A table by name."""
        if name not in self._readers:
            raise KeyError(_no_such_table(name))
        return self._readers[name]

    def __getattr__(self, name: str) -> TableReader:
        """A table by name."""
        if not name.startswith("_") and name in self._readers:
            return self._readers[name]
        raise AttributeError(_no_such_table(name))

    def __dir__(self) -> list[str]:
        """Its attributes and the names of the tables, for completion with Tab."""
        return [*super().__dir__(), *self._readers]

    def _ipython_key_completions_(self) -> list[str]:
        return list(self._readers)

    def __iter__(self) -> Iterator[str]:
        """Names of the tables that hold each record once."""
        return iter(TABLES)

    def __len__(self) -> int:
        """Number of these tables."""
        return len(TABLES)

    def __contains__(self, name: object) -> bool:
        """Whether there is a table of a name."""
        return name in self._readers

    def keys(self) -> list[str]:
        """Names of the tables that hold each record once, so that `dict(tables)` works."""
        return list(self)

    def values(self) -> list[TableReader]:
        """The tables that hold each record once."""
        return [self[name] for name in self]

    def __repr__(self) -> str:
        """Names and sizes."""
        return "\n".join(f"{name:<18} {listed_size(self[name]):>10}" for name in self)


def listed_size(table: TableReader) -> str:
    """Return the number of rows, for a list of tables. Figures are not counted, as that reads every stored result."""
    return "uncounted" if table.name == "figures" else f"{len(table):,}"


def _no_such_table(name: str) -> str:
    if name in TABLE_OF_FIELD:
        return f"an archive has no table {name!r}; use {TABLE_OF_FIELD[name]!r}"
    return f"an archive has no table {name!r}. {suggest_tables(str(name), TABLES)}"


def _iso_date(column: str, text: str) -> dt.date:
    try:
        return dt.datetime.fromisoformat(text).date()
    except ValueError as error:
        raise UsageError(
            f"The column {column!r} holds dates, and {text!r} is not one.",
            remedy='Give a datetime.date, or text such as "2030-06-04".',
        ) from error


def once[T](catalogue: Catalogue, name: str, compute: Callable[[], T]) -> T:
    """Compute something about a whole archive once, and not again for the tables of each meeting."""
    if (name,) not in catalogue.lookup_tables:
        catalogue.lookup_tables[name,] = compute()
    found: T = catalogue.lookup_tables[name,]
    return found


def _items(stored: TableReader, records: Iterable[TableReader], packs: Collection[str] | None) -> pa.Table:
    """The rows of `items`. Those from some packs, or from all, are left out unless a visible record belongs to them."""
    used: set[str] = set()
    for table in records:
        used.update(table.to_arrow("item_id")["item_id"].unique().to_pylist())
    is_kept = is_in("id", used) if packs is None else is_in("id", used) | ~is_in("pack", packs)
    return stored.filter(is_kept).to_arrow()


def _agenda_applications(catalogue: Catalogue) -> pa.Table:
    stored = TableReader("agenda_applications", catalogue)
    rows = [row for batch in stored.batches() for row in batch.to_pylist()]
    preferred = {row["id"]: row["same_as"] for row in TableReader("copies", catalogue).rows("id", "same_as")}
    supplements = {row["pack"] for row in TableReader("meetings", catalogue).where(supplement=True).rows("pack")}
    return pa.Table.from_pylist(distinct_applications(rows, preferred, supplements), stored.about.schema)


def _decisions(readers: Readers) -> pa.Table:
    rows = {name: readers[name].rows(*columns) for name, columns in DECISION_SOURCES.items()}
    files = all_cited_files(readers["files"].catalogue)
    minuted = combine_decisions(rows, files)
    recorded = pa.Table.from_pylist(recorded_decisions(readers, files), minuted.schema)
    return with_paper_flags(with_decision_keys(pa.concat_tables([minuted, recorded])), readers, files)


@collector_paused()
def _view(name: str, tables: Tables) -> pa.Table:
    """Compute one of `VIEWS`, and add the file of each row."""
    files = all_cited_files(tables.catalogue)
    rows = list(VIEWS[name](tables))
    for row in rows:
        file = files.get(row["pack"], PackFile())
        needs_review = row.get("needs_review") or file.needs_review
        row.update(file=file.name_for(row), url=file.url, needs_review=needs_review)
    return with_paper_flags(table_of(rows, TABLES[name].schema), tables, files)


def _interests(readers: Readers) -> pa.Table:
    files = all_cited_files(readers["files"].catalogue)
    return with_paper_flags(combine_interests(readers["declarations"].rows(), readers, files), readers, files)


def _persons(stored: TableReader) -> pa.Table:
    attendance = TableReader("attendance", stored.catalogue).as_printed().rows(*LIST_COLUMNS)
    unnamed = LinkState.load(stored.catalogue.store).unnamed_packs
    return pa.Table.from_pylist(with_similar_names(stored.rows(), attendance, unnamed), stored.about.schema)


def _meetings(documents: TableReader) -> pa.Table:
    """The view `meetings`: one row for each meeting that was held."""
    table = documents.to_arrow()
    superseded = _superseded(documents.catalogue)
    not_held = table.filter(pc.field("not_held").is_valid())["meeting_key"].combine_chunks()
    table = table.filter(~pc.field("meeting_key").isin(not_held)) if len(not_held) else table
    return combine_meetings(table, superseded)


def _superseded(catalogue: Catalogue) -> set[str]:
    """The rows of `all_meetings` to which another edition is preferred."""
    agendas = TableReader("links", catalogue).where(kind="republished").rows("to_pack")
    copies = TableReader("copies", catalogue).filter(pc.match_substring(pc.field("id"), "/minutes/"))
    return {f"{row['to_pack'][:ID_HASH_CHARS]}/meeting" for row in agendas} | set(
        copies.to_arrow("id")["id"].to_pylist()
    )


def combine_meetings(documents: pa.Table, superseded: Container[str] = ()) -> pa.Table:
    """Combine rows of `all_meetings` into one row per meeting: the preferred document's, filled in from the others."""
    ids = pc.coalesce(documents["meeting_key"], documents["id"])
    counts = pc.value_counts(ids)
    several = pc.is_in(ids, value_set=counts.field("values").filter(pc.greater(counts.field("counts"), 1)))
    groups: dict[str, list[dict[str, Any]]] = {}
    for row in sorted(documents.filter(several).to_pylist(), key=lambda row: _preference(row, superseded)):
        groups.setdefault(row["meeting_key"], []).append(row | {"id": row["meeting_key"]})
    documents = with_column(documents, "id", ids)
    rows = []
    for first, *others in groups.values():
        agenda = next((row for row in (first, *others) if row["source"] == "agenda"), first)
        filled = {name: next((row[name] for row in (first, *others) if row[name]), None) for name in _MERGED_COLUMNS}
        papers = list(dict.fromkeys(row["pack"] for row in (first, *others)))
        rows.append({**first, **filled, "supplement": agenda["supplement"], "papers": papers})
    return pa.concat_tables([documents.filter(pc.invert(several)), pa.Table.from_pylist(rows, documents.schema)])


_MERGED_COLUMNS = ("time", "concluded", "venue", "kind", "published", "agenda_item", "next_meeting", "notices")


def _preference(row: Mapping[str, Any], superseded: Container[str]) -> tuple[int, bool, bool, bool, int, int, str]:
    """Sort key for the documents of a meeting: approved minutes, drafts, the latest agenda, supplements, reports."""
    published = row["published"].toordinal() if row["published"] else 0
    kind = ("minutes", "agenda", "report").index(row["source"])
    is_supplement = bool(row["supplement"])
    is_superseded = row["id"] in superseded
    return kind, is_supplement, is_superseded, bool(row["draft"]), -published, -(row["items"] or 0), row["pack"]


def load_pack(tables: Tables, pack: str) -> AgendaPack:
    """Load the stored result of a pack for a meeting, which may have several. So each record names its file."""
    loaded = exempt_rows(tables.catalogue).load(tables.json_names[pack])
    name_file(loaded, all_cited_files(tables.catalogue)[pack].name, pack)
    return loaded


def cited_files(catalogue: Catalogue, packs: Collection[str]) -> dict[str, PackFile]:
    """Return the files that some packs were read from, by `pack`. The URL may be that of a duplicate."""
    rows = TableReader("files", catalogue).filter(is_in("pack", packs)).rows(*FILE_COLUMNS)
    return files_by_pack(rows, cited_names(catalogue))


def all_cited_files(catalogue: Catalogue) -> Mapping[str, PackFile]:
    """Return the same for every pack. They are read once, for the callers that ask about many in turn."""
    files = TableReader("files", catalogue)
    return once(catalogue, "files of packs", lambda: files_by_pack(files.rows(*FILE_COLUMNS), cited_names(catalogue)))
