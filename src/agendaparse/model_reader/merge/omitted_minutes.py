"""Add to the model's minutes the headings and formal records that only the rules found, by their place in the text."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace
from typing import Any

from agendaparse import models
from agendaparse.model_reader.ground import Placed
from agendaparse.model_reader.ground.minutes import ItemDraft, ItemField, minute_at
from agendaparse.model_reader.merge.interests import has_same_declarer
from agendaparse.model_reader.merge.items import decisions_on_motions, file_records, same_items
from agendaparse.model_reader.merge.omissions import supported_items
from agendaparse.model_reader.merge.omitted_motions import with_omitted_motions
from agendaparse.model_reader.merge.placement import PlacedMinute
from agendaparse.model_reader.text import Position


def with_omitted_minutes(drafts: Sequence[ItemDraft], rules: Sequence[PlacedMinute]) -> list[ItemDraft]:
    """Return the model's minutes with the rules' well-supported headings, decisions, motions and interests."""
    headings = [minute.heading for minute in rules]
    merged = _with_headings(drafts, list(_omitted_headings(drafts, headings)))
    if not merged:
        return []
    formal = [(name, record) for minute in rules for name, record in minute.records if _is_formal(record)]
    unchanged = same_items([draft.heading for draft in merged], [heading.record for heading in headings])
    settled: list[Placed[Any]] = []
    decisions = decisions_on_motions(heading.record for heading in headings)
    for index, theirs in file_records("motions", rules, merged).items():
        if ours := merged[index].records.get("motions"):
            ours[:], accounted_for = with_omitted_motions(ours, theirs, decisions)
            settled += accounted_for
    answered = {name: _records_in_role(merged, name) for name in dict(formal)}
    for name, record in formal:
        index = minute_at(merged, record.start)
        if name not in merged[index].records and index in unchanged:  # it keeps all the rules' records of that kind
            continue
        if record not in settled:
            _restore(merged[index], name, record, answered[name], formal)
    return merged


def _with_headings(drafts: Sequence[ItemDraft], omitted: Sequence[ItemDraft]) -> list[ItemDraft]:
    """Insert the omitted headings. Each takes the records below it that the answer gives no heading of their own."""
    merged: list[ItemDraft] = []
    starts = [draft.start for draft in drafts if _has_heading(draft)]
    for draft in sorted([*drafts, *omitted], key=lambda draft: draft.start):
        if merged and not _has_heading(draft) and any(merged[-1].start == heading.start for heading in omitted):
            _move_records(_copy(draft), merged[-1], until=None)
        else:
            merged.append(_copy(draft))
            if len(merged) > 1 and draft in omitted:
                until = min((start for start in starts if start > draft.start), default=None)
                _move_records(merged[-2], merged[-1], until=until)
    return merged


def _has_heading(draft: ItemDraft) -> bool:
    return draft.heading is not None and bool(draft.heading.number or draft.heading.title)


def _move_records(source: ItemDraft, target: ItemDraft, *, until: Position | None) -> None:
    """Move the records that are printed between the target's heading and the next one that the answer has.

    An answer may file under item 6 a vote that is printed after 6a and 6b. If it omits 6a, the vote stays under 6.
    """
    for name, records in source.records.items():
        below = [placed for placed in records if placed.start >= target.start]
        if moved := [placed for placed in below if until is None or placed.start < until]:
            target.records.setdefault(name, []).extend(moved)
            records[:] = [placed for placed in records if placed not in moved]


def _copy(draft: ItemDraft) -> ItemDraft:
    return replace(draft, records={name: list(records) for name, records in draft.records.items()})


def _restore(
    draft: ItemDraft,
    name: ItemField,
    found: Placed[Any],
    answered: Sequence[Placed[Any]],
    formal: Sequence[tuple[ItemField, Placed[Any]]],
) -> None:
    """Add a record that the rules found to a minute, unless the model has it too."""
    own = draft.records.get(name, [])
    if any(_is_same(record, found) for record in answered):
        return
    if not any(_is_repeated(record, found, formal) for record in own if record in answered):
        draft.records[name] = sorted([*own, found], key=lambda record: record.start)


def _records_in_role(drafts: Sequence[ItemDraft], name: ItemField) -> list[Placed[Any]]:
    names: tuple[ItemField, ...] = (name, "narrative_decisions") if name == "resolutions" else (name,)
    return [placed for draft in drafts for role in names for placed in draft.records.get(role, ())]


def _omitted_headings(drafts: Sequence[ItemDraft], rules: Sequence[Placed[models.MinuteItem]]) -> Iterator[ItemDraft]:
    headings = {entry for draft in drafts for entry in range(draft.start.entry, draft.end.entry + 1)}
    used = [placed for draft in drafts for found in draft.records.values() for placed in found]
    confirmed = {at for at, heading in enumerate(rules) if {heading.start.entry, heading.end.entry} & headings}
    items = [heading.record for heading in rules]
    for at in sorted(supported_items(items, confirmed, len(drafts)) - confirmed):
        item, start, end = rules[at]
        if start < end and not any(map(rules[at].overlaps, used)):
            yield ItemDraft(item, start, end)


def _is_formal(found: Placed[Any]) -> bool:
    """Whether a record was found, and rests on a cue. An application needs a reference and an outcome."""
    if isinstance(found.record, models.Application) and not (found.record.reference and found.record.outcome):
        return False
    return found.start < found.end and getattr(found.record, "basis", "cue") == "cue"


def _is_same(ours: Placed[Any], rules: Placed[Any]) -> bool:
    """Whether two records of one kind are read from the same block or box, and are not of different people."""
    is_personal = isinstance(ours.record, models.Declaration) and ours.record.person is not None
    if is_personal and not has_same_declarer(ours.record, rules.record):
        return False
    shares_block = ours.start.entry <= rules.end.entry and rules.start.entry <= ours.end.entry
    return shares_block or any(
        citation.page == other.page
        and citation.bbox
        and other.bbox
        and citation.bbox[1] < other.bbox[3]
        and other.bbox[1] < citation.bbox[3]
        for citation in ours.record.where
        for other in rules.record.where
    )


def _is_repeated(ours: Placed[Any], rules: Placed[Any], formal: Sequence[tuple[ItemField, Placed[Any]]]) -> bool:
    """Whether the model's record may be this one, quoted from another place in its minute: it matches no other."""
    if isinstance(ours.record, models.Declaration) and not has_same_declarer(ours.record, rules.record):
        return False
    return not _matches(ours, formal)


def _matches(ours: Placed[Any], formal: Sequence[tuple[ItemField, Placed[Any]]]) -> list[Placed[Any]]:
    return [placed for _, placed in formal if type(placed.record) is type(ours.record) and _is_same(ours, placed)]
