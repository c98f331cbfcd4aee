"""Drop what has a decision cue but is not a decision of the meeting, judged against the rest of its minute."""

from __future__ import annotations

from collections.abc import Sequence
from itertools import zip_longest
from typing import TYPE_CHECKING

from agendaparse.document import Block
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.debates.motions import find_moves, has_move, mentions_move
from agendaparse.grammar.decisions.advice import (
    adopts_advice,
    advises_outcome,
    is_advice_cue,
    is_plain_recommended,
    recommends_formally,
    repeats_advice,
)
from agendaparse.grammar.decisions.predicates import find_predicates, is_dated
from agendaparse.grammar.decisions.sentences import ItemContext, is_opinion, is_speculation
from agendaparse.grammar.sentences import is_unfinished, last_sentence

if TYPE_CHECKING:
    from agendaparse.extractors.minutes.body.decisions import Decision

MAX_BLOCKS_AFTER_NOTING = 2  # with more text after it, "The Committee noted the report" only introduces the item

_DISCUSSION = regex.compile(r"\b(?:points|comments|discussion|debate)\b", regex.IGNORECASE)
_NO_SUBJECT = regex.compile(r"it was|^agreed", regex.IGNORECASE)


def without_false_cues(decisions: Sequence[Decision], body: Sequence[Block], context: ItemContext) -> list[Decision]:
    """Return the decisions of a minute without excerpts, those of other meetings, narrative and officers' advice."""
    own = [decision for decision in _without_excerpts(decisions) if not _is_of_other_meeting(decision, context)]
    return _without_advice(_without_narrative(own, body), body)


def _is_of_other_meeting(decision: Decision, context: ItemContext) -> bool:
    """Check "At the last meeting it was RESOLVED" and "The County Council resolved"."""
    cue = last_sentence(decision.printed_cue.rstrip())
    if not decision.cue.start or " and " in cue:  # "In May the gate broke and it was RESOLVED"
        return False
    is_earlier = is_dated(cue) or (not decision.cue.punctuated and is_dated(decision.inline_text))
    return is_earlier or any(context.is_other_council(predicate.body or "") for predicate in find_predicates(cue)[-1:])


def _without_excerpts(decisions: Sequence[Decision]) -> list[Decision]:
    """Drop a decision that a web page cuts short with an ellipsis, if the minute also has it in full."""
    texts = [decision.text for decision in decisions]

    def is_excerpt(text: str) -> bool:
        start = text.rstrip(".… ")
        return text.endswith(("...", "…")) and any(other != text and other.startswith(start) for other in texts)

    return [decision for decision, text in zip(decisions, texts, strict=True) if not is_excerpt(text)]


def _without_narrative(decisions: list[Decision], body: Sequence[Block]) -> list[Decision]:
    """Drop informal cues that only report the discussion: those before the minute's formal decision, or in a list."""
    formal = [decision for decision in decisions if decision.cue.verb == "resolved" and is_prominent(decision)]
    last_decided = max((decision.start for decision in decisions if not decision.cue.in_text), default=-1)

    def is_narrative(decision: Decision) -> bool:
        if decision.cue.in_text:
            introduces = len(body) - decision.end > MAX_BLOCKS_AFTER_NOTING and " received " in decision.inline_text
            return decision.start < last_decided or introduces
        if _is_shared_opinion(decision, body):
            return True
        if _is_formal(decision) or not formal or mentions_move(decision.first.text):
            return False
        return decision.first.label is not None or decision.start < formal[-1].start

    return [decision for decision in decisions if not is_narrative(decision)]


def _is_shared_opinion(decision: Decision, body: Sequence[Block]) -> bool:
    """Return whether an informal cue introduces a view: "Members agreed that it was a pity".

    "It was agreed that" is nearly a formula, so its view must also be speculation, or a point in a discussion.
    """
    cue = decision.cue
    if not cue.starts_paragraph or cue.formal or decision.continuation or not is_opinion(decision.first.text):
        return False
    if not _NO_SUBJECT.search(decision.printed_cue) or is_speculation(decision.inline_text):
        return True
    lead_in = next((block.text for block in reversed(body[: decision.start]) if block.label is None), "")
    return decision.first.label is not None and is_unfinished(lead_in) and _DISCUSSION.search(lead_in) is not None


def _is_formal(decision: Decision) -> bool:
    """Return whether a cue cannot be narrative. "The Committee decided that it had heard enough" can."""
    is_plain_verb = decision.first.text.startswith(("decided", "determined"), decision.cue.start)
    return decision.cue.formal and (decision.cue.punctuated or not is_plain_verb)


def _without_advice(decisions: Sequence[Decision], body: Sequence[Block]) -> list[Decision]:
    """Drop the recommendations that were made to the meeting, which minutes copy from the report with their cue."""
    return [
        decision
        for decision, following in zip_longest(decisions, decisions[1:])
        if not (decision.cue.verb == "recommended" and following and _is_advice(decision, following, body))
    ]


def _is_advice(recommendation: Decision, following: Decision, body: Sequence[Block]) -> bool:
    """Return whether the meeting decides on a recommendation, which is therefore not its own.

    That is so if the next decision adopts or repeats it, or if it has an officer's cue. A plain "RECOMMENDED" is also
    advice if the meeting words its own recommendations differently, or if a motion is moved directly after it.
    """
    cue = recommendation.printed_cue
    next_cue = following.printed_cue
    if adopts_advice(recommendation.text):
        return False
    if adopts_advice(following.text) or (is_advice_cue(cue) and not is_advice_cue(next_cue)):
        return True
    if following.cue.verb == "recommended":
        return is_plain_recommended(cue) and recommends_formally(next_cue)
    if repeats_advice(following.text, recommendation.text) or advises_outcome(recommendation.text):
        return True
    return is_plain_recommended(cue) and _is_moved_only_after(recommendation, following, body)


def _is_moved_only_after(recommendation: Decision, following: Decision, body: Sequence[Block]) -> bool:
    """Return whether a motion with its own wording directly follows a recommendation that nobody had moved."""
    above = body[max(0, recommendation.start - 1) : recommendation.start + 1]
    if recommendation.end > following.start or any(has_move(block.text) for block in above):
        return False
    return any(move.text for move in find_moves(body[recommendation.end].text))


def is_prominent(decision: Decision) -> bool:
    """Return whether a decision is set apart from the narrative, by capitals or as a paragraph of its own."""
    return decision.cue.capitals or (
        decision.cue.starts_paragraph and (decision.cue.punctuated or not decision.inline_text)
    )
