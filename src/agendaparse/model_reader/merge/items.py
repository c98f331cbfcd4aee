"""Build the minutes from the model's headings, with what only the rules read: paragraphs, tables and so on."""

from collections.abc import Collection, Iterator, Sequence
from dataclasses import replace
from typing import Any

from agendaparse import models
from agendaparse.grammar.listed import IGNORED_DECISIONS
from agendaparse.model_reader.ground.minutes import ItemDraft, ItemField, minute_at
from agendaparse.model_reader.ground.placed import Placed
from agendaparse.model_reader.ground.values import Cite, number
from agendaparse.model_reader.merge.actions import file_narrative_actions, with_narrative_actions
from agendaparse.model_reader.merge.decisions import file_decisions, merged_decisions, without_comments
from agendaparse.model_reader.merge.fields import merged_record
from agendaparse.model_reader.merge.interests import merged_declarations
from agendaparse.model_reader.merge.motions import decisions_on_motions, merged_motions
from agendaparse.model_reader.merge.placement import LOCATING_WORDS, PlacedMinute
from agendaparse.model_reader.merge.records import (
    aligned,
    completed_actions,
    completed_applications,
    letters_of,
    matched,
    title_key,
    with_rules_lead_ins,
)
from agendaparse.model_reader.text import (
    Fragment,
    NumberedEntry,
    NumberedText,
    Position,
    Span,
    lines_of,
    locations_of,
    words_of,
)
from agendaparse.models.common import by_page
from agendaparse.utils.grouping import group_pairs

_HEADING_FIELDS = ("number", "title", "level")


def with_rules_headings(drafts: Sequence[ItemDraft], rules: Sequence[PlacedMinute]) -> list[ItemDraft]:
    """Complete each heading from the rules' in the same place. Minutes are later matched by their titles."""
    headings = {
        entry: heading
        for heading, _ in rules
        if heading.start < heading.end
        for entry in (heading.start.entry, heading.end.entry)
    }
    completed = []
    for draft in drafts:
        same = headings.get(draft.start.entry)
        if (
            draft.heading is not None
            and same is not None
            and same.overlaps(Placed(draft.heading, draft.start, draft.end))
        ):
            merged = merged_record(draft.heading, same.record)
            heading = draft.heading.model_copy(update={name: getattr(merged, name) for name in _HEADING_FIELDS})
            draft = replace(draft, heading=heading, end=draft.end if draft.heading.title else same.end)
        completed.append(draft)
    return completed


def same_items(drafts: Sequence[models.MinuteItem | None], rules: Sequence[models.MinuteItem]) -> dict[int, int]:
    """Match the minutes that start and end at the same headings in both readings."""
    partners = aligned(drafts, rules, title_key)
    following = {**partners, len(drafts): len(rules)}
    return {ours: theirs for ours, theirs in partners.items() if following.get(ours + 1) == theirs + 1}


def file_records(
    name: ItemField, rules: Sequence[PlacedMinute], drafts: Sequence[ItemDraft]
) -> dict[int, list[Placed[Any]]]:
    """File the rules' records of one field under the index of the model's minute that lists or prints each."""
    same = same_items([draft.heading for draft in drafts], [minute.heading.record for minute in rules])
    owners = {partner: index for index, partner in same.items()}
    filed: dict[int, list[Placed[Any]]] = group_pairs(
        (owners.get(partner, minute_at(drafts, placed.start)), placed)
        for partner, minute in enumerate(rules)
        for placed in minute.placed(name)
    )
    for index, moved in moved_records(name, rules, drafts).items():
        filed = {other: [placed for placed in found if placed not in moved] for other, found in filed.items()}
        filed[index] = sorted([*filed.get(index, ()), *moved], key=lambda placed: placed.start)
    return filed


def moved_records(
    name: ItemField, rules: Sequence[PlacedMinute], drafts: Sequence[ItemDraft]
) -> dict[int, list[Placed[Any]]]:
    """The rules' records that the model lists only under another minute, such as a sub-item's parent, by its index."""
    listed = [(index, ours) for index, draft in enumerate(drafts) for ours in draft.records.get(name, ())]
    strays = [(index, ours) for index, ours in listed if minute_at(drafts, ours.start) != index]
    moved = []
    for theirs in (placed for minute in rules for placed in minute.placed(name)):
        owners = [index for index, ours in strays if ours.overlaps(theirs)]
        printed_in = minute_at(drafts, theirs.start)
        if owners and not any(index == printed_in and ours.overlaps(theirs) for index, ours in listed):
            moved.append((owners[0], theirs))
    return group_pairs(moved)


def _with_merged_motions(drafts: Sequence[ItemDraft], rules: Sequence[PlacedMinute]) -> Iterator[ItemDraft]:
    """Complete the motions first, because a carried one may be a decision."""
    motions = file_records("motions", rules, drafts)
    decisions = decisions_on_motions(minute.heading.record for minute in rules)
    for index, draft in enumerate(drafts):
        if "motions" in draft.records:
            merged = merged_motions(draft.records["motions"], motions.get(index, ()), decisions)
            yield replace(draft, records=draft.records | {"motions": merged})
        else:
            yield draft


