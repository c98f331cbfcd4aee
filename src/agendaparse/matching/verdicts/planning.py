"""Judge a recommendation on an application by its outcome, whatever the reasons given."""

from collections.abc import Sequence
from typing import cast

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.applications.outcomes import (
    ApplicationOutcome,
    are_opposite,
    is_about_application,
    read_decision,
)
from agendaparse.grammar.sentences import sentences
from agendaparse.matching.verdicts.records import (
    NO_EVIDENCE,
    UNCLEAR,
    AskedClause,
    Finding,
    MinutedItem,
    MinutedText,
    Verdict,
)
from agendaparse.matching.verdicts.vocabulary import FIGURES, LIMITS
from agendaparse.matching.verdicts.wording import wording_of

_OTHER_CONDITIONS = regex.compile(
    r"""\b (?<! \b (?: no | any ) \ (?:\w+\ ){0,2} )
        (?: (?: and | plus )\ an? | additional | extra | further | new | amended | revised | reworded | added
             | addition\ of | deletion\ of | removal\ of | omission\ of
             | (?: amendments? | changes? | variation )\ (?: to | of ) )
        (?: \ (?!and\b) \w+ ){0,3}? \ conditions? \b
        (?! \ (?: as | if | where ) \ (?:\w+\ ){0,3} (?: necessary | appropriate | required ) )  # a power for officers
    | \b conditions? (?:\ \w+){0,4}? \ (?: be | being | was | were | is )
        \ (?: added | amended | varied | deleted | removed | reworded | changed | extended ) \b""",
    regex.IX,
)
_BY_OFFICERS = regex.compile(r"(?i)\b(?:update|addendum|supplementary|verbal|late (?:sheet|list|item|representation))")
_LEADS_TO_TERMS = regex.compile(r"(?i)\b(?:conditions?|reasons?)(?:\(s\))?(?: \w+){0,3}\W*$")


def is_one_recommendation(opening: str, *, is_on_application: bool) -> bool:
    """Return whether the clauses under some words are only the conditions or reasons of the outcome that they state.

    Args:
        opening: The words before the clauses, such as "APPROVE subject to the following conditions:".
        is_on_application: Whether an application was read in the report.
    """
    if is_on_application or is_about_application(opening) or _LEADS_TO_TERMS.search(opening):
        return _recommended_outcome(opening) is not None
    return False


def _recommended_outcome(text: str) -> ApplicationOutcome | None:
    stated = read_decision(text, recommending=True)
    return stated.outcome if stated else None


def planning_verdict(clause: AskedClause, item: MinutedItem) -> Finding:
    """Compare the outcome that a clause recommends with that of its application."""
    if not item.applications or (clause.label and not is_about_application(clause.text)):
        return NO_EVIDENCE
    recommended = _recommended_outcome(clause.text)
    if recommended is None:
        return NO_EVIDENCE
    decided = _application_of(clause, item.applications)
    if decided is None or decided.outcome is None:
        return UNCLEAR if len(item.applications) > 1 else NO_EVIDENCE
    if decided.outcome == recommended == "granted":
        return _verdict_on_grant(clause, decided, item.decisions if len(item.applications) == 1 else [decided])
    if decided.outcome == recommended:
        return Verdict("adopted", decided.text, decided.source)
    if decided.outcome == "deferred":
        return Verdict("deferred", decided.text, decided.source)
    if are_opposite(recommended, cast("ApplicationOutcome", decided.outcome)):
        return Verdict("rejected", decided.text, decided.source)
    return UNCLEAR


def _application_of(clause: AskedClause, applications: Sequence[MinutedText]) -> MinutedText | None:
    """The application with the reference of a clause, or else the only one if either has no reference."""
    first, *others = applications
    if not others and None in (clause.application, first.kind):
        return first
    own = [application for application in applications if application.kind == clause.application]
    return own[0] if len(own) == 1 else None


def _verdict_on_grant(clause: AskedClause, decided: MinutedText, decisions: Sequence[MinutedText]) -> Finding:
    """A grant is amended if members change its conditions. Those of an update sheet are the officers' own."""
    if not _OTHER_CONDITIONS.search(clause.text):
        for decision in decisions:
            for _, sentence in sentences(decision.text):
                if _OTHER_CONDITIONS.search(sentence):
                    return UNCLEAR if _BY_OFFICERS.search(sentence) else Verdict("amended", sentence, decision.source)
    if _has_other_terms(clause.text, decided.text):
        return UNCLEAR
    return Verdict("adopted", decided.text, decided.source)


def _has_other_terms(recommended: str, decided: str) -> bool:
    """Whether a grant, apart from its conditions, has a new limit or another figure: "until 11pm" for "until 1am"."""
    old, new = wording_of(recommended), wording_of(decided)
    lost, gained = old.inside(None) - new.terms, new.inside(None) - old.terms
    return bool(gained & LIMITS) or any(lost & old.having(role) and gained & new.having(role) for role in FIGURES)
