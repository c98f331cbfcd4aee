"""Compare a clause with the passages that answer it: do they put it off, turn it down, or agree to it?"""

from collections.abc import Sequence

from agendaparse.grammar.synonyms import term_of
from agendaparse.matching.titles import Terms
from agendaparse.matching.verdicts import vocabulary as words
from agendaparse.matching.verdicts.alignment import Answer, parts_of
from agendaparse.matching.verdicts.differences import Amendments, Difference, verdict_on_difference
from agendaparse.matching.verdicts.passages import Passage
from agendaparse.matching.verdicts.records import NO_EVIDENCE, UNCLEAR, Finding, NoVerdict, Verdict, VerdictName
from agendaparse.matching.verdicts.requests import Aim, Request
from agendaparse.utils.grouping import group_by


def compare(request: Request, answer: Answer, amendments: Amendments) -> Finding:
    """Judge a clause by the passages that are about it."""
    known = request.terms | request.understood | answer.explained
    against = {passage: name for passage in answer.passages if (name := _turns_down(request, passage, known))}
    parts = parts_of(request, [passage for passage in answer.passages if passage not in against])
    if against:
        done = [part for part in parts if part.subject <= known and not part.only_notes and not part.is_rider]
        return _turned_down_in_part(request, done, list(against)) if done else _turned_down(request, answer, against)
    if not parts:
        return NO_EVIDENCE
    result = verdict_on_difference(Difference(request, parts, answer.explained, amendments))
    if result == "amended" and (answer.is_borrowed or request.aim is not Aim.DECIDE):
        return UNCLEAR
    return result if isinstance(result, NoVerdict) else _quoting(result, parts)


def _turned_down(request: Request, answer: Answer, against: dict[Passage, VerdictName]) -> Finding:
    """A passage may turn down only one entry of a list, or one of two statements that point different ways."""
    unanswered = request.terms.difference(request.asides, *(passage.terms for passage in answer.passages))
    if request.wording.lists(unanswered) or (request.negations and len(request.acts) > 1):
        return UNCLEAR
    passage, name = next(iter(against.items()))
    return passage.shows(name)


def _turned_down_in_part(request: Request, done: Sequence[Passage], against: Sequence[Passage]) -> Finding:
    """A clause is amended if one of its acts is agreed and another is not: "be repaired but not be closed"."""
    if request.negations:  # a count does not show which part of "overrule the objections and make the order" is denied
        return UNCLEAR
    to_do = request.understood.union(*(act.terms for act in request.acts))
    denied = {passage.subject for passage in against}
    if all(part.subject <= to_do and part.subject not in denied for part in done):
        return _quoting("amended", [*done, *against])
    return UNCLEAR


def _turns_down(request: Request, passage: Passage, known: Terms) -> VerdictName | None:
    """Whether a passage puts off, refuses or reverses what a clause asks, and is about nothing else."""
    extra = passage.subject - known
    if "defers" in passage.verbs and "defers" not in request.verbs:
        return None if extra or passage.negations or "approves" in passage.verbs else "deferred"
    is_opposite = _is_opposite(request.terms, passage.terms)
    asked_negations = request.negations_in(passage.terms)
    if passage.negations == asked_negations:
        extra -= words.DIRECTIONS | passage.wording.having("sum", "percentage")
        return "rejected" if is_opposite and not extra and not passage.only_notes else None
    if extra or is_opposite:  # "not be closed" agrees with "be kept open"
        return None
    if passage.negations > asked_negations:
        return "rejected" if _denies(request, passage) else None
    is_allowed = request.terms <= passage.terms or ("refuses" in request.verbs and "approves" in passage.verbs)
    return "rejected" if is_allowed else None


def _denies(request: Request, denial: Passage) -> bool:
    """Whether a negative is against a clause. "That no change be made" suits one that keeps or puts forward a plan."""
    if not request.terms & words.KEEPING <= denial.terms:
        return False
    return not (request.terms <= denial.subject and term_of("change") in denial.terms)


def _is_opposite(asked: Terms, decided: Terms) -> bool:
    missing, extra = asked - decided, decided - asked
    pairs = (*words.OPPOSITES, *(pair[::-1] for pair in words.OPPOSITES))
    return any(missing & one and extra & other for one, other in pairs)


def _quoting(name: VerdictName, passages: Sequence[Passage]) -> Verdict:
    """Quote the passages of each clause of a decision with what is printed between them, in printed order."""
    quotes = []
    in_order = sorted(passages, key=lambda passage: passage.order)
    for clause, own in group_by(in_order, lambda passage: passage.clause).items():
        quotes.append(clause.text[own[0].start : own[-1].start + len(own[-1].text)])
    return Verdict(name, "\n".join(quotes), in_order[0].source)
