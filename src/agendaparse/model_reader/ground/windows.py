"""Join the minutes of the overlapping windows in which a long paper is asked about.

A decision or motion may start in one window and end in the next. Each answer then has a part of it, and neither can
deny what it was not shown.
"""

from collections.abc import Sequence
from dataclasses import replace
from typing import Any

from agendaparse.grammar.debates.pairing import repeats
from agendaparse.grammar.names.person import same_person
from agendaparse.model_reader.ground.clauses import clauses_in
from agendaparse.model_reader.ground.minutes import ItemDraft, ItemField, resolution_of
from agendaparse.model_reader.ground.motions import SIDES, is_blank
from agendaparse.model_reader.ground.placed import Placed, wording_in
from agendaparse.model_reader.ground.values import Grounder
from agendaparse.model_reader.text import Position, Span
from agendaparse.models import Motion, Resolution, Vote, VoteSide
from agendaparse.models.common import by_page

_DECISION_FIELDS: tuple[ItemField, ...] = ("resolutions", "narrative_decisions")

# What a record may be a part of, if its window does not show the start.
_PART_OF: dict[ItemField, tuple[ItemField, ...]] = {
    "resolutions": _DECISION_FIELDS,
    "narrative_decisions": (*_DECISION_FIELDS, "motions"),
    "actions": ("actions",),
    "applications": ("applications",),
    "declarations": ("declarations",),
    "motions": (),  # an amendment is printed inside its motion, so the parts of motions are matched separately
}


def join_windows(windows: Sequence[Sequence[ItemDraft]], ground: Grounder) -> list[ItemDraft]:
    """Join the minutes of all windows.

    From its first record on, a later window is preferred, because it shows how what starts in the overlap ends.
    """
    joined: list[ItemDraft] = []
    for index, drafts in enumerate(windows):
        later = [draft for window in windows[index + 1 :] for draft in window]
        until = min((start.entry for draft in later for start in _starts(draft)), default=None)
        for draft in drafts:
            if until is not None and draft.start.entry >= until:
                continue
            is_resumed = draft is drafts[0] and draft.heading is None and bool(joined)
            is_cut = draft is drafts[-1] and index + 1 < len(windows)
            if is_resumed or is_cut:
                draft = _without_denials(draft)
            if is_resumed:
                joined[-1] = _with_rest_of_decision(joined[-1], draft, ground)
                joined[-1], draft = _with_rest_of_motions(joined[-1], draft, ground)
                draft = _without_repeats(draft, joined[-1])
            if until is not None:
                draft = _before(until, draft)
            if draft.heading is None and joined:
                joined[-1] = _with_records(joined[-1], draft)
            elif _starts(draft):
                joined.append(draft)
    once = {draft.start: draft for draft in reversed(joined)}  # of two minutes at one heading, the first
    return [once[start] for start in sorted(once)]


def _starts(draft: ItemDraft) -> list[Position]:
    """Where a minute's heading starts, or else each of its records. The rest of a decision is no record."""
    if draft.heading is not None:
        return [draft.start]
    return [placed.start for found in draft.records.values() for placed in found]


def _before(entry: int, draft: ItemDraft) -> ItemDraft:
    """A minute with only the records that start before an entry."""
    records = {
        name: [placed for placed in found if placed.start.entry < entry] for name, found in draft.records.items()
    }
    return replace(draft, records=records)


def _with_records(draft: ItemDraft, rest: ItemDraft) -> ItemDraft:
    names = draft.records | rest.records
    records = {name: [*draft.records.get(name, ()), *rest.records.get(name, ())] for name in names}
    return replace(draft, records=records, is_misquoted=draft.is_misquoted or rest.is_misquoted)


def _without_repeats(later: ItemDraft, earlier: ItemDraft) -> ItemDraft:
    """The rest of a minute, without the records that are parts of those in the window before."""

    def is_repeat(name: ItemField, placed: Placed[Any]) -> bool:
        return any(placed.overlaps(other) for whole in _PART_OF[name] for other in earlier.records.get(whole, ()))

    records = {
        name: [placed for placed in found if not is_repeat(name, placed)] for name, found in later.records.items()
    }
    return replace(later, records=records)


def _without_denials(draft: ItemDraft) -> ItemDraft:
    """A minute that was shown only in part. A mover or a result that the answer denies may be in another part."""
    records = dict(draft.records)
    if "motions" in records:
        records["motions"] = [
            placed._replace(record=Motion(**_values(placed.record))) if _has_denial(placed.record) else placed
            for placed in records["motions"]
        ]
    return replace(draft, records=records, denied=frozenset())


def _values(motion: Motion) -> dict[str, Any]:
    """The fields to which an answer gives a value."""
    stated = {name: getattr(motion, name) for name in motion.model_fields_set}
    if motion.vote is not None and is_blank(motion.vote):
        del stated["vote"]
    return {name: value for name, value in stated.items() if value is not None}


def _has_denial(motion: Motion) -> bool:
    return _values(motion).keys() != motion.model_fields_set