def completed_items(
    drafts: Sequence[ItemDraft], placed: Sequence[PlacedMinute], text: NumberedText, cite: Cite
) -> tuple[models.MinuteItem, ...]:
    """Build the model's minutes.

    A minute that the rules read with the same extent keeps everything of theirs that the answer does not speak of. Any
    other gets the blocks under its heading as paragraphs, and the rules' tables, uncued decisions and tasks there.
    """
    rules = [minute.heading.record for minute in placed]
    partners = same_items([draft.heading for draft in drafts], rules)
    unmatched = [item for index, item in enumerate(rules) if index not in partners.values()]
    tables = _filed([table for item in unmatched for table in item.tables], drafts, text)
    partly = aligned([draft.heading for draft in drafts], rules, title_key)
    decisions = file_decisions(placed, drafts)
    tasks = file_narrative_actions(placed, drafts)
    declarations = file_records("declarations", placed, drafts)
    moved_cases = moved_records("applications", placed, drafts)
    moved_actions = moved_records("actions", placed, drafts)
    numbers = {draft.heading.number for draft in drafts if draft.heading and draft.heading.number}
    items = []
    for index, draft in enumerate(_with_merged_motions(drafts, placed)):
        like = rules[partly[index]] if index in partly else models.MinuteItem()
        if index in partners:
            base = like
        else:
            end = drafts[index + 1].start if index + 1 < len(drafts) else None
            spans = [span for span in _spans_between(text.entries, draft.end, end) if not _is_number(span, numbers)]
            base = models.MinuteItem(
                number=like.number,
                level=like.level,
                agenda_item=like.agenda_item,
                group=like.group,
                exempt=like.exempt,
                paragraphs=tuple(_paragraph(span, cite) for span in spans),
                tables=tuple(tables.get(index, ())),
                where=by_page(draft.heading.where if draft.heading else (), cite(locations_of(spans), lines_of(spans))),
            )
        actions = [*base.actions, *(action.record for action in moved_actions.get(index, ()))]
        cued = [action for action in actions if action.basis == "cue"]
        cases = [case for item in ([like] if index in partners else unmatched) for case in item.applications]
        cases += [case.record for case in moved_cases.get(index, ()) if case.record not in cases]
        decided = decisions.get(index, ())
        resolutions = merged_decisions(
            without_comments(draft, decided, cases), decided, text, like if index in partners else None
        )
        kept = [resolution for resolution in resolutions if not IGNORED_DECISIONS.starts(resolution.text)]
        declared = [declaration.record for declaration in declarations.get(index, ())]
        items.append(_with_draft(base, draft, kept, declared, cases, cued, tasks.get(index, ())))
    return tuple(items)


def _with_draft(
    base: models.MinuteItem,
    draft: ItemDraft,
    resolutions: Sequence[models.Resolution],
    rules_declarations: Sequence[models.Declaration],
    rules_applications: Sequence[models.Application],
    cued_actions: Sequence[models.Action],
    narrative_actions: Sequence[models.Action],
) -> models.MinuteItem:
    heading = merged_record(draft.heading or models.MinuteItem(), base)
    given = dict(base) | {name: tuple(placed.record for placed in found) for name, found in draft.records.items()}
    answered = given["actions"] if "actions" in draft.records else cued_actions
    actions = completed_actions(answered, cued_actions)
    values = {name: getattr(heading, name) for name in _HEADING_FIELDS} | {
        "declarations": tuple(merged_declarations(given["declarations"], rules_declarations)),
        "resolutions": tuple(_with_rules_decisions(resolutions, base.resolutions)),
        "motions": given["motions"],
        "actions": with_narrative_actions(actions, cued_actions, narrative_actions),
        "applications": completed_applications(given["applications"], rules_applications),
    }
    return base.model_copy(update=values)


def _with_rules_decisions(
    resolutions: Sequence[models.Resolution], rules: Sequence[models.Resolution]
) -> Iterator[models.Resolution]:
    """Keep the rules' record of a decision that they read alike, or under a cue. It is linked to the model's motion."""
    same = matched(resolutions, rules, lambda resolution: (resolution.basis, letters_of(resolution.text)))
    kept = with_rules_lead_ins(resolutions, [resolution for resolution in rules if resolution.basis == "cue"])
    for index, ours in enumerate(resolutions):
        record = rules[same[index]] if index in same else kept[index]
        yield record.model_copy(update={"motion_index": ours.motion_index})


def _spans_between(entries: Sequence[NumberedEntry], start: Position, end: Position | None) -> list[Span]:
    """A span for each entry, or part of one, between two positions."""
    spans = []
    for entry in entries[start.entry - entries[0].number : end and end.entry - entries[0].number + 1]:
        first = start.offset if entry.number == start.entry else 0
        last = end.offset if end is not None and entry.number == end.entry else len(entry.text)
        fragment = Fragment(entry, first, last)
        if entry.block is not None and words_of(fragment.text):
            spans.append(Span((fragment,)))
    return spans


def _is_number(span: Span, numbers: Collection[str]) -> bool:
    """Whether a block is only the number of a minute, in a column beside the text."""
    return span.fragments[0].entry.beside is not None and number(span) in numbers


def _paragraph(span: Span, cite: Cite) -> models.MinuteParagraph:
    block = span.fragments[0].entry.block
    text = span.text.lstrip(" .:–-").rstrip()
    label = block.numeral if block and block.label and not block.bullet and text.startswith(block.label) else None
    body = text.removeprefix(block.label or "").lstrip() if block and label else text
    return models.MinuteParagraph(label=label, text=body, where=cite(locations_of([span]), lines_of([span])))


def _filed(
    tables: Sequence[models.Table], drafts: Sequence[ItemDraft], text: NumberedText
) -> dict[int, list[models.Table]]:
    """File each table under the minute in which its first cell is printed."""
    filed: dict[int, list[models.Table]] = {}
    word = 0
    for table in tables:
        words = words_of(" ".join(table.rows[0] if table.rows else table.columns))[:LOCATING_WORDS]
        word = next((start for start in text.occurrences(words) if start > word), word)
        filed.setdefault(minute_at(drafts, text.start_of(word)), []).append(table)
    return filed
