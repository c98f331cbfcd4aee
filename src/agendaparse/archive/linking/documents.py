"""Links between documents of one meeting: editions of an agenda, supplements, minutes published later."""

from __future__ import annotations

import datetime as dt
from collections.abc import Iterator
from itertools import groupby, pairwise
from typing import Any, Final

from agendaparse.archive.build.collect import Row
from agendaparse.archive.linking.copies import rows_of_shared_meetings
from agendaparse.archive.storage.manifest import Catalogue

_COLUMNS = ("meeting_key", "pack", "source", "supplement", "published", "items")

_FOLLOW_UPS: Final = {"minutes": "It holds minutes of this meeting.", "report": "It was written for this meeting."}
"""Kinds of document without an agenda, and the evidence for linking them to one."""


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
