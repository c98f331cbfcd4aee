"""What an archive gives to people: a notebook shows it as a table."""

from __future__ import annotations

from typing import TypeVar

from agendaparse.deferred import deferred

T = TypeVar("T")


class Shown:
    """Something of an archive that a notebook shows as a table."""

    __slots__ = ()

    def _repr_html_(self) -> str:
        html: str = deferred("archived")(self)
        return html


class Listing(Shown, list[T]):
    """A list whose entries are the rows of a table in a notebook."""
