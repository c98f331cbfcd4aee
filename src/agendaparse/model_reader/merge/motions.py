"""Match the two readers' motions of one minute, and merge each pair. No value may move to another motion."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from itertools import product

from agendaparse.grammar.debates.pairing import repeats
from agendaparse.grammar.names.parse import is_person_name
from agendaparse.grammar.names.person import same_person
from agendaparse.model_reader.ground import Placed
from agendaparse.model_reader.merge.evidence import may_overlap
from agendaparse.model_reader.merge.fields import merged_record
from agendaparse.model_reader.merge.reassigned import Fact, is_same_person, new_facts, without_reassigned
from agendaparse.models import Motion, Resolution, Vote
from agendaparse.models.common import by_page

IDENTITY_WEIGHT = 3  # of a mover or a wording, against 1 for what many motions share, such as an outcome


def same_motions(
    ours: Sequence[Motion], rules: Sequence[Motion], decisions: Mapping[Motion, Resolution] | None = None
) -> dict[int, int]:
    """Return the index of the rules' motion for each of the model's that has one. The likeliest pairs go first.

    A motion that fits two equally well gets neither, unless both readers have as many, so that their order decides.
    `decisions` has the rules' decision on each motion that has one, from which an answer may quote instead.
    """
    decided = [decisions.get(motion) if decisions else None for motion in rules]
    cited = [citing(motion, decision) for motion, decision in zip(rules, decided, strict=True)]
    is_only = len(ours) == len(rules) == 1
    scores = {
        (index, partner): score
        for (index, motion), (partner, other) in product(enumerate(ours), enumerate(cited))
        if (score := _likeness(motion, other, decided[partner], is_only=is_only)) is not None
    }
    partners: dict[int, int] = {}
    while scores:
        best = max(scores, key=lambda pair: (scores[pair], -abs(pair[0] - pair[1])))
        score = scores.pop(best)
        rivals = [scores.pop(pair) for pair in list(scores) if pair[0] == best[0] or pair[1] == best[1]]
        if score not in rivals or len(ours) == len(rules):
            partners[best[0]] = best[1]
    return dict(sorted(partners.items()))


def is_other_motion(ours: Motion, rules: Motion) -> bool:
    """Whether each of two motions has a result in its own place, and they differ in their wording or in that result.

    One member may move both: "Ash moved that it be let, which was lost. ... Ash then moved that it be sold. Carried."
    """
    outcomes = _compare(_stated(ours, "outcome"), rules.outcome)
    if outcomes == 0 or may_overlap(ours.where, rules.where):
        return False
    return (_compare_texts(ours, rules) or outcomes) == -1


def _likeness(ours: Motion, rules: Motion, decision: Resolution | None, *, is_only: bool) -> int | None:
    """Count what two motions agree on, less what they differ in. Return None if they are not one motion."""
    if is_other_motion(ours, rules):
        return None
    wording = _compare_texts(ours, rules)
    if wording == -1 and decision is not None and repeats(ours.text or "", decision.text):
        wording = 0  # the decision puts the motion in other words
    identity = [wording, _compare_movers(ours, rules)]
    is_near = may_overlap(ours.where, rules.where)
    if not (is_near or is_only or 1 in identity):
        return None
    details = [
        _compare(_stated(ours, "kind"), rules.kind),
        _compare(_stated(ours, "outcome"), rules.outcome),
        _compare(ours.vote and ours.vote.ayes.count, rules.vote and rules.vote.ayes.count),
        is_same_person(ours.seconder, rules.seconder),
        is_near,
    ]
    if 1 not in identity and -1 in identity and sum(details) <= 1:
        return None
    if 1 not in identity and details[0] == -1 and "amendment" in (ours.kind, rules.kind):
        return None
    return IDENTITY_WEIGHT * sum(identity) + sum(details)


def _stated(motion: Motion, field: str) -> object:
    return getattr(motion, field) if field in motion.model_fields_set else None


def _compare(value: object, other: object) -> int:
    """1 if two values agree, -1 if they differ, and 0 if either is missing."""
    if value is None or other is None:
        return 0
    return 1 if value == other else -1


def _compare_texts(ours: Motion, rules: Motion) -> int:
    if ours.text is None or rules.text is None:
        return 0
    if is_person_name(ours.text) and same_person(ours.text, rules.text):  # a candidate
        return 1
    return 1 if repeats(ours.text, rules.text) or repeats(rules.text, ours.text) else -1


def _compare_movers(ours: Motion, rules: Motion) -> int:
    """A reader may have exchanged the mover and the seconder."""
    if ours.proposer is None or rules.proposer is None:
        return 0
    if is_same_person(ours.proposer, rules.proposer):
        return 1
    return 0 if is_same_person(ours.proposer, rules.seconder) else -1


def merged_motions(
    ours: Sequence[Placed[Motion]], rules: Sequence[Placed[Motion]], decisions: Mapping[Motion, Resolution]
) -> list[Placed[Motion]]:
    """Complete the model's motions of a minute from the rules'.

    Args:
        ours: The model's motions.
        rules: The rules' motions that are printed in the minute.
        decisions: The rules' decision on each motion that has one. They may have its outcome from there.
    """
    partners = same_motions([placed.record for placed in ours], [placed.record for placed in rules], decisions)
    facts = [
        _exclusive_facts(placed.record, rules[partners[index]].record if index in partners else None)
        for index, placed in enumerate(ours)
    ]
    merged = list(ours)
    for index, partner in partners.items():
        motion, start, end = ours[index]
        theirs = rules[partner]
        elsewhere = [fact for other, new in enumerate(facts) if other != index for fact in new]
        cited = citing(theirs.record, decisions.get(theirs.record))
        own = without_reassigned(cited, motion, elsewhere).model_copy(update={"where": theirs.record.where})
        record = merged_record(motion, own)
        if record.text and not motion.text and theirs.start < theirs.end:
            start, end = min(start, theirs.start), max(end, theirs.end)
        merged[index] = Placed(record, start, end)
    return [placed.changed(vote=None) if _is_empty(placed.record.vote) else placed for placed in merged]


def citing(motion: Motion, decision: Resolution | None) -> Motion:
    """A motion that also cites the decision on it, from which an answer may quote its wording or outcome."""
    return motion.model_copy(update={"where": by_page(motion.where, decision.where)}) if decision else motion


def _exclusive_facts(ours: Motion, rules: Motion | None) -> list[Fact]:
    """The new values that no other motion can have. A substantive motion may repeat the wording of another."""
    return [fact for fact in new_facts(ours, rules) if fact.group != "text" or ours.kind != "substantive"]


def _is_empty(vote: Vote | None) -> bool:
    """Whether there is a vote of which every value was denied or given to another motion."""
    if vote is None or vote.unanimous:
        return False
    return all(side.count is None and not side.people for side in (vote.ayes, vote.noes, vote.abstentions))
