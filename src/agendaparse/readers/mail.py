"""Saved e-mails (.eml): the files that are attached, and the text of the message."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass
from email.errors import HeaderParseError
from email.header import decode_header, make_header
from email.message import Message
from pathlib import PureWindowsPath

from agendaparse.grammar import lazy_regex as regex
from agendaparse.readers.html.web_archive import is_web_archive, mime_message, to_utf8
from agendaparse.readers.source import Source, from_bytes

MEDIA_TYPE = "message/rfc822"
MAX_HEADER_BYTES = 64_000

_FIRST_HEADER = regex.compile(r"From \S++ [^\n]*+\n[\w-]++:|[\w-]++:")
# A report may start with "From:", "To:" and "Subject:" too, but not with the headers that mail programs add.
_HEADERS = regex.compile(
    r"""(?:From\ [^\n]*+\n)?                                # the first line of a message in an mbox file
        (?: [\w-]++ : [^\n]*+ \n (?:[\ \t][^\n]*+\n)*+ )*?  # "To: members@example.org", and its continuation lines
        (?: MIME-Version:\s*+1\.0 | (?:Message-ID|Return-Path):\s*+< | Content-Type:\s*+\w++/\w )
    """,
    regex.IGNORECASE | regex.VERBOSE,
)
_NOT_PAPERS = (
    "text/calendar",
    "text/vcard",
    "text/x-vcard",
    "application/pkcs7-signature",
    "application/pgp-signature",
)


@dataclass(frozen=True, slots=True)
class Mail:
    """The content of an e-mail.

    Attributes:
        attachments: Its files and those of the messages that it forwards, without logos, invitations and signatures.
        body: Its text, as a web page if it has one; None if it is empty.
    """

    attachments: list[Source]
    body: Source | None


def is_mail(source: Source) -> bool:
    """Whether a file is an e-mail. A web page that is saved as one MIME message is not."""
    if not _FIRST_HEADER.match(source.head.decode("latin-1")):
        return False
    with source.stream() as stream:
        headers = stream.read(MAX_HEADER_BYTES).decode("latin-1")
    return _HEADERS.match(headers) is not None and not (is_web_archive(headers) and "\nTo:" not in headers)


def open_mail(source: Source) -> Mail:
    """Unpack an e-mail.

    Raises:
        TooLargeError: It is too large, or has too many parts.
    """
    attachments: list[Source] = []
    bodies: dict[str, Source] = {}
    for part, data in _parts(mime_message(source.text_content(), source.called)):
        kind, name = part.get_content_type(), _file_name(part)
        is_attached = part.get_content_disposition() == "attachment"
        if kind in ("text/html", "text/plain") and not name and not is_attached:
            bodies.setdefault(kind, from_bytes(source.name, to_utf8(data, part.get_content_charset())))
        elif kind not in _NOT_PAPERS and (is_attached or not kind.startswith("image/")):
            attachments.append(from_bytes(name or f"attachment {len(attachments) + 1}", data))
    return Mail(attachments, bodies.get("text/html") or bodies.get("text/plain"))


def _parts(message: Message) -> Iterator[tuple[Message, bytes]]:
    for part in message.walk():
        if isinstance(data := part.get_payload(decode=True), bytes) and data.strip():
            yield part, data


def _file_name(part: Message) -> str:
    """The name of an attachment without any folder. Outlook encodes it like a subject: "=?utf-8?B?…?="."""
    name = part.get_filename() or ""
    try:
        name = str(make_header(decode_header(name)))
    except (HeaderParseError, LookupError, ValueError):
        name = name.encode("utf-8", "replace").decode()
    return PureWindowsPath(" ".join(name.split())).name
