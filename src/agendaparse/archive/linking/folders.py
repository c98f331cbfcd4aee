"""What the files of one folder say together: their meetings, and the council of those that name none."""

import datetime as dt
from collections import ChainMap, defaultdict
from collections.abc import Iterable, Mapping, MutableMapping, Sequence
from itertools import filterfalse

from agendaparse.archive.linking.council_evidence import CouncilEvidence
from agendaparse.archive.linking.files import Meeting, NamedMeeting, StoredFile
from agendaparse.grammar.meetings.names import is_local_council
from agendaparse.matching.names import is_meeting_of_electors, place_of, place_of_electors
from agendaparse.matching.papers import MeetingName
from agendaparse.matching.titles import same_body
from agendaparse.utils.grouping import group_by

MAX_REPORTS_OF_ITEM = 50

_ByPlace = MutableMapping[str, list[str]]


def read_folders(files: Sequence[StoredFile]) -> dict[str, Folder]:
    """Return the folders of an archive by path. This sets the council of the files that take it from their folder."""
    by_place = _councils_by_place(files)
    return {path: Folder(inside, by_place) for path, inside in group_by(files, lambda file: file.folder).items()}


class Folder:
    """The files of one folder. Those that name no council take it from the other papers of their meeting.

    Attributes:
        meetings: The meeting of each agenda and set of minutes, by its row in `all_meetings`.
        meeting: The meeting that the folder is for, or None if it is for several or none.
        council: The council of all its agendas and minutes, if there is only one.
        has_agenda: Whether it has an agenda.
        evidence: What shows whether each file may take a council.
    """

    def __init__(self, files: Sequence[StoredFile], by_place: _ByPlace) -> None:
        """Find the meetings of some files. `by_place` has the councils of the whole archive."""
        self._files = files
        main = self._main_documents()
        is_single = _are_one_meeting([named for _, named in main])
        self._main = [named for _, named in main]
        self.has_agenda = any(file.agenda and file.agenda.items for file in files)
        is_for_one_agenda = is_single and self.has_agenda and self._is_devoted_to(self._main[0].date)
        self.evidence = CouncilEvidence(files, is_for_one_agenda=is_for_one_agenda and not self.has_several_councils())
        self._share_councils(by_place, is_single)
        self.council = _only(file.council for file in files if file.agenda or file.minutes)
        self.meetings = self._listed_meetings()
        self._on_date = group_by(self.meetings.values(), lambda meeting: meeting.name.date)
        self.meeting = self._meeting_of(main) if is_single else None

    def reassign(self, joined: Mapping[str, Meeting]) -> None:
        """Give some documents other meetings, by their rows. A meeting without a key has such a row as its id."""
        self.meetings = {row: joined.get(row, meeting) for row, meeting in self.meetings.items()}
        if self.meeting:
            self.meeting = joined.get(self.meeting.id, self.meeting)

    def has_several_councils(self) -> bool:
        """Whether it is a collection of the agendas or minutes of different councils."""
        return len({file.own_council for file in self._files if file.own_council and file.named}) > 1

    def councils_on(self, date: dt.date | None) -> set[str | None]:
        """Return the councils of its agendas and minutes of a date."""
        return {meeting.name.council for meeting in self._on_date.get(date, ())}

    def may_be_item_of(self, meeting: MeetingName) -> bool:
        """Whether it can hold the papers of one item of a meeting, because they name no other."""
        return len(self._main) <= MAX_REPORTS_OF_ITEM and all(named.agrees(meeting) for named in self._main)

    def supports(self, file: StoredFile, meeting: Meeting) -> bool:
        """Whether more than a committee and a date show that a file has the council of a meeting."""
        return self.evidence.supports(file, meeting.name.council, meeting.name.date)

    def _main_documents(self) -> list[tuple[StoredFile, NamedMeeting]]:
        """The documents that say what the folder is for. Minutes beside other papers are of an earlier meeting."""
        files = [file for file in self._files if not file.is_appendix]
        agendas = [(file, file.agenda) for file in files if file.agenda and file.agenda.items and file.agenda.date]
        agendas = agendas or [(file, file.agenda) for file in files if file.agenda and file.agenda.items]
        reports = [(file, file.written_for) for file in files if file.written_for.date and file.written_for.committee]
        return agendas or reports or [(file, named) for file in files for named in file.minutes.values()]

    def _meeting_of(self, main: Iterable[tuple[StoredFile, NamedMeeting]]) -> Meeting | None:
        """The meeting of main documents that agree on the date and the body, under its fullest name."""
        found = {self.meetings.get(named.row) or named.in_council(file.council) for file, named in main}
        if len({meeting.name.council for meeting in found}) != 1:
            return None
        fullest = max(found, key=lambda meeting: (len(meeting.name.committee or ""), meeting.id))
        return fullest if self._is_devoted_to(fullest.name.date) else None

    def _is_devoted_to(self, date: dt.date | None) -> bool:
        """Whether most of its dated reports are for a date. If not, it is a collection with one agenda in it."""
        dates = [written for file in self._files if not file.is_appendix and (written := file.written_for.date)]
        return 2 * dates.count(date) + 1 >= len(dates) if date else True

    def _share_councils(self, by_place: _ByPlace, is_single: bool) -> None:
        """Give each file without a council that of its meeting's other papers, if there is evidence for it."""
        meetings = ((file, named) for file in self._files if file.own_council and (named := file.main_meeting).date)
        by_date = group_by(meetings, lambda pair: pair[1].date)
        of_folder = _stated_council(self._files) if is_single else None
        by_place = ChainMap(_councils_by_place(self._files), by_place)  # two places may have one name
        for file in self._files:
            if file.council is None:
                own = file.main_meeting
                peers = [peer for peer, named in by_date[own.date] if same_body(own.committee, named.committee)]
                of_place = _only(peer.own_council for peer in peers if file.names_place_of(peer.own_council or ""))
                on_date = {peer.own_council for peer, _ in by_date[own.date]}
                parish = _parish_of(own.committee, by_place, on_date)
                council = of_place or _stated_council(peers) or of_folder or parish
                date = self._main[0].date if is_single else own.date
                if parish and place_of_electors(own.committee or "") and not file.contradicts(parish):
                    file.council = parish
                elif council and self.evidence.supports(file, council, date):
                    file.council = council

    def _listed_meetings(self) -> dict[str, Meeting]:
        """Agendas and minutes of one date are of one meeting even if one has a shorter name for the committee."""
        agendas = [(file, file.agenda) for file in self._files if file.agenda]
        agendas.sort(key=lambda pair: (-pair[1].items, pair[1].row))
        minutes = [(file, named) for file in self._files for named in file.minutes.values()]
        announced: dict[dt.date | None, list[Meeting]] = defaultdict(list)
        found: dict[str, Meeting] = {}
        for file, named in (*agendas, *minutes):
            own = named.in_council(file.council)
            same = [meeting for meeting in announced[named.date] if named.date and named.agrees(meeting.name)]
            same = [
                meeting for meeting in same if meeting.name.council == own.name.council or self.supports(file, meeting)
            ]
            is_second_agenda = named is file.agenda and named.items > 1 and own.id != named.row
            found[named.row] = same[0] if len(same) == 1 and own not in same and not is_second_agenda else own
            if named is file.agenda and found[named.row] not in announced[named.date]:
                announced[named.date].append(own)
        return found


