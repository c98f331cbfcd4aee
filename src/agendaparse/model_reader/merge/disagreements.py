"""Report where the two readers disagree on a decision, a vote or an attendance status."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from agendaparse import models
from agendaparse.model_reader.ground.minutes import ABSENT
from agendaparse.model_reader.merge.records import aligned, name_key, same_items, text_key

QUOTED_CHARS = 60


def on_attendance(ours: Sequence[models.Attendance], rules: Sequence[models.Attendance]) -> Iterator[models.Diagnostic]:
    """Compare the status of each person whom both list. Papers seldom distinguish officers from other guests."""
    statuses: dict[object, list[str]] = {}
    for one in rules:
        statuses.setdefault(name_key(one.person), []).append(one.status)
    for one in ours:
        theirs = statuses.get(name_key(one.person), [one.status])
        if one.status not in theirs and {one.status, *theirs} != {"officer", "also_present"}:
            is_opposite = (one.status in ABSENT) != (theirs[0] in ABSENT)
            yield _diagnostic(f"The status of {one.person.name}", one.status, theirs[0], one.where, serious=is_opposite)


def on_items(ours: Sequence[models.MinuteItem], rules: Sequence[models.MinuteItem]) -> Iterator[models.Diagnostic]:
    """Compare the resolutions and motions of each minute that both read with the same extent."""
    for index, partner in same_items(ours, rules).items():
        item, theirs = ours[index], rules[partner]
        name = f"minute {item.number}" if item.number else f"the minute {_quoted(item.title)}"
        keys = [[text_key(one.text) for one in found.resolutions] for found in (item, theirs)]
        if keys[0] != keys[1]:
            yield _diagnostic(f"The decisions of {name}", _decisions(item), _decisions(theirs), item.where)
        movers = ([name_key(one.proposer) for one in found.motions] for found in (item, theirs))
        for first, second in aligned(*movers).items():
            yield from _on_motion(name, item.motions[first], theirs.motions[second])


def _on_motion(name: str, ours: models.Motion, rules: models.Motion) -> Iterator[models.Diagnostic]:
    if ours.outcome != rules.outcome:
        is_opposite = None not in (ours.outcome, rules.outcome)
        yield _diagnostic(f"A motion's outcome in {name}", ours.outcome, rules.outcome, ours.where, serious=is_opposite)
    counts = _counts(ours), _counts(rules)
    if counts[0] != counts[1]:
        is_opposite = any(None not in pair and pair[0] != pair[1] for pair in zip(*counts, strict=True))
        tallies = ["-".join("?" if count is None else str(count) for count in one) for one in counts]
        yield _diagnostic(f"A vote in {name}", tallies[0], tallies[1], ours.where, serious=is_opposite)


def _counts(motion: models.Motion) -> list[int | None]:
    vote = motion.vote or models.Vote()
    sides = (vote.ayes, vote.noes, vote.abstentions)
    return [len(side.people) or None if side.count is None else side.count for side in sides]


def _decisions(item: models.MinuteItem) -> str | None:
    return " and ".join(_quoted(one.text) for one in item.resolutions) or None


def _quoted(text: str | None) -> str:
    return f"“{(text or '')[:QUOTED_CHARS]}{'…' * (len(text or '') > QUOTED_CHARS)}”"


def _diagnostic(
    subject: str, model: str | None, rules: str | None, where: tuple[models.Where, ...], *, serious: bool = False
) -> models.Diagnostic:
    message = f"{subject}: the model reads {model or 'none'}, and the rules read {rules or 'none'}."
    return models.Diagnostic(
        code="model-disagrees", severity="warning" if serious else "info", message=message, where=where
    )
