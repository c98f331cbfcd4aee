"""The layout of an archive's folder, and `Store`, through which all its files are read and written.

```
archive.json                          format and schema version
manifests/CHUNK.json                  the contents of a chunk; a chunk without one is ignored
tables/TABLE/CHUNK.parquet            its rows
recovery/CHUNK.json.zst               a second copy of its manifest and its rows of `files`
recovery/names.json                   a second copy of the councils and people that the user named
packs/AB/HASH-VERSION.json.zst        the full JSON of each pack
packs/AB/HASH-VERSION.json.zst.lost   marks that a run found it missing or damaged
corrections/HASH.json                 the corrections that every run applies to a paper
councillors/list.json                 the user's list of councillors
profiles/DIGEST.json                  the profiles that papers were parsed with
removed/HASH                          marks the bytes or the print of a removed paper, which no run adds again
enclosed/HASH-HASH                    marks that a model was asked about a file inside an e-mail
linked/TIME.json                      what had been linked when a run ended
runs/BEGAN, runs/BEGAN.ended          markers for the start and end of each run
staging/FILE.json                     outcomes of finished files whose chunk is not yet committed
```
"""

from __future__ import annotations

import json
import os
import re
from collections.abc import Collection, Iterator, Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager, suppress
from dataclasses import dataclass, field
from functools import cached_property
from pathlib import Path
from typing import TYPE_CHECKING, Any, ClassVar, Final

import pyarrow as pa
import pyarrow.parquet as pq

from agendaparse.archive.inputs.files import filesystem_of, is_bucket, list_files, protocols_of
from agendaparse.archive.inputs.found import FORMAT, is_mac_companion
from agendaparse.archive.storage.compression import compress, decompress, has_checksum
from agendaparse.errors import MissingExtraError, MissingFileError, SourceError, UsageError
from agendaparse.runtime.interruptions import is_from_signal_handler
from agendaparse.tabular.definitions.columns import SCHEMA_VERSION
from agendaparse.utils.atomic import TEMPORARY_PREFIX, is_temporary_name, temporary_name, write_bytes
from agendaparse.utils.extras import install_command
from agendaparse.utils.paths import expand_home

if TYPE_CHECKING:
    import pyarrow.dataset as ds

    from agendaparse.models import AgendaPack

ENCLOSED_FOLDER: Final = "enclosed"
LOST_SUFFIX: Final = ".lost"
_DESCRIPTOR: Final = {"format": FORMAT, "schema_version": SCHEMA_VERSION}
_REPAIR_PART: Final = "run batch again, which rebuilds the tables from the stored results"
_REPAIR_RESULT: Final = "run batch on its paper with --redo"
_RESULT_NAME: Final = re.compile(r"packs/\w\w/([0-9a-f]{64})-([-+.\w]+)\.json\.zst")
_PARALLEL_READS: Final = 16

CHUNK_STAMP: Final = r"\d{8}T\d{12}-[0-9a-f]{6}"  # the time and random digits of `new_chunk`
INDEX_NAME: Final = r"search-\d\d?(?:-\d[.a-z\d]*)?\.sqlite(?:-\w+)?"
"""Matches the name of any version's search index, and of the files that SQLite keeps beside it."""

_OWN_NAMES: Final = {
    "tables": r"\w+/[^/]+\.parquet",
    "manifests": r"[^/]+\.json",
    "recovery": r"[-\w]+\.json\.zst",
    "linked": rf"{CHUNK_STAMP}\.json",
    "runs": rf"{CHUNK_STAMP}(?:\.ended)?",
    "staging": r"[0-9a-f]{32}\.json",
    "profiles": r"[0-9a-f]+\.json",
    "removed": r"[0-9a-f]{64}",
    "cache": INDEX_NAME,
}
"""The names that an archive writes in each folder that it cleans up or reads whole. Other files are the user's."""


class StaleArchiveError(SourceError, FileNotFoundError):
    """A file that an open archive refers to has been deleted."""

    @classmethod
    def of(cls, store: Store, name: str, repair: str = _REPAIR_PART) -> StaleArchiveError:
        """Create the error for a file. `repair` says what to do if it is lost."""
        return cls(
            f"The file {name!r} of the archive {store.url!r} is missing. "
            "Papers may have been removed since it was opened.",
            remedy=f"Call archive.refresh(), or open it again. If that fails too, let any sync finish and {repair}.",
        )


