"""Apply saved corrections to a result, keeping a record of the parsed values."""

from __future__ import annotations

import os
from collections.abc import Container, Iterable, Iterator, Mapping
from copy import deepcopy
from pathlib import Path

from pydantic import ValidationError

from agendaparse.corrections.actions import put_cued_actions_first
from agendaparse.corrections.decisions import drop_outdated_bullets, follow_motions
from agendaparse.corrections.find import (
    Json,
    insert_in_order,
    path_of,
    records_like,
    split_path,
    steps_of,
    value_at,
)
from agendaparse.corrections.reshaped import colours_for, width_of
from agendaparse.corrections.saved import Change, Corrections, load_corrections
from agendaparse.corrections.score import Verdict, as_text, judge, judge_all, same_value
from agendaparse.corrections.warnings import remaining_diagnostics
from agendaparse.errors import UsageError
from agendaparse.matching.deferrals import reads_as_deferred
from agendaparse.matching.substantive import has_repeated_wording, source_of_wording
from agendaparse.models import AgendaPack, Correction, Diagnostic, MinuteItem
from agendaparse.models.minute_links import MinutePosition, linked, relinked
from agendaparse.pipeline.checks.quality import reassessed
from agendaparse.runtime.arguments import checks_types
from agendaparse.utils.advice import warn_caller
from agendaparse.utils.paths import expand_home


@checks_types("given")
def with_corrections(pack: AgendaPack, given: str | os.PathLike[str] | Mapping[str, Corrections]) -> AgendaPack:
    """Apply the corrections that were saved for a pack's paper.

    Args:
        pack: The pack as parsed.
        given: A corrections file, a folder of them, or the result of `load_corrections`.

    Returns:
        The corrected pack. If a single file was given and is for another paper, a diagnostic says so.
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
    if isinstance(given, Mapping) or Path(expand_home(given)).is_dir():
        return pack
    names = ", ".join(repr(corrections.name or corrections.sha256[:12]) for corrections in by_hash.values())
    unplaced = Diagnostic(code="correction-unplaced", message=f"The corrections are for another paper: {names}.")
    return reassessed(pack.model_copy(update={"diagnostics": (*pack.diagnostics, unplaced)}))


@checks_types()
def correct(pack: AgendaPack, changes: Iterable[Change]) -> AgendaPack:
    """Apply corrections to the pack they were made for.

    Args:
        pack: The pack as parsed.
        changes: The corrections.

    Returns:
        The corrected pack. Its `corrections` lists each change with the parsed value. Its `diagnostics` reports
            corrections that are no longer needed, outdated or unplaced, and drops the warnings that they resolve.

    Raises:
        UsageError: A value is not valid for its field.
    """
    result = pack.model_dump(mode="json")
    verdicts = judge_all(result, changes)  # before any of them is applied
    items = [item for minutes in result["minutes"] for item in minutes["items"]]
    motions = [[(motion, dict(motion)) for motion in item["motions"]] for item in items]
    deferrals = {id(item): reads_as_deferred(record) for item, record in _minute_items(result, pack)}
    unworded = _without_own_wording(result, pack)
    positions = _minute_positions(result)
    applied = _apply_all(result, [verdict for verdict in verdicts if verdict.state in ("wrong", "otherwise")])
    notes = (_diagnostic(verdict) for verdict in verdicts if verdict.state != "wrong")
    _validated(result)  # before the corrected values are relied on
    written = {id(record): verdict.change.action for verdict, record in applied}
    for verdict, record in applied:
        if verdict.change.path.endswith(".text") and written.keys().isdisjoint(map(id, record.get("clauses", ()))):
            drop_outdated_bullets(record)
    for item, parsed in zip(items, motions, strict=True):
        follow_motions(item, parsed, written)
        put_cued_actions_first(item)
    reworded = {id(record) for verdict, record in applied if verdict.change.path.endswith(".text")}
    to_word_again = unworded - reworded
    if applied and to_word_again:
        _follow_wordings(result, to_word_again)
    _follow_decisions(result, deferrals)
    corrected = _validated(result)
    moved = {positions[key]: position for key, position in _minute_positions(result).items() if key in positions}
    remaining = remaining_diagnostics(pack, corrected, moved) if applied else pack.diagnostics
    update = {
        "diagnostics": (*remaining, *relinked(notes, moved)),
        "corrections": (
            *pack.corrections,
            *(_correction_record(result, verdict, record) for verdict, record in applied),
        ),
    }
    return reassessed(corrected.model_copy(update=update))


def _minute_items(result: Json, pack: AgendaPack) -> Iterator[tuple[Json, MinuteItem]]:
    """Each minute as JSON and as a record."""
    for dumped, minutes in zip(result["minutes"], pack.minutes, strict=True):
        yield from zip(dumped.get("items", ()), minutes.items, strict=True)


def _minute_positions(result: Json) -> dict[int, MinutePosition]:
    """The position of each minute, by its id. Adding or deleting one moves those after it."""
    return {
        id(item): (minutes_index, item_index)
        for minutes_index, minutes in enumerate(result["minutes"])
        for item_index, item in enumerate(minutes.get("items", ()))
    }


def _without_own_wording(result: Json, pack: AgendaPack) -> set[int]:
    """The ids of the motions that have no text, or that of another record."""
    return {
        id(motion)
        for item, record in _minute_items(result, pack)
        for index, motion in enumerate(item["motions"])
        if not motion["text"] or has_repeated_wording(record, index)
    }


def _follow_wordings(result: Json, motions: Container[int]) -> None:
    """Word some motions again, by their ids, because their original, amendments or decision may be corrected."""
    for item, record in _minute_items(result, _validated(result)):
        for index, motion in enumerate(item.get("motions", ())):  # a minute that a correction added may have none
            if id(motion) in motions and motion["kind"] == "substantive":
                source = source_of_wording(record, index)
                motion["text"] = source.text if source else None


def _follow_decisions(result: Json, before: Mapping[int, bool]) -> None:
    """Set `deferred` where the corrections change what a minute reads as. `before` has that by the minute's id."""
    for item, record in _minute_items(result, _validated(result)):
        is_deferred = reads_as_deferred(record)
        if id(item) not in before:
            item["deferred"] = is_deferred if record.deferred is None else record.deferred
        elif is_deferred != before[id(item)]:
            item["deferred"] = is_deferred


