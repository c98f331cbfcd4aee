"""Choose, part by part, between the two readings of one paper.

The model's part is taken unless most of its quotes are not in the text, or it omits most of the paper. The checks have
no say: they share the rules' idea of a paper, so they would reject a right answer exactly where the rules are wrong.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterable, Sequence
from dataclasses import dataclass, field
from functools import partial
from operator import attrgetter
from typing import Any, Literal

from agendaparse import models
from agendaparse.model_reader.ground import Cite, Field, Part, Reading
from agendaparse.model_reader.merge import disagreements
from agendaparse.model_reader.merge.omissions import (
    with_omitted,
    with_omitted_agenda,
    with_omitted_contacts,
    with_omitted_people,
)
from agendaparse.model_reader.merge.omitted_minutes import with_omitted_minutes
from agendaparse.model_reader.merge.placement import place_minutes
from agendaparse.model_reader.merge.profile import with_profile
from agendaparse.model_reader.merge.records import (
    completed,
    completed_agenda,
    completed_items,
    name_key,
    text_key,
    with_evidence,
    with_rules_lead_ins,
)
from agendaparse.model_reader.text import Entry, NumberedText, words_of

MIN_SHARE_OF_RULES = 0.5  # of the rules' records, below which a part omits most of the paper
MIN_REACH = 0.5  # share of the paper that an outline spans
MIN_ITEMS = 3  # from which a list says something about the whole paper
MAX_QUIET_LOSS = 0.1  # share of a part's pointers that may give no value without a warning

SECTION_KINDS: dict[str, models.SectionKind] = {
    "minutes": "minutes",
    "agenda_and_minutes": "minutes",
    "agenda": "front_sheet",
    "report": "report",
}
FRONT_KINDS = ("front_sheet", "supplement_letter")

Restore = Callable[[Any, Any], tuple[Any, ...]]
"""Takes the model's records and the rules', and returns the first with those of the second that they omit."""


@dataclass(slots=True)
class Merged:
    """One paper after the merge.

    Attributes:
        pack: A pack with only this paper's section and records.
        parts: The names of the parts that were taken from the model.
        diagnostics: The disagreements, and what was not taken.
    """

    pack: models.AgendaPack
    parts: list[str] = field(default_factory=list)
    diagnostics: list[models.Diagnostic] = field(default_factory=list)


def is_other_kind(reading: Reading, rules: models.AgendaPack) -> models.SectionKind | None:
    """The model's kind of paper, if it differs from the rules' and its records support it at least half as well."""
    kind, section = SECTION_KINDS.get(reading.kind or ""), rules.sections[0]
    if kind is None or kind == section.kind or (kind in FRONT_KINDS and section.kind in FRONT_KINDS):
        return None
    if reading.kind == "agenda_and_minutes" and section.kind in FRONT_KINDS and rules.meeting is None:
        return None
    own: dict[str, Iterable[Part[Any] | None]] = {
        "minutes": (reading.attendance, reading.items),
        "front_sheet": (reading.agenda, reading.membership),
        "report": (reading.recommendations, reading.contacts),
    }
    found = sum(len(part.records) for part in own[kind] if part and part.is_grounded)
    before = len(rules.agenda) + sum(_size(one.items) + len(one.attendance) for one in rules.minutes)
    before += sum(len(one.recommendations) + len(one.contact_officers) for one in rules.reports)
    return kind if found > 1 and found >= MIN_SHARE_OF_RULES * before else None


def merge_paper(
    rules: models.AgendaPack, reading: Reading, entries: Sequence[Entry], cite: Cite, flagged: Collection[str]
) -> Merged:
    """Merge the two readings of a paper.

    Args:
        rules: A pack with only the paper's section and the rules' records from it.
        reading: The model's reading.
        entries: The paper's text.
        cite: Makes citations.
        flagged: The parts on which the rules' result has a warning.
    """
    reading = with_profile(reading, rules, entries)
    merge, kind = _Merge(Merged(rules), flagged), rules.sections[0].kind
    claimed = SECTION_KINDS.get(reading.kind or "")
    if kind in FRONT_KINDS and (claimed == "front_sheet" or reading.kind == "agenda_and_minutes"):
        merge.front_sheet(reading)
    elif kind != claimed:
        if kind in (*FRONT_KINDS, "minutes", "report"):
            merge.reject("kind", f"it takes the paper for {reading.kind or 'no kind'} without showing why")
    elif kind == "minutes":
        merge.minutes(reading, entries, cite)
        if reading.kind == "agenda_and_minutes":
            merge.front_sheet(reading)
    else:
        merge.report(reading)
    if merge.result.parts:
        merge.result.diagnostics += reading.conflicts
    return merge.result


@dataclass(slots=True)
class _Merge:
    result: Merged
    flagged: Collection[str]
    rejected: set[str] = field(default_factory=set)

    def reject(self, part: str, why: str) -> None:
        if part not in self.rejected:
            self.rejected.add(part)
            self._report("model-rejected", f"The model's reading of the {part} was not taken: {why}.")

    def front_sheet(self, reading: Reading) -> None:
        pack = self.result.pack
        if reading.agenda is not None:
            agenda = completed_agenda(reading.agenda.records, pack.agenda)
            self._offer("agenda", reading.agenda, "pack", "agenda", agenda, with_omitted_agenda)
        if reading.membership is not None:
            members = completed(reading.membership.records, pack.membership, lambda one: name_key(one.person), "party")
            self._offer("membership", reading.membership, "pack", "membership", members, with_omitted_people)
        self._heading(reading, "meeting", main="agenda")

    def minutes(self, reading: Reading, entries: Sequence[Entry], cite: Cite) -> None:
        rules = self._record("minutes")
        if reading.attendance is not None:
            attendance = completed(
                reading.attendance.records,
                rules.attendance,
                lambda one: name_key(one.person),
                "position",
                "substituting_for",
            )
            self._offer("attendance", reading.attendance, "minutes", "attendance", attendance, with_omitted_people)
            self._disagree("attendance", disagreements.on_attendance(attendance, rules.attendance), rules.attendance)
        if reading.items is not None:
            drafts, text = reading.items.records, NumberedText(entries)
            placed = place_minutes(rules.items, text)
            build = partial(completed_items, placed=placed, text=text, cite=cite)
            items = build(drafts)
            self._offer(
                "items",
                reading.items,
                "minutes",
                "items",
                items,
                lambda *_: build(with_omitted_minutes(drafts, placed)),
            )
            self._disagree("items", disagreements.on_items(items, rules.items), rules.items)
        self._heading(reading, "minutes", main="items")

    def report(self, reading: Reading) -> None:
        rules = self._record("reports")
        if reading.recommendations is not None:
            found = completed(
                reading.recommendations.records, rules.recommendations, lambda one: text_key(one.text), "to"
            )
            found = with_rules_lead_ins(found, rules.recommendations)
            self._offer("recommendations", reading.recommendations, "reports", "recommendations", found, _by("text"))
            differences = disagreements.on_texts("A recommendation", found, rules.recommendations)
            self._disagree("recommendations", differences, rules.recommendations)
        if reading.contacts is not None:
            fields = ("role", "telephone", "email")
            contacts = completed(
                reading.contacts.records, rules.contact_officers, lambda one: text_key(one.name), *fields
            )
            self._offer("contacts", reading.contacts, "reports", "contact_officers", contacts, with_omitted_contacts)
        if reading.applications is not None:
            self._offer(
                "applications",
                reading.applications,
                "reports",
                "applications",
                tuple(reading.applications.records),
                _by("reference"),
            )
        self._heading(reading, "reports", main="recommendations")

    def _offer(
        self, name: str, part: Part[Any], owner: str, field: str, records: tuple[Any, ...], restore: Restore
    ) -> None:
        """Put the model's records in place of a field of the rules' record, unless there is a reason not to."""
        record = self._record(owner)
        before = getattr(record, field)
        if not records and not before and part.is_grounded:
            return
        if not part.is_grounded:
            self.reject(name, f"{part.missing} of its {part.pointers} quotes are not in the text")
        elif _omits_most(records, before, part.reach):
            self.reject(name, "it omits most of what the rules found")
        else:
            whole = restore(records, before)
            if (kept := _size(whole) - _size(records)) > 0:
                self._report("model-disagrees", f"Records of the {name} that only the rules read were kept: {kept}.")
            self.result.pack = self._with(owner, record.model_copy(update={field: whole}))
            self.result.parts.append(name)
            if lost := part.missing + part.unread:
                message = f"{lost} of the model's {part.pointers} quotes for the {name} gave no value."
                self._report("model-misquoted", message, "warning" if lost > MAX_QUIET_LOSS * part.pointers else "info")

    def _heading(self, reading: Reading, owner: str, *, main: str) -> None:
        """Take the heading's fields. They are few, so they are trusted only as far as the rest of the answer is."""
        record, heading = self._record(owner), reading.heading
        pointers = sum(part.pointers for part in (heading, *reading.parts))
        missing = sum(part.missing for part in (heading, *reading.parts))
        is_trusted = Part((), pointers, missing).is_grounded and (
            main in self.result.parts or not getattr(self.result.pack if main == "agenda" else record, main)
        )
        if not heading.is_grounded:
            self.reject("heading", f"{heading.missing} of its {heading.pointers} quotes are not in the text")
        for one in heading.records if heading.is_grounded else ():
            name = "commenced" if one.name == "time" and owner == "minutes" else one.name
            is_missing = getattr(record, name, "") is None
            if name in type(record).model_fields and (is_trusted or (is_missing and self.result.parts)):
                self._take_field(owner, name, one)
        if not self.result.parts and not is_trusted:
            self.reject(main, "it omits most of the paper")

    def _take_field(self, owner: str, name: str, field: Field) -> None:
        record = self._record(owner)
        before = getattr(record, name)
        if _is_same(field.value, before):
            if name == "title" and before is not None and "heading" in self.flagged:  # it settles the rules' doubt
                self._note_heading()
            return
        if before is not None:
            self._disagree("heading", [disagreements.on_field(name, field.value, before, field.where)], [before])
        self.result.pack = self._with(owner, with_evidence(record, field.where).model_copy(update={name: field.value}))
        self._note_heading()

    def _note_heading(self) -> None:
        self.result.parts += ["heading"] * ("heading" not in self.result.parts)

    def _disagree(self, part: str, found: Iterable[models.Diagnostic], rules: Sequence[object]) -> None:
        """Report disagreements. The rules are no evidence against the model in a part that they flag or leave empty."""
        is_expected = part in self.flagged or (not rules and part not in self.rejected)
        self.result.diagnostics += (
            one.model_copy(update={"severity": "info"}) if is_expected else one for one in found
        )

    def _report(self, code: str, message: str, severity: Literal["info", "warning"] = "info") -> None:
        where = self.result.pack.sections[0].where[:1]
        self.result.diagnostics.append(models.Diagnostic(code=code, severity=severity, message=message, where=where))

    def _record(self, owner: str) -> Any:
        """The record that owns a part: the pack, its meeting, or its one set of minutes or report."""
        pack = self.result.pack
        if owner == "pack":
            return pack
        if owner == "meeting":
            return pack.meeting or models.Meeting()
        section = pack.sections[0]
        empty = models.Minutes if owner == "minutes" else models.Report
        return next(iter(getattr(pack, owner)), None) or empty(agenda_item=section.agenda_item, where=section.where)

    def _with(self, owner: str, record: Any) -> models.AgendaPack:
        changes = dict(record) if owner == "pack" else {owner: record if owner == "meeting" else (record,)}
        return self.result.pack.model_copy(update=changes)


