"""A person, and how to find one among the entries of a list of people.

The grammar is imported on first use, which keeps `import agendaparse.models` quick.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from itertools import chain
from typing import TYPE_CHECKING

from pydantic import Field

from agendaparse.models.common import Evidence, Record
from agendaparse.models.context.parents import WithParent, origin_of, set_origin
from agendaparse.utils.grouping import group_by

if TYPE_CHECKING:
    from agendaparse.models.meeting import Member
    from agendaparse.models.minutes import Attendance


type PersonEntry = Person | Member | Attendance
"""An entry of a list of people."""


class Person(Record, WithParent):
    """A person as named in the document. Two with the same `name` are equal, wherever they are printed."""

    name: str = Field(
        description=(
            "Name as printed, with any honorific ('Dr. Reed', 'Mr P V Ashby-Holt') but without the office prefix "
            "and post-nominal letters."
        )
    )
    office: str | None = Field(default=None, description="Office prefix as printed ('Cllr.', 'Councillor'), or null.")
    post_nominals: tuple[str, ...] = Field(default=(), description="Post-nominal letters ('OBE'), in printed order.")
    raw: str | None = Field(default=None, description="The full name as printed, with office and post-nominals.")
    where: Evidence = ()

    def __str__(self) -> str:
        """Return the name with its office and letters: "Cllr. Ann Ash OBE"."""
        office = self.office
        if office and office.isupper() and not self.name.isupper():  # it is from a heading, such as "COUNCILLORS"
            office = office.title()
        return " ".join((*filter(None, (office, self.name)), *self.post_nominals))

    def __eq__(self, other: object) -> bool:
        """Compare only the names, so that sets and counters count people and not mentions."""
        return self.name == other.name if isinstance(other, Person) else NotImplemented

    def __hash__(self) -> int:
        """Hash the name."""
        return hash(self.name)


def person_of(value: object) -> Person | None:
    """A person, or that of a member or an attendee. None for anything else, including a declaration."""
    person = getattr(value, "person", value)
    return person if isinstance(person, Person) and hasattr(value, "name") else None


def note_namesakes(listed: Iterable[object], mentioned: Iterable[object] = ()) -> None:
    """Give the people of a list, and any that its paper mentions, the names in it that share their surname."""
    people = list(filter(None, map(person_of, listed)))
    by_surname = group_by(dict.fromkeys(person.name for person in people), _last_word)
    if namesakes := {surname: tuple(names) for surname, names in by_surname.items() if len(names) > 1}:
        for person in chain(people, filter(None, map(person_of, mentioned))):
            if names := namesakes.get(_last_word(person.name)):
                set_origin(person, origin_of(person)._replace(namesakes=names))


def _last_word(name: str) -> str:
    return name.rpartition(" ")[2].casefold()


def entries_for[T](entries: Iterable[T], who: str | Person) -> Iterator[T]:
    """Yield the entries whose spelling fits somebody, unless the paper of either has them as two people."""
    from agendaparse.grammar.names.spellings import spellings_agree

    name = who if isinstance(who, str) else who.name
    for entry in entries:
        own = person_of(entry)
        if own and (own.name == name or spellings_agree(own.name, name)):
            lists = (origin_of(own).namesakes, origin_of(who).namesakes)
            if not any(_are_listed_apart(own.name, name, listed) for listed in lists if listed):
                yield entry


def _are_listed_apart(a: str, b: str, listed: Sequence[str]) -> bool:
    """Whether a list has two names as different people: "T Ash" is not "Tom J Ash" if it has "T Ash" and "T J Ash"."""
    if a in listed and b in listed and " " in b:  # a surname alone still finds all who have it
        return a != b
    own, others = (_closest(name, listed) for name in (a, b))
    return bool(own and others) and own.isdisjoint(others)


def _closest(name: str, listed: Sequence[str]) -> set[str]:
    """The names in a list that may be a person's. Those with all the same initials rule out the rest."""
    from agendaparse.grammar.names.spellings import spellings_agree

    agreeing = {other for other in listed if spellings_agree(name, other)}
    initials = _initials(name)
    return {other for other in agreeing if initials and _initials(other) == initials} or agreeing


def _initials(name: str) -> list[str]:
    from agendaparse.grammar.names.person import name_parts

    _, words = name_parts(name)
    return [word[0] for word in words[:-1]]
