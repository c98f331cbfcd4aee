"""The decisions that a minute records only as carried motions."""

from collections.abc import Callable, Iterator, Sequence
from dataclasses import replace
from itertools import pairwise
from math import inf

from agendaparse.document import Block
from agendaparse.extractors.minutes.body.clauses import find_clauses
from agendaparse.extractors.minutes.body.decisions import Decision, continue_below
from agendaparse.extractors.minutes.body.false_cues import is_prominent
from agendaparse.extractors.minutes.body.paragraphs import paragraph_starts
from agendaparse.extractors.minutes.outline import OutlineItem
from agendaparse.extractors.minutes.uncued.extent import near, position, with_antecedent
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.debates.acts import does_the_same
from agendaparse.grammar.debates.announcements import find_announcement
from agendaparse.grammar.debates.motions import has_move
from agendaparse.grammar.debates.outcome_words import CARRIED
from agendaparse.grammar.debates.pairing import (
    MAX_GAP_PARAGRAPHS,
    PrintedMotion,
    deciding_motions,
    is_conduct_of_debate,
    is_related,
    repeats,
)
from agendaparse.grammar.debates.questions import aim_of, is_part, without_aims
from agendaparse.grammar.debates.results import find_results
from agendaparse.grammar.decisions.cues import Cue
from agendaparse.grammar.decisions.paragraph_kinds import is_narrative, is_operative
from agendaparse.grammar.decisions.sentences import names_business, statements
from agendaparse.grammar.vocabulary import cached
from agendaparse.models import ResolutionBasis

MIN_WORDING_WORDS = 6  # of a motion without a verb

_PUT_FORWARD = regex.compile(  # "Cllr Ash was nominated" does not say that she was elected
    r"(?!(?i:that|to)\s).{2,80}\s(?:was|were)\s(?:\w+\s)?(?:nominated|proposed)(?:$|\s(?:as|for|to)\s)"
)
_OUTCOME_AT_END = regex.compile(
    rf"""
    (?r)                                                      # searched from the end
    (?: \s [-–] | , (?:\ and)? ) \s
    (?: this\ (?:\w+\ )? was\  | all\  )? (?:unanimously\ )?  # ", and this motion was carried."
    {CARRIED} (?:\ unanimously)? \.? $                        # " - agreed unanimously"
    """,
    regex.IX,
)


def printed_motions(item: OutlineItem) -> list[PrintedMotion]:
    """Return the motions of an item with the indexes of their blocks."""
    if not item.motions:
        return []
    # Blocks that were split from one source share it.
    indexes = {id(source): index for index, block in enumerate(item.body) for source in (block, *block.sources)}
    printed = []
    for motion in item.motions:
        places = [indexes[id(source)] for source in motion.sources if id(source) in indexes] or [-1]
        last = max(places) if motion.resolved_at is None else motion.resolved_at
        printed.append(
            PrintedMotion(min(places), last, motion.kind, motion.outcome, motion.text, motion.proposer is not None)
        )
    return printed


def set_out_after_votes(item: OutlineItem, motions: Sequence[PrintedMotion]) -> Iterator[Decision]:
    """Yield the wording that is printed without a cue under the vote that carried it: "That it be refused"."""
    carried = {motions[index].last: index for index in deciding_motions(motions)}
    in_motions = {index for motion in motions for index in range(motion.first, motion.last + 1)}
    for index, (above, block) in enumerate(pairwise(item.body), 1):
        if not block.text.startswith("That ") or index in in_motions:
            continue
        if [result.outcome for result in find_results(above.text) if result.outcome][-1:] != ["carried"]:
            continue
        if not any(has_move(below.text) and not find_results(below.text) for below in item.body[index : index + 2]):
            motion_index = carried.get(index - 1)
            basis: ResolutionBasis = "narrative" if motion_index is None else "motion"
            end = len(above.text)
            decision = Decision(
                Cue("resolved", end, end), above, "", index - 1, index, motion_index=motion_index, basis=basis
            )
            continue_below(decision, item.body, paragraph_starts(item.paragraphs))
            if decision.continuation:
                yield replace(decision, clauses=find_clauses(decision.text, above, decision.continuation))


def carried_motions(
    item: OutlineItem, motions: Sequence[PrintedMotion], found: Sequence[Decision]
) -> Iterator[Decision]:
    """Yield a decision for each carried motion that no other decision records."""
    linked = {recorded.motion_index for recorded in found}
    parts_of_carried = {part for whole in item.motions if whole.outcome == "carried" for part in whole.parts}
    first_in_block = {motion.first: index for index, motion in reversed(list(enumerate(motions)))}
    for index in deciding_motions(motions) or _replacing_amendment(motions, found):
        motion = motions[index]
        if index in linked or any(_may_record(recorded, motion) for recorded in near(found, motion.last)):
            continue
        if item.motions[index] in parts_of_carried or _is_part_of_next_decision(motions, index, found):
            continue
        after = index - first_in_block[motion.first]
        decision = None if _is_worded(motion) else _record_of(motion, item.body, after)
        decision = decision or (_wording(motion, item) if motion.text else None)
        if decision is None or is_conduct_of_debate(decision.text) or _is_of_committee(item, motion):
            continue
        if not any(_adds_nothing(decision, recorded) for recorded in near(found, decision.start)):
            yield replace(
                decision, motion_index=index, basis="motion", sources=[*decision.sources, *item.motions[index].sources]
            )


