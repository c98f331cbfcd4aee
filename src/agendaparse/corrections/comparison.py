"""Find the record of each saved correction in a result, and say whether the correction is still needed."""

import json
from collections import Counter
from collections.abc import Callable, Iterable
from dataclasses import dataclass, replace
from typing import Any, Final, Literal

from agendaparse.corrections.actions import is_action, tasks_repeated_by
from agendaparse.corrections.added import (
    find_added_record,
    for_found_record,
    is_another_record,
    main_words,
    unseen_records,
)
from agendaparse.corrections.cells import changed_cells, with_cells
from agendaparse.corrections.decisions import is_resolution, narrow_to_basis, repeated_by, with_current_text
from agendaparse.corrections.find import (
    MIN_SIMILARITY,
    Found,
    Json,
    Steps,
    find_same,
    has_other_wording,
    is_empty,
    is_in_place,
    path_of,
    records_like,
    split_path,
    steps_of,
    value_at,
    with_current_wording,
    with_field,
    words_of,
)
from agendaparse.corrections.moved_cells import Cell, find_cells
from agendaparse.corrections.papers import (
    find_added_paper,
    find_record_or_paper,
    is_paper_list,
    may_be_another,
    may_be_in_another_paper,
    on_saved_page,
    paper_of,
    papers_corrected_alike,
    saved_where,
    was_joined,
    with_confirmed_path,
    with_current_path,
)
from agendaparse.corrections.reshaped import for_each_part, for_table, width_of, with_blank_headings
from agendaparse.corrections.saved import Change
from agendaparse.corrections.struck import Match, find_struck
from agendaparse.grammar.text import normalise
from agendaparse.utils.grouping import group_by

State = Literal["agreed", "needed", "outdated", "unplaced", "overruled"]
"""The parser now gives the corrected value (`agreed`), the same as before (`needed`) or a third one (`outdated`), or
the record cannot be identified (`unplaced`). A correction that another one contradicts is `overruled`."""

_STATE_OF_STRIKE: Final[dict[Match, State]] = {
    "same": "needed", "changed": "outdated", "uncertain": "unplaced", "gone": "agreed",
}  # fmt: skip
_INHERITED: Final = ("basis", "motion_index", "where")


@dataclass(frozen=True, slots=True)
class Comparison:
    """How a result compares with one correction.

    Attributes:
        change: The correction.
        state: Whether the result has the corrected value.
        found: The record to change, or the one that already has the value.
        now: The value in the result.
        replaces: The parsed decisions or tasks that the corrected or added one repeats, and that are deleted for it.
    """

    change: Change
    state: State
    found: Found | None = None
    now: Any = None
    replaces: tuple[Found, ...] = ()

    @property
    def applies(self) -> bool:
        """Whether the correction changes the result."""
        return self.state in ("needed", "outdated")

    @property
    def field(self) -> Steps:
        """The path in the found record of the field or list that changes; empty for a deletion."""
        if self.change.action == "correct":
            return split_path(self.change.path)[1]
        return steps_of(self.change.path)[-1:] if self.change.action == "add" else ()

    @property
    def target(self) -> Steps:
        """The path in the result of the field, list or record that changes. It must have been found."""
        assert self.found is not None
        return (*self.found.steps, *self.field)

    @property
    def value(self) -> Any:
        """The value to write. An added record that replaces one parsed record inherits its basis, motion and place."""
        value = self.change.value
        if len(self.replaces) != 1 or not isinstance(value, dict):
            return value
        parsed = self.replaces[0].record
        return value | {name: parsed[name] for name in _INHERITED if name in parsed and is_empty(value.get(name))}


def compare_all(result: Json, changes: Iterable[Change]) -> list[Comparison]:
    """Compare a result with all the corrections of its paper.

    A record that is struck out does not count as one that was added, however alike they are. A correction of a
    record that is now several has a comparison for each, and an added record that is now found has one for each field
    that differs. So has each table in which the corrected cells of one table now are.
    """
    current = [with_current_path(result, change) for change in changes]
    parts = (part for change in current for part in _for_parts(result, change) or [change])
    comparisons = [comparison for part in parts for comparison in _compare(result, part)]
    comparisons = _with_unplaced_compared_again(result, comparisons)
    struck = [
        comparison.found.steps
        for comparison in comparisons
        if comparison.change.action == "strike" and comparison.found
    ]

    def is_struck(found: Found | None) -> bool:
        return found is not None and any(found.steps[: len(steps)] == steps for steps in struck)

    comparisons = [
        _missing(result, comparison.change)
        if comparison.change.action == "add" and is_struck(comparison.found)
        else comparison
        for comparison in comparisons
    ]
    comparisons = [part for comparison in comparisons for part in _for_fields(result, comparison) or [comparison]]
    comparisons = _with_additions_found(result, comparisons, is_struck)
    reviewed = {comparison.found.steps for comparison in comparisons if comparison.found}
    return [
        replace(
            comparison,
            replaces=tuple(decision for decision in _repeated(result, comparison) if decision.steps not in reviewed),
        )
        for comparison in comparisons
    ]


