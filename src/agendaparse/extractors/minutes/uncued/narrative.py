"""The decisions that a minute records in sentences of its narrative."""

from collections.abc import Iterator, Sequence

from agendaparse.document import Block, RoleName
from agendaparse.extractors.minutes.blocks import is_standalone_cue
from agendaparse.extractors.minutes.body.decisions import Decision, continue_below, with_clauses
from agendaparse.extractors.minutes.body.defeated_clauses import notes_on_decisions
from agendaparse.extractors.minutes.body.paragraphs import paragraph_starts
from agendaparse.extractors.minutes.body.quotations import inside_quotations, starts_quotation
from agendaparse.extractors.minutes.outline import OutlineItem
from agendaparse.extractors.minutes.uncued.extent import near, with_antecedent, with_start
from agendaparse.extractors.minutes.uncued.settled import (
    discussion_blocks,
    is_on_minutes,
    is_other_matter,
    may_have_other_matter,
    reason_blocks,
)
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.debates.motions import find_moves
from agendaparse.grammar.debates.pairing import PrintedMotion, is_conduct_of_debate, repeats
from agendaparse.grammar.debates.results import find_results
from agendaparse.grammar.decisions.cues import Cue
from agendaparse.grammar.decisions.predicates import has_past_form
from agendaparse.grammar.decisions.sentences import (
    ItemContext,
    find_decision_sentences,
    has_deciding_verb,
    names_business,
    proposes,
)
from agendaparse.grammar.decisions.verdicts import Evidence
from agendaparse.grammar.sentences import is_finished, is_unfinished, refers_below

_FIGURES = regex.compile(r"\d+")


def narrated_decisions(item: OutlineItem, motions: Sequence[PrintedMotion]) -> Iterator[Decision]:
    """Yield the sentences that record a decision which no cue or motion records."""
    found = list(_sentences(item))
    if not found:
        return
    recorded = _Recorded(item, motions, [decision for decision, evidence in found if evidence is Evidence.DECISION])
    for sentence, evidence in found:
        if recorded.covers(sentence, evidence):
            continue
        decision = with_start(sentence, item.body)
        if evidence is Evidence.ASSENT or (evidence is Evidence.DECISION and proposes(decision.text)):
            decision = with_start(with_antecedent(decision, item.body), item.body)
        is_repeated = any(_is_repeated_by(decision, cued) for cued in near(item.decisions, decision.start))
        if not is_repeated and not is_conduct_of_debate(decision.text):
            yield decision


class _Recorded:
    """The clear decisions and the votes of a minute, which make weaker sentences redundant."""

    def __init__(self, item: OutlineItem, motions: Sequence[PrintedMotion], narrated: Sequence[Decision]) -> None:
        decisions = [*item.decisions, *narrated]
        voted = [motion for motion in motions if motion.outcome]
        self._has_approval = any(decision.basis != "cue" or is_on_minutes(decision) for decision in decisions)
        self._has_worded_vote = any(motion.text for motion in voted)
        self._last_start = max((decision.start for decision in decisions), default=-1)
        self._near_vote = {index for motion in voted for index in range(motion.first, motion.last + 2)}
        self._after_decision = {index for decision in decisions for index in (decision.end - 1, decision.end)}

    def covers(self, sentence: Decision, evidence: Evidence) -> bool:
        """Whether a sentence adds no decision: "This was agreed" after a vote, or a point noted before a decision."""
        if evidence is Evidence.NOTING and sentence.start < self._last_start and not sentence.first.label:
            return True
        if evidence is Evidence.SIGNING and (self._has_approval or self._has_worded_vote):
            return True
        is_assent = evidence is Evidence.ASSENT
        if sentence.start in self._near_vote:
            return is_assent or not names_business(sentence.text)
        return is_assent and sentence.start in self._after_decision and not names_business(sentence.text)


def _is_repeated_by(sentence: Decision, cued: Decision) -> bool:
    follows = cued.start == sentence.start and cued.cue.start > sentence.cue.start
    return repeats(sentence.text, cued.text) or (follows and repeats(_FIGURES.sub("", cued.text), sentence.text))


def _sentences(item: OutlineItem) -> Iterator[tuple[Decision, Evidence]]:
    """Yield a decision for each deciding sentence that is outside the wording of resolutions and motions."""
    body = item.body
    discussion = discussion_blocks(item)
    skipped = reason_blocks(item) | inside_quotations(body)
    skipped.update(index for index in discussion if not may_have_other_matter(body[index], item))
    skipped.update(index for cued in item.decisions for index in range(cued.start + 1, cued.end))
    skipped.update(notes_on_decisions(body, [cued.end for cued in item.decisions if cued.clauses]))
    wording = " ".join(motion.text or "" for motion in item.motions)
    for index, block in enumerate(body):
        if index in skipped or block.table is not None or starts_quotation(block):
            continue
        if not has_deciding_verb(block.text) or is_standalone_cue(block):
            continue
        for start, end, evidence in _unclaimed_sentences(item, index, wording):
            text = block.text[start:end]
            if index in discussion and not (evidence is Evidence.DECISION and is_other_matter(text, index, item)):
                continue
            cue = Cue("noted" if evidence is Evidence.NOTING else "resolved", start, start)
            decision = Decision(cue, block, text, index, index + 1, basis="narrative")
            is_last = end >= len(block.text)
            if is_last and (block.has_role(RoleName.CAPTION) or _goes_on(text, body[index + 1 : index + 2])):
                continue_below(decision, body, paragraph_starts(item.paragraphs))
                decision = with_clauses(decision, body)
                skipped.update(range(index, decision.end))
            if decision.continuation or names_business(text) or not is_unfinished(text):  # more than a lead-in
                yield decision, evidence


def _unclaimed_sentences(item: OutlineItem, index: int, wording: str) -> Iterator[tuple[int, int, Evidence]]:
    """Yield the offsets of a block's deciding sentences that follow no cue and are not in the motions' `wording`."""
    block = item.body[index]
    for start, end, evidence in find_decision_sentences(block.text, item.context):
        text = block.text[start:end]
        if evidence is Evidence.DOUBTFUL or text.rstrip(".") in wording:
            continue
        in_block = (cued for cued in item.decisions if cued.start == index)
        is_cued = any(cued.cue.start < end and start < cued.cue.end + len(cued.inline_text) for cued in in_block)
        if not is_cued and not _is_only_moved(text, item.context):
            yield start, end, evidence


def _is_only_moved(sentence: str, context: ItemContext) -> bool:
    """Whether the only verb of deciding in a sentence is in the wording of a motion: "... and permission granted"."""
    wordings = [move.text for move in find_moves(sentence) if move.formal and " be " in (move.text or "")]
    is_unvoted = bool(wordings) and not find_results(sentence) and "agreed" not in sentence
    return is_unvoted and not any(find_decision_sentences(sentence.replace(wordings[0] or "", ""), context))


def _goes_on(sentence: str, below: Sequence[Block]) -> bool:
    """Whether the last sentence of a block introduces a list, or is cut by a page break."""
    is_cut = not is_finished(sentence) and any(block.text[:1].islower() and not block.label for block in below)
    is_colon = sentence.endswith(";") and has_past_form(sentence.split()[-1])  # other semicolons end a point
    leads_in = is_colon or is_unfinished(sentence.removesuffix(";"))
    return is_cut or leads_in or refers_below(sentence)
