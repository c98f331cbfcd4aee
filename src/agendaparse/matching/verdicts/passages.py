"""Cut decisions into passages that each decide one thing."""

import re
from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from functools import cached_property
from itertools import groupby
from operator import itemgetter

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.decisions.kinds import decision_kind
from agendaparse.grammar.decisions.lead_ins import lead_ins_of
from agendaparse.grammar.sentences import sentences
from agendaparse.matching.titles import Terms
from agendaparse.matching.verdicts.records import DecidedClause, MinutedText, Verdict, VerdictName
from agendaparse.matching.verdicts.vocabulary import INACTION, KEEPING, QUALIFIERS, Role
from agendaparse.matching.verdicts.wording import Wording, wording_of

_ACT = r"""(?: (?: approv | agre | authoris | delegat | not | endors | refus | declin | postpon | receiv ) e[sd]?
             | (?: adopt | accept | reject | instruct | ask | request | award | appoint | recommend | thank ) (?:s|ed)?
             | defer(?:s|red)? | refer(?:s|red)? | report\ back | bring | write
             | support(?:s|ed)\ the ) \b"""
_BREAK = re.compile(
    rf""";\s+ (?:and\s)? | (?<=\.) \s (?= \(? \w{{1,3}} \) \s )   # before "b)"
    | ,?\s (?=but\s(?!not\ limited))
    | ,?\s and\s (?= that\s | (?:(?:not\s)?to\s)? {_ACT} )
    | ,?\s (?P<weak> and\s ) (?= (?:[^\s,;]+,?\s){{1,12}}? be\s )   # only after a whole statement""",
    re.IGNORECASE | re.VERBOSE,
)
_ONLY_LABEL = re.compile(r"\W*(?:\d{1,2}|[a-z])?\W*")
_NAMES_PAPER = re.compile(r"(?i)report|appendi|annex")
_IS_COMPLETE = regex.compile(r"(?r)(?:\band(?: that)?\W*|\.\s*)")  # "That the report be noted and:"
_MAIN_VERBS = frozenset[Role]({"approves", "notes", "considers"})


@dataclass(eq=False)
class Statement:
    """Some words under the lead-in that they complete, such as "That Cabinet does not approve:"."""

    text: str
    lead_in: str

    @cached_property
    def wording(self) -> Wording:
        """Its own words."""
        return wording_of(self.text)

    @cached_property
    def inherited(self) -> Wording:
        """The words of the lead-in, unless that is a decision in itself."""
        return wording_of("" if _IS_COMPLETE.match(self.lead_in) else self.lead_in)

    @property
    def terms(self) -> Terms:
        """The terms of its own words."""
        return self.wording.terms

    @cached_property
    def verbs(self) -> frozenset[Role]:
        """The roles of its main verbs. One of its own replaces that of the lead-in."""
        if self.wording.verbs & _MAIN_VERBS:
            return self.wording.verbs | (self.inherited.verbs - _MAIN_VERBS)
        return self.wording.verbs | self.inherited.verbs

    @property
    def negations(self) -> int:
        """How many times it, or its lead-in, refuses or denies."""
        return self.wording.negations + self.inherited.negations


@dataclass(eq=False)
class Passage(Statement):
    """A part of a decision or a motion.

    Attributes:
        clause: The clause of the decision that it is in. A decision without clauses is one.
        start: Its offset in that clause.
        source: The source of the decision.
        is_onward: Whether it only recommends something to another body.
        order: Its place among the passages of the item.
    """

    clause: DecidedClause
    start: int
    source: str
    is_onward: bool
    order: int = 0

    @cached_property
    def subject(self) -> Terms:
        """What it is about, without its riders and without until when it is put off."""
        words = self.wording.words
        if "defers" in self.wording.verbs:
            start = next(index for index, word in enumerate(words) if word.role == "defers")
            is_passive = start > 0 and words[start - 1].text in ("be", "was", "were", "is", "been")
            ends = (index for index in range(start, len(words)) if words[index].text in ("to", "until", "for"))
            return Wording(words[: start if is_passive else next(ends, None)]).inside(None)
        return (self.wording.inside(None) or self.terms) - KEEPING - INACTION

    @property
    def only_notes(self) -> bool:
        """Whether it takes note, and approves nothing."""
        return "notes" in self.verbs and "approves" not in self.verbs

    @property
    def is_rider(self) -> bool:
        """Whether it only qualifies the passage before it: "Subject to a survey"."""
        return any(word.role in QUALIFIERS for word in self.wording.words[:1])

    def shows(self, name: VerdictName) -> Verdict:
        """Return a verdict with this passage as its evidence."""
        return Verdict(name, self.text, self.source)


def passages_of(records: Iterable[MinutedText]) -> list[Passage]:
    """Return the passages of some decisions or motions, in order."""
    passages = [passage for record in records for passage in _passages_in(record)]
    for order, passage in enumerate(passages):
        passage.order = order
    return passages


def _passages_in(record: MinutedText) -> Iterator[Passage]:
    if not record.clauses:
        yield from _passages(DecidedClause(None, record.text, record.kind), "", record.source)
        return
    lead_ins = lead_ins_of(record.text, (clause.text for clause in record.clauses))
    for opening, pairs in groupby(zip(lead_ins, record.clauses, strict=True), key=itemgetter(0)):
        clauses = [clause for _, clause in pairs]
        yield from _passages(DecidedClause(None, opening, clauses[0].kind), "", record.source)
        lead_in = "".join(statements_in(opening)[-1:])
        for clause in clauses:
            yield from _passages(clause, lead_in, record.source)


def _passages(clause: DecidedClause, lead_in: str, source: str) -> Iterator[Passage]:
    """In "that it be let and that Council be recommended to sell", sending onward starts with the words that say so."""
    spans = _statement_spans(without_conjunction(clause.text))
    own = [sends_on(clause.text[start:end]) for start, end in spans]
    is_onward = clause.kind == "recommended" and not any(own)
    for (start, end), says_so in zip(spans, own, strict=True):
        is_onward = is_onward or says_so
        yield Passage(clause.text[start:end], lead_in, clause, start, source, is_onward)


def without_conjunction(clause: str) -> str:
    """Return a clause without the "; and" that leads to the next."""
    return clause.rstrip(";, ").removesuffix(" and").rstrip(";, ")


def sends_on(text: str) -> bool:
    """Return whether a text, by its own words, recommends or refers something to another body."""
    return "onward" in wording_of(text).verbs or ("commend" in text.lower() and decision_kind(text) == "recommended")


def statements_in(text: str) -> list[str]:
    """Cut a text wherever it turns to decide something else. "Be noted and approved" stays whole."""
    return [text[start:end] for start, end in _statement_spans(text)]


def _statement_spans(text: str) -> list[tuple[int, int]]:
    spans: list[tuple[int, int]] = []
    for start, end in _breaks(text):
        if _ONLY_LABEL.fullmatch(text, start, end):
            continue
        if spans and not (_has_subject(text[start:end]) and _has_subject(text[slice(*spans[-1])])):
            start = spans.pop()[0]
        spans.append((start, end))
    return spans


def _breaks(text: str) -> Iterator[tuple[int, int]]:
    for start, sentence in sentences(text) if ". " in text else [(0, text)]:
        end = start + len(sentence.rstrip())
        for found in _BREAK.finditer(text, start, end):
            if not found["weak"] or " be " in text[start : found.start()]:
                yield start, found.start()
                start = found.end()
        yield start, end


def _has_subject(text: str) -> bool:
    return bool(wording_of(text).terms or _NAMES_PAPER.search(text))
