"""Add to the motions of a minute the voters and the amendments that an answer omits."""

from collections.abc import Mapping, Sequence

from agendaparse import models
from agendaparse.model_reader.ground.motions import SIDES
from agendaparse.model_reader.ground.placed import Placed
from agendaparse.model_reader.merge.fields import rules_voter
from agendaparse.model_reader.merge.motions import citing, is_other_motion, same_motions
from agendaparse.model_reader.merge.omissions import interleaved, with_omitted
from agendaparse.model_reader.merge.reassigned import Fact, is_same_person, new_facts, without_reassigned

Motions = Sequence[Placed[models.Motion]]


def with_omitted_motions(
    ours: Motions, rules: Motions, decisions: Mapping[models.Motion, models.Resolution]
) -> tuple[Motions, Motions]:
    """Complete each motion that both readers have, and add the others that are clearly separate.

    An amendment is printed between a motion and its result, so by its place alone it would be a part of that motion.

    Args:
        ours: The model's motions of a minute.
        rules: The rules' motions that are printed in it.
        decisions: The rules' decision on each motion that has one.

    Returns:
        The motions, and those of the rules that they account for.
    """
    partners = same_motions([placed.record for placed in ours], [placed.record for placed in rules], decisions)
    completed = list(ours)
    facts: list[Fact] = []
    for index, partner in partners.items():
        facts += new_facts(ours[index].record, rules[partner].record)
        completed[index] = _completed_motion(ours[index], rules[partner].record)
    kept = set(partners.values())
    unmatched = [placed.record for index, placed in enumerate(ours) if index not in partners]
    for index, placed in enumerate(rules):
        cited = citing(placed.record, decisions.get(placed.record))
        may_be_answered = not all(is_other_motion(motion, cited) for motion in unmatched)
        if placed.start < placed.end and not may_be_answered and _is_separate(placed.record, rules, facts):
            kept.add(index)
    answered = {partner: index for index, partner in partners.items()}
    return interleaved(completed, rules, answered, kept), [rules[index] for index in kept]


def _is_separate(motion: models.Motion, rules: Motions, facts: Sequence[Fact]) -> bool:
    """Whether a motion is no part of another, and the answer gives none of its values to another.

    With a mover, it has another result than any other motion of that member. Without one, it has an outcome and is the
    only amendment, or the only motion beside amendments.
    """
    others = [placed.record for placed in rules if placed.record is not motion]
    if motion.proposer is not None:
        by_same_mover = [other for other in others if is_same_person(motion.proposer, other.proposer)]
        is_distinct = all(is_other_motion(motion, other) for other in by_same_mover)
    else:
        is_amendment = motion.kind == "amendment"
        is_distinct = motion.outcome is not None and all(
            (other.kind == "amendment") != is_amendment for other in others
        )
    return is_distinct and without_reassigned(motion, models.Motion(), facts) == motion


def _completed_motion(ours: Placed[models.Motion], rules: models.Motion) -> Placed[models.Motion]:
    """Give a motion the voters that the answer omits, and its movers in the roles that the printed cues give them."""
    motion = ours.record
    if is_same_person(motion.proposer, rules.seconder) and not is_same_person(motion.proposer, rules.proposer):
        ours = ours.changed(proposer=rules.proposer, seconder=rules.seconder)
    if motion.vote is None or rules.vote is None:
        return ours
    sides = {name: getattr(motion.vote, name) for name in SIDES}
    voters = [(name, voter) for name, side in sides.items() for voter in side.people]
    completed = {}
    for name, side in sides.items():
        if not side.people or side.count == len(side.people):
            continue
        others = [voter for key, voter in voters if key != name]
        theirs = getattr(rules.vote, name).people
        free = [voter for voter in theirs if not any(is_same_person(voter, other) for other in others)]
        named = [rules_voter(voter, free) for voter in side.people]  # "the Mayor" may have a name there
        people = with_omitted(named, free, lambda voter: voter.name)
        completed[name] = side.model_copy(update={"people": people})
    return ours.changed(vote=motion.vote.model_copy(update=completed))
