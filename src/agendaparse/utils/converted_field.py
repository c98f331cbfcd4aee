"""Tell type checkers that a field is given one type and holds another.

This module imports nothing of the package. Inside an import cycle, pydantic's mypy plugin crashes on `__set__`.
"""

from typing import Protocol


class ConvertedField[Given, Held](Protocol):
    """A descriptor that exists only in annotations. The model itself converts the value."""

    def __get__(self, instance: object, owner: type | None = None) -> Held:
        """Return the value that the field holds."""

    def __set__(self, instance: object, value: Given) -> None:
        """Take the value that the constructor is given."""