def _with_unplaced_compared_again(result: Json, comparisons: list[Comparison]) -> list[Comparison]:
    """Use what the placed corrections show about the order of the papers to place the others."""
    unmoved = {
        paper_of(comparison.found.steps)
        for comparison in comparisons
        if comparison.found
        and comparison.change.within is None
        and paper_of(comparison.found.steps) == paper_of(steps_of(comparison.change.path))
    }
    unmoved.update(
        papers_corrected_alike(
            result, [comparison.change for comparison in comparisons if comparison.state == "unplaced"]
        )
    )
    compared = []
    for comparison in comparisons:
        if comparison.state == "unplaced":
            compared += _compare(result, with_confirmed_path(comparison.change, unmoved))
        else:
            compared.append(comparison)
    return compared


def _for_fields(result: Json, comparison: Comparison) -> list[Comparison]:
    paper = (
        find_added_paper([comparison.found], comparison.change)
        if comparison.found and comparison.state == "agreed"
        else None
    )
    return [compare(result, change) for change in for_found_record(comparison.change, paper)] if paper else []


def _with_additions_found(
    result: Json, comparisons: list[Comparison], is_struck: Callable[[Found], bool]
) -> list[Comparison]:
    """Turn each addition that the parser now finds into corrections of the fields that the user typed differently.

    A record that another correction changes or matches is not the added one, as when the user divided it in two.
    """
    parsed = [_parsed_addition(result, comparison) for comparison in comparisons]
    claims = Counter(found.steps for found in parsed if found)
    for comparison, found in zip(comparisons, parsed, strict=True):
        if comparison.found and not found:
            claims[comparison.found.steps] += 1
    compared = []
    for comparison, found in zip(comparisons, parsed, strict=True):
        if found is None or claims[found.steps] > 1 or is_struck(found):
            compared.append(comparison)
            continue
        fields = [_compare_found_field(change, found) for change in for_found_record(comparison.change, found)]
        compared += fields or [Comparison(comparison.change, "agreed", found)]
    return compared


def _parsed_addition(result: Json, comparison: Comparison) -> Found | None:
    """The record below a paper that an addition describes, if the parser now finds it."""
    change = comparison.change
    if (
        change.action != "add"
        or is_paper_list(change.path)
        or not (comparison.found and isinstance(change.value, dict))
    ):
        return None
    is_matched = comparison.state == "agreed"
    parent = _missing(result, change).found if is_matched else comparison.found
    if parent is None:
        return None
    steps = (*parent.steps, *steps_of(change.path)[-1:], 0)
    known = [comparison.found] if is_matched else unseen_records(records_like(result, steps), parent, change)
    return find_added_record(known, Found(steps, change.value))


def _compare_found_field(change: Change, found: Found) -> Comparison:
    now = value_at(found.record, split_path(change.path)[1])
    return Comparison(change, _state(now, change), found, now)


def _for_parts(result: Json, change: Change) -> list[Change]:
    steps = split_path(change.path)[0]
    saved = Found(steps, _saved_record(change))
    if change.action == "add" or _is_for_grid(change):
        return []
    return for_each_part(change, records_like(result, steps), saved)


def _repeated(result: Json, comparison: Comparison) -> tuple[Found, ...]:
    """The parsed decisions or tasks that a correction repeats, by adding a record or by lengthening one.

    Only those count that a later parser has found. The user kept the others, however alike they are.
    """
    change = comparison.change
    found = comparison.found
    if found is None or comparison.state == "agreed":
        return ()
    steps = steps_of(change.path)
    record_steps = (*steps, 0) if change.action == "add" else steps[:-1]
    if not (is_resolution(record_steps) or is_action(record_steps)):
        return ()
    repeated = tasks_repeated_by if is_action(record_steps) else repeated_by
    if change.action == "add" and isinstance(change.value, dict):
        unseen = unseen_records(records_like(result, record_steps), found, change)
        return repeated(Found((*found.steps, steps[-1], 0), change.value), unseen)
    if change.action == "correct" and steps[-1] == "text":
        unseen = _unseen_beside(records_like(result, found.steps), change)
        before, after = (
            repeated(Found(found.steps, {"text": text}), unseen) for text in (comparison.now, change.value)
        )
        return tuple(decision for decision in after if decision not in before)
    return ()


