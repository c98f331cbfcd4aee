"""Compare a result with saved corrections."""

from __future__ import annotations

import json
from collections import Counter
from collections.abc import Callable, Iterable
from dataclasses import dataclass, replace
from typing import Any, Final, Literal

from agendaparse.corrections.actions import is_action, tasks_repeated_by
from agendaparse.corrections.added import find_added_record, for_found_record, is_another_record, unseen_records
from agendaparse.corrections.decisions import is_resolution, narrow_to_basis, repeated_by, with_current_text
from agendaparse.corrections.find import (
    MIN_SIMILARITY,
    Found,
    Json,
    Steps,
    find_same,
    has_other_wording,
    is_empty,
    records_like,
    split_path,
    steps_of,
    value_at,
    with_current_wording,
    with_field,
    words_of,
)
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
from agendaparse.corrections.reshaped import for_each_part, for_table, width_of
from agendaparse.corrections.saved import Change
from agendaparse.corrections.struck import Match, find_struck
from agendaparse.grammar.text import normalise

State = Literal["right", "wrong", "otherwise", "lost"]
"""The value is the corrected one, the one from before, a third one, or its record cannot be identified."""

_STATE_OF_STRIKE: Final[dict[Match, State]] = {
    "same": "wrong", "changed": "otherwise", "uncertain": "lost", "gone": "right",
}  # fmt: skip
_INHERITED: Final = ("basis", "motion_index", "where")


@dataclass(frozen=True, slots=True)
class Verdict:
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
    def value(self) -> Any:
        """The value to write. An added record that replaces one parsed record inherits its basis, motion and place."""
        value = self.change.value
        if len(self.replaces) != 1 or not isinstance(value, dict):
            return value
        parsed = self.replaces[0].record
        return value | {name: parsed[name] for name in _INHERITED if name in parsed and is_empty(value.get(name))}


def judge_all(result: Json, changes: Iterable[Change]) -> list[Verdict]:
    """Compare a result with all the corrections of its paper.

    A record that is struck out does not count as one that was added, however alike they are. A correction of a
    record that is now several has a verdict for each, and an added record that is now found has one for each field
    that differs.
    """
    current = [with_current_path(result, change) for change in changes]
    verdicts = [judge(result, part) for change in current for part in _for_parts(result, change) or [change]]
    verdicts = _with_lost_judged_again(result, verdicts)
    struck = [verdict.found.steps for verdict in verdicts if verdict.change.action == "strike" and verdict.found]

    def is_struck(found: Found | None) -> bool:
        return found is not None and any(found.steps[: len(steps)] == steps for steps in struck)

    verdicts = [
        _missing(result, verdict.change) if verdict.change.action == "add" and is_struck(verdict.found) else verdict
        for verdict in verdicts
    ]
    verdicts = [part for verdict in verdicts for part in _for_fields(result, verdict) or [verdict]]
    verdicts = _with_additions_found(result, verdicts, is_struck)
    reviewed = {verdict.found.steps for verdict in verdicts if verdict.found}
    return [
        replace(
            verdict,
            replaces=tuple(decision for decision in _repeated(result, verdict) if decision.steps not in reviewed),
        )
        for verdict in verdicts
    ]


def _with_lost_judged_again(result: Json, verdicts: list[Verdict]) -> list[Verdict]:
    """Use what the placed corrections show about the order of the papers to place the others."""
    unmoved = {
        paper_of(verdict.found.steps)
        for verdict in verdicts
        if verdict.found
        and verdict.change.within is None
        and paper_of(verdict.found.steps) == paper_of(steps_of(verdict.change.path))
    }
    unmoved.update(papers_corrected_alike(result, [verdict.change for verdict in verdicts if verdict.state == "lost"]))
    return [
        judge(result, with_confirmed_path(verdict.change, unmoved)) if verdict.state == "lost" else verdict
        for verdict in verdicts
    ]


def _for_fields(result: Json, verdict: Verdict) -> list[Verdict]:
    paper = find_added_paper([verdict.found], verdict.change) if verdict.found and verdict.state == "right" else None
    return [judge(result, change) for change in for_found_record(verdict.change, paper)] if paper else []


def _with_additions_found(result: Json, verdicts: list[Verdict], is_struck: Callable[[Found], bool]) -> list[Verdict]:
    """Turn each addition that the parser now finds into corrections of the fields that the user typed differently.

    A record that another correction changes or matches is not the added one, as when the user divided it in two.
    """
    parsed = [_parsed_addition(result, verdict) for verdict in verdicts]
    claims = Counter(found.steps for found in parsed if found)
    for verdict, found in zip(verdicts, parsed, strict=True):
        if verdict.found and not found and (verdict.change.action != "add" or verdict.state == "right"):
            claims[verdict.found.steps] += 1
    judged = []
    for verdict, found in zip(verdicts, parsed, strict=True):
        if found is None or claims[found.steps] > 1 or is_struck(found):
            judged.append(verdict)
            continue
        fields = [_judge_found_field(change, found) for change in for_found_record(verdict.change, found)]
        judged += fields or [Verdict(verdict.change, "right", found)]
    return judged


def _parsed_addition(result: Json, verdict: Verdict) -> Found | None:
    """The record below a paper that an addition describes, if the parser now finds it."""
    change = verdict.change
    if change.action != "add" or is_paper_list(change.path) or not (verdict.found and isinstance(change.value, dict)):
        return None
    is_matched = verdict.state == "right"
    parent = _missing(result, change).found if is_matched else verdict.found
    if parent is None:
        return None
    steps = (*parent.steps, *steps_of(change.path)[-1:], 0)
    known = [verdict.found] if is_matched else unseen_records(records_like(result, steps), parent, change)
    return find_added_record(known, Found(steps, change.value))


