"""Tables as CSV files that are safe to open in a spreadsheet."""

from __future__ import annotations

import os
import shutil
from collections.abc import Iterable, Iterator, Sequence
from contextlib import ExitStack, contextmanager, suppress
from itertools import chain
from pathlib import Path
from typing import Any, Final

from agendaparse.archive.export.ownership import (
    CHECKSUMS,
    PRINTED_FOLDER,
    exported_csv_files,
    unverified_csv_files,
    write_checksums,
)
from agendaparse.archive.export.printed import printed_tables
from agendaparse.archive.export.rowsets import Rowset
from agendaparse.archive.storage.lock import lock_file
from agendaparse.errors import SourceError, UsageError
from agendaparse.exporters.output_files.backups import backup_path
from agendaparse.exporters.output_files.writing import keep_permissions
from agendaparse.tabular.cells import write_rows
from agendaparse.tabular.definitions.schema import TABLES
from agendaparse.utils.atomic import is_temporary_name, temporary_name

_DRAFT_LOCK_FILE: Final = "lock"

_File = tuple[str, Iterable[Iterable[Any]]]


def write_csv(rowset: Rowset, folder: Path, *, bom: bool = False, tables: Sequence[str] = ()) -> list[Path]:
    """Write one UTF-8 CSV file for each table that has rows. Lists are JSON, and a null is nothing at all.

    Each table printed in minutes or reports also gets a file of its own in the subfolder `printed`.
    An export that fails leaves the folder as it was.

    Args:
        rowset: What to write.
        folder: The output folder, which is created if necessary. An earlier export in it is replaced. If that
            has no checksums, each file that changes is kept as `NAME.csv.bak`.
        bom: Whether each file starts with a byte order mark, without which Excel misreads "£".
        tables: The only tables to write, even if they have no rows.

    Returns:
        The files written.

    Raises:
        UsageError: A file that no export wrote, or that was edited since, would be replaced.
        SourceError: A file cannot be written.
    """
    is_new_folder = not os.path.lexists(folder)
    try:
        folder.mkdir(parents=True, exist_ok=True)
        with draft_folder(folder) as drafts:
            names = _write_drafts(_files(rowset, tables), drafts, "utf-8-sig" if bom else "utf-8")
            earlier = _earlier_files(folder, drafts)
            _refuse_to_replace(folder, [name for name in names if name not in earlier])
            for name in names:
                keep_permissions(folder / name, drafts / name)
            _swap(folder, drafts, earlier, names)
    except SourceError:  # a stale archive is an `OSError` too, and has its own remedy
        raise
    except OSError as error:
        raise SourceError.for_writing(folder, error) from error
    finally:
        if is_new_folder:
            with suppress(OSError):
                folder.rmdir()  # it is empty only after a failure
    return [folder / name for name in names]


def _files(rowset: Rowset, chosen: Sequence[str]) -> Iterator[_File]:
    """The relative name and the rows of each file."""
    for name in chosen or TABLES:
        reader = rowset.reader(name)
        if chosen or len(reader):
            rows = (row.values() for batch in reader.batches() for row in batch.to_pylist())
            yield f"{name}.csv", chain([reader.columns], rows)
    for number, printed in enumerate(() if chosen else printed_tables(rowset), 1):
        header = [printed.table.columns] if printed.table.columns else []
        yield f"{PRINTED_FOLDER}/table-{number:03}.csv", chain(header, printed.table.rows)


def _write_drafts(files: Iterable[_File], drafts: Path, encoding: str) -> list[str]:
    (drafts / PRINTED_FOLDER).mkdir(parents=True)
    names = []
    for name, lines in files:
        with (drafts / name).open("w", encoding=encoding, newline="") as file:
            write_rows(file, lines)
        names.append(name)
    write_checksums(drafts, names)
    return names


def _earlier_files(folder: Path, drafts: Path) -> dict[str, Path]:
    """Where to move each file of the earlier export: to the drafts, which are deleted, unless it may have edits."""
    has_checksums = (folder / CHECKSUMS).exists()
    unedited = exported_csv_files(folder, listed_in=folder if has_checksums else drafts)
    discarded = {name: drafts / "earlier" / name for name in unedited}
    if has_checksums:
        return discarded | {CHECKSUMS: drafts / "earlier" / CHECKSUMS}
    return {name: backup_path(folder / name) for name in unverified_csv_files(folder)} | discarded


def _refuse_to_replace(folder: Path, names: list[str]) -> None:
    if taken := [name for name in names if os.path.lexists(folder / name)]:
        raise UsageError(
            f"Nothing was exported, because it would replace files in {str(folder)!r} that no export wrote, "
            f"or that were edited since: {', '.join(taken)}.",
            remedy="Move or delete those files, or export to another folder.",
        )


def _swap(folder: Path, drafts: Path, earlier: dict[str, Path], names: list[str]) -> None:
    """Move the earlier export out and the new one in. If a file cannot be moved, as when it is open, undo it all.

    The checksums leave last and arrive first, so that they cover every exported file even if the process is killed.
    """
    moves = [(name, folder / name, destination) for name, destination in earlier.items()]
    moves += [(name, drafts / name, folder / name) for name in (CHECKSUMS, *names)]
    with ExitStack() as undo:
        for name, origin, destination in moves:
            try:
                destination.parent.mkdir(parents=True, exist_ok=True)
                origin.replace(destination)
            except OSError as error:
                raise SourceError.for_writing(folder / name, error) from error
            undo.callback(destination.replace, origin)
        undo.pop_all()


@contextmanager
def draft_folder(parent: Path) -> Iterator[Path]:
    """Yield a temporary folder, after deleting those that killed exports left. A lock shows that it is in use."""
    for path in parent.iterdir():
        if is_temporary_name(path.name) and _is_abandoned(path):
            shutil.rmtree(path, ignore_errors=True)
    folder = parent / temporary_name()
    try:
        folder.mkdir()
        with ExitStack() as held:
            with suppress(OSError):  # on a filesystem without locks, no folder counts as abandoned
                held.enter_context(lock_file(folder / _DRAFT_LOCK_FILE))
            yield folder
    finally:
        shutil.rmtree(folder, ignore_errors=True)


def _is_abandoned(folder: Path) -> bool:
    if not any(folder.glob("*.csv")):  # its export may not have taken the lock yet
        return False
    try:
        with lock_file(folder / _DRAFT_LOCK_FILE):
            return True
    except OSError:
        return False
