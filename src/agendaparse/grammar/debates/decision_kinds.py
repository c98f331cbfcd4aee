"""What a decision does: resolve, recommend to another body, or only note.

Its opening words give the kind. But many decisions note a report and then act on it, and somebody who skips the
`noted` ones must not miss those. So a decision is `noted` only if none of its other verbs is an act of the meeting:

    That the report be noted and the plan approved.     resolved
    To note the plan approved in May.                   noted
"""

from __future__ import annotations

from typing import Literal

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.debates.decisions import Verb
from agendaparse.grammar.debates.paragraph_kinds import subjunctives
from agendaparse.grammar.debates.predicates import Predicate, find_predicates, has_past_form, starts_with_past_form
from agendaparse.grammar.meetings.minutes_words import BODY, BODY_FOR
from agendaparse.grammar.meetings.nouns import BODY_NOUN
from agendaparse.grammar.names.titles import CABINET_MEMBER, CLLRS
from agendaparse.grammar.sentences import sentences
from agendaparse.grammar.text import contains_any

DecisionKind = Literal["resolved", "recommended", "noted"]
"""The kinds of decision of the data model."""

OPENING_WINDOW = 240  # characters at the start of a decision in which its main verb is expected

_NOTING = frozenset("note noted receive received welcome welcomed thanked considered acknowledged".split())
_RECOMMENDS = regex.compile(
    r"""
      \bbe\s+(?:\w+\s+(?:and|or)\s+)?recommended\b                      # be noted and recommended
    | \bto\s+recommend\b | \brecommends?\s+(?:to|that|the)\b
    | ^(?:that\s+)?(?:it\s+(?:is|was)\s+)?recommended\s+(?:to|that)\b
    """,
    regex.IGNORECASE | regex.VERBOSE,
)
_ADDRESSEE = regex.compile(
    rf"""
      \b(?i:recommend(?:s|ed|ation|ations)?):?\s+(?:(?:be\s+made|as\s+follows)\s+)?\(?(?i:to)\s+(?i:the\s+)?
      (?P<to> {BODY} | Leader\s+of\s+the\s+Council | Monitoring\s+Officer | Secretary\s+of\s+State | EXECUTIVE
        | {CABINET_MEMBER} (?:\s+for\s+\p{{Lu}}[\p{{L}}&]+(?:\s+(?:and\s+|&\s+)?\p{{Lu}}\p{{L}}+)*)?
      )                                                                 # recommended to Cabinet
    | \b(?i:recommend(?:s|ed)?)\s*:?\s*(?i:that\s+)?+(?i:the\s+)?+(?P<to>{BODY})\s+(?:(?:to|should)\s+)?
      (?:approve|adopt|agree|note|endorse|consider|be\b|set|authorise|delegate)     # recommend that Council approve
    | (?<![\p{{L}}'’\-])(?:(?i:that)\s+)?(?:(?i:the)\s+)?(?P<to>{BODY})\s+
      be\s+(?i:recommended|requested|asked|invited)\s+to\b              # that Council be recommended to
    """,
    regex.VERBOSE,
)
_NOTES = regex.compile(
    rf"""
    (?:that\s+)?
    (?: (?:the\s+)?(?:(?:{BODY}(?:\s+for(?:\s+\p{{L}}[\p{{L}},]+|\s+&){{1,8}}?)?|Members|{CLLRS})
        \s*(?::?\s*\d{{1,2}}[.)]|:|(?<=\s))\s*)?
        (?:(?:formally|duly|merely)\s+)?(?:to\s+)?(?:note[sd]?|noting|receive[sd]?|(?:make|made)\s+comments?)\b
                                                                        # that the Panel note the report
      | (?:(?:the\s+)?(?:{BODY}|Members|{CLLRS})\s+|to\s+)comment(?:s|ed)?\b  # to comment on the draft
      | [^.;:()]{{0,170}}?\b(?:be|is|are|was|were|been)\s+(?:duly\s+|formally\s+)?(?:noted|received)\b
                                                                        # that the report be noted
      | nodi\b                                                          # Welsh
    )""",
    regex.IGNORECASE | regex.VERBOSE,
)
_FIRST_LABEL = regex.compile(  # which hides the opening words from the patterns above
    r"""
      ^ (?: (?i:that|to) \b [\s:,;–-]* )?                               # "That:", if a label follows
        (?: \(?\w{1,3}\) | \w\. | \d[\d.]*\.\d+ | [•·] ) \s+            # "(a)", "1.", "7.2" or a bullet
    | ^ (?i:that|to) [:,;] [\s–-]*                                      # "That:-" without a label
    """,
    regex.VERBOSE,
)
_ASIDE = r"(?: having | after | following | on | in | for | subject | with ) \s [^,:;.]{3,120} ,"
_FORMAL_LEAD_IN = regex.compile(
    rf"""
    (?: that,?\s? )? (?: {_ASIDE}\s? )?                                 # "That, after a debate,"
    (?: it\s(?:was|is|be)
      | (?:th(?:e|is)\s)?
        (?: (?-i:{BODY_FOR}) | {BODY_NOUN} | members | {CLLRS} | leader | mayor
          | {CABINET_MEMBER} (?:\sfor(?:\s(?-i:\p{{Lu}}[\w,]++|and|&)){{1,8}})? )
    )?                                                                  # "the Cabinet"
    (?: ,\s{_ASIDE} )? \s?                                              # ", having read the report,"
    (?: (?:\w+ly|hereby|therefore)\s )?
    (?: (?:agree|resolve|decide)[sd]? (?:\s\w+ly)? \s? )?               # "agrees"
    (?: to | that | as\sfollows | the\sfollowing )? [\s:;,–—-]*         # "to:"
    """,
    regex.IX,
)
_DIRECTS = regex.compile(  # "... and that the Clerk should reply"
    r"\b and \s+ that \s+ (?:\w+\s+){1,5} (?:should|shall) \s+ (?!be\s+noted)", regex.IGNORECASE | regex.VERBOSE
)
_AFTER_NOUN = regex.compile(r"\s*(?:$|[.,;]|(?:of|from|and|\w+ed|given)\b)")  # "given" in "advice and support given"

