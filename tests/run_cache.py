"""Results that the processes of one test run share, so that each paper is parsed only once.

The folder is created for each run and removed after it, so a result never outlives the code that made it.
"""

from __future__ import annotations

import hashlib
import os
import pickle
import tempfile
from collections.abc import Callable
from pathlib import Path
from typing import TypeVar

T = TypeVar("T")
FOLDER_VARIABLE = "AGENDAPARSE_TEST_RUN"


def folder() -> Path | None:
    """The run's folder; None outside pytest."""
    return Path(os.environ[FOLDER_VARIABLE]) if FOLDER_VARIABLE in os.environ else None


def shared(key: object, compute: Callable[[], T]) -> T:
    """Return what any process of this run computed for a key, or compute and store it."""
    if (root := folder()) is None:
        return compute()
    path = root / hashlib.sha256(repr(key).encode()).hexdigest()
    if path.exists():
        return pickle.loads(path.read_bytes())
    result = compute()
    with tempfile.NamedTemporaryFile(dir=root, delete=False) as file:
        pickle.dump(result, file)
    os.replace(file.name, path)
    return result
