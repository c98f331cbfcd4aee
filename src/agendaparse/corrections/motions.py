"""Keep the decisions of a corrected minute linked to its motions. A decision may exist only because one was carried.

The review page shows the same while the user types, in `inspection/review/consequences.js`.
"""

from collections.abc import Mapping, Sequence

from agendaparse.corrections.decisions import basis_of
from agendaparse.corrections.find import Json, insert_in_order
from agendaparse.corrections.saved import Change
from agendaparse.grammar.debates.pairing import (
    MAX_GAP_PARAGRAPHS,
    PrintedMotion,
    PrintedResolution,
    is_conduct_of_debate,
    pair_resolutions,
)

Written = Mapping[int, Change]
"""The last correction of each record that has one, by the `id` of the record."""


class ParsedMinute:
    """A minute that is about to be corrected in place, and what its motions are before that.

    Attributes:
        item: The minute.
        motions: Its motions as parsed, including those that are then deleted.
        carried, decided: The ids of those that were carried, and of those among them that decided business.
    """

    def __init__(self, item: Json) -> None:
        """Note the state of the minute's motions."""
        self.item = item
        self.motions: list[Json] = list(item["motions"])
        self.carried = {id(motion) for motion in self.motions if _is_carried(motion)}
        self.decided = {id(motion) for motion in self.motions if _decides(motion)}


def follow_motions(minute: ParsedMinute, written: Written) -> None:
    """Make the decisions of a corrected minute, which has valid values, agree with its motions, in place."""
    item = minute.item
    _renumber(minute, written)
    corrected = {at: written[id(motion)] for at, motion in enumerate(item["motions"]) if id(motion) in written}
    new = [at for at, change in corrected.items() if _needs_decision(item["motions"][at], change, minute)]
    for index in new:
        _link_as_shown(item, index, corrected[index])
    _pair(item, {index: corrected[index] for index in new}, written)
    _record_motions(item, new)


def _renumber(minute: ParsedMinute, written: Written) -> None:
    """Give each decision the new position of its motion. If that has gone or failed, one that only repeats it goes.

    A saved `motion_index` counts the parsed motions, and then the added ones in the order of their corrections.
    """
    item = minute.item
    positions = {id(motion): at for at, motion in enumerate(item["motions"])}
    parsed = [id(motion) for motion in minute.motions]
    numbered = dict(enumerate([*parsed, *(key for key in written if key in positions and key not in parsed)]))
    for motion in item["motions"]:
        if id(motion) in minute.carried and not _is_carried(motion):
            del positions[id(motion)]
    kept = []
    for resolution in item["resolutions"]:
        if (index := resolution.get("motion_index")) is not None:
            resolution["motion_index"] = positions.get(numbered.get(int(index), 0))
            if resolution["motion_index"] is None and _is_derived(resolution, written):
                continue
        kept.append(resolution)
    item["resolutions"] = kept


def _is_derived(resolution: Json, written: Written) -> bool:
    """Whether a resolution only repeats its motion."""
    return basis_of(resolution) == "motion" and id(resolution) not in written


def _is_carried(motion: Json) -> bool:
    return motion.get("outcome") == "carried"


def _decides(motion: Json) -> bool:
    is_business = motion.get("kind") != "amendment" and not is_conduct_of_debate(motion.get("text") or "")
    return is_business and _is_carried(motion)


def _needs_decision(motion: Json, change: Change, minute: ParsedMinute) -> bool:
    """Whether a correction makes a motion decide something. Since 0.23 the file says what the page showed."""
    if change.seen is not None:
        return change.decision is not None and _is_carried(motion)
    return id(motion) not in minute.decided and _decides(motion)


def _link_as_shown(item: Json, index: int, change: Change) -> None:
    """Link a motion to the decision that the page showed for it, unless it has one."""
    if index in _links(item):
        return
    for resolution in item["resolutions"]:
        if resolution.get("motion_index") is None and resolution["text"] == change.decision:
            resolution["motion_index"] = index
            return


def _links(item: Json) -> set[int | None]:
    return {resolution.get("motion_index") for resolution in item["resolutions"]}


def _pair(item: Json, new_motions: Mapping[int, Change], written: Written) -> None:
    """Link resolutions to motions, where one of the two comes from a correction and the user did not see both."""
    derived = {
        resolution.get("motion_index"): resolution
        for resolution in item["resolutions"]
        if _is_derived(resolution, written)
    }
    printed = [resolution for resolution in item["resolutions"] if not _is_derived(resolution, written)]
    free = [resolution for resolution in printed if resolution.get("motion_index") is None]
    if not new_motions and written.keys().isdisjoint(map(id, free)):
        return
    taken = {resolution.get("motion_index") for resolution in printed}
    motions: list[Json] = [{} if at in taken else motion for at, motion in enumerate(item["motions"])]
    for resolution, index in zip(free, _recorded_motions(free, motions), strict=True):
        if index is None or (index in derived and "basis" in resolution):  # a user who saw that decision meant another
            continue
        if _is_new_pair(resolution, written.get(id(resolution)), new_motions.get(index)):
            resolution["motion_index"] = index
            item["resolutions"] = [kept for kept in item["resolutions"] if kept is not derived.get(index)]


def _is_new_pair(resolution: Json, own_change: Change | None, change_of_motion: Change | None) -> bool:
    """Whether a correction brings a resolution and a motion together, and the page has not shown them apart."""
    if own_change is not None and own_change.seen is not None:
        return False
    if change_of_motion is not None:
        return resolution["text"] not in (change_of_motion.seen or ())
    return own_change is not None and own_change.action == "add"


def _recorded_motions(resolutions: Sequence[Json], motions: Sequence[Json]) -> list[int | None]:
    """The motion whose words each resolution repeats. A sole resolution may also record one without its own words."""
    moved = [
        PrintedMotion(0, 0, motion.get("kind", "original"), motion.get("outcome"), motion.get("text"), True)
        for motion in motions
    ]
    far = MAX_GAP_PARAGRAPHS + 1  # the paragraphs are not known, so being near is no evidence
    printed = [PrintedResolution(far, far, resolution["text"]) for resolution in resolutions]
    paired = pair_resolutions(moved, printed, nearby=len(printed))
    return pair_resolutions(moved, [PrintedResolution(1, 1, "")]) if paired == [None] else paired


def _record_motions(item: Json, new_motions: Sequence[int]) -> None:
    """Add a resolution for each motion that a correction has carried, if nothing else records it."""
    for index in new_motions:
        motion = item["motions"][index]
        if motion.get("text") and index not in _links(item):
            decision = {"text": motion["text"], "basis": "motion", "motion_index": index}
            insert_in_order(item["resolutions"], decision | {"where": motion.get("where", [])})
