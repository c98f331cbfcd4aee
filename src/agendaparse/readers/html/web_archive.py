"""Web pages as bytes: their declared character set, and pages saved as one MIME message (.mhtml, .mht)."""

import codecs
import re
from email import message_from_bytes
from email.message import Message

import webencodings

from agendaparse import limits
from agendaparse.errors import TooLargeError
from agendaparse.grammar import lazy_regex as regex

_HEAD = regex.compile(
    r"""(?: [!-9;-~]++ : [^\n]*+ \n                 # earlier headers, such as MIME-Version,
            (?: [ \t] [^\n]*+ \n )*+                # each with its indented continuation lines
        ){0,20}?
        Content-Type: \s* multipart/related \b      # "Content-Type: multipart/related; type=text/html"
    """,
    regex.IX,
)
_META_CHARSET = regex.compile(r"""<meta\s[^<>]{0,200}?charset\s*=\s*["']?([\w.:-]{1,40})""", regex.IGNORECASE)
_URL = re.compile(r"https?://[!#-;=?-~]{1,2000}")  # ASCII, without quotes and angle brackets
_HTML_TAG = re.compile(rb"<html\b", re.IGNORECASE)
_HEAD_BYTES = 4096
_READ_BY_FTFY = ("utf-8", "windows-1252")  # often declared wrongly. ASCII and ISO 8859-1 are names of the second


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


class MimePart(Message):
    """A MIME message or a part of one. It knows its depth, so that the parser stops before it recurses too far."""

    def __init__(self, file_called: str, depth: int) -> None:
        """Start an empty part. `file_called` is what to call its file in a message."""
        super().__init__()
        self.file_called = file_called
        self.depth = depth
        self.children: list[MimePart] = []

    def attach(self, payload: Message | str) -> None:
        """Add a part, as the parser does before it reads that part."""
        assert isinstance(payload, MimePart)
        payload.depth = _checked_depth(self.depth + 1, self.file_called)
        self.children.append(payload)
        super().attach(payload)

    def get_content_type(self) -> str:
        """The media type. An encoded message counts as a file, because the parser would not decode it."""
        kind = super().get_content_type()
        encoding = str(self.get("Content-Transfer-Encoding", "")).strip().lower()
        is_encoded = kind.startswith("message/") and encoding in ("base64", "quoted-printable")
        return "application/octet-stream" if is_encoded else kind


def mime_message(data: bytes, name: str, depth: int = 0) -> MimePart:
    """Parse an MHTML file or an e-mail.

    Args:
        data: Its bytes.
        name: What to call its file in a message.
        depth: The number of parts that enclose it.

    Raises:
        TooLargeError: It has too many parts, or they are nested too deeply.
    """
    if data.lower().count(b"\ncontent-type:") > limits.MAX_MIME_PARTS:
        raise TooLargeError.beyond(name, limits.MAX_MIME_PARTS, "MIME parts")
    _checked_depth(depth, name)
    return message_from_bytes(data.removeprefix(codecs.BOM_UTF8).lstrip(), lambda: MimePart(name, depth))


def _checked_depth(depth: int, name: str) -> int:
    if depth > limits.MAX_MIME_DEPTH:
        raise TooLargeError.beyond(name, limits.MAX_MIME_DEPTH, "levels of MIME parts")
    return depth


def to_utf8(page: bytes, charset: str | None = None) -> bytes:
    """Convert a page or e-mail from the character set of its MIME header, or else that of its `meta` element."""
    encoding = _encoding_named(charset) if charset else _own_encoding(page)
    return page if encoding is None else encode_text(webencodings.decode(page, encoding)[0])


def encode_text(text: str) -> bytes:
    """Text as UTF-8. If it is a page that declares something else, it gets the mark that overrides a declaration."""
    data = text.encode(errors="replace")
    return data if _own_encoding(data) is None else codecs.BOM_UTF8 + data


def _own_encoding(page: bytes) -> webencodings.Encoding | None:
    """The encoding in a page's `meta` element. If that can be read as ASCII, the page is not UTF-16."""
    declared = _META_CHARSET.search(page[:_HEAD_BYTES].decode("latin-1"))
    encoding = _encoding_named(declared[1]) if declared else None
    return None if encoding is None or encoding.name.startswith("utf-16") else encoding


def _encoding_named(label: str) -> webencodings.Encoding | None:
    encoding = webencodings.lookup(label)
    return None if encoding is None or encoding.name in _READ_BY_FTFY else encoding
