"""Search one pack, with an index in memory.

Only the rows of `paragraphs` are built. The other tables of an archive, and their links, take several times as long.
"""

import sqlite3
import weakref
from collections.abc import Callable, Sequence
from operator import itemgetter

from agendaparse.archive.query.rows import Row
from agendaparse.archive.query.search.hits import SearchResults
from agendaparse.archive.query.search.index import index_rows
from agendaparse.archive.query.search.index_file import make_tables
from agendaparse.archive.query.search.ranking import Search, check_kind
from agendaparse.archive.query.search.scope import Filters, Searched, SearchedItem
from agendaparse.archive.query.search.tokens import Tokenizer
from agendaparse.archive.query.stored_files import PackFile
from agendaparse.errors import UsageError
from agendaparse.models import AgendaPack
from agendaparse.models.navigation import parsed_file
from agendaparse.runtime.locks import ProcessLock
from agendaparse.tabular.rows import rows_of

_LOCK = ProcessLock()  # threads share the connection to a pack's index


def search_pack(pack: AgendaPack, words: str, kind: str | None, limit: float | None) -> SearchResults:
    """See `AgendaPack.search`. The index is built once and kept on the pack, which is frozen."""
    check_kind(kind)
    if pack.parts is not None and "sections" not in pack.parts:
        raise UsageError(
            "The pack cannot be searched, because it was parsed without its full text.",
            remedy='Parse it without `parts`, or add "sections" to them.',
        )
    with _LOCK.held():
        scope: _PackScope | None = getattr(pack, "_search_scope", None)
        if scope is None:
            scope = _PackScope(pack)
            object.__setattr__(pack, "_search_scope", scope)
        return Search(scope, words, Filters(kind=kind)).results(limit, near=True)


class _PackScope:
    """The `Scope` of all the text of a pack."""

    def __init__(self, pack: AgendaPack) -> None:
        self._rows = _paragraphs(pack)
        self.db = sqlite3.connect(":memory:", check_same_thread=False)
        weakref.finalize(self, self.db.close)
        with self.db:
            make_tables(self.db)
            index_rows(self.db, self._rows, Tokenizer())
        self.size = len(self._rows)
        self.parts = {number: [SearchedItem(*values)] for number, *values, _ in self.db.execute("select * from parts")}
        self.copies: frozenset[str] = frozenset()
        self.known: set[str] = set()
        self.originals: dict[str, Row] = {}
        self.files = {file.sha256: PackFile(file.name, file.url) for file in (pack.source, *pack.source.files)}
        self.summary = _summary(pack, self._rows)

    def read(self, row_ids: Sequence[int]) -> Callable[[int], Row]:
        return [self._rows[row_id] for row_id in row_ids].__getitem__

    def exempt_test(self) -> Callable[[Row], bool]:
        return itemgetter("exempt")


def _paragraphs(pack: AgendaPack) -> list[Row]:
    """The rows to index. In a pack of several files, each cites the file that has its text."""
    rows = rows_of(pack, tables=["paragraphs"])["paragraphs"]
    files = {name: parsed_file(pack, name) for name in {row["page_file"] for row in rows}}
    minute_numbers = {
        f"minutes/{index}/items/{position}": item.number
        for index, minutes in enumerate(pack.minutes)
        for position, item in enumerate(minutes.items)
    }
    for row in rows:
        row.update(item_id=None, iso_date=str(row["meeting_date"] or ""))
        if row["record_table"] == "minutes":
            row["minute_number"] = minute_numbers[row["record"].partition("/")[2]]
        if (file := files[row["page_file"]]) is not pack.source:
            row.update(pack=file.sha256, page_file=None)
    return rows


def _summary(pack: AgendaPack, rows: list[Row]) -> Searched:
    dates = {row["meeting_date"] for row in rows if row["meeting_date"]}
    codes = (diagnostic.code for diagnostic in pack.diagnostics)
    lacks_text = pack.source.text_layer == "none" or "no-text-layer" in codes
    file_count = len(pack.source.files) or 1
    return Searched(
        papers=file_count if rows else 0,
        first=min(dates, default=None),
        last=max(dates, default=None),
        failed=0,
        without_text=int(lacks_text),
    )
