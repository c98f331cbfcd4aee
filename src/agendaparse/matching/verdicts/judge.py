"""Give each clause of an item the verdict of the first rule in `RULES` that has evidence on it."""

import re
from collections.abc import Iterable, Iterator, Sequence
from typing import Final, NamedTuple

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.debates.outcome_words import LOST
from agendaparse.matching.titles import Terms
from agendaparse.matching.verdicts.alignment import parts_of
from agendaparse.matching.verdicts.changed_words import changed_words
from agendaparse.matching.verdicts.comparison import compare
from agendaparse.matching.verdicts.differences import Amendments
from agendaparse.matching.verdicts.evidence import BUSINESS, Evidence
from agendaparse.matching.verdicts.passages import Passage
from agendaparse.matching.verdicts.planning import planning_verdict
from agendaparse.matching.verdicts.records import (
    NO_EVIDENCE,
    UNCLEAR,
    AskedClause,
    DecidedClause,
    Finding,
    MinutedItem,
    Verdict,
    name_of,
)
from agendaparse.matching.verdicts.references import mentions_recommendation, sentences_of_lines
from agendaparse.matching.verdicts.requests import Aim, Request
from agendaparse.matching.verdicts.wording import wording_of

_LOST = regex.compile(rf"\b{LOST}\b")


def _proposes_no_outcome(request: Request, evidence: Evidence) -> Finding:
    """A clause like "Consider the application" can be put off, but neither adopted nor amended."""
    if request.aim is Aim.CHOOSE and isinstance(evidence.deferral, Verdict):
        return evidence.deferral
    return UNCLEAR if request.aim in (Aim.CHOOSE, Aim.NOTHING) else NO_EVIDENCE


def _planning_outcome(request: Request, evidence: Evidence) -> Finding:
    """Permission was recommended, and "refused", whatever the reasons."""
    return planning_verdict(request.clause, evidence.item)


def _named_by_label(request: Request, evidence: Evidence) -> Finding:
    """The minutes have "that recommendation 2 be deferred". What they repeat of the clause must not contradict it."""
    named = evidence.by_reference.named.get(request.clause, NO_EVIDENCE)
    worded = evidence.worded[request]
    if not isinstance(named, Verdict):
        return NO_EVIDENCE
    if name_of(worded) == named.name == "amended":
        return worded  # it has the new words
    return named if name_of(worded) in (None, named.name) else UNCLEAR


def _option_chosen(request: Request, evidence: Evidence) -> Finding:
    """Option 2 alone was recommended, and the minutes have "that Option 1 be approved"."""
    own = request.wording.having("option")
    if own != evidence.options or not own or request.negations or request.aim is not Aim.DECIDE:
        return NO_EVIDENCE
    for choice in evidence.chosen_options:
        if choice.wording.having("option") & own:
            return choice.shows("adopted") if choice.terms == own else NO_EVIDENCE
    if not evidence.chosen_options:
        return NO_EVIDENCE
    choice = evidence.chosen_options[0]
    options = choice.wording.having("option") | own
    is_one_series = len({option[-1].isdecimal() for option in options}) == 1  # "B" may be "2"
    is_chosen = "approves" in choice.verbs or len(evidence.passages) == 1
    return choice.shows("rejected") if is_one_series and is_chosen else UNCLEAR


def _part_lost(request: Request, evidence: Evidence) -> Finding:
    """A vote on one part of the clause, such as "4c", was lost, and the rest was approved."""
    kept = _approved_terms(request, evidence)
    if not kept or not kept <= request.terms:
        return NO_EVIDENCE
    decided = _terms_of(passage for passage in evidence.answers[request].passages if not passage.negations)
    for part in evidence.lost[request].passages:
        if part.terms < request.terms and not part.terms <= decided:
            return part.shows("amended")._replace(dropped=(part.text.rstrip("."),))
    return NO_EVIDENCE


def _repeated(request: Request, evidence: Evidence) -> Finding:
    """A decision repeats the clause, changes it or turns it down: "that the pier be let for £700"."""
    worded = evidence.worded[request]
    return worded if isinstance(worded, Verdict) else NO_EVIDENCE


def _report_noted(request: Request, evidence: Evidence) -> Finding:
    """The clause asks only to note something, and the minutes have "that the report be noted"."""
    if request.aim is not Aim.NOTE or evidence.noting is None:
        return NO_EVIDENCE
    if request.terms <= request.understood or not (evidence.is_noting_asked or evidence.worded[request] is UNCLEAR):
        return evidence.noting.shows("adopted")
    return NO_EVIDENCE


def _item_deferred(request: Request, evidence: Evidence) -> Finding:
    """The minutes have "that the item be deferred", which adopts a clause that asked for just that."""
    deferral = evidence.deferral
    if isinstance(deferral, Verdict) and "defers" in request.verbs:
        return deferral._replace(name="adopted") if request.wording.inside(None) & BUSINESS else UNCLEAR
    return deferral


def _motion_lost(request: Request, evidence: Evidence) -> Finding:
    """A motion repeats the clause, "and was lost". Nothing on its subject was then approved."""
    if _approved_terms(request, evidence):
        return NO_EVIDENCE
    moved = compare(request, evidence.lost[request], Amendments())
    if isinstance(moved, Verdict) and moved.name == "adopted":
        return moved._replace(name="rejected")
    return NO_EVIDENCE


def _replaced_by_amendment(request: Request, evidence: Evidence) -> Finding:
    """A carried amendment with the label of the clause, and some of its words, became a decision: "7. Let half"."""
    label = request.clause.label
    for decision in evidence.decided_amendments:
        is_labelled = label and decision.text.startswith((f"{label}. ", f"({label}) "))
        if is_labelled and len(request.terms & wording_of(decision.text).terms) > 1:
            return Verdict("amended", decision.text, decision.source)
    return NO_EVIDENCE


