"""Read an open file, or the upload object of a web framework, and find its name."""

from __future__ import annotations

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


def is_stream(source: object) -> bool:
    """Whether an object is an open file or an upload."""
    return hasattr(_file_in(source), "read")


def stream_name(stream: BinaryFile | Upload) -> str:
    """The file name without its folder, or an empty string. The `name` of an upload is that of its form field."""
    name = getattr(stream, "filename" if _is_upload(stream) else "name", None)
    if not isinstance(name, str | os.PathLike) or str(name).startswith("<"):  # a descriptor, or "<stdin>"
        return ""
    return base_name(os.fsdecode(name))


def base_name(path: str) -> str:
    """The last part of a path from any system. Some browsers send a whole Windows path."""
    return path.replace("\\", "/").rpartition("/")[2]


def read_stream(stream: BinaryFile | Upload, called: str) -> bytes:
    """Read the whole of an upload, or a file from its current position. `called` names it in messages.

    A file that can seek keeps its position, so that it can be read again. If it is at its end, all of it is read.

    Raises:
        SourceError: Reading fails.
        UsageError: It is closed, open as text or asynchronous.
    """
    file = _file_in(stream)
    try:
        data = _read_repeatably(file, from_start=_is_upload(stream)) if _can_seek(file) else file.read()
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


def _file_in(source: object) -> Any:
    return getattr(source, "file", source) if _is_upload(source) else source
