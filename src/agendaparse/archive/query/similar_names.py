"""Warn of people who may be one: a misprint, a short first name, an added surname or a change of name.

Linking never merges these. Only a profile can say that they are one person.
"""

import datetime as dt
from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from functools import cached_property
from itertools import combinations
from typing import Final

from agendaparse.archive.query.rows import Row
from agendaparse.grammar.names.first_names import are_forms_of_one_name
from agendaparse.grammar.names.parse import same_person
from agendaparse.grammar.names.words import HONORIFICS
from agendaparse.grammar.text import fold, folded_words
from agendaparse.matching.people.posts import MEMBER_STATUSES

MIN_MISPRINT_LETTERS = 5  # of the longer name; "Hall" and "Hill" are just two names
MAX_HANDOVER: Final = dt.timedelta(days=100)  # from the last list with one name to the first with the other

LIST_COLUMNS: Final = ("person_id", "meeting", "meeting_date", "status")
"""The columns of `attendance` that are needed."""


@dataclass(eq=False)
class _Person:
    """A row of `persons`, and the date of each meeting that lists them as a member."""

    row: Row
    meetings: Mapping[str, dt.date | None]

    @cached_property
    def surname(self) -> str:
        return (fold(self.row["name"]).split() or [""])[-1]

    @cached_property
    def given(self) -> str:
        """The words before the surname, with any honorific."""
        return fold(self.row["name"]).rpartition(" ")[0]

    @cached_property
    def first_name(self) -> str:
        return next((word for word in folded_words(self.given) if word not in HONORIFICS), "")

    @cached_property
    def honorific(self) -> str:
        return next((word for word in folded_words(self.given) if word in HONORIFICS), "")

    @cached_property
    def span(self) -> tuple[dt.date, dt.date] | None:
        dates = [date for date in self.meetings.values() if date]
        return (min(dates), max(dates)) if dates else None


def with_similar_names(persons: Sequence[Row], attendance: Sequence[Row], unnamed: Mapping[str, str]) -> list[Row]:
    """Return the rows of `persons`, with a warning for each member who may be a person of another name.

    `unnamed` has the council of each pack, if that is known only by its members.
    """
    listed: dict[str, dict[str, dt.date | None]] = defaultdict(dict)
    for row in (row for row in attendance if row["status"] in MEMBER_STATUSES):
        listed[row["person_id"]][row["meeting"]] = row["meeting_date"]
    councils: dict[str, list[_Person]] = defaultdict(list)
    for row in sorted(persons, key=lambda row: (row["name"], row["id"])):
        councils[fold(row["council"] or unnamed.get(row["pack"], row["pack"]))].append(_Person(row, listed[row["id"]]))
    warnings: dict[str, list[str]] = defaultdict(list)
    for people in councils.values():
        for person, other in _candidates(people):
            if person.meetings.keys().isdisjoint(other.meetings) and (why := _likeness(person, other, people)):
                for a, b in ((person, other), (other, person)):
                    warnings[a.row["id"]].append(f"{b.row['name']!r} may be this person: {why}, and no list has both.")
    return [row | {"warnings": [*(row["warnings"] or ()), *warnings[row["id"]]]} for row in persons]


def _candidates(people: Sequence[_Person]) -> Iterator[tuple[_Person, _Person]]:
    """The pairs with a member in them that share a first name, a part of a surname, or all but one of its letters."""
    groups: dict[str, list[int]] = defaultdict(list)
    for index, person in enumerate(people):
        for key in {*person.surname.split("-"), *shortened_forms(person.surname), f"{person.first_name} "}:
            if len(key.strip()) > 2:
                groups[key].append(index)
    for first, second in sorted({pair for group in groups.values() for pair in combinations(group, 2)}):
        person, other = people[first], people[second]
        if person.meetings or other.meetings:
            yield person, other


def shortened_forms(word: str) -> set[str]:
    """A word, and its forms with one letter left out."""
    return {word, *(word[:index] + word[index + 1 :] for index in range(len(word)))}


def _likeness(person: _Person, other: _Person, council: Sequence[_Person]) -> str | None:
    """Why two people may be one, or None."""
    if person.surname == other.surname:
        return _likeness_of_first_names(person, other)
    agreement = same_person(f"{person.given} Ash".strip(), f"{other.given} Ash".strip())
    if agreement is None:
        return None
    if any(
        a.surname in folded_words(b.row["name"])[1:] + b.surname.split("-")
        for a, b in ((person, other), (other, person))
    ):
        return "one surname is part of the other"
    if _differ_by_a_letter(person.surname, other.surname):
        return "the surnames differ by a letter"
    if len(person.first_name) > 1 and person.first_name == other.first_name and _is_handover(person, other, council):
        return "one name replaces the other"
    return None


def _likeness_of_first_names(person: _Person, other: _Person) -> str | None:
    """Why two people with one surname may be one: "Mike" and "Michael", or "Linda" and "Lynda"."""
    if person.first_name == other.first_name:  # linking has already decided, and warned if it was unsure
        return None
    if same_person(f"{person.honorific} Ash".strip(), f"{other.honorific} Ash".strip()) is None:  # Mr Paul, Mrs Paula
        return None
    if are_forms_of_one_name(person.first_name, other.first_name):
        return "one first name is a form of the other"
    if _differ_by_a_letter(person.first_name, other.first_name):
        return "the first names differ by a letter"
    return None


def _differ_by_a_letter(name: str, other: str) -> bool:
    is_long = max(len(name), len(other)) >= MIN_MISPRINT_LETTERS
    return is_long and not shortened_forms(name).isdisjoint(shortened_forms(other))


def _is_handover(person: _Person, other: _Person, council: Sequence[_Person]) -> bool:
    """Whether one member is first listed just after the other is last, and alone, unlike those of an election."""
    if person.span is None or other.span is None:
        return False
    (_, left), (joined, _) = sorted((person.span, other.span))
    newcomers = sum(member.span is not None and member.span[0] == joined for member in council)
    return dt.timedelta() < joined - left <= MAX_HANDOVER and newcomers == 1
