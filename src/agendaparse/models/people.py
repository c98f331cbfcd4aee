"""Match a name or a person with the entries of a list of people.

The grammar is imported on first use, which keeps `import agendaparse.models` quick.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from typing import TYPE_CHECKING, TypeAlias, TypeVar

from agendaparse.models.common import Person

if TYPE_CHECKING:
    from agendaparse.models.meeting import Member
    from agendaparse.models.minutes import Attendance

T = TypeVar("T")

PersonEntry: TypeAlias = "Person | Member | Attendance"
"""An entry of a list of people."""


def name_of(value: object) -> str | None:
    """The name of a person, a member or an attendee. None for anything else, including a declaration."""
    if isinstance(value, Person) or isinstance(getattr(value, "person", None), Person):
        return getattr(value, "name", None)
    return None


def entries_named(entries: Iterable[T], name: str) -> Iterator[T]:
    """Yield the entries whose spelling fits a name."""
    from agendaparse.grammar.names.spellings import spellings_agree

    for entry in entries:
        own = name_of(entry)
        if own is not None and (own == name or spellings_agree(own, name)):
            yield entry
