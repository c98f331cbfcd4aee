"""Decide, once for a report, how its styles of heading rank and which of its numbers are those of chapters."""

from collections import Counter
from collections.abc import Sequence
from dataclasses import dataclass
from itertools import pairwise, takewhile
from statistics import median_low
from typing import NamedTuple

from agendaparse.document import Block
from agendaparse.extractors.reports.flow_blocks import number_stem
from agendaparse.extractors.reports.sections import TEXT_SECTIONS, ReportSection
from agendaparse.grammar.numbers.labels import integers_in
from agendaparse.grammar.reports.headings import count_implications, is_opening_heading, may_be_acronym

_NO_LEVEL = 9  # ranks below every heading level
_MIN_INDENT_PT = 12
_TAB_PT = 20  # the narrowest
_MAX_CHAPTER_STEP = 3  # from the number of one chapter to the next


class Rank(NamedTuple):
    """The prominence of a heading. The fields are compared in this order, and greater is more prominent."""

    size: int
    is_main_style: bool
    capitals: bool
    source_level: int  # negated; only without geometry
    bold: bool
    underlined: bool
    upright: bool
    tag_level: int = 0  # negated


@dataclass
class RankedHeading:
    """The heading of a section.

    Attributes:
        depth: 1 for chapter 4, and 2 for 4.1. 0 without a number, or with that of a paragraph or list.
        is_closed: Whether it starts a chapter, and the chapter with the next number follows.
    """

    section: ReportSection
    block: Block
    rank: Rank
    depth: int
    is_closed: bool = False

    @property
    def is_usual(self) -> bool:
        """Whether many reports have this heading."""
        return self.section.kind != "body" or is_opening_heading(self.section.title or "")

    def numbers_paragraphs_of(self, section: ReportSection) -> bool:
        """Whether a section has a paragraph such as 4.3, where this heading is numbered 4."""
        stem = f"{number_stem(self.section.number)}."
        return any((block.numeral or "").startswith(stem) for block in section.blocks)

    def is_indented_from(self, other: RankedHeading) -> bool:
        """Whether it starts clearly to the right of another heading: by a whole tab, or together with its text."""
        margin = other.block.number_left or 0
        indents = [(block.number_left or 0) - margin for block in (self.block, *self.section.blocks[:1])]
        return not self.block.centred and (indents[0] > _TAB_PT or min(indents) > _MIN_INDENT_PT)


def rank_headings(sections: Sequence[ReportSection]) -> list[RankedHeading]:
    """Rank the heading of each section that has one."""
    headings = [
        RankedHeading(section, section.heading, _rank(section.heading), _depth(section))
        for section in sections
        if section.heading
    ]
    standalone = [heading for heading in headings if not heading.section.run_in]
    for index, group in enumerate(standalone):
        if group.section.kind == "implications" and not group.section.items:
            later = (standalone[at] for at in range(index + 1, len(standalone)))
            topics = list(takewhile(_may_be_topic, later))
            end = count_implications([(topic.block.text, topic.section.kind) for topic in topics])
            _correct_topic_styles(group, topics[:end])
    _correct_odd_styles(standalone)
    _mark_main_styles(headings)
    if all((heading.block.tag or "").startswith("H") for heading in standalone):  # most authors tag only a few
        for heading in headings:
            heading.rank = heading.rank._replace(tag_level=-_level(heading.block))
    chapters = _chapters(headings)
    for heading in headings:
        if heading.depth == 1:
            heading.depth = 0
    for chapter in chapters:
        chapter.depth = 1
    for chapter, following in pairwise(chapters):
        chapter.is_closed = _number(following) == _number(chapter) + 1
    return headings


def _rank(block: Block) -> Rank:
    return Rank(
        size=block.size if block.lines else 0,
        is_main_style=False,
        capitals=block.capitals,
        source_level=0 if block.lines else -_level(block),  # converters set it unreliably, so capitals count first
        bold=block.bold or bool(block.lead),
        underlined=block.underlined,
        upright=not block.italic,
    )


def _level(block: Block) -> int:
    return block.level if block.kind == "heading" and block.level else _NO_LEVEL


def _depth(section: ReportSection) -> int:
    if not section.number or not section.number[0].isdecimal():
        return 0
    return number_stem(section.number).count(".") + 1


def _number(heading: RankedHeading) -> int:
    return integers_in(heading.section.number or "")[0]


def _may_be_topic(heading: RankedHeading) -> bool:
    section = heading.section
    return section.kind in ("body", "topic", "implication") and not section.number


