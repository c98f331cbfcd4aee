"""The body of a report: the sections that have no field of their own, and any text that a field left over."""

from __future__ import annotations

from collections.abc import Sequence
from itertools import takewhile

from agendaparse.document import Block
from agendaparse.extractors.reports.implications import is_implication
from agendaparse.extractors.reports.paragraphs import paragraphs_of
from agendaparse.extractors.reports.sections import ReportSection, Segmentation
from agendaparse.extractors.reports.structure import BodyPart


def body_parts(
    segments: Segmentation, unused_lines: Sequence[Block], unlisted: Sequence[Block], table_notes: Sequence[Block]
) -> list[BodyPart]:
    """Build the parts of the body in printed order.

    Args:
        segments: The report, split into labels and sections.
        unused_lines: Lines of the title block that no field holds. They become the first part.
        unlisted: Blocks in the lists of appendices and background papers that are not entries.
        table_notes: Blocks that their tables hold already.
    """
    sections = segments.sections
    kept, notes = set(map(id, unlisted)), set(map(id, table_notes))
    parts = [_part(ReportSection("body"), unused_lines)] if unused_lines else []
    seen: set[str] = set()
    for index, section in enumerate(sections):
        blocks = [block for block in section.blocks if id(block) not in notes]
        if _belongs_to_body(sections, index, repeated=section.kind in seen):
            if blocks or _keeps_empty_heading(sections, index):
                parts.append(_part(section, blocks))
        elif rest := [block for block in blocks if id(block) in kept]:
            parts.append(_part(section, rest))
        seen.add(section.kind)
    if segments.footnotes:
        parts.append(_part(ReportSection("body"), segments.footnotes))
    return parts


def _belongs_to_body(sections: Sequence[ReportSection], index: int, *, repeated: bool) -> bool:
    """Whether a section is part of the body. Numbered ones are, even if a field holds their text too."""
    section = sections[index]
    if section.kind in ("summary", "reason"):
        return section.numbered or repeated
    if section.kind in ("implication", "body", "topic"):
        return section.numbered or not is_implication(sections, index)
    return section.kind in ("purpose", "implications", "contents")


def _keeps_empty_heading(sections: Sequence[ReportSection], index: int) -> bool:
    """Whether a heading without text stays in the body. It does not if other fields hold everything under it."""
    section = sections[index]
    if section.title is None or section.labelled:
        return False
    if section.kind != "implications" or section.items:
        return True
    under = takewhile(lambda i: sections[i].grouped, range(index + 1, len(sections)))
    return any(sections[i].numbered or not is_implication(sections, i) for i in under)


def _part(section: ReportSection, blocks: Sequence[Block]) -> BodyPart:
    paragraphs = paragraphs_of(blocks)
    heading = section.heading.sources if section.heading is not None else ()
    sources = [*heading, *(block for paragraph in paragraphs for block in paragraph.blocks)]
    return BodyPart(section.number, section.title, section.level, paragraphs, sources)