class DamagedArchiveError(SourceError, ValueError):
    """A file of an archive is lost, empty or cannot be decoded, as after an unfinished sync or copy."""

    @classmethod
    def of(cls, store: Store, name: str, repair: str, *, is_missing: bool = False) -> DamagedArchiveError:
        """Create the error for a file. `repair` says what to do without a backup."""
        return cls(
            f"The file {name!r} of the archive {store.url!r} is {'missing' if is_missing else 'empty or damaged'}.",
            remedy=f"Let any sync of the folder finish, or restore that file from a backup. Otherwise, {repair}.",
        )


@dataclass(frozen=True)
class Store:
    """An archive's folder, on a local disk or any fsspec filesystem. It can be pickled.

    Attributes:
        url: Path or URL of the folder.
        options: Storage options for fsspec.
    """

    needs_recovery_records: ClassVar[bool] = True

    url: str
    options: Mapping[str, Any] = field(default_factory=dict)

    @cached_property
    def _location(self) -> tuple[Any, str]:
        try:
            filesystem, root = filesystem_of(self.url, **self.options)
        except (ImportError, ValueError) as error:
            kind = MissingExtraError if isinstance(error, ImportError) else UsageError
            raise kind(
                f"{self.url!r} cannot be opened: {error}.",
                remedy=f"Install its fsspec backend (s3fs, gcsfs or adlfs). For S3, run: {install_command('s3')}",
            ) from error
        return filesystem, root.rstrip("/") or "/"

    def __getstate__(self) -> dict[str, Any]:
        """Pickle without the open filesystem."""
        return {"url": self.url, "options": self.options}

    @property
    def filesystem(self) -> Any:
        """The fsspec filesystem."""
        return self._location[0]

    @cached_property
    def local(self) -> Path | None:
        """The folder on the local disk, or None for a remote archive."""
        return Path(self._location[1]) if "file" in protocols_of(self.filesystem) else None

    @contextmanager
    def _access_errors(self) -> Iterator[None]:
        """Report a refusal, a failing disk or a lost connection as a `SourceError`, so that none looks like a loss."""
        try:
            yield
        except Exception as error:  # each filesystem has its own exceptions
            if isinstance(error, FileNotFoundError | NotADirectoryError) or is_from_signal_handler(error):
                raise
            raise SourceError(
                f"{self.url!r} cannot be accessed: {str(error).rstrip('.') or type(error).__name__}.",
                remedy="Check the drive and your permissions."
                if self.local
                else "Check the URL, your credentials and their permissions.",
            ) from error

    def path(self, name: str) -> str:
        """Return the filesystem's path for a name in the archive."""
        return f"{self._location[1]}/{name}"

    def exists(self, name: str) -> bool:
        """Return whether a file exists."""
        with suppress(FileNotFoundError, NotADirectoryError), self._access_errors():
            return bool(self.filesystem.info(self.path(name)))  # fsspec's `exists` takes any error for a no
        return False

    def read(self, name: str) -> bytes:
        """Return the content of a file."""
        with self._access_errors():
            if self.local is not None:
                with open(self.path(name), "rb") as file:  # several times faster than through fsspec
                    return file.read()
            data: bytes = self.filesystem.cat_file(self.path(name))
        return data

    def read_many(self, names: Sequence[str]) -> list[bytes]:
        """Return the contents of several files. Remote ones are fetched in parallel."""
        if self.local is not None:
            return list(map(self.read, names))
        with ThreadPoolExecutor(_PARALLEL_READS) as pool:
            return list(pool.map(self.read, names))

    def _read_expected(self, name: str, repair: str = _REPAIR_PART) -> bytes:
        """Read a part or a result, and report a missing one as a `StaleArchiveError`."""
        try:
            return self.read(name)
        except FileNotFoundError as error:
            raise StaleArchiveError.of(self, name, repair) from error

    @contextmanager
    def decoding(self, name: str, repair: str) -> Iterator[None]:
        """Report content that cannot be decoded as a `DamagedArchiveError`.

        Read the file before the block, because Arrow raises `OSError` for damaged data too.
        """
        try:
            yield
        except (KeyError, NotImplementedError, OSError, TypeError, ValueError) as error:
            if is_from_signal_handler(error):
                raise
            raise DamagedArchiveError.of(self, name, repair) from error

    def read_table(self, name: str, columns: Collection[str] | None = None) -> pa.Table:
        """Read at least some columns of a part. One in an older format has all, since its migration may need them."""
        data = self._read_expected(name)
        with self.decoding(name, f"delete it and {_REPAIR_PART}"):
            file = pq.ParquetFile(pa.BufferReader(data), page_checksum_verification=True)
            if columns is None or version_of(file.schema_arrow) < SCHEMA_VERSION:
                return file.read(use_threads=False)  # parts are small
            return file.read([column for column in file.schema_arrow.names if column in columns], use_threads=False)

    def write_table(self, name: str, table: pa.Table) -> None:
        """Write a part."""
        sink = pa.BufferOutputStream()
        pq.write_table(table, sink, compression="zstd", row_group_size=100_000, write_page_checksum=True)
        self.write(name, sink.getvalue(), flush=True)

    def copy_table(self, name: str, new_name: str) -> None:
        """Copy a part as it is."""
        self.write(new_name, self._read_expected(name), flush=True)

    def dataset(self, names: Sequence[str], schema: pa.Schema) -> ds.Dataset:
        """Open some parts of one table without reading them."""
        import pyarrow.dataset as ds  # slow to import

        filesystem = None if self.local is not None else self.filesystem
        return ds.dataset(list(map(self.path, names)), schema=schema, format="parquet", filesystem=filesystem)

    def read_pack(self, name: str) -> AgendaPack:
        """Load a stored result. `name` is the value of `files.json`."""
        from agendaparse.models.pack import load_json  # slow to import

        data = self._read_expected(name, _REPAIR_RESULT)
        with self.decoding(name, _REPAIR_RESULT):
            return load_json(decompress(data))

    def verify_pack(self, name: str, *, add_checksum: bool = False) -> None:
        """Raise `SourceError` if a stored result is missing or damaged.

        One without a checksum is loaded instead. With `add_checksum`, which needs the archive's lock, it then gets one.
        """
        data = self._read_expected(name, _REPAIR_RESULT)
        with self.decoding(name, _REPAIR_RESULT):
            content = decompress(data)
        if not has_checksum(data):
            self.read_pack(name)
            if add_checksum:
                self.write(name, compress(content.decode()), flush=True)

    def names(self, folder: str) -> Iterator[str]:
        """Yield the sorted names of the archive's own files in a folder and its subfolders, except temporary ones."""
        own_name = re.compile(f"{folder}/{_OWN_NAMES[folder]}" if folder in _OWN_NAMES else ".+")
        for name in self._list_files(folder):
            if own_name.fullmatch(name) and TEMPORARY_PREFIX not in name:
                yield name

    def write(self, name: str, data: bytes | pa.Buffer, *, flush: bool = False) -> None:
        """Write a file atomically.

        Args:
            name: Its name in the archive.
            data: Its content.
            flush: Sync it to disk, so that it survives a power failure.
        """
        if self.local is None:
            self._write_remote(self.path(name), bytes(data))
        else:
            write_bytes(Path(self.path(name)), data, flush=flush)

    def _write_remote(self, target: str, data: bytes) -> None:
        folder = target.rpartition("/")[0]
        temporary = f"{folder}/{temporary_name()}"
        try:
            with self._access_errors():
                if not is_bucket(self.filesystem):  # a bucket has no folders, and this would create the bucket
                    self.filesystem.makedirs(folder, exist_ok=True)
                self.filesystem.pipe_file(temporary, data)
                self.filesystem.cp_file(temporary, target)  # `mv` often treats "[" in a name as a glob
                self.filesystem.rm_file(temporary)
        except FileNotFoundError as error:
            raise SourceError(
                f"The bucket of {self.url!r} does not exist.", remedy="Check the spelling, or create the bucket."
            ) from error

    def is_empty(self) -> bool:
        """Return whether the folder is missing or has nothing in it."""
        root = self._location[1]
        with suppress(FileNotFoundError, NotADirectoryError), self._access_errors():
            return all(name.rstrip("/") == root for name in self.filesystem.ls(root, detail=False))
        return True

    def remove(self, name: str) -> None:
        """Delete a file if it exists."""
        with suppress(FileNotFoundError), self._access_errors():
            self.filesystem.rm_file(self.path(name))

    def drafts(self) -> list[str]:
        """Return the names of the temporary files that killed processes left behind."""
        return [name for name in self.all_names() if is_temporary_name(name.rpartition("/")[2])]

    def all_names(self) -> list[str]:
        """Return the sorted names of all files in the archive's folder, including the user's."""
        return self._list_files("")

    def _list_files(self, folder: str) -> list[str]:
        root = self.path("")
        with suppress(FileNotFoundError, NotADirectoryError), self._access_errors():
            paths = sorted(info["name"] for info in list_files(self.filesystem, self.path(folder), _unless_gone))
            return [path[path.index(root) + len(root) :] for path in paths if not is_mac_companion(path)]
        return []


