"""Procedural items that have no number although the others do, such as the exclusion of the public."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Sequence

from agendaparse.document import Block
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.attendance.labels import attendance_label
from agendaparse.grammar.debates.narrative import is_afterword, is_narrative
from agendaparse.grammar.meetings.minutes_words import GROUP_HEADING
from agendaparse.grammar.names.parse import starts_with_person
from agendaparse.roles.minutes.headings.titles import SENTENCE_WORD
from agendaparse.roles.outlines import HeadingCandidate, Proposal, describe_heading, style_of
from agendaparse.roles.outlines.proposals import EDGE_TOLERANCE

_PROCEDURAL_TITLE = regex.compile(
    r"""
      (?P<exclusion>
        (?:(?:motion|resolution)\s+(?:to|for)\s+(?:the\s+)?)?
        exclu(?:sion\s+of|de)\s+(?:the\s+)?(?:members\s+of\s+the\s+)?(?:press|public) )  # Exclusion of the public
    | (?P<readmission>re-?admi(?:ttance|ssion)\s+of\s+(?:the\s+)?(?:press|public))       # Readmission of the public
    | (?P<interests>(?:declarations?|disclosures?)\s+of\s+(?:[\w'’]+\s+){0,3}interests?) # Declarations of interest
    | (?P<announcements>(?:[\w'’]+\s+){0,3}announcements$)                               # Mayor's announcements
    | (?P<urgent>(?:any\s+other\s+)?urgent\s+(?:items?|business)$)                       # Urgent items
    """,
    regex.IGNORECASE | regex.VERBOSE,
)


def find_unnumbered_items(blocks: Sequence[Block], headings: Sequence[HeadingCandidate], start: int) -> Proposal:
    """Find the unnumbered headings that are styled like the numbered ones and head items too.

    Between numbered items a procedural title is needed, because subheadings are often styled like titles.

    Args:
        blocks: The blocks of the minutes.
        headings: The item headings found so far.
        start: The index after the attendance.
    """
    numbered = [one for one in headings if one.number is not None]
    found: list[HeadingCandidate] = []
    for index in _in_heading_style(blocks, numbered, start) if numbered else ():
        if any(one.index in (index, index + 1) for one in headings):
            continue
        if index < headings[0].index:
            is_item = start > 0 and _is_opening_business(blocks[index], blocks[index + 1])
        else:
            is_item = _is_new_business(blocks[index].text, [*headings, *found])
        if is_item:
            found.append(describe_heading(blocks, index, numbered=False))
    return Proposal("unnumbered headings styled like the numbered ones", tuple(found))


def _in_heading_style(blocks: Sequence[Block], numbered: Sequence[HeadingCandidate], start: int) -> Iterator[int]:
    """The indexes of the unnumbered blocks before the last heading that have the style and indent of the headings."""
    style = Counter(one.style for one in numbered).most_common(1)[0][0]
    indent = max(blocks[one.index].indent for one in numbered)
    for index in range(start, numbered[-1].index):
        block = blocks[index]
        is_plain_heading = block.emphasised and block.text and not (block.label or block.role or block.table)
        if is_plain_heading and block.indent <= indent + EDGE_TOLERANCE and style_of(block) == style:
            yield index


def _is_opening_business(title: Block, below: Block) -> bool:
    """Whether a heading before the first number has narrative under it: "WEBCASTING", "The Chair said ..."."""
    is_preamble = attendance_label(title.text) or GROUP_HEADING.match(title.text) or starts_with_person(title.text)
    is_preamble = is_preamble or is_afterword(title.text)  # a standing note such as "Call-in"
    is_title = title.text[-1] not in ".:" and not SENTENCE_WORD.search(title.text) and not is_preamble
    return is_title and not below.emphasised and is_narrative(below.text)


def _is_new_business(title: str, headings: Sequence[HeadingCandidate]) -> bool:
    """Whether a title is procedural, and no item deals with that business already."""
    kind = _kind_of(title)
    if kind == "interests" and not title.isupper():  # Scottish minutes have this subheading in any item
        return False
    return kind is not None and all(_kind_of(one.title) != kind for one in headings)


def _kind_of(title: str) -> str | None:
    match = _PROCEDURAL_TITLE.match(title)
    return match.lastgroup if match else None
