"""Papers that were published alone and do not name their meeting in full: the meeting that lists them tells it."""

from __future__ import annotations

import datetime as dt
from collections import defaultdict
from collections.abc import Collection, Iterator, Mapping

import pyarrow as pa
import pyarrow.compute as pc

from agendaparse.archive.collect import Row
from agendaparse.archive.layout import Store
from agendaparse.archive.manifest import Catalogue, load, new_chunk
from agendaparse.archive.migrations import read_part, read_parts
from agendaparse.archive.names import levelled
from agendaparse.archive.writer import write_chunk

Meeting = tuple[str, dt.date]
"""Committee and day."""


def settle(store: Store, run: str | None = None) -> None:
    """Find the meeting of such papers, and write their rows anew where just one lists them.

    Args:
        store: The archive.
        run: Token of the run that commits, as `lock.locked` gave it.
    """
    catalogue = load(store)
    papers = {chunk: rows for chunk in catalogue.holding("files") if (rows := _unsettled(catalogue, chunk))}
    titles = _titles(catalogue, {row["pack"] for rows in papers.values() for row in rows})
    listed = _listed(catalogue, set(titles.values())) if papers else {}
    days = _days(catalogue, {row["meeting_date"] for rows in papers.values() for row in rows})
    for chunk, rows in papers.items():
        changed = []
        for row in rows:
            items = listed.get((row["council"], titles.get(row["pack"], "")), {})
            by_folder = not items and row["meeting_from"] == "folder"
            candidates = days[row["council"], row["meeting_date"]] if by_folder else items
            fitting = [meeting for meeting in candidates if _fits(row, *meeting)]
            if len(fitting) != 1:
                continue
            new = row | items.get(fitting[0], {})
            if fitting[0] != (row["committee"], row["meeting_date"]):
                committee, date = fitting[0]
                new |= {"committee": committee, "meeting_date": date, "meeting_from": "folder" if by_folder else "pack"}
            if new != row:
                changed.append(new)
        if changed:
            write_chunk(store, new_chunk(), changed, [chunk], run)


def _unsettled(catalogue: Catalogue, chunk: str) -> list[Row]:
    """Files of papers without agenda and minutes whose council is known."""
    files = read_part(catalogue.store, "files", chunk)
    told = pc.is_in(files["meeting_from"], value_set=pa.array(["front", "pack"]))
    rows: list[Row] = files.filter(pc.and_(pc.invert(told), pc.is_valid(files["council"]))).to_pylist()
    return [row for row in rows if row["appendix_to"] is None]


def _titles(catalogue: Catalogue, packs: Collection[str]) -> dict[str, str]:
    """Pack → title of its report, for those that have one."""
    found: dict[str, set[str]] = defaultdict(set)
    for row in _rows(catalogue, "reports", ("pack", "title"), "pack", packs):
        found[row["pack"]].add(row["title"].casefold() if row["title"] else "")
    return {pack: titles.pop() for pack, titles in found.items() if len(titles) == 1 and "" not in titles}


def _listed(catalogue: Catalogue, titles: Collection[str]) -> dict[tuple[str, str], dict[Meeting, Row]]:
    """Map a council and a title to the meetings whose agenda or minutes list it, each with its agenda item."""
    found: dict[tuple[str, str], dict[Meeting, Row]] = defaultdict(dict)
    columns = ("title", "council", "committee", "meeting_date", "meeting_key")
    for table, number in (("minutes", "agenda_item"), ("agenda_items", "number")):  # the agenda's number wins
        for row in _rows(catalogue, table, (*columns, number), "title", titles):
            if row["meeting_key"]:
                item = {"agenda_item": row[number], "item_title": row["title"]}
                found[row["council"], row["title"].casefold()][row["committee"], row["meeting_date"]] = item
    return found


def _days(catalogue: Catalogue, dates: Collection[dt.date | None]) -> Mapping[tuple[str, dt.date], set[Meeting]]:
    """Council and day → the meetings of that day."""
    found: dict[tuple[str, dt.date], set[Meeting]] = defaultdict(set)
    columns = ("source", "council", "committee", "meeting_date", "meeting_key")
    for row in _rows(catalogue, "meetings", columns, "meeting_date", {date for date in dates if date}):
        if row["meeting_key"] and row["source"] != "report":
            found[row["council"], row["meeting_date"]].add((row["committee"], row["meeting_date"]))
    return found


def _rows(
    catalogue: Catalogue, table: str, columns: tuple[str, ...], column: str, values: Collection[str | dt.date]
) -> Iterator[Row]:
    """The rows that have one of some values, in whatever case."""
    wanted = pa.array(values)
    for part in read_parts(catalogue, table, columns) if values else ():
        held = pc.utf8_lower(part[column]) if pa.types.is_string(wanted.type) else part[column]
        yield from part.filter(pc.is_in(held, value_set=wanted)).to_pylist()


def _fits(paper: Row, committee: str, date: dt.date) -> bool:
    """Whether nothing that a paper says speaks against a meeting: committees are named at length and in short."""
    mine, its = (set(levelled(name or "").split()) for name in (paper["committee"], committee))
    return (mine <= its or its <= mine) and paper["meeting_date"] in (None, date)
