"""Records that several documents print of one meeting: one of them counts, the others repeat it.

The minutes of a meeting are published alone and in the next pack, as draft and approved; a report stands in each
edition of an agenda. The table `copies` names the repeated ones, and what reads the archive leaves them out.
"""

from __future__ import annotations

import datetime as dt
from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field
from typing import Any, Final

import pyarrow as pa
import pyarrow.compute as pc

from agendaparse.archive.build.collect import Row
from agendaparse.archive.definitions.content_tables import RECORD
from agendaparse.archive.names import levelled
from agendaparse.archive.storage.manifest import Catalogue
from agendaparse.archive.storage.migrations import read_parts
from agendaparse.grammar.text import welsh_words

_NAMED: Final = {
    "agenda_items": ("title", "reference"),
    "members": ("person_key",),
    "reports": ("title", "reference"),
    "rag_rows": ("table_title", "period"),
    "work_plan_entries": ("plan_title", "as_at"),
}
"""Table → what names the record that its rows stand in; rows of tables are compared by their titles too."""


_UNDATED: Final = "|"
"""Ends the key of meetings without a day, whose papers are copies only where their words are the same."""


@dataclass(eq=False, slots=True)
class _Record:
    """A record: its parts by name, with what they say and how to name them to people."""

    id: str
    pack: str
    rank: tuple[Any, ...]
    parts: dict[str, tuple[int, str]] = field(default_factory=dict)
    numbers: set[str] = field(default_factory=set)
    welsh: int = 0  # above 0 where it is in Welsh

    def translates(self, other: _Record) -> bool:
        """Whether one is in Welsh and the other in English: their titles differ, their numbers do not."""
        return (self.welsh > 0) != (other.welsh > 0)

    def repeats(self, other: _Record, *, verbatim: bool) -> bool:
        """Whether half of its parts stand in the other; a whole set of minutes is no copy of an extract."""
        if self.translates(other):
            return not verbatim and 0 < len(self.numbers) <= 2 * len(self.numbers & other.numbers)
        same = [key for key in self.parts.keys() & other.parts.keys()
                if not verbatim or self.parts[key][0] == other.parts[key][0]]  # fmt: skip
        return 2 * len(same) >= len(self.parts) + verbatim

    def differences(self, other: _Record) -> list[str]:
        """Where it says something else than the one that counts."""
        if self.translates(other):
            return ["All: in the other language"]
        said = [
            f"{name}: " + ("other words" if key in other.parts else "only in this copy")
            for key, (words, name) in self.parts.items()
            if key not in other.parts or words != other.parts[key][0]
        ]
        return said + [f"{name}: not in this copy" for key, (_, name) in other.parts.items() if key not in self.parts]


def told_by_several(catalogue: Catalogue, table: str, columns: tuple[str, ...]) -> pa.Table:
    """Read the rows of a table whose meeting more than one document tells of; `columns` has `meeting_key`, `pack`."""
    rows = _whole(catalogue, table, columns)
    rows = rows.filter(pc.is_valid(rows["meeting_key"]))
    counts = rows.group_by("meeting_key").aggregate([("pack", "count_distinct")])
    several = counts.filter(pc.greater(counts["pack_count_distinct"], 1))["meeting_key"]
    return rows.filter(pc.is_in(rows["meeting_key"], value_set=several))


def _whole(catalogue: Catalogue, table: str, columns: tuple[str, ...]) -> pa.Table:
    parts = list(read_parts(catalogue, table, columns))
    return pa.concat_tables(parts) if parts else pa.table({column: pa.array([], pa.string()) for column in columns})


def _undated(catalogue: Catalogue, columns: tuple[str, ...]) -> list[Row]:
    """Sets of minutes whose day is not known, under what is known of their meeting."""
    told = _whole(catalogue, "meetings", (*columns, "council", "committee"))
    undated = pc.and_(pc.equal(told["source"], "minutes"), pc.is_null(told["meeting_key"]))
    rows: list[Row] = told.filter(pc.and_(undated, pc.is_valid(told["council"]))).to_pylist()
    return [row | {"meeting_key": f"{row['council']}|{row['committee']}{_UNDATED}"} for row in rows]


