"""Judge a recommendation on an application by its outcome, whatever the reasons given."""

from typing import cast

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.applications.outcomes import (
    ApplicationOutcome,
    are_opposite,
    is_about_application,
    read_decision,
)
from agendaparse.grammar.sentences import sentences
from agendaparse.matching.verdicts.records import AskedClause, MinutedItem, Verdict, VerdictName
from agendaparse.matching.verdicts.vocabulary import FIGURES, LIMITS
from agendaparse.matching.verdicts.wording import wording_of

_OTHER_CONDITIONS = regex.compile(
    r"""\b (?<! \b (?: no | any ) \ (?:\w+\ ){0,2} )
        (?: (?: and | plus )\ an? | additional | extra | further | new | amended | revised | reworded | added
             | addition\ of | deletion\ of | removal\ of | omission\ of
             | (?: amendments? | changes? | variation )\ (?: to | of ) )
        (?:\ \w+){0,3}? \ conditions? \b
    | \b conditions? (?:\ \w+){0,4}? \ (?: be | being | was | were | is )
        \ (?: added | amended | varied | deleted | removed | reworded | changed | extended ) \b""",
    regex.IX,
)
_BY_OFFICERS = regex.compile(r"(?i)\b(?:update|addendum|supplementary|late (?:sheet|list|items?|representations))")


def recommended_outcome(text: str) -> str | None:
    """Return the outcome that a text recommends for an application, if it does."""
    found = read_decision(text, recommending=True) if is_about_application(text) else None
    return found.outcome if found else None


def planning_verdict(clause: AskedClause, item: MinutedItem) -> Verdict | None:
    """Compare the outcome that a clause recommends with that of its application; None if either is unknown."""
    own = [found for found in item.applications if found.kind == clause.application]
    if not own and len(item.applications) == 1 and not (clause.application and item.applications[0].kind):
        own = list(item.applications)
    stated = read_decision(clause.text, recommending=True) if item.applications else None
    if stated is None or stated.outcome is None or not (is_about_application(clause.text) or not clause.label):
        return None
    if len(own) != 1 or own[0].outcome is None:
        return Verdict(None) if len(item.applications) > 1 else None
    (decided,) = own
    name: VerdictName | None = None
    if decided.outcome == stated.outcome:
        name = None if decided.outcome == "granted" and _has_other_terms(clause.text, decided.text) else "adopted"
        if decided.outcome == "granted" and not _OTHER_CONDITIONS.search(clause.text):
            for record in item.decisions if len(item.applications) == 1 else own:
                for _, sentence in sentences(record.text):
                    if _OTHER_CONDITIONS.search(sentence):
                        return Verdict(None if _BY_OFFICERS.search(sentence) else "amended", sentence, record.source)
    elif decided.outcome == "deferred":
        name = "deferred"
    elif are_opposite(stated.outcome, cast("ApplicationOutcome", decided.outcome)):
        name = "rejected"
    return Verdict(name, decided.text, decided.source)


def _has_other_terms(recommended: str, decided: str) -> bool:
    """Whether a grant, apart from its conditions, has a new limit or another figure: "until 11pm" for "until 1am"."""
    old, new = wording_of(recommended), wording_of(decided)
    lost, gained = old.inside(None) - new.terms, new.inside(None) - old.terms
    return bool(gained & LIMITS) or any(lost & old.having(role) and gained & new.having(role) for role in FIGURES)
