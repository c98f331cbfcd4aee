"""Match papers that were published alone, and do not name their meeting in full, to the meeting that lists them."""

from __future__ import annotations

import datetime as dt
from collections import defaultdict
from collections.abc import Collection, Iterator, Mapping

import pyarrow as pa
import pyarrow.compute as pc

from agendaparse.archive.build.collect import Row
from agendaparse.archive.build.writer import select_files, update_files
from agendaparse.archive.names import normalise_name
from agendaparse.archive.storage.folder import Store
from agendaparse.archive.storage.manifest import Catalogue, load_catalogue
from agendaparse.archive.storage.migrations import read_parts
from agendaparse.models import AgendaItem
from agendaparse.text.titles import find_item

Meeting = tuple[str, dt.date]
"""Committee and date."""


def match_standalone_papers(store: Store, run: str | None = None) -> None:
    """Write the rows of each such paper again if exactly one meeting matches it.

    Args:
        store: The archive.
        run: Token of the run that commits, from `lock.locked`.
    """
    catalogue = load_catalogue(store)
    matched = pc.field("meeting_from").isin(["front", "pack"]) | pc.field("appendix_to").is_valid()
    if papers := select_files(catalogue, pc.field("json").is_valid() & ~matched):
        matcher = _Matcher(catalogue, [row for rows in papers.values() for row in rows])
        update_files(store, papers, matcher.match, run)


def folder_of(file: Row) -> str:
    """The folder of a row of `files`. In a zip file ("zip://folder/a.pdf::old.zip") it includes the zip file."""
    path, _, container = (file["source"] or "").replace("\\", "/").partition("::")
    return f"{path.rpartition('/')[0]}::{container}"


class _Matcher:
    """What the rest of the archive says about some papers."""

    def __init__(self, catalogue: Catalogue, papers: Collection[Row]) -> None:
        self._titles = _report_titles(catalogue, {row["pack"] for row in papers})
        self._listed = _meetings_listing(catalogue, set(self._titles.values()))
        self._on_date = _meetings_on(catalogue, {row["meeting_date"] for row in papers})
        self._councils = _councils_by_folder(catalogue)
        self._agendas: dict[str, list[AgendaItem]] = defaultdict(list)
        meetings = {row["meeting"] for row in papers if row["meeting"]}
        for row in _rows(catalogue, "agenda_items", ("meeting_key", "number", "title"), "meeting_key", meetings):
            self._agendas[row["meeting_key"]].append(AgendaItem(number=row["number"], title=row["title"]))

    def match(self, paper: Row) -> Row:
        """The columns of `files` for the only meeting that matches a paper; empty if there is none."""
        folder_councils = self._councils[folder_of(paper)]
        council = paper["council"] or (next(iter(folder_councils)) if len(folder_councils) == 1 else None)
        items = self._listed.get((council or "", self._titles.get(paper["pack"], "")), {})
        by_folder = not items and paper["meeting_from"] == "folder"
        candidates = self._on_date[paper["council"], paper["meeting_date"]] if by_folder else items
        matching = [meeting for meeting in candidates if _agrees(paper, *meeting)]
        if len(matching) != 1:
            return self._item_of_own_meeting(paper)
        columns = dict(items.get(matching[0], {}))
        if paper["council"] is None:
            columns |= {"council": council, "council_from": "pack"}
        if matching[0] != (paper["committee"], paper["meeting_date"]):
            committee, date = matching[0]
            columns |= {"committee": committee, "meeting_date": date, "meeting_from": "folder" if by_folder else "pack"}
        return columns

    def _item_of_own_meeting(self, paper: Row) -> Row:
        """The item of a report that names its meeting, where the agenda words its title a little differently."""
        agenda = self._agendas[paper["meeting"]]
        item = find_item(dict.fromkeys(agenda), self._titles.get(paper["pack"]))
        return {"agenda_item": item.number, "item_title": item.title} if item else {}


def _councils_by_folder(catalogue: Catalogue) -> Mapping[str, set[str]]:
    """The councils of the agendas and minutes in each folder."""
    found: dict[str, set[str]] = defaultdict(set)
    for row in _rows(catalogue, "files", ("source", "council", "meeting_from"), "meeting_from", {"front"}):
        if row["council"]:
            found[folder_of(row)].add(row["council"])
    return found


def _report_titles(catalogue: Catalogue, packs: Collection[str]) -> dict[str, str]:
    """Map each pack that has exactly one report to that report's title."""
    found: dict[str, set[str]] = defaultdict(set)
    for row in _rows(catalogue, "reports", ("pack", "title"), "pack", packs):
        found[row["pack"]].add(row["title"].casefold() if row["title"] else "")
    return {pack: titles.pop() for pack, titles in found.items() if len(titles) == 1 and "" not in titles}


def _meetings_listing(catalogue: Catalogue, titles: Collection[str]) -> dict[tuple[str, str], dict[Meeting, Row]]:
    """Map a council and a title to the meetings whose agenda or minutes list it, each with its agenda item."""
    found: dict[tuple[str, str], dict[Meeting, Row]] = defaultdict(dict)
    columns = ("title", "council", "committee", "meeting_date", "meeting_key")
    for table, number in (("minutes", "agenda_item"), ("agenda_items", "number")):  # the agenda's number wins
        for row in _rows(catalogue, table, (*columns, number), "title", titles):
            if row["meeting_key"]:
                item = {"agenda_item": row[number], "item_title": row["title"]}
                found[row["council"], row["title"].casefold()][row["committee"], row["meeting_date"]] = item
    return found


def _meetings_on(catalogue: Catalogue, dates: Collection[dt.date | None]) -> Mapping[tuple[str, dt.date], set[Meeting]]:
    """Map a council and a date to the meetings that have an agenda or minutes."""
    found: dict[tuple[str, dt.date], set[Meeting]] = defaultdict(set)
    columns = ("source", "council", "committee", "meeting_date", "meeting_key")
    for row in _rows(catalogue, "meetings", columns, "meeting_date", {date for date in dates if date}):
        if row["meeting_key"] and row["source"] != "report":
            found[row["council"], row["meeting_date"]].add((row["committee"], row["meeting_date"]))
    return found


def _rows(
    catalogue: Catalogue, table: str, columns: tuple[str, ...], column: str, values: Collection[str | dt.date]
) -> Iterator[Row]:
    """The rows in which a column has one of some values. Texts are compared in lower case."""
    wanted = pa.array(values)
    for part in read_parts(catalogue, table, columns) if values else ():
        stored = pc.utf8_lower(part[column]) if pa.types.is_string(wanted.type) else part[column]
        yield from part.filter(pc.is_in(stored, value_set=wanted)).to_pylist()


def _agrees(paper: Row, committee: str, date: dt.date) -> bool:
    """Whether a paper's committee and date agree with a meeting's. Either may use a shorter name of the committee."""
    own, other = (set(normalise_name(name or "").split()) for name in (paper["committee"], committee))
    return (own <= other or other <= own) and paper["meeting_date"] in (None, date)
