"""Find a mark in a header or a footer that no other page repeats, and that is therefore still in a paper's text.

That is usual in a paper of one page, and where only some pages of a file are read.
"""

from typing import Final

from agendaparse.grammar.privacy.appendices import mentions_appendix
from agendaparse.grammar.reports.markings import marks_margin
from agendaparse.matching.exempt.headings import page_of
from agendaparse.models import Section, SectionBlock
from agendaparse.utils.grouping import group_by

HEADER_SHARE: Final = 0.06  # of the height of a page
FOOTER_SHARE: Final = 0.09
MIN_GAP_PT: Final = 20.0  # between the text and a header or a footer


def has_marked_margin(section: Section) -> bool:
    """Whether a mark is above or below the text of any page of a paper."""
    on_page = group_by(section.blocks, page_of)
    return any(
        _is_marked_page(on_page.get(page.page, []), page.bbox[3], section) for page in section.where if page.bbox
    )


def _is_marked_page(blocks: list[SectionBlock], height: float, section: Section) -> bool:
    boxes = [(block, box) for block in blocks if block.where and (box := block.where[0].bbox)]
    for block, (_, top, _, bottom) in boxes:
        if bottom <= height * HEADER_SHARE:
            # Headings have rules of their own, and in minutes a marked page closes only the rest.
            is_mark_of_paper = block.kind == "paragraph" and section.kind != "minutes"
            is_apart = not any(bottom <= other[1] < bottom + MIN_GAP_PT for _, other in boxes)
        elif top >= height * (1 - FOOTER_SHARE):
            is_mark_of_paper = block.kind == "paragraph" or page_of(block) == section.last_page  # or heads the next
            is_apart = not any(top - MIN_GAP_PT < other[3] <= top for _, other in boxes)
        else:
            continue
        if is_mark_of_paper and is_apart and marks_margin(block.text) and not mentions_appendix(block.text):
            return True
    return False
