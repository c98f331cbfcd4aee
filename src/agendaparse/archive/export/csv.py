"""Tables as CSV files that are safe to open in a spreadsheet."""

from __future__ import annotations

from collections.abc import Iterator
from itertools import chain
from pathlib import Path

from agendaparse.archive.definitions.schema import TABLES
from agendaparse.archive.export.printed import printed_tables
from agendaparse.archive.export.rowsets import Rowset, rows
from agendaparse.display.cells import write_rows
from agendaparse.errors import SourceError
from agendaparse.utils.atomic import atomic_write


def write_csv(rowset: Rowset, folder: Path, *, bom: bool = False) -> list[Path]:
    """Write one UTF-8 CSV file for each table that has rows. Lists are JSON, and nulls are empty.

    Each table printed in minutes or reports also gets a file of its own in the subfolder `printed`.

    Args:
        rowset: What to write.
        folder: The output folder, which is created if necessary. Unrelated files in it are kept.
        bom: Whether each file starts with a byte order mark, without which Excel misreads "£".

    Returns:
        The files written.
    """
    try:
        folder.mkdir(parents=True, exist_ok=True)
    except OSError as error:
        raise SourceError.for_writing(folder, error) from error
    encoding = "utf-8-sig" if bom else "utf-8"
    written: list[Path] = []
    for name, table in TABLES.items():
        found = rows(rowset, name)
        first = next(found, None)
        target = folder / f"{name}.csv"
        if first is None:
            target.unlink(missing_ok=True)  # a file left by an earlier export would look like part of this one
            continue
        with atomic_write(target) as temporary, temporary.open("w", encoding=encoding, newline="") as file:
            cells = ((row[column] for column in table.names) for row in chain([first], found))
            write_rows(file, chain([table.names], cells))
        written.append(target)
    return [*written, *_write_printed(rowset, folder / "printed", encoding)]


def _write_printed(rowset: Rowset, folder: Path, encoding: str) -> Iterator[Path]:
    for earlier in folder.glob("table-*.csv"):
        earlier.unlink()
    for number, (_, _, table) in enumerate(printed_tables(rowset), 1):
        folder.mkdir(exist_ok=True)
        target = folder / f"table-{number:03}.csv"
        with atomic_write(target) as temporary, temporary.open("w", encoding=encoding, newline="") as file:
            write_rows(file, chain([table.columns] if table.columns else [], table.rows))
        yield target
