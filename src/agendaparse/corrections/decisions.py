"""Keep each decision of a corrected minute once. A correction may add what the parser now finds in other words."""

from collections.abc import Sequence
from typing import Final

from agendaparse.corrections.find import MIN_SIMILARITY, Found, Json, Steps, is_nearby, overlap
from agendaparse.grammar.debates.pairing import STEM_LETTERS
from agendaparse.grammar.decisions.paragraph_kinds import is_only_verb
from agendaparse.grammar.numbers.labels import parse_label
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
            if resolution.steps[:-1] == sought.steps[:-1] and basis_of(resolution.record) == "cue"
        ]
        sought = Found(
            next((steps for at, steps in enumerate(cued) if at == sought.steps[-1]), sought.steps), sought.record
        )
    return [
        resolution
        for resolution in known
        if basis_of(resolution.record) == basis_of(sought.record)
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


def repeated_by(written: Found, known: Sequence[Found]) -> tuple[Found, ...]:
    """The decisions without a cue, in the same minute, that a resolution from a correction records too."""
    others = [
        decision
        for decision in known
        if decision.steps[:-1] == written.steps[:-1] and basis_of(decision.record) != "cue"
    ]
    others = [decision for decision in others if is_nearby(decision, written)]
    # A user who could see the decision in that place, and still added one, meant another.
    is_in_place = "basis" not in written.record and len(others) == 1 and overlap(others[0].where, written.where) > 0
    return tuple(
        decision
        for decision in others
        if _repeats(decision, written, MIN_SHARE_IN_PLACE if is_in_place else MIN_SIMILARITY)
    )


def basis_of(resolution: Json) -> str:
    """The basis of a decision or action. Those of early versions had none, and all had a cue."""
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
