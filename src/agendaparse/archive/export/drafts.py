"""Replace several files of a folder together, from a hidden folder of drafts inside it.

A rename changes only one name. So each name first becomes a symbolic link through `current`, which leads to copies of
the old files. One rename then points `current` at the new files, and each of these takes the place of its link.
Whenever the process is killed, the folder shows all the old files or all the new ones.

    minutes.csv -> .draft-1a2b/current/minutes.csv
    .draft-1a2b/current -> old, and then new

Where links cannot be made, as on most Windows machines, each file is still whole, but some may be old and others new.
"""

import os
import shutil
from collections.abc import Iterator, Sequence
from contextlib import ExitStack, contextmanager, suppress
from pathlib import Path
from typing import Final

from agendaparse.archive.export.ownership import PRINTED_FOLDER
from agendaparse.archive.storage.lock import lock_file
from agendaparse.errors import SourceError
from agendaparse.utils.atomic import is_temporary_name, temporary_name

NEW: Final = "new"
"""The subfolder of the drafts in which the caller writes the new files."""
_OLD: Final = "old"
_CURRENT: Final = "current"
_LOCK: Final = "lock"


@contextmanager
def draft_folder(parent: Path) -> Iterator[Path]:
    """Yield a temporary folder, after clearing up those that killed exports left. A lock shows that it is in use."""
    for path in list(parent.iterdir()):
        if is_temporary_name(path.name) and _is_abandoned(path):
            _remove(path)
    _remove_orphaned_links(parent)
    drafts = parent / temporary_name()
    try:
        drafts.mkdir()
        with ExitStack() as held:
            with suppress(OSError):  # on a filesystem without locks, no folder counts as abandoned
                held.enter_context(lock_file(drafts / _LOCK))
            yield drafts
    finally:
        _remove(drafts)


def replace_together(drafts: Path, names: Sequence[str]) -> None:
    """Give each name in the parent of `drafts` its file in `NEW`, or delete it if there is none.

    Raises:
        SourceError: A file cannot be replaced, as when a program has it open. The folder is then as it was.
    """
    folder = drafts.parent
    for name in names:
        if (folder / name).is_file():
            (drafts / _OLD / name).parent.mkdir(parents=True, exist_ok=True)
            shutil.copy2(folder / name, drafts / _OLD / name)
    with suppress(OSError):  # links may not be allowed; any other cause is met again below
        _switch_by_links(drafts, names)
    with ExitStack() as undo:
        for name in names:
            undo.callback(_restore, drafts / _OLD / name, folder / name)
        for name in names:
            try:
                _take_place(drafts / NEW / name, folder / name)
            except OSError as error:
                raise SourceError.for_writing(folder / name, error) from error
        undo.pop_all()


def _switch_by_links(drafts: Path, names: Sequence[str]) -> None:
    def link(path: Path, target: Path) -> None:
        draft = drafts / temporary_name()
        draft.symlink_to(os.path.relpath(target, path.parent), target_is_directory=target.is_dir())
        path.parent.mkdir(exist_ok=True)
        draft.replace(path)

    (drafts / _OLD).mkdir(exist_ok=True)
    link(drafts / _CURRENT, drafts / _OLD)
    for name in names:
        link(drafts.parent / name, drafts / _CURRENT / name)
    link(drafts / _CURRENT, drafts / NEW)


def _take_place(file: Path, place: Path) -> None:
    """Move a file to a place. If there is no such file, leave the place empty."""
    if file.exists():
        place.parent.mkdir(exist_ok=True)
        file.replace(place)
    else:
        place.unlink(missing_ok=True)


def _restore(copy: Path, place: Path) -> None:
    with suppress(OSError):  # what could not be replaced is still the old file
        _take_place(copy, place)


def _remove(drafts: Path) -> None:
    """Delete a folder of drafts, after putting the files that are still linked in the place of their links."""
    names = {file.relative_to(drafts / side) for side in (_OLD, NEW) for file in (drafts / side).rglob("*")}
    for name in names:
        place = drafts.parent / name
        if place.is_symlink() and drafts.name in place.readlink().parts:
            _take_place(drafts / _CURRENT / name, place)
    shutil.rmtree(drafts, ignore_errors=True)


def _remove_orphaned_links(parent: Path) -> None:
    """Delete the links into drafts that are gone, because the user deleted those or copied the folder without them."""
    for path in [*parent.glob("*"), *parent.glob(f"{PRINTED_FOLDER}/*")]:
        steps = path.readlink().parts if path.is_symlink() else ()
        if any(is_temporary_name(step) and not (parent / step).exists() for step in steps) and not path.exists():
            path.unlink()


def _is_abandoned(drafts: Path) -> bool:
    if not (drafts / NEW).exists() and not any(drafts.glob("*.csv")):  # its export may not have taken the lock yet
        return False
    try:
        with lock_file(drafts / _LOCK):
            return True
    except OSError:
        return False
