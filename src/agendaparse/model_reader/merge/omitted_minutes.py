"""Add to the model's minutes the headings and formal records that only the rules found, by their place in the text."""

from __future__ import annotations

from bisect import bisect_right
from collections.abc import Iterator, Sequence
from dataclasses import replace
from typing import Any

from agendaparse import models
from agendaparse.grammar.names.person import same_person
from agendaparse.model_reader.ground.minutes import ItemDraft, ItemField, Placed
from agendaparse.model_reader.merge.decisions import find_text
from agendaparse.model_reader.merge.omissions import supported_items, with_omitted
from agendaparse.model_reader.merge.records import same_items
from agendaparse.model_reader.text import NumberedText, Position


def with_omitted_minutes(
    drafts: Sequence[ItemDraft], rules: Sequence[models.MinuteItem], text: NumberedText
) -> list[ItemDraft]:
    """Return the model's minutes with the rules' well-supported headings, decisions, motions and interests."""
    headings = list(placed_headings(rules, text))
    copies = [replace(one, records={name: list(found) for name, found in one.records.items()}) for one in drafts]
    merged = sorted([*copies, *_omitted_headings(drafts, headings)], key=lambda one: one.start)
    starts = [one.start for one in merged]
    formal = list(_formal_records(headings, text)) if merged else []
    whole = same_items([one.heading for one in merged], rules)
    for name, found in formal:
        index = max(0, bisect_right(starts, found.start) - 1)
        records = merged[index].records
        if name not in records and index in whole:  # the minute keeps all the rules' records of that kind
            continue
        own, given = records.get(name, []), _records_in_role(drafts, name)
        if same := [one for one in given if _is_same(one, found)]:
            if name == "motions" and len(same) == len(_matches(same[0], formal)) == 1:
                own[:] = [_completed_motion(one, found.record) if one in same else one for one in own]
        elif not any(_is_repeated(one, found, formal) for one in own if one in given):
            records[name] = sorted([*own, found], key=lambda one: one.start)
    return merged


def _records_in_role(drafts: Sequence[ItemDraft], name: ItemField) -> list[Placed[Any]]:
    names: tuple[ItemField, ...] = (name, "narrative_decisions") if name == "resolutions" else (name,)
    return [one for draft in drafts for role in names for one in draft.records.get(role, ())]


def placed_headings(rules: Sequence[models.MinuteItem], text: NumberedText) -> Iterator[Placed[models.MinuteItem]]:
    """Yield the rules' minutes with the places of their headings. One that is not found has no length."""
    start = Position(0, 0)
    for item in rules:
        heading = _place(item, (f"{item.number or ''} {item.title or ''}", item.title), text, start, None)
        yield heading or Placed(item, start, start)
        start = heading.end if heading else start


def _omitted_headings(drafts: Sequence[ItemDraft], rules: Sequence[Placed[models.MinuteItem]]) -> Iterator[ItemDraft]:
    headings = {entry for draft in drafts for entry in range(draft.start.entry, draft.end.entry + 1)}
    used = [one for draft in drafts for found in draft.records.values() for one in found]
    confirmed = {at for at, one in enumerate(rules) if {one.start.entry, one.end.entry} & headings}
    items = [one.record for one in rules]
    for at in sorted(supported_items(items, confirmed, len(drafts)) - confirmed):
        item, start, end = rules[at]
        if start < end and not any(map(rules[at].overlaps, used)):
            yield ItemDraft(item, start, end)


def _formal_records(
    headings: Sequence[Placed[models.MinuteItem]], text: NumberedText
) -> Iterator[tuple[ItemField, Placed[Any]]]:
    """The rules' records that rest on a cue, each with its place."""
    for at, (item, start, _) in enumerate(headings):
        end = next((one.start for one in headings[at + 1 :] if one.start < one.end), None)
        latest: dict[ItemField, Position] = {}
        for name, record, quotes in _quoted_records(item):
            if placed := _place(record, quotes, text, latest.get(name, start), end):
                latest[name] = placed.end
                yield name, placed


def _quoted_records(item: models.MinuteItem) -> Iterator[tuple[ItemField, Any, Sequence[str | None]]]:
    yield from (("resolutions", one, [one.text]) for one in item.resolutions if one.basis == "cue")
    yield from (("declarations", one, [one.who, one.person.name]) for one in item.declarations if one.person)
    yield from (("applications", one, [one.reference]) for one in item.applications if one.outcome)
    for one in item.motions:
        movers = [person.raw for person in (one.proposer, one.seconder) if person]
        if movers or one.vote:
            yield "motions", one, [one.text, *movers, one.outcome]


def _place(
    record: Any, quotes: Sequence[str | None], text: NumberedText, start: Position, end: Position | None
) -> Placed[Any] | None:
    """Find the first of some quotes of a record between two positions, and not above the box that it cites."""
    start = max(start, _top_of(record.where, text))
    found = (find_text(quote, text, start, end) for quote in quotes)
    return next((Placed(record, first, last) for first, last in found if first < last), None)


def _top_of(where: Sequence[models.Where], text: NumberedText) -> Position:
    """The start of the first entry that reaches into a citation; that of the text if it has no box."""
    if where and (cited := where[0].bbox):
        for entry in text.entries:
            for page, box in entry.block.where if entry.block else ():
                if page == where[0].page and box and box.bottom > cited[1] and box.top < cited[3]:
                    return Position(entry.number, 0)
    return Position(0, 0)


def _is_same(ours: Placed[Any], rules: Placed[Any]) -> bool:
    """Whether two records of one kind are read from the same block or box, and are not of different people."""
    if isinstance(rules.record, models.Declaration) and not _is_same_person(ours.record.person, rules.record.person):
        return False
    shares_block = ours.start.entry <= rules.end.entry and rules.start.entry <= ours.end.entry
    return shares_block or any(
        one.page == other.page
        and one.bbox
        and other.bbox
        and one.bbox[1] < other.bbox[3]
        and other.bbox[1] < one.bbox[3]
        for one in ours.record.where
        for other in rules.record.where
    )


def _is_repeated(ours: Placed[Any], rules: Placed[Any], formal: Sequence[tuple[ItemField, Placed[Any]]]) -> bool:
    """Whether the model's record may be this one, quoted from another place in its minute: it matches no other."""
    if isinstance(ours.record, models.Declaration):
        return _is_same_person(ours.record.person, rules.record.person)
    return not _matches(ours, formal)


def _matches(ours: Placed[Any], formal: Sequence[tuple[ItemField, Placed[Any]]]) -> list[Placed[Any]]:
    return [one for _, one in formal if type(one.record) is type(ours.record) and _is_same(ours, one)]


def _is_same_person(one: models.Person | None, other: models.Person | None) -> bool:
    return one is not None and other is not None and same_person(one.name, other.name) is not None


def _completed_motion(ours: Placed[models.Motion], rules: models.Motion) -> Placed[models.Motion]:
    """Give a motion the voters that the answer omits, and its movers in the roles that the printed cues give them."""
    motion = ours.record
    if _is_same_person(motion.proposer, rules.seconder) and not _is_same_person(motion.proposer, rules.proposer):
        ours = ours.changed(proposer=rules.proposer, seconder=rules.seconder)
    if motion.vote is None or rules.vote is None:
        return ours
    sides = {}
    for name in ("ayes", "noes", "abstentions"):
        side = getattr(motion.vote, name)
        people = with_omitted(side.people, getattr(rules.vote, name).people, lambda one: one.name)
        sides[name] = side if side.count == len(side.people) else side.model_copy(update={"people": people})
    return ours.changed(vote=motion.vote.model_copy(update=sides))
