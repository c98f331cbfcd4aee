"""Keep the SQLite FTS5 index of an archive up to date.

The index has words and row ids but no text, which makes it less than half as large. The text of the few hits returned
is read from the Parquet files. The index is only a cache: if it is deleted, the next search rebuilds it.
"""

from __future__ import annotations

import re
import sqlite3
import zlib
from collections import defaultdict
from collections.abc import Callable, Collection, Iterable, Iterator, Mapping
from functools import cache
from itertools import groupby
from operator import itemgetter
from typing import Final

from agendaparse.archive.definitions.schema import PART_ID, RECORD_ID
from agendaparse.archive.definitions.text_tables import TITLE_SEPARATOR
from agendaparse.archive.query.rows import Row, grouped
from agendaparse.archive.query.search.index_file import index_path, make_tables, open_index, remove_index, transaction
from agendaparse.archive.query.search.tokens import Tokenizer
from agendaparse.archive.query.tables import Tables
from agendaparse.archive.storage.migrations import read_part
from agendaparse.errors import SourceError

ROW_BITS: Final = 32  # a row id is the chunk's number, followed by this many bits for the row's index
MIN_OVERLAP_WORDS: Final = 4  # fewer may be in another text by chance
MIN_PASSAGE_CHARS: Final = 100  # a shorter text may mean something else on another page

# BM25 scores a bare label about twice as high as a paragraph with the same words, so a decision needs more than that.
_KIND_WEIGHTS: Final = {"resolution": 4.0, "motion": 2.5, "recommendation": 2.0, "table": 0.6}
_TITLE_WEIGHT: Final = 2.0  # of the title of an item or a report
_TITLED_KINDS: Final = ("agenda_item", "minute", "report")
_ROW_KINDS: Final = ("rag", "work_plan")  # each has a title of its own
_EXTRACTED_KINDS: Final = ("resolution", "motion", "action", "declaration", "recommendation", "implication")
_INDEXED_COLUMNS: Final = (
    "id", "record", "kind", "title", "text", "pack", "page", "item_id", "item_title", "council", "committee",
    "meeting_date",
)  # fmt: skip
_PAGE: Final = itemgetter("owner", "page")
_RECORD, _MINUTE = re.compile(RECORD_ID), re.compile(PART_ID)

OnProgress = Callable[[int, int], None]


class SearchIndex:
    """The full-text index of one archive."""

    def __init__(self, tables: Tables) -> None:
        """Open the index, or make an empty one."""
        self.tables, self._store = tables, tables.catalogue.store
        self.path = index_path(self._store)
        self.db = open_index(self.path)

    def close(self) -> None:
        """Close the index."""
        self.db.close()

    def clear(self) -> None:
        """Replace a damaged index with an empty one."""
        self.close()
        remove_index(self.path)
        self.db = open_index(self.path)

    def update(self, progress: OnProgress | None = None) -> None:
        """Index the chunks that are new, and drop those that were replaced.

        Each chunk is one transaction, so an interrupted update resumes with the next search.

        Args:
            progress: Called with the number of chunks done and the total.

        Raises:
            SourceError: The index cannot be written.
        """
        wanted = self.tables.catalogue.chunks_with("paragraphs")
        if (indexed := self._indexed_chunks()).difference(wanted):
            with transaction(self.db):
                self._remove_chunks(self._indexed_chunks().difference(wanted))  # another search may have been quicker
            indexed = self._indexed_chunks()
        missing, tokenizer = [chunk for chunk in wanted if chunk not in indexed], Tokenizer()
        for done, chunk in enumerate(missing, 1):
            try:
                with transaction(self.db):
                    if chunk not in self._indexed_chunks():  # another process may have been quicker
                        self._add_chunk(chunk, tokenizer)
            except sqlite3.OperationalError as error:
                raise SourceError.for_writing(self.path, error) from error
            if progress is not None:
                progress(done, len(missing))

    def _remove_chunks(self, replaced: Collection[str]) -> None:
        """Drop the rows of replaced chunks. Their words stay until they are the majority; then the index is rebuilt."""
        total, current = self.db.execute("select count(*), count(name) from chunks").fetchone()
        if 2 * (current - len(replaced)) < total:
            for table in ("words", "vocabulary", "paragraphs", "parts", "chunks"):
                self.db.execute(f"drop table {table}")
            make_tables(self.db)
            return
        for name in replaced:
            (number,) = self.db.execute("select number from chunks where name = ?", [name]).fetchone()
            for table in ("paragraphs", "parts"):
                self.db.execute(f"delete from {table} where id >> ? = ?", [ROW_BITS, number])
            self.db.execute("update chunks set name = null where number = ?", [number])

    def _indexed_chunks(self) -> set[str]:
        return {name for (name,) in self.db.execute("select name from chunks where name is not null")}

    def _add_chunk(self, chunk: str, tokenizer: Tokenizer) -> None:
        number = self.db.execute("insert into chunks (name) values (?)", [chunk]).lastrowid
        assert number is not None
        part = read_part(self._store, "paragraphs", chunk, _INDEXED_COLUMNS)
        part = part.append_column("date", part["meeting_date"].cast("string")).drop_columns("meeting_date")  # for speed
        rows = dict(enumerate(_with_owners(part.to_pylist()), number << ROW_BITS))
        texts = {row_id: tokenizer(row["text"]) for row_id, row in rows.items()}
        overlaps, title_tokens = _overlaps(rows, texts), cache(tokenizer.__call__)
        paragraphs, words = [], []
        parts: dict[tuple[object, ...], int] = {}
        for (row_id, row), titles in zip(rows.items(), _titles(rows.values()), strict=True):
            meeting = row["council"] or "", row["committee"] or "", row["date"] or ""
            item = item_key(row["item_id"], row["pack"], row["item_title"])
            part_id = parts.setdefault((row["pack"], item, *meeting, "/minutes/" in row["id"]), row_id)
            checksums = _checksums(row, texts[row_id])
            others = " ".join(map(str, overlaps[row_id])) if row_id in overlaps else ""
            paragraphs.append((row_id, part_id, row["kind"], _weight(row), row["paper"], *checksums, others))
            words.append((row_id, texts[row_id], *map(title_tokens, titles)))
        self.db.executemany("insert into parts values (?, ?, ?, ?, ?, ?, ?)", ((parts[one], *one) for one in parts))
        self.db.executemany("insert into paragraphs values (?, ?, ?, ?, ?, ?, ?, ?)", paragraphs)
        self.db.executemany("insert into words (rowid, text, heading, context) values (?, ?, ?, ?)", words)
        self.db.executemany("insert or ignore into vocabulary values (?)", zip(tokenizer.new_words()))

    def read(self, row_ids: Iterable[int]) -> dict[int, Row]:
        """Read some rows of `paragraphs` from Parquet, one chunk at a time."""
        names = dict(self.db.execute("select number, name from chunks"))
        rows: dict[int, Row] = {}
        for number, (*wanted,) in groupby(sorted(row_ids), key=lambda row_id: row_id >> ROW_BITS):
            part = read_part(self._store, "paragraphs", names[number])
            selected = part.take([row_id - (number << ROW_BITS) for row_id in wanted])
            rows.update(zip(wanted, selected.to_pylist(), strict=True))
        return rows


