"""Complete the model's records with what only the rules read: paragraphs, tables, descriptions, parties and so on."""

from __future__ import annotations

from bisect import bisect_right
from collections.abc import Callable, Hashable, Iterable, Sequence
from difflib import SequenceMatcher
from typing import TypeVar

from agendaparse import models
from agendaparse.grammar.debates.pairing import PrintedMotion, PrintedResolution, pair_resolutions
from agendaparse.model_reader.ground import Cite, ItemDraft
from agendaparse.model_reader.text import Entry, Fragment, NumberedText, Position, Span, locations_of, words_of

KEY_WORDS = 3  # at the start of a title or text, by which two readings of it are matched
MAX_LEAD_IN_WORDS = 5
LOCATING_WORDS = 8  # by which a record of the rules is found in the text

R = TypeVar("R", bound=models.Record)
Worded = TypeVar("Worded", models.Resolution, models.Recommendation)


def text_key(text: str | None) -> Hashable:
    """The first words of a text, without a leading "that" or number."""
    return tuple([word for word in words_of(text or "") if word != "that" and not word.isdecimal()][:KEY_WORDS])


def name_key(person: models.Person | None) -> Hashable:
    """A person's name, whatever its case and punctuation."""
    return tuple(words_of(person.name)) if person else ()


def aligned(ours: Sequence[Hashable], theirs: Sequence[Hashable]) -> dict[int, int]:
    """Match two lists of keys in order. Return the index in the second for each matched index in the first."""
    blocks = SequenceMatcher(None, ours, theirs, autojunk=False).get_matching_blocks()
    return {block.a + step: block.b + step for block in blocks for step in range(block.size)}


def completed(records: Sequence[R], rules: Sequence[R], key: Callable[[R], Hashable], *fields: str) -> tuple[R, ...]:
    """Give each record those fields of the rules' matching record that it lacks."""
    partners = aligned([key(one) for one in records], [key(one) for one in rules])
    result = list(records)
    for index, partner in partners.items():
        lacking = [name for name in fields if not getattr(records[index], name)]
        result[index] = records[index].model_copy(update={name: getattr(rules[partner], name) for name in lacking})
    return tuple(result)


def with_rules_lead_ins(records: Sequence[Worded], rules: Sequence[Worded]) -> tuple[Worded, ...]:
    """Where both readers end a text alike and start it only a few words apart, keep the rules' record.

    Whether "The Committee" or "That" is part of a decision is a convention, which the rules apply consistently.
    """

    def is_same(one: Worded, other: Worded) -> bool:
        shorter, longer = sorted((words_of(one.text), words_of(other.text)), key=len)
        extra = len(longer) - len(shorter)
        return extra <= min(MAX_LEAD_IN_WORDS, len(shorter)) and longer[extra:] == shorter

    def kept(one: Worded) -> Worded:
        pages = {citation.page for citation in one.where}
        same = [other for other in rules if is_same(one, other) and any(at.page in pages for at in other.where)]
        return same[0] if len(same) == 1 else one

    return tuple(map(kept, records))


def completed_agenda(
    items: Sequence[models.AgendaItem], rules: Sequence[models.AgendaItem]
) -> tuple[models.AgendaItem, ...]:
    """Give the model's agenda the rules' descriptions, groups and exemptions."""
    fields = (name for name in models.AgendaItem.model_fields if name not in ("number", "title", "level", "where"))
    return completed(items, rules, lambda item: text_key(item.title), *fields)


def same_items(drafts: Sequence[models.MinuteItem | None], rules: Sequence[models.MinuteItem]) -> dict[int, int]:
    """Match the minutes that start and end at the same headings in both readings."""
    partners = aligned(_title_keys(drafts), _title_keys(rules))
    following = {**partners, len(drafts): len(rules)}
    return {ours: theirs for ours, theirs in partners.items() if following.get(ours + 1) == theirs + 1}


def _title_keys(items: Sequence[models.MinuteItem | None]) -> list[Hashable]:
    return [text_key(item.title if item else None) for item in items]


def completed_items(
    drafts: Sequence[ItemDraft], rules: Sequence[models.MinuteItem], entries: Sequence[Entry], cite: Cite
) -> tuple[models.MinuteItem, ...]:
    """Build the model's minutes.

    A minute that the rules read with the same extent keeps everything of theirs that the answer does not speak of. Any
    other gets the blocks under its heading as paragraphs, and the rules' tables that are printed there.
    """
    partners = same_items([draft.heading for draft in drafts], rules)
    unmatched = [item for index, item in enumerate(rules) if index not in partners.values()]
    tables = _filed([table for item in unmatched for table in item.tables], drafts, entries)
    partly = aligned(_title_keys([draft.heading for draft in drafts]), _title_keys(rules))
    items = []
    for index, draft in enumerate(drafts):
        if index in partners:
            base = rules[partners[index]]
        else:
            end = drafts[index + 1].start if index + 1 < len(drafts) else None
            spans = _spans_between(entries, draft.end, end)
            like = rules[partly[index]] if index in partly else models.MinuteItem()
            base = models.MinuteItem(
                agenda_item=like.agenda_item,
                group=like.group,
                exempt=like.exempt,
                paragraphs=tuple(_paragraph(span, cite) for span in spans),
                tables=tuple(tables.get(index, ())),
                where=_by_page(draft.heading.where if draft.heading else (), cite(locations_of(spans))),
            )
        items.append(_with_draft(base, draft))
    return tuple(items)