def _left_in_doubt(request: Request, evidence: Evidence) -> Finding:
    """The clause was only noted, or set apart as in "except for recommendation 2", so no general words cover it."""
    is_set_apart = request.clause in evidence.by_reference.named
    return UNCLEAR if is_set_apart or evidence.worded[request] is UNCLEAR else NO_EVIDENCE


def _all_approved(request: Request, evidence: Evidence) -> Finding:
    """The minutes have "that the recommendations be approved". A change to one of several must say to which."""
    general = evidence.by_reference.general
    if not isinstance(general, Verdict) or general.name not in ("adopted", "amended"):
        return NO_EVIDENCE
    if general.name == "adopted":
        return UNCLEAR if evidence.amendments.is_carried and not evidence.is_change_located else general
    if len(evidence.requests) == 1:
        return general if request.aim is Aim.DECIDE else UNCLEAR
    if evidence.is_change_located and "as amended" in general.evidence:
        return general._replace(name="adopted")
    return UNCLEAR


def _all_turned_down(request: Request, evidence: Evidence) -> Finding:
    """The minutes have "the recommendation was lost". If anything else was decided, that may mean one clause."""
    general = evidence.by_reference.general
    if name_of(general) != "rejected":
        return general
    if len(evidence.requests) == 1:
        return UNCLEAR if evidence.answers[request].passages else general
    only_rejects = all(passage.negations and mentions_recommendation(passage.text) for passage in evidence.passages)
    return general if only_rejects else UNCLEAR


def _report_approved(request: Request, evidence: Evidence) -> Finding:
    """The clause asks only to approve the report or its subject, and the minutes have "that the report be endorsed"."""
    is_bare = request.verbs == {"approves"} and request.terms <= request.understood
    return evidence.approval.shows("adopted") if is_bare and evidence.approval else NO_EVIDENCE


RULES: Final = (
    _proposes_no_outcome,
    _planning_outcome,
    _named_by_label,
    _option_chosen,
    _part_lost,
    _repeated,
    _report_noted,
    _item_deferred,
    _motion_lost,
    _replaced_by_amendment,
    _left_in_doubt,
    _all_approved,
    _all_turned_down,
    _report_approved,
)
"""The kinds of evidence, the most specific first. Each gives a verdict, `UNCLEAR` or `NO_EVIDENCE`."""


class Judgement(NamedTuple):
    """What became of the recommendations of an item.

    Attributes:
        verdicts: The verdict on each clause, or None where the minutes do not show one.
        added: The clauses that a carried amendment added to the decision, each with its source.
    """

    verdicts: list[Verdict | None]
    added: list[tuple[DecidedClause, str]]


def judge(clauses: Sequence[AskedClause], item: MinutedItem) -> Judgement:
    """Judge the clauses that were recommended under one item by its minutes."""
    evidence = Evidence(clauses, item)
    verdicts = [_verdict_on(request, evidence) for request in evidence.requests]
    return Judgement(verdicts, list(_added_clauses(evidence, verdicts)))


def _verdict_on(request: Request, evidence: Evidence) -> Verdict | None:
    findings = (rule(request, evidence) for rule in RULES)
    verdict = next((finding for finding in findings if finding is not NO_EVIDENCE), NO_EVIDENCE)
    if not isinstance(verdict, Verdict):
        return None
    is_agreed = verdict.name in ("adopted", "amended")
    if is_agreed and request.aim is Aim.DECIDE and evidence.is_sent_on(verdict) and not request.is_onward:
        return None  # the meeting was asked to decide, and only advised another body
    if verdict.name == "amended" and not verdict.dropped:
        dropped, added = changed_words(request.text, verdict.evidence)
        verdict = verdict._replace(dropped=dropped, added=added)
    return _with_result(verdict, evidence.item)


def _approved_terms(request: Request, evidence: Evidence) -> Terms:
    """The terms of the passages about a clause that approve something."""
    passages = evidence.answers[request].passages
    return _terms_of(passage for passage in passages if "approves" in passage.verbs and not passage.negations)


def _terms_of(passages: Iterable[Passage]) -> Terms:
    return frozenset[str]().union(*(passage.terms for passage in passages))


def _with_result(verdict: Verdict, item: MinutedItem) -> Verdict:
    """Add to the words of a lost motion the sentence that says it was lost."""
    if not any(motion.source == verdict.source and motion.outcome == "lost" for motion in item.motions):
        return verdict
    wording = re.compile(r"\s+".join(map(re.escape, verdict.evidence.split())))
    for minute in item.minutes:
        if found := wording.search(minute.text):
            for sentence in sentences_of_lines(minute.text[found.end() :]):
                if _LOST.search(sentence) and "amendment" not in sentence:
                    return verdict._replace(evidence=f"{verdict.evidence}\n{sentence.lstrip('.,; ')}")
    return verdict


def _added_clauses(evidence: Evidence, verdicts: Sequence[Verdict | None]) -> Iterator[tuple[DecidedClause, str]]:
    """The clauses of the decisions that answer no recommended one, and have the words of a carried amendment."""
    if not evidence.amendments.is_carried:
        return
    known = {term for request in evidence.requests for term in request.terms | request.understood}
    known.update(*(wording_of(verdict.evidence).terms for verdict in verdicts if verdict))
    answers = evidence.answers.items()
    answering = {part.clause for request, answer in answers for part in parts_of(request, answer.passages)}
    for clause, source in {passage.clause: passage.source for passage in evidence.passages}.items():
        if clause in answering or mentions_recommendation(clause.text):
            continue
        terms = wording_of(clause.text).terms - known
        if evidence.amendments.explain(terms):
            known |= terms  # the minutes may print it twice
            yield clause, source
