"""A sentence on a front sheet that gives the names of the members."""

from typing import NamedTuple

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.names.members import members_in
from agendaparse.grammar.names.titles import ANY_CLLR, CLLRS
from agendaparse.grammar.sentences import first_sentence

MAX_INTRODUCTION_CHARS = 400  # of a paragraph, among which the names must start

_START_OF_NAMES = regex.compile(
    rf"""(?= (?i:{ANY_CLLR}) \.? \s \p{{Lu}} )
      (?<= ^ | \b (?: \p{{Ll}}+ | Dear ) :? \s                                    # "will be |Councillors Ash"
         | \b (?: is | are | has | have | will ) \s [^.]* [:,;–—-] \s )           # "are on the Panel: |Councillors Ash"
    | (?<= \b (?: are | comprises | consists\sof ) \s ) (?= \p{{Lu}} \p{{Ll}} )   # "are |Ann Ash"
    """,
    regex.VERBOSE,
)
_END_OF_NAMES = regex.compile(  # "Ash, Elm and Oak| are summoned"
    r"""\( [^()]*+ \) (*SKIP)(*FAIL)
    | ,? \s (?= (?: are | will | shall | have | you | that | who | to | form | make | sit | serve | constitute ) \s )
    """,
    regex.VERBOSE,
)
_OF_SEATS = regex.compile(  # what the rest of the sentence says of members
    r"""\b (?: summon\w+ | attend | their\sattendance | to\sbe\spresent | meet | meeting\swill | members(?:hip)?
            | sit | serve | hear | consider | form | make\sup | constitute | appointed | selected\sfor ) \b""",
    regex.IX,
)
_OF_MEMBERS = regex.compile(r"(?i)\b(?:members(?:hip)?|comprises|consists)\b")
_OF_SUBSTITUTES = regex.compile(r"(?i)\b(?:substitutes?|reserves?|deputies)\b")
_OF_OTHERS = regex.compile(  # people who are named for something else than their seat
    rf"""\b (?: apolog\w+ | absent | unable | wards?\b | divisions? | (?:local|county) \s (?:members|{CLLRS}|$)
             | of\sthe\s(?:public|press) | officers | not\b | memory | information | presentation | prayers | questions?
             | motions? | observers? | also | contact | surgery | thanks? | congratulat\w+ | resign\w+
             | (?:appoint|elect) \s $
             | (?:requisitioned|requested|called(?:\sin)?|proposed|moved|seconded|submitted|signed) \s by
             | (?: was | were | been ) \s \w+e[dn] \s by \s $ | former \s $
             | (?<! drawn\s | chosen\s | selected\s ) from \s $ )
    """,
    regex.IX,
)


class IntroducedNames(NamedTuple):
    """A run of names in a sentence, and what its other words call them."""

    names: str
    are_members: bool
    are_substitutes: bool


def introduced_names(text: str) -> IntroducedNames | None:
    """Read a sentence that has a run of two or more councillors: "The panel will be Councillors Ash, Elm and Oak".

    Names without a title count only if the sentence calls them members.
    """
    start = _START_OF_NAMES.search(text, 0, MAX_INTRODUCTION_CHARS)
    if start is None:
        return None
    introduction = text[: start.start()].rpartition(". ")[2]
    names, rest = _split_after_names(text[start.start() :])
    if not (introduction or rest) or _OF_OTHERS.search(introduction) or _OF_OTHERS.search(rest):
        return None
    are_members = _OF_MEMBERS.search(introduction + rest) is not None
    are_substitutes = _OF_SUBSTITUTES.search(introduction + rest) is not None
    if len(members_in(names, trusted=are_members or are_substitutes)) < 2:
        return None
    return IntroducedNames(names, are_members, are_substitutes)


def _split_after_names(text: str) -> tuple[str, str]:
    """The names at the start of a text, and the rest of their sentence if that gives them a seat."""
    sentence = first_sentence(text)
    end = _END_OF_NAMES.search(sentence)
    if end is None or _OF_SEATS.search(sentence, end.end()) is None:
        return text, ""
    return sentence[: end.start()], sentence[end.start() :]
