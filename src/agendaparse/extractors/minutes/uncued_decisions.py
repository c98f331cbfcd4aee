"""Add the decisions of a minute that have no cue: those in its narrative, and carried motions.

Each decision is recorded once. A cue is preferred to a sentence, and a sentence that says what was decided to a motion.
"""

from __future__ import annotations

from bisect import bisect_left
from collections.abc import Callable, Iterator, Sequence, Set
from dataclasses import replace
from itertools import pairwise

from agendaparse.document import Block, RoleName
from agendaparse.document.texts import sources_of
from agendaparse.extractors.minutes.blocks import cues_in, is_standalone_cue
from agendaparse.extractors.minutes.body.clauses import find_clauses
from agendaparse.extractors.minutes.body.continuation import refers_below
from agendaparse.extractors.minutes.body.decisions import Decision, continue_below
from agendaparse.extractors.minutes.body.false_cues import is_prominent
from agendaparse.extractors.minutes.body.paragraphs import paragraph_starts
from agendaparse.extractors.minutes.body.quotations import inside_quotations, starts_quotation
from agendaparse.extractors.minutes.outline import OutlineItem
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.debates.decision_sentences import (
    Evidence,
    ItemContext,
    find_decision_sentences,
    names_business,
    statements,
)
from agendaparse.grammar.debates.decisions import Cue
from agendaparse.grammar.debates.motions import has_move, mentions_move
from agendaparse.grammar.debates.narrative import is_action, is_afterword, is_narrative, is_operative
from agendaparse.grammar.debates.pairing import (
    MAX_GAP_PARAGRAPHS,
    PrintedMotion,
    PrintedResolution,
    deciding_motions,
    is_conduct_of_debate,
    pair_resolutions,
    repeats,
    rephrases,
)
from agendaparse.grammar.debates.predicates import has_past_form
from agendaparse.grammar.debates.results import find_results
from agendaparse.grammar.line_breaks import needs_next_word
from agendaparse.grammar.sentences import ends_clause, first_sentence, is_finished, is_unfinished, last_sentence
from agendaparse.grammar.tables.payments import has_money
from agendaparse.grammar.vocabulary import cached
from agendaparse.models import ResolutionBasis

MAX_ANTECEDENT_CHARS = 400  # of the sentence that "This was agreed" refers to
MIN_WORDING_WORDS = 6  # of a motion without a verb
NEARBY_DECISIONS = 8  # compared with a new one, to see whether it repeats them

_ALL_APPROVED = regex.compile(r"(?i)\ball (?:approved|agreed|authorised)\b")
_FIGURES = regex.compile(r"\d+")
_OUTCOME_AT_END = regex.compile(
    r"(?ir)(?:\s[-–]|,(?: and)?)\s"
    r"(?:this (?:\w+ )?was |all )?(?:unanimously )?(?:agreed|carried|passed)(?: unanimously)?\.?$"
)
_ON_THE_REPORT = regex.compile(  # what this meeting does itself, when it hears of another
    r"(?i)\b(?:council(?:lors)?|members|minutes|report|recommendations?|record|adopted|noted|it was)\b"
)
_OPEN_NAME = regex.compile(r"\bthe \p{Lu}\p{Ll}+$")  # "the Bowls" above "Club"
_SUBJECT_HEADING = regex.compile(r"\p{Lu}[^.:–—]{2,60}(?:\s[-–—]|:)\s")  # "Precept – It was agreed"


def all_decisions(item: OutlineItem, context: ItemContext) -> list[Decision]:
    """Return the cued decisions of an item and its others, in printed order and linked to their motions."""
    motions = _printed_motions(item)
    found = _linked(item.decisions, motions, set())
    found = found or list(_set_out_after_votes(item, motions))
    narrated = list(_narrated(replace(item, decisions=found), context, motions))
    found += _linked(narrated, motions, {one.motion_index for one in found})
    found.sort(key=_position)
    found += list(_carried_motions(item, motions, found))
    if context.reports_other_meeting:
        found = [one for one in found if one.basis == "cue" or _ON_THE_REPORT.search(one.text)]
    return sorted(found, key=_position)


def _position(decision: Decision) -> tuple[int, int]:
    return decision.start, decision.cue.start


