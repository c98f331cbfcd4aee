"""The view of a person: their attendance, interests, motions and named votes."""

import datetime as dt
from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from itertools import groupby
from typing import Final

from agendaparse.archive.councillors.voting import party_votes
from agendaparse.archive.displays.minute_warnings import warning_messages
from agendaparse.archive.displays.motions import MotionSummary, motion_summaries
from agendaparse.archive.displays.sources import Sources
from agendaparse.archive.filters import is_in
from agendaparse.archive.identities import known_people
from agendaparse.archive.query.interest_accounts import InterestAccount, distinct_interests, minute_id, with_sentences
from agendaparse.archive.query.people import LISTED_APART
from agendaparse.archive.query.persons import ArchivedPerson, BodyAttendance, DeclaredInterest, PersonSource
from agendaparse.archive.query.rows import Row, grouped
from agendaparse.archive.query.tables import Tables
from agendaparse.display.business import NO_WORDING
from agendaparse.display.printed_lines import contains_wording, split_lines
from agendaparse.display.view import (
    MAX_ROWS,
    Content,
    DisplayPart,
    DisplayTable,
    Entry,
    Heading,
    Line,
    Outline,
    Tally,
    fold,
    not_shown,
    section,
    shortened,
)
from agendaparse.display.wording import (
    ATTENDED,
    WITHDREW,
    body_name,
    citation_line,
    counted,
    date_range,
    index_line,
    joined,
    page_name,
    review_line,
    short_date,
)
from agendaparse.errors import SourceError
from agendaparse.matching.people.mentions import Mention

MAX_MARKS: Final = 30  # of the latest meetings of one body
MAX_NAMES_CHARS: Final = 80  # in the heading of a list of people
MAX_ABSENCES: Final = 12  # whose dates are given, for one body

_NO_OUTCOME: Final = "no outcome was read"
_NO_WORDING: Final = Line(f"{NO_WORDING.capitalize()}.", "faint")
_VOTED: Final = {"aye": "For", "no": "Against", "abstention": "Abstained"}
_HOW_VOTED: Final = {"aye": "voted for", "no": "voted against", "abstention": "abstained"}
_MOVED: Final = {"proposer": "Moved", "seconder": "Seconded"}
_PARTS: Final[dict[str, str]] = {
    **{status: name.lower() for status, name in ATTENDED.items()},
    "aye": "voted", "no": "voted", "abstention": "voted", "proposer": "moved", "seconder": "seconded",
    "declarant": "declared an interest", "vice_chair": "vice-chair", "substituted": "sent a substitute",
}  # fmt: skip


def people_view(people: Sequence[ArchivedPerson]) -> DisplayPart:
    """The whole view of a sole match, or else a row for each person."""
    if len(people) == 1:
        return person_view(people[0])
    rows = [
        (index_line(index), person.name, person.council, ", ".join(_bodies(person)), str(len(person.meetings)),
         short_date(person.first), short_date(person.last), str(person.attendance or ""))
        for index, person in enumerate(people)
    ]  # fmt: skip
    heading = ("", "name", "council", "committees", "meetings", "first", "last", "attendance")
    why_apart = warning_about_name(LISTED_APART) if any(LISTED_APART in person.warnings for person in people) else None
    advice = Line(
        "Take one by its index, such as [0], to see their attendance, motions and votes.", "faint", for_readers=""
    )
    entries = [_brief_entry(index, person) for index, person in enumerate(people[:MAX_ROWS])]
    printed = [*entries, not_shown(len(people) - MAX_ROWS, "row"), why_apart, advice]  # the table is too wide for text
    return DisplayPart("", [_people_heading(people), DisplayTable(heading, rows), why_apart, advice], printed)


def _people_heading(people: Sequence[ArchivedPerson]) -> Heading:
    councils = {person.council for person in people}
    names = shortened(", ".join(dict.fromkeys(person.name for person in people)), MAX_NAMES_CHARS)
    return Heading((councils.pop() or "") if len(councils) == 1 else "", f"{counted(len(people), 'person')}: {names}")


def warning_about_name(warning: str) -> Line:
    """One of a person's `warnings`. A reader is not told the command that joins people who are listed apart."""
    reason = f"{warning.partition('. ')[0]}." if warning == LISTED_APART else None
    return Line(warning, "flagged", for_readers=reason)


def _brief_entry(index: int, person: ArchivedPerson) -> Entry:
    facts = joined((counted(len(person.meetings), "meeting"), date_range(person.first, person.last), person.attendance))
    return Entry(person.name, [Line(", ".join(_bodies(person))), Line(facts)], f"[{index}]", person.council or "")


