"""An archive in memory, for the frames and exports of packs that are not stored."""

from collections.abc import Collection, Sequence
from dataclasses import dataclass, field
from typing import ClassVar

import pyarrow as pa
import pyarrow.dataset as ds

from agendaparse.archive.storage.folder import Store
from agendaparse.models import AgendaPack


@dataclass(frozen=True)
class MemoryStore(Store):
    """A store that keeps its tables and results as objects, without Parquet or JSON.

    Attributes:
        packs: The results, by their name in `files.json`.
    """

    needs_recovery_records: ClassVar[bool] = False

    url: str = "memory://"
    packs: dict[str, AgendaPack] = field(default_factory=dict)
    _tables: dict[str, pa.Table] = field(default_factory=dict)
    _files: dict[str, bytes] = field(default_factory=dict)

    def exists(self, name: str) -> bool:
        """Return whether a file exists."""
        return name in self._files

    def read(self, name: str) -> bytes:
        """Return the content of a file, such as a manifest."""
        if name not in self._files:
            raise FileNotFoundError(name)
        return self._files[name]

    def write(self, name: str, data: bytes | pa.Buffer, *, flush: bool = False) -> None:
        """Keep a file."""
        self._files[name] = bytes(data)

    def read_many(self, names: Sequence[str]) -> list[bytes]:
        """Return the contents of several files."""
        return list(map(self.read, names))

    def read_table(self, name: str, columns: Collection[str] | None = None) -> pa.Table:
        """Return a part with all its columns."""
        return self._tables[name]

    def copy_table(self, name: str, new_name: str) -> None:
        """Keep a part under another name too."""
        self.write_table(new_name, self.read_table(name))

    def write_table(self, name: str, table: pa.Table) -> None:
        """Keep a part."""
        self._tables[name] = table

    def dataset(self, names: Sequence[str], schema: pa.Schema) -> ds.Dataset:
        """Return some parts of one table."""
        return ds.InMemoryDataset([self._tables[name] for name in names], schema)

    def read_pack(self, name: str) -> AgendaPack:
        """Return a result."""
        return self.packs[name]

    def _list_files(self, folder: str) -> list[str]:
        return sorted(name for name in self._files if name.startswith(f"{folder}/"))