def _printed_motions(item: OutlineItem) -> list[PrintedMotion]:
    if not item.motions:
        return []
    # Blocks that were split from one source share it.
    indexes = {id(source): index for index, block in enumerate(item.body) for source in (block, *block.sources)}
    printed = []
    for one in item.motions:
        places = [indexes[id(source)] for source in one.sources if id(source) in indexes] or [-1]
        last = max(places) if one.resolved_at is None else one.resolved_at
        printed.append(PrintedMotion(min(places), last, one.kind, one.outcome, one.text, one.proposer is not None))
    return printed


def _linked(decisions: Sequence[Decision], motions: Sequence[PrintedMotion], taken: Set[int | None]) -> list[Decision]:
    """Return the decisions with the indexes of their motions, other than those that are taken."""
    if not (decisions and motions):
        return list(decisions)
    free = [one._replace(outcome=None) if index in taken else one for index, one in enumerate(motions)]
    indexes = pair_resolutions(free, [PrintedResolution(one.start, one.end - 1, one.text) for one in decisions])
    return [
        replace(one, motion_index=index) if index is not None and _is_about(one, motions[index]) else one
        for one, index in zip(decisions, indexes, strict=True)
    ]


def _is_about(decision: Decision, motion: PrintedMotion) -> bool:
    """Whether a decision can record the motion beside it. The next sentence of a paragraph may be other business."""
    if decision.basis == "cue" or not motion.text or not names_business(motion.text):
        return True
    is_in_paragraph = motion.first == decision.start == motion.last
    return (
        not is_in_paragraph
        or repeats(motion.text, decision.text)
        or bool(find_results(decision.text))
        or mentions_move(decision.text)
        or repeats(decision.text, motion.text)
    )


def _set_out_after_votes(item: OutlineItem, motions: Sequence[PrintedMotion]) -> Iterator[Decision]:
    """Yield the wording that is printed without a cue under the vote that carried it: "That it be refused"."""
    carried = {motions[index].last: index for index in deciding_motions(motions)}
    in_motions = {index for one in motions for index in range(one.first, one.last + 1)}
    for index, (above, block) in enumerate(pairwise(item.body), 1):
        if not block.text.startswith("That ") or index in in_motions:
            continue
        if [one.outcome for one in find_results(above.text) if one.outcome][-1:] != ["carried"]:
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


def _narrated(item: OutlineItem, context: ItemContext, motions: Sequence[PrintedMotion]) -> Iterator[Decision]:
    """Yield the sentences that record a decision which no cue or motion records."""
    found = list(_sentences(item, context))
    decided = [*item.decisions, *(one for one, evidence in found if evidence is Evidence.DECISION)]
    last_decided = max((one.start for one in decided), default=-1)
    # There "This was agreed" is the result of a vote on something that is recorded already.
    voted = {index for one in motions if one.outcome for index in range(one.first, one.last + 2)}
    after_decision = {index for one in decided for index in (one.end - 1, one.end)}
    for one, evidence in found:
        if evidence is Evidence.NOTING and one.start < last_decided and not one.first.label:
            continue
        if evidence is Evidence.SIGNING and (decided or any(motion.outcome and motion.text for motion in motions)):
            continue
        if one.start in voted and (evidence is Evidence.ASSENT or not names_business(one.text)):
            continue
        if evidence is Evidence.ASSENT:
            if one.start in after_decision and not names_business(one.text):
                continue
            one = _with_antecedent(one, item.body)
        one = _with_start(one, item.body)
        is_repeated = any(_is_repeated_by(one, other) for other in _near(item.decisions, one.start))
        if not is_repeated and not is_conduct_of_debate(one.text):
            yield one


def _is_repeated_by(sentence: Decision, cued: Decision) -> bool:
    follows = cued.start == sentence.start and cued.cue.start > sentence.cue.start
    return repeats(sentence.text, cued.text) or (follows and repeats(_FIGURES.sub("", cued.text), sentence.text))