def _bodies(person: ArchivedPerson) -> list[str]:
    return [body_name(committee, person.council) for committee in person.committees]


def person_view(person: ArchivedPerson) -> DisplayPart:
    """A person's page. One that was copied or unpickled has only what its fields hold."""
    source: PersonSource | None = person._source()
    tables, attendance, with_exempt = source or (None, (), True)
    spellings = [Line("; ".join(person.spellings)), *(Line(str(evidence), "faint") for evidence in person.evidence)]
    body = [
        _heading(person),
        *map(warning_about_name, person.warnings),
        _attendance(attendance, person.council),
        _interests(person, tables, with_exempt=with_exempt),
        *_business(person, tables),
        _not_found(person),
        _meetings(person),
        fold(f"Spellings ({len(person.spellings)})", spellings if len(person.spellings) > 1 else []),
    ]
    return DisplayPart(joined((person.name, person.council)), body, call="person.mentions")


def _heading(person: ArchivedPerson) -> Heading:
    """Their name, with their latest party, ward and post."""
    latest_first = person.mentions[::-1]
    party = person.party or next((mention.party for mention in latest_first if mention.party), None)
    post = next((mention for mention in latest_first if mention.position), None)
    held = post and (f"{post.position} ({short_date(post.date)})" if post.date else post.position)
    dates = date_range(person.first, person.last)
    summary = joined((dates and f"In papers from {dates}", person.attendance))
    return Heading(person.council or "", person.name, [joined((party, person.ward, held)), Line(summary, "faint")])


def _not_found(person: ArchivedPerson) -> DisplayPart | None:
    """The kinds of record that have no section, because none was read."""
    parts = {mention.part for mention in person.mentions}
    found = {
        "declared interests": person.interests,
        "motions": parts & _MOVED.keys(),
        "named votes": parts & _VOTED.keys(),
    }
    missing = [kind for kind, records in found.items() if not records]
    if not missing:
        return None
    *others, last = missing
    kinds = f"{', '.join(others)} or {last}" if others else last
    return section("Not found", [Line(f"No {kinds} were found in these papers.", "faint")])


def _attendance(bodies: Sequence[BodyAttendance], council: str | None) -> DisplayPart | None:
    """A row for each body. Text leaves out the marks, which Windows' code pages lack."""
    if not bodies:
        return None
    rows = [_attendance_row(attendance, council) for attendance in bodies]
    marked = [(body, count, [Line(marks), Line(away, "faint")]) for body, count, marks, away in rows]
    printed = [(body, count, away) for body, count, _, away in rows]
    table = DisplayPart("", [DisplayTable((), marked)], [DisplayTable((), printed)])
    return section("Attendance", [table], "at the meetings that they belonged to")


def _attendance_row(attendance: BodyAttendance, council: str | None) -> tuple[str, str, str, str]:
    """A body, with "2 of 3", "●●○" and "away 7 Jan 2031"."""
    meetings = attendance.meetings
    marks = "".join("●" if was_there else "○" for _, was_there in meetings[-MAX_MARKS:])
    if len(meetings) > MAX_MARKS:
        marks = f"…{marks}"
    missed = [short_date(date) or "on an unknown date" for date, was_there in meetings if not was_there]
    away = ", ".join(missed[-MAX_ABSENCES:])
    if len(missed) > MAX_ABSENCES:
        away = f"{away} and {len(missed) - MAX_ABSENCES} earlier"
    count = f"{len(meetings) - len(missed)} of {len(meetings)}"
    body = body_name(attendance.committee, council) or "Body not read"
    return body, count, marks, away and f"away {away}"


def _interests(person: ArchivedPerson, tables: Tables | None, *, with_exempt: bool) -> DisplayPart | None:
    accounts = distinct_interests(person.interests)
    accounts.sort(key=lambda account: account.rows[0].date or dt.date.min, reverse=True)
    shown = accounts[:MAX_ROWS]
    if shown and tables is not None:
        with suppress(SourceError):  # the archive has been rewritten or removed since the query
            shown = with_sentences(tables, shown, person.name, with_exempt=with_exempt)
    sources = Sources()
    body: list[Content] = [_interest(account, person.council, sources) for account in shown]
    body.append(not_shown(len(accounts) - MAX_ROWS, "interest", "person.interests"))
    return section("Interests declared", body, f"{len(accounts):,}")


