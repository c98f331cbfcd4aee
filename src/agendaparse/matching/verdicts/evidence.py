"""Gather what the minutes of one item say, once for all its clauses."""

from collections.abc import Iterator, Sequence
from functools import cached_property

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.decisions.deferrals import defers_the_item
from agendaparse.matching.titles import Terms
from agendaparse.matching.verdicts.alignment import Answer, align
from agendaparse.matching.verdicts.by_reference import ByReference
from agendaparse.matching.verdicts.comparison import compare
from agendaparse.matching.verdicts.decision_words import in_full, unread_decisions
from agendaparse.matching.verdicts.differences import Amendments
from agendaparse.matching.verdicts.passages import Passage, passages_of
from agendaparse.matching.verdicts.records import (
    NO_EVIDENCE,
    AskedClause,
    Finding,
    MinutedItem,
    MinutedText,
    Verdict,
    name_of,
)
from agendaparse.matching.verdicts.references import mentions_recommendation, sentences_of_lines
from agendaparse.matching.verdicts.requests import Aim, Request, requests_of
from agendaparse.matching.verdicts.wording import wording_of
from agendaparse.utils.grouping import group_by

BUSINESS = wording_of("item matter issue whole entire application").terms
_UPDATES = wording_of("update information position progress presentation comment verbal").terms

_WITHDRAWN = regex.compile(r"(?i)\b(?:item|report|matter) (?:\w+ ){1,3}(?<!not (?:be )?)withdrawn\b")
_WILL_RETURN = regex.compile(
    r"""(?ix) \b (?: would | will | be | being | to | until ) \b .{0,60}?
    \b (?: brought\ (?:back|to) | re-?submitted | return | (?: next | future | later )\ meeting )"""
)


