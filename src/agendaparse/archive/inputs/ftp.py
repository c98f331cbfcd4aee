"""Read from an FTP server.

fsspec's filesystem has one connection, which threads cannot share, and it takes any refusal for a missing file or an
empty folder.
"""

import ftplib
import threading
from collections.abc import Callable
from functools import partial
from typing import Any

from fsspec.implementations.ftp import FTPFile, FTPFileSystem


class FtpFileSystem(FTPFileSystem):  # type: ignore[misc]  # fsspec has no types
    """A filesystem that sends one request at a time, and raises `OSError` if the server is busy."""

    cachable = False  # a server closes an idle connection

    def __init__(self, **options: Any) -> None:
        """Connect and log in."""
        self.connection_lock = threading.RLock()
        super().__init__(**options)

    def _connect(self) -> None:
        super()._connect()
        self.ftp.getresp = partial(_reply_unless_busy, self.ftp.getresp)

    def ls(self, path: str, detail: bool = True, **options: Any) -> list[Any]:
        """List a folder."""
        with self.connection_lock:
            listing: list[Any] = super().ls(path, detail, **options)
            if not listing:  # fsspec hides a lasting refusal too, so ask again
                self.ftp.dir(self._strip_protocol(path), lambda line: None)
        return listing

    def cat_file(self, path: str, start: int | None = None, end: int | None = None, **options: Any) -> bytes:
        """Return the content of a file, or a part of it."""
        with self.connection_lock:
            content: bytes = super().cat_file(path, start, end, **options)
        return content

    def _open(self, path: str, mode: str = "rb", block_size: int | None = None, **options: Any) -> _File:
        return _File(self, self._strip_protocol(path), mode, block_size or "default", **options)


class _File(FTPFile):  # type: ignore[misc]
    def _fetch_range(self, start: int, end: int) -> bytes:
        with self.fs.connection_lock:
            content: bytes = super()._fetch_range(start, end)
        return content


def _reply_unless_busy(read_reply: Callable[[], str]) -> str:
    """Read a reply. A passing error, such as 450, becomes one that fsspec does not catch."""
    try:
        return read_reply()
    except ftplib.error_temp as error:
        raise ConnectionError(f"the server is busy ({error})") from error
