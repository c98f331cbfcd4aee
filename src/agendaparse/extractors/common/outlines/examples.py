"""Propose outlines from the examples of item headings in a profile.

Unlike the outlines of `propose_by_style`, these need no emphasis.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence

from agendaparse.document import Block
from agendaparse.extractors.common.outlines.candidates import EDGE_TOLERANCE, HeadingCandidate, describe_heading
from agendaparse.extractors.common.outlines.proposals import MAX_TITLE_CHARS, MAX_UNNUMBERED_CHARS, Proposal
from agendaparse.extractors.common.outlines.series import find_series
from agendaparse.extractors.common.outlines.styles import BlockStyle, body_style
from agendaparse.grammar.listed import EXAMPLE_TITLES
from agendaparse.grammar.numbers.examples import match_example_number
from agendaparse.grammar.vocabulary import active

BY_EXAMPLE = "headings like the profile's example"  # the source of these proposals
LIKE_EXAMPLE = 4.0  # added to the score of an outline whose headings all resemble an example


def propose_by_example(
    blocks: Sequence[Block], exclude: Callable[[HeadingCandidate], bool] = lambda _: False
) -> list[Proposal]:
    """Propose the headings that are numbered like an example, and those that are styled like one without a number."""
    if not active().item_examples:
        return []
    indices = [index for index, block in enumerate(blocks) if block.table is None and block.text]
    outlines = [*_numbered_like_example(blocks, indices, exclude), *_styled_like_example(blocks, indices, exclude)]
    return [Proposal(BY_EXAMPLE, one) for one in dict.fromkeys(outlines) if one]


def example_bonus(headings: Sequence[HeadingCandidate], by_example: Sequence[Proposal]) -> float:
    """The score that an outline gains by agreeing with one that the examples proposed."""
    indices = {one.index for one in headings} if by_example else set()
    others = ({one.index for one in proposal.headings} for proposal in by_example)
    return LIKE_EXAMPLE * max((len(indices & other) / len(indices | other) for other in others), default=0.0)


def _numbered_like_example(
    blocks: Sequence[Block], indices: Sequence[int], exclude: Callable[[HeadingCandidate], bool]
) -> Iterator[tuple[HeadingCandidate, ...]]:
    """The best sequence in each style, or only in the example's own style if its title is printed too."""
    found = (describe_heading(blocks, index) for index in indices if match_example_number(blocks[index].full_text))
    numbered = [one for one in found if one.number and _is_title(one.title) and not exclude(one)]
    printed = [one for one in numbered if one.title in EXAMPLE_TITLES]
    for style in dict.fromkeys(one.style.ignoring_case() for one in printed or numbered):
        yield tuple(find_series([one for one in numbered if one.style.ignoring_case() == style], ascending=True)[0])


def _styled_like_example(
    blocks: Sequence[Block], indices: Sequence[int], exclude: Callable[[HeadingCandidate], bool]
) -> Iterator[tuple[HeadingCandidate, ...]]:
    """For each unnumbered example that is printed, the blocks in its style at its left edge."""
    candidates = (describe_heading(blocks, index, numbered=False) for index in indices)
    short = [one for one in candidates if 0 < len(one.title) <= MAX_UNNUMBERED_CHARS]
    examples: dict[BlockStyle, HeadingCandidate] = {}
    for one in short:
        if one.title in EXAMPLE_TITLES:
            examples.setdefault(one.style, one)
    for style, example in examples.items():
        alike = [one for one in short if one.style == style and abs(one.left - example.left) <= EDGE_TOLERANCE]
        if style == body_style(blocks):  # only the lack of punctuation marks a plain heading
            alike = [one for one in alike if one.index >= example.index and _is_phrase(one.title)]
        yield tuple(one for one in alike if one is example or not exclude(one))


def _is_title(text: str) -> bool:
    return len(text) <= MAX_TITLE_CHARS and not text[:2].islower()


def _is_phrase(title: str) -> bool:
    return title[0].isupper() and title[-1] not in ".,;" and ":" not in title
