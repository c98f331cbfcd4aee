"""Display for the results of archive queries."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

from agendaparse.display.view import DisplayPart
from agendaparse.models.lists import RecordList, Result


class ArchiveResult(Result):
    """A result whose view is in `archive/displays.py`."""

    __slots__ = ()

    def _view(self) -> DisplayPart:
        from agendaparse.archive.displays import view_of  # it imports every type of result

        return view_of(self)

    @classmethod
    def _list_view(cls, records: Sequence[Any]) -> DisplayPart:
        from agendaparse.archive.displays import list_view

        return list_view(records)


ResultList = RecordList
"""The name of `RecordList` in earlier releases' pickles."""