def _correct_topic_styles(group: RankedHeading, topics: Sequence[RankedHeading]) -> None:
    """Keep the headings directly below "Key Implications" from outranking it ("FINANCIAL") or each other ("ICT")."""
    style = next((topic.rank for topic in topics if not may_be_acronym(topic.block.text)), group.rank)
    has_usual_topic = any(topic.rank == style and topic.section.kind != "body" for topic in topics)
    if style > group.rank and not has_usual_topic:  # then they are chapters, below a stray word such as "Impact"
        return
    for topic in topics:
        if may_be_acronym(topic.block.text):
            topic.rank = topic.rank._replace(capitals=style.capitals)
        if topic.rank > style:
            return
        if topic.rank == style:
            topic.rank = min(style, group.rank)


def _correct_odd_styles(headings: Sequence[RankedHeading]) -> None:
    """Keep a style that is used only once from becoming a level of its own.

    One point from a common style, it is a slip. Above all the usual headings, it is a title, such as that of a chart.
    """
    counts = Counter(heading.rank for heading in headings)
    usual = {heading.rank for heading in headings if heading.is_usual}
    for heading in headings:
        rank = heading.rank
        if counts[rank] > 1:
            continue
        if usual and rank > max(usual):
            heading.rank = max(usual)
        elif usual != {rank}:  # the only usual heading is no slip
            similar = (rank._replace(size=rank.size + step) for step in (0, 1, -1))
            heading.rank = max(similar, key=counts.__getitem__)


def _mark_main_styles(headings: Sequence[RankedHeading]) -> None:
    """Rank the style of both "Background" and "Recommendations" above others of its size that head nothing usual.

    A report with bold main headings may have subheadings that are underlined too, or are in capitals.
    """
    usual = [heading for heading in headings if heading.is_usual and heading.block.lines and not heading.section.run_in]
    opening = {heading.rank for heading in usual if heading.section.kind == "body"}
    recommending = {heading.rank for heading in usual if heading.section.kind == "recommendations"}
    if both := opening & recommending:
        main = {heading.rank for heading in usual if heading.rank >= max(both)}
        for heading in headings:
            heading.rank = heading.rank._replace(is_main_style=heading.rank in main)


def _chapters(headings: Sequence[RankedHeading]) -> list[RankedHeading]:
    """Of the headings with a whole number, those that number the report, and not a list or its paragraphs."""
    numbered = [heading for heading in headings if heading.depth == 1]
    styles = {heading.rank for heading in numbered if _is_like_chapter(heading)}
    chapters: list[RankedHeading] = []
    entry = 0  # the last number of a list inside the open chapter
    for heading in numbered:
        is_chapter = heading.rank in styles
        if chapters:
            is_chapter = _follows(chapters[-1], heading, has_style=is_chapter, in_list=_number(heading) == entry + 1)
        if is_chapter or _is_like_chapter(heading):
            chapters.append(heading)
            entry = 0
        else:
            entry = _number(heading)
    if not chapters or median_low(map(_number, chapters)) > len(chapters) + 1:  # paragraphs have most of the numbers
        return []
    return [] if _are_inside_section(chapters, headings) else chapters


def _is_like_chapter(heading: RankedHeading) -> bool:
    return heading.is_usual or heading.numbers_paragraphs_of(heading.section)


def _follows(chapter: RankedHeading, heading: RankedHeading, *, has_style: bool, in_list: bool) -> bool:
    """Whether a heading has the next chapter's number. In the style of chapters, it may repeat or skip a few."""
    if in_list and (not has_style or heading.is_indented_from(chapter)):
        return False
    step = _number(heading) - _number(chapter)
    if step == 0:
        return has_style and not in_list
    return 0 < step <= (_MAX_CHAPTER_STEP if has_style else 1)


def _are_inside_section(numbered: Sequence[RankedHeading], headings: Sequence[RankedHeading]) -> bool:
    """Whether the body has a more prominent style of heading both before and after the numbered ones."""
    positions = {id(heading): index for index, heading in enumerate(headings)}
    before = headings[: positions[id(numbered[0])]]
    after = headings[positions[id(numbered[-1])] :]
    highest = max(heading.rank for heading in numbered)
    outer = {heading.rank for heading in before if heading.section.kind in TEXT_SECTIONS and heading.rank > highest}
    return any(heading.rank in outer and heading.section.kind in (*TEXT_SECTIONS, "implications") for heading in after)
