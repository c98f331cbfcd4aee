"""Check the path of an output before any work is done for it."""

import os
from collections.abc import Iterable
from pathlib import Path
from typing import Final, NamedTuple

from agendaparse.errors import SourceError, UsageError
from agendaparse.exporters.output_files.existing import examine
from agendaparse.utils.advice import warn_caller


class _Format(NamedTuple):
    """What a format is called in a message, and the suffixes that fit it, the usual one first."""

    name: str
    suffixes: tuple[str, ...]


_TEXT: Final = _Format("plain text", (".txt",))
_JSON_LINES: Final = _Format("JSON Lines", (".jsonl", ".ndjson", ".txt"))
_FORMATS: Final = {
    "chunks": _JSON_LINES,
    "csv": _Format("CSV", (".csv", ".txt")),
    "excel": _Format("an Excel workbook", (".xlsx",)),
    "folder": _Format("a folder of files", ()),
    "html": _Format("HTML", (".html", ".htm")),
    "json": _Format("JSON", (".json", ".txt")),
    "jsonl": _JSON_LINES,
    "markdown": _Format("Markdown", (".md", ".markdown", ".txt")),
    "pdf": _Format("a PDF", (".pdf",)),
    "sqlite": _Format("a SQLite database", (".sqlite", ".sqlite3", ".db")),
    "summary": _TEXT,
    "table": _TEXT,
    "text": _TEXT,
}
_KNOWN_SUFFIXES: Final = frozenset(
    ".doc .docx .duckdb .eml .feather .gz .jpg .ods .odt .parquet .pkl .png .rtf .tsv .xls .xml .yaml .yml .zip".split()
).union(*(form.suffixes for form in _FORMATS.values()))
"""Those that promise a format. Any other, as in "minutes.v2", fits every format."""
_FORMAT_WORDS: Final = ("csv", "excel", "json", "jsonl", "markdown", "sqlite", "xlsx")  # other tools have "-o json"

_DESCRIPTIONS: Final = {
    "corrections": "a corrections file",
    "html": "a web page",
    "mail": "an e-mail",
    "pdf": "a PDF",
    "profile": "a profile",
    "zip": "a zip file",
}
_PICTURE_MARK: Final = b"% created by Pillow"  # as in the output of `inspect -o page.pdf`


def check_output(
    path: Path, form: str, *, inputs: Iterable[str | os.PathLike[str] | None] = (), advice: str = ""
) -> None:
    """Check a path before any work is done for it.

    Args:
        path: The file or folder to be written.
        form: Its format: a key of `_FORMATS`, or "image" if the suffix chooses the format.
        inputs: The files that the call reads.
        advice: A sentence on how to get another format.

    Raises:
        UsageError: It is an input, a paper in another format, a zip file, saved corrections or a profile.
        SourceError: It is a file, and the output is a folder.

    Warns:
        AgendaParseWarning: Its suffix is that of another format.
    """
    if any(source and _is_same_file(path, source) for source in inputs):
        raise UsageError(f"{str(path)!r} is an input file.", remedy="Give another path for the output.")
    if form == "folder" and os.path.isfile(path):
        raise SourceError(f"{str(path)!r} is a file, but the output is a folder.", remedy="Give the name of a folder.")
    if description := _users_file_at(path, form):
        raise UsageError(
            f"{str(path)!r} is {description}, and the output would replace it. Nothing was written.",
            remedy="Give another path for the output (in a command, straight after -o), or delete that file first.",
        )
    if form in _FORMATS and not os.path.isdir(path):
        _warn_of_wrong_name(path, form, advice)


def _warn_of_wrong_name(path: Path, form: str, advice: str) -> None:
    written = _FORMATS[form]
    name = str(path)
    suffix = path.suffix.lower()
    if suffix in _KNOWN_SUFFIXES and suffix not in written.suffixes:
        right_name = path.stem + next(iter(written.suffixes), "")
        message = f"{name!r} ends in {suffix}, but the output is {written.name}. Name it {right_name!r}. {advice}"
        warn_caller(message.strip())
    elif name in _FORMAT_WORDS and name != ("csv" if form == "folder" else form):
        warn_caller(f"{name!r} is taken as a path, and the output is {written.name}. Choose with --format or `to`.")


def _is_same_file(path: Path, other: str | os.PathLike[str]) -> bool:
    """Whether two paths lead to one regular file. A terminal may be both input and output."""
    if not (os.path.isfile(path) and os.path.isfile(other)):
        return False
    if path.stat().st_ino == 0:  # on Windows, some network drives give this number to every file
        return path.resolve() == Path(other).resolve()
    return path.samefile(other)


def _users_file_at(path: Path, form: str) -> str | None:
    """Describe the file at a path, unless it may be earlier output: text, data, or a paper in the given format."""
    file = examine(path)
    if file.kind is None or file.kind in ("markdown", "text", form):
        return None
    if form == "image" and _PICTURE_MARK in file.head:
        return None
    return _DESCRIPTIONS.get(file.kind, "a document")
