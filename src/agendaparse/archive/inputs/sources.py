"""Expand folders, globs, zip files, lists and URLs into files, in a deterministic order.

No name from a source is used for writing: the archive names its files by their content.
"""

import glob
import hashlib
import os
import stat
import time
from collections.abc import Iterable, Iterator
from io import BytesIO
from pathlib import Path
from typing import BinaryIO, Final

from agendaparse.archive.inputs.files import (
    DOWNLOAD_SECONDS,
    MAX_FILE_BYTES,
    address,
    is_web,
    opened,
    web_client,
)
from agendaparse.archive.inputs.found import (
    ARCHIVE_DESCRIPTOR,
    GLOB_CHARS,
    ZIP,
    FolderVisits,
    FoundFile,
    is_archive,
    is_hidden,
    is_mac_companion,
    unless_working_file,
    unreadable_file,
)
from agendaparse.archive.inputs.remote import find_on_web, find_remote
from agendaparse.archive.inputs.zips import find_in_zip
from agendaparse.errors import DownloadTimeoutError, SourceError
from agendaparse.readers.source import decode, readable_name
from agendaparse.utils.paths import expand_home

__all__ = ["FoundFile", "decode_list", "digest", "fetch", "find", "listed_sources"]

_READ_BYTES: Final = 1 << 20


def find(sources: Iterable[str], lines: Iterable[str] = (), seconds: float = DOWNLOAD_SECONDS) -> Iterator[FoundFile]:
    """Find the files in some sources.

    Args:
        sources: Folders, files, globs, zip files and URLs; "-" means `lines`. Folders are searched recursively, without
            hidden files and agendaparse archives.
        lines: More sources, one per line, as read from standard input.
        seconds: The time limit for each request to a web server, with its retries.

    Yields:
        Each file, sorted by name within a folder. A missing or unsafe file has a `reason`, and so has a working file
        such as a README that is only in a folder or zip file.
    """
    for source in sources:
        if source == "-":
            yield from find(listed_sources(lines), seconds=seconds)
        elif is_web(source):
            yield from map(FoundFile.storable, find_on_web(source, seconds))
        elif "://" in source:
            yield from map(FoundFile.storable, find_remote(source))
        elif os.path.isdir(source):
            yield from _folder(os.path.abspath(source))
        elif os.path.lexists(source):
            yield from _file(os.path.abspath(source))
        elif GLOB_CHARS & set(source):
            yield from _glob(source)
        else:
            yield unreadable_file(os.path.abspath(source), "unreadable", f"There is no file {source!r}.")


def decode_list(data: bytes) -> list[str]:
    """Split a list of sources into lines, in any encoding of a text paper. A file's name that is not UTF-8 is kept."""
    names = {
        decode(line): os.fsdecode(line) for line in data.splitlines() if not line.isascii() and os.path.lexists(line)
    }
    return [names.get(line, line) for line in (decode(data) or os.fsdecode(data)).split("\n")]


def listed_sources(lines: Iterable[str]) -> list[str]:
    """Return the sources in a list with one on each line."""
    return [expand_home(line) for text in lines if (line := text.strip("\r\n\0\ufeff ")) and line != "-"]


def digest(found: FoundFile, seconds: float = DOWNLOAD_SECONDS) -> str:
    """Return the SHA-256 of a file in hexadecimal, without holding the file in memory.

    Raises:
        SourceError: It cannot be read, is not downloaded in `seconds`, or is larger than `MAX_FILE_BYTES`.
    """
    sha = hashlib.sha256()
    for block in _read_blocks(found.url or found.source, seconds):
        sha.update(block)
    return sha.hexdigest()


class _NamedBytes(BytesIO):
    """An in-memory file with a name."""

    name: str = ""


def fetch(source: str, name: str, seconds: float = DOWNLOAD_SECONDS) -> tuple[str | BinaryIO, str | None]:
    """Return an input for `parse`, and the URL that a file on the web came from after redirects.

    The input is the path of a local file, or else a file object called `name`. Errors are as for `digest`.
    """
    if "://" not in source:
        return source, None
    content = _NamedBytes()
    url = None
    if is_web(source):
        url = web_client().download(source, content, seconds, MAX_FILE_BYTES)
    else:
        content.writelines(_read_blocks(source, seconds))
    content.seek(0)
    content.name = name
    return content, url


def _read_blocks(source: str, seconds: float) -> Iterator[bytes]:
    size = 0
    deadline = time.monotonic() + seconds
    is_remote = "://" in source.removeprefix("zip://")
    with opened(source, seconds) as file:
        while block := file.read(_READ_BYTES):
            size += len(block)
            if size > MAX_FILE_BYTES:
                raise SourceError(f"{source!r} is larger than {MAX_FILE_BYTES >> 20} MB.")
            if is_remote and time.monotonic() > deadline:
                raise DownloadTimeoutError.after(source, seconds)
            yield block


def _glob(pattern: str) -> Iterator[FoundFile]:
    paths = sorted(glob.iglob(pattern, recursive=True, include_hidden=True))
    if not paths:
        yield unreadable_file(pattern, "unreadable", f"Nothing matches {pattern!r}.")
    for folder in _searched_folders(pattern):  # `glob` hides such errors
        try:
            os.scandir(folder).close()
        except OSError as error:
            yield _unreadable(os.path.abspath(folder), error)
    for path in paths:
        if not os.path.isdir(path) and not is_mac_companion(path):
            yield from _file(os.path.abspath(path))


def _searched_folders(pattern: str) -> Iterator[str]:
    """The folders that must be listed to match a pattern."""
    folder, name = os.path.split(pattern)
    if GLOB_CHARS & set(name):
        folders = os.path.join(folder or os.curdir, "**" if name == "**" else "", "")
        yield from glob.iglob(folders, recursive=True, include_hidden=True)
    if GLOB_CHARS & set(folder) and folder != pattern:
        yield from _searched_folders(folder)


def _folder(path: str) -> Iterator[FoundFile]:
    visits = FolderVisits(path)
    errors: list[OSError] = []
    for folder, folders, files in os.walk(path, onerror=errors.append, followlinks=True):
        if ARCHIVE_DESCRIPTOR in files and is_archive(os.path.join(folder, ARCHIVE_DESCRIPTOR)):
            folders.clear()
            continue
        folders[:] = [name for name in sorted(folders) if visits.enter(Path(folder, name))]
        for name in sorted(files):
            if not is_hidden(os.path.relpath(os.path.join(folder, name), path)):
                yield from map(unless_working_file, _file(os.path.join(folder, name)))
    for error in errors:
        if error.filename == path or not is_hidden(os.path.relpath(error.filename, path)):
            yield _unreadable(error.filename, error)


def _unreadable(path: str, error: OSError) -> FoundFile:
    return unreadable_file(address(path), "unreadable", str(SourceError.for_path(address(path), error)))


def _file(path: str) -> Iterator[FoundFile]:
    location = address(path)
    try:
        status = os.stat(path)
    except OSError as error:
        yield _unreadable(path, error)
        return
    if not stat.S_ISREG(status.st_mode):  # a pipe or device might never end
        yield unreadable_file(location, "unreadable", f"{location!r} is not a regular file.")
    elif path.lower().endswith(ZIP):
        yield from find_in_zip(location, status.st_size)
    else:
        yield FoundFile(location, readable_name(os.path.basename(path)), status.st_size, str(status.st_mtime_ns))
