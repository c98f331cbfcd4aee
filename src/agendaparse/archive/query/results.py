"""A result that keeps what it was read from."""

from typing import Any, Self

from agendaparse.models.lists import Result


class SourcedResult(Result):
    """A dataclass whose view shows more than its fields, and so keeps what it was read from.

    That is not a field, so it is not compared, pickled or copied, and the view must also work without it.
    """

    __slots__ = ("_read_from",)

    def _source(self) -> Any:
        return getattr(self, "_read_from", None)

    def _with_source(self, source: object) -> Self:
        object.__setattr__(self, "_read_from", source)
        return self
