"""Score outlines as a whole and choose the best."""

from __future__ import annotations

import math
from bisect import bisect
from collections import Counter
from collections.abc import Callable, Iterable, Sequence
from dataclasses import replace
from itertools import accumulate, pairwise

from agendaparse.document import Block
from agendaparse.extractors.common.outlines.candidates import EDGE_TOLERANCE, HeadingCandidate
from agendaparse.extractors.common.outlines.examples import BY_EXAMPLE, example_bonus
from agendaparse.extractors.common.outlines.proposals import CENTRE_TOLERANCE, Proposal
from agendaparse.extractors.common.outlines.series import continuity
from agendaparse.extractors.common.outlines.styles import BlockStyle, body_style
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.numbers.labels import Label
from agendaparse.readings import Choice, Reading, choose

# The evidence that one heading adds to its outline.
IN_SEQUENCE = 1.5  # times the continuity of its number
EMPHASISED = 0.75
USUAL_TITLE = 0.75
SENTENCE = -1.0
REPEATED_TITLE = -1.0  # a label such as "Reasons" recurs, a title does not
NOTHING_UNDER = -1.0  # an unnumbered heading directly above the next is an entry in a list
ODD_ONE_OUT = -0.5  # for each of style, left edge and numbering in which it differs from most headings

MIN_SCORE = 1.0  # below this an outline from styles is too weak to be used
MIN_MARGIN = 0.5  # by which an outline from styles must beat the rules
MAX_IRREGULAR_SHARE = 0.25  # of the headings of an outline that may be misprinted
MIN_RUN_IN_CHARS = 20  # of the text that follows a title in the same block
MAX_PHRASE_CHARS = 80  # a longer title that ends with a full stop is a sentence

_FINITE_VERB = regex.compile(r"\b(?:was|were|had|has|have|would|been|said|asked|reported|noted|agreed|advised)\b")

TitleTest = Callable[[str], object]
Headings = tuple[HeadingCandidate, ...]


def choose_outline(
    blocks: Sequence[Block],
    by_rules: Proposal,
    challengers: Iterable[Proposal],
    *,
    is_usual_title: TitleTest,
) -> Choice[Headings]:
    """Keep the outline of the rules unless another scores clearly higher.

    Args:
        blocks: The blocks that the outlines refer to.
        by_rules: What the rules for this kind of paper found; it may have no headings.
        challengers: Other outlines, usually from `propose_by_style`.
        is_usual_title: Whether a title is common in this kind of paper, as "Background" is in reports.
    """
    scorer = _Scorer(blocks, is_usual_title)
    challengers = list(challengers)
    by_example = [one for one in challengers if one.source == BY_EXAMPLE]

    def scored(one: Proposal) -> Reading[Headings]:
        return Reading(one.source, one.headings, scorer.score(one.headings) + example_bonus(one.headings, by_example))

    def lead_needed(headings: Headings) -> float:
        keeps_all = set(_key(rules.value)) <= set(_key(headings))  # which risks little, so any lead is enough
        return max(MIN_SCORE - rules.score, 0.0 if keeps_all else MIN_MARGIN)

    rules = scored(by_rules)
    rivals = (_completed(one, by_rules) for one in challengers if not _is_nested(one, rules))
    distinct = {_key(one.headings): one for one in rivals}
    distinct.pop(_key(rules.value), None)
    return choose([rules, *map(scored, distinct.values())], lead=lead_needed)


def score_outline(blocks: Sequence[Block], headings: Sequence[HeadingCandidate], *, is_usual_title: TitleTest) -> float:
    """Score one outline; 0 means no evidence, and ten numbered bold headings of a whole paper score about 7."""
    return _Scorer(blocks, is_usual_title).score(headings)


def _key(headings: Headings) -> tuple[tuple[int, str | None], ...]:
    return tuple((one.index, one.number.value if one.number else None) for one in headings)


def _mostly_agree(challenger: Proposal, by_rules: Proposal) -> bool:
    """Whether the rules found at least half of a challenger's headings too."""
    found = {one.index for one in by_rules.headings}
    return 2 * sum(one.index in found for one in challenger.headings) >= len(challenger.headings)


def _is_nested(challenger: Proposal, by_rules: Reading[Headings]) -> bool:
    """Whether a challenger is a list within one section of a credible outline, or the subdivisions of its sections.

    The last section only counts if the outline is numbered: unnumbered headings above a list may be a title block.
    """
    parents = {one.number.parts for one in by_rules.value if one.number is not None}
    parts = sum(one.number is not None and one.number.parts[:-1] in parents for one in challenger.headings)
    if 2 * parts > len(challenger.headings) and by_rules.score >= MIN_SCORE:
        return True
    before = sum(one.index < challenger.headings[0].index for one in by_rules.value)
    after = sum(one.index > challenger.headings[-1].index for one in by_rules.value)
    enclosed = before > 1 and before + after == len(by_rules.value)
    return enclosed and by_rules.score >= MIN_SCORE and (after > 0 or by_rules.value[-1].number is not None)


