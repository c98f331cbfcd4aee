"""Display for the results of archive queries."""

from collections.abc import Sequence
from typing import Any, Self

from agendaparse.display.public import public
from agendaparse.display.view import DisplayPart
from agendaparse.models.lists import Result


class ArchiveResult(Result):
    """A result whose view is in `archive/displays/`."""

    __slots__ = ()

    def _view(self) -> DisplayPart:
        from agendaparse.archive.displays import view_of  # it imports every type of result

        return view_of(self)

    @classmethod
    def _list_view(cls, records: Sequence[Any]) -> DisplayPart:
        from agendaparse.archive.displays import list_view

        return list_view(records)


@public.register
def _public_result(result: ArchiveResult) -> object:
    from agendaparse.archive.displays.public import public_part  # it imports every type of result

    return public_part(result)


class SourcedResult(ArchiveResult):
    """A dataclass whose view shows more than its fields, and so keeps what it was read from.

    That is not a field, so it is not compared, pickled or copied, and the view must also work without it.
    """

    __slots__ = ("_read_from",)

    def _source(self) -> Any:
        return getattr(self, "_read_from", None)

    def _with_source(self, source: object) -> Self:
        object.__setattr__(self, "_read_from", source)
        return self