def _with_rest_of_decision(earlier: ItemDraft, later: ItemDraft, ground: Grounder) -> ItemDraft:
    """Extend the last decision of a window to where the next window ends it."""
    decisions = [(name, placed) for name in _DECISION_FIELDS for placed in earlier.records.get(name, ())]
    if not decisions:
        return earlier
    name, last = max(decisions, key=lambda pair: pair[1].end)
    ends = [
        placed.end for field in _DECISION_FIELDS for placed in later.records.get(field, ()) if placed.overlaps(last)
    ]
    if later.rest is not None and later.rest.start.entry <= last.end.entry + 1:
        ends.append(later.rest.end)
    end = max([last.end, *ends])
    text = ground.question.text
    span = text.span(wording_in(text, last).start, text.offset_of(end))
    if span is None or end == last.end:
        return earlier
    whole = Placed(_with_text(last.record, span, ground), last.start, span.end)
    found = [whole if placed is last else placed for placed in earlier.records[name]]
    return replace(earlier, records=earlier.records | {name: found})


def _with_text(decision: Resolution, span: Span, ground: Grounder) -> Resolution:
    """A decision with a longer text. Its cue is no longer at hand, but still decides its kind."""
    cue = "RECOMMENDED" if decision.kind == "recommended" else ""
    whole = resolution_of(span.text, decision.basis, cue, clauses_in(span, ground))
    return whole.model_copy(
        update={"to": decision.to or whole.to, "where": by_page(decision.where, ground.where(span))}
    )


def _with_rest_of_motions(earlier: ItemDraft, later: ItemDraft, ground: Grounder) -> tuple[ItemDraft, ItemDraft]:
    """Complete the motions of one window from the next. Return both minutes, the later without the motions used."""
    if "motions" not in earlier.records or "motions" not in later.records:
        return earlier, later
    motions = list(earlier.records["motions"])
    others = []
    for rest in later.records["motions"]:
        index = _continued_motion(motions, rest)
        if index is None:
            others.append(rest)
        else:
            motions[index] = _joined_motion(motions[index], rest, ground)
    return (
        replace(earlier, records=earlier.records | {"motions": motions}),
        replace(later, records=later.records | {"motions": others}),
    )


def _continued_motion(motions: Sequence[Placed[Motion]], rest: Placed[Motion]) -> int | None:
    """The index of the last motion that shares text with a later part, or else still awaits the result."""
    candidates = [index for index, placed in enumerate(motions) if not _has_other_movers(placed.record, rest.record)]
    for is_continued in (_shares_text, _awaits_result):
        if found := [index for index in candidates if is_continued(motions[index], rest)]:
            return found[-1]
    return None


def _has_other_movers(motion: Motion, later: Motion) -> bool:
    """Whether a later part names a mover that a motion does not have, or another seconder."""
    if later.proposer and not (motion.proposer and same_person(motion.proposer.name, later.proposer.name)):
        return True
    if motion.seconder is None or later.seconder is None:
        return False
    return not same_person(motion.seconder.name, later.seconder.name)


def _shares_text(first: Placed[Motion], rest: Placed[Motion]) -> bool:
    """Whether two parts overlap. An answer that was not shown the start may take any motion for an original one."""
    motion, later = first.record, rest.record
    has_other_result = None not in (motion.outcome, later.outcome) and motion.outcome != later.outcome
    may_be_guess = later.kind == "original" and not has_other_result
    return first.overlaps(rest) and (may_be_guess or not _has_other_kind(motion, later))


def _awaits_result(first: Placed[Motion], rest: Placed[Motion]) -> bool:
    motion, later = first.record, rest.record
    has_other_wording = later.text and motion.text and not repeats(later.text, motion.text)
    return motion.outcome is None and not has_other_wording and not _has_other_kind(motion, later)


def _has_other_kind(motion: Motion, later: Motion) -> bool:
    return "kind" in motion.model_fields_set & later.model_fields_set and motion.kind != later.kind


def _joined_motion(first: Placed[Motion], rest: Placed[Motion], ground: Grounder) -> Placed[Motion]:
    motion, later = first.record, rest.record
    values = _values(later) | _values(motion) | {"where": by_page(motion.where, later.where)}
    if motion.vote and later.vote:
        values["vote"] = _joined_vote(motion.vote, later.vote)
    if motion.text and later.text:
        text = ground.question.text
        opening, closing = wording_in(text, first), wording_in(text, rest)
        if closing.start in opening and closing.stop > opening.stop:
            values["text"] = text.text[opening.start : closing.stop]
    return Placed(Motion(**values), min(first.start, rest.start), max(first.end, rest.end))


def _joined_vote(vote: Vote, later: Vote) -> Vote:
    """One vote from the two parts of a roll call."""
    values: dict[str, Any] = {name: getattr(part, name) for part in (later, vote) for name in part.model_fields_set}
    for name in SIDES:
        sides: tuple[VoteSide, VoteSide] = getattr(vote, name), getattr(later, name)
        counts = [side.count for side in sides if side.count is not None]
        people = {person.name: person for side in sides for person in side.people}
        if counts or people:
            stated: dict[str, Any] = {"where": by_page(*(side.where for side in sides))}
            if counts:
                stated["count"] = counts[0]
            if people:
                stated["people"] = tuple(people.values())
            values[name] = VoteSide(**stated)
    return Vote(**values | {"where": by_page(vote.where, later.where)})
