"""Open a file that is on a disk, on a server or inside a zip file.

An address is a string. A local path is its own address, unless it is not valid UTF-8; then it is a `file:` URL. A file
in a zip file is `zip://MEMBER::ZIPFILE`, where MEMBER is unique even if the zip file repeats a name.
"""

import io
import math
import os
import zipfile
from collections import Counter
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from functools import lru_cache
from importlib import import_module
from pathlib import Path
from tempfile import TemporaryDirectory, TemporaryFile
from typing import Any, BinaryIO, Final
from urllib.parse import unquote_to_bytes

from agendaparse.errors import SourceError
from agendaparse.utils.extras import install_command

MAX_FILE_BYTES: Final = 1 << 30
"""Larger files are refused."""
DOWNLOAD_SECONDS: Final = 300.0
"""The default time limit for one download, with its retries."""
MIN_RANGED_BYTES: Final = 32 << 20
"""A smaller zip file on a web server is downloaded whole, which takes fewer requests than reading it in parts."""

_RANGE_BYTES: Final = 1 << 20
_LOCAL: Final = "file://"
_BUCKET_PROTOCOLS: Final = frozenset({"s3", "gs", "gcs", "abfs", "az"})


def filesystem_of(url: str, **options: Any) -> tuple[Any, str]:
    """Return the filesystem and path of a URL. Listings are not cached, so files written by others are seen."""
    import fsspec  # optional, and not needed for local files

    options = {"use_listings_cache": False, **options}
    if url.startswith("ftp://"):
        from agendaparse.archive.inputs.ftp import FtpFileSystem

        return FtpFileSystem(**FtpFileSystem._get_kwargs_from_urls(url) | options), FtpFileSystem._strip_protocol(url)
    start, separator, rest = url.partition("::")
    is_in_name = bool(separator) and "://" in start and "://" not in rest and not url.startswith(("zip:", "tar:"))
    # fsspec takes any "::" for a chain of filesystems.
    filesystem, path = fsspec.core.url_to_fs(start if is_in_name else url, **options)
    return filesystem, filesystem._strip_protocol(url) if is_in_name else path


def protocols_of(filesystem: Any) -> set[str]:
    """Return the schemes that name a filesystem."""
    protocol = filesystem.protocol
    return {protocol} if isinstance(protocol, str) else set(protocol)


def is_bucket(filesystem: Any) -> bool:
    """Whether a filesystem is an object store, which has no real folders."""
    return bool(_BUCKET_PROTOCOLS & protocols_of(filesystem))


def list_files(
    filesystem: Any, folder: str, on_error: Callable[[str, Exception], None], depth: float = math.inf
) -> Iterator[dict[str, Any]]:
    """Yield the details of the files below a folder. fsspec's own walk takes one that it cannot list for empty.

    Args:
        filesystem: An fsspec filesystem.
        folder: A path in it.
        on_error: Called with a subfolder that cannot be listed, and the error.
        depth: The number of levels of subfolders to list.
    """
    if is_bucket(filesystem) and depth == math.inf:  # one listing, without a walk
        yield from filesystem.find(folder, detail=True).values()
        return
    for info in filesystem.ls(folder, detail=True):
        if info["type"] != "directory":
            yield info
        elif depth and info["name"].rstrip("/") != folder.rstrip("/"):
            try:
                yield from list_files(filesystem, info["name"], on_error, depth - 1)
            except Exception as error:  # each filesystem has its own exceptions
                on_error(info["name"], error)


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


def is_web(source: str) -> bool:
    """Whether a source is on a web server."""
    return source.lower().startswith(("http://", "https://"))


def web_client() -> Any:
    """Import the module `web`, whose libraries are optional. If one is missing, raise `SourceError`."""
    try:
        return import_module("agendaparse.archive.inputs.web")
    except ImportError as error:
        command = install_command("http")
        raise SourceError(f"Downloads need {error.name}. Run: {command}", remedy=f"Run: {command}") from error


@contextmanager
def opened(source: str, seconds: float = DOWNLOAD_SECONDS) -> Iterator[BinaryIO]:
    """Open a file for reading. A file on a web server is downloaded first.

    Args:
        source: Its address.
        seconds: The time limit for a download.

    Raises:
        SourceError: It cannot be opened or read.
    """
    with _as_source_errors(source):
        if source.startswith("zip://"):
            member, _, outer = source.removeprefix("zip://").partition("::")
            with opened_zip(outer, seconds) as archive, archive.open(members(archive)[member]) as inner:
                yield inner  # type: ignore[misc]  # IO[bytes] behaves as BinaryIO
        elif "://" not in source or _is_encoded_path(source):
            with open(_path(source), "rb") as file:
                yield file
        elif is_web(source):
            with TemporaryFile() as copy:
                web_client().download(source, copy, seconds, MAX_FILE_BYTES)
                copy.seek(0)
                yield copy
        else:
            filesystem, path = filesystem_of(source)  # `fsspec.open` would treat "[" in a name as a glob
            with filesystem.open(path, "rb") as remote:
                yield remote


@contextmanager
def opened_zip(source: str, seconds: float = DOWNLOAD_SECONDS) -> Iterator[zipfile.ZipFile]:
    """Open a zip file by its address. `seconds` is the time limit for a download."""
    with (
        _as_source_errors(source),
        _open_web_zip(source, seconds) if is_web(source) else opened(source) as file,
        zipfile.ZipFile(file) as archive,
    ):
        yield archive


@contextmanager
def _as_source_errors(source: str) -> Iterator[None]:
    """Report a failure to open or read a file as a `SourceError`, which does not stop a batch."""
    try:
        yield
    except SourceError:
        raise
    except OSError as error:
        raise SourceError.for_path(source, error) from error
    except Exception as error:  # each filesystem and compression library has its own exceptions
        raise SourceError(f"{source!r} could not be read: {error}.") from error


def _open_web_zip(url: str, seconds: float) -> BinaryIO:
    """Open a large zip file in parts if the server allows that, and else a copy that serves all its members."""
    web = web_client()
    file = web.describe(url, seconds)
    if file.has_ranges and file.size is not None and file.size >= MIN_RANGED_BYTES:
        return io.BufferedReader(web.RangeReader(url, file.size, seconds), _RANGE_BYTES)
    return Path(_copy(url, (file.size, file.modified), seconds).name, "copy.zip").open("rb")


@lru_cache(maxsize=1)
def _copy(url: str, version: object, seconds: float) -> TemporaryDirectory[str]:
    """Download a zip file to a temporary folder. `version` is only part of the cache key."""
    folder = TemporaryDirectory(prefix="agendaparse-")
    with Path(folder.name, "copy.zip").open("wb") as copy:
        web_client().download(url, copy, seconds)
    return folder


def _is_encoded_path(source: str) -> bool:
    """Whether a `file:` URL was percent-encoded by `address`, as opposed to having a literal "%" in its name."""
    return source.startswith(_LOCAL) and "%" in source and not os.path.lexists(source.removeprefix(_LOCAL))


def _path(source: str) -> str:
    return os.fsdecode(unquote_to_bytes(source.removeprefix(_LOCAL))) if source.startswith(_LOCAL) else source
