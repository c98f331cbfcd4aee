"""Give a committee one name, although its papers differ in capitals, punctuation or optional words."""

import datetime as dt
from collections import Counter
from collections.abc import Collection, Container, Iterable
from dataclasses import replace
from functools import lru_cache

import pyarrow as pa

from agendaparse.archive.linking.files import Meeting
from agendaparse.archive.storage.arrow_tables import with_column
from agendaparse.matching.names import (
    essential_name,
    is_meeting_of_electors,
    meeting_key,
    normalise_name,
    place_of,
    spelling_rank,
)
from agendaparse.matching.papers import MeetingName
from agendaparse.utils.grouping import group_by, group_pairs


class CommitteeSpellings:
    """The preferred name of each committee of each council: the commonest form, in its best spelling."""

    def __init__(
        self, meetings: Iterable[MeetingName], distinct: Container[tuple[str | None, str | None]] = ()
    ) -> None:
        """Choose among the names that papers give their meetings.

        Args:
            meetings: The meetings.
            distinct: The council and name of committees that are known not to be those with similar names.
        """
        self._meetings = set(meetings)
        self._distinct = distinct
        self._preferred: dict[tuple[str | None, str], str] = {}
        self._forms: dict[tuple[str | None, str], list[str]] = {}
        for council, names in group_pairs((council, name) for council, name, _ in self._meetings if name).items():
            counts = Counter(map(_letters, names))
            for forms in self._bodies(council, set(names)):
                ranks = {form: (form == council, counts[_letters(form)], -len(_letters(form))) for form in forms}
                *_, best = max((ranks[form], spelling_rank(form), form) for form in forms)
                self._forms[council, best] = forms
                self._preferred |= {(council, _letters(form)): best for form in forms}

    def _bodies(self, council: str | None, names: Collection[str]) -> Iterable[list[str]]:
        """Group the names of a council's committees by the body that they mean."""
        spellings = group_by(sorted(names), _letters).values()
        bodies: dict[tuple[str, bool], list[str]] = {}
        for same in spellings:
            if council is None or any((council, name) in self._distinct for name in same):
                bodies[same[0], True] = same
            else:
                bodies.setdefault((_short_name(same[0], council, names), False), []).extend(same)
        return bodies.values()

    def joined_meetings(self) -> dict[str, Meeting]:
        """Return the key of a meeting under any form of its body's name → the meeting under the preferred one.

        The papers of one day are also joined if only `essential_name` agrees.
        """
        days: dict[tuple[str, str, dt.date], set[str]] = {}
        for council, printed, date in self._meetings:
            if council and date and (name := self.preferred(council, printed)):
                essence = None if (council, name) in self._distinct else essential_name(name, council)
                days.setdefault((council, essence or name, date), set()).add(name)
        joined: dict[str, Meeting] = {}
        for (council, _, date), names in days.items():
            shortest = MeetingName(council, min(sorted(names), key=len), date)
            meeting = Meeting(meeting_key(*shortest) or "", shortest)
            keys = (meeting_key(council, form, date) for name in names for form in self._forms[council, name])
            joined |= {key: meeting for key in keys if key and key != meeting.id}
        return joined

    def rename(self, meeting: Meeting) -> Meeting:
        """Return a meeting with the preferred spelling."""
        name = meeting.name
        committee = self.preferred(name.council, name.committee)
        return meeting if committee == name.committee else replace(meeting, name=name._replace(committee=committee))

    def relabel(self, table: pa.Table) -> pa.Table:
        """Return a table with the preferred spellings in `committee`."""
        if not {"council", "committee"}.issubset(table.column_names):
            return table
        distinct = table.group_by(["council", "committee"], use_threads=False).aggregate([]).to_pylist()
        if all(self.preferred(row["council"], row["committee"]) == row["committee"] for row in distinct):
            return table
        names = list(map(self.preferred, table["council"].to_pylist(), table["committee"].to_pylist(), strict=False))
        return with_column(table, "committee", pa.chunked_array([names], table.schema.field("committee").type))

    def preferred(self, council: str | None, committee: str | None) -> str | None:
        """Return the preferred name of a committee."""
        if committee is None:
            return None
        return self._preferred.get((council, _letters(committee)), committee)


def _short_name(name: str, council: str, names: Collection[str]) -> str:
    """The letters of a name without "Annual", and without the council's place at its start.

    The place stays if it tells the body from another: "Elm Area Committee" beside "Ambry Area Committee".
    """
    if is_meeting_of_electors(name, council):
        return _letters("Parish Meeting")
    full = _plain(name)
    short = full.removeprefix(f"{place_of(council)} ")
    if short != full and any(other != full and other.endswith(f" {short}") for other in map(_plain, names)):
        return _letters(full)
    return _letters(short)


def _plain(name: str) -> str:
    return " ".join(word for word in normalise_name(name).split() if word != "annual")


@lru_cache(maxsize=4096)
def _letters(name: str) -> str:
    """What all spellings of a name share, including "Well-being", "Well Being" and "Wellbeing"."""
    return normalise_name(name).replace(" ", "")
