"""Expand folders, globs, zip files, lists and URLs into files, in a deterministic order.

No name from a source is used for writing: the archive names its files by their content.
"""

from __future__ import annotations

import glob
import hashlib
import os
import re
import stat
import time
from collections.abc import Callable, Iterable, Iterator
from dataclasses import dataclass, replace
from functools import partial
from io import BytesIO
from typing import Any, BinaryIO, Final
from urllib.parse import unquote
from zipfile import BadZipFile, ZipFile, ZipInfo

from fsspec.utils import glob_translate

from agendaparse.archive.inputs.files import (
    DOWNLOAD_SECONDS,
    MAX_FILE_BYTES,
    address,
    filesystem_of,
    is_web,
    members,
    opened,
    opened_zip,
    web_client,
)
from agendaparse.archive.inputs.working_files import working_file_kind
from agendaparse.archive.storage.folder import FORMAT
from agendaparse.errors import DownloadTimeoutError, SourceError, failure_reason
from agendaparse.readers.containers import BROKEN
from agendaparse.readers.source import HEAD_SIZE, readable_name

MAX_WEB_DEPTH: Final = 20
"""Levels of subfolders that are listed on a web server, where a symbolic link can make them endless."""

MAX_MEMBERS: Final = 200_000
MAX_RATIO: Final = 200
"""A zip file is refused if it unpacks to more than this times its size and more than `MIN_BOMB_BYTES`."""
MIN_BOMB_BYTES: Final = 256 << 20

_ZIP: Final = ".zip"
_ZIPPED_DOCUMENTS: Final = (".docx", ".odt", ".xlsx", ".ods", ".pptx", ".odp")
_NEVER_HIDDEN: Final = (".pdf", _ZIP)
"""Files with these extensions are read even if they are hidden."""
_ARCHIVE_DESCRIPTOR: Final = "archive.json"
_SYSTEM_FILES: Final = frozenset({"thumbs.db", "desktop.ini", "icon\r"})
_GLOB_CHARS: Final = frozenset("*?[")
_READ_BYTES: Final = 1 << 20


@dataclass(frozen=True, slots=True)
class FoundFile:
    """An input file.

    Attributes:
        source: Its path or URL.
        name: Its name without the folder.
        size: Size in bytes, if known.
        modified: Modification time or entity tag, if known.
        reason: Why it cannot be read, such as "unsafe-archive"; None if it can.
        message: That reason as a sentence.
        kind: What it is, if it was left out because it is not a paper, such as "settings file".
        remedy: What to do about the reason, if that is known.
    """

    source: str
    name: str
    size: int | None = None
    modified: str | None = None
    reason: str | None = None
    message: str | None = None
    kind: str | None = None
    remedy: str | None = None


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
            yield from _web(source, seconds)
        elif "://" in source:
            yield from _remote(source)
        elif os.path.isdir(source):
            yield from _folder(os.path.abspath(source))
        elif os.path.lexists(source):
            yield from _file(os.path.abspath(source))
        elif _GLOB_CHARS & set(source):
            yield from _glob(source)
        else:
            yield _problem(os.path.abspath(source), "unreadable", f"There is no file {source!r}.")


def listed_sources(lines: Iterable[str]) -> list[str]:
    """Return the sources in a list with one on each line."""
    return [line for text in lines if (line := text.strip("\r\n\0 ")) and line != "-"]


def digest(found: FoundFile, seconds: float = DOWNLOAD_SECONDS) -> str:
    """Return the SHA-256 of a file in hexadecimal, without holding the file in memory.

    Raises:
        SourceError: It cannot be read, is not downloaded in `seconds`, or is larger than `MAX_FILE_BYTES`.
    """
    sha = hashlib.sha256()
    for block in _read_blocks(found.source, seconds):
        sha.update(block)
    return sha.hexdigest()


class _NamedBytes(BytesIO):
    """An in-memory file with a name."""

    name: str = ""


def fetch(source: str, name: str, seconds: float = DOWNLOAD_SECONDS) -> str | BinaryIO:
    """Return an input for `parse`: the path of a local file, or else the content as a file object called `name`.

    Raises:
        SourceError: As for `digest`.
    """
    if "://" not in source:
        return source
    content = _NamedBytes()
    content.writelines(_read_blocks(source, seconds))
    content.seek(0)
    content.name = name
    return content


def _read_blocks(source: str, seconds: float) -> Iterator[bytes]:
    size, deadline = 0, time.monotonic() + seconds
    is_remote = "://" in source.removeprefix("zip://")
    with opened(source, seconds) as file:
        while block := _read_block(file, source):
            size += len(block)
            if size > MAX_FILE_BYTES:
                raise SourceError(f"{source!r} is larger than {MAX_FILE_BYTES >> 20} MB.")
            if is_remote and time.monotonic() > deadline:
                raise DownloadTimeoutError.after(source, seconds)
            yield block


def _read_block(file: BinaryIO, source: str) -> bytes:
    try:
        return file.read(_READ_BYTES)
    except Exception as error:  # each filesystem and compression library has its own exceptions
        raise SourceError(f"{source!r} could not be read: {error}.") from error


