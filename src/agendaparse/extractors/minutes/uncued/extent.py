"""Where a decision starts, when its own words do not say all of it."""

from bisect import bisect_left
from collections.abc import Iterator, Sequence
from dataclasses import replace
from itertools import islice

from agendaparse.document import Block
from agendaparse.document.texts import sources_of
from agendaparse.extractors.minutes.blocks import cues_in
from agendaparse.extractors.minutes.body.decisions import Decision
from agendaparse.extractors.minutes.body.rows import with_semicolon
from agendaparse.extractors.minutes.debate.wording import approved_before
from agendaparse.extractors.minutes.outline import OutlineItem
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.debates.results import find_results
from agendaparse.grammar.decisions.cues import Cue
from agendaparse.grammar.decisions.paragraph_kinds import is_only_verb, is_operative
from agendaparse.grammar.decisions.predicates import has_past_form
from agendaparse.grammar.decisions.sentences import names_business, proposes, statements
from agendaparse.grammar.sentences import ends_clause, has_subject_heading, last_sentence
from agendaparse.grammar.tables.payments import has_money

MAX_ANTECEDENT_CHARS = 500  # of the text that "This was agreed" refers to
MAX_ANTECEDENT_SENTENCES = 3
NEARBY_DECISIONS = 8  # compared with a new one, to see whether it repeats them

_ALL_APPROVED = regex.compile(r"(?i)\ball (?:approved|agreed|authorised)\b")


def position(decision: Decision) -> tuple[int, int]:
    """Return the block and the offset at which a decision starts."""
    return decision.start, decision.cue.start


def near(decisions: Sequence[Decision], index: int) -> Sequence[Decision]:
    """Return the few decisions around a block, of some that are in printed order."""
    at = bisect_left(decisions, index, key=lambda decision: decision.start)
    return decisions[max(0, at - NEARBY_DECISIONS) : at + NEARBY_DECISIONS]


def with_start(decision: Decision, body: Sequence[Block]) -> Decision:
    """Extend a decision back over a line break in its sentence, or over the payments that are "all approved"."""
    while decision.start and not decision.cue.start:
        above = body[decision.start - 1]
        text = decision.inline_text
        if above.table is not None or above.emphasised or not above.text or has_past_form(last_sentence(above.text)):
            break
        is_wrapped = text[0].islower() and decision.first.label is None and not ends_clause(above.text)
        is_listed = _ALL_APPROVED.search(text) and has_money(above.text) and not has_past_form(above.text)
        if not (is_wrapped or is_listed):
            break
        start = 0 if is_listed else len(above.text) - len(last_sentence(above.text))
        words = above.text[start:]
        if not is_wrapped and decision.first.label is None and has_money(text):
            words = with_semicolon(words)
        decision = replace(
            decision,
            cue=replace(decision.cue, start=start, end=start),
            first=above,
            inline_text=" ".join(filter(None, [words, decision.first.label, text])),
            start=decision.start - 1,
            sources=list(sources_of(body[decision.start - 1 : decision.end])),
        )
    return decision


def with_title(decision: Decision, item: OutlineItem) -> Decision:
    """Restore a subject that is also the run-in title of its item: "Minutes" before "of 4 May were approved"."""
    is_first = decision.basis != "cue" and position(decision) == (0, 0)
    if not (is_first and item.title and decision.inline_text.startswith(("of ", "was ", "were "))):
        return decision
    sources = decision.sources or list(sources_of([decision.first, *decision.continuation]))
    return replace(decision, inline_text=f"{item.title} {decision.inline_text}", sources=[*item.sources, *sources])


def with_subject(decision: Decision, previous: Decision | None) -> Decision:
    """Extend a decision that is only a verb ("it was resolved to pay") back to the words that say what it is about.

    They are in its own sentence or an earlier one of its paragraph, but not in the `previous` decision.
    """
    if decision.basis != "cue" or decision.continuation or not is_only_verb(decision.text):
        return decision
    text = decision.first.text
    verb_start = text.find(decision.text, decision.cue.end)
    taken = 0
    if previous is not None and previous.first is decision.first:
        taken = previous.cue.end + len(previous.inline_text)
    starts = [start for start, _ in statements(text[: max(verb_start, 0)]) if start >= taken]
    nearest = starts[-MAX_ANTECEDENT_SENTENCES - 1 :]  # the last one is its own
    if "pay" in decision.text:  # a remark may come between the amount and the decision
        nearest = [start for start in nearest if has_money(text[start:verb_start])] or nearest
    for start in reversed(nearest):
        words = text[start : decision.cue.start]
        if len(words) <= MAX_ANTECEDENT_CHARS and (names_business(words) or has_subject_heading(words)):
            return replace(decision, subject=text[start:verb_start])
    if starts and starts[-1] < decision.cue.start:
        return replace(decision, subject=text[starts[-1] : verb_start])
    return decision


def with_antecedent(decision: Decision, body: Sequence[Block]) -> Decision:
    """Extend "This was agreed" back to the sentence that proposes something, or else to the one before it."""
    if decision.continuation or names_business(decision.inline_text):
        return decision
    earlier = list(islice(_extended_back(decision, body), MAX_ANTECEDENT_SENTENCES))
    for sentence, extended in earlier:
        if extended.first is earlier[0][1].first and (proposes(sentence) or is_operative(sentence)):
            return extended
    return earlier[0][1] if earlier else decision


def _extended_back(decision: Decision, body: Sequence[Block]) -> Iterator[tuple[str, Decision]]:
    """Yield each earlier sentence that names some business, with the decision that would start at it."""
    text = decision.inline_text
    is_named = False
    for index in range(decision.start, -1, -1):
        block = body[index]
        if block.table is not None or cues_in(block):
            return
        end = decision.cue.start if index == decision.start else len(block.text)
        window = max(0, end - MAX_ANTECEDENT_CHARS)
        for offset, sentence in reversed(list(statements(block.text[window:end]))):
            text = f"{sentence.strip()} {text}"
            if len(text) > MAX_ANTECEDENT_CHARS or (is_named and (find_results(sentence) or approved_before(sentence))):
                return
            if names_business(sentence):
                cue = Cue("resolved", window + offset, window + offset)
                is_named = True
                sources = list(sources_of(body[index : decision.end])) if index < decision.start else []
                yield sentence, replace(decision, cue=cue, first=block, inline_text=text, start=index, sources=sources)
