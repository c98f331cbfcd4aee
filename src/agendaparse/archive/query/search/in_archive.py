"""Search an archive, or the part of it that passes some filters."""

import datetime as dt
import sqlite3
from collections import defaultdict
from collections.abc import Callable, Sequence
from functools import cache, cached_property
from itertools import groupby

import pyarrow as pa
import pyarrow.compute as pc

from agendaparse.archive.filters import is_in
from agendaparse.archive.query.cited_names import cited_names
from agendaparse.archive.query.exempt_rows import exempt_rows
from agendaparse.archive.query.known_records import known_records
from agendaparse.archive.query.rows import Row
from agendaparse.archive.query.search.archive_figures import FigureSearch
from agendaparse.archive.query.search.archive_index import OnProgress, SearchIndex
from agendaparse.archive.query.search.hits import SearchResults
from agendaparse.archive.query.search.index import item_key
from agendaparse.archive.query.search.index_file import ROW_BITS, is_damage
from agendaparse.archive.query.search.ranking import Search, check_kind
from agendaparse.archive.query.search.scope import Filters, Scope, Searched, SearchedItem
from agendaparse.archive.query.stored_files import FILE_COLUMNS, files_by_pack
from agendaparse.archive.query.tables import Tables
from agendaparse.archive.storage.migrations import read_part
from agendaparse.grammar import lazy_regex as regex
from agendaparse.matching.names import name_patterns
from agendaparse.models.figure import Figure, FigureUnit
from agendaparse.tabular.definitions.schema import TABLES

_BLOCK_ROWS = 32
_REPRINT_COLUMNS = ("pack", "source", "name", "url", "meeting", "item_id")
_MEETING_COLUMNS = ("council", "committee", "meeting_date")


class Searcher(SearchIndex):
    """An index that can be searched. It keeps the last scope, since the next search usually has the same filters."""

    _last: tuple[object, Scope] | None = None

    def search(
        self,
        words: str,
        filters: Filters,
        limit: float | None,
        progress: OnProgress | None = None,
        *,
        near: bool = True,
    ) -> SearchResults:
        """Update the index, and return the best matches and, with `near`, near matches; see `Archive.search`."""
        return self._run(lambda scope: Search(scope, words, filters).results(limit, near=near), filters, progress)

    def figures(
        self,
        words: str,
        year: str | None,
        unit: FigureUnit,
        filters: Filters,
        limit: float | None,
        progress: OnProgress | None,
    ) -> list[Figure]:
        """Update the index and its figures, and return the likeliest; see `Archive.figures`."""
        exempt = exempt_rows(self.tables.catalogue)

        def query(scope: Scope) -> list[Figure]:
            return FigureSearch(scope, words, filters, year, unit, exempt).results(limit)

        return self._run(query, filters, progress, unit)

    def _run[T](
        self, query: Callable[[Scope], T], filters: Filters, progress: OnProgress | None, unit: FigureUnit | None = None
    ) -> T:
        """Run a query over what passes the filters, and again with a new index if that is damaged."""
        check_kind(filters.kind)
        try:
            with self.up_to_date(progress, unit):
                return query(self._scope(filters))
        except sqlite3.DatabaseError as error:
            if not is_damage(error):
                raise
        self.clear()
        self._last = None
        with self.up_to_date(progress, unit):
            return query(self._scope(filters))

    def _scope(self, filters: Filters) -> Scope:
        key = filters, self.db.execute("select * from chunks").fetchall()  # another process may rebuild the index
        if self._last is None or self._last[0] != key:
            self._last = key, _ArchiveScope(self, filters)
        return self._last[1]


