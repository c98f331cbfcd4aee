"""What the file at an output path is. The readers decide, because they take a paper under any name."""

from __future__ import annotations

import os
import re
from pathlib import Path
from typing import TYPE_CHECKING, Final, NamedTuple

from agendaparse.errors import SourceError

if TYPE_CHECKING:
    from agendaparse.readers.source import Source

TEXT_SUFFIXES: Final = (".markdown", ".md", ".txt")

_START_BYTES: Final = 1 << 16  # enough for a whole profile
_REVIEW_MARK: Final = b'<meta name="generator" content="agendaparse">'
_MAIL_HEADER: Final = re.compile(r"[\w-]+: ")  # "Subject: "
# Corrections are not validated: a file with a typing error is still the user's work.
_CORRECTIONS: Final = re.compile(
    r"""\s* \{ (?: [^{]*                                    # the fields before it
                 | (?: [^{"] | "(?:[^"\\]|\\.)*+" )*? )     # the same with a brace in a string: "{3F25}.pdf"
    "changes" \s* : \s* \[ \s* [{\]]""",
    re.VERBOSE,
)
_ZIP_SIGNATURE: Final = b"PK\x03\x04"


class ExistingFile(NamedTuple):
    """A file's kind, and its first bytes.

    The kind is a key of `readers.FORMS`, "mail", "zip", "corrections" or "profile". It is None for anything else,
    such as JSON, a workbook or a review page.
    """

    kind: str | None = None
    head: bytes = b""


def examine(path: Path) -> ExistingFile:
    """Identify a file by its content. A pipe is not opened, because reading would take its data."""
    if not os.path.isfile(path):
        return ExistingFile()
    from agendaparse.readers.source import HEAD_SIZE, Source  # slow to import for a query

    try:
        with path.open("rb") as file:
            start = file.read(_START_BYTES)
        source = Source(path.name, sha256="", head=start[:HEAD_SIZE], path=path)
        return ExistingFile(_kind_of(source, start), source.head)
    except OSError, SourceError:
        return ExistingFile()


def _kind_of(source: Source, start: bytes) -> str | None:
    from agendaparse.readers import FORMS
    from agendaparse.readers.containers import identify_container
    from agendaparse.readers.mail import is_mail
    from agendaparse.readers.source import decode, identify

    is_zip = start.startswith(_ZIP_SIGNATURE)  # without compression, it also shows the signature of its first file
    if _REVIEW_MARK in source.head and not is_zip:
        return None
    if is_mail(source):
        return "mail"
    suffix = Path(source.name).suffix.lower()
    forms = {media_type: form for form, media_type in FORMS.items()}
    media_type = "application/zip" if is_zip else identify(start)
    if media_type in ("application/zip", "application/msword"):
        content_type = identify_container(source, media_type)
        if "spreadsheet" in content_type or suffix in (".xls", ".xlsx"):  # an export, even if damaged or encrypted
            return forms.get(content_type)
        return forms.get(content_type, "zip" if content_type == "application/zip" else "doc")
    form = forms.get(media_type)
    text = decode(start) or ""
    if form == "pdf":
        quotes_signature = text and suffix != ".pdf" and not text.lstrip().startswith("%PDF-")
        return None if quotes_signature else form
    return _kind_of_text(text, form, suffix)


def _kind_of_text(text: str, form: str | None, suffix: str) -> str | None:
    """Refine the readers' `form`, which is "text" for any text that they do not recognise."""
    if _CORRECTIONS.match(text):
        return "corrections"
    if text.strip() in ("", "[]", "{}"):  # the answer to a query without rows
        return None
    if _is_profile(text) or (suffix == ".toml" and form is not None):
        return "profile"
    if suffix == ".eml" and _MAIL_HEADER.match(text):
        return "mail"
    if suffix in TEXT_SUFFIXES and form == "html":  # Markdown may start with a tag
        return "markdown"
    return form


def _is_profile(text: str) -> bool:
    """Whether a text is TOML that sets something. No output is."""
    import tomllib

    try:
        return bool(tomllib.loads(text))
    except ValueError, RecursionError:
        return False
