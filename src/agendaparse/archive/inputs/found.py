"""An input file, and the rules for leaving one out, wherever it was found."""

import os
import re
from collections.abc import Callable
from dataclasses import dataclass, field, replace
from functools import partial
from pathlib import Path, PurePosixPath
from typing import Final
from urllib.parse import unquote

from agendaparse.archive.inputs.files import DOWNLOAD_SECONDS, opened
from agendaparse.errors import SourceError, failure_reason
from agendaparse.readers import FORMS
from agendaparse.readers.source import HEAD_SIZE, identify, readable_name
from agendaparse.url_secrets import without_login

ZIP: Final = ".zip"
ARCHIVE_DESCRIPTOR: Final = "archive.json"
FORMAT: Final = "agendaparse-archive"  # in that file
GLOB_CHARS: Final = frozenset("*?[")
_NEVER_HIDDEN: Final = (".pdf", ZIP, ".icloud")
"""Files with these extensions are read even if they are hidden. The last stands for a file that is not downloaded."""
_SYSTEM_FILES: Final = frozenset({"thumbs.db", "desktop.ini", "icon\r"})
_DOWNLOAD_MARK: Final = "zone.identifier"  # a stream of each download on Windows, which is a file on other systems
_README_NAMES: Final = frozenset({"readme", "readme.md", "readme.rst", "readme.txt"})
_KIND_BY_EXTENSION: Final = {
    **dict.fromkeys((".toml", ".yaml", ".yml", ".ini", ".cfg"), "settings file"),
    **dict.fromkeys((".py", ".ipynb", ".r", ".sql", ".sh", ".bat", ".ps1"), "script"),
    ".log": "log file",
}
_DOCUMENT_TYPES: Final = {*FORMS.values(), "application/zip"} - {FORMS["text"], FORMS["markdown"]}
"""The formats that no working file has. The first bytes of a Word file are those of a zip file."""
_MODEL_FILE: Final = re.compile(r"[0-9a-f]{20}-[\w-]+\.(?:request\.md|answer\.json|stored\.json)")
_REVIEW_PAGE_TAG: Final = b'<meta name="generator" content="agendaparse">'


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
        url: The URL to read it from, if that has a login which `source` lacks. It is never stored.
    """

    source: str
    name: str
    size: int | None = None
    modified: str | None = None
    reason: str | None = None
    message: str | None = None
    kind: str | None = None
    remedy: str | None = None
    url: str | None = field(default=None, repr=False)

    def storable(self) -> FoundFile:
        """Return the file with its login only in `url`."""
        source = without_login(self.source)
        if source == self.source:
            return self
        return replace(self, source=source, message=self.message and without_login(self.message), url=self.source)


class FolderVisits:
    """Follows links to folders, so that each folder under a root is read once."""

    def __init__(self, root: str | Path) -> None:
        """Start a walk at a folder."""
        self._root = Path(root)
        self._real_root = Path(os.path.realpath(root))
        self._seen = {self._real_root, *self._real_root.parents}  # a link to a folder above is a loop too

    def enter(self, folder: Path) -> bool:
        """Record a folder, and return whether to read it. One inside the root is read only under its own path."""
        real = Path(os.path.realpath(folder))
        if real in self._seen:
            return False
        if real.is_relative_to(self._real_root):
            return folder == self._root / real.relative_to(self._real_root)
        self._seen.add(real)
        return True


def unreadable_file(source: str, reason: str, message: str) -> FoundFile:
    """An input file that cannot be read, with the reason."""
    return FoundFile(source, clean_name(without_login(source).partition("::")[0]), reason=reason, message=message)


def failed_request(url: str, error: SourceError) -> FoundFile:
    """A URL that could not be read, with the cause."""
    return FoundFile(
        url, clean_name(name_in(url)), reason=failure_reason(error), message=str(error), remedy=error.remedy
    )


def clean_name(path: str) -> str:
    """The last part of a path or URL, whatever separators it was written with, without control characters."""
    last = readable_name(path).replace("\\", "/").rstrip("/").rpartition("/")[2]
    return "".join(char for char in last if char.isprintable())


def name_in(url: str) -> str:
    """The last part of a URL's path, decoded."""
    return unquote(without_login(url).partition("#")[0].partition("?")[0].rstrip("/").rpartition("/")[2])


def unless_working_file(found: FoundFile, first_bytes: Callable[[], bytes] | None = None) -> FoundFile:
    """Give a README, a profile or the like a `reason`, so that it is recorded but not parsed."""
    kind = None if found.reason else _working_file_kind(found.name, first_bytes or partial(read_head, found.source))
    if kind is None:
        return found
    return replace(found, reason="not-a-pdf", message=f"{found.name!r} is a {kind}, not a paper.", kind=kind)


def read_head(source: str, seconds: float = DOWNLOAD_SECONDS) -> bytes:
    """The first bytes of a file, or none if it cannot be read."""
    try:
        with opened(source, seconds) as file:
            return file.read(HEAD_SIZE)
    except SourceError:
        return b""


def is_archive(source: str, seconds: float = DOWNLOAD_SECONDS) -> bool:
    """Whether a file is the `archive.json` of an agendaparse archive."""
    return FORMAT.encode() in read_head(source, seconds)


def is_mac_companion(path: str) -> bool:
    """Whether a file is the "._minutes.pdf" in which macOS keeps the attributes of "minutes.pdf"."""
    return clean_name(path).startswith("._")


def is_hidden(path: str) -> bool:
    """Whether a file is hidden, or belongs to the operating system or an editor."""
    parts = path.lower().replace("\\", "/").split("/")
    if is_mac_companion(path):
        return True
    if parts[-1].endswith(_NEVER_HIDDEN):
        return False
    is_system_file = parts[-1] in _SYSTEM_FILES or parts[-1].endswith(_DOWNLOAD_MARK)
    return is_system_file or any(part.startswith((".", "~$", "__macosx")) for part in parts)


def _working_file_kind(name: str, read_head: Callable[[], bytes]) -> str | None:
    """Return the kind of a working file, such as "settings file", or None for a file that may be a paper.

    The content decides: "Decision.log" can be a PDF, and "budget-review.html" a paper.

    Args:
        name: The file's name.
        read_head: Returns its first bytes. It is called only if the name could be that of a working file.
    """
    extension = PurePosixPath(name.lower()).suffix
    if _MODEL_FILE.fullmatch(name):
        return "request or answer file"
    if extension == ".html":
        return "review page" if _REVIEW_PAGE_TAG in read_head() else None
    kind = "README file" if name.lower() in _README_NAMES else _KIND_BY_EXTENSION.get(extension)
    return kind if kind and identify(read_head()) not in _DOCUMENT_TYPES else None
