"""Notebook display and pickling for the results of archive queries."""

from __future__ import annotations

from typing import TypeVar

T = TypeVar("T")


def unpickled_with_defaults(kind: type[T]) -> type[T]:
    """Let a dataclass with slots load the pickles of an earlier release, which lack its last fields."""
    kind.__setstate__ = lambda self, state: self.__init__(*state)  # type: ignore[attr-defined]
    return kind


class NotebookDisplay:
    """Mixin that displays an object as a table in a notebook."""

    __slots__ = ()

    def _repr_html_(self) -> str:
        from agendaparse.archive.notebook import to_html  # only a notebook needs it

        return to_html(self)


class ResultList(NotebookDisplay, list[T]):
    """A list whose entries are the rows of a table in a notebook."""
