"""Full-text search over an archive, with a SQLite FTS5 index.

The index has words and row ids but no text, which makes it less than half as large. The text of the few hits returned
is read from the Parquet files. The index is only a cache: if it is deleted, the next search rebuilds it.
"""

from __future__ import annotations

import datetime as dt
import json
import sqlite3
import zlib
from collections import Counter
from collections.abc import Callable, Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from functools import cached_property
from typing import Any, Final, NamedTuple

import pyarrow as pa
import pyarrow.compute as pc

from agendaparse.archive.definitions.schema import RECORD_ID
from agendaparse.archive.definitions.text_tables import TEXT_KINDS
from agendaparse.archive.names import name_patterns
from agendaparse.archive.query.citations import Citation, cited_files, from_row
from agendaparse.archive.query.results import NotebookDisplay, ResultList
from agendaparse.archive.query.search_file import index_path, make_tables, open_index, tokens_of, transaction
from agendaparse.archive.query.tables import Tables
from agendaparse.archive.storage.manifest import chunk_since
from agendaparse.archive.storage.migrations import read_part
from agendaparse.errors import SourceError, UsageError
from agendaparse.grammar import lazy_regex as regex

MAX_QUERY_CHARS: Final = 1000
_UNSTEMMED_CHARS: Final = 2  # a stem starts like its word for so many characters
_ROW_BITS: Final = 32  # a row id is the chunk's number, followed by this many bits for the row's index
_SNIPPET_CHARS: Final = 160

# BM25 scores a bare label about twice as high as a paragraph with the same words, so a decision needs more than that.
_KIND_WEIGHTS: Final = {"resolution": 4.0, "motion": 2.5, "recommendation": 2.0, "table": 0.6}
_TITLE_WEIGHT: Final = 2.0  # of the title of an item or a report
_TITLED_KINDS: Final = ("agenda_item", "minute", "report")
_SAME_ITEM_PENALTY: Final = 0.25  # added to the divisor of a score for each better hit of the same item
_INDEXED_COLUMNS: Final = (
    "id", "record", "kind", "title", "text", "pack", "page", "item_id", "item_title", "council", "committee",
    "meeting_date",
)  # fmt: skip
_MATCHES: Final = (
    "words join paragraphs on paragraphs.id = words.rowid join parts on parts.id = paragraphs.part "
    f"join chunks on chunks.number = words.rowid >> {_ROW_BITS}"
)
_TERM = regex.compile(
    r"""(?x)
    (?P<not> (?<!\S)- )?                                        # -leisure
    (?: "(?P<phrase>[^"]*)"?                                    # "leisure centre"
      | (?P<word> [\p{L}\p{N}\p{M}'’]+ ) (?P<prefix>\*)?        # centre, leis*
    )"""
)
_RECORD = regex.compile(RECORD_ID)
_WORD = regex.compile(r"[\p{L}\p{N}\p{M}]+")


