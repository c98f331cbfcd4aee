"""The editions that were withdrawn, by saving a later one over them or by publishing a redacted copy.

An earlier edition may have an item or a report that the later one took out. That is no copy, so the whole file counts.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Iterator
from typing import TYPE_CHECKING

import pyarrow.compute as pc

from agendaparse.archive.filters import is_in
from agendaparse.archive.query.cited_names import stored_files
from agendaparse.archive.storage.manifest import Catalogue
from agendaparse.archive.storage.migrations import read_part
from agendaparse.archive.writing.locations import time_added
from agendaparse.archive.writing.writer import select_files
from agendaparse.grammar.meetings.redactions import is_cut_from, words_in
from agendaparse.tabular.collect import Row
from agendaparse.utils.grouping import group_by

if TYPE_CHECKING:
    from agendaparse.archive.query.tables import TableReader


def withdrawn_packs(stored: Callable[[str], TableReader]) -> set[str]:
    """Return the packs that a redacted or a later edition took the place of. `stored` opens a table without filters."""
    saved_over = list(_saved_over(stored("files")))
    whole_files = stored("copies").where(whole_file=True).rows("pack", "differs")
    withdrawn = {copy["pack"] for copy in whole_files if copy["differs"] == ["redacted"]}
    if not saved_over:
        return withdrawn
    copies = stored("copies").rows("id", "pack", "to_pack", "meeting_key", "whole_file")
    copies_in = group_by(copies, lambda copy: copy["pack"])
    republished = {link["to_pack"] for link in stored("links").where(kind="republished").rows("to_pack")}
    agendas = set(stored("agenda_items").to_arrow("pack")["pack"].unique().to_pylist())

    def is_replaced(old: Row, new: Row) -> bool:
        own = copies_in.get(old["pack"], ())
        if any(copy["whole_file"] for copy in own):
            return True
        minuted = [copy["meeting_key"] for copy in own if copy["id"].split("/")[1:-1] == ["minutes"]]
        # A supplement may revise one report of a pack, and leave the rest.
        is_revised = old["pack"] not in agendas and any(copy["to_pack"] == new["pack"] for copy in own)
        is_edition = is_revised or old["pack"] in republished or old["meeting"] in minuted
        return is_edition and old["meeting"] == new["meeting"]

    withdrawn |= {old["pack"] for old, new in saved_over if is_replaced(old, new)}
    same_day = ((old, new) for old, new in saved_over if new["meeting_date"] in (None, old["meeting_date"]))
    unlinked = [(old["pack"], new["pack"]) for old, new in same_day if old["pack"] not in withdrawn]
    withdrawn |= redacted_packs(stored("files").catalogue, unlinked)
    # One that has the preferred copy of a record stays, or that record would be in no table.
    return withdrawn - {copy["to_pack"] for copy in copies if copy["pack"] not in withdrawn}


def redacted_packs(catalogue: Catalogue, pairs: list[tuple[str, str]]) -> set[str]:
    """Return the first pack of each pair whose second has fewer words, and no other but the marks of a redaction."""
    words: dict[str, Counter[str]] = {pack: Counter() for pair in pairs for pack in pair}
    chunks = select_files(catalogue, is_in("pack", words)) if pairs else {}
    for chunk in chunks.keys() & catalogue.chunks_with("paragraphs"):
        part = read_part(catalogue.store, "paragraphs", chunk, ("pack", "text"))
        for row in part.filter(is_in("pack", words)).to_pylist():
            words[row["pack"]].update(words_in(row["text"]))
    return {old for old, new in pairs if is_cut_from(words[new], words[old])}


def _saved_over(files: TableReader) -> Iterator[tuple[Row, Row]]:
    """Yield each row of `files` with each that followed it at its location."""
    counts = stored_files(files.catalogue)["source"].drop_null().value_counts()
    sources = counts.field("values").filter(pc.greater(counts.field("counts"), 1)).to_pylist()
    if not sources:
        return
    rows = files.filter(is_in("source", sources)).rows("source", "pack", "meeting", "meeting_date", "added", "recorded")
    for same in group_by((row for row in rows if row["pack"]), lambda row: row["source"]).values():
        yield from ((old, new) for old in same for new in same if time_added(new) > time_added(old))
