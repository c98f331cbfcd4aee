"""Tuples and dictionaries of records that a notebook shows as tables. In every other way they are the plain types."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any, Self, TypeVar

from agendaparse.models.common import Model
from agendaparse.utils.deferred import deferred

K = TypeVar("K")
M = TypeVar("M", bound=Model)


class RecordTuple(tuple[M, ...]):
    """A tuple of records of one type."""

    __slots__ = ()

    def __getitem__(self, index: Any) -> Any:
        """Return a record, or a slice that is a table too."""
        found = super().__getitem__(index)
        return RecordTuple(found) if isinstance(index, slice) else found

    def _repr_html_(self) -> str | None:
        html: str | None = deferred("notebook")(self)
        return html


class RecordGroups(dict[K, tuple[M, ...]]):
    """A dictionary of records that are grouped by one of their fields."""

    def _repr_html_(self) -> str | None:
        return RecordTuple(record for group in self.values() for record in group)._repr_html_()


class WithRecordTuples(Model):
    """A model in which each tuple of records is a `RecordTuple`."""

    def model_post_init(self, context: Any, /) -> None:
        """Convert the tuples."""
        for name, value in vars(self).items():
            if type(value) is tuple and value and isinstance(value[0], Model) and name != "where":
                vars(self)[name] = RecordTuple(value)

    def model_copy(self, *, update: Mapping[str, Any] | None = None, deep: bool = False) -> Self:
        """Copy the model. Pydantic does not validate a copy, so its new tuples are converted here."""
        copy = super().model_copy(update=update, deep=deep)
        copy.model_post_init(None)
        return copy
