"""Check the results that the rules inferred against all that a minute prints. An uncertain result is removed."""

from collections.abc import Sequence
from itertools import takewhile

from agendaparse.document import Block
from agendaparse.document.texts import sources_of, text_of_blocks
from agendaparse.extractors.applications.drafts import ApplicationText
from agendaparse.extractors.minutes.debate.events import Question
from agendaparse.extractors.minutes.debate.tally import Tally
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.applications.outcomes import MOVED, decision_sentences
from agendaparse.grammar.debates.acts import does_the_same, orders_something, share_a_subject
from agendaparse.grammar.debates.motions import has_move
from agendaparse.grammar.debates.nominations import nominee_in
from agendaparse.grammar.debates.pairing import adopts_motion, has_all_words, is_related, refers_to_proposal
from agendaparse.grammar.debates.terms import terms_in
from agendaparse.grammar.numbers.sums import have_other_sums

MIN_TITLE_TERMS = 2  # of a title that names its business, unlike "Finance"

_ADVICE = regex.compile(  # "It was recommended that the toll rise", "Recommendation: To raise the toll"
    r"""\b recommend(?:s|ed|ing|ation) (?:\s(?:was|is))? :? \s
        (?P<wording> (?: that | to | \w+ing (?=\s(?:the|an?)\s) ) \s (?: [^.] | \.\d )++ )""",
    regex.IX,
)


def may_record(decision: str, motion: Question, rest: str = "") -> bool:
    """Return whether a decision can be a motion in other words: it does the same, and has no other sum."""
    if motion.text is None or (motion.nominee and nominee_in(decision)):  # an election is compared by its names
        return True
    is_same = does_the_same(motion.text, decision) or (bool(rest) and does_the_same(motion.text, rest))
    return is_same and not have_other_sums(motion.text, decision)


def check_motions(motions: Sequence[Question], body: Sequence[Block], title: str) -> list[Question]:
    """Return the motions without any outcome or vote that the rest of their minute makes uncertain."""
    has_advice = any("recommend" in block.text.lower() for block in body)
    for motion in motions:
        may_have_won = motion.outcome == "carried" or (motion.outcome is None and motion.may_be_amendment)
        if not may_have_won or motion.kind == "amendment":
            continue
        if not _agrees_with_decision(motion, has_advice=has_advice) or _departs_from_advice(motion, body, title):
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


def _departs_from_advice(motion: Question, body: Sequence[Block], title: str) -> bool:
    """Return whether a motion adopts a recommendation or a report, and only another decision would carry it."""
    is_inferred = motion.resolved_at is not None or motion.has_vote_of_decision
    is_of_advice = motion.adopts_advice or motion.moves_advice
    is_by_reference = is_of_advice or refers_to_proposal(motion.text or "")
    if not (is_by_reference and is_inferred) or refers_to_proposal(motion.decision):
        return False
    moved_in = set(map(id, motion.sources))
    above = [block.text for block in takewhile(lambda block: moved_in.isdisjoint(map(id, block.sources)), body)]
    advice = [found["wording"] for text in above for found in _ADVICE.finditer(text)] if is_of_advice else []
    if not advice:  # then only the title and the discussion show its subject
        if not motion.text or len(terms_in(title)) < MIN_TITLE_TERMS:  # the decision sets out a motion without words
            return False
        subject = " ".join([title, *above, motion.text])
        return orders_something(motion.decision) and not share_a_subject(subject, motion.decision)
    if related := [wording for wording in advice if is_related(wording, motion.decision)]:
        return not any(_is_same(wording, motion.decision) for wording in related)
    return not share_a_subject(" ".join([title, *advice]), motion.decision)


def _is_same(wording: str, decision: str) -> bool:
    return does_the_same(wording, decision) and not have_other_sums(wording, decision)


def check_applications(
    applications: Sequence[ApplicationText], motions: Sequence[Question], decisions: Sequence[str]
) -> list[ApplicationText]:
    """Return the applications without any outcome that only an undecided motion states, or comment of a failed one."""
    return [
        application._replace(outcome=None, outcome_raw=None)
        if _rests_on_motion_not_carried(application, motions, decisions)
        else application
        for application in applications
    ]


def _rests_on_motion_not_carried(
    application: ApplicationText, motions: Sequence[Question], decisions: Sequence[str]
) -> bool:
    raw = application.outcome_raw
    if raw is None or any(raw in decision for decision in decisions):
        return False
    cited = set(map(id, sources_of(source for source in application.sources if isinstance(source, Block))))
    own = (motion for motion in motions if not cited.isdisjoint(map(id, motion.sources)))  # not the next entry's
    stating = [motion for motion in own if _states(raw, motion)]
    if application.outcome is None:  # a consultee's comment, which many clerks record only as a motion
        return bool(stating) and all(each.outcome in ("lost", "withdrawn") or each.contradicted for each in stating)
    substantive = [motion for motion in motions if motion.kind == "substantive"]  # it has an amended motion's result
    return bool(stating) and all(motion.outcome != "carried" for motion in (*stating, *substantive))


def _states(sentence: str, motion: Question) -> bool:
    """Return whether a sentence moves a motion, or is a clause of its wording."""
    clauses = list(decision_sentences(motion.text or ""))
    if not clauses:
        return has_move(sentence) and sentence in text_of_blocks(motion.sources)
    return sentence in clauses or (MOVED.search(sentence) is not None and clauses[0] in sentence)
