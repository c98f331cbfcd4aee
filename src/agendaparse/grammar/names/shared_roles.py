"""A role at the end of a line of members that describes several of them, or somebody who is not named."""

from collections.abc import Sequence
from dataclasses import replace

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.names.entries import plural_office
from agendaparse.grammar.names.parse import PersonText, parse_role
from agendaparse.grammar.names.person import EX_OFFICIO
from agendaparse.grammar.names.titles import PRESIDER
from agendaparse.grammar.sentences import last_sentence, without_brackets

_ROLE = rf"(?P<role> {EX_OFFICIO} | co-?\s?opte[de] | substitute | reserve ) (?:\smember)?"
SHARED_ROLE = regex.compile(
    rf"""(?r)
    # (both ex officio), (reserves)
    (?: \s (?:\(|[-–]\s) (?: (?:(?P<both>both)|all|each)\s {_ROLE} s? | (?P<bare>{_ROLE}) s ) \)?
      | ,? \s (?:(?P<one>is|sits)|are|sit) \s (?:(?:an?|as|also|both|all)\s){{0,2}} {_ROLE} s?    # are co-opted members
        (?:\sof\s[\w\s]{{3,40}})? ) \.? $""",
    regex.IX,
)
"""The words that give the role. It is matched from the end of the line."""

UNNAMED_HOLDERS = regex.compile(  # ", plus the Mayor and Deputy Mayor (ex officio)"
    rf"""(?x) [,;]? \s (?: (?:plus|\+) (?:\sthe)? | (?:and|&|(?:together\s)?with) \sthe
      | (?<= ,\s (?:(?!\sand\s)[^,]){{2,60}} ,\s ) the )   # "Ash, Elm, the Leader", but "Ash, the Leader" is one person
    (?: [\s-] (?: {PRESIDER} | Town | Lord | Deputy | Vice | Council | of | the | and | & ) ){{1,12}}
    \W{{1,3}} (?:(?:both|as)\s)? (?i:{EX_OFFICIO}) (?:\smembers?)? [).]* $"""
)
"""The holders of offices who are added to a list without their names."""

_MAX_UNTITLED_GROUP = 3
_ENDS_IN_OFFICE = regex.compile(rf"(?r)\b{PRESIDER}$")


def follows_name(words: regex.Match[str], people: Sequence[PersonText]) -> bool:
    """Whether a match of `SHARED_ROLE` is directly after the last person, and not after "the Mayor" or "vacancies"."""
    before = without_brackets(words.string[: words.start()]).rstrip(" ,")
    if not people or _ENDS_IN_OFFICE.match(before):
        return False
    return before.endswith((people[-1].name, *people[-1].post_nominals))


def with_shared_role(people: Sequence[PersonText], words: regex.Match[str]) -> list[PersonText]:
    """Give the role in a match of `SHARED_ROLE` to the people before it whom it describes."""
    if words["one"]:
        first = len(people) - 1
    elif words["both"]:
        first = len(people) - 2
    else:
        clause = last_sentence(words.string[: words.start()]).rpartition(";")[2]
        outside_clause = sum(person.name not in clause for person in people)
        first = max(outside_clause, _start_of_last_group(people))
        if words["bare"] and first == 0 and _may_be_whole_committee(people):
            first = len(people) - 1
    role = parse_role(words["role"])
    return [replace(person, role=person.role or role) if at >= first else person for at, person in enumerate(people)]


def _may_be_whole_committee(people: Sequence[PersonText]) -> bool:
    """Whether a list is long, and has no titles to show where its last group starts."""
    return len(people) > _MAX_UNTITLED_GROUP and not any(person.office for person in people)


def _start_of_last_group(people: Sequence[PersonText]) -> int:
    """The index of the first of the last people who share a title: Yew in "Cllrs Ash and Elm, Mrs Yew and Mr Fir"."""
    last = len(people) - 1
    first = last
    while first > 0 and not plural_office(people[first].raw) and people[first - 1].office == people[last].office:
        first -= 1
    is_whole_committee = any(person.role for person in people[first:])
    return last if is_whole_committee else first
