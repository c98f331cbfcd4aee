"""Load what an earlier release pickled."""

from __future__ import annotations

from typing import Any, TypeVar

T = TypeVar("T")


def unpickled_with_defaults(kind: type[T]) -> type[T]:
    """Let a dataclass with slots load the pickles of an earlier release, which lack its last fields."""
    kind.__setstate__ = _initialise  # type: ignore[attr-defined]
    return kind


def _initialise(instance: Any, state: list[object] | tuple[None, dict[str, object]]) -> None:
    if isinstance(state, list):  # a frozen dataclass stores its values without their names
        instance.__init__(*state)
    else:
        instance.__init__(**state[1])
