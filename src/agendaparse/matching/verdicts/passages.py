"""Cut decisions into passages that each decide one thing, and find the clause that each passage is about."""

import re
from collections.abc import Iterator, Mapping, Sequence
from functools import lru_cache
from typing import NamedTuple

from agendaparse.grammar.sentences import sentences
from agendaparse.matching.titles import Terms
from agendaparse.matching.verdicts.records import AskedClause, MinutedText
from agendaparse.matching.verdicts.vocabulary import INACTION, KEEPING, RIDERS, Role
from agendaparse.matching.verdicts.wording import Wording, wording_of

MIN_SHARE_OF_PASSAGE = 0.5  # of its terms that are in a clause, for it to be about that clause
MIN_SHARE_OF_CLAUSE = 0.6  # or of the clause's terms that are in it

_ACT = r"""(?: (?: approv | agre | authoris | delegat | not | endors | refus | declin | postpon | receiv ) e[sd]?
             | (?: adopt | accept | reject | instruct | ask | request | award | appoint | recommend | thank ) (?:s|ed)?
             | defer(?:s|red)? | refer(?:s|red)? | report\ back | bring | write ) \b"""
_BREAK = re.compile(
    rf""";\s+ (?:and\s)? | ,?\s (?=but\s(?!not\ limited))
    | ,?\s and\s (?= that\s | (?:(?:not\s)?to\s)? {_ACT} )
    | ,?\s (?P<weak> and\s ) (?= (?:[^\s,;]+\s){{1,8}}? be\s )   # only after a whole statement""",
    re.IGNORECASE | re.VERBOSE,
)
_ACTS = re.compile(rf"\b(?:(?!not|receiv){_ACT}|(?<!will )(?<!to )be\s(?!noted|received))", re.IGNORECASE | re.VERBOSE)
_MAIN_VERBS = frozenset[Role]({"approves", "notes", "considers"})


class Passage(NamedTuple):
    """A part of a decision or a motion, with the words that introduce its clause."""

    text: str
    wording: Wording
    lead_in: Wording
    record: MinutedText

    @property
    def verbs(self) -> frozenset[Role]:
        """The roles of its verbs of deciding, with those that it takes from its lead-in."""
        return verbs_under(self.lead_in, self.wording)

    @property
    def negations(self) -> int:
        """How many times it, or its lead-in, refuses or denies."""
        return self.wording.negations + self.lead_in.negations

    @property
    def subject(self) -> Terms:
        """What it is about, without its riders and without until when it is put off."""
        words = self.wording.words
        if "defers" in self.wording.verbs:
            start = next(index for index, word in enumerate(words) if word.role == "defers")
            is_passive = start > 0 and words[start - 1].text in ("be", "was", "were", "is", "been")
            ends = (index for index in range(start, len(words)) if words[index].text in ("to", "until", "for"))
            return Wording(words[: start if is_passive else next(ends, None)]).inside(None)
        return (self.wording.inside(None) or self.wording.terms) - KEEPING - INACTION

    @property
    def is_rider(self) -> bool:
        """Whether it only qualifies the passage before it: "Subject to a survey"."""
        return any(word.role in RIDERS for word in self.wording.words[:1])


def verbs_under(lead_in: Wording, clause: Wording) -> frozenset[Role]:
    """Return the verbs of a clause and its lead-in. A main verb of the clause replaces that of the lead-in."""
    return clause.verbs | (lead_in.verbs - _MAIN_VERBS if clause.verbs & _MAIN_VERBS else lead_in.verbs)


def takes_action(text: str) -> bool:
    """Return whether a text does more than take note, or state a fact."""
    return _ACTS.search(text) is not None


@lru_cache(maxsize=8192)
def statements_in(text: str) -> tuple[str, ...]:
    """Cut a text wherever it turns to decide something else. "Be noted and approved" stays whole."""
    spans: list[tuple[int, int]] = []
    for start, end in _spans(text):
        if spans and not (_has_subject(text[start:end]) and _has_subject(text[slice(*spans[-1])])):
            start = spans.pop()[0]
        spans.append((start, end))
    return tuple(filter(None, (text[start:end].strip() for start, end in spans)))


def _spans(text: str) -> Iterator[tuple[int, int]]:
    for start, sentence in sentences(text) if ". " in text else [(0, text)]:
        end = start + len(sentence)
        for found in _BREAK.finditer(text, start, end):
            if not found["weak"] or " be " in text[start : found.start()]:
                yield start, found.start()
                start = found.end()
        yield start, end


def _has_subject(text: str) -> bool:
    return bool(wording_of(text).terms) or "report" in text.lower()


def passages_in(record: MinutedText) -> Iterator[Passage]:
    """Yield the passages of a decision or a motion, in order."""
    lead_in = record.text.partition(record.clauses[0])[0] if record.clauses else record.text
    if record.clauses:
        lead_in = lead_in.rstrip().rpartition(" ")[0]  # without the first label
    for text in statements_in(lead_in):
        yield Passage(text, wording_of(text), wording_of(""), record)
    shared = wording_of(lead_in if record.clauses and not wording_of(lead_in).inside(None) else "")
    for clause in record.clauses:
        for text in statements_in(clause.removesuffix(" and").rstrip(";, ")):
            yield Passage(text, wording_of(text), shared, record)


def passages_by_clause(clauses: Sequence[AskedClause], passages: Sequence[Passage]) -> dict[AskedClause, list[Passage]]:
    """Give each passage to the clause that it is most like, the closest first. One that fits two alike goes to neither.

    A rider that fits no clause goes with the passage before it.
    """
    terms = {clause: wording_of(clause.text).terms for clause in clauses}
    scored: dict[AskedClause, list[tuple[float, Passage]]] = {clause: [] for clause in clauses}
    owners: list[AskedClause] = []
    for passage in passages:
        subject = passage.subject
        scores = {clause: score for clause in clauses if (score := _likeness(subject, passage, terms[clause]))}
        if scores or not passage.is_rider:
            owners = _owners(scores)
        for clause in owners:
            scored[clause].append((scores.get(clause, 0.0), passage))
    return {
        clause: [passage for _, passage in sorted(found, key=lambda pair: -pair[0])] for clause, found in scored.items()
    }


def _likeness(subject: Terms, passage: Passage, clause: Terms) -> float:
    """The Dice coefficient of a passage and a clause; 0 if they share too little."""
    whole = passage.wording.terms
    shared = len(whole & clause)
    is_about = len(subject & clause) >= MIN_SHARE_OF_PASSAGE * len(subject) > 0
    return 2 * shared / (len(whole) + len(clause)) if is_about or shared >= MIN_SHARE_OF_CLAUSE * len(clause) > 0 else 0


def _owners(scores: Mapping[AskedClause, float]) -> list[AskedClause]:
    """The best clause, and the same clause where a report prints it again."""
    best = max(scores, key=scores.__getitem__, default=None)
    if best is None:
        return []
    owners = [best]
    for clause in scores.keys() - {best}:
        if restates(clause, best):
            owners.append(clause)
        elif scores[clause] == scores[best]:
            return []
    return owners


def restates(clause: AskedClause, other: AskedClause) -> bool:
    """Return whether a clause is another one again, as in the summary of a report and at its end."""
    first, second = wording_of(clause.text).terms, wording_of(other.text).terms
    return clause.recommendation != other.recommendation and (first <= second or second <= first)
