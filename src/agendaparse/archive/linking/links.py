"""Links between documents of one meeting: editions of an agenda, supplements, minutes published later."""

from __future__ import annotations

import datetime as dt
from collections.abc import Iterable, Iterator
from itertools import groupby, pairwise
from typing import Any, Final

from agendaparse.archive.build.collect import Row
from agendaparse.archive.build.rows import to_arrow
from agendaparse.archive.build.writer import commit_tables
from agendaparse.archive.linking.appendices import attach_appendices
from agendaparse.archive.linking.copies import find_copies, rows_of_shared_meetings
from agendaparse.archive.linking.standalone import match_standalone_papers
from agendaparse.archive.storage.folder import Store
from agendaparse.archive.storage.manifest import Catalogue, load_catalogue, new_chunk
from agendaparse.archive.storage.migrations import read_parts

_COLUMNS = ("meeting_key", "pack", "source", "supplement", "published", "items")

_FOLLOW_UPS: Final = {"minutes": "It holds minutes of this meeting.", "report": "It was written for this meeting."}
"""Kinds of document without an agenda, and the evidence for linking them to one."""


def update_links(store: Store, run: str | None = None) -> int:
    """Match standalone papers and appendices, then update the tables `links` and `copies`.

    Args:
        store: The archive.
        run: The run's token, from `lock.locked`.

    Returns:
        The number of links in the archive.
    """
    match_standalone_papers(store, run)
    attach_appendices(store, run)
    catalogue = load_catalogue(store)
    links = list(find_links(catalogue))
    _update_table(catalogue, "links", links, run)
    _update_table(catalogue, "copies", find_copies(catalogue), run)
    return len(links)


def _update_table(catalogue: Catalogue, table: str, rows: Iterable[Row], run: str | None) -> None:
    """Commit the rows that are new. If a stored row is out of date, replace the whole table."""
    wanted = {row["id"]: row for row in rows}
    stored = {row["id"]: row for part in read_parts(catalogue, table) for row in part.to_pylist()}
    stale = any(wanted.get(key) != row for key, row in stored.items())
    to_write = [row for key, row in wanted.items() if stale or key not in stored]
    if to_write or stale:
        replaces = catalogue.chunks_with(table) if stale else []
        commit_tables(catalogue.store, new_chunk(f"{table}-"), {table: [to_arrow(table, to_write)]}, replaces, run)


def find_links(catalogue: Catalogue) -> Iterator[Row]:
    """Yield the rows of the table `links`, in a deterministic order."""
    documents = rows_of_shared_meetings(catalogue, "meetings", _COLUMNS).sort_by("meeting_key").to_pylist()
    for key, group in groupby(documents, key=lambda row: row["meeting_key"]):
        yield from _links(key, list(group))


def _links(key: str, documents: list[dict[str, Any]]) -> Iterator[Row]:
    def publication_order(row: dict[str, Any]) -> tuple[dt.date, str]:
        return row["published"] or dt.date.min, row["pack"]

    announced = sorted((row for row in documents if row["source"] == "agenda"), key=publication_order)
    editions = [row for row in announced if row["items"] and not row["supplement"]]
    for earlier, later in pairwise(editions):
        dates = " and ".join(str(row["published"] or "without date") for row in (earlier, later))
        yield _link("republished", key, later, earlier, f"Both are agendas of this meeting, published {dates}.")
    if not editions:
        return
    first = editions[0]
    for row in announced:
        if row["supplement"]:
            yield _link("supplement", key, row, first, "It says that it adds to the agenda of this meeting.")
    linked = {row["pack"] for row in announced}
    for kind, evidence in _FOLLOW_UPS.items():
        for pack, row in sorted({row["pack"]: row for row in documents if row["source"] == kind}.items()):
            if pack not in linked:
                linked.add(pack)
                yield _link(kind, key, row, first, evidence)


def _link(kind: str, key: str, later: dict[str, Any], earlier: dict[str, Any], evidence: str) -> Row:
    return {
        "id": f"{later['pack'][:16]}-{kind}-{earlier['pack'][:16]}",
        "pack": later["pack"],
        "to_pack": earlier["pack"],
        "kind": kind,
        "meeting_key": key,
        "evidence": evidence,
    }
