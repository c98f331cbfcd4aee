"""Find the people who are only a misprint of a member's name, so that the member has one rate of attendance.

Linking keeps such names apart, with a warning. Joining them needs the lists of all meetings, which it does not read.
"""

import datetime as dt
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from itertools import combinations
from typing import Final

from agendaparse.archive.identities import known_people
from agendaparse.archive.query.membership import body_of
from agendaparse.archive.query.rows import Readers, Row, grouped
from agendaparse.archive.query.similar_names import MAX_HANDOVER, MIN_MISPRINT_LETTERS, shortened_forms
from agendaparse.grammar.names.person import name_parts
from agendaparse.grammar.names.spellings import genders_differ, spellings_agree, with_initials_apart
from agendaparse.matching.names import differ_by_a_letter
from agendaparse.utils.grouping import group_pairs

MIN_LISTS_PER_SLIP: Final = 2  # that have the usual spelling, unless a first name shows that it is one person

_COLUMNS: Final = ("person_id", "pack", "council", "committee", "meeting", "meeting_date")


@dataclass(frozen=True, eq=False)
class _Listed:
    """A person in lists of attendance or of members. `lists` has the table and the meeting of each."""

    id: str
    name: str
    scope: str
    is_councillor: bool
    lists: frozenset[tuple[str, str]]
    bodies: frozenset[tuple[str, str]]
    dates: Sequence[dt.date]

    @property
    def words(self) -> list[str]:
        return name_parts(with_initials_apart(self.name))[1] or [""]


def find_slips(tables: Readers) -> dict[str, str]:
    """Map the id of each misprint to that of the only person whose name it can be."""
    meant = group_pairs(
        (slip.id, usual.id) for usual, slip in _pairs(list(_listed_people(tables))) if _is_slip(slip, usual)
    )
    return {slip: usual for slip, (usual, *others) in _without_chains(meant).items() if not others}


def _without_chains(meant: dict[str, list[str]]) -> dict[str, list[str]]:
    """Leave out that one misprint may be of another."""
    kept = {slip: [usual for usual in own if usual not in meant] for slip, own in meant.items()}
    return {slip: own for slip, own in kept.items() if own}


def _listed_people(tables: Readers) -> Iterator[_Listed]:
    known = known_people(tables["persons"].catalogue)
    names = {row["id"]: row["name"] for row in tables["persons"].rows("id", "name")}
    entries: list[Row] = [
        row | {"table": table} for table in ("attendance", "members") for row in tables[table].rows(*_COLUMNS)
    ]
    for key, own in grouped((row for row in entries if row["person_id"] in names), "person_id").items():
        yield _Listed(
            key, names[key], known.scope(own[0]), known.councillor(own[0]) is not None,
            frozenset((row["table"], row["meeting"]) for row in own), frozenset(map(body_of, own)),
            sorted(row["meeting_date"] for row in own if row["meeting_date"]),
        )  # fmt: skip


def _pairs(people: Sequence[_Listed]) -> Iterator[tuple[_Listed, _Listed]]:
    """The people of one council whose surnames are within a letter, the likelier spelling first."""
    ranked = sorted(people, key=lambda person: (not person.is_councillor, -len(person.lists), person.name, person.id))
    groups = group_pairs(
        ((person.scope, form), person) for person in ranked for form in shortened_forms(person.words[-1])
    )
    yield from dict.fromkeys(pair for group in groups.values() for pair in combinations(group, 2))


def _is_slip(slip: _Listed, usual: _Listed) -> bool:
    """Whether a name takes the place of another that is one letter away, at the same bodies and in the same period."""
    if (
        slip.is_councillor
        or slip.lists & usual.lists
        or not (slip.bodies <= usual.bodies and slip.dates and usual.dates)
    ):
        return False
    if not _is_one_letter_away(slip, usual):
        return False
    first, last = usual.dates[0], usual.dates[-1]
    is_near = first - MAX_HANDOVER <= slip.dates[-1] and slip.dates[0] <= last + MAX_HANDOVER
    if all(len(person.words) > 1 and len(person.words[0]) > 1 for person in (slip, usual)):
        return is_near
    is_rare = len(usual.lists) >= MIN_LISTS_PER_SLIP * len(slip.lists)
    is_inside = first < slip.dates[0] and slip.dates[-1] < last
    return is_rare and (is_inside or (is_near and len(slip.lists) == 1))


def _is_one_letter_away(slip: _Listed, usual: _Listed) -> bool:
    """Whether the surnames or the first names differ by a slip, and all else agrees."""
    at = 0 if slip.words[-1] == usual.words[-1] else -1
    word, other = slip.words[at], usual.words[at]
    if max(len(word), len(other)) < MIN_MISPRINT_LETTERS or not differ_by_a_letter(word, other):
        return False
    if word[0] != other[0]:  # "Barker" and "Parker"
        return False
    if at == 0 and word[-1] != other[-1] and {word[-1], other[-1]} != {"i", "y"}:  # "Paul" and "Paula"; not "Trudi"
        return False
    mended = " ".join(other if own == word else own for own in slip.words)
    return not genders_differ(slip.name, usual.name) and spellings_agree(mended, " ".join(usual.words)) is not None
