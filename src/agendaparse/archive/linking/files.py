"""What each file of an archive says about its own meeting, read from a few columns and without loading its JSON."""

import datetime as dt
from collections import defaultdict
from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field, replace
from functools import cached_property
from typing import Final

from agendaparse.archive.storage.manifest import Catalogue
from agendaparse.archive.storage.migrations import read_part, read_parts
from agendaparse.archive.writing.locations import time_added
from agendaparse.grammar.meetings.editions import name_without_marks
from agendaparse.grammar.meetings.places import places_in_name
from agendaparse.matching.copies.editions import MeetingFile
from agendaparse.matching.names import ID_HASH_CHARS, SITTING, canonical_name, committee_name, key_of_day, meeting_key
from agendaparse.matching.papers import MeetingName
from agendaparse.matching.titles import same_body, spaced_name
from agendaparse.models import AgendaPack
from agendaparse.tabular.collect import Row
from agendaparse.tabular.meeting_context import FROM_OTHER_PAPERS, date_from_path

CONFLICT: Final = "editions-conflict"
DOUBTFUL_DATE: Final = "meeting-date-doubtful"
LINK_WARNINGS: Final = (CONFLICT, DOUBTFUL_DATE)
"""The codes of the warnings that linking adds to `diagnostics` and to `files.review_reasons`."""
HIDDEN_CORRECTION: Final = "Your correction"
"""Starts the message of a `CONFLICT` in which only one edition is kept."""

_MEETING_COLUMNS: Final = (
    "id", "pack", "source", "council", "committee", "meeting_date", "meeting_key", "items", "supplement", "time",
    "concluded", "not_held", "printed_committee", "venue",
)  # fmt: skip


@dataclass(frozen=True)
class NamedMeeting:
    """A meeting as one document names it.

    Attributes:
        row: The id of the document's row in `all_meetings`.
        council: The council, if this part of the file names one.
        committee: The committee.
        date: The date.
        items: Number of its agenda items or minutes.
        is_minutes: Whether the document is a set of minutes.
        is_supplement: Whether it adds to an agenda.
        start: When the meeting starts.
        end: When it ended.
        venue: Where it is held, as printed.
    """

    row: str
    council: str | None
    committee: str | None
    date: dt.date | None
    items: int = 0
    is_minutes: bool = False
    is_supplement: bool = False
    start: dt.time | None = None
    end: dt.time | None = None
    venue: str | None = None

    def in_council(self, council: str | None) -> Meeting:
        """Return the meeting, given the council of its file."""
        council = self.council or council
        name = MeetingName(council, committee_name(self.committee, council), self.date)
        return Meeting(meeting_key(*name) or self.row, name)

    def with_council(self, old: str | None, new: str) -> NamedMeeting:
        """Return it with a new name for its council, unless it is a meeting of another."""
        if self.council != old:
            return self
        committee = committee_name(self.committee, old)
        return replace(self, council=new, committee=new if old and committee == old else committee)

    def agrees(self, other: MeetingName) -> bool:
        """Whether nothing that it states contradicts a meeting."""
        is_own_council = self.council is None or other.council in (None, self.council)
        committee = committee_name(self.committee, other.council)
        return is_own_council and self.date in (None, other.date) and same_body(committee, other.committee)


@dataclass(frozen=True)
class Meeting:
    """A meeting to which files are assigned. Its id is its `meeting_key`, else a row of its main document."""

    id: str
    name: MeetingName = field(compare=False)

    @property
    def key(self) -> str | None:
        """Its `meeting_key`, if its council, committee and date are known, or members have joined its documents."""
        if self.has_unnamed_key:
            return self.id
        day = meeting_key(*self.name)
        return self.id if key_of_day(self.id) == day else day

    @property
    def has_unnamed_key(self) -> bool:
        """Whether its id is a key, although its council is unknown."""
        return self.name.council is None and "|" in self.id


