"""Which papers a search covers, and the meeting under which each is listed."""

from __future__ import annotations

import datetime as dt
from collections import defaultdict
from dataclasses import dataclass
from functools import cache, cached_property
from typing import NamedTuple

import pyarrow.compute as pc

from agendaparse.archive.filters import is_in
from agendaparse.archive.names import name_patterns
from agendaparse.archive.query.rows import Row
from agendaparse.archive.query.search.index import SearchIndex, item_key
from agendaparse.archive.query.stored_files import FILE_COLUMNS, files_by_pack
from agendaparse.archive.query.tables import Tables
from agendaparse.grammar import lazy_regex as regex
from agendaparse.utils.plurals import plural

_REPRINT_COLUMNS = ("pack", "name", "url", "meeting", "item_id")
_MEETING_COLUMNS = ("council", "committee", "meeting_date")


class Filters(NamedTuple):
    """The arguments of `Archive.search` that limit it. `added` is the earliest time at which a paper was added."""

    council: str | None = None
    committee: str | None = None
    since: dt.date | None = None
    until: dt.date | None = None
    kind: str | None = None
    added: dt.datetime | None = None


class Part(NamedTuple):
    """The text of one item in one pack, at one meeting. `reprint` is the duplicate file that puts it there, if any."""

    pack: str
    item: str
    council: str
    committee: str
    date: str
    reprint: Row | None = None

    @property
    def meeting(self) -> tuple[str, str, str]:
        """The council, committee and date; empty where unknown."""
        return self.council, self.committee, self.date


@dataclass(frozen=True, slots=True)
class Searched:
    """What a search covered.

    Attributes:
        papers: The number of files with text that passed the filters.
        first: The date of their first meeting.
        last: The date of their last.
        failed: The number of files that could not be read, whatever their meeting.
        without_text: The number of files with scanned pages that have no text, whatever their meeting.
    """

    papers: int
    first: dt.date | None
    last: dt.date | None
    failed: int
    without_text: int

    def __str__(self) -> str:
        """Describe it in two sentences."""
        dates = f" dated {' to '.join(map(str, sorted({self.first, self.last})))}" if self.first and self.last else ""
        return (
            f"Searched {self.papers:,} {plural('paper', self.papers)}{dates}. "
            f"Files that failed: {self.failed:,}; with pages that have no text: {self.without_text:,}."
        )


class Scope:
    """The parts of an index that pass some filters.

    Attributes:
        parts: Id of a part → the part at each of its meetings that passes, its own first.
        copies: The ids of the records that repeat another.
        files: The file of each pack.
    """

    def __init__(self, index: SearchIndex, filters: Filters) -> None:
        """Apply the filters, other than `kind`."""
        self._tables = index.tables
        self.copies = frozenset(index.tables["copies"].to_arrow("id")["id"].to_pylist())
        self.files = files_by_pack(index.tables["files"].rows(*FILE_COLUMNS))
        recent = None if filters.added is None else pc.field("added") >= filters.added
        self._files = index.tables["files"].filter(recent)
        added = None if recent is None else {row["pack"] for row in self._files.where(status="parsed").rows("pack")}
        names = [name_patterns(filters.council), name_patterns(filters.committee)]

        @cache
        def passes(council: str, committee: str, date: str) -> bool:
            pairs = ((one, name) for some, name in zip(names, (council, committee), strict=True) for one in some)
            in_period = str(filters.since or "") <= date <= str(filters.until or dt.date.max)
            return in_period and all(regex.compile(one, regex.IGNORECASE).search(name) for one, name in pairs)

        reprints = _reprints(index.tables, self._files.where(status="duplicate").rows(*_REPRINT_COLUMNS))
        self.parts: dict[int, list[Part]] = {}
        for number, *values, is_minutes in index.db.execute("select * from parts"):
            own = Part(*values)
            parts = [own] if added is None or own.pack in added else []
            if own.pack in reprints and not is_minutes:  # minutes belong only to the meeting that they record
                parts += [one for one in reprints[own.pack] if one.meeting != own.meeting]
            if parts := [one for one in parts if passes(*one.meeting)]:
                self.parts[number] = parts

    @cached_property
    def summary(self) -> Searched:
        """Count what is and is not searched."""
        parts = [part for same in self.parts.values() for part in same]
        dates = {dt.date.fromisoformat(part.date) for part in parts if part.date}
        scanned = self._tables["all_diagnostics"].where(code="no-text-layer").rows("pack")
        lacks_text = is_in("pack", {row["pack"] for row in scanned}) | (pc.field("text_layer") == "none")
        return Searched(
            len({part.pack for part in parts}), min(dates, default=None), max(dates, default=None),
            len(self._files.where(status="failed")), len(self._files.where(status="parsed").filter(lacks_text)),
        )  # fmt: skip


def _reprints(tables: Tables, duplicates: list[Row]) -> dict[str, list[Part]]:
    """The meetings that duplicate files were published for, by pack. Their text is stored only for the first file."""
    found: dict[str, list[Part]] = defaultdict(list)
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
            council, committee, date = (str(name or "") for name in names.values())
            key = item_key(row["item_id"], row["pack"], row["item_title"])
            found[row["pack"]].append(Part(row["pack"], key, council, committee, date, row))
    return found
