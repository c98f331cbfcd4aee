"""Which papers a search covers, and the meeting under which each is listed."""

import datetime as dt
import sqlite3
from collections.abc import Callable, Sequence
from dataclasses import dataclass
from typing import NamedTuple, Protocol

from agendaparse.archive.query.rows import Row
from agendaparse.archive.query.stored_files import PackFile
from agendaparse.models.lists import Result
from agendaparse.utils.plurals import plural


class Filters(NamedTuple):
    """The arguments of `Archive.search` that limit it. `added` is the earliest time at which a paper was added."""

    council: str | None = None
    committee: str | None = None
    since: dt.date | None = None
    until: dt.date | None = None
    kind: str | None = None
    added: dt.datetime | None = None
    all_editions: bool = False


class SearchedItem(NamedTuple):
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


class Match(NamedTuple):
    """A row of the index. `record` is its top-level record."""

    id: int
    weight: float
    score: float
    part: int
    record: str | None
    item_checksum: int
    meeting_checksum: int
    overlaps: str


@dataclass(frozen=True, slots=True)
class Searched(Result):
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


class Scope(Protocol):
    """The indexed texts that a search covers, in an archive or in one pack.

    Attributes:
        db: The index.
        size: The number of texts in it.
        parts: Id of a part → the part at each of its meetings that passes the filters, its own first.
        copies: The ids of the records that repeat another.
        known: The ids of the records to leave out, because the archive had them before the last run.
        originals: For each pack that repeats another whole file, a row of `copies`.
        files: The file of each pack.
    """

    db: sqlite3.Connection
    size: int
    parts: dict[int, list[SearchedItem]]
    copies: frozenset[str]
    known: set[str]
    originals: dict[str, Row]
    files: dict[str, PackFile]

    @property
    def summary(self) -> Searched:
        """What is and is not searched."""

    def read(self, row_ids: Sequence[int]) -> Callable[[int], Row]:
        """Read the rows of `paragraphs` that have some ids in the index, and return what gives the nth of them.

        A row in a minute also has that minute's printed number, as `minute_number`.
        """

    def exempt_test(self) -> Callable[[Row], bool]:
        """Return what tells whether such a row is exempt. It does not keep the index alive."""
