"""Load the optional C library, which is compiled at installation if there is a compiler.

It only makes reading faster: every function in it has a Python version that gives the same result.
"""

from __future__ import annotations

import ctypes
import zlib
from functools import cache
from pathlib import Path

HERE = Path(__file__).parent


def library_path(folder: Path) -> Path:
    """The library for the C sources in a folder. Its name has their checksum, so a stale build is never loaded."""
    sources = b"".join(source.read_bytes() for source in sorted(folder.glob("*.[ch]")))
    return folder / f"compiled-{zlib.crc32(sources):08x}.so"


@cache
def library() -> ctypes.CDLL | None:
    """The library, or None if it was not built from the present sources."""
    try:
        return ctypes.CDLL(str(library_path(HERE)))
    except OSError:
        return None
