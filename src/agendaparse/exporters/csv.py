"""Tables as CSV files that are safe to open in a spreadsheet."""

from __future__ import annotations

from collections.abc import Iterator
from itertools import chain
from pathlib import Path

from agendaparse.archive.definitions.content_tables import TABLES
from agendaparse.exporters.cells import write_rows
from agendaparse.exporters.printed import printed_tables
from agendaparse.exporters.rowsets import Rowset, rows
from agendaparse.exporters.whole import whole_file


def write_csv(rowset: Rowset, folder: Path) -> list[Path]:
    """Write one CSV file per table that has rows.

    Args:
        rowset: What to write.
        folder: Where to write it; made when it does not exist. Other files in it stay.

    Returns:
        The files, UTF-8, with a line of column names. Lists are JSON, nulls are empty. Each table that minutes and
        reports print is a file of its own in the folder `printed`.
    """
    folder.mkdir(parents=True, exist_ok=True)
    written: list[Path] = []
    for name, table in TABLES.items():
        found = rows(rowset, name)
        first = next(found, None)
        target = folder / f"{name}.csv"
        if first is None:
            target.unlink(missing_ok=True)  # of an earlier export, it would be taken for part of this one
            continue
        with whole_file(target) as draft, draft.open("w", encoding="utf-8", newline="") as file:
            cells = ((row[column] for column in table.names) for row in chain([first], found))
            write_rows(file, chain([table.names], cells))
        written.append(target)
    return [*written, *_write_printed(rowset, folder / "printed")]


def _write_printed(rowset: Rowset, folder: Path) -> Iterator[Path]:
    for earlier in folder.glob("table-*.csv"):
        earlier.unlink()
    for number, (_, _, table) in enumerate(printed_tables(rowset), 1):
        folder.mkdir(exist_ok=True)
        target = folder / f"table-{number:03}.csv"
        with whole_file(target) as draft, draft.open("w", encoding="utf-8", newline="") as file:
            write_rows(file, chain([table.columns] if table.columns else [], table.rows))
        yield target
