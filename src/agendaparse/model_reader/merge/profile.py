"""Make the model's reading obey the profile. The rules have obeyed it, so their values are taken where it applies."""

from collections.abc import Iterator, Sequence
from dataclasses import replace

from agendaparse import models
from agendaparse.grammar.listed import (
    CHAIRS,
    HEADINGS,
    IGNORED_DECISIONS,
    IGNORED_HEADINGS,
    REPORT_LABELS,
    is_ignored_heading,
    is_listed_value,
)
from agendaparse.grammar.names.person import POSTS, is_listed_member
from agendaparse.grammar.vocabulary import BUILT_IN, active
from agendaparse.model_reader.ground.minutes import ItemDraft, minute_at
from agendaparse.model_reader.ground.paper import Reading
from agendaparse.model_reader.merge.omissions import agenda_partners, interleaved, partners_of
from agendaparse.model_reader.merge.placement import PlacedMinute
from agendaparse.model_reader.text import NumberedText


def with_profile(
    reading: Reading, rules: models.AgendaPack, placed: Sequence[PlacedMinute], text: NumberedText
) -> Reading:
    """Return a reading in which nothing contradicts the active profile. `rules` has only the same paper's records."""
    if active() is BUILT_IN:
        return reading
    minutes = next(iter(rules.minutes), models.Minutes())
    agenda = reading.agenda
    members = reading.membership
    attendance = reading.attendance
    items = reading.items
    fields = [field for field in reading.heading.records if not _is_stated(field.name, rules)]
    return replace(
        reading,
        heading=replace(reading.heading, records=fields),
        agenda=agenda and replace(agenda, records=_agenda(agenda.records, rules.agenda)),
        membership=members and replace(members, records=_people(members.records, rules.membership)),
        attendance=attendance and replace(attendance, records=_people(attendance.records, minutes.attendance)),
        items=items and replace(items, records=_minutes(items.records, placed, text)),
    )


def _is_stated(field: str, rules: models.AgendaPack) -> bool:
    """Whether the rules' value of a field of the title block rests on an entry."""
    values = [getattr(record, field, None) for record in (rules.meeting, *rules.minutes, *rules.reports)]
    has_label = any(REPORT_LABELS.get(label) == field for report in rules.reports for label in report.header)
    is_listed = any(has_label or is_listed_value(field, value) for value in values if value is not None)
    return is_listed or (field == "council" and active().council is not None)


def _agenda(ours: Sequence[models.AgendaItem], rules: Sequence[models.AgendaItem]) -> Sequence[models.AgendaItem]:
    kept = [item for item in ours if not is_ignored_heading(item.title, item.number)]
    partners = agenda_partners(rules, kept)
    listed = {at for at, item in enumerate(rules) if item.title in HEADINGS}
    for at in listed & partners.keys():
        kept[partners[at]] = kept[partners[at]].model_copy(update={"title": rules[at].title})
    return interleaved(kept, rules, partners, listed)


def _people[Listed: (models.Attendance, models.Member)](
    ours: Sequence[Listed], rules: Sequence[Listed]
) -> Sequence[Listed]:
    kept = [record for record in ours if not POSTS.is_added(record.person.name)]
    partners = partners_of(*([record.person.name for record in found] for found in (rules, kept)))
    has_chair = any(record.role == "chair" for record in kept)
    stated = {
        at: fields for at, record in enumerate(rules) if (fields := dict(_stated_fields(record, has_chair=has_chair)))
    }
    for at in stated.keys() & partners.keys():
        kept[partners[at]] = kept[partners[at]].model_copy(update=stated[at])
    return interleaved(kept, rules, partners, stated)


def _stated_fields(record: models.Attendance | models.Member, *, has_chair: bool) -> Iterator[tuple[str, object]]:
    if is_listed_member(record.person.name):
        yield "person", record.person
    if isinstance(record, models.Attendance) and POSTS.find_added(record.position or ""):
        yield from (("position", record.position), ("status", record.status))
    if record.role == "chair" and not has_chair and CHAIRS.added:
        yield "role", record.role


def _minutes(ours: Sequence[ItemDraft], rules: Sequence[PlacedMinute], text: NumberedText) -> list[ItemDraft]:
    """Drop the ignored headings and decisions, add the listed headings, and put each record under the one above it."""
    if not (HEADINGS.added or IGNORED_HEADINGS.added or IGNORED_DECISIONS.added):
        return list(ours)
    drafts = _headings(ours, rules)
    if ours and any(ours[0].records.values()) and all(ours[0].end < draft.start for draft in drafts):
        drafts.insert(0, ItemDraft(models.MinuteItem(), ours[0].start, ours[0].start))  # the first lost its heading
    if drafts:
        _assign_records(ours, drafts, text)
    return drafts


def _headings(ours: Sequence[ItemDraft], rules: Sequence[PlacedMinute]) -> list[ItemDraft]:
    """Empty minutes, in order, for the listed headings and for those of the model that are not ignored."""
    located = (heading for heading, _ in rules if heading.start < heading.end)
    listed = [ItemDraft(*heading) for heading in located if heading.record.title in HEADINGS]
    taken = {entry for draft in listed for entry in (draft.start.entry, draft.end.entry)}
    kept = [
        replace(draft, records={})
        for draft in ours
        if draft.start.entry not in taken
        and not (draft.heading and is_ignored_heading(draft.heading.title, draft.heading.number))
    ]
    return sorted((*kept, *listed), key=lambda draft: draft.start)


def _assign_records(ours: Sequence[ItemDraft], drafts: Sequence[ItemDraft], text: NumberedText) -> None:
    """Add each record of the model's minutes, except an ignored decision, to the draft that it is printed under."""
    texts = {entry.number: entry.text for entry in text.entries}
    for minute in ours:
        for name, records in minute.records.items():
            drafts[minute_at(drafts, minute.end)].records.setdefault(name, [])
            for placed in records:
                is_decision = isinstance(placed.record, models.Resolution)
                if not (is_decision and IGNORED_DECISIONS.starts(texts[placed.start.entry])):
                    drafts[minute_at(drafts, placed.start)].records.setdefault(name, []).append(placed)
