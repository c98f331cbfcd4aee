"""Motions that the minutes report by their result, and without a mover: "A motion to defer was lost"."""

from typing import NamedTuple

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.debates.outcome_words import OUTCOME, PLAIN_OUTCOME
from agendaparse.grammar.debates.questions import question_named
from agendaparse.grammar.meetings.nouns import OWN_BODY
from agendaparse.grammar.sentences import last_sentence

# The question that a result is about: "The amendment was lost". Its `wording` is "to defer" in
# "A motion to defer was lost", and it has none in "An amendment to the motion was lost".
_QUESTION = regex.compile(
    rf"""
    (?: ^\W* | ,\s | \b(?:vote|put|declared|against|for|favou?r\sof|{OUTCOME})\s )
    (?: (?: (?P<new>an?|another) | the | this ) \s (?:\w+\s)? )?
    (?: (?P<motion>motion) | amendment | proposal | proposition )\b
    (?: \s (?P<wording> (?:that|(?:not\s)?to)\s(?!the\s(?:motion|vote)) .{{3,400}}? )
        (?= ,?\s(?: was\s(?:\w+\s){{0,2}}(?:{OUTCOME}|put) | fell | failed )\b | \W*$ )
      | \s \( (?P<wording> (?:that|(?:not\s)?to)\s [^()]{{3,400}} ) \) )?   # "the amendment (to sell it)"
    """,
    regex.IX,
)
_TERM_OF_VOTING = regex.compile(rf"\b(?:{PLAIN_OUTCOME}|fell|voted?)\b", regex.IGNORECASE)
_VOTE = regex.compile(  # makes a motion of a recommendation, unlike the news that it "was carried on a split vote"
    rf"\b(?:a|the|to)\s(?:\w+\s)?vote\b.{{0,200}}\b(?:{OUTCOME}|fell|unanimous\w*)\b", regex.IGNORECASE
)
_PUT_AND_DECLARED = regex.compile(  # makes a motion of anything: "The scheme was put to the vote and carried"
    rf"\bput\s(?:to\s(?:a|the)\svote|and)\b.{{0,40}}\b{PLAIN_OUTCOME}\b", regex.IGNORECASE
)
_ELSEWHERE = regex.compile(  # "was carried by the County Council"
    rf"\b{OUTCOME}\s(?:\w+ly\s)?(?:at|by|in)\s(?:the\s)?(?!(?i:{OWN_BODY}|members|all)\b)\p{{Lu}}\p{{Ll}}"
)
_RECALLED = regex.compile(  # "The motion passed by Council asked for a plan"
    rf"\b[Tt]he\smotion\s{OUTCOME}\sby\s(?:the\s)?{OWN_BODY}\s\p{{Ll}}"
)
_MOVED = regex.compile(
    r"""\b it \s was \s (?: then\s | \w+ly\s )? (?:moved|proposed) \s
        (?P<wording> (?: that | (?:not\s)? to ) \s .+ )  # "It was then proposed to sell the mower"
    """,
    regex.IX,
)


class UnmovedMotion(NamedTuple):
    """A motion's wording, if that is printed. It `is_new` if it is introduced here, as "a motion" is."""

    wording: str | None
    is_new: bool


def motion_in_result(clause: str, before: str) -> UnmovedMotion | None:
    """Return the motion that a clause declares to be carried or lost; None if it may be about something else.

    Minutes have amendments and developers have proposals, so these need a term of voting, and not only "agreed".

    Args:
        clause: The words that give the outcome.
        before: The text before them, which may end in the wording: "It was moved that the pier be let."
    """
    if _ELSEWHERE.search(clause) or _RECALLED.search(clause):
        return None
    named = _QUESTION.search(clause)
    if not (named and named["motion"]) and not has_term_of_voting(clause):
        return None
    if named is not None and (named["wording"] or named["new"]):
        return UnmovedMotion(named["wording"], is_new=named["new"] is not None)
    if (moved := _MOVED.search(last_sentence(before.rstrip()))) is not None:
        return UnmovedMotion(moved["wording"], is_new=True)
    is_voted_on = (question_named(clause) and _VOTE.search(clause)) or _PUT_AND_DECLARED.search(clause)
    return UnmovedMotion(None, is_new=False) if named or is_voted_on else None


def has_term_of_voting(clause: str) -> bool:
    """Return whether a result has a word that is said only of a motion: "carried", unlike "agreed"."""
    return _TERM_OF_VOTING.search(clause) is not None
