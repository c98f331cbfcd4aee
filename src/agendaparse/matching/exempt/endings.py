"""Find what follows the business in the text of some minutes: the close of the meeting, and a marked annex."""

from collections.abc import Sequence

from agendaparse.grammar.meetings.exclusions import ends_meeting, heads_private_minutes
from agendaparse.grammar.privacy.marks import has_mark
from agendaparse.grammar.reports.markings import TOP_BLOCKS, is_marking, states_exemption
from agendaparse.grammar.text import letters_of
from agendaparse.matching.exempt.headings import page_of
from agendaparse.models import MinuteItem, SectionBlock


def close_of_meeting(blocks: Sequence[SectionBlock]) -> int:
    """The index of the last block that says when the meeting ended, or else the number of blocks."""
    return next((index for index in reversed(range(len(blocks))) if ends_meeting(blocks[index].text)), len(blocks))


def start_of_annex(blocks: Sequence[SectionBlock], items: Sequence[MinuteItem]) -> int:
    """The index of the mark from which the rest of some minutes is private, or else the number of blocks.

    It follows the close of the meeting, or is at the top of a later page. Before the close, the title of a minute or a
    group marks only that.
    """
    marks = [index for index, block in enumerate(blocks[:-1]) if _is_mark(block)]
    if not marks:
        return len(blocks)
    close = next((index for index, block in enumerate(blocks) if ends_meeting(block.text)), len(blocks))
    titles = {letters_of(item.title or "") for item in items if item.number or item.paragraphs}
    titles |= {letters_of(item.group or "") for item in items}
    for index in marks:
        if index > close or (_is_at_top_of_later_page(blocks, index) and letters_of(blocks[index].text) not in titles):
            return index
    return len(blocks)


def _is_mark(block: SectionBlock) -> bool:
    """Whether a block is a mark. The sentence "This report is exempt" says nothing of the minutes."""
    if block.kind == "heading":
        return has_mark(block.text) or heads_private_minutes(block.text) or is_marking(block.text)
    return block.kind == "paragraph" and is_marking(block.text) and not states_exemption(block.text)


def _is_at_top_of_later_page(blocks: Sequence[SectionBlock], index: int) -> bool:
    """Whether only headings are above a block on its page."""
    above = [block for block in blocks[max(0, index - TOP_BLOCKS) : index] if page_of(block) == page_of(blocks[index])]
    is_later = page_of(blocks[index]) != page_of(blocks[0])
    return is_later and len(above) < TOP_BLOCKS and all(block.kind == "heading" and not block.label for block in above)