def _problem(source: str, reason: str, message: str) -> FoundFile:
    return FoundFile(source, _name(source.partition("::")[0]), reason=reason, message=message)


def _name(path: str) -> str:
    """The last part of a path or URL, whatever separators it was written with, without control characters."""
    last = readable_name(path).replace("\\", "/").rstrip("/").rpartition("/")[2]
    return "".join(char for char in last if char.isprintable())


def _glob(pattern: str) -> Iterator[FoundFile]:
    paths = sorted(glob.iglob(pattern, recursive=True, include_hidden=True))
    if not paths:
        yield _problem(pattern, "unreadable", f"Nothing matches {pattern!r}.")
    for path in paths:
        if not os.path.isdir(path):
            yield from _file(os.path.abspath(path))


def _folder(path: str) -> Iterator[FoundFile]:
    for folder, folders, files in os.walk(path):
        if _ARCHIVE_DESCRIPTOR in files and _is_archive(os.path.join(folder, _ARCHIVE_DESCRIPTOR)):
            folders.clear()
            continue
        folders.sort()
        for name in sorted(files):
            if not _is_hidden(os.path.relpath(os.path.join(folder, name), path)):
                yield from map(_unless_working_file, _file(os.path.join(folder, name)))


def _unless_working_file(found: FoundFile, read_head: Callable[[], bytes] | None = None) -> FoundFile:
    """Give a README, a profile or the like a `reason`, so that it is recorded but not parsed."""
    kind = None if found.reason else working_file_kind(found.name, read_head or partial(_head, found.source))
    if kind is None:
        return found
    return replace(found, reason="not-a-pdf", message=f"{found.name!r} is a {kind}, not a paper.", kind=kind)


def _head(source: str) -> bytes:
    """The first bytes of a file, or none if it cannot be read."""
    try:
        with opened(source) as file:
            return file.read(HEAD_SIZE)
    except SourceError:
        return b""


def _is_archive(source: str) -> bool:
    """Whether a file is the `archive.json` of an agendaparse archive."""
    return FORMAT.encode() in _head(source)


def _is_hidden(path: str) -> bool:
    """Whether a file is hidden, or belongs to the operating system or an editor."""
    parts = path.lower().replace("\\", "/").split("/")
    if parts[-1].endswith(_NEVER_HIDDEN):
        return False
    return parts[-1] in _SYSTEM_FILES or any(part.startswith((".", "~$", "__macosx")) for part in parts)


def _file(path: str) -> Iterator[FoundFile]:
    location = address(path)
    try:
        status = os.stat(path)
    except OSError as error:
        yield _problem(location, "unreadable", str(SourceError.for_path(location, error)))
        return
    if not stat.S_ISREG(status.st_mode):  # a pipe or device might never end
        yield _problem(location, "unreadable", f"{location!r} is not a regular file.")
    elif path.lower().endswith(_ZIP):
        yield from _zip(location, status.st_size)
    else:
        yield FoundFile(location, readable_name(os.path.basename(path)), status.st_size, str(status.st_mtime_ns))


def _zip(source: str, size: int | None, seconds: float = DOWNLOAD_SECONDS) -> Iterator[FoundFile]:
    """List the files in a zip file. Nested zip files are not opened."""
    try:
        with opened_zip(source, seconds) as archive:
            found = list(_zip_members(archive, source, size))
    except SourceError as error:
        is_download = is_web(source) and not isinstance(error.__cause__, BadZipFile)
        found = [_failed_request(source, error) if is_download else _problem(source, "damaged", str(error))]
    yield from found


def _member_head(archive: ZipFile, member: ZipInfo) -> bytes:
    try:
        with archive.open(member) as file:
            return file.read(HEAD_SIZE)
    except BROKEN:
        return b""


def _zip_members(archive: ZipFile, source: str, size: int | None) -> Iterator[FoundFile]:
    entries = members(archive)
    unpacked = sum(member.file_size for member in entries.values())
    packed = size if size is not None else sum(member.compress_size for member in entries.values())
    if len(entries) > MAX_MEMBERS or (unpacked > MIN_BOMB_BYTES and unpacked > MAX_RATIO * packed):
        text = f"{source!r} would unpack from {packed >> 10} kB to {unpacked >> 20} MB in {len(entries)} files."
        yield _problem(source, "unsafe-archive", text)
        return
    for key, member in sorted(entries.items()):
        name = member.filename
        location = f"zip://{key}::{source}"
        if member.is_dir():
            continue
        if name.lower().endswith(_ZIP):
            yield _problem(location, "unsafe-archive", f"{name!r} is a zip file inside a zip file; unpack it first.")
        elif _is_hidden(name.lstrip("./\\")):
            continue
        elif member.flag_bits & 1:
            yield _problem(location, "encrypted", f"{name!r} is encrypted inside its zip file.")
        elif member.file_size > MAX_FILE_BYTES:
            yield _problem(location, "too-large", f"{name!r} would unpack to {member.file_size >> 20} MB.")
        else:
            found = FoundFile(location, _name(name), member.file_size, f"crc:{member.CRC:08x}")
            yield _unless_working_file(found, partial(_member_head, archive, member))


