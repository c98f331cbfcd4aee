"""Match the two readers' motions of one minute, and merge each pair. No value may move to another motion."""

from collections.abc import Iterable, Mapping, Sequence
from enum import Enum, auto
from itertools import product
from typing import NamedTuple

from agendaparse.grammar.debates.pairing import repeats
from agendaparse.grammar.names.parse import is_person_name
from agendaparse.grammar.names.person import same_person
from agendaparse.model_reader.ground.motions import is_blank
from agendaparse.model_reader.ground.placed import Placed
from agendaparse.model_reader.merge.fields import merged_record
from agendaparse.model_reader.merge.reassigned import Fact, is_same_person, new_facts, without_reassigned
from agendaparse.models import MinuteItem, Motion, Resolution
from agendaparse.models.common import by_page
from agendaparse.models.overlap import may_overlap

IDENTITY_WEIGHT = 3  # of a mover or a wording, against 1 for what many motions share, such as an outcome
MIN_DETAILS = 2  # that must agree, beyond those that differ, if the mover or the wording differs


class Match(Enum):
    """How two readings of one value compare. It is unknown if either is missing, or a difference shows nothing."""

    SAME = auto()
    DIFFERENT = auto()
    UNKNOWN = auto()


class _Details(NamedTuple):
    """How two motions compare in what many motions share."""

    kind: Match
    outcome: Match
    ayes: Match
    seconder: Match
    place: Match


def decisions_on_motions(rules: Iterable[MinuteItem]) -> dict[Motion, Resolution]:
    """The rules' decision on each motion that has one."""
    return {
        item.motions[decision.motion_index]: decision
        for item in rules
        for decision in item.resolutions
        if decision.motion_index is not None
    }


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
    outcome = _compare(_stated(ours, "outcome"), rules.outcome)
    if outcome is Match.UNKNOWN or may_overlap(ours.where, rules.where):
        return False
    wording = _compare_texts(ours, rules)
    return (outcome if wording is Match.UNKNOWN else wording) is Match.DIFFERENT


def _likeness(ours: Motion, rules: Motion, decision: Resolution | None, *, is_only: bool) -> int | None:
    """Count what two motions agree on, less what they differ in. Return None if they are not one motion."""
    if is_other_motion(ours, rules):
        return None
    wording = _compare_texts(ours, rules)
    if wording is Match.DIFFERENT and decision is not None and repeats(ours.text or "", decision.text):
        wording = Match.UNKNOWN  # the decision puts the motion in other words
    identity = (wording, _compare_movers(ours, rules))
    details = _Details(
        kind=_compare(_stated(ours, "kind"), rules.kind),
        outcome=_compare(_stated(ours, "outcome"), rules.outcome),
        ayes=_compare(ours.vote and ours.vote.ayes.count, rules.vote and rules.vote.ayes.count),
        seconder=Match.SAME if is_same_person(ours.seconder, rules.seconder) else Match.UNKNOWN,
        place=Match.SAME if may_overlap(ours.where, rules.where) else Match.UNKNOWN,
    )
    if Match.SAME not in identity:
        if details.place is not Match.SAME and not is_only:
            return None
        if Match.DIFFERENT in identity and _score(details) < MIN_DETAILS:
            return None
        if details.kind is Match.DIFFERENT and "amendment" in (ours.kind, rules.kind):
            return None
    return IDENTITY_WEIGHT * _score(identity) + _score(details)


def _score(matches: Sequence[Match]) -> int:
    return matches.count(Match.SAME) - matches.count(Match.DIFFERENT)


def _stated(motion: Motion, field: str) -> object:
    return getattr(motion, field) if field in motion.model_fields_set else None


def _compare(value: object, other: object) -> Match:
    if value is None or other is None:
        return Match.UNKNOWN
    return Match.SAME if value == other else Match.DIFFERENT


def _compare_texts(ours: Motion, rules: Motion) -> Match:
    if ours.text is None or rules.text is None:
        return Match.UNKNOWN
    if is_person_name(ours.text) and same_person(ours.text, rules.text):  # a candidate
        return Match.SAME
    return Match.SAME if repeats(ours.text, rules.text) or repeats(rules.text, ours.text) else Match.DIFFERENT


def _compare_movers(ours: Motion, rules: Motion) -> Match:
    """A reader may have exchanged the mover and the seconder."""
    if ours.proposer is None or rules.proposer is None:
        return Match.UNKNOWN
    if is_same_person(ours.proposer, rules.proposer):
        return Match.SAME
    return Match.UNKNOWN if is_same_person(ours.proposer, rules.seconder) else Match.DIFFERENT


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
    return [
        placed.changed(vote=None) if placed.record.vote and is_blank(placed.record.vote) else placed
        for placed in merged
    ]


def citing(motion: Motion, decision: Resolution | None) -> Motion:
    """A motion that also cites the decision on it, from which an answer may quote its wording or outcome."""
    return motion.model_copy(update={"where": by_page(motion.where, decision.where)}) if decision else motion


def _exclusive_facts(ours: Motion, rules: Motion | None) -> list[Fact]:
    """The new values that no other motion can have. A substantive motion may repeat the wording of another."""
    return [fact for fact in new_facts(ours, rules) if fact.group != "text" or ours.kind != "substantive"]
