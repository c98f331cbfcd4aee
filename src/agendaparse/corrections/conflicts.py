"""Reconcile corrections of one record, which come from files that were saved without knowing of each other."""

from collections.abc import Iterable, Iterator
from dataclasses import replace

from agendaparse.corrections.cells import changed_cells, with_cells
from agendaparse.corrections.comparison import Comparison, as_text, same_value
from agendaparse.corrections.find import Steps


def without_conflicts(comparisons: Iterable[Comparison]) -> list[Comparison]:
    """Leave one correction of each field or record, given in the order of saving. Those that lose are `overruled`.

    The later value of a field wins, and different cells of a table are combined. A deletion wins over any change
    inside the deleted record.
    """
    reconciled: list[Comparison] = []
    overruled: list[Comparison] = []
    positions: dict[Steps, int] = {}  # in `reconciled`, by target
    for comparison in comparisons:
        if not comparison.applies or comparison.change.action == "add":
            reconciled.append(comparison)
        elif (position := positions.get(comparison.target)) is None:
            positions[comparison.target] = len(reconciled)
            reconciled.append(comparison)
        else:
            earlier = reconciled[position]
            reconciled[position], is_lost = _combined(earlier, comparison)
            if is_lost:
                overruled.append(replace(earlier, state="overruled"))
    return [*_outside_deleted(reconciled, set(positions)), *overruled]


def describe_conflict(overruled: Comparison) -> str:
    """What became of an overruled correction, as words to follow its path."""
    change = overruled.change
    cells = changed_cells(overruled.field, change.read, change.value)
    value = ", ".join(map(as_text, cells.values())) if cells else as_text(change.value)
    return f"was given {value!r}, but another correction changes it otherwise, or deletes its record"


def _combined(earlier: Comparison, later: Comparison) -> tuple[Comparison, bool]:
    """The correction that stands for two with one target, and whether it lacks something of the earlier."""
    first = earlier.change
    second = later.change
    field = later.field
    if field and first.read == second.read:
        old_cells = changed_cells(field, first.read, first.value)
        new_cells = changed_cells(field, second.read, second.value)
        if old_cells is not None and new_cells is not None:
            change = second.model_copy(update={"value": with_cells(first.value, new_cells)})
            state = earlier.state if earlier.state == "outdated" else later.state
            combined = replace(later, change=change, state=state)
            return combined, not old_cells.items() <= (old_cells | new_cells).items()
    return later, not same_value(second.value, first.value)


def _outside_deleted(comparisons: Iterable[Comparison], targets: set[Steps]) -> Iterator[Comparison]:
    """Overrule the changes inside a record that is deleted or replaced. A deletion there is merely not needed."""
    for comparison in comparisons:
        target = comparison.target if comparison.applies else ()
        if targets.isdisjoint(target[:end] for end in range(len(target))):
            yield comparison
        elif comparison.change.action != "strike":
            yield replace(comparison, state="overruled")
