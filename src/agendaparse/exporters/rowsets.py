"""What is exported: the rows of an archive, or of one pack, table by table and batch by batch."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass
from typing import TYPE_CHECKING, Any, Protocol

import pyarrow as pa

from agendaparse.archive.build.meeting_context import setting_of
from agendaparse.archive.build.rows import tables_of, to_arrow
from agendaparse.archive.names import SHORT
from agendaparse.archive.query.tables import each_meeting
from agendaparse.models import AgendaPack, TextChunk

if TYPE_CHECKING:
    from agendaparse.archive.reader import Archive

Row = dict[str, Any]


class Rowset(Protocol):
    """Anything with the tables of the archive's schema."""

    def batches(self, table: str) -> Iterator[pa.RecordBatch]:
        """The rows of a table, batch by batch."""

    def packs(self) -> Iterator[AgendaPack]:
        """The packs whole, one after the other."""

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
        """The packs whole, one after the other."""
        return self.archive.packs()

    def chunks(self, max_chars: int) -> Iterator[TextChunk]:
        """The text of the packs, cut for search and retrieval."""
        return self.archive.chunks(max_chars)


class PackRows:
    """The rows of some packs, as an archive that holds nothing else would have them."""

    def __init__(self, *packs: AgendaPack) -> None:
        """Make all rows of the packs; one that was given twice counts once."""
        self._packs = {pack.source.sha256: pack for pack in packs}
        self._tables = [self._made(pack) for pack in self._packs.values()]

    def _made(self, pack: AgendaPack) -> dict[str, pa.Table]:
        source, setting = pack.source, setting_of(pack)
        about: Row = {
            "id": source.sha256[:SHORT],
            "pack": source.sha256,
            "source": source.name,
            "name": source.name,
            "status": "parsed",
            "pages": source.page_count,
            "text_layer": source.text_layer,
            "language": source.language,
            "producer": source.producer,
            "meeting": setting.key or (f"{source.sha256[:SHORT]}/meeting" if pack.meeting else None),
        }
        return {"files": to_arrow("files", [about]), **tables_of(pack, setting)}

    def batches(self, table: str) -> Iterator[pa.RecordBatch]:
        """The rows of a table."""
        if table == "meetings":
            told = [tables[table] for tables in self._tables if table in tables]
            return iter(each_meeting(pa.concat_tables(told)).to_batches() if told else [])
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
