"""Apply saved corrections to a result, keeping a record of the parsed values."""

import os
from collections.abc import Iterable, Iterator, Mapping
from copy import deepcopy
from typing import Any, Final

from pydantic import ValidationError

from agendaparse.corrections.actions import put_cued_actions_first
from agendaparse.corrections.added import main_words
from agendaparse.corrections.cells import changed_cells
from agendaparse.corrections.clauses import put_clause_in_order
from agendaparse.corrections.comparison import Comparison, as_text, compare_all, same_value
from agendaparse.corrections.conflicts import describe_conflict, without_conflicts
from agendaparse.corrections.find import (
    Found,
    Json,
    Steps,
    insert_in_order,
    path_of,
    records_like,
    steps_of,
    value_at,
)
from agendaparse.corrections.full_text import correct_full_text
from agendaparse.corrections.full_text.blocks import with_renewed_blocks
from agendaparse.corrections.motions import ParsedMinute, follow_motions
from agendaparse.corrections.reshaped import colours_for, width_of
from agendaparse.corrections.saved import Change, Corrections, load_corrections
from agendaparse.corrections.unused import with_unused_noted
from agendaparse.corrections.warnings import remaining_diagnostics
from agendaparse.errors import UsageError
from agendaparse.matching.derived import History, with_derived_values
from agendaparse.matching.exempt import with_exempt_flags
from agendaparse.matching.exempt.packs import with_renewed_flags
from agendaparse.models import AgendaPack, Correction, Diagnostic
from agendaparse.models.minute_links import MinutePosition, linked, relinked
from agendaparse.models.pack import KEEP_FLAGS
from agendaparse.pipeline.checks.quality import reassessed
from agendaparse.runtime.arguments import checks_types
from agendaparse.utils.advice import warn_caller

_TRACKED: Final = (
    "minutes[0].items[0]",
    "minutes[0].items[0].motions[0]",
    "minutes[0].items[0].resolutions[0]",
    "minutes[0].items[0].resolutions[0].clauses[0]",
    "reports[0].recommendations[0]",
    "reports[0].recommendations[0].clauses[0]",
)
_REASONS_FOR_FLAGS: Final = (".exempt", ".agenda_item")


@checks_types("given")
def with_corrections(pack: AgendaPack, given: str | os.PathLike[str] | Mapping[str, Corrections]) -> AgendaPack:
    """Apply the corrections that were saved for a pack's paper.

    Args:
        pack: The pack as parsed.
        given: A corrections file, a folder of them, or the result of `load_corrections`.

    Returns:
        The corrected pack. If a single file was given and is for another paper, a diagnostic says so.

    Warns:
        AgendaParseWarning: The file or folder has no corrections for the paper.
    """
    if isinstance(given, Mapping) and given and not any(isinstance(saved, Corrections) for saved in given.values()):
        warn_caller(
            f"The corrections are not applied: {next(iter(given))!r} is not a paper with saved corrections. "
            "Make them on the page from review(), and give the path of the file that it saves."
        )
        return pack
    by_hash = given if isinstance(given, Mapping) else load_corrections(given)
    saved = by_hash.get(pack.source.sha256)
    if saved is not None:
        return correct(pack, saved.changes)
    if isinstance(given, Mapping):
        return pack
    return with_unused_noted(pack, given)


@checks_types()
def correct(pack: AgendaPack, changes: Iterable[Change]) -> AgendaPack:
    """Apply corrections to the pack they were made for.

    Args:
        pack: The pack as parsed.
        changes: The corrections.

    Returns:
        The corrected pack. Its `corrections` lists each change with the parsed value. Its `diagnostics` reports
            corrections that are no longer needed, outdated, unplaced or in conflict, and drops the warnings that they
            resolve.

    Raises:
        UsageError: A value is not valid for its field.
    """
    result = pack.model_dump(mode="json")
    comparisons = without_conflicts(compare_all(result, changes))  # before any of them is applied
    parsed = {id(found.record): found for found in _tracked_records(result)}
    minutes = [ParsedMinute(item) for paper in result["minutes"] for item in paper["items"]]
    needed = [comparison for comparison in comparisons if comparison.applies]
    correct_full_text(pack, result, needed)
    applied = _apply_all(result, needed)
    _validated(result)  # before the corrected values are relied on
    for comparison, record in applied:
        if comparison.found and comparison.change.action == "add" and comparison.field == ("clauses",):
            put_clause_in_order(comparison.found.record, record)
    written = {id(record): comparison.change for comparison, record in applied}
    for minute in minutes:
        follow_motions(minute, written)
        put_cued_actions_first(minute.item)
    origins = {now.steps: was.steps for now in _tracked_records(result) if (was := parsed.get(id(now.record)))}
    history = History({steps: _record_at(pack, origin) for steps, origin in origins.items()})
    corrected = with_renewed_blocks(with_derived_values(_validated(result), history), pack)
    moved = _moved_minutes(origins)
    remaining = remaining_diagnostics(pack, corrected, moved) if applied else pack.diagnostics
    notes = (_diagnostic(comparison) for comparison in comparisons if comparison.state != "needed")
    update = {
        "diagnostics": (*remaining, *relinked(notes, moved)),
        "corrections": (
            *pack.corrections,
            *(listed for comparison, record in applied for listed in _correction_records(result, comparison, record)),
        ),
    }
    corrected = corrected.model_copy(update=update)
    # Other changes clear no flag: to delete or reword an exclusion does not make the later minutes public.
    is_reason_changed = any(comparison.change.path.endswith(_REASONS_FOR_FLAGS) for comparison, _ in applied)
    return reassessed(with_renewed_flags(corrected) if is_reason_changed else with_exempt_flags(corrected))


