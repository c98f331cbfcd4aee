"""Links between documents of one meeting: editions of an agenda, supplements, minutes published later."""

from __future__ import annotations

import datetime as dt
from collections.abc import Iterator
from itertools import groupby, pairwise
from typing import Any, Final

from agendaparse.archive.build.collect import Row
from agendaparse.archive.build.rows import to_arrow
from agendaparse.archive.build.writer import commit_tables
from agendaparse.archive.linking.appendices import attach_appendices
from agendaparse.archive.linking.copies import find_copies, told_by_several
from agendaparse.archive.linking.standalone import match_lone_papers
from agendaparse.archive.storage.folder import Store
from agendaparse.archive.storage.manifest import Catalogue, load, new_chunk
from agendaparse.archive.storage.migrations import read_parts

_COLUMNS = ("meeting_key", "pack", "source", "supplement", "published", "items")

_LATER: Final = {"minutes": "It holds minutes of this meeting.", "report": "It was written for this meeting."}
"""Papers that announce nothing, and how they belong to the agenda."""


def update_links(store: Store, run: str | None = None) -> int:
    """Bring the tables `links` and `copies` up to what the archive holds.

    New rows are added in a chunk of their own. Only when packs parsed anew have made an old row wrong are all of them
    written again.

    Args:
        store: The archive.
        run: Token of the run that commits, as `lock.locked` gave it.

    Returns:
        Number of links in the archive.
    """
    match_lone_papers(store, run)
    attach_appendices(store, run)
    catalogue = load(store)
    links = list(find_links(catalogue))
    for table, rows in (("links", links), ("copies", list(find_copies(catalogue)))):
        wanted = {row["id"]: row for row in rows}
        there = {row["id"]: row for part in read_parts(catalogue, table) for row in part.to_pylist()}
        wrong = any(wanted.get(key) != row for key, row in there.items())
        fresh = [row for key, row in wanted.items() if wrong or key not in there]
        if fresh or wrong:
            commit_tables(
                store,
                new_chunk(f"{table}-"),
                {table: [to_arrow(table, fresh)]},
                catalogue.holding(table) if wrong else [],
                run,
            )
    return len(links)


def find_links(catalogue: Catalogue) -> Iterator[Row]:
    """Find the documents that tell of one meeting.

    Args:
        catalogue: The archive.

    Yields:
        Rows of the table `links`, in a settled order.
    """
    told = told_by_several(catalogue, "meetings", _COLUMNS).sort_by("meeting_key").to_pylist()
    for key, group in groupby(told, key=lambda row: row["meeting_key"]):
        yield from _links(key, list(group))


def _links(key: str, told: list[dict[str, Any]]) -> Iterator[Row]:
    def when(row: dict[str, Any]) -> tuple[dt.date, str]:
        return row["published"] or dt.date.min, row["pack"]

    announced = sorted((row for row in told if row["source"] == "agenda"), key=when)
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
    for kind, evidence in _LATER.items():
        for pack, row in sorted({row["pack"]: row for row in told if row["source"] == kind}.items()):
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
