"""Tell the members of a body from the officers and visitors whom its minutes also list, and find whom they omit."""

import datetime as dt
from collections.abc import Container, Mapping, Sequence
from functools import cached_property
from itertools import pairwise
from typing import Final

from agendaparse.archive.filters import is_in
from agendaparse.archive.identities import known_people
from agendaparse.archive.query.rows import Readers, Row, grouped
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.attendance.parish_posts import council_initials
from agendaparse.grammar.meetings.names import is_local_council
from agendaparse.grammar.names.keys import surname_of
from agendaparse.grammar.names.parse import parse_person
from agendaparse.grammar.names.person import HONORARY_POST, parse_role, post_kind
from agendaparse.grammar.names.words import CIVIL_HONORIFICS, POLICE
from agendaparse.matching.names import normalise_name
from agendaparse.matching.people.councillors import Term
from agendaparse.matching.people.posts import ATTENDING, IN_ATTENDANCE, MEMBER_STATUSES, Listing

MIN_MEETINGS_FOR_TITLES: Final = 10  # in fewer, a quiet member may never be called a councillor
MIN_SHARE_TITLED: Final = 3 / 4  # of those present at a council's meetings
MAX_UNDATED: Final = dt.timedelta(days=366)  # of a term beyond somebody's mentions, where the list gives no date

_DAY: Final = dt.timedelta(days=1)
_JOB_NOTE: Final = regex.compile(r"\(((?:\p{L}+ ){1,4}\p{L}+(?:er|or|ist|ant|ian))\)")  # "(Play Scheme Organiser)"


