"""The input of exporters: the rows of an archive or of some packs, behind one interface."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from typing import TYPE_CHECKING, Protocol

import pyarrow as pa

from agendaparse.archive.linking.links import update_links
from agendaparse.archive.linking.state import Aliases
from agendaparse.archive.query.rows import Row
from agendaparse.archive.query.tables import TableReader, Tables
from agendaparse.archive.storage.arrow_tables import with_column
from agendaparse.archive.storage.folder import json_name
from agendaparse.archive.storage.manifest import load_catalogue, new_chunk
from agendaparse.archive.storage.memory import MemoryStore
from agendaparse.archive.writing.writer import write_chunk
from agendaparse.matching.names import ID_HASH_CHARS
from agendaparse.models import AgendaPack, TextChunk
from agendaparse.tabular.definitions.schema import RECORD_TABLES, TABLES

if TYPE_CHECKING:
    from agendaparse.archive.reader import Archive


class Rowset(Protocol):
    """Anything with the tables of the archive's schema."""

    def reader(self, table: str) -> TableReader:
        """A table by name."""

    def packs(self) -> Iterator[AgendaPack]:
        """The full results, one pack at a time."""

    def chunks(self, max_chars: int) -> Iterator[TextChunk]:
        """The text of the packs, cut for search and retrieval."""


@dataclass(frozen=True)
class ArchiveRows:
    """The rows of an archive."""

    archive: Archive

    def reader(self, table: str) -> TableReader:
        """A table by name."""
        return self.archive.tables[table]

    def packs(self) -> Iterator[AgendaPack]:
        """The full results, one pack at a time, without the editions that were saved over or redacted."""
        return (pack for pack in self.archive.packs() if pack.source.sha256 not in self.archive.tables.withdrawn)

    def chunks(self, max_chars: int) -> Iterator[TextChunk]:
        """The text of the packs, cut for search and retrieval."""
        return self.archive.chunks(max_chars)


class PackRows:
    """The rows that an archive of only these packs would have. A pack alone keeps all its records, even copies."""

    def __init__(self, *packs: AgendaPack, sources: Sequence[str] = (), aliases: Aliases | None = None) -> None:
        """Build and link the rows of the packs. A pack that is given twice is included once.

        Args:
            packs: The packs.
            sources: The path of each, because folders show which belong together. The default is its name.
            aliases: What a profile says about people.
        """
        self._packs = {pack.source.sha256: pack for pack in packs}
        self._tables = linked_tables(packs, sources, aliases)

    def reader(self, table: str) -> TableReader:
        """A table by name."""
        return self._tables[table]

    def packs(self) -> Iterator[AgendaPack]:
        """The packs."""
        yield from self._packs.values()

    def chunks(self, max_chars: int) -> Iterator[TextChunk]:
        """The text of the packs, cut for search and retrieval."""
        return (chunk for pack in self._packs.values() for chunk in pack.chunks(max_chars))


def linked_tables(
    packs: Sequence[AgendaPack], sources: Sequence[str] = (), aliases: Aliases | None = None
) -> dict[str, TableReader]:
    """Build the tables of an archive of the packs in memory. The arguments are those of `PackRows`."""
    distinct = {pack.source.sha256: pack for pack in packs}
    paths = {
        pack.source.sha256: path.encode(errors="replace").decode() for pack, path in zip(packs, sources, strict=False)
    }
    store = MemoryStore()
    write_chunk(store, new_chunk(), [_stored(store, pack, paths.get(sha)) for sha, pack in distinct.items()])
    update_links(store, aliases=aliases)
    tables = Tables(load_catalogue(store))
    with_copies = {name: f"all_{name}" for name in RECORD_TABLES if name != "meetings" and len(distinct) == 1}
    readers = {name: tables[with_copies.get(name, name)] for name in TABLES}
    readers["files"] = replace(tables["files"], compute=lambda: _without_json(tables["files"].to_arrow()))
    return readers


def _without_json(files: pa.Table) -> pa.Table:
    """Blank the paths of the results, which are stored nowhere."""
    return with_column(files, "json", pa.chunked_array([pa.nulls(len(files), pa.string())]))


def _stored(store: MemoryStore, pack: AgendaPack, path: str | None) -> Row:
    """Put a pack in the store, and return its row of `files`."""
    sha256 = pack.source.sha256
    name = pack.source.name
    row: Row = {"id": sha256[:ID_HASH_CHARS], "pack": sha256, "source": path or name, "name": name, "status": "parsed"}
    store.packs[json_name(sha256, "export")] = pack
    return row | {"json": json_name(sha256, "export")}
