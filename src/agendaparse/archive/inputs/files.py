"""Opening a file wherever it is: on a disk, on another machine, inside a zip file.

An address is text. A local path is its own address; one whose name is not UTF-8 is written as a `file:` URL. A file in
a zip file is `zip://MEMBER::ZIPFILE`, and each member has an address of its own, whatever it is called.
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

_LOCAL: Final = "file://"


def filesystem_of(url: str, **options: Any) -> tuple[Any, str]:
    """The filesystem a URL is on, and its path there. What others write is seen: no listing is remembered."""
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
    """The members of a zip file by what `zip://…::` calls them: their names, made different where they are not."""
    found: dict[str, zipfile.ZipInfo] = {}
    met: Counter[str] = Counter()
    for member in archive.infolist():
        name = plain = member.filename.replace("::", ":%3A")
        while name in found:
            met[plain] += 1
            name = f"{plain}#{met[plain] + 1}"
        found[name] = member
    return found


@contextmanager
def opened(source: str, *, seek: bool = False) -> Iterator[BinaryIO]:
    """Open a file for reading.

    Args:
        source: Its address.
        seek: Whether parts of it will be read; else a web server is asked for the whole at once.

    Raises:
        SourceError: It cannot be opened.
    """
    try:
        if source.startswith("zip://"):
            member, _, outer = source.removeprefix("zip://").partition("::")
            with opened_zip(outer) as archive, archive.open(members(archive)[member]) as inner:
                yield inner  # type: ignore[misc]  # IO[bytes] is one
        elif "://" not in source or _is_ours(source):
            with open(_path(source), "rb") as file:
                yield file
        else:
            with _remote(source, seek=seek) as file:
                yield file
    except OSError as error:
        raise SourceError.for_path(source, error) from error
    except (zipfile.BadZipFile, KeyError, NotImplementedError, RuntimeError, EOFError) as error:
        raise SourceError(f"{source!r} could not be taken out of its zip file: {error}.") from error


@contextmanager
def opened_zip(source: str) -> Iterator[zipfile.ZipFile]:
    """Open a zip file by its address, also where the server only hands it out whole."""
    with opened(source, seek=True) as file:
        if _gives_parts(file):
            with zipfile.ZipFile(file) as archive:
                yield archive
            return
    filesystem, path = filesystem_of(source)
    copy = _copied(source, str(filesystem.info(path)))
    with zipfile.ZipFile(Path(copy.name, "copy.zip")) as archive:
        yield archive


def _gives_parts(file: BinaryIO) -> bool:
    try:
        if file.seekable():
            file.seek(-1, os.SEEK_END)
            return bool(file.read(1))
    except (OSError, ValueError):  # an empty file, or a web server without ranges
        pass
    return False


def _remote(source: str, *, seek: bool) -> Any:
    filesystem, path = filesystem_of(source)  # `fsspec.open` would take "[" in a name for a pattern
    whole = {} if seek or not source.startswith(("http://", "https://")) else {"block_size": 0}
    return filesystem.open(path, "rb", **whole)


@lru_cache(maxsize=1)
def _copied(source: str, about: str) -> TemporaryDirectory[str]:
    """Copy a file from a server to this disk, once for all that is taken out of it."""
    folder = TemporaryDirectory(prefix="agendaparse-")
    with _remote(source, seek=False) as file, Path(folder.name, "copy.zip").open("wb") as copy:
        shutil.copyfileobj(file, copy, 1 << 20)
    return folder


def _is_ours(source: str) -> bool:
    """Tell a URL that `address` made from one in which "%" stands for itself."""
    return source.startswith(_LOCAL) and "%" in source and not os.path.lexists(source.removeprefix(_LOCAL))


def _path(source: str) -> str:
    return os.fsdecode(unquote_to_bytes(source.removeprefix(_LOCAL))) if source.startswith(_LOCAL) else source
