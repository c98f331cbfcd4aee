"""Saved e-mails (.eml): the files that are attached, and the text of each message."""

from codecs import BOM_UTF8
from collections.abc import Iterator
from dataclasses import dataclass, field
from email.errors import HeaderParseError
from email.header import decode_header, make_header
from email.message import Message
from pathlib import PureWindowsPath

from agendaparse.grammar import lazy_regex as regex
from agendaparse.readers.html.web_archive import MimePart, encode_text, is_web_archive, mime_message, to_utf8
from agendaparse.readers.source import Source, decode, from_bytes
from agendaparse.utils.grouping import group_pairs

MEDIA_TYPE = "message/rfc822"
MAX_HEADER_BYTES = 64_000

_NAME = r"[!-9;-~]++"  # of a header: any printable ASCII but the colon
_FIRST_HEADER = regex.compile(rf"(?:From \S++ [^\n]*+\n)?{_NAME}:")
# A report may start with "From:", "To:" and "Subject:" too, but not with the headers that mail programs add.
_HEADERS = regex.compile(
    rf"""(?:From\ [^\n]*+\n)?                               # the first line of a message in an mbox file
        (?: {_NAME} : [^\n]*+ \n (?:[\ \t][^\n]*+\n)*+ )*?  # "To: members@example.org", and its continuation lines
        (?: MIME-Version:\s*+1\.0 | (?:Message-ID|Return-Path):\s*+< | Content-Type:\s*+\w++/\w )
    """,
    regex.IGNORECASE | regex.VERBOSE,
)
_ADDRESSED = regex.compile(r"^(?:(?:To|Cc|Bcc|Received):|From:[^\n@]*+@)", regex.IGNORECASE | regex.MULTILINE)
_END_OF_HEADERS = regex.compile(r"\n\r?\n")
_END_OF_PAGE = regex.compile(r"</(?:body|html)\s*+>", regex.IGNORECASE)
_QUOTE_MARKS = regex.compile(r"^>(?: ?>)*+(?: |(?!£|\d++(?![.)]\s)))", regex.MULTILINE)  # but not ">50%"
_SIGNATURE_LINE = "-- "
_NOT_PAPERS = ("calendar", "vcard", "pkcs7-signature", "pgp-signature")  # subtypes, which may also start with "x-"


@dataclass(frozen=True, slots=True)
class Mail:
    """The content of an e-mail and of the messages that it forwards.

    Attributes:
        attachments: Their files, without logos, invitations and signatures.
        texts: The text of each message that has one, as a web page if it is given both ways.
        subjects: The subject of each message.
    """

    attachments: list[Source] = field(default_factory=list)
    texts: list[Source] = field(default_factory=list)
    subjects: list[str] = field(default_factory=list)


def is_mail(source: Source) -> bool:
    """Whether a file is an e-mail. A web page that is saved as one MIME message is not."""
    if not _FIRST_HEADER.match(source.head.removeprefix(BOM_UTF8).decode("latin-1")):
        return False
    with source.stream() as stream:
        start = stream.read(MAX_HEADER_BYTES).removeprefix(BOM_UTF8).decode("latin-1")
    headers = _END_OF_HEADERS.split(start, maxsplit=1)[0]
    return _HEADERS.match(headers) is not None and (not is_web_archive(headers) or bool(_ADDRESSED.search(headers)))


def open_mail(source: Source) -> Mail:
    """Unpack an e-mail.

    Raises:
        TooLargeError: It is too large, or has too many parts.
    """
    mail = Mail()
    _add_message(mail, mime_message(source.text_content(), source.called), source.name)
    return mail


