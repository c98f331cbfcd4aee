"""Keep what was read from a file, so that a batch can parse it again with a model's answers and without more OCR."""

import hashlib
import pickle
import shutil
import zlib
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress
from contextvars import ContextVar
from pathlib import Path

from agendaparse.document import Document
from agendaparse.readers.source import Source

MIN_FREE_BYTES = 1 << 30  # that are left on the disk for other temporary files, such as those of OCR

_folder: ContextVar[Path | None] = ContextVar("folder", default=None)


@contextmanager
def keeping_documents(folder: Path | None) -> Iterator[None]:
    """Keep the documents that are read inside the block. They are pickles, so only this user may write to `folder`."""
    token = _folder.set(folder)
    try:
        yield
    finally:
        _folder.reset(token)


def read_once(source: Source, read: Callable[[], Document]) -> Document:
    """Return the kept document of a source, or else read it. One that cannot be kept is read again the next time."""
    folder = _folder.get()
    if folder is None:
        return read()
    path = folder / hashlib.sha256(f"{source.sha256} {source.name}".encode()).hexdigest()
    with suppress(OSError, zlib.error):  # its process may have been killed while it wrote
        kept: Document = pickle.loads(zlib.decompress(path.read_bytes()))
        return kept
    document = read()
    with suppress(OSError, RecursionError):
        folder.mkdir(exist_ok=True)
        if shutil.disk_usage(folder).free > MIN_FREE_BYTES:
            path.write_bytes(zlib.compress(pickle.dumps(document), level=1))
    return document
