"""The views `member_votes` and `attendance_rates`."""

from __future__ import annotations

import datetime as dt
from collections.abc import Iterator, Sequence
from typing import Final

from agendaparse.archive.definitions.minutes_tables import IN_ATTENDANCE, MEMBER_STATUSES
from agendaparse.archive.names import normalise_name
from agendaparse.archive.posts import has_outside_post, is_staff
from agendaparse.archive.query.rows import Readers, Row, by_id, grouped

_ATTENDANCE_COLUMNS: Final = (
    "pack", "council", "committee", "meeting_date", "meeting", "name", "person_key", "person_id", "status",
    "office", "position", "post_nominals",
)  # fmt: skip


def member_votes(tables: Readers) -> Iterator[Row]:
    """Yield each named vote with the motion that it was cast on."""
    persons = by_id(tables["persons"], "name")
    minutes = by_id(tables["minutes"], "title", "matter_id")
    motions = by_id(tables["motions"], "minute", "kind", "text", "outcome")
    wards = _Wards(tables)
    for row in tables["people"].where(record_table="votes").rows():
        motion = motions[row["record"].removesuffix("/vote")]
        yield minutes[motion["minute"]] | row | {
            "name": persons.get(row["person_id"], row)["name"], "vote": row["part"], "motion": motion["id"],
            "motion_kind": motion["kind"], "motion_text": motion["text"], "outcome": motion["outcome"],
            "ward": wards.at_meeting(row["person_id"], row["meeting_date"]),
        }  # fmt: skip


def attendance_rates(tables: Readers) -> Iterator[Row]:
    """Yield the rates of the members. A spelling that may be several people has rows of its own."""
    persons = by_id(tables["persons"], "name", "first_date", "last_date")
    counter = AttendanceCounter(tables)
    wards = _Wards(tables)
    entries = tables["attendance"].rows(*_ATTENDANCE_COLUMNS)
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
        """Find the meetings whose attendance was not read, those that need review, and whom agendas list."""
        meetings = tables["meetings"]
        self._unread = {row["id"]: row | {"meeting": row["id"]} for row in meetings.where(attendance_read=False).rows()}
        self._unread_by_body = grouped((row for row in self._unread.values() if row["meeting_key"]), _body)
        self._to_review = set(by_id(meetings.where(needs_review=True)))
        members = tables["members"].rows("person_id", "council", "committee")
        self._summoned = {(row["person_id"], _body(row)) for row in members if row["person_id"]}

    def rates(self, entries: Sequence[Row], first: dt.date | None, last: dt.date | None) -> Iterator[Row]:
        """Yield the counts by committee and year, from a person's rows of `attendance` and first and last mention.

        Only the committees and years in which they were a member count.
        """
        has_post = any(map(has_outside_post, entries))
        for body, listed in grouped(entries, _body).items():
            if not any(map(_is_expected, listed)):
                continue
            is_summoned = (listed[0]["person_id"], body) in self._summoned
            unread = [row for row in self._unread_by_body[body] if first and first <= row["meeting_date"] <= last]
            by_date = sorted((*listed, *unread), key=lambda row: (row["meeting_date"] or dt.date.min, row["pack"]))
            for year, rows in grouped(by_date, lambda row: row["meeting_date"] and row["meeting_date"].year).items():
                if not is_summoned and not self._was_member(rows, listed, entries, has_post=has_post):
                    continue
                meetings = {row["meeting"] for row in rows}
                expected = meetings.difference(self._unread)
                attended = expected & {row["meeting"] for row in rows if row.get("status") in IN_ATTENDANCE}
                yield rows[-1] | {
                    "year": year, "attended": len(attended), "expected": len(expected),
                    "not_read": len(meetings - expected), "to_review": len(expected & self._to_review),
                }  # fmt: skip

    def _was_member(
        self, in_year: Sequence[Row], at_body: Sequence[Row], anywhere: Sequence[Row], *, has_post: bool
    ) -> bool:
        """Whether somebody was a member of a body in one year, given their rows of `attendance`.

        Anybody may send apologies, so what counts is where they are listed when they attend. An outside post
        is not enough: a county councillor may sit on a parish council too, and a member may become its clerk.
        """
        seats, visits = self._seats_and_visits(at_body)
        if len(visits) > len(seats):
            seats, visits = self._seats_and_visits(in_year)
            return any(not has_outside_post(row) for row in seats) and len(seats) >= len(visits)
        if not has_post:
            return True
        for seats, visits in map(self._seats_and_visits, (in_year, at_body, anywhere)):
            if seats or visits:
                return len(seats) >= len(visits)
        return False

    def _seats_and_visits(self, entries: Sequence[Row]) -> tuple[list[Row], list[Row]]:
        """The entries in which somebody attended among the members, and those as an officer or a visitor."""
        there = (row for row in entries if row["meeting"] not in self._unread and row["status"] in IN_ATTENDANCE)
        as_member = grouped(there, _is_expected)
        return as_member[True], as_member[False]


def _is_expected(entry: Row) -> bool:
    """Whether an entry may be a member's."""
    return entry["status"] in MEMBER_STATUSES and not is_staff(entry)


def _body(row: Row) -> tuple[str, str]:
    return normalise_name(row["council"] or ""), normalise_name(row["committee"] or "")