def _validated(result: Json) -> AgendaPack:
    try:
        return AgendaPack.model_validate(result)
    except ValidationError as error:
        first = error.errors()[0]
        raise UsageError(
            f"A correction has an invalid value: {path_of(first['loc'])}: {first['msg']}.",
            remedy="Fix the value in the corrections file. `agendaparse schema` gives the type of each field.",
        ) from error


def _apply_all(result: Json, verdicts: list[Verdict]) -> list[tuple[Verdict, Json]]:
    """Change the result in place, and return the verdicts that changed it, each with its record."""
    strikes = [verdict.found for verdict in verdicts if verdict.change.action == "strike" and verdict.found]
    strikes += [found for verdict in verdicts for found in verdict.replaces]
    for found in sorted(strikes, key=lambda found: len(found.steps), reverse=True):  # inner lists first, so paths hold
        rows = value_at(result, found.steps[:-1])
        rows[:] = [row for row in rows if row is not found.record]
    return [(verdict, _apply_change(verdict)) for verdict in verdicts if not _is_added(result, verdict.change)]


def _is_added(result: Json, change: Change) -> bool:
    """Whether an earlier correction has already added the same record."""
    if change.action != "add":
        return False
    verdict = judge(result, change)
    return verdict.state == "right" and verdict.found is not None and same_value(verdict.found.record, change.value)


def _apply_change(verdict: Verdict) -> Json:
    """Correct a field or add a record, and return the record."""
    assert verdict.found is not None
    record = verdict.found.record
    change = verdict.change
    value = deepcopy(verdict.value)
    if change.action == "correct":
        field = split_path(change.path)[1]
        if field == ("rows",) and record.get("colours") and width_of(value):
            record["colours"] = colours_for(value, record)
        if (holder := value_at(record, field[:-1])) is not None:  # another correction may have deleted it
            holder[field[-1]] = value
    elif change.action == "add":
        rows = value_at(record, steps_of(change.path)[-1:])
        record = value
        insert_in_order(rows, record)
    return record


def _correction_record(result: Json, verdict: Verdict, target: Json) -> Correction:
    """The `Correction` that records an applied change, with its path after all changes."""
    assert verdict.found is not None
    change = verdict.change
    found = verdict.found
    path = path_of(found.steps)
    read = verdict.now
    if change.action == "strike":
        read = found.record
    else:
        if change.action == "add":
            read = [replaced.record for replaced in verdict.replaces] or None
        kind = found.steps if change.action == "correct" else (*steps_of(change.path), 0)
        paths = (candidate.steps for candidate in records_like(result, kind) if candidate.record is target)
        now = next(paths, kind)  # there is none if the record was struck
        field = split_path(change.path)[1] if change.action == "correct" else ()
        path = path_of((*now, *field))
    return Correction(action=change.action, path=path, read=None if read is None else as_text(read), where=change.where)


def _diagnostic(verdict: Verdict) -> Diagnostic:
    change = verdict.change
    if verdict.state == "right":
        code = "correction-agreed"
        finding = "is now parsed as it was corrected"
    elif change.action == "strike" and verdict.found is None:
        code = "correction-unplaced"
        finding = "was deleted, but a similar record is in the result and was kept"
    elif change.action == "strike" and verdict.found is not None:
        code = "correction-outdated"
        finding = f"was deleted, although it is now parsed differently: {as_text(verdict.found.record)}"
    elif verdict.state == "lost":
        code = "correction-unplaced"
        finding = "was corrected, but its record was not found, or several records match"
    else:
        code = "correction-outdated"
        read = as_text(change.read)
        right = as_text(change.value)
        finding = f"is now parsed as {as_text(verdict.now)!r}; {read!r} was corrected to {right!r}"
    diagnostic = Diagnostic(code=code, message=f"{change.path} {finding}.", where=change.where)
    match verdict.found and verdict.found.steps:
        case ("minutes", int(minutes_index), "items", int(item_index), *_):
            return linked(diagnostic, (minutes_index, item_index))
    return diagnostic
