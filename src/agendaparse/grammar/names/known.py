"""Find known attendees in text that names them without a title: "Ann Ash declared", "Proposed AA, seconded BE"."""

from collections.abc import Sequence
from dataclasses import replace
from functools import lru_cache

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.names.attendees import split_long_name, surname
from agendaparse.grammar.names.person import CHAIR_ROLES, MEMBERS, PersonText, find_people, parse_role, same_person
from agendaparse.grammar.names.words import HONORIFICS

# After an article they name a body: "the DC", "a member of the PC".
_INITIALS = regex.compile(
    r"(?<![\p{L}\d&/.\-])(?<!\b(?:[Tt]he|[Aa]n?|[Oo]ur)\s)\p{Lu}(?:\.?\p{Lu}){1,3}(?![\p{L}\d&/\-])\.?(?=$|[\s,;:.)(])"
)
_NEXT_WORD = regex.compile(r" \p{Lu}\p{Ll}+")
_KEY = regex.compile(r"\p{Lu}(?:\.?\s?\p{Lu}){1,3}\.?")


def find_known(text: str, names: Sequence[PersonText], found: Sequence[PersonText] = ()) -> list[PersonText]:
    """Find people who are named without office or title.

    Args:
        text: A paragraph.
        names: People known to attend; a key of initials printed with them ("Ann Ash (AA)") is in `notes`.
        found: People already found in the text.

    Returns:
        All of them in printed order. Initials are replaced by the name of the one person they can mean.
    """
    people = [_with_known_surname(person, text, names) for person in found]
    for person in names:
        at = text.find(person.name) if " " in person.name else -1
        while at >= 0:
            end = at + len(person.name)
            is_whole_word = not text[end : end + 1].isalnum() and not text[max(0, at - 1) : at].isalnum()
            if is_whole_word and not _overlaps(people, at, end):
                people.append(PersonText(name=person.name, raw=person.name, start=at, end=end))
            at = text.find(person.name, end)
    for member in MEMBERS.find_added(text):
        if member.group()[0].isupper() and not _overlaps(people, *member.span()):
            people.append(PersonText(name=member.group(), raw=member.group(), start=member.start(), end=member.end()))
    key = _key_of(tuple(names))
    if key:
        for match in _INITIALS.finditer(text):
            known = key.get(match.group().replace(".", ""))
            end = match.start() + len(match.group().rstrip("."))
            if known is not None and not _overlaps(people, match.start(), end):
                raw = text[match.start() : end]
                people.append(replace(known, role=None, position=None, raw=raw, start=match.start(), end=end, notes=()))
    return sorted(people, key=lambda person: person.start)


def _with_known_surname(person: PersonText, text: str, names: Sequence[PersonText]) -> PersonText:
    """Complete a name that stopped before an ordinary word, if an attendee has that surname: "Cllr Bo" "Senior"."""
    word = _NEXT_WORD.match(text, person.end)
    if word is None or all(known.name != person.name + word.group() for known in names):
        return person
    return replace(person, name=person.name + word.group(), raw=person.raw + word.group(), end=word.end())


def may_lack_comma(person: PersonText) -> bool:
    """Whether a name has four words, which may be two people."""
    if person.name.count(" ") != 3 or MEMBERS.is_added(person.name):
        return False
    first, *others = split_long_name(person)
    return bool(others) and parse_role(first.name) is None


def split_by_mentions(person: PersonText, listed: Sequence[PersonText], text: str) -> list[PersonText]:
    """Split "Ann Ash Bo Elm" if the paper also names "Ann Ash", "AA" or "Cllr Ash" alone.

    "Bo Elm" alone may be a double surname, so it counts only if the paper repeats the full names of others too.

    Args:
        person: An entry of a list.
        listed: All the people of that list.
        text: The whole paper.
    """
    if not may_lack_comma(person):
        return [person]
    first, second = split_long_name(person)
    rest = " ".join(text.split()).replace(person.name, "")
    is_first_named = any(same_person(first, other) for other in find_known(rest, [first], find_people(rest)))
    is_second_named = second.name in rest and any(" " in other.name and rest.count(other.name) > 1 for other in listed)
    is_listed = MEMBERS.is_added(first.name) or MEMBERS.is_added(second.name)
    return [first, second] if is_first_named or is_second_named or is_listed else [person]


def _overlaps(people: Sequence[PersonText], start: int, end: int) -> bool:
    return any(person.start < end and start < person.end for person in people)


@lru_cache(maxsize=32)  # needed for every paragraph of the same minutes
def _key_of(names: tuple[PersonText, ...]) -> dict[str, PersonText]:
    """Map initials to people: the initials printed beside the names, or else those that only one person has."""
    printed: dict[str, PersonText] = {}
    own: dict[str, list[PersonText]] = {}
    for person in names:
        letters = _initials(person.name)
        own.setdefault(letters, []).append(person)
        for note in person.notes:
            key = note.replace(".", "").replace(" ", "")
            ends = letters[:1] == key[:1] and letters[-1:] == key[-1:]  # "P. Elm (PDE)"
            if _KEY.fullmatch(note) and (ends or set(key) <= set(letters)):
                printed[key] = person
    if printed:
        return printed
    return {letters: people[0] for letters, people in own.items() if len(people) == 1 and len(letters) > 1}


def _initials(name: str) -> str:
    words = [word for word in name.replace("-", " ").split() if word.lower() not in HONORIFICS]
    return "".join(word[0].upper() if not word.isupper() or len(word) > 3 else word for word in words)


def find_same(person: PersonText, others: Sequence[PersonText]) -> int | None:
    """The index of the same person among others; None if there is none or several could be meant."""
    name = surname(person.name)
    evidence = [
        (same_person(person, other), index) for index, other in enumerate(others) if surname(other.name) == name
    ]
    for kind in ("name", "initials", "surname"):
        found = [index for match, index in evidence if match == kind]
        if len(found) == 1:
            return found[0]
        if found:
            exact = [index for index in found if others[index].name == person.name]
            return exact[0] if exact else None
    return None


def find_holder(post: str, role: str | None, people: Sequence[PersonText]) -> PersonText | None:
    """The one person who has a post such as "Leader", or else a role; None if there is none or there are several."""
    holders = [
        person for person in people if post.lower() in ((person.position or "").lower(), (person.office or "").lower())
    ]
    holders = holders or [person for person in people if role in CHAIR_ROLES and person.role == role]
    return holders[0] if len(holders) == 1 else None
