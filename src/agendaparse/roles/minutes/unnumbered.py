"""Procedural items that have no number although the others do, such as the exclusion of the public."""

from __future__ import annotations

from collections import Counter
from collections.abc import Sequence

from agendaparse.document import Block
from agendaparse.grammar import lazy_regex as regex
from agendaparse.roles.outlines import Candidate, Proposal, describe_heading, style_of
from agendaparse.roles.outlines.proposals import EDGE_TOLERANCE

_PROCEDURAL_TITLE = regex.compile(
    r"""
      (?P<exclusion>
        (?:(?:motion|resolution)\s+(?:to|for)\s+(?:the\s+)?)?
        exclu(?:sion\s+of|de)\s+(?:the\s+)?(?:members\s+of\s+the\s+)?(?:press|public) )  # Exclusion of the public
    | (?P<interests>(?:declarations?|disclosures?)\s+of\s+(?:[\w'’]+\s+){0,3}interests?) # Declarations of interest
    | (?P<announcements>(?:[\w'’]+\s+){0,3}announcements$)                               # Mayor's announcements
    | (?P<urgent>(?:any\s+other\s+)?urgent\s+(?:items?|business)$)                       # Urgent items
    """,
    regex.IGNORECASE | regex.VERBOSE,
)


def find_unnumbered_items(blocks: Sequence[Block], headings: Sequence[Candidate]) -> Proposal:
    """Find the unnumbered headings between numbered ones that are set like them and have a procedural title.

    Style alone is not enough, because the subheadings of a minute are often set like its title.
    """
    numbered = [one for one in headings if one.number is not None]
    found: list[Candidate] = []
    if numbered:
        style = Counter(one.style for one in numbered).most_common(1)[0][0]
        indent = max(blocks[one.index].indent for one in numbered)
        taken = {one.index for one in headings}
        for index in range(numbered[0].index + 1, numbered[-1].index):
            block = blocks[index]
            if block.label or block.role or not block.emphasised or index in taken or index + 1 in taken:
                continue
            is_set_alike = style_of(block) == style and block.indent <= indent + EDGE_TOLERANCE
            if is_set_alike and _is_new_business(block.text, [*headings, *found]):
                found.append(describe_heading(blocks, index, numbered=False))
    return Proposal("procedural headings set like the numbered ones", tuple(found))


def _is_new_business(title: str, headings: Sequence[Candidate]) -> bool:
    """Whether a title is procedural, and no item deals with that business already."""
    kind = _kind_of(title)
    return kind is not None and all(_kind_of(one.title) != kind for one in headings)


def _kind_of(title: str) -> str | None:
    match = _PROCEDURAL_TITLE.match(title)
    return match.lastgroup if match else None