def _with_start(decision: Decision, body: Sequence[Block]) -> Decision:
    """Extend a decision back over a line break in its sentence, or over the payments that are "all approved"."""
    while decision.start and not decision.cue.start and decision.first.label is None:
        above, text = body[decision.start - 1], decision.inline_text
        if above.table is not None or above.emphasised or not above.text or has_past_form(last_sentence(above.text)):
            break
        is_wrapped = text[0].islower() and not ends_clause(above.text)
        is_listed = _ALL_APPROVED.search(text) and has_money(above.text) and not has_past_form(above.text)
        if not (is_wrapped or is_listed):
            break
        start = 0 if is_listed else len(above.text) - len(last_sentence(above.text))
        decision = replace(
            decision,
            cue=replace(decision.cue, start=start, end=start),
            first=above,
            inline_text=f"{above.text[start:]} {text}",
            start=decision.start - 1,
            sources=list(sources_of(body[decision.start - 1 : decision.end])),
        )
    return decision


def _near(decisions: Sequence[Decision], index: int) -> Sequence[Decision]:
    at = bisect_left(decisions, index, key=lambda one: one.start)
    return decisions[max(0, at - NEARBY_DECISIONS) : at + NEARBY_DECISIONS]


def _sentences(item: OutlineItem, context: ItemContext) -> Iterator[tuple[Decision, Evidence]]:
    """Yield a decision for each deciding sentence that is outside the wording of resolutions and motions."""
    body = item.body
    skipped = _settled(item) | inside_quotations(body)
    skipped.update(index for one in item.decisions for index in range(one.start + 1, one.end))
    wording = " ".join(one.text or "" for one in item.motions)
    for index, block in enumerate(body):
        if index in skipped or block.table is not None or starts_quotation(block) or is_standalone_cue(block):
            continue
        cued = [(one.cue.start, one.cue.end + len(one.inline_text)) for one in item.decisions if one.start == index]
        for start, end, evidence in find_decision_sentences(block.text, context):
            text = block.text[start:end]
            is_taken = text.rstrip(".") in wording or any(low < end and start < high for low, high in cued)
            if is_taken or evidence is Evidence.DOUBTFUL:
                continue
            cue = Cue("noted" if evidence is Evidence.NOTING else "resolved", start, start)
            decision = Decision(cue, block, text, index, index + 1, basis="narrative")
            is_last, below = end >= len(block.text), body[index + 1 : index + 2]
            if is_last and (rest := _wrapped_rest(text, block, below)):
                decision.inline_text, decision.sources = f"{text} {rest}", list(sources_of(body[index : index + 2]))
            elif is_last and (block.has_role(RoleName.CAPTION) or _goes_on(text, below)):
                continue_below(decision, body, paragraph_starts(item.paragraphs))
                decision.clauses = find_clauses(decision.text, block, decision.continuation)
                skipped.update(range(index, decision.end))
            if decision.continuation or names_business(text) or not is_unfinished(text):  # more than a lead-in
                yield decision, evidence


def _wrapped_rest(sentence: str, block: Block, below: Sequence[Block]) -> str:
    """The end of a sentence that was cut by a page break, or by a typist who ends each line by hand."""
    after = next((one for one in below if one.table is None and one.label is None and not one.emphasised), None)
    if after is None or not sentence[-1].isalpha() or refers_below(sentence):
        return ""
    rest = first_sentence(after.text)
    is_open = (
        rest[:1].islower()
        or needs_next_word(sentence)
        or (len(block.lines) == 1 and _OPEN_NAME.search(sentence) and not is_narrative(rest))
    )
    return rest if is_open and not is_unfinished(rest) else ""


def _goes_on(sentence: str, below: Sequence[Block]) -> bool:
    """Whether the last sentence of a block introduces a list, or is cut by a page break."""
    is_cut = not is_finished(sentence) and any(block.text[:1].islower() and not block.label for block in below)
    return is_cut or is_unfinished(sentence) or refers_below(sentence)


def _with_antecedent(decision: Decision, body: Sequence[Block]) -> Decision:
    """Extend "This was agreed" back to the sentence that says what was agreed, if that is near."""
    text = decision.inline_text
    if names_business(text):
        return decision
    for index in range(decision.start, -1, -1):
        block = body[index]
        end = decision.cue.start if index == decision.start else len(block.text)
        window = max(0, end - MAX_ANTECEDENT_CHARS)
        for offset, sentence in reversed(list(statements(block.text[window:end]))):
            text = f"{sentence.strip()} {text}"
            if len(text) > MAX_ANTECEDENT_CHARS or block.table is not None or cues_in(block):
                return decision
            if names_business(sentence):
                cue = Cue("resolved", window + offset, window + offset)
                sources = list(sources_of(body[index : decision.end])) if index < decision.start else []
                return replace(decision, cue=cue, first=block, inline_text=text, start=index, sources=sources)
    return decision


