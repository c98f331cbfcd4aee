"""Results that the processes of one test run share, so that each paper is parsed only once.

The folder is created for each run and removed after it, so a result never outlives the code that made it.
"""

import hashlib
import os
import pickle
import sys
import tempfile
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from pathlib import Path

FOLDER_VARIABLE = "AGENDAPARSE_TEST_RUN"


def folder() -> Path | None:
    """The run's folder; None outside pytest."""
    return Path(os.environ[FOLDER_VARIABLE]) if FOLDER_VARIABLE in os.environ else None


def shared[T](key: object, compute: Callable[[], T]) -> T:
    """Return what any process of this run computed for a key, or compute and store it."""
    if (root := folder()) is None:
        return compute()
    path = root / hashlib.sha256(repr(key).encode()).hexdigest()
    with _locked(path.with_suffix(".lock")):
        if path.exists():
            return pickle.loads(path.read_bytes())
        result = compute()
        with tempfile.NamedTemporaryFile(dir=root, delete=False) as file:
            pickle.dump(result, file)
        os.replace(file.name, path)
        return result


@contextmanager
def _locked(path: Path) -> Iterator[None]:
    """Wait for any other process that is computing the same result. On Windows, both compute it.

    Two workers that go through the same papers soon reach the same one, and would then both parse all the rest.
    """
    with path.open("wb") as file:
        if sys.platform != "win32":
            import fcntl

            fcntl.lockf(file, fcntl.LOCK_EX)
        yield
