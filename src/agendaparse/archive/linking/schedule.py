"""Decide which meetings took place: a committee may meet twice on one day, and a meeting may be cancelled or moved."""

import datetime as dt
from collections import defaultdict
from collections.abc import Collection, Iterable, Mapping, Sequence
from typing import Final, NamedTuple

import pyarrow as pa
import pyarrow.compute as pc

from agendaparse.archive.filters import is_in
from agendaparse.archive.linking.files import Meeting, NamedMeeting, StoredFile
from agendaparse.archive.linking.listings import Listings
from agendaparse.archive.linking.spellings import CommitteeSpellings
from agendaparse.archive.storage.arrow_tables import with_column
from agendaparse.archive.storage.manifest import Catalogue
from agendaparse.archive.storage.migrations import read_part
from agendaparse.grammar.meetings.editions import DateChange
from agendaparse.matching.names import ID_HASH_CHARS, SITTING, key_of_day, meeting_key
from agendaparse.matching.notices import change_in, precedence
from agendaparse.matching.sittings import Outline, find_sittings, has_item_for, shared_business, start_of
from agendaparse.matching.titles import KINDS_OF_BODY, terms_of
from agendaparse.tabular.definitions.schema import RECORD_ID
from agendaparse.utils.grouping import group_pairs

MAX_POSTPONEMENT: Final = dt.timedelta(days=92)  # if no new date is given
MIN_SHARED_BUSINESS = 0.75  # of a postponed meeting and the one that took its place


class NotHeld(NamedTuple):
    """The columns `not_held` and `moved_to` of a meeting."""

    not_held: str
    moved_to: dt.date | None