# These three match backwards, with (?r), from the start of a verb. In the examples, that verb is in brackets.
_STARTS_CLAUSE = regex.compile(
    r"""(?irx)
    (?: ^ | (?: \band | \bor | [;,)•] | \b\w\. ) \s+ )                  # "and [approve]", "(b) [approve]"
    (?: (?: \w+ly | also | further | not | to ) \s+ ){0,3}              # "and also to [approve]"
    """
)
_SHARES_AUXILIARY = regex.compile(  # "be noted and the plan [approved]"
    r"(?rx) \b noted (?: ,?\sand | [;,] ) \s (?:\w+\s){2,6}"
)
_ENACTS = regex.compile(  # "is hereby [approved]", "and the Committee [approves]"
    rf"(?r)\b(?:is|are|(?i:that|and) (?:the )?(?:{BODY}|Members)) (?:\w+ly |hereby )?"
)


def decision_kind(text: str, verb: Verb = "resolved") -> DecisionKind:
    """Classify a decision by its text and the verb of its cue."""
    text = _FIRST_LABEL.sub("", text)
    if verb == "recommended" or _RECOMMENDS.search(text, 0, OPENING_WINDOW):
        return "recommended"
    return "noted" if (verb == "noted" or _notes(text)) and not _does_more(text) else "resolved"


def is_noting_clause(lead_in: str, clause: str) -> bool:
    """Return whether a clause only notes, under a lead-in such as "Cabinet agreed to:" that decides nothing itself.

    "Receive the tenders" under "to authorise the Clerk to:" does more than note.
    """
    return _notes(clause) and _FORMAL_LEAD_IN.fullmatch(lead_in) is not None and not _does_more(clause)


def recommended_to(text: str) -> str | None:
    """Return the body a decision recommends to: "Cabinet" in "That it be recommended to Cabinet that ..."."""
    match = _ADDRESSEE.search(text)
    return " ".join(match["to"].split()) if match is not None else None


def _notes(text: str) -> bool:
    """Return whether a decision starts by noting, receiving or commenting on something."""
    # `_NOTES` is slow, and needs one of these words.
    may_note = contains_any(text[:OPENING_WINDOW].lower(), ("note", "noting", "receiv", "comment", "nod"))
    return may_note and _NOTES.match(text.lstrip("“\"' ")) is not None


def _does_more(text: str) -> bool:
    """Return whether a decision does anything but note."""
    has_other_subjunctive = not _NOTING.issuperset(subjunctives(text))  # "... and the fees be raised"
    if has_other_subjunctive or _DIRECTS.search(text):
        return True
    return any(_is_act(verb, sentence) for _, sentence in sentences(text) for verb in find_predicates(sentence))


def _is_act(predicate: Predicate, sentence: str) -> bool:
    """Return whether a verb is an act of the meeting, and not a part of what it notes."""
    if predicate.verb in _NOTING or predicate.status in ("earlier", "conditional"):  # "had agreed", "if approved"
        return False
    printed = sentence[predicate.start : predicate.end]
    if _STARTS_CLAUSE.match(sentence, 0, predicate.start):
        # "and support the bid" is an act, but in "the advice and support of officers" the word is a noun.
        return printed.lower().endswith("ed") or not _AFTER_NOUN.match(predicate.rest)
    if starts_with_past_form(printed) and _SHARES_AUXILIARY.match(sentence, 0, predicate.start):
        return True
    if predicate.status != "stated":
        # Only "agree to" counts here, and not after "note that", where somebody else is agreeing.
        is_in_noted_clause = " that " in sentence[: predicate.start]
        return predicate.verb == "agree" and predicate.rest.startswith(" to ") and not is_in_noted_clause
    if predicate.form == "operative":  # not the infinitive in "note the plan to approve it"
        return _ENACTS.match(sentence, 0, predicate.start) is not None
    return predicate.form in ("active", "passive") and has_past_form(printed)  # "The plan was approved."
