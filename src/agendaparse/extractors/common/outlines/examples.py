"""Propose outlines from the examples of item headings in a profile.

Unlike the outlines of `propose_by_style`, these need no emphasis.
"""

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
    return [Proposal(BY_EXAMPLE, outline) for outline in dict.fromkeys(outlines) if outline]


def example_bonus(headings: Sequence[HeadingCandidate], by_example: Sequence[Proposal]) -> float:
    """The score that an outline gains by agreeing with one that the examples proposed."""
    indices = {heading.index for heading in headings} if by_example else set()
    others = ({heading.index for heading in proposal.headings} for proposal in by_example)
    return LIKE_EXAMPLE * max((len(indices & other) / len(indices | other) for other in others), default=0.0)


def _numbered_like_example(
    blocks: Sequence[Block], indices: Sequence[int], exclude: Callable[[HeadingCandidate], bool]
) -> Iterator[tuple[HeadingCandidate, ...]]:
    """The best sequence in each style, or only in the example's own style if its title is printed too."""
    found = (describe_heading(blocks, index) for index in indices if match_example_number(blocks[index].full_text))
    numbered = [
        candidate for candidate in found if candidate.number and _is_title(candidate.title) and not exclude(candidate)
    ]
    printed = [candidate for candidate in numbered if candidate.title in EXAMPLE_TITLES]
    for style in dict.fromkeys(candidate.style.ignoring_case() for candidate in printed or numbered):
        alike = [candidate for candidate in numbered if candidate.style.ignoring_case() == style]
        yield tuple(find_series(alike, ascending=True)[0])


def _styled_like_example(
    blocks: Sequence[Block], indices: Sequence[int], exclude: Callable[[HeadingCandidate], bool]
) -> Iterator[tuple[HeadingCandidate, ...]]:
    """For each unnumbered example that is printed, the blocks in its style at its left edge."""
    candidates = (describe_heading(blocks, index, numbered=False) for index in indices)
    short = [candidate for candidate in candidates if 0 < len(candidate.title) <= MAX_UNNUMBERED_CHARS]
    examples: dict[BlockStyle, HeadingCandidate] = {}
    for candidate in short:
        if candidate.title in EXAMPLE_TITLES:
            examples.setdefault(candidate.style, candidate)
    for style, example in examples.items():
        alike = [
            candidate
            for candidate in short
            if candidate.style == style and abs(candidate.left - example.left) <= EDGE_TOLERANCE
        ]
        if style == body_style(blocks):  # only the lack of punctuation marks a plain heading
            alike = [
                candidate for candidate in alike if candidate.index >= example.index and _is_phrase(candidate.title)
            ]
        yield tuple(candidate for candidate in alike if candidate is example or not exclude(candidate))


def _is_title(text: str) -> bool:
    return len(text) <= MAX_TITLE_CHARS and not text[:2].islower()


def _is_phrase(title: str) -> bool:
    return title[0].isupper() and title[-1] not in ".,;" and ":" not in title
