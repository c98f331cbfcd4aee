"""Web pages as bytes: their declared character set, and pages saved as one MIME message (.mhtml, .mht)."""

from __future__ import annotations

import codecs
import re
from email import message_from_bytes
from email.message import Message

from agendaparse import limits
from agendaparse.errors import TooLargeError
from agendaparse.grammar import lazy_regex as regex

_HEAD = regex.compile(
    r"(?:[\w-]++:[^\n]*+\n(?:[ \t][^\n]*+\n)*+){0,20}?Content-Type:\s*multipart/related\b", regex.IGNORECASE
)
_META_CHARSET = regex.compile(r"""<meta\s[^<>]{0,200}?charset\s*=\s*["']?([\w.:-]{1,40})""", regex.IGNORECASE)
_CONTAINER = re.compile(rb"content-type:\s*(?:multipart|message)/")
_URL = re.compile(r"https?://[!#-;=?-~]{1,2000}")  # ASCII, without quotes and angle brackets
_HTML_TAG = re.compile(rb"<html\b", re.IGNORECASE)
_HEAD_BYTES = 4096
# Pages that declare these are often in UTF-8 or Windows-1252, and detection does better than the declaration.
_UNRELIABLE = ("ascii", "iso8859-1", "cp1252")


def is_web_archive(text: str) -> bool:
    """Whether a text begins like an MHTML file."""
    return _HEAD.match(text.lstrip()) is not None


def page_in(data: bytes, name: str) -> tuple[bytes, str | None]:
    """The first web page in an MHTML file, empty if there is none, and the character set of its MIME header.

    The page's address is added as the comment that browsers write when they save a page as HTML.
    """
    for part in mime_message(data, name).walk():
        if part.get_content_type() == "text/html" and isinstance(page := part.get_payload(decode=True), bytes):
            location = "".join(str(part.get("Content-Location", "")).split())  # a long one is folded
            if _URL.fullmatch(location) and (start := _HTML_TAG.search(page, 0, _HEAD_BYTES)):
                note = f"<!-- saved from url=({len(location):04}){location} -->".encode()
                page = page[: start.start()] + note + page[start.start() :]
            return page, part.get_content_charset()
    return b"", None


def mime_message(data: bytes, name: str) -> Message:
    """Parse an MHTML file or an e-mail; `name` is what to call it in a message.

    Raises:
        TooLargeError: It has too many parts, or they are nested too deeply.
    """
    lowered = data.lower()
    if lowered.count(b"\ncontent-type:") > limits.MAX_MIME_PARTS:
        raise TooLargeError.beyond(name, limits.MAX_MIME_PARTS, "MIME parts")
    # The parser recurses into each container, so their number is checked before it runs.
    if len(_CONTAINER.findall(lowered)) > limits.MAX_MIME_DEPTH:
        raise TooLargeError.beyond(name, limits.MAX_MIME_DEPTH, "MIME parts that contain other parts")
    return message_from_bytes(data.lstrip())


def to_utf8(page: bytes, charset: str | None = None) -> bytes:
    """Convert a web page from the character set that it, or else its `meta` element, is declared to have.

    A page that is valid UTF-8 is left alone: it was converted without its declaration being changed.
    """
    declared = _META_CHARSET.search(page[:_HEAD_BYTES].decode("latin-1"))
    try:
        encoding = codecs.lookup(charset or (declared[1] if declared else "utf-8")).name
        if encoding.startswith("utf") or encoding in _UNRELIABLE or _is_utf8(page):
            return page
        return page.decode(encoding, "replace").encode()
    except (LookupError, ValueError):  # not the name of a character set
        return page


def _is_utf8(data: bytes) -> bool:
    try:
        data.decode()
    except UnicodeDecodeError:
        return False
    return True