def _remote(url: str) -> Iterator[FoundFile]:
    try:
        filesystem, path = filesystem_of(url)
        infos, in_folder = _list_remote(filesystem, path, url)
    except Exception as error:  # each filesystem has its own exceptions
        yield _problem(url, "unreadable", f"{url!r} could not be read: {type(error).__name__}: {error}")
        return
    for info in sorted(infos, key=lambda info: str(info["name"])):
        if info.get("type") == "directory" or info["name"].endswith("/"):  # a bucket marks a folder with such an object
            continue
        location = str(filesystem.unstrip_protocol(info["name"]))
        size = info.get("size")
        if location.lower().endswith(_ZIP):
            yield from _zip(location, size)
        else:
            found = FoundFile(location, _name(location), size, _version_tag(info))
            yield _unless_remote_working_file(found) if in_folder else found


def _unless_remote_working_file(found: FoundFile) -> FoundFile:
    """Like `_unless_working_file`, but without downloading every web page to look for review pages."""
    return found if found.name.lower().endswith(".html") else _unless_working_file(found)


def _list_remote(filesystem: Any, path: str, url: str) -> tuple[list[dict[str, Any]], bool]:
    """The fsspec details of the files that a glob, folder or single URL refers to, and whether it is a folder."""
    if _GLOB_CHARS & set(path) and not filesystem.exists(path):
        return list(filesystem.glob(path, detail=True).values()), False
    if not (url.endswith("/") or filesystem.isdir(path)):
        return [filesystem.info(path)], False
    files = filesystem.find(path, detail=True)
    archives = tuple(
        name.removesuffix(_ARCHIVE_DESCRIPTOR)
        for name in files
        if name.endswith(f"/{_ARCHIVE_DESCRIPTOR}") and _is_archive(filesystem.unstrip_protocol(name))
    )
    visible = [
        info
        for name, info in files.items()
        if not name.startswith(archives) and not _is_hidden(name.removeprefix(path))
    ]
    return visible, True


def is_web_listing(source: str) -> bool:
    """Whether a source is a folder or a glob on a web server. A URL with a query string is one file."""
    return is_web(source) and "?" not in source and (source.endswith("/") or "*" in source)


def _web(url: str, seconds: float) -> Iterator[FoundFile]:
    if not is_web_listing(url):
        yield from _web_file(url, seconds)
        return
    folder = url[: url.partition("*")[0].rindex("/") + 1]
    pattern = url.removeprefix(folder)
    depth = MAX_WEB_DEPTH if "**" in pattern or not pattern else pattern.count("/")
    for link in _web_links(folder, depth, seconds):
        if isinstance(link, FoundFile):
            yield link
        elif not pattern and not _is_hidden(unquote(link.removeprefix(folder))):
            yield from map(_unless_remote_working_file, _web_file(link, seconds))
        elif pattern and re.match(glob_translate(pattern), link.removeprefix(folder).partition("?")[0]):
            yield from _web_file(link, seconds)


def _web_links(folder: str, depth: int, seconds: float) -> Iterator[str | FoundFile]:
    """The URLs of the files in a directory listing and its subfolders, and a problem for each listing that fails."""
    waiting, seen = [folder], {folder}
    while waiting:
        url = waiting.pop()
        try:
            links = [link for link in web_client().list_folder(url, seconds) if link not in seen]
        except SourceError as error:
            yield _failed_request(url, error)
            continue
        seen.update(links)
        if url + _ARCHIVE_DESCRIPTOR not in links or not _is_archive(url + _ARCHIVE_DESCRIPTOR):
            folders = [link for link in links if is_web_listing(link)]
            yield from (link for link in links if not is_web_listing(link))
            waiting += [link for link in reversed(folders) if link.removeprefix(folder).count("/") <= depth]


def _web_file(url: str, seconds: float) -> Iterator[FoundFile]:
    try:
        file = web_client().describe(url, seconds)
    except SourceError as error:
        yield _failed_request(url, error)
        return
    name = _name(file.name or _name_in(url))
    if name.lower().endswith(_ZIP) or (file.is_zip and not name.lower().endswith(_ZIPPED_DOCUMENTS)):
        yield from _zip(url, file.size, seconds)
    else:
        yield FoundFile(url, name, file.size, file.modified)


def _failed_request(url: str, error: SourceError) -> FoundFile:
    return FoundFile(url, _name(_name_in(url)), reason=failure_reason(error), message=str(error), remedy=error.remedy)


def _name_in(url: str) -> str:
    """The last part of a URL's path, decoded."""
    return unquote(url.partition("#")[0].partition("?")[0].rstrip("/").rpartition("/")[2])


def _version_tag(info: dict[str, Any]) -> str | None:
    for key in ("ETag", "etag", "content_hash", "mtime", "LastModified", "last_modified", "created"):
        if info.get(key):
            return str(info[key])
    return None
