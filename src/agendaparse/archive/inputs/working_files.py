"""Recognise the user's own files among the papers in a folder: a README, a profile, a script or a review page.

They are text, so their content alone would make them papers. A file that is named as a source is always parsed.
"""

from __future__ import annotations

import re
from collections.abc import Callable
from pathlib import PurePosixPath
from typing import Final

from agendaparse.readers import FORMS, identify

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


def working_file_kind(name: str, read_head: Callable[[], bytes]) -> str | None:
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