def _completed(challenger: Proposal, by_rules: Proposal) -> Proposal:
    """Add to a challenger the irregular headings that the rules found, if both are mostly the same outline.

    One style misses a heading whose bold was forgotten or whose number is misprinted, and would score higher for it.
    Where the rules found many more headings, only those that fit the challenger's sequence are added.
    """
    if not _mostly_agree(challenger, by_rules):
        return challenger
    own = challenger.headings
    indices = [one.index for one in own]
    taken = set(indices)
    titles = Counter(one.title for one in by_rules.headings)
    others = [one for one in by_rules.headings if one.index not in taken and (one.number or titles[one.title] == 1)]
    few = len(others) <= 1 + MAX_IRREGULAR_SHARE * len(own)
    added = []
    for one in others:
        position = bisect(indices, one.index)
        before, after = own[position - 1] if position else None, own[position] if position < len(own) else None
        if (few and (one.number is None) == (own[0].number is None)) or _fits(before, one, after):
            added.append(one)
    return replace(challenger, headings=tuple(sorted([*own, *added], key=lambda one: one.index)))


def _fits(before: HeadingCandidate | None, one: HeadingCandidate, after: HeadingCandidate | None) -> bool:
    """Whether a heading's number lies between those of its neighbours; without a number it must be at either end."""
    if one.number is None:
        return before is None or after is None
    pairs = ((before, one), (one, after))
    return all(continuity(a.number, b.number) > 0 for a, b in pairs if a is not None and b is not None)


class _Scorer:
    """Scores the outlines of one paper."""

    def __init__(self, blocks: Sequence[Block], is_usual_title: TitleTest) -> None:
        self._body = body_style(blocks)
        self._offsets = [0, *accumulate(len(block.text) for block in blocks)]
        self._is_usual_title = is_usual_title

    def score(self, headings: Sequence[HeadingCandidate]) -> float:
        """The summed evidence over the square root of the number of headings, scaled by how much they span.

        The square root lets a further good heading raise the score, while many weak ones cannot outweigh a few strong.
        """
        if not headings:
            return 0.0
        evidence = _sequence_evidence(headings) + self._title_evidence(headings) + self._style_evidence(headings)
        evidence += NOTHING_UNDER * sum(not a.number and self._is_empty(a, b) for a, b in pairwise(headings))
        return evidence / math.sqrt(len(headings)) * (1 + self._span(headings)) / 2

    def _is_empty(self, heading: HeadingCandidate, following: HeadingCandidate) -> bool:
        """Whether a heading has no text before the next, in a block of its own or after its title."""
        length = self._offsets[heading.index + 1] - self._offsets[heading.index]
        return following.index == heading.index + 1 and length < len(heading.title) + MIN_RUN_IN_CHARS

    def _title_evidence(self, headings: Sequence[HeadingCandidate]) -> float:
        counts = Counter(one.title for one in headings if one.title)
        evidence = REPEATED_TITLE * (counts.total() - len(counts))
        for title in counts:
            if _title_reads_as_prose(title):
                evidence += SENTENCE
            elif self._is_usual_title(title[:MAX_PHRASE_CHARS]):
                evidence += USUAL_TITLE
        return evidence

    def _style_evidence(self, headings: Sequence[HeadingCandidate]) -> float:
        emphasised = sum(one.style.stands_out_from(self._body) for one in headings)
        styles: Counter[BlockStyle] = Counter(one.style.ignoring_case() for one in headings)
        misaligned = min(
            _count_outliers([one.left for one in headings], EDGE_TOLERANCE),
            _count_outliers([one.centre for one in headings], CENTRE_TOLERANCE) if headings[0].centre else math.inf,
        )
        return EMPHASISED * emphasised + ODD_ONE_OUT * (len(headings) - max(styles.values()) + misaligned)

    def _span(self, headings: Sequence[HeadingCandidate]) -> float:
        """The share of the text that lies under the headings, taking the last section to be of average length."""
        between = self._offsets[headings[-1].index] - self._offsets[headings[0].index]
        return min(1.0, between * len(headings) / max(1, len(headings) - 1) / max(1, self._offsets[-1]))


def _count_outliers(positions: Sequence[float], tolerance: float) -> int:
    median = sorted(positions)[len(positions) // 2]
    return sum(abs(position - median) > tolerance for position in positions)


def _sequence_evidence(headings: Sequence[HeadingCandidate]) -> float:
    numbers = [one.number for one in headings if one.number is not None]
    unnumbered = len(headings) - len(numbers)
    in_sequence = sum(continuity(before, after) for before, after in pairwise(_without_misprints(numbers)))
    return IN_SEQUENCE * in_sequence + ODD_ONE_OUT * min(unnumbered, len(numbers))


def _without_misprints(numbers: Sequence[Label]) -> list[Label]:
    """Leave out each single number that its neighbours count past, as in "55, 6, 57"."""
    kept = list(numbers[:1])
    for number, following in pairwise(numbers[1:]):
        fits = continuity(kept[-1], number) > 0 and continuity(number, following) > 0
        if fits or continuity(kept[-1], following) <= 0:
            kept.append(number)
    return [*kept, *numbers[1:][-1:]]


def _title_reads_as_prose(title: str) -> bool:
    if title.startswith("To "):  # "To approve the minutes of the last meeting."
        return False
    stopped = title[-1] in ";," or (title[-1] == "." and len(title) > MAX_PHRASE_CHARS and not title.isupper())
    return stopped or _FINITE_VERB.search(title) is not None