def _add_message(mail: Mail, message: MimePart, name: str) -> None:
    """Add the files and the text of a message. Pictures and files may cut its text into several parts."""
    place = len(mail.texts)
    mail.subjects.append(_decoded(_headers(message).get("Subject", "")))
    unpacked = _unpack(mail, message)
    texts = group_pairs((kind, _END_OF_PAGE.sub("", text) if kind == "text/html" else text) for kind, text in unpacked)
    for kind, parts in reversed(texts.items()):
        is_first = kind == next(iter(texts))
        mail.texts.insert(place, from_bytes(name if is_first else f"{name} ({kind})", encode_text("\n\n".join(parts))))


def _unpack(mail: Mail, part: MimePart) -> list[tuple[str, str]]:
    """Add the files and forwarded messages of a part to `mail`. Return the type and content of its own texts."""
    if part.get_content_maintype() == "message":
        for message in part.children:
            _add_message(mail, message, f"forwarded message {len(mail.texts) + 1}")
        return []
    if not part.is_multipart():
        return list(_unpack_content(mail, part))
    found = [_unpack(mail, child) for child in part.children]
    if part.get_content_subtype() == "alternative":
        return max(found, key=lambda texts: (any(kind == "text/html" for kind, _ in texts), bool(texts)), default=[])
    return [text for texts in found for text in texts]


def _unpack_content(mail: Mail, part: MimePart) -> Iterator[tuple[str, str]]:
    """Add a part that is a file or an encoded message to `mail`, or yield it if it is text."""
    data = part.get_payload(decode=True)
    kind = part.get_content_type()
    name = _file_name(part)
    if not isinstance(data, bytes) or not data.strip() or part.get_content_subtype().removeprefix("x-") in _NOT_PAPERS:
        return
    if charset := part.get_content_charset() if kind.startswith("text/") else None:
        data = to_utf8(data, charset)
    file = from_bytes(name or f"attachment {len(mail.attachments) + 1}", data)
    is_attached = part.get_content_disposition() == "attachment"
    if is_mail(file):
        message = mime_message(data, part.file_called, part.depth + 1)
        _add_message(mail, message, name or f"forwarded message {len(mail.texts) + 1}")
    elif kind in ("text/html", "text/plain") and not name and not is_attached:
        text = decode(to_utf8(data)) or ""  # by its `meta` element, if the header's character set was no help
        is_flowed = str(part.get_param("format")).lower() == "flowed"
        if is_flowed:
            text = _unflowed(text, delete_space=str(part.get_param("delsp")).lower() == "yes")
        yield kind, _QUOTE_MARKS.sub("", text) if kind == "text/plain" else text
    elif is_attached or not kind.startswith("image/"):
        mail.attachments.append(file)


def _unflowed(text: str, *, delete_space: bool) -> str:
    """Join each line that ends in a space to the next, if that is quoted as deeply (RFC 3676)."""
    lines: list[str] = []
    open_quotes = None  # of the last line, if it flows on
    for line in text.split("\n"):
        quotes = line[: len(line) - len(line.lstrip(">"))]
        words = line.removeprefix(quotes).removeprefix(" ")  # the sender may add a space at the start
        flows = words.endswith(" ") and words != _SIGNATURE_LINE
        continues = quotes == open_quotes and words != _SIGNATURE_LINE
        lines.append("" if continues else f"\n{quotes} " if quotes else "\n")
        lines.append(words[:-1] if flows and delete_space else words)
        open_quotes = quotes if flows else None
    return "".join(lines).removeprefix("\n")


def _file_name(part: Message) -> str:
    """The name of an attachment without any folder."""
    return PureWindowsPath(_decoded(_headers(part).get_filename() or "")).name


def _headers(part: Message) -> Message:
    """The headers of a part, which may be raw UTF-8."""
    headers = Message()
    for header, value in part.raw_items():
        headers[header] = decode(value.encode("ascii", "surrogateescape")) or ""
    return headers


def _decoded(value: str) -> str:
    """The text of a header on one line. It may be encoded: "=?utf-8?B?…?="."""
    try:
        value = str(make_header(decode_header(value)))
    except HeaderParseError, LookupError, ValueError:
        value = value.encode("utf-8", "replace").decode()
    return " ".join(value.split())