def _unless_gone(folder: str, error: Exception) -> None:
    """Raise an error in listing a subfolder, unless that was deleted meanwhile."""
    if not isinstance(error, FileNotFoundError):
        raise error


def open_store(url: str | os.PathLike[str], *, create: bool = False, **options: Any) -> Store:
    """Open an archive's folder and check that this version can read it.

    Args:
        url: Path or URL of the folder.
        create: Create the archive if it does not exist.
        options: Storage options for fsspec.

    Raises:
        SourceError: There is no archive, or it is damaged or has a later format.
        UsageError: The folder is not empty and is not an archive.
    """
    text = expand_home(url)
    store = Store(text if "://" in text else os.path.abspath(text), options)
    if descriptor := _read_descriptor(store):
        check_version(store, descriptor.get("schema_version"))
        return store
    if any(re.search(CHUNK_STAMP, name) for folder in ("manifests", "recovery") for name in store.names(folder)):
        repair = f"make its content {json.dumps(_DESCRIPTOR)}"
        raise DamagedArchiveError.of(store, "archive.json", repair, is_missing=not store.exists("archive.json"))
    if not create:
        raise MissingFileError(
            f"There is no archive at {text!r}.", remedy="Create one: agendaparse batch FOLDER --out ARCHIVE"
        )
    if not store.is_empty():
        raise UsageError(
            f"The folder {text!r} is not empty and is not an archive.", remedy="Give a new or empty folder with --out."
        )
    _write_descriptor(store)
    return store


