"""The editions that were withdrawn, by saving a later one over them or by publishing a redacted copy.

An earlier edition may have an item or a report that the later one took out. That is no copy, so the whole file counts.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Iterator
from typing import TYPE_CHECKING, Final

import pyarrow.compute as pc

from agendaparse.archive.filters import is_in
from agendaparse.archive.query.cited_names import stored_files
from agendaparse.archive.storage.manifest import Catalogue
from agendaparse.archive.storage.migrations import read_part
from agendaparse.archive.writing.locations import time_added
from agendaparse.archive.writing.writer import select_files
from agendaparse.grammar.meetings.redactions import is_reissue, redaction_level, words_in
from agendaparse.tabular.collect import Row
from agendaparse.utils.grouping import group_by

if TYPE_CHECKING:
    from agendaparse.archive.query.tables import TableReader

_COLUMNS: Final = ("source", "name", "pack", "meeting", "meeting_date", "redactions", "added", "recorded")


def withdrawn_packs(stored: Callable[[str], TableReader]) -> set[str]:
    """Return the packs that a redacted or a later edition took the place of. `stored` opens a table without filters."""
    saved_over = list(_saved_over(stored("files")))
    redacted = list(_with_redacted_edition(stored("files"), stored("copies")))
    if not saved_over and not redacted:
        return set()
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

    withdrawn = {old["pack"] for old, new in saved_over + redacted if is_replaced(old, new)}
    same_day = ((old, new) for old, new in saved_over if _may_have_same_date(old, new))
    unlinked = [(old["pack"], new["pack"]) for old, new in same_day if old["pack"] not in withdrawn]
    withdrawn |= redacted_packs(stored("files").catalogue, unlinked)
    # One that has the preferred copy of a record stays, or that record would be in no table.
    return withdrawn - {copy["to_pack"] for copy in copies if copy["pack"] not in withdrawn}


def redacted_packs(catalogue: Catalogue, pairs: list[tuple[str, str]]) -> set[str]:
    """Return the first pack of each pair whose second has the same text, but for what was taken out or reworded."""
    words: dict[str, Counter[str]] = {pack: Counter() for pair in pairs for pack in pair}
    chunks = select_files(catalogue, is_in("pack", words)) if pairs else {}
    for chunk in chunks.keys() & catalogue.chunks_with("paragraphs"):
        part = read_part(catalogue.store, "paragraphs", chunk, ("pack", "text"))
        for row in part.filter(is_in("pack", words)).to_pylist():
            words[row["pack"]].update(words_in(row["text"]))
    return {old for old, new in pairs if is_reissue(words[new], words[old])}


def _may_have_same_date(old: Row, new: Row) -> bool:
    """If its date was redacted, another date that a paper prints may be taken for it."""
    return new["meeting_date"] in (None, old["meeting_date"]) or (new["redactions"] or 0) > (old["redactions"] or 0)


def _with_redacted_edition(files: TableReader, copies: TableReader) -> Iterator[tuple[Row, Row]]:
    """Yield the row of each file that differs from a preferred edition which is more redacted, with the row of that."""
    differing = copies.filter(pc.list_value_length(pc.field("differs")) > 0).rows("pack", "to_pack")
    pairs = {(copy["pack"], copy["to_pack"]) for copy in differing}
    parsed = files.where(status="parsed").filter(is_in("pack", set().union(*pairs))).rows(*_COLUMNS) if pairs else []
    rows = {row["pack"]: row for row in parsed}
    levels = {pack: redaction_level(row["name"], row["redactions"]) for pack, row in rows.items()}
    return ((rows[old], rows[new]) for old, new in pairs if {old, new} <= rows.keys() and levels[new] > levels[old])


def _saved_over(files: TableReader) -> Iterator[tuple[Row, Row]]:
    """Yield each row of `files` with each that followed it at its location."""
    counts = stored_files(files.catalogue)["source"].drop_null().value_counts()
    sources = counts.field("values").filter(pc.greater(counts.field("counts"), 1)).to_pylist()
    if not sources:
        return
    rows = files.filter(is_in("source", sources)).rows(*_COLUMNS)
    for same in group_by((row for row in rows if row["pack"]), lambda row: row["source"]).values():
        yield from ((old, new) for old in same for new in same if time_added(new) > time_added(old))
