"""The members that each agenda or set of minutes lists, as evidence of whose paper it is."""

import datetime as dt
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from functools import cached_property
from typing import Final

from agendaparse.archive.filters import is_in
from agendaparse.archive.linking.files import NamedMeeting, StoredFile
from agendaparse.archive.linking.places import Place
from agendaparse.archive.storage.manifest import Catalogue
from agendaparse.archive.storage.migrations import read_parts
from agendaparse.grammar.meetings.names import is_local_council
from agendaparse.grammar.names.keys import surname_of
from agendaparse.grammar.names.parse import same_person
from agendaparse.grammar.names.person import is_clerk
from agendaparse.matching.names import committee_name, is_whole_council
from agendaparse.matching.people.posts import ATTENDING, Listing
from agendaparse.tabular.collect import Row
from agendaparse.utils.grouping import group_by

MIN_SHARED_MEMBERS: Final = 3  # the smallest quorum
MIN_STANDING_MEMBERS: Final = 5  # a shorter list may be of a panel, or of members who also sit on another council
MIN_SHARE_PRESENT: Final = 2 / 3  # of those present at a meeting, whom another list of their council also has
MAX_TIME_APART: Final = dt.timedelta(days=2 * 366)  # of two lists that are compared


@dataclass(frozen=True, eq=False)
class Roster:
    """The members in one document, without officers and visiting councillors.

    Attributes:
        file: The file.
        meeting: The document's meeting.
        present: The names of those who attended or, in an agenda, who are summoned.
        names: These and the absent.
        has_local_clerk: Whether a town or parish clerk serves the meeting.
        chairs: The surnames of those who presided.
        clerks: The surnames of the clerks.
    """

    file: StoredFile
    meeting: NamedMeeting
    present: Sequence[str]
    names: Sequence[str]
    has_local_clerk: bool = False
    chairs: frozenset[str] = frozenset()
    clerks: frozenset[str] = frozenset()

    @cached_property
    def by_surname(self) -> dict[str, list[str]]:
        """The names, by surname."""
        return dict(group_by(self.names, surname_of))

    @cached_property
    def is_of_committee(self) -> bool:
        """Whether the body that met is known, and is not the whole council."""
        committee = committee_name(self.meeting.committee, self.meeting.council)
        return committee is not None and committee != self.meeting.council and not is_whole_council(committee)

    @cached_property
    def place(self) -> Place:
        """Its venue and folder."""
        committee = self.meeting.committee if self.is_of_committee else None
        return Place.of(self.meeting.venue or "", self.file.folder, committee or "")

    def is_near(self, other: Roster) -> bool:
        """Whether two lists may be close enough in time to have the same members."""
        date, other_date = self.meeting.date, other.meeting.date
        return date is None or other_date is None or abs(date - other_date) <= MAX_TIME_APART

    def fits(self, other: Roster) -> bool:
        """Whether the members show that this is a meeting of the same council as another.

        Each list must have most of those present in the other. A committee may be a small part of a longer list,
        but then surnames alone could agree by chance. Another hall or folder takes more members or the same clerk.
        """
        if self.by_surname.keys().isdisjoint(other.by_surname) or not self.is_near(other):
            return False
        if len(other.matches(self.present)) < MIN_SHARE_PRESENT * len(self.present):
            return False
        shared = len(other.matches(self.names))
        has_same_clerk = not self.clerks.isdisjoint(other.clerks)
        has_full_names = self.shares_full_names(other)
        has_many = shared >= MIN_STANDING_MEMBERS and (has_full_names or other.has_all_of(self))
        signs_of_one_council = [has_same_clerk, has_full_names, has_many]  # each outweighs another hall or folder
        if signs_of_one_council.count(True) < self.place.distance(other.place):
            return False
        has_most_of_other = shared >= MIN_SHARED_MEMBERS and 2 * len(self.matches(other.present)) > len(other.present)
        return has_most_of_other or (self.is_of_committee and has_full_names)

    def is_of_neighbour(self, other: Roster) -> bool:
        """Whether the chair, the clerk and the venue show that lists with members in common are of two councils.

        One council may change any of them, so all must differ. A chair who is in the other list may be a stand-in.
        They show nothing for a committee, which may have its own.
        """
        if self.is_of_committee or other.is_of_committee or self.has_all_of(other) or other.has_all_of(self):
            return False
        if self.chairs & other.by_surname.keys() or other.chairs & self.by_surname.keys():
            return False
        pairs = ((self.chairs, other.chairs), (self.clerks, other.clerks), (self.place.hall, other.place.hall))
        return not any(own <= theirs or theirs <= own for own, theirs in pairs)  # one that is not printed is alike

    def shares_full_names(self, other: Roster) -> bool:
        """Whether enough members of two lists agree in more than their surnames."""
        shared = other.matches(self.names)
        return len(shared) - shared.count("surname") >= MIN_SHARED_MEMBERS

    def has_half_of(self, other: Roster) -> bool:
        """Whether it lists at least half of those present in another."""
        return 2 * len(self.matches(other.present)) >= len(other.present)

    def has_all_of(self, other: Roster) -> bool:
        """Whether it lists everybody who is present in another."""
        return len(self.matches(other.present)) == len(other.present)

    def matches(self, names: Iterable[str]) -> list[str]:
        """Return the evidence of `same_person` for each of some names that it has. A member matches only once."""
        matched: dict[str, str] = {}
        for name in names:
            for own in self.by_surname.get(surname_of(name), ()):
                if own not in matched and (evidence := same_person(name, own)):
                    matched[own] = evidence
                    break
        return list(matched.values())


