"""The editions that were withdrawn, by saving a later one over them.

An earlier edition may have an item or a report that the later one took out. That is no copy, so the whole file counts.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import TYPE_CHECKING

from agendaparse.archive.filters import is_in
from agendaparse.archive.writing.locations import time_added
from agendaparse.utils.grouping import group_by

if TYPE_CHECKING:
    from agendaparse.archive.query.tables import TableReader


def withdrawn_packs(stored: Mapping[str, TableReader]) -> set[str]:
    """Return the packs to which another edition is preferred, and that were saved over by a file of their meeting.

    Args:
        stored: The tables `copies`, `links` and `files`, without any filter.
    """
    copies = stored["copies"].rows("id", "pack", "to_pack", "meeting_key", "whole_file")
    whole = {copy["pack"] for copy in copies if copy["whole_file"]}
    minutes = {(copy["pack"], copy["meeting_key"]) for copy in copies if copy["id"].split("/")[1:-1] == ["minutes"]}
    agendas = {link["to_pack"] for link in stored["links"].where(kind="republished").rows("to_pack")}
    withdrawn = {
        pack
        for pack, meeting, later_meetings in _saved_over(stored["files"], {*whole, *agendas, *dict(minutes)})
        if pack in whole or (meeting in later_meetings and (pack in agendas or (pack, meeting) in minutes))
    }
    # One that has the preferred copy of a record stays, or that record would be in no table.
    return withdrawn - {copy["to_pack"] for copy in copies if copy["pack"] not in withdrawn}


def _saved_over(files: TableReader, packs: set[str]) -> Iterator[tuple[str, str | None, set[str | None]]]:
    """Yield those of some packs that were saved over, each with its meeting and those of the files that followed it."""
    if not packs:
        return
    sources = {row["source"] for row in files.filter(is_in("pack", packs)).rows("source") if row["source"]}
    rows = files.filter(is_in("source", sources)).rows("source", "pack", "meeting", "added", "recorded")
    for same in group_by((row for row in rows if row["pack"]), lambda row: row["source"]).values():
        for row in same:
            if later := {other["meeting"] for other in same if time_added(other) > time_added(row)}:
                yield row["pack"], row["meeting"], later