def _with_owners(rows: Iterable[Row]) -> Iterator[Row]:
    """Give each row the id of its top-level record as `paper`, and that of its minute, if it is in one, as `owner`."""
    for _, (first, *others) in groupby(rows, key=itemgetter("pack", "record", "kind")):
        paper, owner = (found and found[1] for found in (_RECORD.match(first["id"]), _MINUTE.match(first["id"])))
        for row in first, *others:
            row["paper"], row["owner"] = paper, owner or paper
            yield row


def item_key(item_id: str | None, pack: str, item_title: str | None) -> str:
    """What hits are grouped by: the linked item, or else the item or paper within its file."""
    return item_id or f"{pack}|{item_title or ''}"


def _weight(row: Row) -> float:
    is_title = row["kind"] in _TITLED_KINDS and row["id"] == f"{row['record']}/text"  # the record's own row
    return _TITLE_WEIGHT if is_title else _KIND_WEIGHTS.get(row["kind"], 1.0)


def _checksums(row: Row, tokens: str) -> tuple[int, int]:
    """What a row shares with its repeats: within its item of one file, and in other files of its meeting."""
    text = zlib.crc32(tokens.encode())
    titled = zlib.crc32((row["title"] or "").encode(), text)
    page = row["page"] if len(row["text"]) < MIN_PASSAGE_CHARS else None
    return (titled if row["kind"] in _ROW_KINDS else text) + (page or 0), titled


def _titles(rows: Iterable[Row]) -> Iterator[tuple[str, str]]:
    """Divide each row's title into its heading and its context.

    A title heads the first text under it, and the decisions on that page. So it is found once, and not again in each
    paragraph of a long paper. A text that equals its title is indexed once, so that it does not score twice.
    """
    pages: dict[tuple[str, str], int | None] = {}
    for row in rows:
        heading = ""
        context = ""
        owner = row["owner"]
        for title in (row["title"] or "").split(TITLE_SEPARATOR):
            is_first = (owner, title) not in pages or row["kind"] in _ROW_KINDS
            is_on_page = pages.setdefault((owner, title), row["page"]) == row["page"]
            if is_first or (is_on_page and row["kind"] == "resolution"):
                heading += f" {title}"
            else:
                context += f" {title}"
        yield (heading, context) if row["title"] != row["text"] else ("", "")


def _overlaps(rows: Mapping[int, Row], texts: Mapping[int, str]) -> dict[int, set[int]]:
    """Pair each decision, or other record that is read from paragraphs, with the rows that have the same words."""
    by_owner = grouped(rows, lambda row_id: rows[row_id]["owner"])
    tables = grouped((one for one in rows if rows[one]["kind"] == "table"), lambda one: _PAGE(rows[one]))
    found: dict[int, set[int]] = defaultdict(set)
    for row_id, row in rows.items():
        is_summary = row["id"].endswith(("executive_summary/text", "reason_for_recommendation/text"))
        if texts[row_id] and (is_summary or row["kind"] in _EXTRACTED_KINDS):
            start = " ".join(texts[row_id].split(" ", MIN_OVERLAP_WORDS)[:MIN_OVERLAP_WORDS])
            others = (one for one in by_owner[row["owner"]] if is_summary or rows[one]["kind"] != row["kind"])
            same = [one for one in others if _repeats(texts[row_id], start, texts[one])]
        elif row["kind"] != "table" and len(row["text"]) >= MIN_PASSAGE_CHARS:  # it may be laid out in a table
            same = [one for one in tables.get(_PAGE(row), ()) if texts[row_id] in texts[one]]
        else:
            continue
        for other in same:
            found[row_id].add(other)
            found[other].add(row_id)
    return found


def _repeats(record: str, start: str, paragraph: str) -> bool:
    """Whether one text is in the other, or a paragraph ends with the first clause of a record, from its `start`."""
    at = paragraph.find(start)
    if at >= 0 and record in paragraph:
        return record.count(" ") >= MIN_OVERLAP_WORDS or paragraph.endswith(record)
    rest = paragraph[at:] if at > 0 else paragraph
    return rest in record and rest.count(" ") >= MIN_OVERLAP_WORDS
