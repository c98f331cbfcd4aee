"""Propose outlines from a paper's own styles: one for each group of blocks that are styled alike."""

from __future__ import annotations

from bisect import bisect
from collections import defaultdict
from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass
from itertools import islice, pairwise
from operator import attrgetter

from agendaparse.document import Block
from agendaparse.roles.outlines.numbers import HeadingNumber, parse_heading_number, step_between
from agendaparse.roles.outlines.styles import BlockStyle, body_style, style_of, title_of

MIN_HEADINGS = 2
MAX_TITLE_CHARS = 600  # the title of a planning application includes its whole description
MAX_UNNUMBERED_CHARS = 200
MAX_SMALL_STEP = 3  # a sequence that advances further has lost several headings, or is two sequences
MAX_STEP = 25
LOOK_BACK = 40  # candidates that may lie between two headings of a sequence
EDGE_TOLERANCE = 14.0  # points by which the left edges of headings of one level may differ
CENTRE_TOLERANCE = 8.0  # the same for the centres of centred headings

# The continuity of a number with the one before it.
NEXT_NUMBER, SMALL_GAP, LARGE_GAP = 1.0, 0.5, 0.1
REPEATED_NUMBER = -0.25  # a common misprint
UNRELATED_NUMBER, EARLIER_NUMBER = -1.5, -2.0


@dataclass(frozen=True, slots=True)
class HeadingCandidate:
    """A block read as a heading.

    Attributes:
        index: The position of the block.
        number: Its number, or None.
        title: Its title, without the number and without body text that runs on in the same block.
        style: The style of the title.
        left: Its left edge in points, number included; 0 without geometry.
        centre: The horizontal centre of its first line in points; 0 without geometry.
        level: 0 for an item, 1 for a sub-item.
    """

    index: int
    number: HeadingNumber | None
    title: str
    style: BlockStyle
    left: float
    centre: float = 0.0
    level: int = 0


@dataclass(frozen=True, slots=True)
class Proposal:
    """One possible outline of a paper.

    Attributes:
        source: What proposed it, in a few words.
        headings: Its headings in reading order.
    """

    source: str
    headings: tuple[HeadingCandidate, ...]


def describe_heading(blocks: Sequence[Block], index: int, *, numbered: bool = True) -> HeadingCandidate:
    """Read a block as a heading; with `numbered` false, digits at its start are part of the title."""
    block = blocks[index]
    title = title_of(block)
    label = block.label if block.label and not block.bullet else ""
    title = f"{label} {title}".lstrip()
    number = parse_heading_number(title) if numbered else None
    if number is not None and label and (own := parse_heading_number(label)) is not None:
        number = own  # "VIII" before "20 mph Zones" is not "VIII 20"
    title = title[number.end :] if number else title
    centre = block.lines[0].box.mid_x if block.lines else 0.0
    return HeadingCandidate(index, number, title.strip(), style_of(block), block.number_left or 0.0, centre)


def propose_by_style(
    blocks: Sequence[Block], exclude: Callable[[HeadingCandidate], bool] = lambda _: False
) -> list[Proposal]:
    """Propose an outline for each style of emphasised block.

    Args:
        blocks: The blocks of a paper in reading order.
        exclude: Whether a candidate cannot be a heading in this kind of paper, such as "RESOLVED" in minutes.

    Returns:
        The distinct outlines of two or more headings: numbered sequences first, then unnumbered styles.
    """
    body = body_style(blocks)
    emphasised = (
        describe_heading(blocks, index)
        for index, block in enumerate(blocks)
        if block.table is None
        and block.text
        and style_of(block).stands_out_from(body)
        and not _emphasises_first_word(block)
    )
    candidates = [one for one in emphasised if _can_be_title(one.title) and not exclude(one)]
    distinct: dict[tuple[HeadingCandidate, ...], Proposal] = {}
    for proposal in (*_numbered_outlines(candidates), *_unnumbered_outlines(candidates, blocks)):
        if len(proposal.headings) >= MIN_HEADINGS:
            distinct.setdefault(proposal.headings, proposal)
    return list(distinct.values())


def _emphasises_first_word(block: Block) -> bool:
    """Whether the emphasised opening of a block is only the first word of its sentence: "**Note** that ..."."""
    return block.lead[-1:].isalpha() and block.text[len(block.lead) :].lstrip()[:2].islower()


def _can_be_title(title: str) -> bool:
    return len(title) <= MAX_TITLE_CHARS and not starts_in_lower_case(title) and any(map(str.isalpha, title))


def starts_in_lower_case(text: str) -> bool:
    """Whether a text starts as a clause does; "e-Petitions" and "1st Report" may be titles."""
    return text[:2].islower() and text[:2].isalpha()


