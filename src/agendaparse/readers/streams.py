"""Read an open file, the upload object of a web framework or pdfplumber's PDF, and find its name."""

import inspect
import io
import os
from typing import Any, Protocol

from agendaparse.errors import SourceError, UsageError
from agendaparse.runtime.interruptions import is_from_signal_handler


class BinaryFile(Protocol):
    """Any file that is open for reading bytes, including Flask's and Django's uploads."""

    def read(self) -> bytes:
        """Return the rest of the content."""


class Upload(Protocol):
    """An upload that wraps a file, like FastAPI's `UploadFile`."""

    @property
    def filename(self) -> str | None:
        """The name that the client sent."""

    @property
    def file(self) -> BinaryFile:
        """The content."""


class OpenPdf(Protocol):
    """A PDF that is open in pdfplumber."""

    @property
    def stream(self) -> BinaryFile:
        """The file that it reads."""

    @property
    def pages(self) -> object:
        """Its pages."""


Stream = BinaryFile | Upload | OpenPdf


def is_stream(source: object) -> bool:
    """Whether an object is an open file, an upload or an open PDF."""
    return hasattr(_file_in(source), "read")


def stream_name(stream: Stream) -> str:
    """The file name without its folder, or an empty string. The `name` of an upload is that of its form field."""
    name = getattr(stream, "filename", None) if _is_upload(stream) else getattr(_file_in(stream), "name", None)
    if not isinstance(name, str | os.PathLike) or str(name).startswith("<"):  # a descriptor, or "<stdin>"
        return ""
    return base_name(os.fsdecode(name))


def stream_password(stream: Stream) -> str | None:
    """The password that a PDF was opened with, or None."""
    return getattr(stream, "password", None) if _is_open_pdf(stream) else None


def base_name(path: str) -> str:
    """The last part of a path from any system. Some browsers send a whole Windows path."""
    return path.replace("\\", "/").rpartition("/")[2]


def read_stream(stream: Stream, called: str) -> bytes:
    """Read the whole of an upload or an open PDF, or a file from its current position. `called` names it in messages.

    A file that can seek keeps its position, so that it can be read again. If it is at its end, all of it is read.

    Raises:
        SourceError: Reading fails.
        UsageError: It is closed, open as text or asynchronous.
    """
    file = _file_in(stream)
    from_start = _is_upload(stream) or _is_open_pdf(stream)
    try:
        data = _read_repeatably(file, from_start=from_start) if _can_seek(file) else file.read()
    except (OSError, ValueError) as error:  # ValueError: the file is closed, or is text that does not decode
        if is_from_signal_handler(error):
            raise
        if isinstance(error, OSError):
            raise SourceError(f"{called} could not be read: {error.strerror or error}.") from error
        remedy = "Give a file opened with open(path, 'rb')."
        raise UsageError(f"{called} could not be read: {error}.", remedy=remedy) from error
    if inspect.iscoroutine(data):
        data.close()
        raise UsageError(f"{called} is an asynchronous file.", remedy="Call parse(await file.read(), name=...).")
    if not isinstance(data, bytes | bytearray | memoryview):
        raise UsageError(f"{called} is open as text.", remedy="Open it in binary mode: open(path, 'rb').")
    return bytes(data)


def _can_seek(file: Any) -> bool:
    try:
        return not inspect.iscoroutinefunction(file.read) and hasattr(file, "tell") and bool(file.seekable())
    except AttributeError:  # it, or a stream that it wraps, has only `read`
        return False


def _read_repeatably(file: Any, *, from_start: bool) -> object:
    position = file.tell()
    data = b"" if from_start else file.read()
    if not data:  # the application may have just written or saved it
        file.seek(0)
        data = file.read()
    try:
        file.seek(position)
    except (OSError, AttributeError) as error:  # a `GzipFile` claims that it can seek, even if it reads from a pipe
        if is_from_signal_handler(error):
            raise
    return data


def _is_upload(source: object) -> bool:
    is_named_file = isinstance(source, io.IOBase) and hasattr(source, "name")  # a `GzipFile` has a `filename` too
    return not is_named_file and hasattr(source, "filename")


def _is_open_pdf(source: object) -> bool:
    return hasattr(type(source), "pages") and hasattr(source, "stream")  # asking the PDF itself would load its pages


def _file_in(source: Any) -> Any:
    if _is_open_pdf(source):
        return source.stream
    return getattr(source, "file", source) if _is_upload(source) else source