def _tracked_records(result: Json) -> Iterator[Found]:
    """The records whose earlier state is needed to renew the derived values."""
    for path in _TRACKED:
        yield from records_like(result, steps_of(path))


def _record_at(pack: AgendaPack, steps: Steps) -> object:
    record: Any = pack
    for step in steps:
        record = record[step] if isinstance(step, int) else getattr(record, step)
    return record


def _moved_minutes(origins: Mapping[Steps, Steps]) -> dict[MinutePosition, MinutePosition]:
    """The new position of each minute that is still there. Adding or deleting one moves those after it."""
    moved = {}
    for steps, origin in origins.items():
        match origin, steps:
            case ("minutes", int(paper), "items", int(item)), (_, int(new_paper), _, int(new_item)):
                moved[paper, item] = (new_paper, new_item)
    return moved


def _validated(result: Json) -> AgendaPack:
    try:
        return AgendaPack.model_validate(result, context=KEEP_FLAGS)
    except ValidationError as error:
        first = error.errors()[0]
        raise UsageError(
            f"A correction has an invalid value: {path_of(first['loc'])}: {first['msg']}.",
            remedy="Fix the value in the corrections file. `agendaparse schema` gives the type of each field.",
        ) from error


def _apply_all(result: Json, comparisons: list[Comparison]) -> list[tuple[Comparison, Json]]:
    """Change the result in place, and return the comparisons that changed it, each with its record."""
    strikes = [
        comparison.found for comparison in comparisons if comparison.change.action == "strike" and comparison.found
    ]
    strikes += [found for comparison in comparisons for found in comparison.replaces]
    for found in sorted(strikes, key=lambda found: len(found.steps), reverse=True):  # inner lists first, so paths hold
        rows = value_at(result, found.steps[:-1])
        rows[:] = [row for row in rows if row is not found.record]
    applied: list[tuple[Comparison, Json]] = []
    for comparison in comparisons:
        if not any(_adds_again(comparison.change, earlier.change) for earlier, _ in applied):
            applied.append((comparison, _apply_change(comparison)))
    return applied


def _adds_again(change: Change, earlier: Change) -> bool:
    """Whether two files add the same record. A user who saw the first, and added another like it, meant both."""
    if change.action != "add" or change.path != earlier.path or not isinstance(earlier.value, dict):
        return False
    was_seen = isinstance(change.read, list) and main_words(earlier.value) in change.read
    return not was_seen and same_value(earlier.value, change.value)


def _apply_change(comparison: Comparison) -> Json:
    """Correct a field or add a record, and return the record."""
    assert comparison.found is not None
    record = comparison.found.record
    change = comparison.change
    value = deepcopy(comparison.value)
    if change.action == "correct":
        field = comparison.field
        if field == ("rows",) and record.get("colours") and width_of(value):
            record["colours"] = colours_for(value, record)
        value_at(record, field[:-1])[field[-1]] = value
    elif change.action == "add":
        rows = value_at(record, comparison.field)
        record = value
        insert_in_order(rows, record)
    return record


def _correction_records(result: Json, comparison: Comparison, target: Json) -> list[Correction]:
    """The records of an applied change, with its path after all changes. A table has one for each cell."""
    assert comparison.found is not None
    change = comparison.change
    found = comparison.found
    path = path_of(found.steps)
    read = comparison.now
    if change.action == "strike":
        read = found.record
    else:
        if change.action == "add":
            read = [replaced.record for replaced in comparison.replaces] or None
        kind = found.steps if change.action == "correct" else (*steps_of(change.path), 0)
        paths = (candidate.steps for candidate in records_like(result, kind) if candidate.record is target)
        now = next(paths, kind)  # there is none if the record was struck
        field = comparison.field if change.action == "correct" else ()
        path = path_of((*now, *field))
    is_table = change.action == "correct" and isinstance(read, list)
    cells = changed_cells(comparison.field, read, comparison.value) if is_table else None
    earlier = {path + path_of(cell): value_at(read, cell) for cell in cells or [()]}
    return [
        Correction(action=change.action, path=path, read=None if value is None else as_text(value), where=change.where)
        for path, value in earlier.items()
    ]


def _diagnostic(comparison: Comparison) -> Diagnostic:
    change = comparison.change
    if comparison.state == "agreed":
        code = "correction-agreed"
        finding = "is now parsed as it was corrected"
    elif comparison.state == "overruled":
        code = "correction-conflict"
        finding = describe_conflict(comparison)
    elif change.action == "strike" and comparison.found is None:
        code = "correction-unplaced"
        finding = "was deleted, but a similar record is in the result and was kept"
    elif change.action == "strike" and comparison.found is not None:
        code = "correction-outdated"
        finding = f"was deleted, although it is now parsed differently: {as_text(comparison.found.record)}"
    elif comparison.state == "unplaced":
        code = "correction-unplaced"
        finding = "was corrected, but its record was not found, or several records match"
    elif change.read == comparison.now and (cells := changed_cells(comparison.field, change.read, change.value)):
        code = "correction-outdated"
        changes = (f"{value_at(change.read, cell)!r} to {text!r}" for cell, text in cells.items())
        finding = f"has a corrected cell that is now parsed differently. These are changed: {', '.join(changes)}"
    else:
        code = "correction-outdated"
        read = as_text(change.read)
        right = as_text(change.value)
        finding = f"is now parsed as {as_text(comparison.now)!r}; {read!r} was corrected to {right!r}"
    diagnostic = Diagnostic(code=code, message=f"{change.path} {finding}.", where=change.where)
    match comparison.found and comparison.found.steps:
        case ("minutes", int(minutes_index), "items", int(item_index), *_):
            return linked(diagnostic, (minutes_index, item_index))
    return diagnostic
