"""Keep each decision of a corrected minute once, and with its vote.

A correction may add what the parser now finds in other words, and a resolution may exist only because of a motion that
is corrected.
"""

from __future__ import annotations

from collections.abc import Container, Mapping, Sequence
from typing import Final

from agendaparse.corrections.find import MIN_SIMILARITY, Found, Json, Steps, insert_in_order, is_nearby, overlap
from agendaparse.grammar.debates.pairing import (
    MAX_GAP_PARAGRAPHS,
    STEM_LETTERS,
    PrintedMotion,
    PrintedResolution,
    is_conduct_of_debate,
    pair_resolutions,
)
from agendaparse.grammar.decisions.paragraph_kinds import is_only_verb
from agendaparse.grammar.numbers.labels import BULLET, parse_label
from agendaparse.grammar.text import words_in

MIN_SHARE_IN_PLACE: Final = 0.5  # of the words of the shorter of two decisions that are printed in one place

_FORMAL_WORDS: Final = frozenset(
    "a agreed an and be cllr committee council councillor for is it members of resolved that the to was were".split()
)


def is_resolution(steps: Steps) -> bool:
    """Whether a path is that of a resolution."""
    return steps[-2:-1] == ("resolutions",)


def narrow_to_basis(known: list[Found], sought: Found) -> tuple[list[Found], Found]:
    """Return the resolutions or actions that a saved one may be, and the saved one with its present path.

    "The report was noted" recurs from item to item, so one with another basis must be the same decision in the same
    place. A record that was saved without a basis had a cue, and its index counted only such records.
    """
    if "basis" not in sought.record:
        cued = [
            resolution.steps
            for resolution in known
            if resolution.steps[:-1] == sought.steps[:-1] and _basis(resolution.record) == "cue"
        ]
        sought = Found(
            next((steps for at, steps in enumerate(cued) if at == sought.steps[-1]), sought.steps), sought.record
        )
    return [
        resolution
        for resolution in known
        if _basis(resolution.record) == _basis(sought.record)
        or (is_nearby(resolution, sought) and _repeats(resolution, sought))
    ], sought


def with_current_text(known: Sequence[Found], sought: Found) -> Found:
    """Give a saved resolution the text that it has now, if it has gained its subject or lost the next point.

    A minute may say "to pay" several times. Without positions, only the index tells them apart.
    """
    saved = str(sought.record.get("text") or "")
    same = [found for found in known if is_nearby(found, sought) and _is_same_decision(saved, found.record["text"])]
    if len(same) > 1:
        same = [found for found in same if found.steps == sought.steps]
    return Found(sought.steps, sought.record | {"text": same[0].record["text"]}) if same else sought


def _is_same_decision(saved: str, now: str) -> bool:
    if saved.startswith(f"{now} "):
        return parse_label(saved.removeprefix(f"{now} ")) is not None
    return saved == now or (is_only_verb(saved) and now.endswith(saved))


def drop_outdated_bullets(record: Json) -> None:
    """Remove the bulleted clauses of a resolution or recommendation, if its corrected text lacks any of them."""
    clauses = record.get("clauses", ())
    if any(clause["label"] == BULLET and clause["text"] not in record["text"] for clause in clauses):
        record["clauses"] = []


def repeated_by(written: Found, known: Sequence[Found]) -> tuple[Found, ...]:
    """The decisions without a cue, in the same minute, that a resolution from a correction records too."""
    others = [
        decision for decision in known if decision.steps[:-1] == written.steps[:-1] and _basis(decision.record) != "cue"
    ]
    others = [decision for decision in others if is_nearby(decision, written)]
    # A user who could see the decision in that place, and still added one, meant another.
    is_in_place = "basis" not in written.record and len(others) == 1 and overlap(others[0].where, written.where) > 0
    return tuple(
        decision
        for decision in others
        if _repeats(decision, written, MIN_SHARE_IN_PLACE if is_in_place else MIN_SIMILARITY)
    )