class Schedule:
    """The meetings of an archive, where council, committee and date are not enough to identify one that was held.

    Attributes:
        meetings: The meeting of each agenda and set of minutes, by its row in `all_meetings`.
        reassigned: Those of them that are a committee's later meeting of the day, or have another form of its name.
        spellings: The name of each committee.
        not_held: The meetings that were cancelled or moved, by id.
        successors: Id of a moved meeting → the meeting that took its place, if the archive has that.
    """

    def __init__(self, files: Sequence[StoredFile], meetings: Mapping[str, Meeting], catalogue: Catalogue) -> None:
        """Join and split the meetings of a day. `meetings` has what documents name, by row of `all_meetings`."""
        self._catalogue = catalogue
        self.not_held: dict[str, NotHeld] = {}
        self.successors: dict[str, Meeting] = {}
        self._documents = {named.row: (file, named) for file in files if not file.is_duplicate for named in file.named}
        names = {named.in_council(file.council).name for file in files for named in (*file.named, file.written_for)}
        self._assign(meetings, CommitteeSpellings(names))
        similar = self._joined
        if distinct := self._distinct_bodies(meetings):
            self._assign(meetings, CommitteeSpellings(names, distinct))
        self.reassigned = {row: meeting for row, meeting in self.meetings.items() if meeting != meetings[row]}
        self._in_folder: dict[str, set[Meeting]] = defaultdict(set)
        if self._sittings:
            for file in files:
                self._in_folder[file.folder].update(self.meetings[named.row] for named in file.named)
        self._listings = Listings(catalogue, self.meetings, files)
        self._of_file: dict[tuple[str, str], str] = {}
        self._unusual = {key_of_day(key) for file in files for key in file.unusual_keys}
        self._unusual.update(day.id for day in self._sittings)
        self._unusual.update(similar, self._joined)

    def _assign(self, meetings: Mapping[str, Meeting], spellings: CommitteeSpellings) -> None:
        """Give each document its meeting: join the forms of a name, and then split each day into its meetings."""
        self.spellings = spellings
        self._joined: dict[str, Meeting] = spellings.joined_meetings()
        self.meetings: dict[str, Meeting] = {row: self._joined.get(day.id, day) for row, day in meetings.items()}
        self._sittings: dict[Meeting, dict[Meeting, list[Outline]]] = {}
        self._split_days()

    def _distinct_bodies(self, printed: Mapping[str, Meeting]) -> set[tuple[str | None, str | None]]:
        """The council and name of bodies that only seem to be one, because each held its own meeting on one day."""
        days = group_pairs((self._joined.get(own.id, own), own) for own in printed.values())
        return {
            (own.name.council, own.name.committee)
            for day in self._sittings
            if len(set(days[day])) > 1
            for own in days[day]
        }

    def _split_days(self) -> None:
        dated = ((self.meetings[row], named) for row, (_, named) in self._documents.items())
        by_day = group_pairs((day, named) for day, named in dated if day.key and named.items)
        days = {day: documents for day, documents in by_day.items() if _may_be_several(documents)}
        outlines = self._outlines([document.row for documents in days.values() for document in documents])
        for day, documents in days.items():
            rows = {outlines[document.row]: document.row for document in documents}
            sittings = find_sittings(rows)
            if len(sittings) < 2:
                continue
            found = self._sittings[day] = {}
            for number, sitting in enumerate(sittings, 1):
                start = start_of(sitting)
                meeting = Meeting(f"{day.id}{SITTING}{start:%H:%M}", day.name) if start else None
                if meeting is None or meeting in found:
                    meeting = Meeting(f"{day.id}{SITTING}{number}", day.name)
                meeting = meeting if found else day
                found[meeting] = sitting
                self.meetings |= {rows[outline]: meeting for outline in sitting}

    def _outlines(self, rows: Collection[str]) -> dict[str, Outline]:
        """Read the titles of some agendas and sets of minutes, given by their rows in `all_meetings`."""
        items: dict[str, list[tuple[str | None, bool]]] = {row: [] for row in rows}
        for table, is_minutes in (("agenda_items", False), ("minutes", True)):
            files = [file for file, named in map(self._documents.__getitem__, rows) if named.is_minutes == is_minutes]
            wanted = is_in("pack", [file.row["pack"] for file in files])
            for chunk in {file.chunk for file in files}.intersection(self._catalogue.chunks_with(table)):
                part = read_part(self._catalogue.store, table, chunk, ("id", "pack", "title", "exempt"))
                for item in part.filter(wanted).to_pylist():
                    steps = item["id"].split("/")
                    row = "/".join(steps[:3]) if is_minutes else f"{steps[0]}/meeting"
                    items.get(row, []).append((item["title"], item["exempt"]))
        return {row: _outline(self._documents[row][1], found) for row, found in items.items()}

    def sitting_of(self, file: StoredFile, day: Meeting) -> Meeting:
        """Return which of the meetings of a day a file is for. If nothing shows that, it is a group of its own.

        Call this for all reports before any appendix.
        """
        day = self._joined.get(day.id, day)
        if not (sittings := self._sittings.get(day)):
            return day
        titles = [file.name.rpartition(".")[0], *(row["title"] for row in file.reports)]
        evidence: Iterable[Iterable[Meeting | None]] = (
            [self.meetings[named.row] for named in file.named if named.items][:1],
            [self._listings.linking_to(file)],
            self._in_folder[file.folder],
            self._in_folder[file.folder.rpartition("/")[0]],
            [self._listings.listing(file, day.name.council)],
            (meeting for meeting, outlines in sittings.items() if has_item_for(titles, outlines)),
        )
        found = next(
            (some[0] for indicated in evidence if len(some := [m for m in indicated if m and m in sittings]) == 1), None
        )
        if found is None:
            return Meeting(file.row["pack"][:ID_HASH_CHARS], day.name)
        if not file.is_appendix:
            self._listings.add_reports(file, found)
        if not file.is_duplicate:
            self._of_file[file.row["pack"][:ID_HASH_CHARS], day.id] = found.id
        return found

    def read_notices(self, places: Mapping[StoredFile, Meeting]) -> None:
        """Find the meetings that were not held, given the meeting of each file. One that has minutes was held."""
        notices = {file: change for file in places if (change := _change_in(file))}
        if not notices:
            return
        known = {meeting.id: meeting for meeting in (*places.values(), *self.meetings.values()) if meeting.key}
        subjects = {file: self._subject_of(file, change, places[file], known) for file, change in notices.items()}
        for meeting, change in self._changes_in_force(notices, subjects, places).items():
            self._record_change(meeting, change, known)
        self.successors = {old: new for old in self.successors if (new := self._last_successor(old))}

    def _subject_of(
        self, notice: StoredFile, change: DateChange, place: Meeting, known: Mapping[str, Meeting]
    ) -> Meeting | None:
        """The meeting that a notice cancels or moves."""
        if notice.named:
            return _on_date(self.meetings[notice.named[0].row], change.date)
        return _named_in(notice, change, place, known.values())

    def _changes_in_force(
        self,
        notices: Mapping[StoredFile, DateChange],
        subjects: Mapping[StoredFile, Meeting | None],
        places: Mapping[StoredFile, Meeting],
    ) -> dict[Meeting, DateChange]:
        """The change to each meeting, unless it has minutes or a later file has replaced the notice."""
        held = {self.meetings[row] for row, (_, named) in self._documents.items() if named.is_minutes and named.items}
        # A file for another meeting withdraws nothing: a council may publish every agenda at one address.
        withdrawn_for: dict[str, set[Meeting | None]] = defaultdict(set)
        for file, place in places.items():
            for pack in file.replaces:
                withdrawn_for[pack].update((subjects.get(file, place), place))
        changes = {}
        for file, change in sorted(notices.items(), key=lambda pair: precedence(pair[1])):
            meeting = subjects[file]
            is_withdrawn = not withdrawn_for[file.row["pack"]].isdisjoint((meeting, places[file]))
            if meeting and meeting_key(*meeting.name) and meeting not in held and not is_withdrawn:
                changes[meeting] = change
        return changes

    def _record_change(self, meeting: Meeting, change: DateChange, known: Mapping[str, Meeting]) -> None:
        """Record that a meeting was not held, and which took its place."""
        new = None
        if change.moved_to:
            new = _on_date(meeting, change.moved_to)
        elif change.kind == "moved":
            new = self._with_business_of(meeting, known.values())
        self.not_held[meeting.id] = NotHeld(change.kind, new.name.date if new else None)
        self._unusual.add(key_of_day(meeting.id))
        if new and new.id in known:
            self.successors[meeting.id] = known[new.id]

    def is_old_date(self, meeting: Meeting, date: dt.date | None) -> bool:
        """Whether a meeting was moved from a date."""
        return bool(self.successors) and self.successors.get(_on_date(meeting, date).id) == meeting

    def _last_successor(self, old: str) -> Meeting | None:
        """The end of a chain of moves; None if it is a circle."""
        seen = {old}
        new = self.successors[old]
        while new.id in self.successors and new.id not in seen:
            seen.add(new.id)
            new = self.successors[new.id]
        return None if new.id in seen else new

    def _with_business_of(self, old: Meeting, known: Iterable[Meeting]) -> Meeting | None:
        """The committee's next meeting, if it has the business of one that was postponed without a date."""
        date = old.name.date or dt.date.min
        later = [
            meeting for meeting in known if meeting.name.date and date < meeting.name.date <= date + MAX_POSTPONEMENT
        ]
        new = min(
            (meeting for meeting in later if _on_date(meeting, date).id == key_of_day(old.id)),
            key=lambda meeting: meeting.id,
            default=None,
        )
        rows = {row: self.meetings[row] for row in self._documents if self.meetings[row] in (old, new)}
        outlines = self._outlines(rows)
        before, after = ([outlines[row] for row in rows if rows[row] == meeting] for meeting in (old, new))
        shares = (shared_business(a, b) or 0 for a in before for b in after)
        return new if max(shares, default=0) >= MIN_SHARED_BUSINESS else None

    def relabel(self, table: pa.Table) -> pa.Table:
        """Give the rows of a table the key of their own meeting. One that was not held has no row in `meetings`."""
        names = table.column_names
        if not self._unusual or not {"council", "committee", "meeting_date"}.issubset(names):
            return table
        dates = pa.array({dt.date.fromisoformat(key.rpartition("|")[2]) for key in self._unusual}, pa.date32())
        if not pc.any(pc.is_in(table["meeting_date"], value_set=dates)).as_py():
            return table
        columns = [name for name in ("meeting_key", "meeting", "record", *NotHeld._fields) if name in names]
        rows = table.select(["council", "committee", "meeting_date", "pack", *columns]).to_pylist()
        records = pc.replace_substring_regex(table["id"], RECORD_ID, r"\1").to_pylist()
        for record, row in zip(records, rows, strict=True):
            day = meeting_key(row["council"], row["committee"], row["meeting_date"])
            if day in self._unusual and row["pack"]:
                is_of_meeting = key_of_day(row.get("record") or "") == day
                if day in self._joined:
                    day = self._joined[day].id
                own = self.meetings.get(record)
                key = own.id if own and key_of_day(own.id) == day else None
                key = key or self._of_file.get((row["pack"][:ID_HASH_CHARS], day), day)
                row["record"] = key if is_of_meeting else row.get("record")
                row["meeting_key"] = key
                row["meeting"] = None if key in self.not_held else key
                row["not_held"], row["moved_to"] = self.not_held.get(key, (None, None))
        for name in columns:
            values = pa.array([row[name] for row in rows], table.schema.field(name).type)
            table = with_column(table, name, pa.chunked_array([values]))
        return table


