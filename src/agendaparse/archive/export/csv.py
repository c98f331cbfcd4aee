"""Tables as CSV files that are safe to open in a spreadsheet."""

import os
import shutil
from collections.abc import Iterable, Iterator, Sequence
from contextlib import ExitStack, suppress
from itertools import chain
from pathlib import Path
from typing import Any

from agendaparse.archive.export.drafts import NEW, draft_folder, replace_together
from agendaparse.archive.export.ownership import (
    CHECKSUMS,
    PRINTED_FOLDER,
    add_checksums,
    exported_csv_files,
    unverified_csv_files,
)
from agendaparse.archive.export.printed import printed_tables
from agendaparse.archive.export.rowsets import Rowset
from agendaparse.errors import SourceError, UsageError
from agendaparse.exporters.output_files.backups import backup_path
from agendaparse.exporters.output_files.writing import keep_permissions
from agendaparse.tabular.cells import write_rows
from agendaparse.tabular.definitions.schema import TABLES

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
        tables: The only tables to write, even if they have no rows. The files of other tables stay.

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
            names = _write_drafts(_files(rowset, tables), drafts / NEW, "utf-8-sig" if bom else "utf-8")
            _replace_export(folder, drafts, names, keeps_other_tables=bool(tables))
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
    add_checksums(drafts, names, listed_in=drafts)
    return names


def _replace_export(folder: Path, drafts: Path, names: list[str], *, keeps_other_tables: bool) -> None:
    """Put the new files in the place of the earlier export. Those that may have been edited are backed up."""
    has_checksums = (folder / CHECKSUMS).exists()
    unedited = exported_csv_files(folder, listed_in=folder if has_checksums else drafts / NEW)
    unverified = [] if has_checksums else [name for name in unverified_csv_files(folder) if name not in unedited]
    _refuse_to_replace(folder, [name for name in names if name not in (*unedited, *unverified)])
    for name in names:
        keep_permissions(folder / name, drafts / NEW / name)
    replaced = names if keeps_other_tables else list(dict.fromkeys([*names, *unedited, *unverified]))
    add_checksums(folder, [name for name in unedited if name not in replaced], listed_in=drafts / NEW)
    with ExitStack() as undo:
        for name in unverified:
            if name in replaced:
                backup = shutil.copy2(folder / name, backup_path(folder / name))
                undo.callback(os.remove, backup)
        # With checksums, an unverified file that stays would count as the user's, and stop the next export.
        replace_together(drafts, [*replaced, CHECKSUMS] if set(unverified) <= set(replaced) else replaced)
        undo.pop_all()


def _refuse_to_replace(folder: Path, names: list[str]) -> None:
    if taken := [name for name in names if os.path.lexists(folder / name)]:
        raise UsageError(
            f"Nothing was exported, because it would replace files in {str(folder)!r} that no export wrote, "
            f"or that were edited since: {', '.join(taken)}.",
            remedy="Move or delete those files, or export to another folder.",
        )
