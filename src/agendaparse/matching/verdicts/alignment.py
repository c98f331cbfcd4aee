"""Find the passages that answer each clause, first from each passage and then from each clause that has none."""

from bisect import bisect_left
from collections import defaultdict
from collections.abc import Sequence
from dataclasses import dataclass, field

from agendaparse.matching.titles import Terms
from agendaparse.matching.verdicts.passages import Passage
from agendaparse.matching.verdicts.requests import Aim, Request
from agendaparse.matching.verdicts.wording import wording_of

MIN_SHARE_OF_PASSAGE = 0.5  # of its terms that are in a clause, for it to be about that clause
MIN_SHARE_OF_CLAUSE = 0.6  # or of the clause's terms that are in it
MIN_PART = 0.6  # share of a further passage's terms that are in the clause, for it to be a part of it
OTHER_VERB = 0.75  # what is left of the likeness of a passage and a clause if only one of them takes note
MAX_CANDIDATES = 30  # clauses that a passage is compared with, so that a long list takes linear time


@dataclass
class Answer:
    """What the decisions say about a clause.

    Attributes:
        passages: The passages that are about it, the closest first.
        explained: The terms of other clauses that they answer too.
        is_borrowed: Whether they are more like another clause.
    """

    passages: list[Passage] = field(default_factory=list)
    explained: Terms = frozenset()
    is_borrowed: bool = False


def align(requests: Sequence[Request], passages: Sequence[Passage]) -> dict[Request, Answer]:
    """Return the answer to each clause. It has no passages if none is about the clause."""
    answers = {request: Answer() for request in requests}
    likeness: dict[Request, dict[Passage, float]] = {request: {} for request in requests}
    owners: dict[Passage, Request] = {}
    index = _Index(requests)
    last: int | None = None
    for passage in passages:
        places = index.candidates(passage, last or 0)
        scores = {place: score for place in places if (score := _likeness(passage, requests[place]))}
        for place, score in scores.items():
            likeness[requests[place]][passage] = score
        if scores:
            last = _best(scores, last)
        if last is not None and (scores or passage.is_rider):  # a rider goes with the passage before it
            owners[passage] = requests[last]
            likeness[requests[last]].setdefault(passage, 0)
            answers[requests[last]].passages.append(passage)
    for request, answer in answers.items():
        answer.passages.sort(key=likeness[request].__getitem__, reverse=True)
    for request in requests:
        if not answers[request].passages:
            for passage in sorted(likeness[request], key=likeness[request].__getitem__, reverse=True):
                if _borrow(request, passage, owners[passage], answers):
                    break
    return answers


def parts_of(request: Request, passages: Sequence[Passage]) -> list[Passage]:
    """Return the first of some passages, those that repeat more of a clause, and their riders."""
    parts = list(passages[:1])
    missing = request.terms.difference(*(part.terms for part in parts))
    for passage in sorted(passages[1:], key=lambda passage: passage.clause is not passages[0].clause):
        is_part = bool(passage.terms & missing) and len(passage.terms & request.terms) >= MIN_PART * len(passage.terms)
        is_beside_part = any(passage.clause is part.clause for part in parts)
        if is_part or (is_beside_part and (passage.is_rider or passage.terms <= request.terms)):
            parts.append(passage)
            missing -= passage.terms
    return parts


class _Index:
    """The places of the clauses that have each term."""

    def __init__(self, requests: Sequence[Request]) -> None:
        self._places: dict[str, list[int]] = defaultdict(list)
        for place, request in enumerate(requests):
            for term in request.terms:
                self._places[term].append(place)

    def candidates(self, passage: Passage, near: int) -> list[int]:
        """The clauses with the rarest terms of a passage. Of too many, those around the last answered one count."""
        found: set[int] = set()
        for term in sorted(passage.terms, key=lambda term: (len(self._places[term]), term)):
            places = self._places[term]
            start = max(bisect_left(places, near) - MAX_CANDIDATES // 2, 0) if len(places) > MAX_CANDIDATES else 0
            found.update(places[start : start + MAX_CANDIDATES])
            if len(found) >= MAX_CANDIDATES:
                break
        return sorted(found)


def _likeness(passage: Passage, request: Request) -> float:
    """0 if they share too little. The whole clause of the decision counts too, so that its parts stay together."""
    subject = passage.subject or passage.terms
    is_about = len(subject & request.terms) >= MIN_SHARE_OF_PASSAGE * len(subject)
    repeats = len(passage.terms & request.terms) >= MIN_SHARE_OF_CLAUSE * len(request.terms)
    if not (is_about or repeats):
        return 0
    whole = wording_of(passage.clause.text).terms if passage.clause.label else passage.terms
    likeness = _dice(passage.terms, request.terms) + _dice(whole, request.terms)
    return likeness if passage.only_notes == (request.aim is Aim.NOTE) else OTHER_VERB * likeness


def _dice(first: Terms, second: Terms) -> float:
    return 2 * len(first & second) / (len(first) + len(second))


def _best(scores: dict[int, float], last: int | None) -> int:
    """The place of the closest clause. Minutes keep the report's order, so a tie goes to the next one."""
    highest = max(scores.values())
    tied = [place for place, score in scores.items() if score == highest]
    return next((place for place in tied if last is None or place > last), tied[-1])


def _borrow(request: Request, passage: Passage, owner: Request, answers: dict[Request, Answer]) -> bool:
    """Give an unanswered clause a passage that its owner does not need, or that answers both. Return whether it did."""
    owned = answers[owner]
    has_all = request.essentials <= passage.terms
    if has_all and request.terms & passage.terms - owner.terms:  # "that the plan and the calendar be approved"
        answers[request] = Answer([passage], owner.terms | owned.explained, is_borrowed=True)
        owned.explained |= request.terms
        return True
    is_repeat = passage.terms == owned.passages[0].terms
    is_spare = not is_repeat and passage not in parts_of(owner, owned.passages)
    if is_spare and passage.terms <= request.terms | request.understood:
        answers[request] = Answer([passage], is_borrowed=True)
        return True
    return False