def _may_be_several(documents: Sequence[NamedMeeting]) -> bool:
    """Whether the documents of a day give different times, or two of one kind give none."""
    full = [document for document in documents if not document.is_supplement]
    kinds = ([document.start for document in full if document.is_minutes == kind] for kind in (False, True))
    times = {document.start for document in full} - {None}
    return len(times) > 1 or any(len(same) > 1 and None in same for same in kinds)


def _outline(named: NamedMeeting, items: Sequence[tuple[str | None, bool]]) -> Outline:
    is_partial = named.is_supplement or all(exempt for _, exempt in items)
    return Outline(tuple(title for title, _ in items if title), named.start, named.end, named.is_minutes, is_partial)


def _change_in(file: StoredFile) -> DateChange | None:
    """What a file says about a cancelled or moved meeting."""
    return change_in(file.row["notice"], file.named[0].date if file.named else None)


def _on_date(meeting: Meeting, date: dt.date | None) -> Meeting:
    """The meeting of the same committee on another date."""
    if date is None or date == meeting.name.date:
        return meeting
    name = meeting.name._replace(date=date)
    return Meeting(meeting_key(*name) or meeting.id, name)


def _named_in(file: StoredFile, change: DateChange, place: Meeting, known: Iterable[Meeting]) -> Meeting | None:
    """The meeting of a notice that has no agenda: that of its date whose committee it names, or that of its folder."""
    terms = terms_of(file.row["notice"])
    council = file.council or place.name.council
    dates = {change.date or place.name.date, change.moved_to} - {None}
    named = {
        _on_date(meeting, change.date): len(words)
        for meeting in known
        if meeting.name.council == council and meeting.name.date in dates
        if (words := terms_of(meeting.name.committee)) <= terms
        if meeting.name.committee != council or terms.isdisjoint(KINDS_OF_BODY)  # the council is in every letterhead
    }
    best = [meeting for meeting, words in named.items() if words == max(named.values())]
    if best:
        return best[0] if len(best) == 1 else None
    return place if change.date in (None, place.name.date) and terms.isdisjoint(KINDS_OF_BODY) else None
