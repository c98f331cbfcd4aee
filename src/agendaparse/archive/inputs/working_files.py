"""Recognise the user's own files among the papers in a folder: a README, a profile, a script or a review page.

They are text, so their content alone would make them papers. A file that is named as a source is always parsed.
"""

from __future__ import annotations

from pathlib import PurePosixPath
from typing import Final

_README_NAMES: Final = frozenset({"readme", "readme.md", "readme.rst", "readme.txt"})
_KIND_BY_EXTENSION: Final = {
    **dict.fromkeys((".toml", ".yaml", ".yml", ".ini", ".cfg"), "settings file"),
    **dict.fromkeys((".py", ".ipynb", ".r", ".sql", ".sh", ".bat", ".ps1"), "script"),
    ".log": "log file",
}
_REVIEW_PAGE_TAG: Final = b'<meta name="generator" content="agendaparse">'
_HEAD_BYTES: Final = 200  # the tag comes before anything of varying length


def working_file_kind(name: str, local_path: str | None = None) -> str | None:
    """Return the kind of a working file, such as "settings file", or None for a file that may be a paper.

    Args:
        name: The file's name.
        local_path: Its path, if it is a regular file on this machine. Review pages are recognised by their content,
            because "budget-review.html" can be a paper.
    """
    if name.lower() in _README_NAMES:
        return "README file"
    extension = PurePosixPath(name.lower()).suffix
    if extension == ".html" and local_path is not None and _is_review_page(local_path):
        return "review page"
    return _KIND_BY_EXTENSION.get(extension)


def _is_review_page(path: str) -> bool:
    try:
        with open(path, "rb") as file:
            return _REVIEW_PAGE_TAG in file.read(_HEAD_BYTES)
    except OSError:  # reported when the file is parsed
        return False
