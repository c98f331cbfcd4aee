"""Give each of the model's minutes every decision, once.

An answer lists the decisions with a cue apart from those in narrative. Where it does not speak of one kind, as answers
from before version 0.5 never do of narrative, the rules' decisions of that kind are kept. A carried motion that no
other decision records is then added. Two records are the same decision if they are cut from the same text.
"""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace

from agendaparse.grammar.debates.pairing import (
    PrintedMotion,
    PrintedResolution,
    deciding_motions,
    is_conduct_of_debate,
    pair_resolutions,
    repeats,
)
from agendaparse.grammar.decisions.predicates import has_past_form
from agendaparse.grammar.decisions.sentences import names_business
from agendaparse.grammar.sentences import sentences
from agendaparse.model_reader.ground.minutes import ItemDraft, ItemField, minute_at, resolution_of
from agendaparse.model_reader.ground.placed import Placed
from agendaparse.model_reader.merge.placement import LOCATING_WORDS, PlacedMinute
from agendaparse.model_reader.text import NumberedText, words_of
from agendaparse.models import Application, MinuteItem, Motion, Resolution, ResolutionBasis
from agendaparse.models.overlap import may_overlap

_DECIDING_FIELDS: tuple[ItemField, ...] = ("motions", "resolutions", "narrative_decisions")

Decision = Placed[Resolution]


def file_decisions(rules: Sequence[PlacedMinute], drafts: Sequence[ItemDraft]) -> dict[int, list[Decision]]:
    """File each of the rules' decisions under the index of the model's minute in which it is printed.

    The model may list a decision or motion under another minute, such as the parent of a sub-item. The rules' record of
    it then goes there too, so that the two are compared.
    """
    filed: dict[int, list[Decision]] = {}
    owners = {
        entry: index
        for index, draft in enumerate(drafts)
        for name in _DECIDING_FIELDS
        for placed in draft.records.get(name, ())
        if minute_at(drafts, placed.start) != index
        for entry in range(placed.start.entry, placed.end.entry + 1)
    }
    for decision in (placed for minute in rules for name, placed in minute.records if name == "resolutions"):
        filed.setdefault(owners.get(decision.start.entry, minute_at(drafts, decision.start)), []).append(decision)
    return filed


def without_comments(draft: ItemDraft, rules: Sequence[Decision], applications: Sequence[Application]) -> ItemDraft:
    """Leave out the narrative decisions that are only a comment on an application, such as "No objection".

    Args:
        draft: The model's minute.
        rules: The rules' decisions that are printed in it.
        applications: The rules' applications there.
    """
    if "narrative_decisions" not in draft.records:
        return draft
    cases = [*applications, *(placed.record for placed in draft.records.get("applications", ()))]
    commented = [case for case in cases if case.outcome is None and case.outcome_raw]

    def is_comment(decision: Decision) -> bool:
        record = decision.record
        if has_past_form(record.text) or any(map(decision.overlaps, rules)):
            return False
        return any(
            may_overlap(record.where, case.where) and repeats(record.text, case.outcome_raw or "") for case in commented
        )

    decisions = [decision for decision in draft.records["narrative_decisions"] if not is_comment(decision)]
    return replace(draft, records=draft.records | {"narrative_decisions": decisions})


def merged_decisions(
    draft: ItemDraft, rules: Sequence[Decision], text: NumberedText, same: MinuteItem | None
) -> list[Resolution]:
    """Return the decisions of a minute in printed order, linked to its motions.

    Args:
        draft: The model's minute.
        rules: The rules' decisions that are printed in it.
        text: The paper's text.
        same: The rules' minute with the same extent, if there is one. Its motions are kept if the answer is silent.
    """
    motions: Sequence[Placed[Motion]] = draft.records.get("motions", ())
    own = [decision for decision in rules if same and decision.record in same.resolutions]
    has_rules_motions = same is not None and "motions" not in draft.records
    found = list(draft.records.get("resolutions", _with_basis(own, "cue")))
    if "narrative_decisions" in draft.records:
        found += _unless_among(draft.records["narrative_decisions"], found)
    else:
        found += _unless_among(_rules_narrative(rules, motions, has_rules_motions), found)
    if has_rules_motions:
        if not found:  # a sentence may be the rules' only record of a carried motion
            found = [decision for decision in _with_basis(own, "narrative") if decision.record.motion_index is not None]
        found += _unless_among(_with_basis(own, "motion"), found)
        found = list(_with_rules_links(found, own))
    else:
        found = _with_motions(found, motions, _with_basis(rules, "motion"), text)
    return [decision.record for decision in sorted(found, key=lambda decision: decision.start)]