def _settled(item: OutlineItem) -> set[int]:
    """The blocks of the discussion that a formal resolution settles, and of the reasons that are given for it."""
    body, settled = item.body, set[int]()
    for decision in item.decisions:
        if is_prominent(decision):
            for index in range(decision.start, -1, -1):
                is_known = index in settled
                settled.add(index)
                if is_known or _starts_business(body[index]):
                    break
    in_reasons = False
    for index in range(item.decisions[0].end if item.decisions else len(body), len(body)):
        text = body[index].text
        in_reasons = (is_afterword(text) and not is_action(text)) or (in_reasons and not _starts_business(body[index]))
        if in_reasons:
            settled.add(index)
    return settled


def _starts_business(block: Block) -> bool:
    """Whether a block starts a lettered or numbered part of the minute that has a subject of its own."""
    return block.number is not None and bool(block.emphasised or block.lead or _SUBJECT_HEADING.match(block.text))


def _carried_motions(
    item: OutlineItem, motions: Sequence[PrintedMotion], found: Sequence[Decision]
) -> Iterator[Decision]:
    """Yield a decision for each carried motion that no other decision records."""
    linked = {one.motion_index for one in found}
    first_in_block = {motion.first: index for index, motion in reversed(list(enumerate(motions)))}
    for index in deciding_motions(motions):
        motion = motions[index]
        if index in linked or any(_may_record(one, motion) for one in _near(found, motion.last)):
            continue
        after = index - first_in_block[motion.first]
        decision = None if _is_worded(motion) else _record_of(motion, item.body, after)
        decision = decision or (_wording(motion, item) if motion.text else None)
        if decision is not None and not is_conduct_of_debate(decision.text):
            yield replace(
                decision, motion_index=index, basis="motion", sources=[*decision.sources, *item.motions[index].sources]
            )


def _is_worded(motion: PrintedMotion) -> bool:
    """Whether a motion has a wording that can stand alone, and not only a nominee or "the approval of the policy"."""
    text = motion.text or ""
    is_clause = is_operative(text) or is_narrative(text) or text.lower().startswith(("to ", "that "))
    return is_clause or text.count(" ") >= MIN_WORDING_WORDS


def _wording(motion: PrintedMotion, item: OutlineItem) -> Decision:
    start, text = max(0, motion.first), _OUTCOME_AT_END.sub("", motion.text or "", count=1)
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
        found = [(index, *one) for index in indexes for one in _sentences_with(records, body[index].text)]
        if len(found) > after:
            index, start, text = found[after]
            return _with_antecedent(Decision(Cue("resolved", start, start), body[index], text, index, index + 1), body)
    return None


@cached(maxsize=8)  # for a paragraph with many motions
def _sentences_with(records: Callable[[str], object], text: str) -> list[tuple[int, str]]:
    return [(start, sentence) for start, sentence in statements(text) if records(sentence)]


def _may_record(decision: Decision, motion: PrintedMotion) -> bool:
    """Whether a decision may be the record of a motion that it is not linked to."""
    is_unlinked, is_inside = decision.motion_index is None, motion.first <= decision.start <= motion.last
    if not (motion.text and names_business(motion.text)):
        is_formal = is_prominent(decision) and (is_unlinked or decision.start >= motion.last)
        is_above = (
            is_unlinked and bool(decision.continuation) and 0 <= motion.first - decision.end <= MAX_GAP_PARAGRAPHS
        )
        return is_formal or is_inside or is_above
    if decision.end <= motion.first:
        return False
    if is_unlinked and decision.basis == "cue":
        return is_inside or repeats(motion.text, decision.text) or rephrases(motion.text, decision.text)
    is_free = is_unlinked or bool(decision.clauses)  # each clause may have had its own vote
    return is_free and repeats(motion.text, decision.text)