def _are_one_meeting(named: Sequence[NamedMeeting]) -> bool:
    return bool(named) and all(
        document.date == named[0].date and same_body(document.committee, named[0].committee) for document in named
    )


def _stated_council(files: Sequence[StoredFile]) -> str | None:
    """The only council that some files name. One that is only inferred from an enclosure does not count."""
    printed = [file for file in files if file.is_attributed]
    printed = [file for file in printed if file.named] or printed  # a report may be a neighbour's
    return _only(file.own_council for file in printed or filterfalse(_may_be_enclosure, files))


def _may_be_enclosure(file: StoredFile) -> bool:
    """Whether a file may be another body's. A parish publishes the notices of its district and its county."""
    is_for_no_meeting = not (file.named or file.written_for.committee)
    is_from_text = file.council_from == "text" and not is_local_council(file.own_council or "")
    return file.is_appendix or (is_for_no_meeting and is_from_text)


def _councils_by_place(files: Iterable[StoredFile]) -> _ByPlace:
    return dict(group_by({file.own_council for file in files if file.own_council and file.named}, place_of))


def _parish_of(body: str | None, by_place: _ByPlace, on_date: Iterable[str | None]) -> str | None:
    """The council for a meeting of electors: that of the place in its name, or the only one that met on its date."""
    place = body and place_of_electors(body)
    councils = by_place.get(place, ()) if place else on_date
    return _only(council for council in councils if is_meeting_of_electors(body, council))


def _only(names: Iterable[str | None]) -> str | None:
    distinct = set(names) - {None}
    return distinct.pop() if len(distinct) == 1 else None