class Membership:
    """Decides from a person's rows of `attendance` whether they were a member."""

    def __init__(self, tables: Readers, unread: Container[str]) -> None:
        """Find whom agendas list. `unread` has the ids of the meetings whose list of those present was not read."""
        self._tables = tables
        self._unread = unread
        members = tables["members"].rows("person_id", "council", "committee", "meeting", "role")
        self._summons = grouped((row for row in members if row["person_id"]), "person_id")
        read = tables["meetings"].where(attendance_read=True).rows("id", "pack", "council", "committee", "meeting_date")
        # A saved web page may show only the first names, so that it omits nobody for certain.
        partial = {row["pack"] for row in tables["diagnostics"].where(code="list-incomplete").rows("pack")}
        complete = (row for row in read if row["meeting_date"] and row["pack"] not in partial)
        self._read = {row["id"]: row | {"meeting": row["id"]} for row in complete}
        self._by_body = grouped(self._read.values(), body_of)
        attendance = tables["attendance"].as_printed().filter(is_in("status", MEMBER_STATUSES))
        listed = attendance.rows(
            "meeting", "meeting_date", "pack", "council", "committee", "person_id", "name", "office", "status"
        )
        self._namesakes = grouped(listed, lambda row: surname_of(row["name"]))
        known = {row["person_id"] for row in listed if row["office"] or row["status"] in ATTENDING}
        self._known = grouped((row for row in listed if row["person_id"] in known), body_of)
        self._guests: dict[str, set[str]] = {}
        self._unlisted: dict[tuple[str, str], list[tuple[dt.date, dt.date]]] = {}
        self._people = known_people(tables["members"].catalogue)

    def was_member(self, in_year: Sequence[Row], at_body: Sequence[Row], anywhere: Sequence[Row]) -> bool:
        """Whether somebody was a member of a body in one year.

        Anybody may send apologies, so what counts is where they are listed when they attend. An outside post
        is not enough: a county councillor may sit on a parish council too, and a member may become its clerk.
        """
        if body_of(at_body[0]) in map(body_of, self._summons[at_body[0]["person_id"]]):
            return True
        listed = self._people.councillor(at_body[0])
        at_council = (row for row in in_year if row["committee"] == row["council"])
        if listed and any(listed.may_serve(row["meeting_date"]) for row in at_council):
            return True
        if self._holds_both_seats(in_year, at_body):
            return True
        if at_body[0]["person_id"] in self._delegates:
            return False
        seats, visits = self._seats_and_visits(at_body)
        if self._is_guest(seats) if seats else (not listed and self._is_absent_guest(anywhere)):
            return False
        has_post = any(Listing.of(row).has_outside_post for row in anywhere)
        if len(visits) > len(seats):
            seats, visits = self._seats_and_visits(in_year)
            if not has_post and any(row["office"] or row["role"] for row in seats):
                return True  # they joined or left in that year
            return any(not Listing.of(row).has_outside_post for row in seats) and len(seats) >= len(visits)
        if not has_post:
            return True
        for seats, visits in map(self._seats_and_visits, (in_year, at_body, anywhere)):
            if seats or visits:
                return len(seats) >= len(visits)
        return False

    def omitting(self, person: Row, entries: Sequence[Row], as_member: Sequence[Row]) -> list[Row]:
        """The meetings that a person belonged to, and that list neither them nor a namesake who may be them.

        One at which they vote, or move or second a motion that is put, has the `status` "present".
        """
        summoned = {row["meeting"] for row in self._summons[person["person_id"]] if row["role"] != "substitute"}
        listing = {row["meeting"] for row in entries}
        omitting = sorted(summoned.union(self._in_term(person, entries, as_member)).intersection(self._read) - listing)
        namesakes = self._namesakes[surname_of(person["name"])]
        others = {
            *self._people.councillors(person),
            *(row["person_id"] for row in namesakes if row["meeting"] in listing),
        }
        doubtful = {row["meeting"] for row in namesakes if not row["person_id"] or row["person_id"] not in others}
        took_part = {row["meeting_key"] for row in self._votes[person["person_id"]] if row["record"] not in self._unput}
        return [
            self._read[meeting] | ({"status": "present"} if meeting in took_part else {})
            for meeting in omitting
            if meeting not in doubtful
        ]

    def _in_term(self, person: Row, entries: Sequence[Row], as_member: Sequence[Row]) -> list[str]:
        """The meetings of the whole council in a person's term."""
        first, last = person["first_date"], person["last_date"]
        if not (person["person_id"] and person["council"] and first):
            return []
        whole = body_of(person | {"committee": person["council"]})
        meetings = self._by_body[whole]
        years = set(map(body_and_year, as_member))
        terms = _spells(first, last, entries) if whole in map(body_of, as_member) else []
        if listed := self._people.councillor(person):
            earliest, latest = self._open_term(whole, first, last)
            terms = [_certain_days(term, earliest, latest, first, last) for term in listed.terms]
        elif any(body_of(row) == whole and body_and_year(row) not in years for row in entries):  # a visit is no term
            meetings = [row for row in meetings if body_and_year(row) in years]
        return [row["id"] for start, end in terms for row in meetings if start <= row["meeting_date"] <= end]

    def _open_term(self, body: tuple[str, str], first: dt.date, last: dt.date) -> tuple[dt.date, dt.date]:
        """How far a term without dates extends beyond a member's mentions.

        It stops at any member whom the list lacks and who left before them or came after, since that may be their seat.
        """
        if body not in self._unlisted:
            rows = (row for row in self._known[body] if row["meeting_date"] and not self._people.councillor(row))
            dates = ([row["meeting_date"] for row in own] for own in grouped(rows, "person_id").values())
            self._unlisted[body] = [(min(own), max(own)) for own in dates]
        spans = self._unlisted[body]
        earliest = max([first - MAX_UNDATED, *(left + _DAY for _, left in spans if left < first)])
        latest = min([last + MAX_UNDATED, *(joined - _DAY for joined, _ in spans if joined > last)])
        return earliest, latest

    def _seats_and_visits(self, entries: Sequence[Row]) -> tuple[list[Row], list[Row]]:
        """The entries in which somebody attended among the members, and those as an officer or a visitor."""
        there = (row for row in entries if row["meeting"] not in self._unread and row["status"] in IN_ATTENDANCE)
        as_member = grouped(there, lambda row: Listing.of(row).may_be_member)
        return as_member[True], as_member[False]

    def _holds_both_seats(self, in_year: Sequence[Row], at_body: Sequence[Row]) -> bool:
        """Whether somebody whom a parish lists as a county councillor or the like is its member too.

        They move or vote there, or are at least as often among its members, and that within a year.
        """
        visits = [row for row in self._seats_and_visits(in_year)[1] if Listing.of(row).is_principal_councillor]
        if not visits or not is_local_council(visits[0]["council"] or ""):
            return False
        days = {row["meeting_date"] for row in self._votes[visits[0]["person_id"]]}
        if any(row["meeting_date"] in days for row in in_year):
            return True
        seats, all_visits = self._seats_and_visits(at_body)
        year = body_and_year(visits[0])[1] or 0
        is_near = any(abs((body_and_year(row)[1] or 0) - year) <= 1 for row in seats)
        return is_near and len(seats) >= len(all_visits) and not self._is_guest(seats)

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
        is_outsider = all(Listing.of(row).has_outside_post for row in seats)
        return (is_outsider or person in self._guests[council]) and person not in self._voters

    def _is_absent_guest(self, entries: Sequence[Row]) -> bool:
        """Whether somebody who never sat among the members is named unlike them. It takes two of three signs.

        Those present are called councillors; so are absent members; and the person has an honorific that none has.
        But a title such as "Dr" may stand in place of "Cllr", if its bearer is expected at several meetings,
        unless the council has a list, which lacks them.
        """
        if any(row["office"] or row["role"] or row["status"] in ATTENDING for row in entries):
            return False
        members = self._known[body_of(entries[0])]
        by_presence = grouped(members, lambda row: row["status"] in ATTENDING).values()
        titled = sum(sum(bool(row["office"]) for row in rows) >= MIN_SHARE_TITLED * len(rows) for rows in by_presence)
        people = (filter(None, map(parse_person, {row["name"] for row in rows})) for rows in (entries, members))
        own, usual = ({person.honorific for person in group if person.honorific} for group in people)
        is_expected = len({row["meeting"] for row in entries}) > 1 and not self._people.councillors(entries[0])
        if is_expected and any(map(_is_personal_title, own)):
            return False
        has_own_honorific = bool(titled and own - usual)
        return titled + has_own_honorific > 1 and entries[0]["person_id"] not in self._voters

    def _untitled_guests(self, council: str) -> set[str]:
        """The ids of those whom no paper calls a councillor, and who are always listed after the councillors.

        In a few meetings, that shows it only for somebody whose job is printed too.
        """
        mentions = (
            self._tables["people"].filter(is_in("council", [council])).rows("person_id", "office", "position", "raw")
        )
        titled = {row["person_id"] for row in mentions if row["office"]}
        attendance = (
            self._tables["attendance"].as_printed().filter(is_in("council", [council]) & is_in("committee", [council]))
        )
        present = attendance.filter(is_in("status", ATTENDING)).rows("id", "meeting", "person_id")
        lists = grouped(sorted(present, key=_position), lambda row: row["meeting"])
        untitled = [row["person_id"] for row in present if row["person_id"] not in titled]
        employed = {row["person_id"] for row in mentions if row["person_id"] not in titled and _has_job(row)}
        others = [row for row in present if row["person_id"] not in employed]
        if len(present) - len(untitled) < MIN_SHARE_TITLED * len(others):
            return set()
        guests = set(filter(None, untitled))
        if len(lists) < MIN_MEETINGS_FOR_TITLES:
            guests &= employed
        for rows in lists.values():
            last = max((index for index, row in enumerate(rows) if row["person_id"] in titled), default=len(rows))
            guests.difference_update(row["person_id"] for row in rows[:last])
        return guests

    @cached_property
    def _delegates(self) -> set[str]:
        """The ids of those whom a parish mostly lists with another council's initials, and who never act as members."""
        mentions = self._tables["people"].filter(is_in("record_table", ["attendance"]))
        rows = mentions.rows("person_id", "council", "raw")
        by_person = grouped((row for row in rows if is_local_council(row["council"] or "")), "person_id")
        marked = {person for person, own in by_person.items() if 2 * sum(map(_names_other_council, own)) > len(own)}
        return marked - self._voters

    @cached_property
    def _votes(self) -> Mapping[str | None, list[Row]]:
        """The day and the meeting of each time that somebody moves, seconds or votes, by their id."""
        mentions = self._tables["people"].filter(is_in("record_table", ("motions", "votes")))
        return grouped(mentions.rows("person_id", "meeting_date", "meeting_key", "record"), "person_id")

    @cached_property
    def _unput(self) -> set[str]:
        """The ids of the motions that were neither carried nor lost. One on notice may name a mover who is absent."""
        motions = self._tables["motions"].rows("id", "outcome")
        return {row["id"] for row in motions if row["outcome"] not in ("carried", "lost")}

    @cached_property
    def _voters(self) -> set[str]:
        """The ids of those who did what only members do: move, second, vote or declare an interest."""
        mentions = self._tables["people"].filter(is_in("record_table", ("motions", "votes", "declarations")))
        return {row["person_id"] for row in mentions.rows("person_id") if row["person_id"]}


