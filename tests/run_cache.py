"""Results that the processes of one test run share, so that each paper is parsed only once.

The folder is created for each run and removed after it, so a result never outlives the code that made it.
"""

from __future__ import annotations

import hashlib
import os
import pickle
import sys
import tempfile
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import TypeVar

T = TypeVar("T")
FOLDER_VARIABLE = "AGENDAPARSE_TEST_RUN"


def folder() -> Path | None:
    """The run's folder; None outside pytest."""
    return Path(os.environ[FOLDER_VARIABLE]) if FOLDER_VARIABLE in os.environ else None


@contextmanager
def one_at_a_time(key: object) -> Iterator[None]:
    """Wait while another process of this run works on a key. On Windows both do the work."""
    if sys.platform == "win32":
        yield
        return
    import fcntl

    with _path_of(key).with_suffix(".lock").open("w") as file:
        fcntl.flock(file, fcntl.LOCK_EX)
        yield


def _path_of(key: object) -> Path:
    return folder() / hashlib.sha256(repr(key).encode()).hexdigest()


def shared(key: object, compute: Callable[[], T]) -> T:
    """Return what any process of this run computed for a key, or compute and store it."""
    if (root := folder()) is None:
        return compute()
    path = _path_of(key)
    if path.exists():
        return pickle.loads(path.read_bytes())
    result = compute()
    with tempfile.NamedTemporaryFile(dir=root, delete=False) as file:
        pickle.dump(result, file)
    os.replace(file.name, path)
    return result
