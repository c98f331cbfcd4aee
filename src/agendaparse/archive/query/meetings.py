"""Find a meeting and its papers in an archive."""

from __future__ import annotations

import datetime as dt
from collections.abc import Iterator
from dataclasses import dataclass, field
from typing import TYPE_CHECKING, Any

import pyarrow.compute as pc

from agendaparse.archive.filters import is_in
from agendaparse.archive.names import (
    SITTING,
    canonical_name,
    check_name,
    committee_name,
    is_whole_council,
    meeting_key,
    normalise_name,
)
from agendaparse.archive.query.citations import Citation, citation
from agendaparse.archive.query.results import ArchiveResult
from agendaparse.archive.query.rows import Row
from agendaparse.archive.query.tables import TableReader, Tables, cited_files
from agendaparse.archive.query.unknown_names import warn_of_unknown_body
from agendaparse.errors import UsageError
from agendaparse.models import AgendaPack
from agendaparse.models.guesses import CALLS_OF_MEETING, no_attribute
from agendaparse.models.lists import Result
from agendaparse.utils.advice import warn_caller


@dataclass(frozen=True, slots=True)
class MeetingDocument(Result):
    """A document about a meeting.

    Attributes:
        kind: "agenda", "supplement", "minutes", or "report" for one that was published alone.
        published: When its agenda was published.
        citation: The document, and the page on which its part about the meeting starts.
    """

    kind: str
    published: dt.date | None
    citation: Citation


Telling = MeetingDocument
"""The original name of `MeetingDocument`."""


@dataclass(frozen=True)
class ArchivedMeeting(ArchiveResult):
    """A meeting, combined from all documents about it.

    Attributes:
        council: Council, as the first of them prints it.
        committee: Body that met, as the first of them prints it.
        date: Its date.
        tellings: The original name of `documents`.
        tables: The tables of the archive, narrowed to this meeting.
    """

    council: str
    committee: str
    date: dt.date
    tellings: tuple[MeetingDocument, ...]
    tables: Tables = field(repr=False)

    @property
    def documents(self) -> tuple[MeetingDocument, ...]:
        """The agendas in order of publication, then supplements, minutes and separate reports."""
        return self.tellings

    if not TYPE_CHECKING:

        def __getattr__(self, name: str) -> object:
            """For a name that users expect, raise an error that names the call to use."""
            if name in CALLS_OF_MEETING:
                raise no_attribute(self, name, CALLS_OF_MEETING[name])
            return object.__getattribute__(self, name)

    def packs(self) -> Iterator[AgendaPack]:
        """Load the full result for each of `documents`, in order."""
        for pack in dict.fromkeys(document.citation.pack for document in self.documents):
            yield self.tables.catalogue.store.read_pack(self.tables.json_names[pack])


def find_meeting(
    tables: Tables, council: str | None, committee: str | None, date: dt.date | str | None
) -> ArchivedMeeting | None:
    """Find one meeting; see `Archive.meeting`."""
    check_name(council)
    check_name(committee)
    if isinstance(date, str) and date.count(":") > 1:  # a datetime; the time of a sitting has no seconds
        date = to_date(date)
    day, sign, time = date.partition(SITTING) if isinstance(date, str) and date[:1].isdecimal() else (date, "", "")
    candidates = tables["all_meetings"].filter(pc.field("council").is_valid() & pc.field("meeting_key").is_valid())
    wanted_date = to_date(day)
    if time:  # the key of a day's first sitting has no time
        has_time_in_key = pc.ends_with(pc.field("meeting_key"), f"{sign}{time}")
        keys_at_time = {row["meeting_key"] for row in candidates.where(time=time).rows("meeting_key")}
        candidates = candidates.filter(has_time_in_key | is_in("meeting_key", keys_at_time))
    body = canonical_name(council)
    exact = meeting_key(body, committee_name(committee, body), wanted_date)
    rows = candidates.where(meeting_key=f"{exact}{sign}{time}").rows() if exact else []
    if not rows:
        rows = _by_partial_names(candidates, council, committee, wanted_date)
    if not rows and committee:
        rows = _by_partial_names(candidates.with_words("printed_committee", committee), council, None, wanted_date)
    keys = sorted({row["meeting_key"] for row in rows})
    if not keys:
        _explain_nothing(tables["all_meetings"], council, committee)
        return None
    if len(keys) > 1:
        shown = [", ".join(key.split("|")) for key in keys[:5]]
        if len(keys) > len(shown):
            shown.append("…")
        raise UsageError(
            f"{len(keys)} meetings match: {'; '.join(shown)}.", remedy="Give more of the names, or the date."
        )
    rows = candidates.where(meeting_key=keys[0]).rows()  # some may have another form of the name
    rows.sort(key=_order)
    first = rows[0]
    files = cited_files(tables.catalogue, [row["pack"] for row in rows])
    return ArchivedMeeting(
        first["council"],
        first["committee"],
        first["meeting_date"],
        tuple(MeetingDocument(_kind(row), row["published"], citation(row, files)) for row in rows),
        Tables(tables.catalogue, {"meeting_key": pc.field("meeting_key") == keys[0]}),
    )


def _explain_nothing(meetings: TableReader, council: str | None, committee: str | None) -> None:
    """Warn of an unknown name. A meeting is also found as "Full Council", and by the name that was printed."""
    printed = meetings.with_words("council", council).with_words("printed_committee", committee)
    if committee and (is_whole_council(committee) or len(printed)):
        committee = None
    warn_of_unknown_body([meetings], council, committee)


def to_date(value: dt.date | str | None) -> dt.date | None:
    """Convert ISO text or a datetime to a date. A date or None is returned unchanged.

    Raises:
        UsageError: The text is not an ISO date.
    """
    if isinstance(value, dt.datetime):
        if value != value:  # pandas' NaT, as the latest date of an empty frame
            warn_caller(f"{value} is not a date, so it is ignored. Give one such as 2019-12-10, or None.")
            return None
        return value.date()
    if value is None or isinstance(value, dt.date):
        return value
    try:
        return dt.datetime.fromisoformat(value).date()
    except ValueError:
        raise UsageError(
            f"{value[:40]!r} is not a date.", remedy="Use the form YYYY-MM-DD, such as 2019-12-10."
        ) from None


def _kind(row: dict[str, Any]) -> str:
    return "supplement" if row["supplement"] else str(row["source"])


def _by_partial_names(
    meetings: TableReader, council: str | None, committee: str | None, date: dt.date | None
) -> list[Row]:
    """The meetings whose names have the given words. An exact name wins: "Cabinet" is not "Cabinet Panel"."""
    is_full_council = committee is not None and is_whole_council(committee)
    meetings = meetings.with_words("council", council).with_words("committee", None if is_full_council else committee)
    rows = (meetings.where(meeting_date=date) if date else meetings).rows()
    if is_full_council:  # format 1 stored the body as printed ("County Council"), later formats the council's name
        rows = [row for row in rows if committee_name(row["committee"], row["council"]) == row["council"]]
    for column, name in (("council", council), ("committee", committee)):
        wanted = normalise_name(canonical_name(name) or "")
        rows = [row for row in rows if normalise_name(row[column]) == wanted] or rows
    return rows


def _order(row: dict[str, Any]) -> tuple[int, dt.date, str]:
    return ("agenda", "supplement", "minutes", "report").index(_kind(row)), row["published"] or dt.date.min, row["id"]
