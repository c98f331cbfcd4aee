"""A sentence on a front sheet that ends in the names of the members."""

from __future__ import annotations

from typing import NamedTuple

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.names.members import members_in
from agendaparse.grammar.names.titles import ANY_CLLR

MAX_INTRODUCTION_CHARS = 400  # of a paragraph, among which the names must start

_START_OF_NAMES = regex.compile(
    rf"""(?<= \b \p{{Ll}}+ :? \s ) (?= (?i:{ANY_CLLR}) \.? \s \p{{Lu}} )  # "will be |Councillors Ash"
    | (?<= \b (?: are | comprises | consists\sof ) \s ) (?= \p{{Lu}} \p{{Ll}} )        # "are |Ann Ash"
    """,
    regex.VERBOSE,
)
_OF_MEMBERS = regex.compile(r"(?i)\b(?:members(?:hip)?|comprises|consists)\b")
_OF_SUBSTITUTES = regex.compile(r"(?i)\b(?:substitutes?|reserves?|deputies)\b")
_OF_OTHERS = regex.compile(  # people who are named for something else than their seat
    r"""\b (?: apolog\w+ | absent | unable | wards? | divisions? | local | county\smembers | public | press | officers
             | observers? | also | contact | surgery | thanks? | congratulat\w+ | resign\w+ | (?:appoint|elect) \s $
             | (?:requisitioned|requested|called(?:\sin)?|proposed|moved|seconded|submitted|signed) \s by | from \s $ )
    """,
    regex.IX,
)


class IntroducedNames(NamedTuple):
    """The end of a sentence that is a run of names, and what the words before it call them."""

    names: str
    are_members: bool
    are_substitutes: bool


def introduced_names(text: str) -> IntroducedNames | None:
    """Read a sentence that runs into two or more councillors: "The panel will be Councillors Ash, Elm and Oak".

    Names without a title count only if the sentence calls them members.
    """
    start = _START_OF_NAMES.search(text, 0, MAX_INTRODUCTION_CHARS)
    if start is None:
        return None
    introduction, names = text[: start.start()].rpartition(". ")[2], text[start.start() :]
    are_members = _OF_MEMBERS.search(introduction) is not None
    are_substitutes = _OF_SUBSTITUTES.search(introduction) is not None
    if _OF_OTHERS.search(introduction) or len(members_in(names, trusted=are_members or are_substitutes)) < 2:
        return None
    return IntroducedNames(names, are_members, are_substitutes)
