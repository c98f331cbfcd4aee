"""The hidden folder in which a CSV export is written, before its files are moved into place."""

from __future__ import annotations

import shutil
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from pathlib import Path
from typing import Final

from agendaparse.archive.storage.lock import lock_file
from agendaparse.utils.atomic import is_temporary_name, temporary_name

_LOCK_FILE: Final = "lock"


@contextmanager
def draft_folder(parent: Path) -> Iterator[Path]:
    """Yield a temporary folder, after deleting those that killed exports left. A lock shows that it is in use."""
    for path in parent.iterdir():
        if is_temporary_name(path.name) and _is_abandoned(path):
            shutil.rmtree(path, ignore_errors=True)
    folder = parent / temporary_name()
    try:
        folder.mkdir()
        with (folder / _LOCK_FILE).open("ab") as lock:
            with suppress(OSError):  # on a filesystem without locks, no folder counts as abandoned
                lock_file(lock.fileno())
            yield folder
    finally:
        shutil.rmtree(folder, ignore_errors=True)


def _is_abandoned(folder: Path) -> bool:
    if not any(folder.glob("*.csv")):  # its export may not have taken the lock yet
        return False
    try:
        with (folder / _LOCK_FILE).open("ab") as lock:
            lock_file(lock.fileno())
    except OSError:
        return False
    return True
