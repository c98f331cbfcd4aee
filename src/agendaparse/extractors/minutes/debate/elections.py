"""Decide between rival nominations: by their votes, and by who is then declared or resolved to be elected."""

from collections.abc import Sequence

from agendaparse.document import Block
from agendaparse.extractors.minutes.debate.events import Elected, Question
from agendaparse.extractors.minutes.debate.tally import Tally, TallySide
from agendaparse.grammar.debates.nominations import (
    body_of,
    is_another_person,
    is_same_candidate,
    nominee_in,
    office_of,
)
from agendaparse.grammar.names.attendees import surname
from agendaparse.grammar.text import folded_words


def nominations_of(name: str | None, questions: Sequence[Question]) -> list[Question]:
    """Return the questions that nominate a person, the latest first. Of one surname, the first names decide."""
    if name is None:
        return []
    nominations = [(question, nominee) for question in reversed(questions) if (nominee := question.nominee)]
    same = [question for question, nominee in nominations if is_same_candidate(name, nominee)]
    return same or [question for question, nominee in nominations if not is_another_person(name, nominee)]


def nomination_chosen(resolution: str, stack: Sequence[Question]) -> Question | None:
    """Return the nomination of the person whom a resolution elects, or of the only one of rivals whom it names."""
    if not stack or stack[0].nominee is None:
        return None  # no nomination is under debate
    elected = nominee_in(resolution)
    if elected is None and _is_contest(stack):
        named = [question for question in stack if question.nominee and _mentions(resolution, question.nominee)]
    else:
        named = nominations_of(elected, stack)
    return named[0] if len(named) == 1 else None


def nomination_declared(elected: Elected | None, stack: Sequence[Question]) -> Question | None:
    """Return the one of rival nominations whose candidate is declared elected."""
    if elected is None or not _is_contest(stack) or fills_another_office(elected.statement, elected.name, stack):
        return None
    return next(iter(nominations_of(elected.name, stack)), None)


def since_last_election(questions: Sequence[Question], last_put: Question | None) -> Sequence[Question]:
    """Return the questions after the last office that was filled, from which "the second nomination" is counted."""
    filled = [
        at
        for at, question in enumerate(questions)
        if question.outcome == "carried" and question is not last_put and question.nominee
    ]
    return questions[filled[-1] + 1 :] if filled else questions


def nominates_another(question: Question, name: str | None) -> bool:
    """Return whether a question nominates somebody else, so that a person's election cannot be its result."""
    if name is None or question.nominee is None or _mentions(question.text or "", name):
        return False
    return is_another_person(name, question.nominee)


def elects_another(resolution: str, question: Question) -> bool:
    """Return whether a resolution elects somebody, and has no place for the person whom a question nominates."""
    return nominates_another(question, nominee_in(resolution)) and not _mentions(resolution, question.nominee or "")


def fills_another_office(statement: str, name: str | None, questions: Sequence[Question]) -> bool:
    """Return whether a nominee is given an office that they did not stand for, as when the loser becomes the deputy."""
    office = office_of(name, statement) if name else None
    sought = {_office(question) for question in nominations_of(name, questions)}
    return office is not None and bool(sought) and sought.isdisjoint({office, None})


def count_round(rivals: Sequence[Question], votes: Sequence[TallySide], abstentions: TallySide | None) -> None:
    """Give each nomination its votes, and an outcome if somebody has more than half of them.

    Otherwise there may be another round, a casting vote or a second seat. Only between two candidates is a vote for
    one a vote against the other.
    """
    total = sum(side.size for side in votes)
    is_contest = _fill_one_office(rivals)
    is_decisive = is_contest and any(2 * side.size > total for side in votes)
    for at, (question, side) in enumerate(zip(rivals, votes, strict=True)):
        question.tally = Tally({"ayes": side})
        if is_contest and len(rivals) == 2:
            question.tally.sides["noes"] = votes[1 - at]
        if abstentions is not None:
            question.tally.sides["abstentions"] = abstentions
        question.formal = question.in_division = True
        if is_decisive:
            question.outcome = "carried" if 2 * side.size > total else "lost"


def leaders_named(resolution: str, rivals: Sequence[Question]) -> list[Question]:
    """Return the one candidate with the most votes whom a resolution names anywhere: "that the Mayor be Cllr Ash"."""
    most = max(map(_votes, rivals), default=0)
    named = [rival for rival in rivals if _votes(rival) == most and _mentions(resolution, rival.nominee or "")]
    return named if len(named) == 1 else []


def declare_winner(rivals: Sequence[Question], winner: Question, statement: str, sources: Sequence[Block]) -> None:
    """Apply the statement that one candidate of a counted round is elected.

    If a candidate with more votes is passed over, the two facts contradict each other. A rival whom the statement
    names too may have won another seat, and so has no outcome.
    """
    others = statement.casefold().replace(surname(winner.nominee or ""), "", 1)  # a rival may have the same surname
    unnamed = [rival for rival in rivals if rival is not winner and not _mentions(others, rival.nominee or "")]
    if any(_votes(rival) > _votes(winner) for rival in unnamed):
        for rival in rivals:
            rival.conflicts += sources
        return
    for rival in rivals:
        if rival is winner:
            rival.outcome = "carried"
        elif rival in unnamed:
            rival.outcome = "lost"
        elif rival.outcome == "lost":
            rival.outcome = None


def _is_contest(questions: Sequence[Question]) -> bool:
    """Return whether all the questions are nominations for one office."""
    return all(question.nominee for question in questions) and _fill_one_office(questions)


def _fill_one_office(nominations: Sequence[Question]) -> bool:
    bodies = {body_of(question.nominee, question.text or "") for question in nominations if question.nominee}
    return len(set(map(_office, nominations)) - {None}) < 2 and len(bodies - {None}) < 2


def _office(nomination: Question) -> str | None:
    return office_of(nomination.nominee, nomination.text or "") if nomination.nominee else None


def _votes(nomination: Question) -> int:
    return nomination.tally.sides["ayes"].size


def _mentions(text: str, name: str) -> bool:
    return set(folded_words(text)).issuperset(folded_words(surname(name)))
