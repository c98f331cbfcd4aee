"""Tell the members of a body from the officers and visitors whom its minutes also list."""

from __future__ import annotations

from collections.abc import Container, Sequence
from functools import cached_property
from typing import Final

from agendaparse.archive.filters import is_in
from agendaparse.archive.posts import has_outside_post, is_visitor, may_be_member
from agendaparse.archive.query.rows import Readers, Row, grouped
from agendaparse.grammar.meetings.names import is_local_council
from agendaparse.tabular.definitions.minutes_tables import ATTENDING, IN_ATTENDANCE
from agendaparse.tabular.names import normalise_name

MIN_MEETINGS_FOR_TITLES: Final = 10  # in fewer, a quiet member may never be called a councillor
MIN_SHARE_TITLED: Final = 3 / 4  # of those present at a council's meetings


class Membership:
    """Decides from a person's rows of `attendance` whether they were a member."""

    def __init__(self, tables: Readers, unread: Container[str]) -> None:
        """Find whom agendas list. `unread` has the ids of the meetings whose list of those present was not read."""
        self._tables = tables
        self._unread = unread
        members = tables["members"].rows("person_id", "council", "committee")
        self._summoned = {(row["person_id"], body_of(row)) for row in members if row["person_id"]}
        self._guests: dict[str, set[str]] = {}

    def was_member(self, in_year: Sequence[Row], at_body: Sequence[Row], anywhere: Sequence[Row]) -> bool:
        """Whether somebody was a member of a body in one year.

        Anybody may send apologies, so what counts is where they are listed when they attend. An outside post
        is not enough: a county councillor may sit on a parish council too, and a member may become its clerk.
        """
        if (at_body[0]["person_id"], body_of(at_body[0])) in self._summoned:
            return True
        seats, visits = self._seats_and_visits(at_body)
        if seats and self._is_guest(seats):
            return False
        has_post = any(map(has_outside_post, anywhere))
        if len(visits) > len(seats):
            seats, visits = self._seats_and_visits(in_year)
            if not has_post and any(row["office"] or row["role"] for row in seats):
                return True  # they joined or left in that year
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
        as_member = grouped(there, may_be_member)
        return as_member[True], as_member[False]

    def _is_guest(self, seats: Sequence[Row]) -> bool:
        """Whether somebody is listed with the members only because a parish has one list for everybody present.

        The parser cannot decide this from one paper. Another meeting may call the same person a councillor, or show
        that a county councillor moves motions, and so has a seat on the parish council too.
        """
        person, council, committee = (seats[0][name] for name in ("person_id", "council", "committee"))
        if not council or committee != council or not is_local_council(council) or any(row["role"] for row in seats):
            return False
        if council not in self._guests:
            self._guests[council] = self._untitled_guests(council)
        return (all(map(is_visitor, seats)) or person in self._guests[council]) and person not in self._voters

    def _untitled_guests(self, council: str) -> set[str]:
        """The ids of those whom no paper calls a councillor, and who are always listed after the councillors."""
        mentions = self._tables["people"].filter(is_in("council", [council])).rows("person_id", "office")
        titled = {row["person_id"] for row in mentions if row["office"]}
        attendance = (
            self._tables["attendance"].as_printed().filter(is_in("council", [council]) & is_in("committee", [council]))
        )
        present = attendance.filter(is_in("status", ATTENDING)).rows("id", "meeting", "person_id")
        lists = grouped(sorted(present, key=_position), lambda row: row["meeting"])
        untitled = [row["person_id"] for row in present if row["person_id"] not in titled]
        if len(lists) < MIN_MEETINGS_FOR_TITLES or len(present) - len(untitled) < MIN_SHARE_TITLED * len(present):
            return set()
        guests = set(filter(None, untitled))
        for rows in lists.values():
            last = max((index for index, row in enumerate(rows) if row["person_id"] in titled), default=len(rows))
            guests.difference_update(row["person_id"] for row in rows[:last])
        return guests

    @cached_property
    def _voters(self) -> set[str]:
        """The ids of those who did what only members do: move, second, vote or declare an interest."""
        mentions = self._tables["people"].filter(is_in("record_table", ("motions", "votes", "declarations")))
        return {row["person_id"] for row in mentions.rows("person_id") if row["person_id"]}


def body_of(row: Row) -> tuple[str, str]:
    """Return the normalised council and committee of a row."""
    return normalise_name(row["council"] or ""), normalise_name(row["committee"] or "")


def _position(entry: Row) -> int:
    return int(entry["id"].rpartition("/")[2])
