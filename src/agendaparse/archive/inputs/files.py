"""Open a file that is on a disk, on a server or inside a zip file.

An address is a string. A local path is its own address, unless it is not valid UTF-8; then it is a `file:` URL. A file
in a zip file is `zip://MEMBER::ZIPFILE`, where MEMBER is unique even if the zip file repeats a name.
"""

from __future__ import annotations

import os
import shutil
import zipfile
from collections import Counter
from collections.abc import Iterator
from contextlib import contextmanager
from functools import lru_cache
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any, BinaryIO, Final
from urllib.parse import unquote_to_bytes

import fsspec

from agendaparse.errors import SourceError
from agendaparse.readers.containers import BROKEN

_LOCAL: Final = "file://"


def filesystem_of(url: str, **options: Any) -> tuple[Any, str]:
    """Return the filesystem and path of a URL. Listings are not cached, so files written by others are seen."""
    filesystem, path = fsspec.core.url_to_fs(url, **{"use_listings_cache": False, **options})
    return filesystem, path


def address(path: str) -> str:
    """The address of an absolute local path."""
    try:
        path.encode()
    except UnicodeEncodeError:
        return Path(path).as_uri()
    return path


def members(archive: zipfile.ZipFile) -> dict[str, zipfile.ZipInfo]:
    """Map the name of each member in `zip://NAME::` to the member. Repeated names get a suffix."""
    found: dict[str, zipfile.ZipInfo] = {}
    repeats: Counter[str] = Counter()
    for member in archive.infolist():
        name = plain = member.filename.replace("::", ":%3A")
        while name in found:
            repeats[plain] += 1
            name = f"{plain}#{repeats[plain] + 1}"
        found[name] = member
    return found


@contextmanager
def opened(source: str, *, seek: bool = False) -> Iterator[BinaryIO]:
    """Open a file for reading.

    Args:
        source: Its address.
        seek: Whether random access is needed. If not, a web server is sent a single request.

    Raises:
        SourceError: It cannot be opened.
    """
    with _as_source_errors(source):
        if source.startswith("zip://"):
            member, _, outer = source.removeprefix("zip://").partition("::")
            with opened_zip(outer) as archive, archive.open(members(archive)[member]) as inner:
                yield inner  # type: ignore[misc]  # IO[bytes] behaves as BinaryIO
        elif "://" not in source or _is_encoded_path(source):
            with open(_path(source), "rb") as file:
                yield file
        else:
            with _open_remote(source, seek=seek) as file:
                yield file


@contextmanager
def opened_zip(source: str) -> Iterator[zipfile.ZipFile]:
    """Open a zip file by its address. It is downloaded first if the server does not support range requests."""
    with opened(source, seek=True) as file:
        if _supports_ranges(file):
            with zipfile.ZipFile(file) as archive:
                yield archive
            return
    with _as_source_errors(source):
        filesystem, path = filesystem_of(source)
        copy = _download(source, str(filesystem.info(path)))
        with zipfile.ZipFile(Path(copy.name, "copy.zip")) as archive:
            yield archive


@contextmanager
def _as_source_errors(source: str) -> Iterator[None]:
    """Report a file that is missing or a damaged zip file as a `SourceError`, which does not stop a batch."""
    try:
        yield
    except OSError as error:
        raise SourceError.for_path(source, error) from error
    except (*BROKEN, KeyError) as error:  # KeyError: the zip file no longer has the member
        raise SourceError(f"{source!r} could not be read: {error}.") from error


def _supports_ranges(file: BinaryIO) -> bool:
    try:
        if file.seekable():
            file.seek(-1, os.SEEK_END)
            return bool(file.read(1))
    except (OSError, ValueError):  # an empty file, or a web server without ranges
        pass
    return False


def _open_remote(source: str, *, seek: bool) -> Any:
    filesystem, path = filesystem_of(source)  # `fsspec.open` would treat "[" in a name as a glob
    options = {} if seek or not source.startswith(("http://", "https://")) else {"block_size": 0}
    return filesystem.open(path, "rb", **options)


@lru_cache(maxsize=1)
def _download(source: str, version: str) -> TemporaryDirectory[str]:
    """Download a file to a temporary folder. `version` is only part of the cache key."""
    folder = TemporaryDirectory(prefix="agendaparse-")
    with _open_remote(source, seek=False) as file, Path(folder.name, "copy.zip").open("wb") as copy:
        shutil.copyfileobj(file, copy, 1 << 20)
    return folder


def _is_encoded_path(source: str) -> bool:
    """Whether a `file:` URL was percent-encoded by `address`, as opposed to having a literal "%" in its name."""
    return source.startswith(_LOCAL) and "%" in source and not os.path.lexists(source.removeprefix(_LOCAL))


def _path(source: str) -> str:
    return os.fsdecode(unquote_to_bytes(source.removeprefix(_LOCAL))) if source.startswith(_LOCAL) else source
