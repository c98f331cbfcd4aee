"""Link what has changed in an archive since it was last linked: meetings, items, matters, people and copies."""

from __future__ import annotations

import gc
from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from contextlib import contextmanager
from dataclasses import replace
from functools import partial

import pyarrow as pa
import pyarrow.compute as pc

from agendaparse.archive.filters import is_in
from agendaparse.archive.linking.copies import Comparison
from agendaparse.archive.linking.files import CONFLICT, Meeting, StoredFile, read_files, rows_in
from agendaparse.archive.linking.ids import Ids
from agendaparse.archive.linking.items import LinkedItems, load_result
from agendaparse.archive.linking.matters import affected_by, find_matters
from agendaparse.archive.linking.moves import Moves
from agendaparse.archive.linking.persons import LinkedPersons, link_persons
from agendaparse.archive.linking.placement import Member, digest, place_files
from agendaparse.archive.linking.schedule import Schedule
from agendaparse.archive.linking.spellings import CommitteeSpellings
from agendaparse.archive.linking.state import LinkState
from agendaparse.archive.names import canonical_name
from agendaparse.archive.people import Aliases, namesakes_key
from agendaparse.archive.storage.folder import Store
from agendaparse.archive.storage.lock import check_token
from agendaparse.archive.storage.manifest import Catalogue, load_catalogue, new_chunk
from agendaparse.archive.storage.migrations import read_parts
from agendaparse.archive.writing.collect import Row
from agendaparse.archive.writing.rows import to_arrow
from agendaparse.archive.writing.writer import commit_tables, rewrite_chunks, select_files, write_chunk
from agendaparse.utils.grouping import group_by, group_pairs

ALLOCATIONS_PER_COLLECTION = 100_000

Groups = Mapping[Meeting, list[Member]]


@contextmanager
def _fewer_collections() -> Iterator[None]:
    """Run the garbage collector less often. Loading results makes many objects, and almost no cycles."""
    before = gc.get_threshold()
    gc.set_threshold(max(before[0], ALLOCATIONS_PER_COLLECTION))
    try:
        yield
    finally:
        gc.set_threshold(*before)


@_fewer_collections()
def update_links(
    store: Store, run: str | None = None, *, aliases: Aliases | None = None, council: str | None = None
) -> int:
    """Link the meetings whose files have changed, and rewrite the chunks in which a link changes.

    Args:
        store: The archive.
        run: The run's token, from `lock.locked`.
        aliases: What the run's profile says about people. It replaces what earlier ones said for the same council.
        council: The council that the user named for this run.

    Returns:
        The number of links between documents in the archive.
    """
    catalogue, state = load_catalogue(store), LinkState.load(store)
    chunks = set(catalogue.chunks_with("files"))
    aliases = {council: names for council, names in {**state.aliases, **(aliases or {})}.items() if names}
    councils = sorted(filter(None, {*state.councils, canonical_name(council)}))
    if chunks == set(state.chunks) and aliases == state.aliases and councils == list(state.councils):
        return catalogue.rows("links")
    # If stored rows were replaced, it is not known which meetings and names they had.
    only_added = bool(state.chunks) and chunks.issuperset(state.chunks) and aliases == state.aliases

    files = read_files(catalogue, councils)
    groups, schedule = place_files(files, catalogue)
    spellings = CommitteeSpellings(files)
    groups = {spellings.rename(meeting): members for meeting, members in groups.items()}
    digests = {
        meeting.id: digest(meeting, members, schedule.not_held.get(meeting.id)) for meeting, members in groups.items()
    }
    new_chunks = chunks.difference(state.chunks)
    changed = {
        meeting: members
        for meeting, members in groups.items()
        if state.meetings.get(meeting.id) != digests[meeting.id] or any(one.file.chunk in new_chunks for one in members)
    }
    items = LinkedItems()
    for meeting, members in changed.items():
        items.add_meeting(store, meeting, members, schedule.not_held.get(meeting.id))
    _rebuild_files(store, changed, items.moves.rebuilt, run)
    if any(items.moves.rebuilt.get(file.row["id"], file.row)["notice"] != file.row["notice"] for file in files):
        return update_links(store, run, aliases=aliases, council=council)  # an earlier release stored no notices

    catalogue = load_catalogue(store)
    unchanged = digests.keys() - {meeting.id for meeting in changed}
    stored_items = list(rows_in(catalogue, "items"))
    item_rows = _with_matters(items.items, [row for row in stored_items if _meeting_of(row) in unchanged], stored_items)
    packs = {member.file.row["pack"] for members in changed.values() for member in members}
    added = packs if only_added and not _moves_linked_files(changed, items.moves, new_chunks) else None

    def renamed(table: pa.Table) -> pa.Table:
        return spellings.relabel(schedule.relabel(table))

    persons = _update_persons(catalogue, lambda table: renamed(items.moves.relabel(table)), added, aliases, run)

    ids = Ids(items, {row["id"]: row["matter_id"] for row in item_rows}, persons.ids)
    rejoined = {_meeting_of(row) for row in stored_items if ids.matters.get(row["id"]) != row["matter_id"]}
    relinked = (members for meeting, members in groups.items() if meeting in changed or meeting.id in rejoined)
    current = chunks - persons.chunks - {member.file.chunk for members in relinked for member in members}
    outdated = set(catalogue.chunks_with("files")) - current

    def relabelled(tables: Mapping[str, pa.Table]) -> dict[str, pa.Table]:
        return {name: renamed(table) for name, table in ids.fill(items.moves.apply(tables)).items()}

    rewrite_chunks(catalogue, outdated, relabelled, run)
    _update_documents(load_catalogue(store), files, schedule, packs, run)
    _update_table(catalogue, "items", stored_items, item_rows, run)
    check_token(store, run)
    catalogue = load_catalogue(store)
    LinkState(chunks=catalogue.chunks_with("files"), meetings=digests, aliases=aliases, councils=councils).save(store)
    return catalogue.rows("links")