def _is_part_of_next_decision(motions: Sequence[PrintedMotion], index: int, found: Sequence[Decision]) -> bool:
    """Whether a vote is on a part of a motion, and a decision follows before anything else is moved."""
    part = motions[index]
    if part.has_mover or not is_part(part.text or ""):
        return False
    next_moved = next((motion.first for motion in motions[index + 1 :] if motion.has_mover), inf)
    return any(part.last < decision.start < next_moved for decision in near(found, part.last))


def _replacing_amendment(motions: Sequence[PrintedMotion], found: Sequence[Decision]) -> list[int]:
    """The index of a carried amendment that ends the item with no motion left to amend, and so is the decision."""
    if not motions or found or any(motion.kind != "amendment" and motion.outcome != "withdrawn" for motion in motions):
        return []
    return [len(motions) - 1] if motions[-1].outcome == "carried" and is_operative(motions[-1].text or "") else []


def _adds_nothing(record: Decision, other: Decision) -> bool:
    """Whether the record of a motion is the same words as another decision, or only the movers' line under it."""
    if position(record) == position(other):
        return record.text in other.text
    return other.motion_index is None and other.end == record.start and not names_business(record.text)


def _is_of_committee(item: OutlineItem, motion: PrintedMotion) -> bool:
    text = "".join(block.text for block in item.body[motion.last : motion.last + 1])
    results = find_results(text)
    return bool(results) and all(
        item.context.is_vote_of_committee(text[result.start : result.end]) for result in results
    )


def _is_worded(motion: PrintedMotion) -> bool:
    """Whether a motion has a wording that can stand alone, and not only a nominee or "the approval of the policy"."""
    text = motion.text or ""
    if text.startswith(("to be ", "they ", "it ")):  # its subject is before the movers
        return False
    if _PUT_FORWARD.match(text):
        return False
    is_clause = is_operative(text) or is_narrative(text) or text.lower().startswith(("to ", "that "))
    return is_clause or text.count(" ") >= MIN_WORDING_WORDS


def _wording(motion: PrintedMotion, item: OutlineItem) -> Decision:
    start = max(0, motion.first)
    text = _OUTCOME_AT_END.sub("", motion.text or "", count=1)
    block = (item.body or item.sources)[start]
    offset = max(0, block.text.find(text))
    clauses = find_clauses(text, block, ())
    return Decision(Cue("resolved", offset, offset), block, text, start, motion.last + 1, clauses=clauses)


def _record_of(motion: PrintedMotion, body: Sequence[Block], after: int) -> Decision | None:
    """The sentence that records a motion without wording: where it was moved, or else where it was carried.

    `after` is the number of earlier motions that start in the same block.
    """
    indexes = range(max(0, motion.first), motion.last + 1)
    for records in (has_move, find_results):
        found = [(index, *sentence) for index in indexes for sentence in _sentences_with(records, body[index].text)]
        if len(found) > after:
            index, start, text = found[after]
            record = Decision(Cue("resolved", start, start), body[index], text, index, index + 1)
            extended = with_antecedent(record, body)
            return record if _is_of_another_motion(body, extended.start) else extended
    return None


def _is_of_another_motion(body: Sequence[Block], index: int) -> bool:
    """Whether a block is announced as the wording of a motion that was withdrawn, or is another meeting's."""
    announcement = find_announcement(body[index - 1].text) if index else None
    return announcement is not None and announcement.wording is None and not announcement.may_wait


@cached(maxsize=8)  # for a paragraph with many motions
def _sentences_with(records: Callable[[str], object], text: str) -> list[tuple[int, str]]:
    return [(start, sentence) for start, sentence in statements(text) if records(sentence)]


def _may_record(decision: Decision, motion: PrintedMotion) -> bool:
    """Whether a decision may be the record of a motion that it is not linked to."""
    is_unlinked = decision.motion_index is None
    is_inside = motion.first <= decision.start <= motion.last
    if not (motion.text and names_business(motion.text)):
        is_formal = is_prominent(decision) and (is_unlinked or decision.start >= motion.last)
        is_above = (
            is_unlinked and bool(decision.continuation) and 0 <= motion.first - decision.end <= MAX_GAP_PARAGRAPHS
        )
        return is_formal or is_inside or is_above
    if decision.end <= motion.first:
        return False
    if is_unlinked and decision.basis == "cue":
        if is_inside or repeats(motion.text, decision.text):
            return True
        aim = aim_of(motion.text)
        is_same = (aim is not None and aim == aim_of(decision.text)) or does_the_same(motion.text, decision.text)
        return is_same and is_related(without_aims(motion.text), without_aims(decision.text))
    is_free = is_unlinked or bool(decision.clauses)  # each clause may have had its own vote
    return is_free and repeats(motion.text, decision.text)