def _spells(first: dt.date, last: dt.date, entries: Sequence[Row]) -> list[tuple[dt.date, dt.date]]:
    """The time from each of a person's mentions to the next. Whoever is in no list for over a year had left."""
    dates = sorted({first, last, *(row["meeting_date"] for row in entries if row["meeting_date"])})
    spells = [(start, end) for start, end in pairwise(dates) if end - start <= MAX_UNDATED]
    return [(first, first), *spells, (last, last)]


def _certain_days(
    term: Term, earliest: dt.date, latest: dt.date, first: dt.date, last: dt.date
) -> tuple[dt.date, dt.date]:
    """A term, with `earliest` and `latest` for its open ends. Of a month or a year, only the mentions are certain."""
    start = max(term.start, min(term.latest_start or term.start, first)) if term.start else earliest
    end = min(term.end, max(term.earliest_end or term.end, last)) if term.end else latest
    return start, end


def _is_personal_title(honorific: str) -> bool:
    """Whether an honorific is neither one that everybody has nor a rank in the police."""
    word = honorific.split()[0].lower().replace(".", "")
    return word not in CIVIL_HONORIFICS and word not in POLICE


def _names_other_council(mention: Row) -> bool:
    """Whether a name is printed with the initials of a council other than the one that met."""
    person = parse_person(mention["raw"] or "")
    own = "".join(word[0] for word in mention["council"].split())
    return person is not None and any(initials != own for initials in council_initials(person))


def _has_job(mention: Row) -> bool:
    """Whether a post is printed with a name, even an unknown one, that members do not hold."""
    note = _JOB_NOTE.search(mention["raw"] or "")
    post: str = mention["position"] or (note[1] if note else "")
    return bool(post) and post_kind(post) != "elected" and not (parse_role(post) or HONORARY_POST.match(post))


def body_of(row: Row) -> tuple[str, str]:
    """Return the normalised council and committee of a row."""
    return normalise_name(row["council"] or ""), normalise_name(row["committee"] or "")


def body_and_year(row: Row) -> tuple[tuple[str, str], int | None]:
    """Return the body of a row, and the year of its meeting."""
    return body_of(row), row["meeting_date"] and row["meeting_date"].year


def _position(entry: Row) -> int:
    return int(entry["id"].rpartition("/")[2])