def _interest(account: InterestAccount, council: str | None, sources: Sources) -> Entry:
    """An interest under the business that it concerns, with how the member voted and what was decided."""
    rows = account.rows
    titles = dict.fromkeys(filter(None, (row.title or row.number for row in rows)))
    votes = ", ".join(dict.fromkeys(_HOW_VOTED[row.vote] for row in rows if row.vote))
    questions = {(row.decision or row.motion_text, row.vote, row.motion_outcome): row for row in rows}
    results = [content for row in questions.values() for content in _result_of_business(row, account)]
    is_decided = any(row.decision for row in rows)
    body = [
        *map(Line, _words_of(account)),
        Line(votes and f"In named votes on this business: {votes}."),
        DisplayPart("What was decided" if is_decided else "What was put", results).folded() if results else None,
        sources.cite([*(row.citation for row in rows), *(sentence.citation for sentence in account.sentences)]),
    ]
    return Entry("; ".join(titles) or "Interest", body, detail=_meeting_of(rows[0], council), style="ruled")


def _words_of(account: InterestAccount) -> list[str]:
    """The minutes' sentences, after the fields of any declaration that they do not quote.

    A row of a table needs the fields too, because it lacks the headings of its columns.
    """
    quoted = list(dict.fromkeys(sentence.text for sentence in account.sentences))
    prose = " ".join(text for text in quoted if " | " not in text)
    unquoted = (row for row in account.rows if not prose or not contains_wording(prose, row.interest))
    return [*dict.fromkeys(map(_fields_of, unquoted)), *quoted]


def _fields_of(row: DeclaredInterest) -> str:
    words = row.interest or "The nature of the interest was not read."
    kind = (row.kind or "").replace("_", "-")
    notes = ", ".join(filter(None, (None if kind in words.lower() else kind, WITHDREW[row.withdrew])))
    return f"{words} ({notes})" if notes else words


def _result_of_business(row: DeclaredInterest, account: InterestAccount) -> Iterator[Content]:
    """The member's vote, and the whole decision or else the motion that they voted on."""
    if row.vote:
        yield Line(joined((_HOW_VOTED[row.vote].capitalize(), row.motion_outcome and f"motion {row.motion_outcome}")))
    if row.decision:
        yield Outline(split_lines(row.decision, account.clauses.get(row.decision, ())), style="decided")
    elif row.vote:
        yield Outline(split_lines(row.motion_text), style="proposed") if row.motion_text else _NO_WORDING


def _meeting_of(record: Mention | DeclaredInterest, council: str | None) -> str:
    return joined((body_name(record.committee, council), short_date(record.date)))


def _business(person: ArchivedPerson, tables: Tables | None) -> list[Content]:
    """Their motions and votes, or how to get them if the archive is not at hand."""
    if tables is not None:
        with suppress(SourceError):  # the archive has been rewritten or removed since the query
            return _motions_and_votes(person, tables)
    if any(mention.part in _MOVED or mention.part in _VOTED for mention in person.mentions):
        advice = "To see their motions and votes, look them up again with archive.person()."
        return [Line(advice, "faint", for_readers="Their motions and votes are not shown.")]
    return []


def _motions_and_votes(person: ArchivedPerson, tables: Tables) -> list[Content]:
    """The latest motions that they moved, those that they seconded, and their latest votes."""
    in_order = sorted(person.mentions, key=_printed_order)
    latest_first = sorted(in_order, key=lambda mention: mention.date or dt.date.min, reverse=True)
    by_kind = grouped(latest_first, lambda mention: "vote" if mention.part in _VOTED else mention.part)
    rebellions = _against_party(person, by_kind["vote"], tables)
    listed = (rebellions, *(by_kind[kind] for kind in ("vote", *_MOVED)))
    latest = {id(mention) for mentions in listed for mention in mentions[:MAX_ROWS]}
    shown = [mention for mention in latest_first if id(mention) in latest]
    ids = {minute_id(mention.record) for mention in shown}
    motions = motion_summaries(tables, ids, with_names=False)
    rows = tables["all_minutes"].filter(is_in("id", ids)).rows("id", "number", "title", "warning_codes") if ids else []
    messages = warning_messages(tables, (row["id"] for row in rows if row["warning_codes"]))
    minutes = {row["id"]: row | {"messages": messages.get(row["id"], {})} for row in rows}

    moved = [mention for mention in shown if mention.part in _MOVED]
    moved_count = sum(len(by_kind[part]) for part in _MOVED)
    moved_body = [
        *_by_item(moved, minutes, motions, person.council),
        not_shown(moved_count - len(moved), "motion", "archive.tables.motions"),
    ]
    votes = by_kind["vote"]
    votes_body = [
        Line("Only a recorded vote names members, so they may have voted on more.", "faint") if votes else None,
        *_by_item(votes[:MAX_ROWS], minutes, motions, person.council),
        not_shown(len(votes) - MAX_ROWS, "vote", "archive.tables.member_votes"),
    ]
    rebellions_body = [
        *_by_item(rebellions[:MAX_ROWS], minutes, motions, person.council),
        not_shown(len(rebellions) - MAX_ROWS, "vote", "archive.tables.member_votes"),
    ]
    return [
        section("Motions", moved_body, f"{moved_count:,}"),
        section("Votes against their party", rebellions_body, f"{len(rebellions):,}"),
        section("Named votes", votes_body, f"{len(votes):,}"),
    ]