def _with_basis(decisions: Iterable[Decision], basis: ResolutionBasis) -> list[Decision]:
    return [decision for decision in decisions if decision.record.basis == basis]


def _unless_among(decisions: Iterable[Decision], others: Sequence[Decision]) -> list[Decision]:
    return [decision for decision in decisions if not any(map(decision.overlaps, others))]


def _rules_narrative(
    rules: Sequence[Decision], motions: Sequence[Placed[Motion]], has_rules_motions: bool
) -> Iterator[Decision]:
    """The rules' narrative decisions, and those of their motions in which the model sees no motion."""
    failed = [motion for motion in motions if motion.record.outcome in ("lost", "withdrawn")]
    for decision in rules:
        if decision.record.basis == "narrative" and not any(
            decision.record.text in (motion.record.text or "") for motion in failed
        ):
            yield decision
        elif (
            decision.record.basis == "motion"
            and not has_rules_motions
            and not any(_is_of(decision, motion) for motion in motions)
        ):
            yield decision.changed(basis="narrative")


def _is_of(decision: Decision, motion: Placed[Motion]) -> bool:
    """Whether the rules made a decision of this motion. Without its wording, they may quote the block before it."""
    if motion.record.text is None:
        return decision.start.entry <= motion.end.entry and motion.start.entry <= decision.end.entry + 1
    return decision.overlaps(motion)


def _with_rules_links(decisions: Sequence[Decision], rules: Sequence[Decision]) -> Iterator[Decision]:
    """Link each decision to the motion that the rules give for the same text.

    The words of a resolution that repeats its motion are found at the motion, so the same words count too.
    """
    free = list(rules)
    for decision in decisions:
        words = words_of(decision.record.text)[-LOCATING_WORDS:]
        same = [
            *filter(decision.overlaps, free),
            *(other for other in free if words_of(other.record.text)[-len(words) :] == words),
        ]
        if same:
            free.remove(same[0])
        yield decision.changed(motion_index=same[0].record.motion_index if same else None)


def _with_motions(
    decisions: Sequence[Decision], motions: Sequence[Placed[Motion]], rules: Sequence[Decision], text: NumberedText
) -> list[Decision]:
    """Link decisions to the model's motions, and add one for each carried motion that none records."""
    printed = [
        PrintedMotion(start.entry, end.entry, record.kind, record.outcome, record.text, record.proposer is not None)
        for record, start, end in motions
    ]
    decisions = sorted(decisions, key=lambda decision: decision.start)
    links = pair_resolutions(
        printed, [PrintedResolution(start.entry, end.entry, record.text) for record, start, end in decisions]
    )
    linked = [decision.changed(motion_index=index) for decision, index in zip(decisions, links, strict=True)]
    added: list[Decision] = []
    for index in deciding_motions(printed):
        motion = motions[index]
        if index in links or any(_may_record(decision, motion) for decision in linked):
            continue
        wording = motion.record.text
        same = (
            candidate
            for candidate in rules
            if _is_of(candidate, motion) and (not wording or repeats(wording, candidate.record.text))
        )
        decision = next(iter(_unless_among(same, [*linked, *added])), None) or _decision_of(motion, text)
        if not is_conduct_of_debate(decision.record.text):
            added.append(decision.changed(motion_index=index))
    return [*linked, *added]


def _may_record(decision: Decision, motion: Placed[Motion]) -> bool:
    """Whether a decision may be the record of a motion that it is not linked to."""
    resolution = decision.record
    wording = motion.record.text
    if resolution.motion_index is not None and not resolution.clauses:  # each clause may have had its own vote
        return False
    if wording and names_business(wording):
        return decision.end > motion.start and repeats(wording, resolution.text)
    return resolution.basis == "cue" or _is_of(decision, motion)


def _decision_of(placed: Placed[Motion], text: NumberedText) -> Decision:
    """The decision that a motion makes: its wording, or else the sentence that records it and what that refers to."""
    motion, start, end = placed
    wording = motion.text
    if wording is None:
        paragraph = text.entries[start.entry - text.entries[0].number].text
        *earlier, wording = (sentence for offset, sentence in sentences(paragraph) if offset <= start.offset)
        if earlier and not names_business(wording):
            wording = f"{earlier[-1]} {wording}"
    return Placed(resolution_of(wording, "motion"), start, end).changed(where=motion.where)
