"""Compare a result with saved corrections."""

from __future__ import annotations

import json
from dataclasses import dataclass
from typing import Any, Literal

from agendaparse.corrections.find import (
    Found,
    Json,
    find_record,
    find_same,
    is_empty,
    records_like,
    split_path,
    steps_of,
    value_at,
)
from agendaparse.corrections.saved import Change

State = Literal["right", "wrong", "otherwise", "lost"]
"""The value is the corrected one, the one from before, a third one, or its record is not in the result."""


@dataclass(frozen=True, slots=True)
class Verdict:
    """How a result compares with one correction.

    Attributes:
        change: The correction.
        state: Whether the result has the corrected value.
        found: The record to change, or the one that already has the value.
        now: The value in the result.
    """

    change: Change
    state: State
    found: Found | None = None
    now: Any = None


def judge(result: Json, change: Change) -> Verdict:
    """Compare a result with one correction.

    Args:
        result: A pack as plain JSON data.
        change: The correction.
    """
    where = [place.model_dump(mode="json") for place in change.where]
    record = {**change.record, "where": where}
    if change.action == "correct":
        steps, field = split_path(change.path)
        found = find_record(records_like(result, steps), Found(steps, record), field, change.value) if field else None
        holder = value_at(found.record, field[:-1]) if found else None
        if found is None or not isinstance(holder, dict) or field[-1] not in holder:
            return Verdict(change, "lost")
        now = value_at(found.record, field)
        return Verdict(change, _state(now, change), found, now)
    steps = steps_of(change.path)
    if change.action == "strike":
        found = find_same(records_like(result, steps), Found(steps, record))
        return Verdict(change, "wrong" if found else "right", found)
    if not isinstance(change.value, dict):
        return Verdict(change, "lost")
    found = find_same(records_like(result, (*steps, 0)), Found(steps, change.value))
    if found is not None:
        return Verdict(change, "right", found)
    found = find_record(records_like(result, steps[:-1]), Found(steps[:-1], record), steps[-1:], None)
    return Verdict(change, "wrong" if found else "lost", found)


def _state(now: Any, change: Change) -> State:
    if same_value(now, change.value):
        return "right"
    return "wrong" if same_value(now, change.read) else "otherwise"


def same_value(now: Any, other: Any) -> bool:
    """Whether two values are equal, ignoring spacing, `where`, and fields that are empty in `other`."""
    if isinstance(other, dict) and isinstance(now, dict):
        filled = {name: value for name, value in other.items() if name != "where" and not is_empty(value)}
        return all(same_value(now.get(name), value) for name, value in filled.items())
    if isinstance(other, list) and isinstance(now, list):
        return len(now) == len(other) and all(map(same_value, now, other))
    return as_text(now).split() == as_text(other).split()


def as_text(value: Any) -> str:
    """A string as it is, or any other value as JSON without `where` and empty fields."""
    return value if isinstance(value, str) else json.dumps(_filled(value), ensure_ascii=False)


def _filled(value: Any) -> Any:
    if isinstance(value, list):
        return [_filled(one) for one in value]
    if not isinstance(value, dict):
        return value
    return {name: _filled(one) for name, one in value.items() if name != "where" and not is_empty(one)}
