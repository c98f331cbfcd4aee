"""Atomic file writes: a reader finds the old content or the new, never a part."""

import os
import re
from collections.abc import Iterator
from contextlib import contextmanager
from functools import partial
from pathlib import Path

from agendaparse.errors import SourceError

TEMPORARY_PREFIX = ".draft-"


def temporary_name() -> str:
    """Return a file name that no other thread, process or machine uses."""
    return TEMPORARY_PREFIX + os.urandom(12).hex()


def is_temporary_name(name: str) -> bool:
    """Whether a name is that of a temporary file, in any version. A user's "minutes.draft-2.pdf" only resembles one."""
    return re.fullmatch(rf"{re.escape(TEMPORARY_PREFIX)}.*[0-9a-f]{{8}}", name) is not None


@contextmanager
def atomic_write(target: Path) -> Iterator[Path]:
    """Yield a temporary path in the target's folder, and move it to the target if the block succeeds.

    Raises:
        SourceError: The file cannot be written.
    """
    temporary = target.parent / temporary_name()
    try:
        try:
            yield temporary
            temporary.replace(target)
        finally:
            temporary.unlink(missing_ok=True)
    except SourceError:  # a missing input is an `OSError` too
        raise
    except OSError as error:
        raise SourceError.for_writing(target, error) from error


def write_bytes(target: Path, data: bytes, *, private: bool = False, flush: bool = False) -> None:
    """Write a file atomically, and create its folder if that is missing.

    Args:
        target: The file.
        data: Its content.
        private: Let only its owner read it.
        flush: Sync it to disk, so that it survives a power failure.

    Raises:
        SourceError: The file cannot be written.
    """
    with atomic_write(target) as temporary:
        target.parent.mkdir(parents=True, exist_ok=True)
        with open(temporary, "xb", opener=partial(os.open, mode=0o600 if private else 0o666)) as file:
            file.write(data)
            if flush:
                file.flush()
                os.fsync(file.fileno())