@dataclass(eq=False)
class StoredFile:
    """A parsed file, or a duplicate of one.

    Attributes:
        row: Its row of `files`.
        chunk: The chunk of that row.
        json: The name of its stored JSON, or of that of the file it duplicates.
        printed_council: The council that it names or that the user gave.
        own_council: That council under the archive's name for it, or else the one whose members it lists.
        council: That council, or else the one that the other papers of its meeting name.
        council_from: How `own_council` is known, as in `files`.
        ruled_out: The councils in its folder whose members are not those that it lists.
        agenda: The meeting that it announces.
        minutes: The meeting of each of its sets of minutes, by index.
        reports: Some columns of its rows of `reports`.
        planned_dates: The dates in its work plans.
        replaces: The packs that it was saved over.
        for_old_date: Whether it was written for the date that its meeting was moved from.
        unusual_keys: The stored keys of its meetings that were not held, or that are the second of a day.
        had_unnamed_key: Whether a meeting of it is stored with a key and without a council.
    """

    row: Row
    chunk: str
    json: str
    printed_council: str | None
    own_council: str | None
    council: str | None
    council_from: str | None
    ruled_out: set[str] = field(default_factory=set)
    agenda: NamedMeeting | None = None
    minutes: dict[int, NamedMeeting] = field(default_factory=dict)
    reports: list[Row] = field(default_factory=list)
    planned_dates: set[dt.date] = field(default_factory=set)
    replaces: frozenset[str] = frozenset()
    for_old_date: bool = False
    unusual_keys: tuple[str, ...] = ()
    had_unnamed_key: bool = False

    def set_council(self, council: str) -> None:
        """Replace its own council, also in its meetings. Do this before `written_for` is first read."""
        old = self.own_council
        self.agenda = self.agenda and self.agenda.with_council(old, council)
        self.minutes = {index: named.with_council(old, council) for index, named in self.minutes.items()}
        self.own_council = self.council = council

    @property
    def is_attributed(self) -> bool:
        """Whether its heading, its members or the user gave its council, and not just a mention or a folder's name."""
        return self.council_from in ("front", "spelling", "members", "user")

    @property
    def named(self) -> list[NamedMeeting]:
        """The meeting that it announces, and those of its minutes."""
        return [*filter(None, [self.agenda]), *self.minutes.values()]

    @property
    def main_meeting(self) -> NamedMeeting:
        """The meeting that it announces, or else that of its first minutes, or else that of its reports."""
        return self.agenda or next(iter(self.minutes.values()), self.written_for)

    def names_place_of(self, council: str) -> bool:
        """Whether it gives no council, and the place that it names most is a council's."""
        return self.row["place"] in places_in_name(council)

    def contradicts(self, council: str) -> bool:
        """Whether it gives no council, and has other members than a council or speaks of another place as its own."""
        if self.own_council:
            return False
        return council in self.ruled_out or (bool(self.row["place_is_own"]) and not self.names_place_of(council))

    @property
    def name(self) -> str:
        """Its name without the folder."""
        return self.row["name"] or ""

    @property
    def stem(self) -> str:
        """Its name without the extension. A converter may add one to that of the PDF: "pier.pdf.txt"."""
        return (self.name.rpartition(".")[0] or self.name).removesuffix(".pdf")

    @cached_property
    def base_name(self) -> str:
        """What its name shares with those of its other editions."""
        return name_without_marks(spaced_name(self.stem))

    def with_result(self, pack: AgendaPack) -> MeetingFile:
        """Return it as `matching/` compares it."""
        marks = self.row["redactions"]
        return MeetingFile(pack, self.name, replaces=self.replaces, for_old_date=self.for_old_date, redactions=marks)

    @property
    def is_duplicate(self) -> bool:
        """Whether another file with the same content was parsed instead."""
        return not self.row["json"]

    @property
    def is_appendix(self) -> bool:
        """Whether its heading or its name says that it is an appendix."""
        return bool(self.row["appendix"])

    @cached_property
    def folder(self) -> str:
        """Its folder. That of a member of a zip file ("zip://folder/a.pdf::old.zip") starts with the zip file."""
        path, _, container = (self.row["source"] or "").replace("\\", "/").partition("::")
        return f"{container}::{path.rpartition('/')[0]}"

    @cached_property
    def written_for(self) -> NamedMeeting:
        """The meeting that its reports name; nothing is known of it if they name several."""
        named = {(row["written_for"], row["report_date"]) for row in self.reports}
        committee, date = named.pop() if len(named) == 1 else (None, None)
        meeting = NamedMeeting(self.row["pack"][:ID_HASH_CHARS], self.printed_council, committee, date)
        if self.own_council and self.own_council != self.printed_council:
            return meeting.with_council(self.printed_council, self.own_council)
        return meeting

    @cached_property
    def path_date(self) -> dt.date | None:
        """The date in the name of the file or of a folder."""
        return date_from_path(self.row["source"] or "")


