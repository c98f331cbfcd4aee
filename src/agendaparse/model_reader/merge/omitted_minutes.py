"""Add to the model's minutes the headings and formal records that only the rules found, by their place in the text."""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from typing import Any, NamedTuple

from agendaparse import models
from agendaparse.model_reader.ground.minutes import ItemDraft, ItemField, minute_at
from agendaparse.model_reader.ground.placed import Placed
from agendaparse.model_reader.merge.items import file_records, moved_records, same_items
from agendaparse.model_reader.merge.motions import decisions_on_motions
from agendaparse.model_reader.merge.omissions import supported_items
from agendaparse.model_reader.merge.omitted_motions import with_omitted_motions
from agendaparse.model_reader.merge.omitted_records import omitted_records
from agendaparse.model_reader.merge.placement import PlacedMinute
from agendaparse.model_reader.text import Position

_LISTED_FIELDS: tuple[ItemField, ...] = ("declarations", "motions", "actions", "applications")


class Restored(NamedTuple):
    """The model's minutes with what they omitted.

    Attributes:
        drafts: The minutes.
        disputed: The records that were kept against the answer, each with the index of its minute. The answer says
            that there is none or, of an action, it lists only others.
    """

    drafts: list[ItemDraft]
    disputed: list[tuple[int, models.Record]]


def with_omitted_minutes(drafts: Sequence[ItemDraft], rules: Sequence[PlacedMinute]) -> Restored:
    """Return the model's minutes with the rules' headings and records that the page supports."""
    headings = [minute.heading for minute in rules]
    merged = _with_headings(drafts, list(_omitted_headings(drafts, headings)))
    if not merged:
        return Restored([], [])
    unchanged = same_items([draft.heading for draft in merged], [heading.record for heading in headings])
    settled: list[Placed[Any]] = []
    decisions = decisions_on_motions(heading.record for heading in headings)
    for index, theirs in file_records("motions", rules, merged).items():
        if ours := merged[index].records.get("motions"):
            ours[:], accounted_for = with_omitted_motions(ours, theirs, decisions)
            settled += accounted_for
    for name in _LISTED_FIELDS:
        _leave_out_moved(name, merged, rules, unchanged)
    lists_actions = any(draft.records.get("actions") for draft in drafts)
    disputed = []
    for name, placed in omitted_records(merged, rules):
        index = minute_at(merged, placed.start)
        if placed in settled:
            continue
        records = merged[index].records
        keeps_all = name not in records and index in unchanged  # of the rules' records of that kind
        if not keeps_all:
            records[name] = sorted([*records.get(name, ()), placed], key=lambda record: record.start)
        is_unlisted_action = name == "actions" and lists_actions and not merged[index].is_misquoted
        if name in merged[index].denied or is_unlisted_action:
            disputed.append((index, placed.record))
    return Restored(merged, disputed)


def with_exempt_minutes(drafts: Sequence[ItemDraft], rules: Sequence[PlacedMinute]) -> list[ItemDraft]:
    """Add the exempt minutes, which the model was not shown. An answer without minutes stays empty."""
    answered = {entry for draft in drafts for entry in range(draft.start.entry, draft.end.entry + 1)}
    exempt = (heading for heading, _ in rules if heading.record.has_exempt_text and heading.start < heading.end)
    unseen = [
        ItemDraft(*heading) for heading in exempt if answered.isdisjoint({heading.start.entry, heading.end.entry})
    ]
    return _with_headings(drafts, unseen) if drafts and unseen else list(drafts)


def _leave_out_moved(
    name: ItemField, drafts: Sequence[ItemDraft], rules: Sequence[PlacedMinute], unchanged: Mapping[int, int]
) -> None:
    """Give a minute on which the answer is silent the rules' records, except those that it lists under another."""
    moved = [placed for found in moved_records(name, rules, drafts).values() for placed in found]
    for index, partner in unchanged.items():
        theirs = [placed for placed in rules[partner].placed(name) if getattr(placed.record, "basis", "cue") == "cue"]
        if name not in drafts[index].records and any(placed in moved for placed in theirs):
            drafts[index].records[name] = [placed for placed in theirs if placed not in moved]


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


def _omitted_headings(drafts: Sequence[ItemDraft], rules: Sequence[Placed[models.MinuteItem]]) -> Iterator[ItemDraft]:
    headings = {entry for draft in drafts for entry in range(draft.start.entry, draft.end.entry + 1)}
    used = [placed for draft in drafts for found in draft.records.values() for placed in found]
    confirmed = {at for at, heading in enumerate(rules) if {heading.start.entry, heading.end.entry} & headings}
    items = [heading.record for heading in rules]
    for at in sorted(supported_items(items, confirmed, len(drafts)) - confirmed):
        item, start, end = rules[at]
        if start < end and not any(map(rules[at].overlaps, used)):
            yield ItemDraft(item, start, end)