@dataclass(frozen=True, slots=True)
class Hit(NotebookDisplay):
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
        item_id: The item of business that it belongs to, if that is known.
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
    item_id: str | None = None

    @property
    def snippet(self) -> str:
        """The part of the text around the first word found."""
        starts = [found.start() for word in self.words if (found := _stem_pattern(word).search(self.text))]
        start = max(0, min(starts, default=0) - _SNIPPET_CHARS // 2)
        end = min(len(self.text), start + 2 * _SNIPPET_CHARS)
        start = self.text.rfind(" ", 0, start) + 1
        end = end if end == len(self.text) else max(self.text.rfind(" ", start, end), start + 1)
        return f"{'… ' * (start > 0)}{' '.join(self.text[start:end].split())}{' …' * (end < len(self.text))}"


class ItemHits(NamedTuple):
    """The hits in one item of business, or in one paper that belongs to no item.

    Attributes:
        hits: Those that the search returned, best first.
        more: The number of other texts in it that match.
    """

    hits: tuple[Hit, ...]
    more: int


class SearchResults(ResultList[Hit]):
    """The hits of a search, best first.

    Attributes:
        by_item: The same hits grouped by item, in the order of each item's best hit.
        more: The number of matches beyond the limit.
    """

    def __init__(self, hits: Iterable[Hit] = (), matches: Mapping[str, int] | None = None) -> None:
        """Group hits. `matches` has the number of matching texts in each item, unless the hits are all of them."""
        super().__init__(hits)
        groups: dict[str, list[Hit]] = {}
        for hit in self:
            groups.setdefault(_item_key(hit.item_id, hit.citation.pack, hit.item_title), []).append(hit)
        more = {item: count - len(groups.get(item, ())) for item, count in (matches or {}).items()}
        self.by_item = tuple(ItemHits(tuple(group), more.get(item, 0)) for item, group in groups.items())
        self.more = sum(more.values())


class _Match(NamedTuple):
    """A matching row of the index. `record` is its top-level record, and `title` and `text` are checksums."""

    id: int
    score: float
    item: str
    record: str | None
    pack: str
    page: int | None
    council: str
    committee: str
    date: str
    title: int
    text: int


class SearchIndex:
    """The full-text index of one archive."""

    def __init__(self, tables: Tables) -> None:
        """Open the index, or make an empty one."""
        self._tables, self._store = tables, tables.catalogue.store
        self.path = index_path(self._store)
        self._db = open_index(self.path)

    def close(self) -> None:
        """Close the index."""
        self._db.close()

    def update(self, progress: Callable[[int, int], None] | None = None) -> None:
        """Index the chunks that are new, and drop those that were replaced.

        Each chunk is one transaction, so an interrupted update resumes with the next search.

        Args:
            progress: Called with the number of chunks done and the total.

        Raises:
            SourceError: The index cannot be written.
        """
        wanted = self._tables.catalogue.chunks_with("paragraphs")
        if self._indexed_chunks().difference(wanted):
            with transaction(self._db):
                self._remove_chunks(self._indexed_chunks().difference(wanted))  # another search may have been quicker
        missing = [chunk for chunk in wanted if chunk not in self._indexed_chunks()]
        for done, chunk in enumerate(missing, 1):
            try:
                with transaction(self._db):
                    if chunk not in self._indexed_chunks():  # another process may have been quicker
                        self._add_chunk(chunk)
            except sqlite3.OperationalError as error:
                raise SourceError.for_writing(self.path, error) from error
            if progress is not None:
                progress(done, len(missing))

    def _remove_chunks(self, replaced: Collection[str]) -> None:
        """Drop the rows of replaced chunks. Their words stay until they are the majority; then the index is rebuilt."""
        total, current = self._db.execute("select count(*), count(name) from chunks").fetchone()
        if 2 * (current - len(replaced)) < total:
            for table in ("words", "vocabulary", "spellings", "paragraphs", "parts", "chunks"):
                self._db.execute(f"drop table {table}")
            make_tables(self._db)
            return
        for name in replaced:
            (number,) = self._db.execute("select number from chunks where name = ?", [name]).fetchone()
            self._db.execute("delete from paragraphs where id >> ? = ?", [_ROW_BITS, number])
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
        limit: float = 20,
        added: dt.datetime | None = None,
    ) -> SearchResults:
        """Search; see `Archive.search`. With `added`, search only the papers added at or after that time."""
        if kind is not None and kind not in TEXT_KINDS:
            raise UsageError(f"Unknown kind of text: {kind[:40]!r}.", remedy=f"Use one of: {', '.join(TEXT_KINDS)}.")
        query, terms = to_query(words, self._words_starting)
        filters = {"date >=": since, "date <=": until, "kind =": kind, "chunks.name >=": added and chunk_since(added)}
        conditions = [
            ("words match ?", query),
            *self._prefix_conditions(words),
            *(("council regexp ?", pattern) for pattern in name_patterns(council)),
            *(("committee regexp ?", pattern) for pattern in name_patterns(committee)),
            *((f"{condition} ?", str(value)) for condition, value in filters.items() if value is not None),
        ]
        if added is not None:
            packs = self._tables["files"].filter(pc.field("added") >= added).to_arrow("pack")["pack"].to_pylist()
            conditions.append(("pack in (select value from json_each(?))", json.dumps(packs)))
        matches = list(_without_repeats(self._ranked(conditions)))
        return SearchResults(
            self._read_hits(matches[: int(max(0, min(limit, len(matches))))], terms),
            Counter(one.item for one in matches),
        )

    def _words_starting(self, prefix: str) -> list[str]:
        """The indexed words that start with a prefix. One that has an apostrophe gives phrases."""
        *before, last = tokens_of(self._db, prefix) or [""]
        if len(last) <= _UNSTEMMED_CHARS:
            return []
        found = self._db.execute("select term from vocabulary where term >= ? and term < ?", [last, f"{last}\uffff"])
        return [" ".join((*before, word)) for (word,) in found]

    def _prefix_conditions(self, words: str) -> Iterator[tuple[str, str]]:
        """The conditions that a text has the prefixes of a search, as they are spelt, and none that it excludes."""
        for found in _TERM.finditer(words):
            if found["prefix"] and (tokens := tokens_of(self._db, found["word"])):
                test, spelt = "not in" if found["not"] else "in", " ".join(f'"{token}"' for token in tokens)
                # With `+`, SQLite does not run the main match once for each of these rows.
                yield f"+words.rowid {test} (select rowid from spellings where spellings match ?)", f"{spelt}*"

    def _ranked(self, conditions: Sequence[tuple[str, str]]) -> list[_Match]:
        """All matches, best first. On a tie, a preferred record comes before its copies.

        A match in the text has twice the weight of a match in its title. Each further hit of an item scores less, so
        that one long paper does not fill the results.
        """
        columns = "item, record, pack, page, council, committee, date, title_checksum, checksum"
        source = f"{_MATCHES} where {' and '.join(condition for condition, _ in conditions)}"
        # `limit -1` keeps SQLite from merging the two queries; `bm25` does not work beside a window function.
        scores = f"select words.rowid as id, weight * bm25(words, 0.5, 1.0) as score, {columns} from {source} limit -1"
        better = "(dense_rank() over (partition by item order by score) - 1)"
        rows = self._db.execute(
            f"select id, -score / (1 + {_SAME_ITEM_PENALTY} * {better}), {columns} from ({scores})",
            [value for _, value in conditions],
        )
        return sorted(map(_Match._make, rows), key=lambda one: (-one.score, one.record in self._copies, one.id))

    @cached_property
    def _copies(self) -> frozenset[str]:
        return frozenset(self._tables["copies"].to_arrow("id")["id"].to_pylist())

    def _indexed_chunks(self) -> set[str]:
        return {name for (name,) in self._db.execute("select name from chunks where name is not null")}

    def _add_chunk(self, chunk: str) -> None:
        number = self._db.execute("insert into chunks (name) values (?)", [chunk]).lastrowid
        assert number is not None
        paragraphs: list[tuple[object, ...]] = []
        texts: list[tuple[int, str | None, str]] = []
        known: dict[tuple[str, ...], int] = {}
        for index, row in enumerate(read_part(self._store, "paragraphs", chunk, _INDEXED_COLUMNS).to_pylist()):
            meeting = (str(row[name] or "") for name in ("council", "committee", "meeting_date"))
            part = (row["pack"], _item_key(row["item_id"], row["pack"], row["item_title"]), *meeting)
            if part not in known:
                known[part] = self._part_id(part)
            row_id = number << _ROW_BITS | index
            record = row["record"] and _RECORD.sub(r"\1", row["record"])
            checksums = (zlib.crc32((row[name] or "").encode()) for name in ("text", "title"))
            paragraphs.append((row_id, known[part], row["kind"], _weight(row), record, row["page"], *checksums))
            # A text that equals its title is indexed once, so that it does not score twice.
            texts.append((row_id, row["title"] if row["title"] != row["text"] else None, row["text"]))
        self._db.executemany("insert into paragraphs values (?, ?, ?, ?, ?, ?, ?, ?)", paragraphs)
        self._db.executemany("insert into words (rowid, title, text) values (?, ?, ?)", texts)
        self._db.executemany("insert into spellings (rowid, text) values (?, coalesce(?, '') || ' ' || ?)", texts)

    def _part_id(self, values: tuple[str, ...]) -> int:
        self._db.execute("insert or ignore into parts values (null, ?, ?, ?, ?, ?)", values)
        found = "select id from parts where (pack, item, council, committee, date) = (?, ?, ?, ?, ?)"
        number: int = self._db.execute(found, values).fetchone()[0]
        return number

    def _read_hits(self, found: Sequence[_Match], terms: tuple[str, ...]) -> Iterator[Hit]:
        """Read the rows of some matches from Parquet, one chunk at a time, and yield them in the given order."""
        names = dict(self._db.execute("select number, name from chunks"))
        wanted: dict[int, list[int]] = {}
        for row_id, *_ in found:
            wanted.setdefault(row_id >> _ROW_BITS, []).append(row_id)
        rows: dict[int, dict[str, Any]] = {}
        for number, places in wanted.items():
            part = read_part(self._store, "paragraphs", names[number])
            selected = part.take(pa.array([row_id & ((1 << _ROW_BITS) - 1) for row_id in places]))
            rows.update(zip(places, selected.to_pylist(), strict=True))
        files = cited_files(self._tables.catalogue, {row["pack"] for row in rows.values()})
        for match in found:
            yield from_row(Hit, rows[match.id], files, score=match.score, words=terms)