def read_files(catalogue: Catalogue) -> list[StoredFile]:
    """Read the files of an archive that have a parsed result, in the order of their sources.

    Names that earlier runs took from other papers are left out, because those papers may have changed.
    """
    rows = [
        (chunk, row)
        for chunk in catalogue.chunks_with("files")
        for row in read_part(catalogue.store, "files", chunk).to_pylist()
    ]
    parsed = {row["pack"]: row for _, row in rows if row["json"]}
    by_pack: dict[str, list[StoredFile]] = defaultdict(list)
    for chunk, row in rows:
        original = row if row["json"] else parsed.get(row["pack"])
        if original and row["status"] != "failed":
            by_pack[row["pack"]].append(_stored_file(row, chunk, original))
    _add_records(by_pack, catalogue, parsed)
    _add_replacements(by_pack)
    files = (file for same in by_pack.values() for file in same)
    return sorted(files, key=lambda file: (file.row["source"] or "", file.row["pack"]))


def _stored_file(row: Row, chunk: str, original: Row) -> StoredFile:
    """Describe a file. A duplicate was not parsed, so what depends on its content comes from the original."""
    if original["council_from"] in FROM_OTHER_PAPERS:
        council, council_from = None, None
    else:
        council, council_from = original["printed_council"] or original["council"], original["council_from"]
    if row is not original:
        row = row | {name: original[name] for name in ("appendix", "notice", "place", "place_is_own")}
    return StoredFile(row, chunk, original["json"], council, council, council, council_from)


def _add_records(by_pack: Mapping[str, list[StoredFile]], catalogue: Catalogue, parsed: Mapping[str, Row]) -> None:
    """Give each file and its duplicates the records that show which meeting they belong to."""
    for row in rows_in(catalogue, "meetings", *_MEETING_COLUMNS):
        for file in by_pack[row["pack"]]:
            _add_meeting(file, row, inherited=parsed[row["pack"]]["council"])
    for row in rows_in(catalogue, "reports", "pack", "title", "written_for", "report_date", "appendices"):
        for file in by_pack[row["pack"]]:
            file.reports.append(row)
    for row in rows_in(catalogue, "work_plan_entries", "pack", "planned_date"):
        if row["planned_date"]:
            for file in by_pack[row["pack"]]:
                file.planned_dates.add(row["planned_date"])


def _add_replacements(by_pack: Mapping[str, list[StoredFile]]) -> None:
    """A file replaces the one that was at its location before it, and all that this had replaced, wherever it was."""
    rows = [file.row for same in by_pack.values() for file in same if file.row["source"]]
    latest: dict[str, Row] = {}
    replaces: dict[str, set[str]] = {}
    for row in sorted(rows, key=lambda row: (time_added(row), row["pack"])):
        old = latest.get(row["source"], row)
        latest[row["source"]] = row
        if time_added(row) > time_added(old):
            earlier = {old["pack"], *replaces.get(old["pack"], ())} - {row["pack"]}
            replaces.setdefault(row["pack"], set()).update(earlier)
            for pack in earlier & replaces.keys():
                replaces[pack].discard(row["pack"])  # it was put back
    for pack, earlier in replaces.items():
        for file in by_pack[pack]:
            file.replaces = frozenset(earlier)


