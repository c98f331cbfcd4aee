"""Add the decisions of a minute that have no cue: those in its narrative, and carried motions.

Each decision is recorded once. A cue is preferred to a sentence, and a sentence that says what was decided to a motion.
"""

from collections.abc import Sequence, Set
from dataclasses import replace

from agendaparse.extractors.minutes.body.clauses import find_bulleted_clauses
from agendaparse.extractors.minutes.body.decisions import Decision
from agendaparse.extractors.minutes.debate.wording import approved_before
from agendaparse.extractors.minutes.outline import OutlineItem
from agendaparse.extractors.minutes.uncued.extent import position, with_subject, with_title
from agendaparse.extractors.minutes.uncued.motions import carried_motions, printed_motions, set_out_after_votes
from agendaparse.extractors.minutes.uncued.narrative import narrated_decisions
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.debates.motions import mentions_move
from agendaparse.grammar.debates.pairing import PrintedMotion, PrintedResolution, is_related, pair_resolutions, repeats
from agendaparse.grammar.debates.results import elected_after, find_results
from agendaparse.grammar.decisions.sentences import names_business
from agendaparse.grammar.sentences import first_sentence

_ON_THE_REPORT = regex.compile(  # what this meeting does itself, when it hears of another
    r"(?i)\b(?:council(?:lors)?|members|minutes|report|recommendations?|record|adopted|noted|it was)\b"
)
_AT_OWN_MEETING = regex.compile(r"(?i)at (?:the|this) (?:full |parish |town |community )?council meeting\b")


def all_decisions(item: OutlineItem) -> list[Decision]:
    """Return the cued decisions of an item and its others, in printed order and linked to their motions."""
    motions = printed_motions(item)
    found = _linked(item.decisions, motions, set())
    found = found or list(set_out_after_votes(item, motions))
    narrated = list(narrated_decisions(replace(item, decisions=found), motions))
    found += _linked(narrated, motions, {decision.motion_index for decision in found})
    found.sort(key=position)
    found += list(carried_motions(item, motions, found))
    if item.context.reports_other_meeting:
        found = [decision for decision in found if decision.basis == "cue" or _is_own(decision, item)]
    titled = (with_title(decision, item) for decision in sorted(found, key=position) if not decision.is_ignored)
    kept = [_with_bullets(decision, item) for decision in titled if not decision.is_ignored]
    return list(map(with_subject, kept, [None, *kept], strict=False))


def _is_own(decision: Decision, item: OutlineItem) -> bool:
    """Whether the words of a decision, or of the vote on its motion, show that this meeting took it."""
    texts = [] if decision.motion_index is None else [block.text for block in item.body[decision.start : decision.end]]
    votes = (text[result.start : result.end] for text in texts for result in find_results(text))
    is_own_vote = any("council" in vote.lower() for vote in votes) or any(map(_AT_OWN_MEETING.match, texts))
    return is_own_vote or _ON_THE_REPORT.search(decision.text) is not None


def _with_bullets(decision: Decision, item: OutlineItem) -> Decision:
    """Make the bullets of a decision its clauses, if it has no others."""
    if decision.clauses:
        return decision
    below = decision.continuation or item.body[decision.start + 1 : decision.end]
    clauses = find_bulleted_clauses(decision.text, [decision.first, *below])
    return replace(decision, clauses=clauses) if clauses else decision


def _linked(decisions: Sequence[Decision], motions: Sequence[PrintedMotion], taken: Set[int | None]) -> list[Decision]:
    """Return the decisions with the indexes of their motions, other than those that are taken."""
    if not (decisions and motions):
        return list(decisions)
    free = [motion._replace(outcome=None) if index in taken else motion for index, motion in enumerate(motions)]
    indexes = pair_resolutions(
        free, [PrintedResolution(decision.start, decision.end - 1, decision.text) for decision in decisions]
    )
    return [
        replace(decision, motion_index=index) if index is not None and _is_about(decision, motions[index]) else decision
        for decision, index in zip(decisions, indexes, strict=True)
    ]


def _is_about(decision: Decision, motion: PrintedMotion) -> bool:
    """Whether a decision can record the motion beside it. The next sentence of a paragraph may be other business."""
    if decision.basis == "cue" or not motion.text or not names_business(motion.text):
        return True
    if decision.start > motion.first and approved_before(motion.text):  # its wording already records the decision
        return False
    if not motion.first == decision.start == motion.last:
        return True
    following = first_sentence(decision.first.text[decision.cue.start + len(decision.inline_text) :])
    return (
        (motion.text in following and is_related(motion.text, decision.text))
        or repeats(motion.text, decision.text)
        or bool(find_results(decision.text))
        or mentions_move(decision.text)
        or elected_after(f"{motion.text}. {decision.text}", 0, len(motion.text))
        or repeats(decision.text, motion.text)
    )
