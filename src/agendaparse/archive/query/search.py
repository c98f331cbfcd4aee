"""Full-text search over an archive, with an index of words that is kept beside it.

DuckDB's own full-text extension must be downloaded and has to be built anew whenever a row is added, so the index is
SQLite's FTS5. It holds words and places but not the text: that is read from the Parquet files for the few hits shown,
which makes the index less than half as large. It is only a cache: delete it and the next search makes it again.
"""

from __future__ import annotations

import datetime as dt
import hashlib
import os
import sqlite3
from collections.abc import Callable, Collection, Iterator, Sequence
from contextlib import contextmanager, suppress
from dataclasses import dataclass
from functools import cached_property, lru_cache
from pathlib import Path
from typing import Any, Final

import pyarrow as pa
import pyarrow.compute as pc

from agendaparse.archive.definitions.content_tables import RECORD, TEXT_KINDS
from agendaparse.archive.names import name_patterns
from agendaparse.archive.query.citations import Citation, cited, file_names
from agendaparse.archive.query.results import Listing, Shown
from agendaparse.archive.query.tables import Tables
from agendaparse.archive.storage.folder import Store
from agendaparse.archive.storage.manifest import chunk_since
from agendaparse.archive.storage.migrations import read_part
from agendaparse.errors import SourceError, UsageError
from agendaparse.grammar import lazy_regex as regex

MAX_QUERY_CHARS: Final = 1000
_MAX_FETCH: Final = 10_000  # matches read from the index at once
_VERSION: Final = 2
_BITS: Final = 32  # of a row's number in its chunk; the chunk's number stands above them
_CONTEXT: Final = 160
_SCHEMA: Final = f"""
create table chunks (number integer primary key, name text unique);
create table settings (
    id integer primary key, council text, committee text, date text, unique (council, committee, date)
);
create table places (id integer primary key, setting integer not null references settings (id), kind text not null);
create virtual table words using fts5 (title, text, content = '', tokenize = 'porter unicode61 remove_diacritics 2');
pragma user_version = {_VERSION};
"""
_TERM = regex.compile(r'(?P<not>(?<!\S)-)?(?:"(?P<phrase>[^"]*)"?|(?P<word>[\p{L}\p{N}\p{M}\'’]+)(?P<begins>\*)?)')
_RECORD = regex.compile(RECORD)
_WORD = regex.compile(r"[\p{L}\p{N}\p{M}]+")


