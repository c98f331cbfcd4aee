"""Check the results that the rules inferred against all that a minute prints. An uncertain result is removed."""

from __future__ import annotations

from collections.abc import Sequence

from agendaparse.document import Block
from agendaparse.document.texts import sources_of, text_of_blocks
from agendaparse.extractors.applications import ApplicationText
from agendaparse.extractors.minutes.debate.agreement import adopts_motion
from agendaparse.extractors.minutes.debate.events import Question
from agendaparse.extractors.minutes.debate.tally import Tally
from agendaparse.grammar.applications.outcomes import MOVED, decision_sentences
from agendaparse.grammar.debates.motions import has_move
from agendaparse.grammar.debates.pairing import are_unrelated, has_all_words
from agendaparse.grammar.debates.questions import aim_of
from agendaparse.grammar.numbers.sums import have_other_sums


def may_record(decision: str, motion: Question, rest: str = "") -> bool:
    """Return whether a decision can be a motion in other words: it has a word or the aim of it, and no other sum."""
    if motion.text is None:
        return True
    has_same_aim = motion.aim is not None and motion.aim == aim_of(decision)
    is_related = has_same_aim or not are_unrelated(motion.text, f"{decision} {rest}")
    return is_related and not have_other_sums(motion.text, decision)


def check_motions(motions: Sequence[Question], body: Sequence[Block]) -> list[Question]:
    """Return the motions without any outcome or vote that the rest of their minute makes uncertain."""
    has_advice = any("recommend" in block.text.lower() for block in body)
    for motion in motions:
        may_have_won = motion.outcome == "carried" or (motion.outcome is None and motion.may_be_amendment)
        if may_have_won and motion.kind != "amendment" and not _agrees_with_decision(motion, has_advice=has_advice):
            motion.outcome = None
            motion.tally = Tally()
            motion.in_doubt += motion.sources
    return list(motions)


def _agrees_with_decision(motion: Question, *, has_advice: bool) -> bool:
    """Return whether a carried motion fits its decision. The less sure its result is, the closer the fit must be."""
    wording, decision = motion.text or "", motion.decision
    if motion.may_be_amendment:  # then "the original motion" is what the officers recommend
        if not decision:
            return not has_advice
        return adopts_motion(decision) or (has_all_words(decision, wording) and may_record(decision, motion))
    if motion.has_vote_of_decision:
        return may_record(decision, motion)
    # Its result is printed, and the next decision may be on something else.
    is_restated = has_all_words(decision, wording) or has_all_words(wording, decision)
    return not (is_restated and have_other_sums(wording, decision))


def check_applications(
    applications: Sequence[ApplicationText], motions: Sequence[Question], decisions: Sequence[str]
) -> list[ApplicationText]:
    """Return the applications without any outcome or comment that only a failed motion states."""
    if not any(map(_has_failed, motions)):
        return list(applications)
    return [
        application._replace(outcome=None, outcome_raw=None)
        if _rests_on_failed_motion(application, motions, decisions)
        else application
        for application in applications
    ]


def _rests_on_failed_motion(
    application: ApplicationText, motions: Sequence[Question], decisions: Sequence[str]
) -> bool:
    raw = application.outcome_raw
    if raw is None or any(raw in decision for decision in decisions):
        return False
    cited = set(map(id, sources_of(source for source in application.sources if isinstance(source, Block))))
    own = (motion for motion in motions if not cited.isdisjoint(map(id, motion.sources)))  # not the next entry's
    stating = [motion for motion in own if _states(raw, motion)]
    return bool(stating) and all(map(_has_failed, stating))


def _has_failed(motion: Question) -> bool:
    """Return whether a motion was lost or withdrawn, or one of its printed results says that it may have been."""
    return motion.outcome in ("lost", "withdrawn") or motion.contradicted is not None


def _states(sentence: str, motion: Question) -> bool:
    """Return whether a sentence moves a motion, or is a clause of its wording."""
    clauses = list(decision_sentences(motion.text or ""))
    if not clauses:
        return has_move(sentence) and sentence in text_of_blocks(motion.sources)
    return sentence in clauses or (MOVED.search(sentence) is not None and clauses[0] in sentence)