def version_of(schema: pa.Schema) -> int:
    """Return the format version that a part was written with."""
    return int((schema.metadata or {}).get(b"schema_version", b"1"))


def check_version(store: Store, version: int | None) -> None:
    """Raise `SourceError` if the format version of an archive or chunk is unknown (None) or later than ours."""
    if version is None or version > SCHEMA_VERSION:
        raise SourceError(
            f"{store.url!r} was written by a later version of agendaparse.",
            remedy="Upgrade: in an up-to-date clone of agendaparse, run: pip install --upgrade .",
        )


def upgrade_format(store: Store) -> None:
    """Record the current format in `archive.json`. Call this before committing a chunk in that format."""
    if _read_descriptor(store).get("schema_version", 0) < SCHEMA_VERSION:
        _write_descriptor(store)


def _read_descriptor(store: Store) -> dict[str, Any]:
    """The content of `archive.json`; empty if it is missing or belongs to another program."""
    with suppress(ValueError):
        descriptor = json.loads(store.read("archive.json")) if store.exists("archive.json") else None
        if isinstance(descriptor, dict) and descriptor.get("format") == FORMAT:
            return descriptor
    return {}


def _write_descriptor(store: Store) -> None:
    store.write("archive.json", json.dumps(_DESCRIPTOR, indent=2).encode(), flush=True)


def part_name(table: str, chunk: str) -> str:
    """Name of the Parquet file of one table and chunk."""
    return f"tables/{table}/{chunk}.parquet"


def manifest_name(chunk: str) -> str:
    """Name of the manifest of a chunk."""
    return f"manifests/{chunk}.json"


def recovery_name(chunk: str) -> str:
    """Name of the recovery record of a chunk."""
    return f"recovery/{chunk}.json.zst"


def json_name(pack: str, version: str) -> str:
    """Name of the full JSON of a pack, for one parser version."""
    return f"packs/{pack[:2]}/{pack}-{version}.json.zst"


def stored_results(store: Store) -> list[tuple[str, str]]:
    """Return the pack and the version of each stored result."""
    return [(found[1], found[2]) for found in map(_RESULT_NAME.fullmatch, store.names("packs")) if found]


def removed_name(pack: str) -> str:
    """Name of the marker of a paper that was removed."""
    return f"removed/{pack}"


def mark_removed(store: Store, digest: str) -> None:
    """Note the hash of a removed paper's bytes, or its `print_hash`."""
    store.write(removed_name(digest), b"removed", flush=True)


def removed_packs(store: Store) -> set[str]:
    """Return both kinds of hash of the papers that were removed."""
    return {name.removeprefix("removed/") for name in store.names("removed")}


def staged_name(file: str) -> str:
    """Name under which a finished file is recorded until its chunk is committed."""
    return f"staging/{file}.json"
