"""The offices whose holders chair a meeting of the whole council: its Mayor, Provost or Speaker, and their deputy."""

from collections.abc import Sequence
from typing import NamedTuple

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.meetings.names import is_local_council
from agendaparse.grammar.names.members import mentions_committee
from agendaparse.grammar.names.titles import CIVIC_HEAD, CIVIC_STYLE, EXECUTIVE_RANK, VICE
from agendaparse.grammar.names.words import PRINCIPAL_COUNCILS
from agendaparse.grammar.text import folded_words

_OFFICE = regex.compile(
    rf"""(?ix) (?:{CIVIC_STYLE}\s+|the\s+)? (?P<deputy>{VICE})? (?:(?:town|lord|city|civic|madam|mr)\s+)?
    (?: {CIVIC_HEAD} (?:\s+of\s(?P<place>.*))?    # "The Deputy Lord Mayor", "Mayor of Ambry"
      | (?P<speaker>speaker) | president )"""
)
_EXECUTIVE_MAYOR = regex.compile(rf"(?i)\b{EXECUTIVE_RANK}mayor\b")


class PostHolder(NamedTuple):
    """A member in a list.

    Attributes:
        posts: The words printed with the name that may give a post.
        office: The office that is printed as a title, such as "Mayor" in "Mayor Ash".
        role: The member's role so far.
    """

    posts: Sequence[str]
    office: str | None
    role: str | None


def is_civic_head(post: str) -> bool:
    """Whether a post is that of a council's mayor, provost or speaker, and not of their deputy."""
    office = _OFFICE.fullmatch(post)
    return office is not None and not office["deputy"]


def is_whole_council(body: str | None) -> bool:
    """Whether the name of a body is that of the council itself: "Full Council", but not "Council Tax Committee"."""
    return "council" in folded_words(body or "") and not mentions_committee(body)


def with_civic_roles(council: str | None, body: str | None, listed: Sequence[PostHolder]) -> list[str | None]:
    """Make the Mayor the chair of a whole council and the Deputy Mayor its vice-chair, unless others have these roles.

    Args:
        council: The council's name.
        body: The name of the body that meets.
        listed: The members, in printed order.
    """
    roles = [member.role for member in listed]
    if not is_whole_council(body):
        return roles
    offices = _presiding_offices(council or body or "", listed)
    heads = [index for index, office in offices.items() if not office["deputy"]]
    deputies = [index for index, office in offices.items() if office["deputy"]]
    if heads and "chair" in roles and roles.index("chair") not in heads:
        return roles  # a mayor who sits under another chair leads the executive, and so does the deputy
    for role, holders in (("chair", heads), ("vice_chair", deputies)):
        if len(holders) == 1 and role not in roles and roles[holders[0]] in (None, "member"):
            roles[holders[0]] = role
    return roles


def _presiding_offices(council: str, listed: Sequence[PostHolder]) -> dict[int, regex.Match[str]]:
    """The council's own offices, by the position of their holders. One with an elected mayor has a speaker instead."""
    offices = {
        index: office
        for index, member in enumerate(listed)
        for office in map(_OFFICE.fullmatch, member.posts)
        if office is not None and _is_own_office(council, member, office)
    }
    if is_local_council(council) and not _has_own_mayor(council, listed, offices):
        return {}
    speakers = {index: office for index, office in offices.items() if office["speaker"]}
    return speakers if speakers or _has_executive_mayor(listed) else offices


def _is_own_office(council: str, member: PostHolder, office: regex.Match[str]) -> bool:
    """Whether an office is of the council that meets, unlike "Mayor of Oxmere" or a parish's "Borough Cllr (Mayor)"."""
    name = set(folded_words(council))
    if not name.issuperset(set(folded_words(office["place"] or "")) - {"the", "of", "borough", "city", "town"}):
        return False
    words = folded_words(office.group())
    if not is_local_council(council) or "town" in words:
        return True
    return set(PRINCIPAL_COUNCILS).isdisjoint([*words, *folded_words(member.office or "")])


def _has_own_mayor(council: str, listed: Sequence[PostHolder], offices: dict[int, regex.Match[str]]) -> bool:
    """Whether the offices in a local council's list are its own. A lone deputy or a provost may be a borough's."""
    for index, office in offices.items():
        words = folded_words(office.group())
        is_town = not {"town", "tref"}.isdisjoint([*folded_words(council), *words])
        leads = listed[index].role == "chair" or (not office["deputy"] and (index == 0 or "mayor" in words))
        if is_town or leads or office["place"]:
            return True
    return False


def _has_executive_mayor(listed: Sequence[PostHolder]) -> bool:
    """Whether a list has an "Elected Mayor", or a "Mayor Ash" who is neither first nor the chair."""
    if any(_EXECUTIVE_MAYOR.search(post) for member in listed for post in member.posts):
        return True
    return any(member.role != "chair" and is_civic_head(member.office or "") for member in listed[1:])
