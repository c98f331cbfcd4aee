"""Whether a result or a resolution agrees with what is known about a question."""

from collections.abc import Sequence

from agendaparse.extractors.minutes.debate.elections import (
    elects_another,
    nominates_another,
)
from agendaparse.extractors.minutes.debate.events import (
    Ballot,
    Question,
    Resolved,
)
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.debates.acts import does_the_same
from agendaparse.grammar.debates.motions import is_closure, is_motion_to_amend
from agendaparse.grammar.debates.nominations import (
    is_another_person,
    nominee_in,
)
from agendaparse.grammar.debates.pairing import adopts_motion, has_word, is_related, repeats
from agendaparse.grammar.debates.questions import Aim, QuestionReference, aim_of, question_named, rejects_aim
from agendaparse.grammar.debates.results import outcome_in_decision
from agendaparse.grammar.debates.votes import Outcome
from agendaparse.grammar.names.attendees import surname
from agendaparse.grammar.names.parse import PersonText, same_person, starts_with_person
from agendaparse.grammar.text import folded_words

_POLAR_WORDS = ("not", "approv", "grant", "refus", "reject")  # in which a motion and its opposite differ
_NEGATIONS = frozenset({"no", "not"})
_LINK_WORDS = frozenset({"a", "an", "the", "of", "being"})
_OWNER = regex.compile(r"(?:the\s)?(?:\p{Lu}\w*\s)?\p{Lu}\w*['’]s\s")  # "the Leader's plan"
_CHANGES_TEXT = regex.compile(r"\b(?:amend|add|alter|chang|correct|delet|insert|remov|replac)(?:e|ed)?\b")
_CHANGES_MOTION = regex.compile(
    rf"(?i)that (?:\w+ ){{0,2}}(?:motion|recommendation)s? (?:\S+ ){{0,3}}?be {_CHANGES_TEXT.pattern}"
)
_AMENDS = regex.compile(r"(?i)\b(?:be amended|to amend)\b")
_THE_QUESTION = regex.compile(r"(?i)\b(?:the|this) (?:motion|amendment|proposal|proposition|(?P<advice>recommend\w+)) ")
_RESOLUTION_ABOVE = regex.compile(
    r"""\W* (?:note:\s)? (?:the\s)?
    (?: above \s (?:resolution|motion) | resolutions? \s (?:\S+\s){0,3}? above           # "Resolution 2 above"
      | (?:\w+\s)? (?:part|paragraph|point|clause)s? \s (?:\S+\s){0,4}? of\sthe \s     # "The second part of the"
        (?: (?:above\s)?resolution | above\smotion ) )\b""",
    regex.IX,
)
_DECIDES_APPLICATION = regex.compile(  # the one under debate, and not one with a number or an address of its own
    r"that\s(?:the\s)?(?:planning\s)?(?:application|permission)\sbe\s(?P<verb>\w+)", regex.IGNORECASE
)


def may_be_worded(question: Question, wording: str | None) -> bool:
    """Return whether some words may sum up a question."""
    if wording is None or (question.aim is not None and question.aim == aim_of(wording)):
        return True
    if aim_of(wording) == "defer":
        return "site visit" in (question.text or "").lower()
    return question.text is None or is_related(question.text, wording)


def summed_up_by(wording: str, questions: Sequence[Question]) -> list[Question]:
    """Return the questions that have all of some words, or else the one of rivals that has their verb."""
    words = folded_words(wording)
    whole = [question for question in questions if words and words_of(question).issuperset(words)]
    are_rivals = len(questions) > 1 and all(other.text and other.kind == questions[0].kind for other in questions)
    if whole or not are_rivals or len(words) < 2 or words[0] != "to":
        return whole
    with_verb = [question for question in questions if has_word(question.text or "", words[1])]
    return with_verb if len(with_verb) == 1 else []


def is_moved_by(question: Question, name: str) -> bool:
    """Return whether a question's proposer has the surname of a printed name."""
    return question.proposer is not None and surname(question.proposer.name) == surname(name)


def matches_reference(question: Question, reference: QuestionReference) -> bool:
    """Return whether the minutes can call a question what the reference calls it."""
    if _opposes(question, reference.aim) or _is_called_otherwise(question, reference):
        return False
    if reference.is_movers_amendment and question.kind == "original" and question.outcome is None:
        return is_moved_by(question, reference.mover or "") and _CHANGES_TEXT.search(question.text or "") is not None
    if reference.kind == "motion":
        wording = question.text or ""
        return question.kind != "amendment" or is_motion_to_amend(wording) or bool(_CHANGES_MOTION.match(wording))
    return reference.kind in (None, question.kind)


