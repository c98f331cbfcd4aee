"""Detect a note that says that its own item is taken in private. Unlike a heading or a motion, it closes no other."""

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.privacy.grounds import GROUND, UNDER
from agendaparse.grammar.privacy.words import (
    IN_PRIVATE,
    MARK,
    PRIVATE,
    PRIVATE_SESSION,
    PUBLIC_EXCLUDED,
    has_privacy_word,
)

_ITEM = r"(?:agenda\s)? (?:item|matter|report|application)"
_IN_PRIVATE = rf"(?: {IN_PRIVATE} | in \s (?:an?\s)? {PRIVATE_SESSION} | {PUBLIC_EXCLUDED} )"
_TAKEN_IN_PRIVATE = rf"""
    (?: taken | considered | discussed | heard | held | determined | dealt\swith )
    \s (?: {_IN_PRIVATE} | (?<=taken\s) in \s committee )
"""
_END = r"""  # not "in private roads", "in private-sector homes" or "in private (unadopted) roads"
    (?= \s* (?: $ | [.,;)–—] | -\s | \( (?![^()]{1,60}\)\s(?-i:\p{Ll})) )
      | \s (?:under|by|in|as|because|due|pursuant) \b )
"""
_WILL_BE_TAKEN = rf"""
    (?: (?: (?:this\s)? {_ITEM} \s (?:is\s)? )? (?:(?:likely|expected)\s)? to | this \s {_ITEM} \s (?:will|shall) )
    \s be \s {_TAKEN_IN_PRIVATE} {_END}
"""
_SAYS_HOW_TAKEN = regex.compile(
    rf"""
      (?: ^(?:nb\s)? | [.,:(] \s* | \s[–—-]\s ) {_WILL_BE_TAKEN}           # To be taken in private
    | ^ for \s (?:consideration|discussion|decision) \s {_IN_PRIVATE} {_END}  # For discussion in private
    | \b will \s (?:consider|discuss|hear|take) \s this \s {_ITEM} \s {_IN_PRIVATE} {_END}
    | ^ to \s (?:consider|discuss|receive|hear)                            # To consider the lease in closed session
      (?: \s (?:an?|the|this) (?: \s (?! \w+(?:ed|ing)\b | taken | held | made | items | rest | next ) \w+ ){{1,6}} )?
      ,? \s in \s (?:{PRIVATE_SESSION}|private|camera) {_END}
    """,
    regex.IX,
)
_NAMES_SEVERAL = regex.compile(  # "Part 2 - to be taken in private", "Exempt business (to be taken in private)"
    r"(?: (?:part|section) \s \w{1,5} | (?:\w+\s){0,2} (?:items|matters|reports|business|session) ) \b", regex.IX
)
_WAS_TAKEN = regex.compile(  # Without a full stop or brackets, it may head the next minutes.
    rf"\(? (?:{_ITEM}\s)? {_TAKEN_IN_PRIVATE} (?:\s{UNDER}\s{GROUND})? [.)]+", regex.IX
)
_LABELS_ITEM = regex.compile(
    rf"""
      {PRIVATE} \s {_ITEM} (?:\s{UNDER}\s{GROUND})? \.?                    # Confidential report
    | {MARK} (?:\sinformation)? \s {UNDER} \s {GROUND} \.?                 # In private under paragraph 3 of ...
    """,
    regex.IX,
)


def says_how_taken(text: str) -> bool:
    """Whether the text under an agenda item says that it is to be taken in private."""
    return has_privacy_word(text) and _SAYS_HOW_TAKEN.search(text) is not None


def names_several_items(line: str) -> bool:
    """Whether a line starts with the name of a part of the agenda, so that the rest of it is no note on one item."""
    return _NAMES_SEVERAL.match(line) is not None


def says_was_taken(paragraph: str) -> bool:
    """Whether a paragraph of a minute says only that it was taken in private: "Discussed in closed session."."""
    return has_privacy_word(paragraph) and _WAS_TAKEN.fullmatch(paragraph) is not None


def labels_item(line: str) -> bool:
    """Whether a line calls one item private, and has no verb: "Confidential report"."""
    return has_privacy_word(line) and _LABELS_ITEM.fullmatch(line) is not None
