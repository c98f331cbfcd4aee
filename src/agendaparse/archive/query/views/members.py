"""The views `member_votes` and `attendance_rates`."""

import datetime as dt
from collections.abc import Callable, Iterator, Sequence
from typing import Final

from agendaparse.archive.councillors.voting import party_votes
from agendaparse.archive.identities import known_people
from agendaparse.archive.query.membership import Membership, body_and_year, body_of
from agendaparse.archive.query.rows import Readers, Row, by_id, grouped
from agendaparse.archive.query.slips import find_slips
from agendaparse.matching.names import is_meeting_of_electors
from agendaparse.matching.people.posts import IN_ATTENDANCE, Listing

_ATTENDANCE_COLUMNS: Final = (
    "pack", "council", "committee", "meeting_date", "meeting", "name", "person_key", "person_id", "status",
    "office", "position", "post_nominals", "role",
)  # fmt: skip


def member_votes(tables: Readers) -> Iterator[Row]:
    """Yield each named vote with the motion that it was cast on."""
    minutes = by_id(tables["minutes"], "title", "matter_id", "warning_codes")
    motions = by_id(tables["motions"], "minute", "kind", "text", "outcome")
    seat_at = _seats(tables)
    for vote in party_votes(tables):
        row = vote.row
        motion = motions[row["record"].removesuffix("/vote")]
        yield minutes[motion["minute"]] | row | {
            "vote": row["part"], "with_party": vote.with_party, "motion": motion["id"],
            "motion_kind": motion["kind"], "motion_text": motion["text"], "outcome": motion["outcome"],
            **seat_at(row),
        }  # fmt: skip


def attendance_rates(tables: Readers) -> Iterator[Row]:
    """Yield the rates of the members. A spelling that may be several people has rows of its own."""
    counter = AttendanceCounter(tables)
    persons = by_id(tables["persons"], "name", "council", "pack", "first_date", "last_date")
    persons = {key: person for key, person in persons.items() if key not in counter.slips}
    seat_at = _seats(tables)
    entries = counter.without_slips(tables["attendance"].as_printed().rows(*_ATTENDANCE_COLUMNS))
    by_person = grouped(entries, lambda row: row["person_id"] or f"{row['council']}|{row['person_key']}")
    for key in dict.fromkeys((*by_person, *persons)):
        own = by_person[key]
        dates = [row["meeting_date"] for row in own if row["meeting_date"]]
        span = {"first_date": min(dates, default=None), "last_date": max(dates, default=None)}
        person = persons[key] | {"person_id": key} if key in persons else own[0] | span
        for rate in counter.rates(own, person):
            row_id = f"{key}|{rate['committee']}|{rate['year']}"
            seat = seat_at(person | {"meeting_date": rate["meeting_date"]})
            yield rate | seat | {"id": row_id, "name": person["name"], "person_id": person["person_id"]}


def _seats(tables: Readers) -> Callable[[Row], Row]:
    """Return a lookup of the party and ward at a meeting. If the list has no ward, it is the last printed by then."""
    known = known_people(tables["members"].catalogue)
    listed = tables["members"].rows("person_id", "meeting_date", "ward")
    complete = (row for row in listed if row["ward"] and row["person_id"] and row["meeting_date"])
    by_person = grouped(sorted(complete, key=lambda row: (row["meeting_date"], row["ward"]), reverse=True), "person_id")

    def seat_at(row: Row) -> Row:
        seat, date = known.seat(row), row["meeting_date"]
        printed = (one["ward"] for one in by_person[row["person_id"]] if date and one["meeting_date"] <= date)
        return seat | {"ward": seat["ward"] or next(printed, None)}

    return seat_at


class AttendanceCounter:
    """Counts a person's meetings, for the view and for `Archive.person`."""

    def __init__(self, tables: Readers) -> None:
        """Find the meetings whose attendance was not read, and those that need review.

        `slips` maps the id of each misprint of a member's name to the member's.
        """
        self.slips = find_slips(tables)
        meetings = tables["meetings"]
        self._unread = {row["id"]: row | {"meeting": row["id"]} for row in meetings.where(attendance_read=False).rows()}
        identified = (row for row in self._unread.values() if row["meeting_key"] and row["council"])
        self._unread_by_body = grouped(identified, body_of)
        self._to_review = set(by_id(meetings.where(needs_review=True)))
        self._members = Membership(tables, self._unread)

    def without_slips(self, entries: Sequence[Row]) -> list[Row]:
        """Return rows of `attendance`, with the member's id for each misprint of their name."""
        return [row | {"person_id": self.slips.get(row["person_id"], row["person_id"])} for row in entries]

    def rates(self, entries: Sequence[Row], person: Row) -> list[Row]:
        """Return the counts by committee and year, from a person's rows of `attendance` and their row of `persons`.

        Only the committees and years in which they were a member count. A meeting of electors has no members,
        so it counts only for those of another body.
        """
        years = self._years(entries, person)
        as_member = [row for own, at_body in years if self._members.was_member(own, at_body, entries) for row in own]
        rows = sorted((*as_member, *self._members.omitting(person, entries, as_member)), key=_by_date)
        rates = [self._counts(in_year) for in_year in grouped(rows, body_and_year).values()]
        return [] if all(is_meeting_of_electors(row["committee"], row["council"]) for row in rates) else rates

    def rates_as_listed(self, entries: Sequence[Row], person: Row) -> list[Row]:
        """Return the same counts wherever a person is listed as present or absent, even as an officer or a visitor."""
        return [self._counts(in_year) for in_year, _ in self._years(entries, person)]

    def _years(self, entries: Sequence[Row], person: Row) -> Iterator[tuple[list[Row], list[Row]]]:
        """Yield the entries and unread meetings of each year at each body, with all the entries at that body."""
        first, last = person["first_date"], person["last_date"]
        for body, listed in grouped(entries, body_of).items():
            if all(_is_onlooker(Listing.of(row)) for row in listed):
                continue
            unread = [row for row in self._unread_by_body[body] if first and first <= row["meeting_date"] <= last]
            for rows in grouped(sorted((*listed, *unread), key=_by_date), body_and_year).values():
                yield rows, listed

    def _counts(self, rows: Sequence[Row]) -> Row:
        """Count one year's entries, and the rows of `meetings` among them, which have no `status`.

        `counted` has the date of each meeting in the rate, and whether they attended it.
        """
        dates = {row["meeting"]: row["meeting_date"] for row in rows}
        meetings = set(dates)
        read = meetings.difference(self._unread)
        expected = read & {row["meeting"] for row in rows if "status" in row}
        attended = expected & {row["meeting"] for row in rows if row.get("status") in IN_ATTENDANCE}
        return rows[-1] | {
            "year": body_and_year(rows[-1])[1], "attended": len(attended), "expected": len(expected),
            "not_listed": len(read - expected), "not_read": len(meetings - read),
            "to_review": len(expected & self._to_review), "rate": len(attended) / len(read) if read else None,
            "counted": [(date, meeting in attended) for meeting, date in dates.items() if meeting in read],
        }  # fmt: skip


def _is_onlooker(listing: Listing) -> bool:
    """Whether somebody attended and cannot be a member. A county councillor may have a seat on a parish council too."""
    return listing.status in IN_ATTENDANCE and not (listing.may_be_member or listing.is_principal_councillor)


def _by_date(row: Row) -> tuple[dt.date, str]:
    return row["meeting_date"] or dt.date.min, row["pack"]