def _is_called_otherwise(question: Question, reference: QuestionReference) -> bool:
    """Return whether a question that is known only by its result has another group, number or mover."""
    called = question.called
    if called is None or question.outcome is None:
        return False
    if called.mover and reference.mover and surname(called.mover) != surname(reference.mover):
        return True
    if called.group and reference.group and called.group != reference.group:
        return True
    return None not in (called.ordinal, reference.ordinal) and called.ordinal != reference.ordinal


def is_described_by(question: Question, description: str) -> bool:
    """Return whether votes "for letting the pier" are surely for a question: its wording has all those words.

    A description that names the question, its aim or its owner says nothing of the wording.
    """
    if not description or question.text is None:
        return True
    if question_named(description) or aim_of(description) or _OWNER.match(description):
        return True
    own, words = words_of(question), set(folded_words(description))
    has_words = all(has_word(question.text, word) for word in words - _NEGATIONS - _LINK_WORDS)
    return has_words and own.isdisjoint(_NEGATIONS) == words.isdisjoint(_NEGATIONS)


def carried_in_summary(questions: Sequence[Question], ballot: Ballot) -> Question | None:
    """Return the motion that a resolution carried, if notes below give its amendments and then this final vote."""
    others = [question for question in questions if question.kind not in ("amendment", "procedural")]
    if not others or questions[-1].kind != "amendment" or ballot.result != "carried" or ballot.resolution:
        return None
    main = others[-1]
    return main if main.kind == "original" and main.resolved_at is not None and not main.tally else None


def is_consistent(question: Question, ballot: Ballot) -> bool:
    """Return whether a ballot is consistent with what is already known about a question."""
    if question.unseconded and (ballot.put or ballot.tally or ballot.outcome == "carried"):
        return False
    if _aims_differ(question.aim, ballot.decided) and (not ballot.tally or ballot.tally.majority == "carried"):
        return False  # such counts are those of the decision that was taken instead
    if (
        only_tallies_next_resolution(ballot)
        and question.kind == "original"
        and _opposes(question, aim_of(ballot.resolution))
    ):
        return False
    return question.tally.is_completed_by(ballot.tally)


def only_tallies_next_resolution(ballot: Ballot) -> bool:
    """Return whether a ballot names no question, and only gives the votes for the resolution after it."""
    is_unnamed = ballot.reference.kind is None and not ballot.with_movers
    return is_unnamed and bool(ballot.resolution and ballot.tally) and ballot.result == "carried"


def only_counts_decision(ballot: Ballot, question: Question) -> bool:
    """Return whether a ballot is the bare count of a decision, and nothing shows that a question proposed otherwise."""
    is_bare_count = ballot.outcome is None and ballot.reference.kind is None
    return bool(ballot.decision) and is_bare_count and question.text is None and question.aim is None


def is_printed_with_decision(ballot: Ballot) -> bool:
    """Return whether a ballot is printed with a decision, and says nothing of a motion: "RESOLVED unanimously"."""
    is_on_motion = ballot.put or ballot.has_term_of_voting or ballot.reference.kind is not None
    return bool(ballot.decision) and not is_on_motion


def rejects(resolution: str, question: Question) -> bool:
    """Return whether a resolution rejects a question, so that the votes for it are votes against the question."""
    if rejects_by_aim(resolution, question):
        return True
    named, outcome = outcome_in_decision(resolution) or (None, None)
    is_same_kind = matches_reference(question, QuestionReference(named))
    return outcome == "lost" and is_same_kind and outcome_in_decision(question.text or "") is None


def rejects_by_aim(resolution: str, question: Question) -> bool:
    """Return whether a resolution is like "not to support deferral", and the question was to defer."""
    return rejects_aim(resolution, question.aim) and not rejects_aim(question.text or "", question.aim)


def _opposes(question: Question, aim: Aim | None) -> bool:
    return aim is not None and _aims_differ(question.aim, aim) and not question.adopts_advice


