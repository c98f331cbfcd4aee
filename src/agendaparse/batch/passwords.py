"""Take the logins out of the URLs that releases before 0.22 stored in the table `files`."""

from __future__ import annotations

from collections.abc import Mapping

import pyarrow as pa

from agendaparse.archive.filters import is_in
from agendaparse.archive.inputs.files import without_login
from agendaparse.archive.storage.folder import staged_name
from agendaparse.archive.storage.manifest import Catalogue, load_catalogue, sweep, vacuum
from agendaparse.archive.writing.writer import remove_files, rewrite_chunks, select_files
from agendaparse.batch.jobs import file_id
from agendaparse.batch.locations import archived_files
from agendaparse.batch.unlisted_results import replaced_files
from agendaparse.batch.work import read_staged
from agendaparse.tabular.collect import Row
from agendaparse.tabular.rows import to_arrow


def remove_passwords(catalogue: Catalogue, run: str) -> Catalogue:
    """Rewrite the rows that have a password, and delete their old copies. It can be repeated after a kill."""
    store = catalogue.store
    for outcome in read_staged(store).values():
        if without_login(outcome.job.source) != outcome.job.source:
            store.remove(staged_name(outcome.job.id))
    files = (*archived_files(catalogue), *replaced_files(catalogue))
    exposed = (file for file in files if without_login(file.source) != file.source)
    new_ids = {file.id: file_id(without_login(file.source), file.pack) for file in exposed}
    if not new_ids:
        return catalogue
    from agendaparse.archive.query.search.index_file import remove_indexes  # slow to import

    def cleaned(row: Row) -> Row:
        texts = {column: row[column] and without_login(row[column]) for column in ("source", "message")}
        if row["name"] and f"://{row['name']}" in row["source"]:  # a URL without a path is named after its host
            texts["name"] = row["name"].rpartition("@")[2]
        return row | texts | {column: new_ids.get(row[column], row[column]) for column in ("id", "duplicate_of")}

    def change(tables: Mapping[str, pa.Table]) -> dict[str, pa.Table]:
        return {**tables, "files": to_arrow("files", list(map(cleaned, tables["files"].to_pylist())))}

    # A file that was also found with another login, or with none, would have two rows with one id.
    found = select_files(catalogue, is_in("id", [*new_ids, *new_ids.values()]))
    rows = sorted((row for part in found.values() for row in part), key=lambda row: row["status"] != "duplicate")
    kept = {cleaned(row)["id"]: row["id"] for row in rows}
    remove_files(store, {row["id"] for row in rows}.difference(kept.values()), run)

    catalogue = load_catalogue(store)
    chunks = select_files(catalogue, is_in("id", new_ids) | is_in("duplicate_of", new_ids))
    rewrite_chunks(catalogue, chunks, change, run)
    remove_indexes(store)
    catalogue = load_catalogue(store)
    sweep(store, catalogue)
    vacuum(store, catalogue)
    return load_catalogue(store)
