"""The one lock around PDFium, which crashes if two threads use it at once, even on different documents."""

import ctypes
from collections.abc import Iterator
from contextlib import contextmanager

from agendaparse.runtime.locks import ProcessLock

_LOCK = ProcessLock()


def holds_pdfium_lock() -> bool:
    """Whether this thread holds the lock. If so, it must not wait for another thread to use PDFium."""
    return _LOCK.is_held_here()


@contextmanager
def pdfium_lock() -> Iterator[None]:
    """Keep other threads out of PDFium. Put your own use of pypdfium2 in this block if another thread may be parsing.

    Close documents, pages and bitmaps inside such a block too: otherwise the garbage collector closes them later, in
    any thread. The lock is re-entrant, so the block may call `parse`.

    Yields:
        Nothing.
    """
    with _LOCK.held():
        try:
            yield
        except ctypes.ArgumentError as error:
            # ctypes reports Ctrl-C during the conversion of an argument as an ordinary error.
            if "KeyboardInterrupt" in str(error):
                raise KeyboardInterrupt from None
            raise