def _basis(resolution: Json) -> str:
    return resolution.get("basis") or "cue"


def _repeats(decision: Found, other: Found, min_share: float = MIN_SIMILARITY) -> bool:
    """Whether one decision has most of the words of the other, unless each has a name or number of its own."""
    words = [words_in(str(found.record.get("text") or "")) for found in (decision, other)]
    ours, theirs = map(_stems, words)
    particulars = (_stems([word for word in some[1:] if not word.islower()]) for some in words)
    if not (ours and theirs) or all(own - (ours & theirs) for own in particulars):
        return words[0] == words[1]
    return len(ours & theirs) >= min_share * min(len(ours), len(theirs))


def _stems(words: Sequence[str]) -> set[str]:
    kept = {word.casefold() for word in words} - _FORMAL_WORDS
    return {word.removesuffix("ed").rstrip("es")[:STEM_LETTERS] if word.isalpha() else word for word in kept}


def follow_motions(item: Json, parsed: Sequence[tuple[Json, Json]], written: Mapping[int, str]) -> None:
    """Make the resolutions of a corrected minute agree with its motions, in place.

    Args:
        item: The minute, with valid values.
        parsed: Each motion that it had before the corrections, with a copy of its fields at that time.
        written: The action of each correction, by the `id` of its record.
    """
    positions = {id(motion): at for at, motion in enumerate(item["motions"]) if motion.get("outcome") == "carried"}
    kept = []
    for resolution in item["resolutions"]:
        if (index := resolution.get("motion_index")) is not None:
            motion, before = parsed[int(index)] if int(index) < len(parsed) else ({}, {})
            resolution["motion_index"] = positions.get(id(motion))
            if _is_derived(resolution, written):
                if id(motion) not in positions:
                    continue
                if motion["text"] and motion["text"] != before["text"]:
                    resolution.update(text=motion["text"], clauses=[])
        kept.append(resolution)
    item["resolutions"] = kept
    decided = {id(motion) for motion, before in parsed if _decides(before)}
    new = [at for at, motion in enumerate(item["motions"]) if id(motion) in written and id(motion) not in decided]
    _pair(item, new, written)
    _record_motions(item, new)


def _is_derived(resolution: Json, written: Container[int]) -> bool:
    """Whether a resolution only repeats its motion."""
    return _basis(resolution) == "motion" and id(resolution) not in written


def _decides(motion: Json) -> bool:
    is_business = motion.get("kind") != "amendment" and not is_conduct_of_debate(motion.get("text") or "")
    return is_business and motion.get("outcome") == "carried"


def _pair(item: Json, new_motions: Container[int], written: Mapping[int, str]) -> None:
    """Link resolutions to motions, where one of the two comes from a correction."""
    derived = {
        resolution.get("motion_index"): resolution
        for resolution in item["resolutions"]
        if _is_derived(resolution, written)
    }
    printed = [resolution for resolution in item["resolutions"] if not _is_derived(resolution, written)]
    free = [resolution for resolution in printed if resolution.get("motion_index") is None]
    taken = {resolution.get("motion_index") for resolution in printed}
    motions: list[Json] = [{} if at in taken else motion for at, motion in enumerate(item["motions"])]
    for resolution, index in zip(free, _recorded_motions(free, motions), strict=True):
        is_new = index in new_motions or written.get(id(resolution)) == "add"
        was_seen = index in derived and "basis" in resolution  # so the user meant another decision
        if index is not None and is_new and not was_seen:
            resolution["motion_index"] = index
            item["resolutions"] = [kept for kept in item["resolutions"] if kept is not derived.get(index)]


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
    links = {resolution.get("motion_index") for resolution in item["resolutions"]}
    for index in new_motions:
        motion = item["motions"][index]
        if _decides(motion) and motion.get("text") and index not in links:
            decision = {"text": motion["text"], "basis": "motion", "motion_index": index}
            insert_in_order(item["resolutions"], decision | {"where": motion.get("where", [])})