def _numbered_outlines(candidates: Sequence[HeadingCandidate]) -> Iterator[Proposal]:
    """The best sequence of each number shape and style, in one case and in any, at each left edge and at any."""
    numbered = [one for one in candidates if one.number is not None]
    groups: dict[tuple[str, BlockStyle, bool], list[HeadingCandidate]] = defaultdict(list)
    for one in candidates:
        if one.number is not None:
            groups[one.number.shape, one.style, True].append(one)
            groups[one.number.shape, one.style.ignoring_case(), False].append(one)
    edges = (group for members in groups.values() for group in (*_by_alignment(members), tuple(members)))
    for sequence in dict.fromkeys(map(best_sequence, dict.fromkeys(edges))):
        if len(sequence) >= MIN_HEADINGS:
            yield Proposal("numbered headings of one style", _with_gaps_filled(sequence, numbered))


def _with_gaps_filled(
    sequence: Sequence[HeadingCandidate], numbered: Sequence[HeadingCandidate]
) -> tuple[HeadingCandidate, ...]:
    """Add the headings in another style, at the same edge, that have a number which the sequence skips."""
    filled = [sequence[0]]
    for following in sequence[1:]:
        start = bisect(numbered, filled[-1].index, key=lambda one: one.index)
        for one in islice(numbered, start, start + LOOK_BACK):
            if one is following or continuity(filled[-1].number, following.number) == 1:
                break
            fits = continuity(filled[-1].number, one.number) == 1 and continuity(one.number, following.number) > 0
            if fits and abs(one.left - following.left) <= EDGE_TOLERANCE:
                filled.append(one)
        filled.append(following)
    return tuple(filled)


def _unnumbered_outlines(candidates: Sequence[HeadingCandidate], blocks: Sequence[Block]) -> Iterator[Proposal]:
    groups: dict[BlockStyle, list[HeadingCandidate]] = defaultdict(list)
    for one in candidates:
        block = blocks[one.index]
        has_list_label = block.label is not None and (block.position.hanging or not block.label[-1].isalnum())
        if not has_list_label and len(one.title) <= MAX_UNNUMBERED_CHARS:  # "14 Orchard Way" may be a title
            groups[one.style].append(describe_heading(blocks, one.index, numbered=False))
    for members in groups.values():
        for group in _by_alignment(members):
            numbers = [number for one in group if (number := parse_heading_number(one.title)) is not None]
            if sum(continuity(before, after) == 1 for before, after in pairwise(numbers)) < MIN_HEADINGS:
                yield Proposal("unnumbered headings of one style", group)


def _by_alignment(candidates: Sequence[HeadingCandidate]) -> list[tuple[HeadingCandidate, ...]]:
    """Cluster candidates by their left edge, and add the clusters of those that are centred on one line."""
    centred = (
        cluster
        for cluster in _clusters(candidates, attrgetter("centre"), CENTRE_TOLERANCE)
        if max(one.left for one in cluster) - min(one.left for one in cluster) > EDGE_TOLERANCE
    )
    return [*_clusters(candidates, attrgetter("left"), EDGE_TOLERANCE), *centred]


def _clusters(
    candidates: Sequence[HeadingCandidate], position: Callable[[HeadingCandidate], float], tolerance: float
) -> list[tuple[HeadingCandidate, ...]]:
    """Cluster candidates by a horizontal position; each cluster is in reading order."""
    clusters: list[list[HeadingCandidate]] = []
    for one in sorted(candidates, key=position):
        if not clusters or position(one) - position(clusters[-1][0]) > tolerance:
            clusters.append([])
        clusters[-1].append(one)
    return [tuple(sorted(cluster, key=attrgetter("index"))) for cluster in clusters]


def best_sequence(candidates: Sequence[HeadingCandidate]) -> tuple[HeadingCandidate, ...]:
    """The subsequence whose numbers count up best and never go back, by dynamic programming."""
    totals: list[float] = []
    previous: list[int | None] = []
    for position, one in enumerate(candidates):
        best, link = 0.0, None
        for earlier in range(max(0, position - LOOK_BACK), position):
            gain = continuity(candidates[earlier].number, one.number)
            if gain >= REPEATED_NUMBER and totals[earlier] + gain > best:
                best, link = totals[earlier] + gain, earlier
        totals.append(best)
        previous.append(link)
    sequence: list[HeadingCandidate] = []
    last: int | None = max(range(len(totals)), key=totals.__getitem__)
    while last is not None:
        sequence.append(candidates[last])
        last = previous[last]
    return tuple(reversed(sequence))


def continuity(before: HeadingNumber | None, after: HeadingNumber | None) -> float:
    """How well one number continues another, from 1 for the next number to -2 for a sequence that goes back."""
    step = step_between(before, after) if before is not None and after is not None else None
    if step is None or step > MAX_STEP:
        return UNRELATED_NUMBER
    if step <= 0:
        return EARLIER_NUMBER if step else REPEATED_NUMBER
    return NEXT_NUMBER if step == 1 else SMALL_GAP if step <= MAX_SMALL_STEP else LARGE_GAP