def _unseen_beside(known: list[Found], change: Change) -> list[Found]:
    """The decisions or tasks that the user did not see when they corrected one.

    A file from before 0.23 does not list them. If it has a `basis`, its page showed those without a cue too.
    """
    if change.seen is None:
        return [] if "basis" in change.record else known
    return [found for found in known if main_words(found.record) not in change.seen]


def compare(result: Json, change: Change) -> Comparison:
    """Compare a result with one correction. If its cells are now in several tables, this is for the first of them.

    Args:
        result: A pack as plain JSON data.
        change: The correction.
    """
    return _compare(result, change)[0]


def _compare(result: Json, change: Change) -> list[Comparison]:
    change = with_current_path(result, change)
    if change.action == "strike":
        return [_compare_strike(result, change)]
    if change.action == "add":
        return [_compare_addition(result, change)]
    found = _corrected_record(result, change)
    if _is_for_grid(change):
        return _compare_grid(result, change, found)
    return [_compare_found_field(change, found) if found else Comparison(change, "unplaced")]


def _corrected_record(result: Json, change: Change) -> Found | None:
    steps, field = split_path(change.path)
    known, sought = _candidates_for_change(result, steps, change)
    found = find_record_or_paper(known, sought, field, change.value) if field else None
    if found is None or may_be_another(found, sought, known, change):
        return None
    holder = value_at(found.record, field[:-1])
    if not isinstance(holder, dict) or field[-1] not in holder:
        return None
    corrected = Found(sought.steps, with_field(sought.record, field, change.value))
    return None if has_other_wording(found, sought) and has_other_wording(found, corrected) else found


def _is_for_grid(change: Change) -> bool:
    steps, field = split_path(change.path)
    return steps[-2:-1] == ("tables",) and field in (("columns",), ("rows",), ("colours",))


def _compare_grid(result: Json, change: Change, found: Found | None) -> list[Comparison]:
    """Compare the `columns`, `rows` or `colours` of a table. A saved grid replaces only the one that was read."""
    steps, field = split_path(change.path)
    change = with_blank_headings(change)
    if found:
        widened = for_table(change, found.record)
        now = value_at(found.record, field)
        shifts_cells = field == ("columns",) and now and widened.value and width_of(now) != width_of(widened.value)
        if (change.read is None or now in (widened.read, widened.value)) and not shifts_cells:
            return [Comparison(widened, _state(now, widened), found, now)]
    values = changed_cells(field, change.read, change.value)
    if not values or width_of(change.read) is None or field == ("colours",):  # without texts, no row can be identified
        return [Comparison(change, "unplaced")]
    saved = Found(steps, _saved_record(change))
    tables = [table for table in records_like(result, steps) if table == found or is_in_place(table, saved)]
    cells = find_cells(tables, change.read, values)

    def outcome(steps: Steps) -> tuple[State, Steps]:
        if (cell := cells.get(steps)) is None:
            return "unplaced", ()
        alone = change.model_copy(update={"read": value_at(change.read, steps), "value": values[steps]})
        return _state(value_at(cell.found.record[cell.field], cell.steps), alone), (*cell.found.steps, cell.field)

    return [
        _compare_cells(change, state, {steps: values[steps] for steps in alike}, cells)
        for (state, _), alike in group_by(values, outcome).items()
    ]


def _compare_cells(change: Change, state: State, values: dict[Steps, Any], cells: dict[Steps, Cell]) -> Comparison:
    """The comparison for some cells of a saved grid. If they apply, it corrects their field as that is read today."""
    if state in ("unplaced", "agreed"):
        return Comparison(change.model_copy(update={"value": with_cells(change.read, values)}), state)
    table, field, _ = cells[next(iter(values))]
    now = table.record[field]
    value = with_cells(now, {cells[steps].steps: text for steps, text in values.items()})
    update = {"path": path_of((*table.steps, field)), "read": now, "value": value}
    return Comparison(change.model_copy(update=update), state, table, now)