def _moves_linked_files(groups: Groups, moved: Moves, new_chunks: Collection[str]) -> bool:
    """Whether a file that an earlier run linked leaves its council or meeting, whose links then change too."""
    files = (member.file for members in groups.values() for member in members)
    return any(file.row["id"] in moved and file.chunk not in new_chunks for file in files)


def _rebuild_files(store: Store, groups: Groups, moved: Mapping[str, Row], run: str | None) -> None:
    """Build the rows of some moved files again, from their JSON."""
    published = (member.file for members in groups.values() for member in members if member.published)
    by_chunk = group_pairs((file.chunk, moved_row) for file in published if (moved_row := moved.get(file.row["id"])))
    for chunk, rows in sorted(by_chunk.items()):
        write_chunk(store, new_chunk(), rows, [chunk], run)


def _with_matters(new: list[Row], kept: list[Row], stored: list[Row]) -> list[Row]:
    """All rows of `items`, with the matters found again around those that are new, changed or gone."""
    kept_ids = {row["id"] for row in kept}
    rows = group_by((*new, *kept), _council_of)
    changed = group_by((row for row in (*new, *stored) if row["id"] not in kept_ids), _council_of)
    result = {row["id"]: row for row in kept}
    for council, some in changed.items():
        affected = affected_by(some, rows[council])
        found = find_matters(affected)
        for row in affected:
            matter, evidence = found.get(row["id"], (None, None))
            result[row["id"]] = row | {"matter_id": matter, "matter_evidence": evidence}
    return list(result.values())


def _council_of(item: Row) -> str:
    return str(item["council"] or _meeting_of(item)).casefold()


def _meeting_of(item: Row) -> str:
    return str(item["id"].rpartition("|")[0])


def _update_persons(
    catalogue: Catalogue,
    relabel: Callable[[pa.Table], pa.Table],
    packs: set[str] | None,
    aliases: Aliases,
    run: str | None,
) -> LinkedPersons:
    """Update `persons` for the surnames in some packs, or for all."""
    people = map(relabel, read_parts(catalogue, "people"))
    persons = link_persons(dict(zip(catalogue.chunks_with("people"), people, strict=True)), packs, aliases)
    stored = list(rows_in(catalogue, "persons"))
    kept = [row for row in stored if packs is not None and namesakes_key(row, aliases) not in persons.resolved]
    _update_table(catalogue, "persons", stored, [*kept, *persons.rows], run)
    return persons


def _update_documents(
    catalogue: Catalogue, files: Sequence[StoredFile], schedule: Schedule, packs: set[str], run: str | None
) -> None:
    """Update `links`, `copies` and the warnings about editions, for the meetings that some packs have or had."""
    parts = read_parts(catalogue, "meetings", ("pack", "meeting_key"))
    documents = dict(zip(catalogue.chunks_with("meetings"), parts, strict=True))
    stored = {table: list(rows_in(catalogue, table)) for table in ("links", "copies")}
    in_packs, successors = is_in("pack", packs), {old: new.id for old, new in schedule.successors.items()}
    keys = {key for part in documents.values() for key in part.filter(in_packs)["meeting_key"].to_pylist()}
    keys.update(row["meeting_key"] for rows in stored.values() for row in rows if {row["pack"], row["to_pack"]} & packs)
    keys.update([successors[key] for key in keys if key in successors])
    keys.update([old for old, new in successors.items() if new in keys])
    in_meetings = is_in("meeting_key", keys)
    holding = {chunk: catalogue.chunks[chunk] for chunk, part in documents.items() if len(part.filter(in_meetings))}
    parsed = {file.row["pack"]: file for file in files if not file.is_duplicate}
    found = Comparison(parsed, partial(load_result, catalogue.store), successors)
    found.add_meetings(replace(catalogue, chunks=holding), keys)
    for table, rows in (("links", found.links), ("copies", found.copies)):
        kept = [row for row in stored[table] if row["meeting_key"] not in keys]
        _update_table(catalogue, table, stored[table], [*kept, *rows], run)
    warned = {row["pack"] for row in found.warnings}
    warned.update(pack for pack in packs & parsed.keys() if CONFLICT in (parsed[pack].row["review_reasons"] or ()))
    if warned:
        chunks = select_files(catalogue, is_in("pack", warned) & pc.field("json").is_valid())
        rewrite_chunks(catalogue, chunks, partial(found.with_warnings, keys=keys), run)


def _update_table(catalogue: Catalogue, table: str, stored: list[Row], rows: list[Row], run: str | None) -> None:
    """Commit the rows that are new. If a stored row is out of date, replace the whole table."""
    wanted = {row["id"]: row for row in sorted(rows, key=lambda row: row["id"])}
    known = {row["id"] for row in stored}
    stale = any(wanted.get(row["id"]) != row for row in stored)
    to_write = [row for key, row in wanted.items() if stale or key not in known]
    if to_write or stale:
        replaces = catalogue.chunks_with(table) if stale else []
        commit_tables(catalogue.store, new_chunk(f"{table}-"), {table: [to_arrow(table, to_write)]}, replaces, run)
