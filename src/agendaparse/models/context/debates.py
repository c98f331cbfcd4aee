"""What a minute says of each of its motions. A motion keeps this, so that it is displayed alike without the minute."""

from __future__ import annotations

from collections.abc import Sequence
from itertools import takewhile
from typing import TYPE_CHECKING

from agendaparse.models.context.parents import ParentMinute
from agendaparse.models.methods import deferred

if TYPE_CHECKING:
    from agendaparse.models.minutes import MinuteItem, Motion, Resolution


def minute_for_motion(item: MinuteItem, index: int) -> ParentMinute:
    """The heading of a minute, with what the minute adds to one of its motions."""
    motion = item.motions[index]
    if motion.kind == "substantive":
        worded_as, wording = deferred("wording_source")(item, index)
    elif not motion.text and (decisions := printed_decisions(item, index)):
        worded_as, wording = "decision", decisions[0].text
    else:
        worded_as = wording = None
    is_put_again = bool(substantive_motions(item.motions, index))
    return ParentMinute(item.number, item.title, worded_as, None if motion.text else wording, is_put_again)


def substantive_motions(motions: Sequence[Motion], index: int) -> list[Motion]:
    """For an original motion, the substantive motion that it became, or each of its parts."""
    later = motions[index + 1 :] if motions[index].kind == "original" else ()
    following = takewhile(lambda motion: motion.kind != "original", later)
    return [motion for motion in following if motion.kind == "substantive"]


def printed_decisions(item: MinuteItem, index: int) -> list[Resolution]:
    """The decisions that record a motion, apart from any whose basis it is: those may say only "It was carried"."""
    return [decision for decision in item.resolutions if decision.motion_index == index and decision.basis != "motion"]
