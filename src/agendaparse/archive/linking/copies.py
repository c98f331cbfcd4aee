"""Find records that are published in several documents of one meeting, and choose the preferred one.

Minutes are published on their own and in the next pack, as a draft and as approved. A report is in every edition of its
pack. The table `copies` lists the repeats, and readers leave them out.
"""

from __future__ import annotations

import datetime as dt
from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field
from typing import Any, Final

import pyarrow as pa
import pyarrow.compute as pc

from agendaparse.archive.build.collect import Row
from agendaparse.archive.definitions.schema import RECORD_ID
from agendaparse.archive.names import normalise_name
from agendaparse.archive.storage.manifest import Catalogue
from agendaparse.archive.storage.migrations import read_parts
from agendaparse.grammar.text import welsh_words

_IDENTIFYING_COLUMNS: Final = {
    "agenda_items": ("title", "reference"),
    "members": ("person_key",),
    "reports": ("title", "reference"),
    "rag_rows": ("table_title", "period"),
    "work_plan_entries": ("plan_title", "as_at"),
}
"""Table → the columns that identify the record that a row belongs to."""


_UNDATED: Final = "|"
"""Suffix for the key of a meeting without a date. Its minutes are copies only if their text is the same."""


@dataclass(eq=False, slots=True)
class _Record:
    """A record, reduced to what is needed to compare it with others.

    Attributes:
        id: Its id.
        pack: Hash of its document.
        rank: Sort key. The lowest is the preferred copy.
        parts: Key → hash of the text and a label for messages, for each minute or table row.
        numbers: The numbers of its minutes.
        welsh: Positive if it is in Welsh.
    """

    id: str
    pack: str
    rank: tuple[Any, ...]
    parts: dict[str, tuple[int, str]] = field(default_factory=dict)
    numbers: set[str] = field(default_factory=set)
    welsh: int = 0

    def translates(self, other: _Record) -> bool:
        """Whether one is in Welsh and the other in English, so that only their item numbers can be compared."""
        return (self.welsh > 0) != (other.welsh > 0)

    def repeats(self, other: _Record, *, verbatim: bool) -> bool:
        """Whether half of its parts are in the other. A full set of minutes is therefore not a copy of an extract."""
        if self.translates(other):
            return not verbatim and 0 < len(self.numbers) <= 2 * len(self.numbers & other.numbers)
        same = [key for key in self.parts.keys() & other.parts.keys()
                if not verbatim or self.parts[key][0] == other.parts[key][0]]  # fmt: skip
        return 2 * len(same) >= len(self.parts) + verbatim

    def differences(self, other: _Record) -> list[str]:
        """Describe where it differs from the preferred record."""
        if self.translates(other):
            return ["All: in the other language"]
        changed = [
            f"{name}: " + ("different wording" if key in other.parts else "only in this copy")
            for key, (words, name) in self.parts.items()
            if key not in other.parts or words != other.parts[key][0]
        ]
        return changed + [
            f"{name}: not in this copy" for key, (_, name) in other.parts.items() if key not in self.parts
        ]


def rows_of_shared_meetings(catalogue: Catalogue, table: str, columns: tuple[str, ...]) -> pa.Table:
    """Read a table's rows for meetings with several documents. `columns` must include `meeting_key` and `pack`."""
    rows = _read_table(catalogue, table, columns)
    rows = rows.filter(pc.is_valid(rows["meeting_key"]))
    counts = rows.group_by("meeting_key").aggregate([("pack", "count_distinct")])
    several = counts.filter(pc.greater(counts["pack_count_distinct"], 1))["meeting_key"]
    return rows.filter(pc.is_in(rows["meeting_key"], value_set=several))


def _read_table(catalogue: Catalogue, table: str, columns: tuple[str, ...]) -> pa.Table:
    parts = list(read_parts(catalogue, table, columns))
    return pa.concat_tables(parts) if parts else pa.table({column: pa.array([], pa.string()) for column in columns})


def _undated_minutes(catalogue: Catalogue, columns: tuple[str, ...]) -> list[Row]:
    """The sets of minutes without a date, keyed by council and committee."""
    documents = _read_table(catalogue, "meetings", (*columns, "council", "committee"))
    undated = pc.and_(pc.equal(documents["source"], "minutes"), pc.is_null(documents["meeting_key"]))
    rows: list[Row] = documents.filter(pc.and_(undated, pc.is_valid(documents["council"]))).to_pylist()
    return [row | {"meeting_key": f"{row['council']}|{row['committee']}{_UNDATED}"} for row in rows]


