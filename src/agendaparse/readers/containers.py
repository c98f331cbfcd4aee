"""Detect the format inside a container. All ZIP files start alike, and so do all old Office files."""

import zipfile
import zlib

from agendaparse.readers.source import Source

OFFICE = "application/vnd.openxmlformats-officedocument."
ENCRYPTED = "application/x-encrypted-office"
OTHER = "application/x-ole-storage"  # an old Office container with none of `_STREAMS`

_FOLDERS = {
    "word/": f"{OFFICE}wordprocessingml.document",
    "xl/": f"{OFFICE}spreadsheetml.sheet",
    "ppt/": f"{OFFICE}presentationml.presentation",
}
_DOCUMENT_PARTS = (b"word/document.xml", b"word/_rels/", b"mimetypeapplication/vnd.oasis.opendocument.text")
_START_BYTES = 1 << 16  # enough to hold the name of one of those parts
# The stream names that identify old Office formats.
_STREAMS = {
    "EncryptedPackage": ENCRYPTED,
    "WordDocument": "application/msword",
    "Workbook": "application/vnd.ms-excel",
    "PowerPoint Document": "application/vnd.ms-powerpoint",
    "__properties_version1.0": "application/vnd.ms-outlook",
}
BROKEN = (zipfile.BadZipFile, zlib.error, EOFError, OSError, NotImplementedError, RuntimeError, ValueError)
"""The exceptions that `zipfile` raises for a damaged, encrypted or unsupported file."""


def identify_container(source: Source, kind: str) -> str:
    """Return the media type of a container's content, or `kind` if it cannot be detected.

    Args:
        source: The file.
        kind: The media type that `identify` returned for its first bytes.
    """
    if kind == "application/zip":
        return _in_zip(source) or kind
    if kind == "application/msword":
        content = source.content()
        return next((media_type for name, media_type in _STREAMS.items() if name.encode("utf-16-le") in content), OTHER)
    return kind


def is_truncated_document(source: Source) -> bool:
    """Whether a ZIP file starts like a .docx or .odt, or is named like one, but lacks the index at its end."""
    with source.stream() as stream:
        start = stream.read(_START_BYTES)
        is_document = source.name.lower().endswith((".docx", ".odt")) or any(part in start for part in _DOCUMENT_PARTS)
        return is_document and not zipfile.is_zipfile(stream)


def _in_zip(source: Source) -> str | None:
    try:
        with source.stream() as stream, zipfile.ZipFile(stream) as archive:
            names = archive.namelist()
            if "mimetype" in names:  # OpenDocument and EPUB declare their type
                with archive.open("mimetype") as file:
                    return file.read(200).decode("ascii", "ignore").strip() or None
    except BROKEN:
        return None
    if not any(name.lower() == "[content_types].xml" for name in names):
        return None
    return next(
        (media_type for name in names for folder, media_type in _FOLDERS.items() if name.lower().startswith(folder)),
        None,
    )
