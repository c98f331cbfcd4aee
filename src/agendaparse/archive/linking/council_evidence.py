"""Decide whether a paper that names no council may take that of the papers around it.

A committee and a date are never enough, because most councils set their budgets in the same fortnight.
"""

import datetime as dt
from collections.abc import Sequence
from functools import cached_property
from typing import Final, NamedTuple

from agendaparse.archive.linking.files import StoredFile
from agendaparse.grammar.meetings.names import is_local_council
from agendaparse.grammar.meetings.places import place_in_name

MIN_PAPERS_PER_STRANGER: Final = 10  # a council's website has a few papers of its partners


class _Share(NamedTuple):
    """How many papers of a folder show that they are a council's or are not, and the dates of those that are not."""

    own: int
    strangers: int
    dates_of_strangers: set[dt.date | None]


class CouncilEvidence:
    """What the papers of one folder show about the council of each."""

    def __init__(self, files: Sequence[StoredFile], *, is_for_one_agenda: bool) -> None:
        """Take the files of a folder. The papers of one agenda may include those of other bodies."""
        self._files = [file for file in files if not (is_for_one_agenda and file.is_appendix)]
        self._of_agenda = {file.own_council for file in files if is_for_one_agenda and file.agenda}
        self._shares: dict[str, _Share] = {}

    def supports(self, file: StoredFile, council: str | None, date: dt.date | None) -> bool:
        """Whether a file may join a meeting on a date: it has that council, names its place or is among its papers."""
        if council is None:
            return file.is_appendix or (file.council is None and not self._has_several_owners)
        if file.council:
            return file.council == council
        if file.contradicts(council):
            return False
        return file.names_place_of(council) or self._is_all_of(council, date)

    def trusts_titles(self, file: StoredFile, council: str | None, date: dt.date | None) -> bool:
        """Whether a file may join a meeting that lists its title. Every council has a "Council Tax Resolution"."""
        if council and file.contradicts(council):
            return False
        if council in self._of_agenda or (date and date == file.main_meeting.date):
            return True
        return not self._has_several_owners or self.supports(file, council, date)

    def _is_all_of(self, council: str, date: dt.date | None) -> bool:
        if council not in self._shares:
            self._shares[council] = self._share_of(council)
        own, strangers, dates_of_strangers = self._shares[council]
        if not own or (date and date in dates_of_strangers):
            return False
        return council in self._of_agenda or own >= MIN_PAPERS_PER_STRANGER * strangers

    def _share_of(self, council: str) -> _Share:
        """A name that the user gave is for those papers alone, so it says nothing of their neighbours."""
        own = [file for file in self._files if file.own_council == council and file.council_from != "user"]
        strangers = [file for file in self._files if _is_stranger(file, council)]
        return _Share(len(own), len(strangers), {file.main_meeting.date for file in strangers})

    @cached_property
    def _has_several_owners(self) -> bool:
        councils = {file.own_council for file in self._files if file.own_council}
        places = {file.row["place"] for file in self._files if file.row["place_is_own"]}
        return len(councils) + len(places - set(map(place_in_name, councils))) > 1


def _is_stranger(file: StoredFile, council: str) -> bool:
    """Whether a file is of another council of the same tier. A parish also publishes the reports of its district."""
    if file.own_council is None:
        return file.contradicts(council)
    return file.own_council != council and is_local_council(file.own_council) == is_local_council(council)
