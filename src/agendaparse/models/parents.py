"""What a record knows of its parent, so that a list of records can be understood without it.

This is not a field: it is not stored or compared. The parent passes it on whenever it is built, so the results of any
version have it.
"""

from __future__ import annotations

import datetime as dt
from dataclasses import dataclass
from typing import TypeVar

from agendaparse.models.common import Record

R = TypeVar("R", bound=Record)

_PARENT = "_parent"


@dataclass(frozen=True)
class ParentMinute:
    """The heading of the minute that a record is in."""

    number: str | None = None
    title: str | None = None


@dataclass(frozen=True)
class ParentPack:
    """The pack that a RAG table is in, and the date of its meeting or report."""

    sha256: str | None = None
    date: dt.date | None = None
    is_later_pack: bool = False


def with_parent(record: R, parent: ParentMinute | ParentPack) -> R:
    """Give a record its parent. A record that already has another is copied, so that the other is not changed."""
    if vars(record).get(_PARENT, parent) != parent:
        record = record.model_copy()
    vars(record)[_PARENT] = parent
    return record


def parent_pack(table: Record) -> ParentPack:
    """The pack of a RAG table. Its values are empty for a table that is in none."""
    parent: ParentPack = vars(table).get(_PARENT, ParentPack())
    return parent


class InMinute:
    """Gives a record the number and title of its minute."""

    __slots__ = ()

    @property
    def minute_number(self) -> str | None:
        """The number of its minute, or None."""
        return self._minute().number

    @property
    def minute_title(self) -> str | None:
        """The title of its minute, or None."""
        return self._minute().title

    def _minute(self) -> ParentMinute:
        parent: ParentMinute = vars(self).get(_PARENT, ParentMinute())
        return parent