def shows_motion(ballot: Ballot, question: Question) -> bool:
    """Return whether a ballot makes a motion of a suggestion. "Agreed" does so only after "proposed that"."""
    if ballot.put or ballot.tally or ballot.reference.kind is not None:
        return True
    is_formally_worded = ballot.has_term_of_voting or (question.text or "").startswith("that ")
    return ballot.outcome in ("carried", "lost") and is_formally_worded


def is_called_by_another_name(question: Question, ballot: Ballot) -> bool:
    """Return whether a result that fits no question by its kind is on the one that was moved and is waiting.

    "The motion" may be an amendment, and "the amendment" may be a motion to amend something. A paragraph of narrative
    makes either less likely, as the question may have been disposed of in it, or another put forward.
    """
    if not question.formal or question.proposer is None or not is_consistent(question, ballot):
        return False
    if question.kind == "amendment":
        if ballot.follows_narrative:
            return False
        is_not_final = ballot.result == "lost" or (ballot.result is not None and ballot.precedes_main_vote)
        return ballot.reference.kind == "motion" and is_not_final and not _opposes(question, ballot.reference.aim)
    if question.text is None or not _may_name(ballot, question):
        return False
    if ballot.result == "lost" and ballot.resolution and repeats(question.text, ballot.resolution):
        return False
    if _CHANGES_MOTION.match(question.text):
        return True
    is_separate = ballot.follows_narrative and (ballot.result != "lost" or _precedes_result_of_motion(ballot))
    return _AMENDS.search(question.text) is not None and not is_separate


def _may_name(ballot: Ballot, question: Question) -> bool:
    """Return whether "the amendment" of a result may be a motion that was not moved as one."""
    names_its_mover = ballot.reference.is_movers_amendment and is_moved_by(question, ballot.reference.mover or "")
    is_vote = ballot.put or ballot.has_term_of_voting  # "The amendment was agreed" may be said of a document
    return (ballot.is_first_mention or names_its_mover) and is_vote


def may_defeat(ballot: Ballot, question: Question) -> bool:
    """Return whether "The amendment was lost" may mean a member's motion, as a change to what officers recommend."""
    if question.text is None or question.adopts_advice or question.moves_advice:
        return False
    wording = ballot.unmoved.wording if ballot.unmoved else None
    is_worded_otherwise = wording is not None and not does_the_same(question.text, wording)
    return ballot.result == "lost" and _may_name(ballot, question) and not is_worded_otherwise


def may_have_own_vote(question: Question, ballot: Ballot) -> bool:
    """Return whether a motion "that the fees be amended" may after all not be the amendment that a result names."""
    if question.kind == "amendment" or _CHANGES_MOTION.match(question.text or ""):
        return False
    return ballot.follows_narrative or _precedes_result_of_motion(ballot)


def _precedes_result_of_motion(ballot: Ballot) -> bool:
    """Return whether the next event is like "The original motion was carried" or "RESOLVED accordingly"."""
    if ballot.next_question is not None:
        return ballot.next_question.kind in ("motion", "original")
    return adopts_motion(ballot.resolution)


def only_names(unnamed: Question, earlier: Question) -> bool:
    """Return whether "The motion was moved and seconded" means an earlier one, unlike "A further motion was"."""
    named = _THE_QUESTION.search(unnamed.subject)
    if named is None or not earlier.formal or earlier.proposer is None:
        return False
    return named["advice"] is None or earlier.moves_advice or earlier.adopts_advice


def is_note_on(move: Question, resolved: Question) -> bool:
    """Return whether a move only says who proposed a motion that was just resolved, or a part of it."""
    if move.kind != "original" or resolved.proposer is None:
        return False
    return _RESOLUTION_ABOVE.match(move.text or move.subject) is not None


def restates(question: Question, ballot: Ballot) -> bool:
    """Return whether a ballot only adds counts or an outcome to a question that was already put or resolved."""
    if not question.tally.is_completed_by(ballot.tally):
        return False
    if ballot.outcome is None or question.outcome in (None, ballot.outcome) or question.inferred:
        return not (ballot.put and ballot.tally.contradicts(question.outcome))
    return not ballot.tally and ballot.reference.kind is not None and not follows_defeat(ballot, question)


def follows_defeat(ballot: Ballot, question: Question) -> bool:
    """Return whether a result is on the business that is left after a lost motion: "the original recommendation"."""
    is_new_vote = ballot.unmoved is not None and (ballot.put or ballot.reference.kind == "original")
    return question.outcome == "lost" and ballot.outcome == "carried" and is_new_vote


