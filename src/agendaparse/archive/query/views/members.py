"""The views `member_votes` and `attendance_rates`."""

from __future__ import annotations

import datetime as dt
from collections.abc import Iterator, Sequence
from typing import Final

from agendaparse.archive.posts import may_be_member
from agendaparse.archive.query.membership import Membership, body_of
from agendaparse.archive.query.rows import Readers, Row, by_id, grouped
from agendaparse.tabular.definitions.minutes_tables import IN_ATTENDANCE
from agendaparse.tabular.names import is_meeting_of_electors

_ATTENDANCE_COLUMNS: Final = (
    "pack", "council", "committee", "meeting_date", "meeting", "name", "person_key", "person_id", "status",
    "office", "position", "post_nominals", "role",
)  # fmt: skip


def member_votes(tables: Readers) -> Iterator[Row]:
    """Yield each named vote with the motion that it was cast on."""
    minutes = by_id(tables["minutes"], "title", "matter_id", "warning_codes")
    motions = by_id(tables["motions"], "minute", "kind", "text", "outcome")
    wards = _Wards(tables)
    for row in tables["people"].where(record_table="votes").rows():
        motion = motions[row["record"].removesuffix("/vote")]
        yield minutes[motion["minute"]] | row | {
            "vote": row["part"], "motion": motion["id"],
            "motion_kind": motion["kind"], "motion_text": motion["text"], "outcome": motion["outcome"],
            "ward": wards.at_meeting(row["person_id"], row["meeting_date"]),
        }  # fmt: skip


def attendance_rates(tables: Readers) -> Iterator[Row]:
    """Yield the rates of the members. A spelling that may be several people has rows of its own."""
    persons = by_id(tables["persons"], "name", "first_date", "last_date")
    counter = AttendanceCounter(tables)
    wards = _Wards(tables)
    entries = tables["attendance"].as_printed().rows(*_ATTENDANCE_COLUMNS)
    for key, own in grouped(entries, lambda row: row["person_id"] or f"{row['council']}|{row['person_key']}").items():
        dates = [row["meeting_date"] for row in own if row["meeting_date"]]
        unlinked = own[0] | {"first_date": min(dates, default=None), "last_date": max(dates, default=None)}
        person = persons.get(key, unlinked)
        for rate in counter.rates(own, person["first_date"], person["last_date"]):
            row_id = f"{key}|{rate['committee']}|{rate['year']}"
            ward = wards.at_meeting(own[0]["person_id"], rate["meeting_date"])
            yield rate | {"id": row_id, "name": person["name"], "person_id": own[0]["person_id"], "ward": ward}


class _Wards:
    """The wards that membership lists print for each person."""

    def __init__(self, tables: Readers) -> None:
        listed = tables["members"].rows("person_id", "meeting_date", "ward")
        complete = (row for row in listed if row["ward"] and row["person_id"] and row["meeting_date"])
        latest_first = sorted(complete, key=lambda row: (row["meeting_date"], row["ward"]), reverse=True)
        self._by_person = grouped(latest_first, lambda row: row["person_id"])

    def at_meeting(self, person_id: str | None, date: dt.date | None) -> str | None:
        """The ward that was last printed for a person, on or before a date."""
        listed = self._by_person.get(person_id, ()) if date else ()
        return next((row["ward"] for row in listed if row["meeting_date"] <= date), None)


class AttendanceCounter:
    """Counts a person's meetings, for the view and for `Archive.person`."""

    def __init__(self, tables: Readers) -> None:
        """Find the meetings whose attendance was not read, and those that need review."""
        meetings = tables["meetings"]
        self._unread = {row["id"]: row | {"meeting": row["id"]} for row in meetings.where(attendance_read=False).rows()}
        identified = (row for row in self._unread.values() if row["meeting_key"] and row["council"])
        self._unread_by_body = grouped(identified, body_of)
        self._to_review = set(by_id(meetings.where(needs_review=True)))
        self._membership = Membership(tables, self._unread)

    def rates(self, entries: Sequence[Row], first: dt.date | None, last: dt.date | None) -> list[Row]:
        """Return the counts by committee and year, from a person's rows of `attendance` and first and last mention.

        Only the committees and years in which they were a member count. A meeting of electors has no members,
        so it counts only for those of another body.
        """
        rates = [
            self._counts(year, in_year)
            for year, in_year, at_body in self._years(entries, first, last)
            if self._membership.was_member(in_year, at_body, entries)
        ]
        return [] if all(is_meeting_of_electors(row["committee"], row["council"]) for row in rates) else rates

    def rates_as_listed(self, entries: Sequence[Row], first: dt.date | None, last: dt.date | None) -> list[Row]:
        """Return the same counts wherever a person is listed as present or absent, even as an officer or a visitor."""
        return [self._counts(year, in_year) for year, in_year, _ in self._years(entries, first, last)]

    def meetings_counted(
        self, entries: Sequence[Row], rates: Sequence[Row]
    ) -> Iterator[tuple[str | None, list[tuple[dt.date | None, bool]]]]:
        """Yield each committee in a person's rates, with the date of each meeting and whether they attended."""
        years = {(body_of(rate), rate["year"]) for rate in rates}
        counted = [
            row
            for row in sorted(entries, key=lambda row: row["meeting_date"] or dt.date.min)
            if (body_of(row), row["meeting_date"] and row["meeting_date"].year) in years
            and row["meeting"] not in self._unread
        ]
        for at_body in grouped(counted, body_of).values():
            meetings = [
                (rows[0]["meeting_date"], any(row["status"] in IN_ATTENDANCE for row in rows))
                for rows in grouped(at_body, "meeting").values()
            ]
            yield at_body[-1]["committee"], meetings

    def _years(
        self, entries: Sequence[Row], first: dt.date | None, last: dt.date | None
    ) -> Iterator[tuple[int | None, list[Row], list[Row]]]:
        """Yield each year at each body, with its entries and unread meetings, and all the entries at that body."""
        for body, listed in grouped(entries, body_of).items():
            if all(row["status"] in IN_ATTENDANCE and not may_be_member(row) for row in listed):
                continue
            unread = [row for row in self._unread_by_body[body] if first and first <= row["meeting_date"] <= last]
            by_date = sorted((*listed, *unread), key=lambda row: (row["meeting_date"] or dt.date.min, row["pack"]))
            for year, rows in grouped(by_date, lambda row: row["meeting_date"] and row["meeting_date"].year).items():
                yield year, rows, listed

    def _counts(self, year: int | None, rows: Sequence[Row]) -> Row:
        meetings = {row["meeting"] for row in rows}
        expected = meetings.difference(self._unread)
        attended = expected & {row["meeting"] for row in rows if row.get("status") in IN_ATTENDANCE}
        return rows[-1] | {
            "year": year, "attended": len(attended), "expected": len(expected),
            "not_read": len(meetings - expected), "to_review": len(expected & self._to_review),
        }  # fmt: skip