class Evidence:
    """The clauses of an item, and what its minutes say about them.

    Attributes:
        item: What the minutes record.
        requests: What each clause asks.
        passages: The passages of the decisions.
        answers: The passages that are about each clause.
        amendments: What the carried amendments bring in.
        worded: What the comparison of each clause with its passages shows.
        by_reference: What is decided without being repeated.
    """

    def __init__(self, clauses: Sequence[AskedClause], item: MinutedItem) -> None:
        """Read an item."""
        self.item = item._replace(decisions=[in_full(decision, item.motions) for decision in item.decisions])
        self._understood = wording_of(item.title).terms | wording_of(item.names).terms
        self.requests = list(requests_of(clauses, self._understood))
        self.passages = passages_of([*self.item.decisions, *unread_decisions(item)])
        self.answers = align(self.requests, [passage for passage in self.passages if not self._defers_all(passage)])
        self.amendments = _amendments(item.motions)
        self.worded = {request: compare(request, self.answers[request], self.amendments) for request in self.requests}
        self.by_reference = ByReference(clauses, self.item, list(self._copied_mentions()))

    def _copied_mentions(self) -> Iterator[str]:
        """The passages that repeat a clause such as "Accept the recommendations of the auditor"."""
        for request, answer in self.answers.items():
            if mentions_recommendation(request.text):
                yield from filter(mentions_recommendation, (passage.text for passage in answer.passages[:1]))

    @cached_property
    def lost(self) -> dict[Request, Answer]:
        """The passages of lost motions that are about each request."""
        motions = [motion for motion in self.item.motions if motion.outcome == "lost" and motion.kind != "amendment"]
        return align(self.requests, passages_of(motions))

    @cached_property
    def decided_amendments(self) -> list[MinutedText]:
        """The decisions that are a carried amendment, word for word."""
        carried = {motion.text for motion in _carried_amendments(self.item.motions)}
        return [decision for decision in self.item.decisions if decision.text in carried]

    @cached_property
    def is_change_located(self) -> bool:
        """Whether the minutes say which clause was amended."""
        return "amended" in map(name_of, self.by_reference.named.values())

    @cached_property
    def options(self) -> Terms:
        """The numbered options that the clauses name."""
        return frozenset[str]().union(*(request.wording.having("option") for request in self.requests))

    @cached_property
    def chosen_options(self) -> list[Passage]:
        """The passages that take up a numbered option."""
        naming = (passage for passage in self.passages if passage.wording.having("option"))
        return [passage for passage in naming if not passage.negations and passage.verbs <= {"approves", "onward"}]

    @cached_property
    def noting(self) -> Passage | None:
        """The passage that only notes the report, or the update, as a whole."""
        general = self._understood | _UPDATES
        noting = (passage for passage in self.passages if passage.verbs - {"considers", "approves"} == {"notes"})
        return next((passage for passage in noting if passage.terms <= general), None)

    @cached_property
    def is_noting_asked(self) -> bool:
        """Whether a clause asks to note the report as a whole, and others ask for more than noting."""
        notes = [request for request in self.requests if request.aim is Aim.NOTE]
        return len(notes) < len(self.requests) and any(request.terms <= self._understood for request in notes)

    @cached_property
    def approval(self) -> Passage | None:
        """The passage that only approves the report as a whole."""
        bare = (passage for passage in self.passages if passage.verbs == {"approves"} and not passage.terms)
        return next((passage for passage in bare if not mentions_recommendation(passage.text)), None)

    @cached_property
    def deferral(self) -> Finding:
        """The words that put off the whole item, unless something that was recommended was done."""
        done = [self.worded[request] for request in self.requests if request.aim is not Aim.NOTE]
        done += [self.by_reference.general, *self.by_reference.named.values()]
        if not {"adopted", "amended"}.isdisjoint(map(name_of, done)):
            return NO_EVIDENCE
        if passage := next(filter(self._defers_all, self.passages), None):
            return passage.shows("deferred")
        for record in (*self.item.decisions, *self.item.minutes):
            if words := self._putting_off(record.text):
                return Verdict("deferred", words, record.source)
        return NO_EVIDENCE

    def _putting_off(self, text: str) -> str | None:
        """The sentence that defers the item, or those which say that it was withdrawn and will return."""
        if self.item.is_deferred and (sentence := next(filter(defers_the_item, sentences_of_lines(text)), None)):
            return sentence
        if not _WITHDRAWN.search(text):
            return None
        if not all(passage.only_notes or "withdr" in passage.text.lower() for passage in self.passages):
            return None  # the meeting decided something, so it was an earlier report that was withdrawn
        withdrawal = next(filter(_WITHDRAWN.search, sentences_of_lines(text)), None)
        promise = next(filter(_WILL_RETURN.search, sentences_of_lines(text)), None)
        return "\n".join(dict.fromkeys((withdrawal, promise))) if withdrawal and promise else None

    def _defers_all(self, passage: Passage) -> bool:
        if "defers" not in passage.wording.verbs or passage.negations or mentions_recommendation(passage.text):
            return False
        if not passage.subject:
            return len(passage.text.split()) > 1  # a lone "Deferred" is about the clause before it
        # A clause that itself defers something is answered by a passage that names its subject.
        return passage.subject <= (BUSINESS if self._is_deferral_asked else BUSINESS | self._understood)

    @cached_property
    def _is_deferral_asked(self) -> bool:
        return any("defers" in request.wording.verbs for request in self.requests)

    def is_sent_on(self, verdict: Verdict) -> bool:
        """Return whether the decision that a verdict cites only recommends, or else whether all the decisions do."""
        return self._onward.get(verdict.source, self._onward[None])

    @cached_property
    def _onward(self) -> dict[str | None, bool]:
        onward: dict[str | None, bool] = {None: _only_sends_on(self.passages)}
        for source, passages in group_by(self.passages, lambda passage: passage.source).items():
            onward[source] = _only_sends_on(passages)
        return onward


def _only_sends_on(passages: Sequence[Passage]) -> bool:
    acts = [passage for passage in passages if passage.is_onward or not passage.only_notes]
    return bool(acts) and all(passage.is_onward for passage in acts)


def _carried_amendments(motions: Sequence[MinutedText]) -> list[MinutedText]:
    return [motion for motion in motions if motion.kind == "amendment" and motion.outcome == "carried"]


def _amendments(motions: Sequence[MinutedText]) -> Amendments:
    """An amendment often reprints the whole motion, whose own terms it does not bring in."""
    carried = _carried_amendments(motions)
    terms = {term for motion in carried for term in wording_of(motion.text).terms}
    original = next((motion.text for motion in motions if motion.kind == "original"), "")
    has_unread = not all(motion.text for motion in carried)
    return Amendments(bool(carried), frozenset(terms - wording_of(original).terms), has_unread)
