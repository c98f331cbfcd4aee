"""Keep a copy of a file that output replaces, if it may be a paper.

That is not refused, because text does not show whether it is a paper or earlier output.
"""

import os
import re
from contextlib import suppress
from itertools import count
from pathlib import Path
from typing import Final

from agendaparse.exporters.output_files.existing import TEXT_SUFFIXES, examine
from agendaparse.utils.advice import warn_caller

_PLOT_MARK: Final = b"\n%\xac\xdc \xab\xba\n"  # the second line of a PDF from matplotlib
_TEXT_KINDS: Final = ("html", "markdown", "text")
_DATA_STARTS: Final = (b"{", b"[", b"PK", b"SQLite", b"<")  # JSON, a workbook, a database or a review page


def back_up_likely_paper(path: Path, draft: Path, first_input: Path | None) -> None:
    """Copy a file that a draft is about to replace, with a warning, if it may be a paper.

    From then on, a hidden file has the checksum of the output. So a script that rewrites its output makes no further
    backup, but a paper that is later saved under that name gets one.
    """
    record = path.with_name(f".{path.name}.agendaparse")
    last_output = _recorded_checksum(record)
    if _may_be_paper(path, draft, first_input) and _checksum(path) not in (last_output, _checksum(draft)):
        import shutil

        backup = shutil.copy2(path, backup_path(path))
        warn_caller(
            f"The output replaces {str(path)!r}, which may be a paper, so it was kept as {str(backup)!r}. "
            "Give a file of its own for the output (in a command, straight after -o)."
        )
    elif last_output is None:
        return
    with suppress(OSError):  # this costs only another backup
        record.write_bytes(_checksum(draft))


def backup_path(path: Path) -> Path:
    """The first of `NAME.bak`, `NAME.bak1` and so on that is free."""
    candidates = (path.with_name(f"{path.name}.bak{number or ''}") for number in count())
    return next(candidate for candidate in candidates if not os.path.lexists(candidate))


def _may_be_paper(path: Path, draft: Path, first_input: Path | None) -> bool:
    """Whether a file reads as a paper, and is either unlike its draft or the likely first match of a pattern."""
    old = examine(path)
    if old.kind == "pdf":
        return _PLOT_MARK not in old.head and _PLOT_MARK in examine(draft).head
    if old.kind not in _TEXT_KINDS:
        return False
    if first_input is not None and _may_be_first_match(path, first_input):
        return True
    if old.kind != "html" and path.suffix.lower() not in (*TEXT_SUFFIXES, ".htm", ".html"):
        return False  # a short CSV file or a log reads as text too
    new = examine(draft)
    return new.head.startswith(_DATA_STARTS) and new.kind is None


def _may_be_first_match(path: Path, first_input: Path) -> bool:
    """Whether a shell may have made both paths from one pattern: `-o *.txt` becomes `-o a.txt b.txt`."""
    if (path.parent, path.suffix) != (first_input.parent, first_input.suffix) or first_input.is_dir():
        return False
    # In most locales, a shell sorts without regard to case and punctuation.
    letters, other_letters = (re.sub(r"[\W_]", "", file.name.lower()) for file in (path, first_input))
    return path.name < first_input.name or letters < other_letters


def _checksum(path: Path) -> bytes:
    import hashlib

    with path.open("rb") as file:
        return hashlib.file_digest(file, "sha256").hexdigest().encode()


def _recorded_checksum(record: Path) -> bytes | None:
    try:
        return record.read_bytes()
    except OSError:
        return None