class _ArchiveScope:
    """The `Scope` of the parts of an archive that pass some filters."""

    def __init__(self, index: SearchIndex, filters: Filters) -> None:
        """Apply the filters, other than `kind`."""
        self._tables = index.tables
        self.db = index.db
        self.size = index.tables.catalogue.rows("paragraphs")
        self.copies = frozenset(index.tables["copies"].to_arrow("id")["id"].to_pylist())
        of_files = index.tables["copies"].where(whole_file=True).rows("pack", "to_pack", "differs")
        self.originals = {row["pack"]: row for row in of_files}
        self.files = files_by_pack(index.tables["files"].rows(*FILE_COLUMNS), cited_names(index.tables.catalogue))
        recent = None if filters.added is None else pc.field("added") >= filters.added
        self._files = index.tables["files"].filter(recent)
        added = None if recent is None else {row["pack"] for row in self._files.where(status="parsed").rows("pack")}
        self.known = set() if added is None else known_records(index.tables, added)
        names = [name_patterns(filters.council), name_patterns(filters.committee)]

        @cache
        def passes(council: str, committee: str, date: str) -> bool:
            pairs = (
                (pattern, name) for some, name in zip(names, (council, committee), strict=True) for pattern in some
            )
            in_period = str(filters.since or "") <= date <= str(filters.until or dt.date.max)
            return in_period and all(regex.compile(pattern, regex.IGNORECASE).search(name) for pattern, name in pairs)

        reprints = _reprints(index.tables, self._files.where(status="duplicate").rows(*_REPRINT_COLUMNS))
        repeated = self._repeated_packs()
        withdrawn = () if filters.all_editions else index.tables.withdrawn
        self.parts: dict[int, list[SearchedItem]] = {}
        for number, *values, is_minutes in index.db.execute("select * from parts"):
            own = SearchedItem(*values)
            if own.pack in withdrawn or own.pack in repeated.get(number >> ROW_BITS, ()):
                continue
            items = [own] if added is None or own.pack in added else []
            if own.pack in reprints and not is_minutes:  # minutes belong only to the meeting that they record
                items += [reprint for reprint in reprints[own.pack] if reprint.meeting != own.meeting]
            if items := [item for item in items if passes(*item.meeting)]:
                self.parts[number] = items

    def _repeated_packs(self) -> dict[int, set[str]]:
        """The packs that are searched in another chunk since a sync, by the number of the chunk that repeats them."""
        repeats = self._tables.catalogue.repeats
        if repeats is None:
            return {}
        chunks = self.db.execute("select number, name from chunks")
        return {number: repeats.packs[name] for number, name in chunks if name in repeats.packs}

    def read(self, row_ids: Sequence[int]) -> Callable[[int], Row]:
        """Read some rows of `paragraphs` from Parquet. They are converted to Python in blocks, when they are needed."""
        rows = self._paragraphs(row_ids)
        if "minutes" in rows["record_table"].unique().to_pylist():
            minutes = self._tables["all_minutes"].to_arrow("id", "number")
            rows = rows.append_column(
                "minute_number", minutes["number"].take(pc.index_in(rows["record"], minutes["id"]))
            )
        block = cache(lambda number: rows.slice(number * _BLOCK_ROWS, _BLOCK_ROWS).to_pylist())
        return lambda index: block(index // _BLOCK_ROWS)[index % _BLOCK_ROWS]

    def exempt_test(self) -> Callable[[Row], bool]:
        """Return what tells whether a row of `paragraphs` is exempt."""
        exempt = exempt_rows(self._tables.catalogue)
        return lambda row: exempt.has(row["id"])

    def _paragraphs(self, row_ids: Sequence[int]) -> pa.Table:
        """The rows with some ids, in the order of those. Each chunk is read once."""
        names = dict(self.db.execute("select number, name from chunks"))
        stored_order = sorted(row_ids)
        parts = [TABLES["paragraphs"].schema.empty_table()]
        for number, wanted in groupby(stored_order, key=lambda row_id: row_id >> ROW_BITS):
            part = read_part(self._tables.catalogue.store, "paragraphs", names[number])
            parts.append(part.take([row_id - (number << ROW_BITS) for row_id in wanted]))
        positions = pc.index_in(pa.array(row_ids, pa.int64()), pa.array(stored_order, pa.int64()))
        return pa.concat_tables(parts, promote_options="permissive").take(positions)

    @cached_property
    def summary(self) -> Searched:
        """Count what is and is not searched."""
        items = [item for same in self.parts.values() for item in same]
        dates = {dt.date.fromisoformat(item.date) for item in items if item.date}
        scanned = self._tables["all_diagnostics"].where(code="no-text-layer").rows("pack")
        lacks_text = is_in("pack", {row["pack"] for row in scanned}) | (pc.field("text_layer") == "none")
        return Searched(
            len({item.pack for item in items}), min(dates, default=None), max(dates, default=None),
            len(self._files.where(status="failed")), len(self._files.where(status="parsed").filter(lacks_text)),
        )  # fmt: skip


def _reprints(tables: Tables, duplicates: list[Row]) -> dict[str, list[SearchedItem]]:
    """The meetings that duplicate files were published for, by pack. Their text is stored only for the first file."""
    found: dict[str, list[SearchedItem]] = defaultdict(list)
    if not duplicates:
        return found
    meetings = {row["meeting_key"]: row for row in tables["all_meetings"].rows("meeting_key", *_MEETING_COLUMNS)}
    wanted = tables["items"].filter(is_in("id", {file["item_id"] for file in duplicates if file["item_id"]}))
    items = {row["id"]: row for row in wanted.rows("id", "number", "title", *_MEETING_COLUMNS)}
    for file in duplicates:
        item = items.get(file["item_id"], {})
        if meeting := item or meetings.get(file["meeting"] or ""):
            names = {name: meeting[name] for name in _MEETING_COLUMNS}
            row: Row = file | names | {"agenda_item": item.get("number"), "item_title": item.get("title")}
            row["cited_name"] = cited_names(tables.catalogue).get((file["pack"], file["source"]))
            council, committee, date = (str(name or "") for name in names.values())
            key = item_key(row["item_id"], row["pack"], row["item_title"], date)
            found[row["pack"]].append(SearchedItem(row["pack"], key, council, committee, date, row))
    return found
