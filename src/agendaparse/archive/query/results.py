"""Display and pickling for the results of archive queries."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any, TypeVar

from agendaparse.display.view import (
    DisplayPart,
)
from agendaparse.models.lists import RecordList, Result

T = TypeVar("T")


def unpickled_with_defaults(kind: type[T]) -> type[T]:
    """Let a dataclass with slots load the pickles of an earlier release, which lack its last fields."""
    kind.__setstate__ = lambda self, state: self.__init__(*state)  # type: ignore[attr-defined]
    return kind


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
