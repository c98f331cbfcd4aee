"""Give a committee one name, although its papers differ in capitals and punctuation."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import replace

import pyarrow as pa

from agendaparse.archive.linking.files import Meeting, StoredFile
from agendaparse.archive.names import normalise_name, spelling_rank
from agendaparse.archive.writing.rows import with_column
from agendaparse.utils.grouping import group_pairs


class CommitteeSpellings:
    """The preferred spelling of each committee of each council. A meeting keeps its stored `meeting_key`."""

    def __init__(self, files: Iterable[StoredFile]) -> None:
        """Choose among the spellings in the agendas, minutes and reports of some files."""
        meetings = (named.in_council(file.council).name for file in files for named in (*file.named, file.written_for))
        spellings = group_pairs(((council, _letters(name)), name) for council, name, _ in meetings if name)
        self._preferred = {key: max(set(names), key=spelling_rank) for key, names in spellings.items()}

    def rename(self, meeting: Meeting) -> Meeting:
        """Return a meeting with the preferred spelling."""
        name = meeting.name
        return replace(meeting, name=name._replace(committee=self._spelling(name.council, name.committee)))

    def relabel(self, table: pa.Table) -> pa.Table:
        """Return a table with the preferred spellings in `committee`."""
        if not {"council", "committee"}.issubset(table.column_names):
            return table
        distinct = table.group_by(["council", "committee"], use_threads=False).aggregate([]).to_pylist()
        if all(self._spelling(row["council"], row["committee"]) == row["committee"] for row in distinct):
            return table
        names = list(map(self._spelling, table["council"].to_pylist(), table["committee"].to_pylist()))
        return with_column(table, "committee", pa.chunked_array([names], table.schema.field("committee").type))

    def _spelling(self, council: str | None, committee: str | None) -> str | None:
        if committee is None:
            return None
        return self._preferred.get((council, _letters(committee)), committee)


def _letters(name: str) -> str:
    """What all spellings of a name share, including "Well-being", "Well Being" and "Wellbeing"."""
    return normalise_name(name).replace(" ", "")
