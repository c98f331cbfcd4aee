"""Delete the rows of some papers from an archive's tables, and all that other rows took from them."""

from collections.abc import Collection

from agendaparse.archive.filters import is_in
from agendaparse.archive.linking.links import update_links
from agendaparse.archive.linking.state import mark_unlinked, protect_names
from agendaparse.archive.storage.folder import Store
from agendaparse.archive.storage.manifest import delete_replaced, delete_stale_records, load_catalogue, sweep
from agendaparse.archive.syncing import delete_repeats
from agendaparse.archive.writing.writer import remove_files, rewrite_chunks


def remove_rows(store: Store, packs: Collection[str], files: Collection[str], run: str) -> None:
    """Rewrite the tables without some papers, and delete every replaced part. It can be repeated after a kill.

    Args:
        store: The archive, whose lock the caller holds.
        packs: The hashes of the papers.
        files: The ids of their rows in `files`.
        run: The run's token, from `lock.locked`.
    """
    protect_names(store)
    delete_stale_records(delete_repeats(store, run))
    mark_unlinked(store)  # any meeting may have a title or a person's name from the papers
    _remove_links(store, packs, run)  # first, so that no copy stays hidden behind a record that is gone
    remove_files(store, files, run, packs=packs)
    update_links(store, run)
    catalogue = load_catalogue(store)
    delete_replaced(store, catalogue)
    sweep(store, catalogue)


def _remove_links(store: Store, packs: Collection[str], run: str) -> None:
    catalogue = load_catalogue(store)
    is_kept = ~(is_in("pack", packs) | is_in("to_pack", packs))
    for table in ("copies", "links"):
        rewrite_chunks(
            catalogue,
            catalogue.chunks_with(table),
            lambda tables: {name: rows.filter(is_kept) for name, rows in tables.items()},
            run,
        )
