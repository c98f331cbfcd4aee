"""Iterate over all strings in a result."""

from collections.abc import Iterator

from pydantic import BaseModel

_NOT_TEXT = frozenset(
    {"schema_version", "source", "diagnostics", "where", "sections", "basis", "colours", "ratings", "not_held"}
)


def texts_in(value: object) -> Iterator[str]:
    """Yield every string in a record or tuple of records, except sections and what describes the parse."""
    stack = [value]
    while stack:  # a stack, because recursive generators are several times slower
        current = stack.pop()
        if isinstance(current, str):
            yield current
        elif isinstance(current, tuple):
            stack += reversed(current)
        elif isinstance(current, BaseModel):
            stack += [child for name, child in reversed(current.__dict__.items()) if child and name not in _NOT_TEXT]
        elif isinstance(current, dict):
            stack += [part for key, child in reversed(current.items()) for part in (child, key)]