def find_copies(catalogue: Catalogue) -> Iterator[Row]:
    """Yield the rows of the table `copies`, in a deterministic order."""
    columns = ("id", "meeting_key", "pack", "source", "draft", "supplement", "published", "items")
    documents = rows_of_shared_meetings(catalogue, "meetings", columns).to_pylist()
    minuted = [row for row in documents if row["source"] == "minutes"]
    yield from _copies_of_minutes(catalogue, [*minuted, *_undated_minutes(catalogue, columns)])
    # The latest edition of an agenda is preferred. Records that it lacks come from the others.
    ranks = {
        row["pack"]: (not row["items"] or bool(row["supplement"]), -(row["published"] or dt.date.min).toordinal())
        for row in documents
        if row["source"] == "agenda"
    }
    for table in _IDENTIFYING_COLUMNS:
        yield from _copies_in_table(catalogue, table, ranks)


def _copies_in_table(catalogue: Catalogue, table: str, ranks: Mapping[str, tuple[bool, int]]) -> Iterator[Row]:
    """Find copies among the records of a table. RAG tables are also compared by the titles of their rows."""
    columns = _IDENTIFYING_COLUMNS[table]
    is_rag = table == "rag_rows"
    rows = rows_of_shared_meetings(catalogue, table, ("id", "meeting_key", "pack", *columns, *(["title"] * is_rag)))
    records: dict[str, _Record] = {}
    groups: dict[tuple[str, ...], list[_Record]] = {}
    record_ids = pc.replace_substring_regex(rows["id"], RECORD_ID, r"\1").to_pylist() if len(rows) else []
    for record_id, row in zip(record_ids, rows.to_pylist(), strict=True):
        if record_id not in records:
            records[record_id] = _Record(record_id, row["pack"], (*ranks.get(row["pack"], (True, 0)), row["pack"]))
            name = (row["meeting_key"], *(normalise_name(str(row[column] or "")) for column in columns))
            groups.setdefault(name, []).append(records[record_id])
        if is_rag:
            records[record_id].parts.setdefault(normalise_name(row["title"] or ""), (0, ""))
    for (key, *_), group in sorted(groups.items()):
        yield from _pair_copies(key, group)


def _copies_of_minutes(catalogue: Catalogue, documents: list[Row]) -> Iterator[Row]:
    """Find copies of whole sets of minutes. Approved minutes are preferred to a draft, then longer to shorter."""
    sets = {
        row["id"]: _Record(row["id"], row["pack"], (bool(row["draft"]), -(row["items"] or 0), row["pack"]))
        for row in documents
    }
    columns = ("id", "number", "title", "text", "page")
    for row in _rows_of_minutes(sets, catalogue, "minutes", columns):
        name = " ".join(part for part in (row["number"], row["title"]) if part) or "Untitled minute"
        label = f"{name} (PDF page {row['page']})" if row["page"] else name
        record = sets[row["record"]]
        record.numbers.update([row["number"]] if row["number"] else ())
        record.welsh += welsh_words(row["text"] or "")
        parts = record.parts
        key = normalise_name(row["title"] or row["number"] or "")
        parts[f"{key} {len(parts)}" if key in parts else key] = hash(normalise_name(row["text"] or "")), label
    present: dict[str, set[tuple[str, str]]] = {}
    for row in _rows_of_minutes(sets, catalogue, "attendance", ("id", "person_key", "status")):
        present.setdefault(row["record"], set()).add((row["person_key"], row["status"]))
    for meeting, people in present.items():
        sets[meeting].parts[""] = hash(frozenset(people)), "Attendance"
    groups: dict[str, list[_Record]] = {}
    for row in documents:
        groups.setdefault(row["meeting_key"], []).append(sets[row["id"]])
    for key, group in sorted(groups.items()):
        yield from _pair_copies(key, group, list_differences=True)


def _rows_of_minutes(
    sets: Mapping[str, _Record], catalogue: Catalogue, table: str, columns: tuple[str, ...]
) -> Iterator[Row]:
    """Read the rows of some sets of minutes one chunk at a time, because all their text may not fit in memory."""
    wanted = pa.array(sets, pa.string())
    for rows in read_parts(catalogue, table, columns) if sets else ():
        rows = rows.append_column("record", pc.replace_substring_regex(rows["id"], RECORD_ID, r"\1"))
        yield from rows.filter(pc.is_in(rows["record"], value_set=wanted)).to_pylist()


def _pair_copies(key: str, records: list[_Record], *, list_differences: bool = False) -> Iterator[Row]:
    """Pair each of some records of the same name with the one that it repeats. Those in one document are distinct."""
    preferred: list[tuple[_Record, set[str]]] = []
    for record in sorted(records, key=lambda one: one.rank):
        for first, packs in preferred:
            if record.pack not in packs and record.repeats(first, verbatim=key.endswith(_UNDATED)):
                packs.add(record.pack)
                differs = record.differences(first) if list_differences else []
                yield {
                    "id": record.id, "pack": record.pack, "same_as": first.id, "to_pack": first.pack,
                    "meeting_key": None if key.endswith(_UNDATED) else key, "differs": differs,
                }  # fmt: skip
                break
        else:
            preferred.append((record, {record.pack}))
