"""Errors for files that are not papers, such as the spreadsheets and pictures in the same folder."""

from agendaparse.errors import NotAPdfError
from agendaparse.readers.containers import OFFICE, OTHER
from agendaparse.readers.source import CLOUD_POINTER, CODE, Source

_OPEN = "application/vnd.oasis.opendocument."
_KINDS = {
    f"{OFFICE}spreadsheetml.sheet": ("spreadsheet", "is a spreadsheet (.xlsx)"),
    "application/vnd.ms-excel": ("spreadsheet", "is an old spreadsheet (.xls)"),
    f"{_OPEN}spreadsheet": ("spreadsheet", "is a spreadsheet (.ods)"),
    "text/csv": ("spreadsheet", "is a CSV file"),
    f"{OFFICE}presentationml.presentation": ("presentation", "is a presentation (.pptx)"),
    "application/vnd.ms-powerpoint": ("presentation", "is an old presentation (.ppt)"),
    f"{_OPEN}presentation": ("presentation", "is a presentation (.odp)"),
    "application/vnd.ms-outlook": ("e-mail", "is an Outlook e-mail (.msg)"),
    "application/epub+zip": ("book", "is an e-book (.epub)"),
    "application/json": ("data file", "is a JSON file"),
    "application/vnd.sqlite3": ("data file", "is a database"),
    CODE: ("part of a web page", "is a script or a style sheet of a web page"),
    "text/calendar": ("card", "is a calendar entry or a contact card"),
    "application/shortcut": ("shortcut", "is a shortcut"),
    CLOUD_POINTER: ("shortcut", "only points to a file in the cloud"),
    "application/zip": ("archive", "is a ZIP archive"),
    "application/gzip": ("archive", "is gzip-compressed"),
    "application/postscript": ("other file", "is a PostScript document"),
    "application/x-7z-compressed": ("archive", "is a 7-Zip archive"),
    "application/vnd.rar": ("archive", "is a RAR archive"),
    OTHER: ("other file", "is an old Office file without text"),
}
_SAVE_AS_PDF = "Save it as a PDF, which keeps its tables and colours, and parse that."
_DOWNLOAD = "Download the file from iCloud or Google Drive, and parse that."
_PAPER_EXTENSIONS = (".pdf", ".docx", ".doc", ".rtf", ".odt", ".html", ".htm", ".md", ".txt", ".gdoc")
_FAMILIES = {"image": "picture", "audio": "recording", "video": "recording"}


def unsupported_error(source: Source, kind: str) -> NotAPdfError:
    """Return the error for a file in an unsupported format, naming that format.

    Args:
        source: The file.
        kind: Its media type.
    """
    family = _FAMILIES.get(kind.partition("/")[0])
    extension = kind.partition("/")[2].partition("+")[0]
    name, phrase = _KINDS.get(kind, (family or "other file", family and f"is a {family} (.{extension})"))
    remedy = _SAVE_AS_PDF if name in ("spreadsheet", "presentation") else None
    if kind == CLOUD_POINTER:
        remedy = _DOWNLOAD
    elif kind == "application/json" and b'"schema_version"' in source.head:
        remedy = "It is a saved result. Give the original paper, or load it in Python with `AgendaPack.from_json`."
    error = NotAPdfError.for_file(source.name, phrase or describe_bytes(source.head), remedy=remedy)
    is_named_as_paper = source.name.lower().removesuffix(".icloud").endswith(_PAPER_EXTENSIONS)
    if source.head and not is_named_as_paper:  # otherwise it is a damaged or missing paper
        error.kind = name
    return error


def describe_bytes(head: bytes) -> str:
    """Describe what a file that cannot be parsed appears to be.

    Args:
        head: The first bytes of the file.

    Returns:
        A phrase that follows "it", such as "is empty" or "is a web page".
    """
    if not head:
        return "is empty"
    if not head.strip(b"\x00"):
        return "contains only zero bytes"
    start = head.lstrip(b"\xef\xbb\xbf \t\r\n")[:256].lower()
    if start.startswith((b"<!doctype html", b"<html")):
        return "is a web page (HTML)"
    if start.startswith(b"<?xml"):
        return "is an XML document"
    text = head.decode("utf-8", errors="ignore")
    printable = sum(char.isprintable() or char in "\t\r\n" for char in text)
    if text and len(text.encode()) >= len(head) - 3 and printable == len(text):
        return f"is plain text that begins {' '.join(text.split())[:40]!r}"
    return f"begins with the bytes {head[:8].hex(' ')}, which match no known format"