def read_rosters(catalogue: Catalogue, files: Sequence[StoredFile]) -> Iterator[Roster]:
    """Yield a roster for each agenda and set of minutes in some files, if it lists members."""
    if not files:
        return
    wanted = is_in("pack", {file.row["pack"] for file in files})

    def rows(table: str, *columns: str) -> Iterator[Row]:
        for part in read_parts(catalogue, table, ("id", "pack", "name", *columns)):
            yield from part.filter(wanted).to_pylist()

    summoned = group_by(rows("members"), lambda row: row["pack"])
    attendance = group_by(
        rows("attendance", "status", "office", "position", "role"), lambda row: row["id"].partition("/attendance/")[0]
    )
    for file in files:
        if file.agenda and (names := [row["name"] for row in summoned[file.row["pack"]]]):
            yield Roster(file, file.agenda, names, names)
        for meeting in file.minutes.values():
            entries = attendance[meeting.row]
            members = _members(entries)
            if present := [row["name"] for row in members if row["status"] in ATTENDING]:
                names = [row["name"] for row in members]
                chairs = frozenset(surname_of(row["name"]) for row in members if row["role"] == "chair")
                clerks = frozenset(surname_of(row["name"]) for row in entries if is_clerk(row["position"] or ""))
                yield Roster(file, meeting, present, names, _has_local_clerk(entries), chairs, clerks)


def _has_local_clerk(attendance: Sequence[Row]) -> bool:
    """Whether town or parish clerks are at least half of the staff. One among many officers is a visitor."""
    posts = [row["position"] or "" for row in attendance if Listing.of(row).is_staff]
    clerks = [post for post in posts if is_clerk(post) and is_local_council(post)]
    return bool(clerks) and 2 * len(clerks) >= len(posts)


def _members(attendance: Sequence[Row]) -> list[Row]:
    """The entries of members. County or district councillors are visitors, unless only they have a title."""
    listed = [row for row in attendance if Listing.of(row).may_be_member]
    local = [row for row in listed if not Listing.of(row).is_principal_councillor]
    is_principal_council = 2 * len(local) < len(listed) and not any(row["office"] for row in local)
    return listed if is_principal_council else local