def find_copies(catalogue: Catalogue) -> Iterator[Row]:
    """Find the records that repeat another of the same meeting.

    Args:
        catalogue: The archive.

    Yields:
        Rows of the table `copies`, in a settled order.
    """
    columns = ("id", "meeting_key", "pack", "source", "draft", "supplement", "published", "items")
    told = told_by_several(catalogue, "meetings", columns).to_pylist()
    minuted = [row for row in told if row["source"] == "minutes"]
    yield from _minutes(catalogue, [*minuted, *_undated(catalogue, columns)])
    # The last edition of an agenda counts; what it leaves out is taken from others.
    ranks = {
        row["pack"]: (not row["items"] or bool(row["supplement"]), -(row["published"] or dt.date.min).toordinal())
        for row in told
        if row["source"] == "agenda"
    }
    for table, names in _NAMED.items():
        rated = table == "rag_rows"
        rows = told_by_several(catalogue, table, ("id", "meeting_key", "pack", *names, *(["title"] * rated)))
        records: dict[str, _Record] = {}
        groups: dict[tuple[Any, ...], list[_Record]] = {}
        whole = pc.replace_substring_regex(rows["id"], RECORD, r"\1").to_pylist() if len(rows) else []
        for record, row in zip(whole, rows.to_pylist(), strict=True):
            if record not in records:
                records[record] = _Record(record, row["pack"], (*ranks.get(row["pack"], (True, 0)), row["pack"]))
                name = (row["meeting_key"], *(levelled(str(row[name] or "")) for name in names))
                groups.setdefault(name, []).append(records[record])
            if rated:
                records[record].parts.setdefault(levelled(row["title"] or ""), (0, ""))
        for (key, *_), group in sorted(groups.items()):
            yield from _copies(key, group)


def _minutes(catalogue: Catalogue, told: list[Row]) -> Iterator[Row]:
    """Copies of whole sets of minutes; an approved set counts before a draft, a longer before a shorter one."""
    sets = {
        row["id"]: _Record(row["id"], row["pack"], (bool(row["draft"]), -(row["items"] or 0), row["pack"]))
        for row in told
    }
    columns = ("id", "number", "title", "text", "page")
    for row in _of(sets, catalogue, "minutes", columns):
        name = " ".join(part for part in (row["number"], row["title"]) if part) or "Minute without title"
        place = f"{name} (sheet {row['page']})" if row["page"] else name
        whole = sets[row["record"]]
        whole.numbers.update([row["number"]] if row["number"] else ())
        whole.welsh += welsh_words(row["text"] or "")
        parts = whole.parts
        key = levelled(row["title"] or row["number"] or "")
        parts[f"{key} {len(parts)}" if key in parts else key] = hash(levelled(row["text"] or "")), place
    present: dict[str, set[tuple[str, str]]] = {}
    for row in _of(sets, catalogue, "attendance", ("id", "person_key", "status")):
        present.setdefault(row["record"], set()).add((row["person_key"], row["status"]))
    for meeting, people in present.items():
        sets[meeting].parts[""] = hash(frozenset(people)), "Attendance"
    groups: dict[str, list[_Record]] = {}
    for row in told:
        groups.setdefault(row["meeting_key"], []).append(sets[row["id"]])
    for key, group in sorted(groups.items()):
        yield from _copies(key, group, compared=True)


def _of(sets: Mapping[str, _Record], catalogue: Catalogue, table: str, columns: tuple[str, ...]) -> Iterator[Row]:
    """Read the rows of some sets of minutes, chunk by chunk: the text of all would not fit into memory."""
    wanted = pa.array(sets, pa.string())
    for rows in read_parts(catalogue, table, columns) if sets else ():
        rows = rows.append_column("record", pc.replace_substring_regex(rows["id"], RECORD, r"\1"))
        yield from rows.filter(pc.is_in(rows["record"], value_set=wanted)).to_pylist()


def _copies(key: str, records: list[_Record], *, compared: bool = False) -> Iterator[Row]:
    """Pair records of one name. A document that prints a name twice means two records."""
    counted: list[tuple[_Record, set[str]]] = []
    for record in sorted(records, key=lambda one: one.rank):
        for first, packs in counted:
            if record.pack not in packs and record.repeats(first, verbatim=key.endswith(_UNDATED)):
                packs.add(record.pack)
                differs = record.differences(first) if compared else []
                yield {
                    "id": record.id, "pack": record.pack, "same_as": first.id, "to_pack": first.pack,
                    "meeting_key": None if key.endswith(_UNDATED) else key, "differs": differs,
                }  # fmt: skip
                break
        else:
            counted.append((record, {record.pack}))
