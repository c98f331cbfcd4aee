"""The input of exporters: the rows of an archive or of some packs, behind one interface."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass
from typing import TYPE_CHECKING, Any, Protocol

import pyarrow as pa

from agendaparse.archive.build.meeting_context import context_of
from agendaparse.archive.build.rows import file_columns, tables_of, to_arrow
from agendaparse.archive.names import ID_HASH_CHARS
from agendaparse.archive.query.decisions import DECISION_SOURCES, combine_decisions
from agendaparse.archive.query.tables import combine_meetings
from agendaparse.models import AgendaPack, TextChunk

if TYPE_CHECKING:
    from agendaparse.archive.reader import Archive

Row = dict[str, Any]


class Rowset(Protocol):
    """Anything with the tables of the archive's schema."""

    def batches(self, table: str) -> Iterator[pa.RecordBatch]:
        """The rows of a table, batch by batch."""

    def packs(self) -> Iterator[AgendaPack]:
        """The full results, one pack at a time."""

    def chunks(self, max_chars: int) -> Iterator[TextChunk]:
        """The text of the packs, cut for search and retrieval."""


@dataclass(frozen=True)
class ArchiveRows:
    """The rows of an archive."""

    archive: Archive

    def batches(self, table: str) -> Iterator[pa.RecordBatch]:
        """The rows of a table, batch by batch."""
        return self.archive.tables[table].batches()

    def packs(self) -> Iterator[AgendaPack]:
        """The full results, one pack at a time."""
        return self.archive.packs()

    def chunks(self, max_chars: int) -> Iterator[TextChunk]:
        """The text of the packs, cut for search and retrieval."""
        return self.archive.chunks(max_chars)


class PackRows:
    """The rows that an archive of only these packs would have before it is linked."""

    def __init__(self, *packs: AgendaPack) -> None:
        """Build the rows of the packs. A pack that is given twice is included once."""
        self._packs = {pack.source.sha256: pack for pack in packs}
        self._tables = [self._build_tables(pack) for pack in self._packs.values()]

    def _build_tables(self, pack: AgendaPack) -> dict[str, pa.Table]:
        source, context = pack.source, context_of(pack)
        file_row: Row = {
            "id": source.sha256[:ID_HASH_CHARS],
            "pack": source.sha256,
            "source": source.name,
            "name": source.name,
            "status": "parsed",
            **file_columns(pack, context),
        }
        return {"files": to_arrow("files", [file_row]), **tables_of(pack, context)}

    def batches(self, table: str) -> Iterator[pa.RecordBatch]:
        """The rows of a table."""
        if table == "decisions":
            sources = {name: list(rows(self, name)) for name in DECISION_SOURCES}
            batches: list[pa.RecordBatch] = combine_decisions(sources).to_batches()
            return iter(batches)
        if table == "meetings":
            meetings = [tables[table] for tables in self._tables if table in tables]
            return iter(combine_meetings(pa.concat_tables(meetings)).to_batches() if meetings else [])
        return (batch for tables in self._tables if table in tables for batch in tables[table].to_batches())

    def packs(self) -> Iterator[AgendaPack]:
        """The packs."""
        yield from self._packs.values()

    def chunks(self, max_chars: int) -> Iterator[TextChunk]:
        """The text of the packs, cut for search and retrieval."""
        return (chunk for pack in self._packs.values() for chunk in pack.chunks(max_chars))


def rows(rowset: Rowset, table: str) -> Iterator[Row]:
    """The rows of a table as dictionaries, column → value."""
    for batch in rowset.batches(table):
        yield from batch.to_pylist()