def _with_draft(base: models.MinuteItem, draft: ItemDraft) -> models.MinuteItem:
    heading = draft.heading or models.MinuteItem()
    records: dict[str, object] = {name: tuple(one.record for one in found) for name, found in draft.records.items()}
    item = base.model_copy(update={"number": heading.number, "title": heading.title, "level": heading.level, **records})
    resolutions = zip(
        with_rules_lead_ins(item.resolutions, base.resolutions), _motion_indexes(item, base, draft), strict=True
    )
    return item.model_copy(
        update={
            "resolutions": tuple(one.model_copy(update={"motion_index": index}) for one, index in resolutions),
            "motions": completed(item.motions, base.motions, lambda one: name_key(one.proposer), "label", "struck"),
            "actions": completed(item.actions, base.actions, lambda one: text_key(one.text), "due"),
        }
    )


def _motion_indexes(item: models.MinuteItem, base: models.MinuteItem, draft: ItemDraft) -> list[int | None]:
    """The motion that each resolution records. Only the model's records have positions to pair them by."""
    if not item.motions or not item.resolutions:
        return [None] * len(item.resolutions)
    if "motions" in draft.records and "resolutions" in draft.records:
        motions = [
            PrintedMotion(at.start.entry, at.end.entry, one.kind, one.outcome, one.text, one.proposer is not None)
            for one, at in zip(item.motions, draft.records["motions"], strict=True)
        ]
        placed = zip(item.resolutions, draft.records["resolutions"], strict=True)
        return pair_resolutions(
            motions, [PrintedResolution(at.start.entry, at.end.entry, one.text) for one, at in placed]
        )
    # One list is the rules', so their links hold for the records that both readers have.
    texts = aligned(*([text_key(one.text) for one in found.resolutions] for found in (item, base)))
    movers = aligned(*([(name_key(one.proposer), one.outcome) for one in found.motions] for found in (base, item)))
    theirs = (base.resolutions[texts[at]].motion_index if at in texts else None for at in range(len(item.resolutions)))
    return [None if index is None else movers.get(index) for index in theirs]


def _spans_between(entries: Sequence[Entry], start: Position, end: Position | None) -> list[Span]:
    """A span for each entry, or part of one, between two positions."""
    spans = []
    for entry in entries[start.entry - entries[0].number : end and end.entry - entries[0].number + 1]:
        first = start.offset if entry.number == start.entry else 0
        last = end.offset if end is not None and entry.number == end.entry else len(entry.text)
        fragment = Fragment(entry, first, last)
        if entry.block is not None and words_of(fragment.text):
            spans.append(Span((fragment,)))
    return spans


def _paragraph(span: Span, cite: Cite) -> models.MinuteParagraph:
    block, text = span.fragments[0].entry.block, span.text.lstrip(" .:–-").rstrip()
    label = block.numeral if block and block.label and not block.bullet and text.startswith(block.label) else None
    body = text.removeprefix(block.label or "").lstrip() if block and label else text
    return models.MinuteParagraph(label=label, text=body, where=cite(locations_of([span])))


def _filed(
    tables: Sequence[models.Table], drafts: Sequence[ItemDraft], entries: Sequence[Entry]
) -> dict[int, list[models.Table]]:
    """File each table under the minute in which its first cell is printed."""
    filed: dict[int, list[models.Table]] = {}
    if not tables:
        return filed
    text, starts, word = NumberedText(entries), [draft.start.entry for draft in drafts], 0
    for table in tables:
        words = words_of(" ".join(table.rows[0] if table.rows else table.columns))[:LOCATING_WORDS]
        word = next((start for start in text.occurrences(words) if start > word), word)
        filed.setdefault(max(0, bisect_right(starts, text.entry_of(word).number) - 1), []).append(table)
    return filed


def _by_page(*evidence: Iterable[models.Where]) -> tuple[models.Where, ...]:
    """Combine citations into one for each page."""
    pages: dict[tuple[int | None, str | None], models.Where] = {}
    for one in (one for citations in evidence for one in citations):
        known = pages.setdefault((one.page, one.label), one)
        if known.bbox and one.bbox:
            corners = list(zip(known.bbox, one.bbox, strict=True))
            box = (*map(min, corners[:2]), *map(max, corners[2:]))
            pages[one.page, one.label] = known.model_copy(update={"bbox": box})
    return tuple(pages.values())


def with_evidence(record: R, evidence: Iterable[models.Where]) -> R:
    """Add citations to a record."""
    return record.model_copy(update={"where": _by_page(record.where, evidence)})