def _judge_found_field(change: Change, found: Found) -> Verdict:
    now = value_at(found.record, split_path(change.path)[1])
    return Verdict(change, _state(now, change), found, now)


def _for_parts(result: Json, change: Change) -> list[Change]:
    steps = split_path(change.path)[0]
    saved = Found(steps, _saved_record(change))
    return [] if change.action == "add" else for_each_part(change, records_like(result, steps), saved)


def _repeated(result: Json, verdict: Verdict) -> tuple[Found, ...]:
    """The parsed decisions or tasks that a correction repeats, by adding a record or by lengthening one."""
    change = verdict.change
    found = verdict.found
    if found is None or verdict.state == "right":
        return ()
    steps = steps_of(change.path)
    record_steps = (*steps, 0) if change.action == "add" else steps[:-1]
    if not (is_resolution(record_steps) or is_action(record_steps)):
        return ()
    repeated = tasks_repeated_by if is_action(record_steps) else repeated_by
    if change.action == "add" and isinstance(change.value, dict):
        return repeated(Found((*found.steps, steps[-1], 0), change.value), records_like(result, (*steps, 0)))
    if change.action == "correct" and steps[-1] == "text":
        known = records_like(result, found.steps)
        before, after = (repeated(Found(found.steps, {"text": text}), known) for text in (verdict.now, change.value))
        return tuple(decision for decision in after if decision not in before)
    return ()


def judge(result: Json, change: Change) -> Verdict:
    """Compare a result with one correction.

    Args:
        result: A pack as plain JSON data.
        change: The correction.
    """
    change = with_current_path(result, change)
    if change.action == "correct":
        return _judge_field(result, change)
    return _judge_strike(result, change) if change.action == "strike" else _judge_addition(result, change)


def _judge_field(result: Json, change: Change) -> Verdict:
    steps, field = split_path(change.path)
    known, sought = _candidates_for_change(result, steps, change)
    found = find_record_or_paper(known, sought, field, change.value) if field else None
    if found is None or may_be_another(found, sought, known, change):
        return Verdict(change, "lost")
    holder = value_at(found.record, field[:-1])
    if not isinstance(holder, dict) or field[-1] not in holder:
        return Verdict(change, "lost")
    corrected = Found(sought.steps, with_field(sought.record, field, change.value))
    if has_other_wording(found, sought) and has_other_wording(found, corrected):
        return Verdict(change, "lost")
    now = value_at(found.record, field)
    if "colours" in found.record and field in (("rows",), ("columns",)):
        change = for_table(change, found.record)
        if now and change.read and width_of(now) not in (width_of(change.read), width_of(change.value)):
            return Verdict(change, "lost")  # its cells would be under the wrong headers
    return Verdict(change, _state(now, change), found, now)


def _judge_strike(result: Json, change: Change) -> Verdict:
    known, sought = _candidates_for_change(result, steps_of(change.path), change)
    match, found = find_struck(known, sought)
    if found and (
        may_be_another(found, sought, known, change)
        or has_other_wording(found, sought)
        or was_joined(found, sought)
        or may_be_in_another_paper(result, found, sought, change)
    ):
        return Verdict(change, "lost")
    if found and paper_of(found.steps) not in (paper_of(sought.steps), found.steps):
        match = "changed"  # its paper has probably been renumbered, but the user should check
    return Verdict(change, _STATE_OF_STRIKE[match], found)


def _judge_addition(result: Json, change: Change) -> Verdict:
    if not isinstance(change.value, dict):
        return Verdict(change, "lost")
    missing = _missing(result, change)
    steps = steps_of(change.path)
    steps = (*missing.found.steps, *steps[-1:]) if missing.found else steps
    known, added = _candidates(result, (*steps, 0), change.value)
    unseen = unseen_records(known, missing.found, change)
    alike = [other for other in unseen if not is_another_record(other, added)]
    same_interests = (other for other in alike if _is_same_interest(other, added))
    found = find_added_paper(unseen, change) or find_same(alike, added) or next(same_interests, None)
    return Verdict(change, "right", found) if found else missing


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


def _missing(result: Json, change: Change) -> Verdict:
    """The verdict on an added record that the result lacks, with the record that it belongs in."""
    steps = steps_of(change.path)
    sought = Found(steps[:-1], _saved_record(change))
    known = on_saved_page(records_like(result, sought.steps), sought)
    found = find_record_or_paper(known, sought, steps[-1:], None)
    if found is None or may_be_another(found, sought, known, change):
        return Verdict(change, "lost")
    return Verdict(change, "wrong", found)


def _saved_record(change: Change) -> Json:
    return {**change.record, "where": saved_where(change)}


def _state(now: Any, change: Change) -> State:
    if now == change.read != change.value:
        return "wrong"  # however slight the change, such as a hyphen or an emptied cell
    if same_value(now, change.value):
        return "right"
    is_repunctuated = isinstance(now, str) and list(words_of(now)) == list(words_of(change.read))  # "Ash; Elm"
    return "wrong" if is_repunctuated or same_value(now, change.read) else "otherwise"


def same_value(now: Any, other: Any) -> bool:
    """Whether two values are equal, ignoring spacing, kinds of hyphen, `where`, and empty fields of `other`."""
    if isinstance(other, dict) and isinstance(now, dict):
        filled = {name: value for name, value in other.items() if name != "where" and not is_empty(value)}
        return all(same_value(now.get(name), value) for name, value in filled.items())
    if isinstance(other, list) and isinstance(now, list):
        return len(now) == len(other) and all(map(same_value, now, other))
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
