"""Rows that are in two chunks, because two machines wrote to copies of an archive that were then synced.

On one machine, a new chunk replaces the one that had its papers. Neither of two machines knows the other's chunks, so
after a sync both are current.
"""

from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Any, Final

import pyarrow as pa

from agendaparse.archive.filters import is_in
from agendaparse.archive.storage.manifest import Catalogue
from agendaparse.archive.storage.migrations import read_part
from agendaparse.version import CORRECTED

_FILE_COLUMNS: Final = ("id", "pack", "status", "recorded", "version")
_LINKING_TABLES: Final = ("copies", "items", "links", "persons")  # in chunks of their own, apart from the papers
_COLUMNS_OF_DUPLICATE: Final = ("id", "pack", "source", "name", "size", "modified", "recorded", "added", "url")


@dataclass
class Repeats:
    """What to leave out of each chunk, so that the archive has every row once.

    Attributes:
        packs: Chunk → the packs whose records are taken from another chunk.
        ids: Table and chunk → the ids that are taken from another chunk, for `files` and the tables of linking.
        originals: Id of a file → id of the file that it duplicates. The machines had one paper at different paths.
    """

    packs: dict[str, set[str]] = field(default_factory=dict)
    ids: dict[tuple[str, str], set[str]] = field(default_factory=dict)
    originals: dict[str, str] = field(default_factory=dict)

    @property
    def chunks(self) -> set[str]:
        """The chunks that have rows to leave out or change."""
        return {*self.packs, *(chunk for _, chunk in self.ids)}

    def remove_from(self, part: pa.Table, table: str, chunk: str) -> pa.Table:
        """Return a part without its repeated rows. It must have all its columns."""
        if ids := self.ids.get((table, chunk)):
            part = part.filter(~is_in("id", ids))
        if table == "files":
            return pa.Table.from_pylist([self._file_row(row) for row in part.to_pylist()], part.schema)
        if packs := self.packs.get(chunk):
            part = part.filter(~is_in("pack", packs))
        return part

    def remove_from_chunk(self, chunk: str, parts: Mapping[str, pa.Table]) -> dict[str, pa.Table]:
        """Return the parts of a chunk, by table, without their repeated rows."""
        return {table: self.remove_from(part, table, chunk) for table, part in parts.items()}

    def _file_row(self, row: dict[str, Any]) -> dict[str, Any]:
        """The row that a file would have if one machine had found all the files."""
        if original := self.originals.get(row["id"]):
            location = {column: row[column] for column in _COLUMNS_OF_DUPLICATE}
            return location | {"status": "duplicate", "duplicate_of": original, "attempts": 0, "seconds": 0.0}
        if original := self.originals.get(row["duplicate_of"]):
            return row | {"duplicate_of": original}
        return row


def find_repeats(catalogue: Catalogue) -> Repeats | None:
    """Find the repeated rows of an archive, or return None if it has none."""
    repeats = Repeats()
    _add_papers(repeats, catalogue)
    for table in _LINKING_TABLES:
        _add_linked_rows(repeats, catalogue, table)
    if not repeats.chunks:
        return None
    _add_contrary_copies(repeats, catalogue)
    return repeats


def _add_papers(repeats: Repeats, catalogue: Catalogue) -> None:
    files = [
        row | {"chunk": chunk}
        for chunk in catalogue.chunks_with("files")
        for row in read_part(catalogue.store, "files", chunk, _FILE_COLUMNS).to_pylist()
    ]
    kept_chunks: dict[str, str] = {}  # by file
    kept_files: dict[str, dict[str, Any]] = {}  # by pack
    for file in sorted(files, key=_preference, reverse=True):
        chunk = file["chunk"]
        if kept_chunks.setdefault(file["id"], chunk) != chunk:
            repeats.ids.setdefault(("files", chunk), set()).add(file["id"])
        if file["status"] != "parsed":
            continue
        kept = kept_files.setdefault(file["pack"], file)
        if kept["chunk"] != chunk:
            repeats.packs.setdefault(chunk, set()).add(file["pack"])
            if kept["id"] != file["id"]:
                repeats.originals[file["id"]] = kept["id"]


def _preference(file: dict[str, Any]) -> tuple[bool, bool, float, str]:
    """A result outranks a failure, and a corrected one any other. A later chunk need not have the later result."""
    recorded = file["recorded"].timestamp() if file["recorded"] else 0.0
    return file["status"] == "parsed", CORRECTED in (file["version"] or ""), recorded, file["chunk"]


def _add_linked_rows(repeats: Repeats, catalogue: Catalogue, table: str) -> None:
    seen: set[str] = set()
    for chunk in reversed(catalogue.chunks_with(table)):
        ids = set(read_part(catalogue.store, table, chunk, ["id"])["id"].to_pylist())
        if repeated := ids & seen:
            repeats.ids[table, chunk] = repeated
        seen |= ids


def _add_contrary_copies(repeats: Repeats, catalogue: Catalogue) -> None:
    """If each machine kept the edition that the other left out, follow the later one, or else both would be hidden."""
    preferred: set[str] = set()
    for chunk in reversed(catalogue.chunks_with("copies")):
        copies = read_part(catalogue.store, "copies", chunk, ["id", "same_as"])
        if contrary := preferred.intersection(copies["id"].to_pylist()):
            repeats.ids.setdefault(("copies", chunk), set()).update(contrary)
        preferred.update(copies["same_as"].to_pylist())
