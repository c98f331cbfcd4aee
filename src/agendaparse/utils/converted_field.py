"""Tell type checkers that a field is given one type and holds another.

This module imports nothing of the package. Inside an import cycle, pydantic's mypy plugin crashes on `__set__`.
"""

from __future__ import annotations

from typing import Protocol, TypeVar

Given_contra = TypeVar("Given_contra", contravariant=True)
Held_co = TypeVar("Held_co", covariant=True)


class ConvertedField(Protocol[Given_contra, Held_co]):
    """A descriptor that exists only in annotations. The model itself converts the value."""

    def __get__(self, instance: object, owner: type | None = None) -> Held_co:
        """Return the value that the field holds."""

    def __set__(self, instance: object, value: Given_contra) -> None:
        """Take the value that the constructor is given."""
