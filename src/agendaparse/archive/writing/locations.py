"""Record where papers were found, and keep that true when they are moved, renamed or put back."""

import datetime as dt
from collections.abc import Collection, Mapping
from typing import Any, Final

import pyarrow as pa

from agendaparse.archive.filters import is_in
from agendaparse.archive.storage.arrow_tables import to_arrow
from agendaparse.archive.storage.folder import Store
from agendaparse.archive.storage.manifest import load_catalogue
from agendaparse.archive.writing.writer import remove_files, rewrite_chunks, select_files
from agendaparse.tabular.collect import Row

_LOCATION: Final = ("id", "source", "name", "size", "modified")


def time_added(row: Mapping[str, Any]) -> float:
    """Return when a file was added, in seconds. Of the files at one location, the last replaced the others."""
    moment: dt.datetime | None = row["added"] or row["recorded"]
    return moment.timestamp() if moment else 0.0


def was_moved_from(duplicate: Row, parsed: Row) -> bool:
    """Whether a duplicate is only the old location of a file. `update_locations` gives it the time of that file."""
    return bool(duplicate["added"] == parsed["added"] and duplicate["added"] != duplicate["recorded"])


def update_locations(store: Store, moved: Mapping[str, str], restored: Collection[str], run: str | None = None) -> None:
    """Give each moved file its new location, and make each restored file the latest at its own.

    The old location of a moved file stays as a duplicate, because it shows what the file replaced and which papers it
    was published with.

    Args:
        store: The archive.
        moved: Id of a file that is gone → id of its duplicate.
        restored: Ids of files that are back at a location where other content had replaced them.
        run: The run's token, from `lock.locked`.
    """
    catalogue = load_catalogue(store)
    found = select_files(catalogue, is_in("id", moved.values()))
    duplicates = {row["id"]: row for rows in found.values() for row in rows}
    moved = {old: new for old, new in moved.items() if new in duplicates}
    beside = select_files(catalogue, is_in("source", [row["source"] for row in duplicates.values()]))
    shared = {row["source"] for rows in beside.values() for row in rows if row["id"] not in duplicates}
    latest = {*restored, *(new for new, row in duplicates.items() if row["source"] in shared)}
    now = dt.datetime.now(dt.UTC)

    def updated(row: Row) -> list[Row]:
        rows = [row]
        if new := duplicates.get(moved.get(row["id"], "")):
            was_at = {name: row[name] for name in (*_LOCATION, "added")}
            rows = [row | {name: new[name] for name in _LOCATION}, new | was_at]
        for file in rows:
            file["duplicate_of"] = moved.get(file["duplicate_of"], file["duplicate_of"])
            file["added"] = now if file["id"] in latest else file["added"]
        return rows

    def change(tables: Mapping[str, pa.Table]) -> dict[str, pa.Table]:
        rows = [file for row in tables["files"].to_pylist() for file in updated(row)]
        return {**tables, "files": to_arrow("files", rows)}

    remove_files(store, duplicates, run)  # first, so that a killed run never leaves two rows with one id
    catalogue = load_catalogue(store)
    chunks = select_files(catalogue, is_in("id", [*moved, *restored]) | is_in("duplicate_of", moved))
    rewrite_chunks(catalogue, chunks, change, run)
