"""Choose the item headings of minutes by their probabilities, and give each its number and level."""

from __future__ import annotations

from collections import Counter
from collections.abc import Sequence
from dataclasses import dataclass, replace
from typing import NamedTuple

from agendaparse.document import Block, Role, RoleName
from agendaparse.grammar.numbers.heading_numbers import step_between
from agendaparse.grammar.numbers.labels import Label
from agendaparse.grammar.numbers.references import find_reference
from agendaparse.roles.minutes.headings.features import (
    Candidate,
    add_word_features,
    context_features,
    find_candidates,
)
from agendaparse.roles.minutes.headings.meeting_pages import LISTED_ITEM
from agendaparse.roles.minutes.headings.titles import set_heading_number
from agendaparse.roles.minutes.headings.weights import weights
from agendaparse.roles.outlines import HeadingCandidate, continuity, describe_heading
from agendaparse.roles.outlines.examples import propose_by_example

LIKELY = 0.5  # the probability from which a candidate is a heading


class ScoredBlock(NamedTuple):
    """A candidate for a heading, the probability that it is one, and whether it was chosen."""

    block: Block
    probability: float
    chosen: bool

    @property
    def doubt(self) -> float:
        """The probability that the decision on it is wrong."""
        return 1 - self.probability if self.chosen else self.probability


@dataclass(frozen=True, slots=True)
class HeadingScores:
    """The candidates for the headings of one set of minutes, in reading order."""

    candidates: tuple[ScoredBlock, ...] = ()

    @property
    def confidence(self) -> float:
        """The F1 that the chosen headings have if the probabilities are right; 1 if there is no candidate."""
        chosen = [one.probability for one in self.candidates if one.chosen]
        total = len(chosen) + sum(one.probability for one in self.candidates)
        return 2 * sum(chosen) / total if total else 1.0


def mark_headings(blocks: Sequence[Block]) -> HeadingScores:
    """Find the item headings and give them their role, number and level.

    What the source states is not scored: the rows of a saved page's table of items, and the subjects of forms and of
    tables of decisions.

    Args:
        blocks: The blocks in reading order, with the roles that do not depend on the headings.
    """
    stated = {index: block for index, block in enumerate(blocks) if block.has_role(RoleName.ITEM)}
    is_listed = any(block.role is LISTED_ITEM for block in stated.values())
    candidates = [] if is_listed else find_candidates(blocks)
    chance = _with_examples(blocks, candidates, score(candidates)) | dict.fromkeys(stated, 1.0)
    found = _with_numbers(blocks, [one.heading for one in candidates if chance[one.heading.index] >= LIKELY])
    chosen = {one.index: one for one in found} | {
        index: replace(describe_heading(blocks, index), number=block.number) for index, block in stated.items()
    }
    for one in _with_levels(blocks, [chosen[index] for index in sorted(chosen)]):
        block = blocks[one.index]
        block.level = one.level
        if one.index not in stated:
            set_heading_number(block, one.number)
            block.set_role(Role(RoleName.ITEM, "scored as a likely heading", RoleName.PARAGRAPH))
    return HeadingScores(tuple(ScoredBlock(blocks[at], chance[at], at in chosen) for at in sorted(chance)))


def score(candidates: Sequence[Candidate]) -> dict[int, float]:
    """The probability that each candidate is a heading, by its position among the blocks."""
    if not candidates:
        return {}
    fitted = weights()
    add_word_features(candidates, fitted.words)
    first = [fitted.first_pass.probability(one.features) for one in candidates]
    return {
        one.heading.index: probability and fitted.second_pass.probability(one.features | context)
        for one, probability, context in zip(candidates, first, context_features(candidates, first), strict=True)
    }


def _with_examples(
    blocks: Sequence[Block], candidates: Sequence[Candidate], chance: dict[int, float]
) -> dict[int, float]:
    """Make certain the headings that are like a profile's example, and rule out those of another series among them."""
    proposals = propose_by_example(blocks, lambda one: one.index not in chance)
    if not proposals:
        return chance
    like = max((one.headings for one in proposals), key=lambda found: sum(chance.get(one.index, 0) for one in found))
    shapes = {one.shape for one in like} - {""}
    among = range(like[0].index, len(blocks))
    others = [one.heading.index for one in candidates if one.heading.index in among and one.heading.shape not in shapes]
    return chance | dict.fromkeys(others, 0.0) | {one.index: 1.0 for one in like if one.index in chance}


def _with_numbers(blocks: Sequence[Block], headings: Sequence[HeadingCandidate]) -> list[HeadingCandidate]:
    """Remove each number that is only the start of a title, as in "3 Mills Way" among unnumbered headings."""
    shapes = Counter(one.shape for one in headings)
    labelled = sum(blocks[one.index].number is not None for one in headings)
    found = []
    for at, one in enumerate(headings):
        block, number = blocks[one.index], one.number
        if number is not None and not (block.number is not None and (number.style or block.position.hanging)):
            others = [other.number for other in headings[max(0, at - 3) : at + 4] if other is not one and other.number]
            counts = any(max(continuity(number, other), continuity(other, number)) > 0 for other in others)
            if block.number is not None:
                is_number = counts or 2 * labelled > len(headings)
            else:
                is_code = number.value[0].isalpha() and len(number.parts) > 1  # "FIN-2031.8"
                is_usual = counts or is_code or 2 * shapes[one.shape] > len(headings) or bool(number.style)
                is_number = is_usual and (counts or bool(one.title)) and find_reference(number.value) is None
            number = number if is_number else None
        found.append(one if number is one.number else replace(one, number=None))
    return found


def _with_levels(blocks: Sequence[Block], headings: Sequence[HeadingCandidate]) -> list[HeadingCandidate]:
    """Mark as sub-items the headings whose numbers extend that of the item above them, or count afresh under it."""
    found: list[HeadingCandidate] = []
    parent: HeadingCandidate | None = None
    for at, one in enumerate(headings):
        is_part = False
        if parent is not None and parent.number is not None and one.number is not None:
            if found[-1].level and _step(found[-1], one) == 1 and not _extends(found[-1].number, parent.number):
                is_part = _step(parent, one) != 1 or (one.column, one.emphasis) != (parent.column, parent.emphasis)
            else:
                is_part = _extends(one.number, parent.number) or _counts_afresh(parent, one, headings[at + 1 :])
        found.append(replace(one, level=int(is_part)))
        parent = parent if is_part or one.number is None else one
    return found


def _step(before: HeadingCandidate, after: HeadingCandidate) -> int | None:
    return step_between(before.number, after.number) if before.number and after.number else None


def _extends(number: Label | None, parent: Label) -> bool:
    return number is not None and number.is_under(parent) and number.value.startswith(parent.value.removesuffix(".0"))


def _counts_afresh(parent: HeadingCandidate, one: HeadingCandidate, later: Sequence[HeadingCandidate]) -> bool:
    """Whether a heading starts a series inside an item, rather than the items of another part of the meeting."""
    if one.number is None or one.number.kind in ("letter", "roman"):
        return one.shape != parent.shape
    if one.number.parts != (1,):
        return False
    return one.shape != parent.shape or one.index == parent.index + 1 or one.emphasis < parent.emphasis
