"""Settle the values that their quoted words contradict. What both readers agree on stands.

The words may be about something else. An amendment is lost in "the Motion was carried by 8 votes to 6".
"""

from collections.abc import Iterator, Sequence
from dataclasses import replace
from typing import Any

from agendaparse import models
from agendaparse.grammar.debates.pairing import repeats
from agendaparse.model_reader.ground.minutes import ItemDraft
from agendaparse.model_reader.ground.paper import Reading
from agendaparse.model_reader.ground.values import Conflict
from agendaparse.model_reader.merge.interests import has_same_declarer
from agendaparse.model_reader.merge.motions import citing, decisions_on_motions, same_motions
from agendaparse.model_reader.merge.reassigned import is_same_person
from agendaparse.model_reader.merge.records import same_applications
from agendaparse.models.overlap import may_overlap


def with_conflicts_settled(reading: Reading, rules: models.AgendaPack) -> Reading:
    """Return a reading without the conflicts that the rules settle, and without the remarks that they do not confirm.

    A contradicted field is never a stated one, so the merge gives it the rules' value without any change here.
    """
    conflicts = [conflict for conflict in reading.conflicts if not _is_confirmed(conflict, reading, rules)]
    remarks = {conflict.record for conflict in conflicts if conflict.drops_record}
    items = reading.items
    if items is not None and remarks:
        items = replace(items, records=[_without(draft, remarks) for draft in items.records])
    return replace(reading, items=items, conflicts=conflicts)


def _without(draft: ItemDraft, remarks: set[models.Record | None]) -> ItemDraft:
    records = {
        name: [placed for placed in found if placed.record not in remarks] for name, found in draft.records.items()
    }
    return replace(draft, records=records)


def _is_confirmed(conflict: Conflict, reading: Reading, rules: models.AgendaPack) -> bool:
    record = conflict.record
    if isinstance(record, models.Resolution):
        decisions = _in_minutes(rules, "resolutions")
        return any(may_overlap(record.where, other.where) and repeats(record.text, other.text) for other in decisions)
    return any(getattr(other, conflict.field) == conflict.chosen for other in _partners(record, reading, rules))


def _partners(record: models.Record | None, reading: Reading, rules: models.AgendaPack) -> Sequence[models.Record]:
    """The rules' records of the same thing."""
    if isinstance(record, models.Motion):
        return list(_same_motion(record, reading, rules))
    if isinstance(record, models.Application):
        cases = [*_in_minutes(rules, "applications"), *(case for each in rules.reports for case in each.applications)]
        return [cases[partner] for partner in same_applications([record], cases).values()]
    if isinstance(record, models.Declaration):
        near = (other for other in _in_minutes(rules, "declarations") if may_overlap(record.where, other.where))
        return [other for other in near if has_same_declarer(record, other)]
    if isinstance(record, models.Attendance):
        attendees = (attendee for minutes in rules.minutes for attendee in minutes.attendance)
        return [other for other in attendees if is_same_person(record.person, other.person)]
    if isinstance(record, models.Member):
        return [other for other in rules.membership if is_same_person(record.person, other.person)]
    return rules.reports


def _same_motion(motion: models.Motion, reading: Reading, rules: models.AgendaPack) -> Iterator[models.Motion]:
    """Match a motion among the others of its minute, which compete for the same partners."""
    decisions = decisions_on_motions(item for minutes in rules.minutes for item in minutes.items)
    cited = {other: citing(other, decisions.get(other)).where for other in _in_minutes(rules, "motions")}
    for draft in reading.items.records if reading.items else ():
        ours = [placed.record for placed in draft.records.get("motions", ())]
        if motion in ours:
            near = [other for other, where in cited.items() if any(may_overlap(each.where, where) for each in ours)]
            if (partner := same_motions(ours, near, decisions).get(ours.index(motion))) is not None:
                yield near[partner]


def _in_minutes(rules: models.AgendaPack, name: str) -> list[Any]:
    return [record for minutes in rules.minutes for item in minutes.items for record in getattr(item, name)]