def _against_party(person: ArchivedPerson, votes: Sequence[Mention], tables: Tables) -> list[Mention]:
    """Those of a person's votes in which most of their party took another side."""
    if not votes or not known_people(tables.catalogue).listed.councils:
        return []
    cast = party_votes(tables, {mention.record for mention in votes})
    records = {vote.row["record"] for vote in cast if vote.row["person_id"] == person.id and vote.with_party is False}
    return [mention for mention in votes if mention.record in records]


def _printed_order(mention: Mention) -> tuple[str, list[int]]:
    """A sort key by which "items/10" comes after "items/9"."""
    paper, *steps = mention.record.split("/")
    return paper, [int(step) for step in steps if step.isdecimal()]


def _by_item(
    mentions: Sequence[Mention], minutes: Mapping[str, Row], motions: Mapping[str, MotionSummary], council: str | None
) -> Iterator[Entry]:
    """A person's parts in some motions, under the titles of their minutes."""
    sources = Sources()
    for key, (*own,) in groupby(mentions, key=lambda mention: minute_id(mention.record)):
        minute = minutes[key]
        sides = {(mention.record, mention.part) for mention in own if mention.part in _VOTED}
        is_unclear = len(sides) > len({vote for vote, _ in sides})
        has_one_page = len({mention.citation.page for mention in own}) == 1
        body = [
            review_line(minute["warning_codes"], minute["messages"]),
            Line("They are named on more than one side of a vote here.", "flagged") if is_unclear else None,
            *(_part_in_motion(mention, motions, with_page=not has_one_page) for mention in own),
            sources.cite([mention.citation for mention in own]),
        ]
        title = minute["title"] or (f"Minute {minute['number']}" if minute["number"] else "Title not read")
        yield Entry(title, body, detail=_meeting_of(own[0], council), style="ruled")


def _part_in_motion(mention: Mention, motions: Mapping[str, MotionSummary], *, with_page: bool) -> Entry:
    """Their side or their part, the question, and its result."""
    motion = motions[mention.record.removesuffix("/vote")]
    page = page_name(mention.citation.page, mention.citation.label) if with_page else ""
    margin = (_VOTED | _MOVED)[mention.part]
    result, detail = _result_of_motion(motion)
    wording = Line(motion.gist) if motion.gist else _NO_WORDING
    title = Line(motion.kind, "faint")
    return Entry(title, [wording, motion.in_full], margin, joined((detail, page)), result, style="member")


def _result_of_motion(motion: MotionSummary) -> tuple[Tally | str, str]:
    """Its own result or else that of the substantive motion, and the words that say so."""
    if motion.tally or not motion.later_tallies:
        return motion.tally or _NO_OUTCOME, ""
    if len(motion.later_tallies) > 1:
        return f"put later in {len(motion.later_tallies)} parts", ""
    return motion.later_tallies[0] or _NO_OUTCOME, "put later as the substantive motion"


def _meetings(person: ArchivedPerson) -> DisplayPart | None:
    """Each meeting whose papers name them, the latest first. It is open if the view has nothing else."""
    meetings = list(grouped(person.mentions, lambda mention: (mention.date, mention.committee)).values())
    meetings.sort(key=lambda own: own[0].date or dt.date.min, reverse=True)
    rows = []
    for own in meetings[:MAX_ROWS]:
        first = own[0]
        parts = dict.fromkeys(_PARTS.get(mention.part, mention.part.replace("_", " ")) for mention in own)
        body = body_name(first.committee, person.council)
        rows.append((short_date(first.date) or "Date not read", body, ", ".join(parts), citation_line(first.citation)))
    table = [DisplayTable((), rows), not_shown(len(meetings) - MAX_ROWS, "meeting", "person.meetings")]
    if person.attendance:
        return fold(f"Meetings and sources ({len(meetings):,})", table)
    return section("Meetings and sources", table, f"{len(meetings):,}")
