"""The body of a report: the sections that have no field of their own, and any text that a field left over."""

from collections.abc import Sequence

from agendaparse.document import Block
from agendaparse.extractors.reports.paragraphs import paragraphs_of
from agendaparse.extractors.reports.sections import ReportSection, Segmentation
from agendaparse.extractors.reports.structure import BodyPart
from agendaparse.grammar.reports.headings import CLOSING_SECTIONS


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
    kept = set(map(id, unlisted))
    notes = set(map(id, table_notes))
    parts = [_part(ReportSection("body"), unused_lines)] if unused_lines else []
    seen: set[str] = set()
    for section in sections:
        blocks = [block for block in section.blocks if id(block) not in notes]
        if _belongs_to_body(section, repeated=section.kind in seen):
            if blocks or _keeps_empty_heading(section):
                parts.append(_part(section, blocks))
        elif rest := [block for block in blocks if id(block) in kept]:
            parts.append(_part(section, rest))
        seen.add(section.kind)
    if segments.footnotes:
        parts.append(_part(ReportSection("body"), segments.footnotes))
    return parts


def _belongs_to_body(section: ReportSection, *, repeated: bool = False) -> bool:
    """Whether a section is part of the body.

    One whose text is in a field is part of it only if it is numbered, or is the parent of another part.
    """
    if section.is_implication or (section.kind in ("summary", "reason") and not repeated):
        return section.numbered or any(map(_belongs_to_body, section.children))
    return section.kind not in ("recommendations", "supports", *CLOSING_SECTIONS)


def _keeps_empty_heading(section: ReportSection) -> bool:
    """Whether a heading without text stays in the body. It does not if other fields hold everything under it."""
    if section.title is None or section.labelled:
        return False
    return section.kind != "implications" or bool(section.items) or any(map(_belongs_to_body, section.children))


def _part(section: ReportSection, blocks: Sequence[Block]) -> BodyPart:
    paragraphs = paragraphs_of(blocks)
    heading = section.heading.sources if section.heading is not None else ()
    sources = [*heading, *(block for paragraph in paragraphs for block in paragraph.blocks)]
    return BodyPart(section.number, section.title, section.level, paragraphs, sources)
