"""The one lock around PDFium, which crashes if two threads use it at once, even on different documents."""

from __future__ import annotations

import ctypes
import threading
from collections.abc import Iterator
from contextlib import contextmanager

_LOCK = threading.RLock()


@contextmanager
def using_pdfium() -> Iterator[None]:
    """Hold the lock. Every call into PDFium, directly or through pypdfium2 or camelot, belongs in such a block.

    Close pages, text pages and bitmaps inside the block: otherwise the garbage collector closes them later, in any
    thread. The lock also guards the static buffers of `page.c`.

    Yields:
        Nothing.
    """
    with _LOCK:
        try:
            yield
        except ctypes.ArgumentError as error:
            # ctypes reports Ctrl-C during the conversion of an argument as an ordinary error.
            if "KeyboardInterrupt" in str(error):
                raise KeyboardInterrupt from None
            raise
