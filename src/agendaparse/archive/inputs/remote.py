"""Find the files in a bucket, on another fsspec filesystem or on a web server."""

import math
import re
from collections.abc import Callable, Iterator
from functools import partial
from typing import Any, Final
from urllib.parse import unquote

from fsspec.utils import glob_translate

from agendaparse.archive.inputs.files import (
    DOWNLOAD_SECONDS,
    filesystem_of,
    is_web,
    list_files,
    web_client,
)
from agendaparse.archive.inputs.found import (
    ARCHIVE_DESCRIPTOR,
    GLOB_CHARS,
    ZIP,
    FoundFile,
    clean_name,
    failed_request,
    is_archive,
    is_hidden,
    is_mac_companion,
    name_in,
    read_head,
    unless_working_file,
    unreadable_file,
)
from agendaparse.archive.inputs.zips import find_in_zip
from agendaparse.errors import SourceError

MAX_WEB_DEPTH: Final = 20
"""Levels of subfolders that are listed on a web server, where a symbolic link can make them endless."""
_ZIPPED_DOCUMENTS: Final = (".docx", ".odt", ".xlsx", ".ods", ".pptx", ".odp")


def find_remote(url: str) -> Iterator[FoundFile]:
    """Find the files at a URL of any fsspec filesystem: a folder, a glob or one file."""
    errors: dict[str, Exception] = {}
    try:
        filesystem, path = filesystem_of(url)
        url_of = partial(_url_of, filesystem, url)
        infos, in_folder = _list_remote(filesystem, path, url, lambda name, error: errors.update({url_of(name): error}))
    except Exception as error:  # each filesystem has its own exceptions
        infos, errors = [], {url: error}
    for folder, cause in errors.items():
        yield unreadable_file(folder, "unreadable", f"{folder!r} could not be read: {type(cause).__name__}: {cause}")
    for info in sorted(infos, key=lambda info: str(info["name"])):
        if info["name"].endswith("/") or is_mac_companion(info["name"]):  # a bucket marks a folder with such an object
            continue
        location = url_of(info["name"])
        size = info.get("size")
        if location.lower().endswith(ZIP):
            yield from find_in_zip(location, size)
        else:
            found = FoundFile(location, clean_name(location), size, _version_tag(info))
            yield _unless_remote_working_file(found) if in_folder else found


def _url_of(filesystem: Any, listed_url: str, path: str) -> str:
    """The URL of a listed path. fsspec leaves out the host, login or account that it took from `listed_url`."""
    if not filesystem._get_kwargs_from_urls(listed_url):
        return str(filesystem.unstrip_protocol(path))
    origin = "/".join(listed_url.split("/")[:3]) + "/"
    return origin + path.removeprefix(filesystem._strip_protocol(origin)).lstrip("/")


def _list_remote(
    filesystem: Any, path: str, url: str, on_error: Callable[[str, Exception], None]
) -> tuple[list[dict[str, Any]], bool]:
    """The fsspec details of the files that a glob, folder or single URL refers to, and whether it is a folder."""
    if GLOB_CHARS & set(path) and not filesystem.exists(path):
        folder = re.split(r"[*?[]", path)[0].rpartition("/")[0] or filesystem.root_marker
        depth = math.inf if "**" in path else path.removeprefix(folder).lstrip("/").count("/")
        pattern = re.compile(glob_translate(path))
        return [info for info in list_files(filesystem, folder, on_error, depth) if pattern.match(info["name"])], False
    if not url.endswith("/") and (info := filesystem.info(path))["type"] != "directory":
        return [info], False
    files = {info["name"]: info for info in list_files(filesystem, path, on_error)}
    archives = tuple(
        name.removesuffix(ARCHIVE_DESCRIPTOR)
        for name in files
        if name.endswith(f"/{ARCHIVE_DESCRIPTOR}") and is_archive(_url_of(filesystem, url, name))
    )
    visible = [
        info for name, info in files.items() if not name.startswith(archives) and not is_hidden(name.removeprefix(path))
    ]
    return visible, True


def _version_tag(info: dict[str, Any]) -> str | None:
    keys = ("ETag", "etag", "content_hash", "mtime", "LastModified", "last_modified", "created")
    return next((str(info[key]) for key in keys if info.get(key)), None)


def _unless_remote_working_file(found: FoundFile, seconds: float = DOWNLOAD_SECONDS) -> FoundFile:
    """Like `unless_working_file`, but without downloading every web page to look for review pages."""
    if found.name.lower().endswith(".html"):
        return found
    return unless_working_file(found, partial(read_head, found.source, seconds))


def is_web_listing(source: str) -> bool:
    """Whether a source is a folder or a glob on a web server. A URL with a query string is one file."""
    return is_web(source) and "?" not in source and (source.endswith("/") or "*" in source)


def find_on_web(url: str, seconds: float) -> Iterator[FoundFile]:
    """Find the files at a URL on a web server: a directory listing, a glob or one file."""
    if not is_web_listing(url):
        yield from _web_file(url, seconds)
        return
    folder = url[: url.partition("*")[0].rindex("/") + 1]
    pattern = url.removeprefix(folder)
    try:
        matches = re.compile(glob_translate(unquote(pattern))).match
    except (ValueError, re.error) as error:
        yield unreadable_file(url, "unreadable", f"{url!r} is not a valid pattern: {error}.")
        return
    depth = MAX_WEB_DEPTH if "**" in pattern or not pattern else pattern.count("/")
    for link in _web_links(folder, depth, seconds):
        if isinstance(link, FoundFile):
            yield link
            continue
        path = unquote(link.removeprefix(folder).partition("?")[0])
        if not pattern and not is_hidden(path):
            yield from (_unless_remote_working_file(found, seconds) for found in _web_file(link, seconds))
        elif pattern and matches(path):
            yield from _web_file(link, seconds)


def _web_links(folder: str, depth: int, seconds: float) -> Iterator[str | FoundFile]:
    """The URLs of the files in a directory listing and its subfolders, and a problem for each listing that fails."""
    waiting = [folder]
    seen = {folder}
    while waiting:
        url = waiting.pop()
        try:
            links = [link for link in web_client().list_folder(url, seconds) if link not in seen]
        except SourceError as error:
            yield failed_request(url, error)
            continue
        seen.update(links)
        if url + ARCHIVE_DESCRIPTOR not in links or not is_archive(url + ARCHIVE_DESCRIPTOR, seconds):
            folders = [link for link in links if is_web_listing(link)]
            yield from (link for link in links if not is_web_listing(link))
            waiting += [link for link in reversed(folders) if link.removeprefix(folder).count("/") <= depth]


def _web_file(url: str, seconds: float) -> Iterator[FoundFile]:
    try:
        file = web_client().describe(url, seconds)
    except SourceError as error:
        yield failed_request(url, error)
        return
    name = clean_name(file.name or name_in(url))
    if name.lower().endswith(ZIP) or (file.is_zip and not name.lower().endswith(_ZIPPED_DOCUMENTS)):
        yield from find_in_zip(url, file.size, seconds)
    else:
        yield FoundFile(url, name, file.size, file.modified)