def recalls_another(ballot: Ballot, last: Question, questions: Sequence[Question]) -> bool:
    """Return whether an outcome that would contradict the last question only repeats that of an earlier one."""
    if ballot.put or ballot.tally or ballot.outcome is None or last.outcome in (None, ballot.outcome):
        return False
    return any(other.outcome == ballot.outcome and matches_reference(other, ballot.reference) for other in questions)


def lists_votes_on(ballot: Ballot, question: Question) -> bool:
    """Return whether a ballot only gives the votes behind an earlier outcome, as a note at the end of a minute does."""
    if ballot.put or ballot.outcome or question.outcome is None:
        return False
    return ballot.tally.majority == question.outcome and question.tally.is_completed_by(ballot.tally)


def outcome_of_decision(question: Question, decided: Aim | None) -> Outcome | None:
    """Return "carried" if what was decided about an application is what the question proposed, or may be.

    A motion that has its own wording, and does not only adopt a recommendation, would say that it is to refuse.
    """
    has_own_wording = question.text is not None and not question.adopts_advice
    if decided is None or (decided == "refuse" and question.aim is None and has_own_wording):
        return None
    return None if _aims_differ(question.aim, decided) else "carried"


def decides_otherwise(decision: str, question: Question) -> bool:
    """Return whether a decision has another aim or nominee than a question."""
    return _aims_differ(question.aim, aim_of(decision)) or elects_another(decision, question)


def changes_motion(question: Question, pending: Sequence[Question]) -> bool:
    """Return whether a motion is an amendment in all but name: "that recommendation 2 be deleted"."""
    if question.kind != "original" or not pending or not pending[0].formal or pending[0].kind == "procedural":
        return False
    return _CHANGES_MOTION.match(question.text or "") is not None


def contradicts_outcome(resolution: Resolved, question: Question) -> bool:
    """Return whether a resolution adopts a lost motion, or is directly below a carried one and its opposite.

    Unless both decide an application, it must have the motion's own words, because a meeting may reject a motion and
    then agree to something similar.
    """
    if not question.text:
        return False
    resolved = set(folded_words(resolution.text))
    if question.outcome == "lost":
        return resolved == words_of(question)
    is_directly_below = any(own is other for own in question.sources for other in resolution.sources)
    if question.outcome != "carried" or not is_directly_below:
        return False
    is_same = does_the_same(question.text, resolution.text) and not decides_otherwise(resolution.text, question)
    if question.adopts_advice or is_same:
        return False
    if {_application_aim(resolution.text), _application_aim(question.text)} == {"grant", "refuse"}:
        return True
    names = folded_words(f"{question.nominee or ''} {nominee_in(resolution.text) or ''}")
    return all(word in names or word.startswith(_POLAR_WORDS) for word in resolved ^ words_of(question))


def _application_aim(wording: str) -> Aim | None:
    match = _DECIDES_APPLICATION.match(wording)
    return aim_of(match["verb"]) if match else None


def names_none_of(reference: QuestionReference, questions: Sequence[Question]) -> bool:
    """Return whether a result names a candidate, or the mover of an amendment, who fits none of some questions."""
    if reference.nominee is not None:
        return all(nominates_another(question, reference.nominee) for question in questions)
    if reference.kind != "amendment" or not starts_with_person(name := reference.mover or ""):
        return False
    amendments = [question for question in questions if question.kind == "amendment"]
    if not amendments or not all(question.proposer and question.proposer.office for question in amendments):
        return False  # "the Leader" may be anybody
    movers = (person for question in questions for person in (question.proposer, question.seconder) if person)
    return all(is_another_person(name, person.name) for person in movers)


def words_of(question: Question) -> set[str]:
    """Return the words that say what a question proposes."""
    return set(folded_words(question.text or question.subject))


def _aims_differ(a: Aim | None, b: Aim | None) -> bool:
    return a is not None and b is not None and a != b


def is_closure_motion(question: Question) -> bool:
    """Return whether a question would end the debate."""
    return question.kind == "procedural" and is_closure(question.text or "")


def is_same_person(a: PersonText | None, b: PersonText | None) -> bool:
    """Return whether two movers are both named, and may be one person."""
    return a is not None and b is not None and (a.name == b.name or same_person(a, b) is not None)