def _add_meeting(file: StoredFile, row: Row, inherited: str | None) -> None:
    """Add a row of `all_meetings`, without the council that an earlier run took from other papers."""
    council = canonical_name(row["council"]) if row["council"] != inherited else file.own_council
    committee = row["printed_committee"] or row["committee"]
    if council != inherited and committee == inherited is not None:
        committee = council or "Full Council"
    start, end = (dt.time.fromisoformat(row[name]) if row[name] else None for name in ("time", "concluded"))
    named = NamedMeeting(
        row["id"], council, committee, row["meeting_date"], row["items"] or 0, row["source"] == "minutes",
        bool(row["supplement"]), start, end, row["venue"],
    )  # fmt: skip
    if row["meeting_key"] and not row["council"]:
        file.had_unnamed_key |= row["source"] != "report"  # whose key `Moves` keeps up to date
    elif row["not_held"] or SITTING in (row["meeting_key"] or ""):
        file.unusual_keys += (row["meeting_key"],)
    if row["source"] == "agenda":
        file.agenda = named
    elif row["source"] == "minutes":
        file.minutes[int(row["id"].rpartition("/")[2])] = named


def count_without_council(catalogue: Catalogue) -> int:
    """Return the number of papers for meetings that have no council. A policy or a map needs none."""
    rows = rows_in(catalogue, "files", "json", "council", "committee", "meeting_from", "appendix")
    unknown = (row for row in rows if row["json"] and not row["council"])
    return sum(1 for row in unknown if row["meeting_from"] == "front" or row["committee"] or row["appendix"])


def count_councils(catalogue: Catalogue) -> int:
    """Return the number of councils that a paper gives as its own or lists the members of, or that the user named."""
    rows = rows_in(catalogue, "files", "council", "council_from")
    return len({row["council"] for row in rows if row["council_from"] in ("front", "text", "members", "user")})


def count_replaced(catalogue: Catalogue) -> int:
    """Return the number of files with a record that is left out for another edition, which differs from it."""
    return len({row["pack"] for row in rows_in(catalogue, "copies", "pack", "differs") if row["differs"]})


def files_in_conflict(catalogue: Catalogue) -> tuple[tuple[str, ...], tuple[str, ...]]:
    """Name the files with a `CONFLICT`: those whose editions differ, and those that lack a correction."""
    files = rows_in(catalogue, "files", "pack", "name", "review_reasons")
    names = {row["pack"]: row["name"] or "" for row in files if CONFLICT in (row["review_reasons"] or ())}
    if not names:
        return (), ()
    warnings = [row for row in rows_in(catalogue, "diagnostics", "pack", "code", "message") if row["code"] == CONFLICT]
    kept = {row["pack"] for row in warnings if not row["message"].startswith(HIDDEN_CORRECTION)}
    uncorrected = (name for pack, name in names.items() if pack not in kept)
    differing = (name for pack, name in names.items() if pack in kept)
    return tuple(sorted(differing)), tuple(sorted(uncorrected))


def meetings_not_held(catalogue: Catalogue) -> int:
    """Return the number of meetings that were cancelled or moved."""
    return len(
        {row["meeting_key"] for row in rows_in(catalogue, "meetings", "meeting_key", "not_held") if row["not_held"]}
    )


def rows_in(catalogue: Catalogue, table: str, *columns: str) -> Iterator[Row]:
    """Yield the rows of a table, with the named columns or else with all."""
    return (row for part in read_parts(catalogue, table, columns or None) for row in part.to_pylist())