@dataclass(frozen=True, slots=True)
class Hit(Shown):
    """A search result.

    Attributes:
        kind: What it is: `minute`, `resolution`, `report`, `rag` and so on.
        title: Title of its item, report or row.
        number: Number of the item or paragraph, as printed.
        text: The paragraph, or the rows of a table on one page.
        council: Council of the meeting.
        committee: Body that met.
        date: Date of the meeting.
        citation: The page.
        record_table: Table of the record it belongs to.
        record: `id` of that record.
        score: Relevance; comparable only within one search.
        words: The words searched for, for highlighting.
        agenda_item: Number of its agenda item. In minutes, the item that the minute names, if any.
        item_title: Title of its agenda item or minute.
    """

    kind: str
    title: str | None
    number: str | None
    text: str
    council: str | None
    committee: str | None
    date: dt.date | None
    citation: Citation
    record_table: str | None
    record: str | None
    score: float
    words: tuple[str, ...]
    agenda_item: str | None = None
    item_title: str | None = None

    @property
    def snippet(self) -> str:
        """The part of the text around the first word found."""
        spots = [found.start() for word in self.words if (found := _beginning(word).search(self.text))]
        start = max(0, min(spots, default=0) - _CONTEXT // 2)
        end = min(len(self.text), start + 2 * _CONTEXT)
        start = self.text.rfind(" ", 0, start) + 1
        end = end if end == len(self.text) else max(self.text.rfind(" ", start, end), start + 1)
        return f"{'… ' * (start > 0)}{' '.join(self.text[start:end].split())}{' …' * (end < len(self.text))}"


class SearchIndex:
    """The index of words of one archive."""

    def __init__(self, tables: Tables) -> None:
        """Open the index, or make an empty one."""
        self._tables, self._store = tables, tables.catalogue.store
        self.path = _place(self._store)
        self._db = _opened(self.path)

    def close(self) -> None:
        """Close the index."""
        self._db.close()

    def update(self, progress: Callable[[int, int], None] | None = None) -> None:
        """Bring the index up to what the archive holds.

        Each chunk is added in one transaction: when this is broken off, the next search goes on.

        Args:
            progress: Called with the number of chunks done and to do.

        Raises:
            SourceError: There is no room for it.
        """
        wanted = self._tables.catalogue.holding("paragraphs")
        if self._known().difference(wanted):
            with _transaction(self._db):
                self._forget(self._known().difference(wanted))  # another search may have been quicker
        missing = [chunk for chunk in wanted if chunk not in self._known()]
        for done, chunk in enumerate(missing, 1):
            try:
                with _transaction(self._db):
                    if chunk not in self._known():  # another process may have been quicker
                        self._add(chunk)
            except sqlite3.OperationalError as error:
                raise SourceError.for_writing(self.path, error) from error
            if progress is not None:
                progress(done, len(missing))

    def _forget(self, replaced: Collection[str]) -> None:
        """Forget the places of chunks that were replaced; the words stay until there are too many of them."""
        held, named = self._db.execute("select count(*), count(name) from chunks").fetchone()
        if 2 * (named - len(replaced)) < held:
            for table in ("words", "places", "settings", "chunks"):
                self._db.execute(f"drop table {table}")
            _make_tables(self._db)
            return
        for name in replaced:
            (number,) = self._db.execute("select number from chunks where name = ?", [name]).fetchone()
            self._db.execute("delete from places where id >> ? = ?", [_BITS, number])
            self._db.execute("update chunks set name = null where number = ?", [number])

    def search(
        self,
        words: str,
        *,
        council: str | None = None,
        committee: str | None = None,
        since: dt.date | None = None,
        until: dt.date | None = None,
        kind: str | None = None,
        limit: int = 20,
        added: dt.datetime | None = None,
    ) -> list[Hit]:
        """Search; see `Archive.search`. With `added`, only in papers that came into the archive from then on."""
        if kind is not None and kind not in TEXT_KINDS:
            raise UsageError(f"There is no kind of text {kind[:40]!r}.", remedy=f"Use one of: {', '.join(TEXT_KINDS)}.")
        query, terms = to_query(words)
        asked = [("words match", query)]
        asked += [("council regexp", pattern) for pattern in name_patterns(council)]
        asked += [("committee regexp", pattern) for pattern in name_patterns(committee)]
        days = [(sign, str(day)) for sign, day in (("date >=", since), ("date <=", until)) if day is not None]
        asked += [*days, *([("kind =", kind)] if kind is not None else [])]
        fresh: set[str] | None = None
        if added is not None:
            asked.append(("chunks.name >=", chunk_since(added)))
            fresh = {row["pack"] for row in self._tables["files"].filter(pc.field("added") >= added).rows("pack")}
        # A word in the text itself says more than one in the title it stands under.
        found = self._db.execute(
            "select words.rowid, bm25(words, 0.5, 1.0) as score from words join places on places.id = words.rowid "
            f"join settings on settings.id = places.setting join chunks on chunks.number = words.rowid >> {_BITS} "
            f"where {' and '.join(f'{condition} ?' for condition, _ in asked)} order by score, words.rowid",
            [value for _, value in asked],
        )
        hits: dict[tuple[Any, ...], Hit] = {}
        said: dict[tuple[Any, ...], str] = {}
        while len(hits) < limit and (some := found.fetchmany(min(max(limit, 1), _MAX_FETCH))):
            for hit in sorted(self._read(some, terms), key=lambda hit: (-hit.score, self._repeats(hit))):
                if fresh is not None and hit.citation.pack not in fresh:
                    continue
                # A decision is a paragraph too, and a title stands on the agenda and over the report.
                place = (hit.citation.pack, hit.citation.page, hit.text)
                # Minutes and reports are published again; what a copy says in other words is found still.
                same = (hit.council, hit.committee, hit.date, hit.title, hit.text)
                if hit.date is None or said.setdefault(same, hit.citation.pack) == hit.citation.pack:
                    hits.setdefault(place, hit)
        return Listing(list(hits.values())[:limit])

    @cached_property
    def _copies(self) -> frozenset[str]:
        return frozenset(self._tables["copies"].to_arrow("id")["id"].to_pylist())

    def _repeats(self, hit: Hit) -> bool:
        """Whether a hit stands in a copy of a record that counts."""
        return hit.record is not None and _RECORD.sub(r"\1", hit.record) in self._copies

    def _known(self) -> set[str]:
        return {name for (name,) in self._db.execute("select name from chunks where name is not null")}

    def _add(self, chunk: str) -> None:
        number = self._db.execute("insert into chunks (name) values (?)", [chunk]).lastrowid
        assert number is not None
        columns = ("kind", "title", "text", "council", "committee", "meeting_date")
        part = read_part(self._store, "paragraphs", chunk, columns)
        places: list[tuple[int, int, str]] = []
        texts: list[tuple[int, str | None, str]] = []
        known: dict[tuple[str | None, ...], int] = {}
        for index, row in enumerate(part.to_pylist()):
            date = row["meeting_date"].isoformat() if row["meeting_date"] else None
            setting = (row["council"] or "", row["committee"] or "", date or "")
            if setting not in known:
                known[setting] = self._setting(setting)
            place = number << _BITS | index
            places.append((place, known[setting], row["kind"]))
            # A text that is its own title is told apart by being found once, not twice.
            texts.append((place, row["title"] if row["title"] != row["text"] else None, row["text"]))
        self._db.executemany("insert into places values (?, ?, ?)", places)
        self._db.executemany("insert into words (rowid, title, text) values (?, ?, ?)", texts)

    def _setting(self, values: tuple[str, str, str]) -> int:
        self._db.execute("insert or ignore into settings (council, committee, date) values (?, ?, ?)", values)
        found = "select id from settings where council = ? and committee = ? and date = ?"
        number: int = self._db.execute(found, values).fetchone()[0]
        return number

    def _read(self, found: Sequence[tuple[int, float]], terms: tuple[str, ...]) -> Iterator[Hit]:
        """Read the texts of hits from the Parquet files, a chunk at a time, and give them in the order found."""
        names = dict(self._db.execute("select number, name from chunks"))
        wanted: dict[int, list[int]] = {}
        for place, _ in found:
            wanted.setdefault(place >> _BITS, []).append(place)
        rows: dict[int, dict[str, Any]] = {}
        for number, places in wanted.items():
            part = read_part(self._store, "paragraphs", names[number])
            taken = part.take(pa.array([place & ((1 << _BITS) - 1) for place in places]))
            rows.update(zip(places, taken.to_pylist(), strict=True))
        files = file_names(self._tables.catalogue, {row["pack"] for row in rows.values()})
        for place, score in found:
            yield cited(Hit, rows[place], files, score=-score, words=terms)


def to_query(words: str) -> tuple[str, tuple[str, ...]]:
    """Turn what a person types into a query of FTS5.

    Args:
        words: Words, "phrases", beginnings* and -words that must not occur.

    Returns:
        The query, in which nothing typed is taken for an operator, and the words wanted.

    Raises:
        UsageError: There is no word in it, or it is too long.
    """
    if len(words) > MAX_QUERY_CHARS:
        raise UsageError(
            f"The search has {len(words):,} characters; the limit is {MAX_QUERY_CHARS:,}.", remedy="Use fewer words."
        )
    wanted: list[str] = []
    unwanted: list[str] = []
    terms: list[str] = []
    plain = True
    for found in _TERM.finditer(words):
        parts = _WORD.findall(found["phrase"] if found["phrase"] is not None else found["word"])
        if not parts:
            continue
        term = f'"{" ".join(parts)}"' + ("*" if found["begins"] else "")
        if found["not"]:
            unwanted.append(term)
            continue
        wanted.append(term)
        terms += parts
        plain = plain and found["word"] is not None and not found["begins"]
    if not wanted:
        raise UsageError("There is nothing to search for.", remedy='Give words, such as: white oak "leisure centre"')
    query = " AND ".join(wanted)
    if plain and len(wanted) > 1:
        query = f'("{" ".join(terms)}") OR ({query})'  # where the words stand together counts for more
    if unwanted:
        query = f"({query}) NOT ({' OR '.join(unwanted)})"
    return query, tuple(terms)


def _beginning(word: str) -> regex.Pattern[str]:
    """What a word found looks like in a text: its stem, so that "centre" marks "centres" and "centre's"."""
    stem = word if len(word) < 5 else word[: max(4, len(word) - 3)]
    return regex.compile(rf"(?<!\p{{L}}){regex.escape(stem)}\p{{L}}*", regex.IGNORECASE)


def _place(store: Store) -> Path:
    """Where the index stands: in the archive, or in the user's cache folder when that cannot be written to."""
    local = store.local
    if local is not None and os.access(local, os.W_OK):
        return local / "cache" / f"search-{_VERSION}.sqlite"
    home = Path(os.environ.get("XDG_CACHE_HOME") or Path.home() / ".cache")
    name = hashlib.sha256(store.url.encode()).hexdigest()[:16]
    return home / "agendaparse" / f"{name}-search-{_VERSION}.sqlite"


def _opened(path: Path) -> sqlite3.Connection:
    path.parent.mkdir(parents=True, exist_ok=True)
    try:
        return _connected(path)
    except sqlite3.DatabaseError:
        _remove(path)
    try:
        return _connected(path)
    except sqlite3.OperationalError as error:
        raise SourceError.for_writing(path, error) from error


def _connected(path: Path) -> sqlite3.Connection:
    db = sqlite3.connect(path, timeout=300, isolation_level=None, check_same_thread=False)  # closed by any thread
    db.create_function("regexp", 2, _has, deterministic=True)
    try:
        db.execute("pragma synchronous = normal")
        with _transaction(db):
            if not db.execute("pragma user_version").fetchone()[0]:
                _make_tables(db)
    except sqlite3.DatabaseError:
        db.close()
        raise
    return db


def _make_tables(db: sqlite3.Connection) -> None:
    for statement in _SCHEMA.strip().split(";\n"):
        db.execute(statement)


@lru_cache(maxsize=10_000)  # of names there are few
def _has(pattern: str, name: str) -> bool:
    return regex.compile(pattern, regex.IGNORECASE).search(name) is not None


def _remove(path: Path) -> None:
    for ending in ("", "-journal", "-wal", "-shm"):
        with suppress(FileNotFoundError):
            path.with_name(path.name + ending).unlink()


@contextmanager
def _transaction(db: sqlite3.Connection) -> Iterator[None]:
    """Hold the index for writing; everything or nothing is kept."""
    db.execute("begin immediate")
    try:
        yield
    except BaseException:
        if db.in_transaction:  # a full disk has ended it already
            db.execute("rollback")
        raise
    db.execute("commit")