def _by(field: str) -> Restore:
    """Restore the records that have a field by which to tell them from the model's."""
    text_of = attrgetter(field)
    return lambda ours, rules: with_omitted(ours, [one for one in rules if text_of(one) or not ours], text_of)


def _omits_most(records: Sequence[models.Record], rules: Sequence[models.Record], reach: float) -> bool:
    """Whether a part has less than half of what the rules found, and no sign that it is the rules that found too much.

    The rules may take numbered paragraphs for items. Then the model's fewer items still span the paper, and hold the
    decisions. One of the model's recommendations may hold several of theirs.
    """
    if _size(records) >= MIN_SHARE_OF_RULES * _size(rules):
        return False
    if isinstance(rules[0], models.Recommendation):
        return _length(records) < MIN_SHARE_OF_RULES * _length(rules)
    is_outline = len(records) >= MIN_ITEMS and isinstance(records[0], models.MinuteItem | models.AgendaItem)
    ours, theirs = (_size(found) - len(found) for found in (records, rules))
    lacks_decisions = theirs >= MIN_ITEMS and ours < MIN_SHARE_OF_RULES * theirs
    return not is_outline or reach < MIN_REACH or lacks_decisions


def _length(records: Sequence[models.Record]) -> int:
    return sum(len(one.text) for one in records if isinstance(one, models.Recommendation))


def _size(records: Sequence[models.Record]) -> int:
    """The number of records, with the formal decisions under minutes. The others may be the rules' in both readings."""
    items = (one for one in records if isinstance(one, models.MinuteItem))
    return len(records) + sum(
        max(sum(one.basis == "cue" for one in item.resolutions), len(item.motions)) for item in items
    )


def _is_same(value: object, other: object) -> bool:
    """Whether the model's value says what the rules' does. "Council" says no more than the council's name."""
    if not (isinstance(value, str) and isinstance(other, str)):
        return value == other
    words, others = words_of(value), words_of(other)
    return words == others or (words == ["council"] and others[-1:] == words)
