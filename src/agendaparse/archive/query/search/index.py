"""What the SQLite FTS5 index holds for each text: its words, its weight, and what identifies its repeats."""

import re
import sqlite3
import zlib
from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping
from functools import cache
from itertools import groupby
from operator import itemgetter
from typing import Final

from agendaparse.archive.query.rows import Row, grouped
from agendaparse.archive.query.search.tokens import Tokenizer
from agendaparse.tabular.definitions.schema import PART_ID, RECORD_ID
from agendaparse.tabular.definitions.text_tables import TITLE_SEPARATOR

MIN_OVERLAP_WORDS: Final = 4  # fewer may be in another text by chance
MIN_PASSAGE_CHARS: Final = 100  # a shorter text may mean something else on another page

# BM25 scores a bare label about twice as high as a paragraph with the same words, so a decision needs more than that.
_KIND_WEIGHTS: Final = {"resolution": 4.0, "motion": 2.5, "recommendation": 2.0, "table": 0.6}
_TITLE_WEIGHT: Final = 2.0  # of the title of an item or a report
_TITLED_KINDS: Final = ("agenda_item", "minute", "report")
_ROW_KINDS: Final = ("rag", "work_plan")  # each has a title of its own
_EXTRACTED_KINDS: Final = ("resolution", "motion", "action", "declaration", "recommendation", "implication")
_PAGE: Final = itemgetter("owner", "page")
_RECORD = re.compile(RECORD_ID)
_MINUTE = re.compile(PART_ID)


def index_rows(db: sqlite3.Connection, new_rows: Iterable[Row], tokenizer: Tokenizer, first_id: int = 0) -> None:
    """Add rows of `paragraphs` under consecutive ids. Each must also have `iso_date`, its `meeting_date` as text."""
    rows = dict(enumerate(_with_owners(new_rows), first_id))
    texts = {row_id: tokenizer(row["text"]) for row_id, row in rows.items()}
    overlaps = _overlaps(rows, texts)
    title_tokens = cache(tokenizer.__call__)
    paragraphs = []
    words = []
    part_ids: dict[tuple[object, ...], int] = {}
    for (row_id, row), titles in zip(rows.items(), _titles(rows.values()), strict=True):
        meeting = row["council"] or "", row["committee"] or "", row["iso_date"] or ""
        item = item_key(row["item_id"], row["pack"], row["item_title"], row["iso_date"])
        part_id = part_ids.setdefault((row["pack"], item, *meeting, "/minutes/" in row["id"]), row_id)
        checksums = _checksums(row, texts[row_id])
        others = " ".join(map(str, overlaps[row_id])) if row_id in overlaps else ""
        paragraphs.append((row_id, part_id, row["kind"], _weight(row), row["paper"], *checksums, others))
        words.append((row_id, texts[row_id], *map(title_tokens, titles)))
    db.executemany("insert into parts values (?, ?, ?, ?, ?, ?, ?)", ((part_ids[key], *key) for key in part_ids))
    db.executemany("insert into paragraphs values (?, ?, ?, ?, ?, ?, ?, ?)", paragraphs)
    db.executemany("insert into words (rowid, text, heading, context) values (?, ?, ?, ?)", words)
    db.executemany("insert or ignore into vocabulary values (?)", zip(tokenizer.new_words()))


def _with_owners(rows: Iterable[Row]) -> Iterator[Row]:
    """Give each row the id of its top-level record as `paper`, and that of its minute, if it is in one, as `owner`."""
    for _, (first, *others) in groupby(rows, key=itemgetter("pack", "record", "kind")):
        paper, owner = (found and found[1] for found in (_RECORD.match(first["id"]), _MINUTE.match(first["id"])))
        for row in first, *others:
            row["paper"] = paper
            row["owner"] = owner or paper
            yield row


def item_key(item_id: str | None, pack: str, item_title: str | None, date: object) -> str:
    """What hits are grouped by: the linked item, or else the item or paper of one meeting within its file."""
    return item_id or f"{pack}|{date or ''}|{item_title or ''}"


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
    tables = grouped((row_id for row_id in rows if rows[row_id]["kind"] == "table"), lambda row_id: _PAGE(rows[row_id]))
    found: dict[int, set[int]] = defaultdict(set)
    for row_id, row in rows.items():
        is_summary = row["id"].endswith(("executive_summary/text", "reason_for_recommendation/text"))
        if texts[row_id] and (is_summary or row["kind"] in _EXTRACTED_KINDS):
            start = " ".join(texts[row_id].split(" ", MIN_OVERLAP_WORDS)[:MIN_OVERLAP_WORDS])
            others = (
                other_id for other_id in by_owner[row["owner"]] if is_summary or rows[other_id]["kind"] != row["kind"]
            )
            same = [other_id for other_id in others if _repeats(texts[row_id], start, texts[other_id])]
        elif row["kind"] != "table" and len(row["text"]) >= MIN_PASSAGE_CHARS:  # it may be laid out in a table
            same = [table_id for table_id in tables.get(_PAGE(row), ()) if texts[row_id] in texts[table_id]]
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
