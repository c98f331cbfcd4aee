"""The one walk of a pack: the records that it lists, the table of each, and the people that each names.

An archive's rows and a pack's brief frames both come from it, so they have the same records under the same paths.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from typing import TYPE_CHECKING, Any, Final, NamedTuple

from agendaparse.models.common import Contact, Model, Signatory, Where

if TYPE_CHECKING:
    from agendaparse.models.people import Person

PACK: Final = "pack"

_FIELDS: Final[Mapping[str, Mapping[str, str]]] = {
    PACK: {
        "meeting": "meetings",
        "membership": "members",
        "agenda": "agenda_items",
        "minutes": "meetings",
        "reports": "reports",
        "rag_tables": "rag_rows",
        "work_plans": "work_plan_entries",
        "sections": "sections",
        "diagnostics": "diagnostics",
    },
    "agenda_items": {"applications": "agenda_applications"},
    "meetings": {"attendance": "attendance", "items": "minutes"},
    "minutes": {
        "declarations": "declarations",
        "motions": "motions",
        "resolutions": "resolutions",
        "applications": "applications",
        "actions": "actions",
    },
    "motions": {"vote": "votes"},
    "reports": {"applications": "applications", "recommendations": "recommendations"},
}
"""For the pack and for the records of a table, each field that holds records, with their table."""

_PARTS_IN_LISTS: Final[Mapping[str, Mapping[str, str]]] = {
    "meetings": {"contacts": "contact", "signatories": "signatory"},
    "agenda_items": {"contacts": "contact"},
    "reports": {"portfolio_holders": "portfolio_holder", "contact_officers": "contact", "signatories": "signatory"},
}
"""For the records of a table, each field that lists people, with their part."""

_PART_OF_SIDE: Final = {"ayes": "aye", "noes": "no", "abstentions": "abstention"}


class Stop(NamedTuple):
    """A record that the walk has reached.

    Attributes:
        table: The table of its row. A RAG table and a work plan stand for their entries, which are the rows.
        path: Its path in the pack's JSON, such as "minutes/0/items/3".
        record: The record.
        parent: The record that holds it, or the pack.
        position: Its position in its list, from 0.
    """

    table: str
    path: str
    record: Any
    parent: Any = None
    position: int = 0


class NamedPerson(NamedTuple):
    """Somebody whom a record names.

    Attributes:
        person: The person.
        part: What they are in that record, such as "proposer".
        path: The path from the record to their entry in a list of people. It is empty if they are in no list.
        where: Their evidence, if they have none of their own and it is not the record's.
        party: The party that is printed with them.
        position: The post that is printed with them.
    """

    person: Person | Contact | Signatory
    part: str
    path: str = ""
    where: Sequence[Where] = ()
    party: str | None = None
    position: str | None = None


def start_of(pack: Model) -> Stop:
    """The stop for a whole pack."""
    return Stop(PACK, "", pack)


def stops_in(holder: Stop) -> Iterator[Stop]:
    """Yield the records that another holds in its own fields."""
    prefix = f"{holder.path}/" if holder.path else ""
    for field, table in _FIELDS.get(holder.table, {}).items():
        value = vars(holder.record).get(field)
        if isinstance(value, Model):
            yield Stop(table, f"{prefix}{field}", value, holder.record)
        elif value:
            for position, record in enumerate(_listed(value)):
                yield Stop(table, f"{prefix}{field}/{position}", record, holder.record, position)


def walk(holder: Stop) -> Iterator[Stop]:
    """Yield the records that another holds at any depth, each before those in it."""
    for stop in stops_in(holder):
        yield stop
        if stop.table in _FIELDS:
            yield from walk(stop)


def people_in(stop: Stop) -> list[NamedPerson]:
    """The people whom a record names, without those of the records in it."""
    return [named for named in _places_for_people(stop.table, stop.record) if getattr(named.person, "name", None)]


def _places_for_people(table: str, record: Any) -> Iterator[NamedPerson]:
    """Yield each field or entry that may hold a person, even if it is empty."""
    match table:
        case "members":
            yield NamedPerson(record.person, "chair" if record.role == "chair" else "member", party=record.party)
        case "attendance":
            yield NamedPerson(record.person, record.role or record.status, position=record.position)
            yield NamedPerson(record.substituting_for, "substituted")
        case "declarations":
            yield NamedPerson(record.person, "declarant")
        case "motions":
            yield NamedPerson(record.proposer, "proposer")
            yield NamedPerson(record.seconder, "seconder")
        case "votes":
            for name, part in _PART_OF_SIDE.items():
                side = getattr(record, name)
                for index, person in enumerate(_listed(getattr(side, "people", ()))):
                    yield NamedPerson(person, part, f"{name}/people/{index}", side.where)
    for field, part in _PARTS_IN_LISTS.get(table, {}).items():
        for index, person in enumerate(_listed(vars(record).get(field))):
            post = person.role if isinstance(person, Contact | Signatory) else None
            yield NamedPerson(person, part, f"{field}/{index}", position=post)


def _listed(value: object) -> Sequence[Any]:
    """The records in a list. `model_copy` accepts any value, so there may be none."""
    return [entry for entry in value if isinstance(entry, Model)] if isinstance(value, tuple | list) else ()
