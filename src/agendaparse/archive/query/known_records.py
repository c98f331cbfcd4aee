"""Find what a run added although the archive already had it, so that `since_run` reports only what is new."""

import re
from collections import defaultdict
from collections.abc import Collection, Container

from agendaparse.archive.filters import is_in
from agendaparse.archive.query.rows import Readers, grouped
from agendaparse.tabular.definitions.schema import RECORD_ID


def known_records(tables: Readers, fresh: Container[str]) -> set[str]:
    """Return the ids of the records in newly added packs that repeat an earlier record without a change."""
    copies = [row for row in tables["copies"].rows() if not row["differs"]]
    known: set[str] = set()
    uncertain: list[tuple[str, set[str]]] = []  # a new record, and the earlier ones that it may repeat
    packs: dict[str, str] = {}
    for current, rows in grouped(copies, "same_as").items():
        editions = {current: rows[0]["to_pack"]} | {row["id"]: row["pack"] for row in rows}
        earlier = {record for record, pack in editions.items() if pack not in fresh}
        if not earlier or len(earlier) == len(editions):
            continue
        # For other records, `differs` has only a change in substance, and not a new paragraph.
        exact = {current, *(row["id"] for row in rows if row["whole_file"] or "/minutes/" in row["id"])}
        if exact & earlier:
            known |= exact - earlier
        for record in editions.keys() - earlier - known:
            uncertain.append((record, earlier))
            packs |= editions
    texts = _texts(tables, set(packs.values())) if uncertain else {}
    for record, earlier in uncertain:
        if any(texts[record] <= texts[other] for other in earlier):
            known.add(record)
    return known


def _texts(tables: Readers, packs: Collection[str]) -> dict[str, set[str]]:
    """The paragraphs of each top-level record of some packs."""
    texts: dict[str, set[str]] = defaultdict(set)
    for row in tables["all_paragraphs"].filter(is_in("pack", packs)).rows("id", "text"):
        texts[re.sub(RECORD_ID, r"\1", row["id"])].add(row["text"])
    return texts