def _item_key(item_id: str | None, pack: str, item_title: str | None) -> str:
    """What hits are grouped by: the linked item, or else the item or paper within its file."""
    return item_id or f"{pack}|{item_title or ''}"


def _weight(row: Mapping[str, Any]) -> float:
    is_title = row["kind"] in _TITLED_KINDS and row["id"] == f"{row['record']}/text"  # the record's own row
    return _TITLE_WEIGHT if is_title else _KIND_WEIGHTS.get(row["kind"], 1.0)


def _without_repeats(matches: Iterable[_Match]) -> Iterator[_Match]:
    """Drop matches whose text was already found on the same page, or in another document of the same meeting.

    A resolution is also a paragraph of its minute, and minutes and reports are published several times.
    """
    seen: set[tuple[object, ...]] = set()
    first_pack: dict[tuple[object, ...], str] = {}
    for match in matches:
        in_meeting = (match.council, match.committee, match.date, match.title, match.text)
        if match.date and first_pack.setdefault(in_meeting, match.pack) != match.pack:
            continue
        if (on_page := (match.pack, match.page, match.item, match.text)) not in seen:
            seen.add(on_page)
            yield match


def to_query(words: str, starting: Callable[[str], Iterable[str]] = lambda _: ()) -> tuple[str, tuple[str, ...]]:
    """Translate a user's search into an FTS5 query, in which no user text can act as an operator.

    Args:
        words: Words, "phrases", prefixes* and -excluded words.
        starting: Returns the words that start with a prefix. The query has their stems, so it finds more than these.

    Returns:
        The query, and the words to highlight.

    Raises:
        UsageError: The search has no words, or is too long.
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
        term = f'"{" ".join(parts)}"'
        if found["not"]:
            unwanted += [] if found["prefix"] else [term]  # its stem would exclude too much
            continue
        if found["prefix"]:
            term = "(" + (" OR ".join(f'"{word}"' for word in starting(found["word"])) or f"{term}*") + ")"
        wanted.append(term)
        terms += parts
        plain = plain and found["word"] is not None and not found["prefix"]
    if not wanted:
        raise UsageError("There is nothing to search for.", remedy='Give words, such as: flood wall "leisure centre"')
    query = " AND ".join(wanted)
    if plain and len(wanted) > 1:
        query = f'("{" ".join(terms)}") OR ({query})'  # adjacent words rank higher
    if unwanted:
        query = f"({query}) NOT ({' OR '.join(unwanted)})"
    return query, tuple(terms)


def has_words(text: str | None, words: Iterable[str]) -> bool:
    """Whether a text has all of `Hit.words`, in roughly any inflection."""
    return all(_stem_pattern(word).search(text or "") for word in words)


def _stem_pattern(word: str) -> regex.Pattern[str]:
    """A pattern for words with the same rough stem, so that "centre" also highlights "centres"."""
    stem = word if len(word) < 5 else word[: max(4, len(word) - 3)]
    return regex.compile(rf"(?<!\p{{L}}){regex.escape(stem)}\p{{L}}*", regex.IGNORECASE)
