"""Propose outlines from a paper's own styles: one for each group of blocks that are styled alike."""

from bisect import bisect
from collections import defaultdict
from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass
from itertools import islice, pairwise
from operator import attrgetter

from agendaparse.document import Block
from agendaparse.extractors.common.outlines.candidates import EDGE_TOLERANCE, HeadingCandidate, describe_heading
from agendaparse.extractors.common.outlines.series import continuity, find_series
from agendaparse.extractors.common.outlines.styles import BlockStyle, body_style, style_of
from agendaparse.grammar.numbers.heading_numbers import parse_number
from agendaparse.utils.grouping import group_consecutive

MIN_HEADINGS = 2
MAX_TITLE_CHARS = 600  # the title of a planning application includes its whole description
MAX_UNNUMBERED_CHARS = 200
LOOK_BACK = 40  # candidates that may lie between two headings of a sequence
CENTRE_TOLERANCE = 8.0  # points by which the centres of centred headings may differ


@dataclass(frozen=True, slots=True)
class Proposal:
    """One possible outline of a paper.

    Attributes:
        source: What proposed it, in a few words.
        headings: Its headings in reading order.
    """

    source: str
    headings: tuple[HeadingCandidate, ...]


def propose_by_style(blocks: Sequence[Block]) -> list[Proposal]:
    """Propose an outline for each style of emphasised block.

    Args:
        blocks: The blocks of a paper in reading order.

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
    candidates = [candidate for candidate in emphasised if _can_be_title(candidate.title)]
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
    numbered = [candidate for candidate in candidates if candidate.number is not None]
    groups: dict[tuple[str, BlockStyle, bool], list[HeadingCandidate]] = defaultdict(list)
    for candidate in candidates:
        if candidate.number is not None:
            groups[candidate.number.shape, candidate.style, True].append(candidate)
            groups[candidate.number.shape, candidate.style.ignoring_case(), False].append(candidate)
    edges = (group for members in groups.values() for group in (*_by_alignment(members), tuple(members)))
    sequences = (find_series(group, ascending=True)[0] for group in dict.fromkeys(edges) if len(group) >= MIN_HEADINGS)
    for sequence in dict.fromkeys(map(tuple, sequences)):
        if len(sequence) >= MIN_HEADINGS:
            yield Proposal("numbered headings of one style", _with_gaps_filled(sequence, numbered))


def _with_gaps_filled(
    sequence: Sequence[HeadingCandidate], numbered: Sequence[HeadingCandidate]
) -> tuple[HeadingCandidate, ...]:
    """Add the headings in another style, at the same edge, that have a number which the sequence skips."""
    filled = [sequence[0]]
    for following in sequence[1:]:
        start = bisect(numbered, filled[-1].index, key=lambda heading: heading.index)
        for candidate in islice(numbered, start, start + LOOK_BACK):
            if candidate is following or continuity(filled[-1].number, following.number) == 1:
                break
            fits = (
                continuity(filled[-1].number, candidate.number) == 1
                and continuity(candidate.number, following.number) > 0
            )
            if fits and abs(candidate.left - following.left) <= EDGE_TOLERANCE:
                filled.append(candidate)
        filled.append(following)
    return tuple(filled)


def _unnumbered_outlines(candidates: Sequence[HeadingCandidate], blocks: Sequence[Block]) -> Iterator[Proposal]:
    groups: dict[BlockStyle, list[HeadingCandidate]] = defaultdict(list)
    for candidate in candidates:
        block = blocks[candidate.index]
        has_list_label = block.label is not None and (block.position.hanging or not block.label[-1].isalnum())
        if not has_list_label and len(candidate.title) <= MAX_UNNUMBERED_CHARS:  # "14 Orchard Way" may be a title
            groups[candidate.style].append(describe_heading(blocks, candidate.index, numbered=False))
    for members in groups.values():
        for group in _by_alignment(members):
            numbers = [number for heading in group if (number := parse_number(heading.title)) is not None]
            if sum(continuity(before, after) == 1 for before, after in pairwise(numbers)) < MIN_HEADINGS:
                yield Proposal("unnumbered headings of one style", group)


def _by_alignment(candidates: Sequence[HeadingCandidate]) -> list[tuple[HeadingCandidate, ...]]:
    """Cluster candidates by their left edge, and add the clusters of those that are centred on one line."""
    centred = (
        cluster
        for cluster in _clusters(candidates, attrgetter("centre"), CENTRE_TOLERANCE)
        if max(candidate.left for candidate in cluster) - min(candidate.left for candidate in cluster) > EDGE_TOLERANCE
    )
    return [*_clusters(candidates, attrgetter("left"), EDGE_TOLERANCE), *centred]


def _clusters(
    candidates: Sequence[HeadingCandidate], position: Callable[[HeadingCandidate], float], tolerance: float
) -> list[tuple[HeadingCandidate, ...]]:
    """Cluster candidates by a horizontal position; each cluster is in reading order."""
    in_order = sorted(candidates, key=position)
    clusters = group_consecutive(
        in_order, lambda cluster, candidate: position(candidate) - position(cluster[0]) <= tolerance
    )
    return [tuple(sorted(cluster, key=attrgetter("index"))) for cluster in clusters]
