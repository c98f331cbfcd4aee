"""Take the logins and keys out of the URLs that releases before 0.22 stored."""

from collections.abc import Mapping
from contextlib import suppress

import pyarrow as pa

from agendaparse.archive.filters import is_in
from agendaparse.archive.inputs.found import clean_name
from agendaparse.archive.inputs.source_url import with_url
from agendaparse.archive.storage.arrow_tables import to_arrow
from agendaparse.archive.storage.compression import compress
from agendaparse.archive.storage.folder import DamagedArchiveError, json_name, staged_name, stored_results
from agendaparse.archive.storage.manifest import Catalogue, delete_replaced, load_catalogue, sweep
from agendaparse.archive.writing.writer import remove_files, rewrite_parts, select_files
from agendaparse.batch.jobs import file_id
from agendaparse.batch.locations import archived_files
from agendaparse.batch.unlisted_files import replaced_files
from agendaparse.batch.work import read_staged
from agendaparse.tabular.collect import Row
from agendaparse.tabular.definitions.schema import TABLES
from agendaparse.url_secrets import without_login


def remove_passwords(catalogue: Catalogue, run: str) -> Catalogue:
    """Rewrite the results and rows that have a login, and delete their old copies. It can be repeated after a kill."""
    store = catalogue.store
    for outcome in read_staged(store).values():
        if without_login(outcome.job.source) != outcome.job.source:
            store.remove(staged_name(outcome.job.id))
    files = (*archived_files(catalogue), *replaced_files(catalogue))
    exposed = [file for file in files if without_login(file.source) != file.source]
    new_ids = {file.id: file_id(without_login(file.source), file.pack) for file in exposed}
    if not new_ids:
        return catalogue
    from agendaparse.archive.query.search.index_file import remove_indexes  # slow to import

    packs = {file.pack for file in exposed}
    for name in [json_name(pack, version) for pack, version in stored_results(store) if pack in packs]:
        with suppress(DamagedArchiveError):
            result = store.read_pack(name)
            if (url := result.source.url or "") != without_login(url):
                store.write(name, compress(with_url(result, url).to_json()), flush=True)

    def cleaned(row: Row) -> Row:
        changes: Row = {name: without_login(row[name]) for name in ("source", "message", "url") if row.get(name)}
        if row.get("documents"):
            changes["documents"] = list(map(cleaned, row["documents"]))
        if row.get("id") in new_ids and clean_name(row["source"]) == row["name"]:  # it may have the login or the query
            changes["name"] = clean_name(changes["source"])
        return row | changes | {name: new_ids[row[name]] for name in ("id", "duplicate_of") if row.get(name) in new_ids}

    def change(tables: Mapping[str, pa.Table]) -> dict[str, pa.Table]:
        return {name: to_arrow(name, list(map(cleaned, table.to_pylist()))) for name, table in tables.items()}

    # A file that was also found with another login, or with none, would have two rows with one id.
    found = select_files(catalogue, is_in("id", [*new_ids, *new_ids.values()]))
    rows = sorted((row for part in found.values() for row in part), key=lambda row: row["status"] != "duplicate")
    kept = {cleaned(row)["id"]: row["id"] for row in rows}
    remove_files(store, {row["id"] for row in rows}.difference(kept.values()), run)

    catalogue = load_catalogue(store)
    with_urls = [name for name, table in TABLES.items() if {"url", "documents"}.intersection(table.schema.names)]
    rewrite_parts(catalogue, catalogue.chunks, with_urls, change, run)
    remove_indexes(store)
    catalogue = load_catalogue(store)
    sweep(store, catalogue)
    delete_replaced(store, catalogue)
    return load_catalogue(store)
