"""Citations: the file and page that a row of an archive was read from."""

from __future__ import annotations

from collections.abc import Callable, Collection, Mapping
from dataclasses import dataclass, field, fields
from typing import Any, TypeVar, cast

import pyarrow as pa
import pyarrow.compute as pc

from agendaparse.archive.query.tables import TableReader
from agendaparse.archive.storage.manifest import Catalogue
from agendaparse.archive.storage.migrations import read_pack
from agendaparse.models import AgendaPack

T = TypeVar("T")


@dataclass(frozen=True, slots=True)
class Citation:
    """A page of a document.

    Attributes:
        pack: SHA-256 of the document.
        file: Name of the file, where known.
        page: PDF page, from 1, or None if the source has no pages.
        label: Printed page number, or None.
        bbox: The box on that page, `[x0, top, x1, bottom]` in points, where known.
    """

    pack: str
    file: str | None = None
    page: int | None = None
    label: str | None = None
    bbox: tuple[float, float, float, float] | None = field(default=None, repr=False, compare=False)

    def __str__(self) -> str:
        """Format as "pack.pdf, printed page 12 (PDF page 14)"."""
        name = self.file or self.pack[:16]
        if self.page is None:
            return name
        if self.label is None:
            return f"{name}, PDF page {self.page}"
        return f"{name}, printed page {self.label} (PDF page {self.page})"


def citation(row: Mapping[str, Any], files: Mapping[str, str]) -> Citation:
    """Cite the page of a row. `files` maps `pack` to a file name."""
    box = row.get("bbox")
    return Citation(row["pack"], files.get(row["pack"]), row.get("page"), row.get("label"), tuple(box) if box else None)


def from_row(kind: Callable[..., T], row: Mapping[str, Any], files: Mapping[str, str], **others: object) -> T:
    """Build a dataclass from the columns that match its fields, plus `date` and `citation`."""
    same = {field.name: row[field.name] for field in fields(cast(Any, kind)) if field.name in row}
    return kind(**same, date=row["meeting_date"], citation=citation(row, files), **others)


def file_names(catalogue: Catalogue, packs: Collection[str]) -> dict[str, str]:
    """Names of the files that some packs were read from, by `pack`."""
    names: dict[str, str] = {}
    wanted = pa.array(sorted(set(packs)), pa.string())
    for row in TableReader("files", catalogue).filter(pc.field("pack").isin(wanted)).rows("pack", "name", "status"):
        if row["status"] == "parsed" or row["pack"] not in names:
            names[row["pack"]] = row["name"]
    return names


def load_pack(catalogue: Catalogue, sha256: str) -> AgendaPack:
    """Load a pack from its stored JSON; see `Archive.pack`."""
    names = [row["json"] for row in TableReader("files", catalogue).where(pack=sha256).rows("json") if row["json"]]
    if not names:
        raise KeyError(sha256)
    return read_pack(catalogue.store, names[-1])
