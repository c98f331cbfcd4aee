"""The single cells that a correction changes. A file has the whole of a table's rows, as read and as corrected."""

from collections.abc import Iterator, Mapping
from copy import deepcopy
from typing import Any, Final

from agendaparse.corrections.find import Steps, value_at

_FIELDS_WITH_CELLS: Final = frozenset({"columns", "rows", "colours", "cells", "header", "ratings", "summary"})


def changed_cells(field: Steps, before: Any, after: Any) -> dict[Steps, Any] | None:
    """The new value of each cell that differs, by its path in the field: {(3, 1): "472"}.

    Returns None if the field has no cells, or has gained or lost some.
    """
    if field[-1] not in _FIELDS_WITH_CELLS or not isinstance(before, list | dict):
        return None
    old = dict(cells_in(before))
    new = dict(cells_in(after))
    if old.keys() != new.keys():
        return None
    return {cell: value for cell, value in new.items() if value != old[cell]}


def cells_in(value: Any, steps: Steps = ()) -> Iterator[tuple[Steps, Any]]:
    """Yield each single value in some nested lists and maps, with its path."""
    if isinstance(value, list | dict):
        for step, part in value.items() if isinstance(value, dict) else enumerate(value):
            yield from cells_in(part, (*steps, step))
    else:
        yield steps, value


def with_cells(value: Any, cells: Mapping[Steps, Any]) -> Any:
    """A copy of a field's value, with some of its cells replaced."""
    changed = deepcopy(value)
    for steps, cell in cells.items():
        value_at(changed, steps[:-1])[steps[-1]] = cell
    return changed