def _compare_strike(result: Json, change: Change) -> Comparison:
    known, sought = _candidates_for_change(result, steps_of(change.path), change)
    match, found = find_struck(known, sought)
    if found and (
        may_be_another(found, sought, known, change)
        or has_other_wording(found, sought)
        or was_joined(found, sought)
        or may_be_in_another_paper(result, found, sought, change)
    ):
        return Comparison(change, "unplaced")
    if found and paper_of(found.steps) not in (paper_of(sought.steps), found.steps):
        match = "changed"  # its paper has probably been renumbered, but the user should check
    return Comparison(change, _STATE_OF_STRIKE[match], found)


def _compare_addition(result: Json, change: Change) -> Comparison:
    if not isinstance(change.value, dict):
        return Comparison(change, "unplaced")
    missing = _missing(result, change)
    steps = steps_of(change.path)
    steps = (*missing.found.steps, *steps[-1:]) if missing.found else steps
    known, added = _candidates(result, (*steps, 0), change.value)
    unseen = unseen_records(known, missing.found, change)
    alike = [other for other in unseen if not is_another_record(other, added)]
    same_interests = (other for other in alike if _is_same_interest(other, added))
    found = find_added_paper(unseen, change) or find_same(alike, added) or next(same_interests, None)
    return Comparison(change, "agreed", found) if found else missing


def _candidates(result: Json, steps: Steps, record: Json) -> tuple[list[Found], Found]:
    """The records that a saved one may be, and the saved one."""
    sought = Found(steps, record)
    known = on_saved_page(records_like(result, steps), sought)
    return narrow_to_basis(known, sought) if is_resolution(steps) or is_action(steps) else (known, sought)


def _candidates_for_change(result: Json, steps: Steps, change: Change) -> tuple[list[Found], Found]:
    """The same for a record that was corrected or struck out, whose text an earlier parser may have cut differently."""
    known, sought = _candidates(result, steps, _saved_record(change))
    sought = with_current_wording(known, sought)
    return known, with_current_text(known, sought) if is_resolution(steps) else sought


def _is_same_interest(parsed: Found, added: Found) -> bool:
    """Whether a declaration that was added to a minute is one that the parser now quotes in more or fewer words."""
    if parsed.steps[:-1] != added.steps[:-1] or "declarations" not in parsed.steps:
        return False
    names = [set(words_of(value_at(found.record, ("person", "name")))) for found in (parsed, added)]
    shorter, longer = sorted((set(words_of(found.record.get("interest"))) for found in (parsed, added)), key=len)
    stated = (name for name in ("kind", "items", "withdrew") if added.record.get(name) not in (None, []))
    agrees = all(added.record[name] == parsed.record.get(name) for name in stated)
    return agrees and all(names) and names[0] == names[1] and len(shorter & longer) >= MIN_SIMILARITY * len(shorter)


def _missing(result: Json, change: Change) -> Comparison:
    """The comparison for an added record that the result lacks, with the record that it belongs in."""
    steps = steps_of(change.path)
    sought = Found(steps[:-1], _saved_record(change))
    known = on_saved_page(records_like(result, sought.steps), sought)
    found = find_record_or_paper(known, sought, steps[-1:], None)
    if found is None or may_be_another(found, sought, known, change):
        return Comparison(change, "unplaced")
    return Comparison(change, "needed", found)


def _saved_record(change: Change) -> Json:
    return {**change.record, "where": saved_where(change)}


def _state(now: Any, change: Change) -> State:
    if now == change.read != change.value:
        return "needed"  # however slight the change, such as a hyphen or an emptied cell
    if same_value(now, change.value):
        return "agreed"
    is_repunctuated = isinstance(now, str) and list(words_of(now)) == list(words_of(change.read))  # "Ash; Elm"
    return "needed" if is_repunctuated or same_value(now, change.read) else "outdated"


def same_value(now: Any, other: Any) -> bool:
    """Whether two values are equal, ignoring spacing, kinds of hyphen, `where`, and empty fields of `other`."""
    if isinstance(other, dict) and isinstance(now, dict):
        filled = {name: value for name, value in other.items() if name != "where" and not is_empty(value)}
        return all(same_value(now.get(name), value) for name, value in filled.items())
    if isinstance(other, list) and isinstance(now, list):
        return len(now) == len(other) and all(map(same_value, now, other, strict=False))
    return normalise(as_text(now)) == normalise(as_text(other))


def as_text(value: Any) -> str:
    """A string as it is, or any other value as JSON without `where` and empty fields."""
    return value if isinstance(value, str) else json.dumps(_filled(value), ensure_ascii=False)


def _filled(value: Any) -> Any:
    if isinstance(value, list):
        return [_filled(element) for element in value]
    if not isinstance(value, dict):
        return value
    return {name: _filled(child) for name, child in value.items() if name != "where" and not is_empty(child)}
