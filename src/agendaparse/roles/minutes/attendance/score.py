"""How well a roster accounts for the names in an attendance block."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence, Set

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.names.cells import is_name_cell, is_titled
from agendaparse.grammar.names.parse import PersonText, find_people, starts_with_person
from agendaparse.grammar.names.person import name_shaped, parse_role
from agendaparse.grammar.names.segments import is_key
from agendaparse.grammar.names.words import HONORIFICS
from agendaparse.roles.minutes.attendance.list_lines import ListLine, has_verb
from agendaparse.roles.minutes.attendance.roster import Attendee, Roster

PERSON = 1.0
NON_NAME = -0.5  # a person whose name another reading shows to be a heading or a post
FRAGMENT = -0.25  # a single word in a list of full names: half of a name that was split
RUN_TOGETHER = -0.5  # a name of four or more words: probably two names
MARK = 1.0  # a mark beside a name was understood
ROLE = 0.25  # the chair or vice-chair was found
NAME_AS_POST = -0.25  # a job title that looks like another person's name
NOBODY_PRESENT = -3.0  # there is a label for those present, but everybody is absent
MIN_PEOPLE = 3  # fewer may be the remains of a list that was misread
FULL_NAME_SHARE = 0.75  # share of names with several words from which a list uses full names
_PARTS = regex.compile(r"\s*(?:[,;:\t\n]|\band\b|&)\s*")
_BRACKETS = regex.compile(r"\([^()]*\)")


def score_reading(lines: Sequence[ListLine], roster: Roster, non_names: Set[str]) -> float:
    """Score the people that a reading found.

    Args:
        lines: Its lines.
        roster: The people.
        non_names: Texts that some reading of the same block found to be headings of groups or posts.
    """
    statuses = {one.status for one in roster.entries}
    all_away = bool(statuses) and statuses <= {"absent", "apologies"}
    contradicted = all_away and any(one.label is not None and one.label[0] == "present" for one in lines)
    marks = sum(one.status is not None for one in lines)
    return MARK * marks + NOBODY_PRESENT * contradicted + sum(_scores(roster, non_names))


def _scores(roster: Roster, non_names: Set[str]) -> Iterator[float]:
    names = [one.person.name for one in roster.entries]
    full_names = sum(" " in name for name in names) >= FULL_NAME_SHARE * len(names)
    return (_score(one, non_names, full_names=full_names) for one in roster.entries)


def _score(attendee: Attendee, non_names: Set[str], *, full_names: bool) -> float:
    person = attendee.person
    if any(text.startswith(person.name) for text in non_names) and not is_titled(person.raw):
        return NON_NAME
    words = [
        word
        for word in person.name.removeprefix(person.honorific or "").replace("-", " ").split()
        if len(word.strip(".")) > 1 and word.lower() not in HONORIFICS
    ]
    if full_names and " " not in person.name and not person.position and not is_titled(person.raw):
        return FRAGMENT
    return (
        PERSON
        + RUN_TOGETHER * (sum(word[0].isupper() for word in words) > 3)
        + ROLE * (attendee.role is not None)
        + NAME_AS_POST * bool(attendee.position and is_titled(attendee.position))
    )


def is_conclusive(roster: Roster) -> bool:
    """Whether a reading found people, left no name over, and has no names that appear to be split or merged."""
    if len(roster.entries) < MIN_PEOPLE or roster.unaccounted:
        return False
    texts = [text for one in roster.entries for text in (*one.person.notes, *(one.position or "").split("\t"))]
    if any(name_shaped(_BRACKETS.sub("", text).strip()) for text in texts):
        return False
    return all(score >= PERSON for score in _scores(roster, frozenset()))


def unaccounted_names(lines: Iterable[ListLine], roster: Roster, non_names: Set[str]) -> list[str]:
    """Find the name-like words below the first label that are no attendee's name, post or note."""
    known = " ".join([*non_names, *(text for one in roster.entries for text in _texts_of(one))])
    known_words = {word.strip("(),;.*") for word in known.split()}
    found: list[str] = []
    started = False
    for line in lines:
        started = started or line.label is not None
        if started and (line.label is not None or line.is_names or not has_verb(line.text)):
            names = _name_like(line.text[line.label[1] if line.label else 0 :])
            found.extend(name for name in names if not _is_known(name, known_words))
    return list(dict.fromkeys(found))


def _is_known(name: str, known_words: Set[str]) -> bool:
    """Whether all words of a name are accounted for. A role or initials after a full name need not be."""
    words = [word.strip(",;.*") for word in name.split()]
    if len(words) > 2 and (parse_role(words[-1]) or is_key(words[-1], " ".join(words[:-1]))):
        words.pop()
    return all(word in known_words for word in words)


def _texts_of(attendee: Attendee) -> Iterator[str]:
    people: list[PersonText | None] = [attendee.person, attendee.substituting_for]
    for person in filter(None, people):
        yield from (person.name, person.raw, person.position or "", *person.notes)
    yield attendee.position or ""


def _name_like(text: str) -> Iterator[str]:
    yield from (person.name for person in find_people(text))
    for part in _PARTS.split(_BRACKETS.sub("", text)):
        if name_shaped(part) and not starts_with_person(part) and is_name_cell(part):
            yield part.strip(" .")
