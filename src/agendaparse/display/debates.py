"""What the view of a motion takes from the rest of its minute, as that now is."""

from __future__ import annotations

from itertools import takewhile
from typing import NamedTuple

from agendaparse.matching.substantive import own_decision, printed_decisions
from agendaparse.models import MinuteItem, Motion, Resolution, Vote
from agendaparse.models.context.parents import minute_of


class Debate(NamedTuple):
    """The debate around a motion.

    Attributes:
        original: The wording of the last original motion before it.
        amended: The wording of the last amendment to that motion that was carried before it.
        decision: The decision that records it, if that can give it a wording.
        put_as: For an original motion, the substantive motion that it became, or each of its parts.
        questions: The wordings of the original motions and the amendments of its minute.
    """

    original: str | None = None
    amended: str | None = None
    decision: Resolution | None = None
    put_as: tuple[Motion, ...] = ()
    questions: tuple[str, ...] = ()


def debate_of(record: Motion | Vote) -> Debate:
    """The debate around a motion or its vote. It is empty for a copy, or if the minute has been discarded."""
    item = minute_of(record) or MinuteItem()
    for index, motion in enumerate(item.motions):
        if record is motion or record is motion.vote:
            return _debate_at(item, index)
    return Debate()


def _debate_at(item: MinuteItem, index: int) -> Debate:
    motions = item.motions
    original = amended = None
    for motion in motions[:index]:
        if motion.kind == "original":
            original, amended = motion.text, None
        elif motion.kind == "amendment" and motion.outcome == "carried":
            amended = motion.text
    later = motions[index + 1 :] if motions[index].kind == "original" else ()
    following = takewhile(lambda motion: motion.kind != "original", later)
    put_as = tuple(motion for motion in following if motion.kind == "substantive")
    questions = tuple(motion.text for motion in motions if motion.text and motion.kind in ("original", "amendment"))
    return Debate(original, amended, _decision(item, index), put_as, questions)


def _decision(item: MinuteItem, index: int) -> Resolution | None:
    """The printed decision that records a motion. For a substantive motion, the parser may have refused it."""
    if item.motions[index].kind == "substantive":
        return own_decision(item, index)
    return next(iter(printed_decisions(item, index)), None)
