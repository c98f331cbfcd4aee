"""Tell the bookmarks of a paper's own headings from those of the files in a pack.

A publishing system keeps the bookmarks of an item's first file, and puts them at the level of its further files.
"""

from agendaparse.document import Block, PageLayout
from agendaparse.document.texts import blocks_in
from agendaparse.grammar.numbers.labels import parse_label
from agendaparse.grammar.reports.appendices import names_appendix
from agendaparse.grammar.reports.headings import heading_kind, is_opening_heading
from agendaparse.grammar.text import folded_words
from agendaparse.split.pages import continuity
from agendaparse.split.pages.first_pages import has_report_title_block, is_appendix


def bookmarks_heading(title: str, page: PageLayout, before: PageLayout) -> bool:
    """Whether a bookmark leads to a heading inside a paper, and not to the first page of a file.

    Args:
        title: The bookmark's title.
        page: The page that it leads to.
        before: The page before that.
    """
    label = parse_label(title)
    words = title[label.end :] if label else title
    if label and heading_kind(words) not in (None, "topic"):
        return True  # "9. Background Documents"
    blocks = list(blocks_in(page.items))
    at = next((index for index, block in enumerate(blocks) if _prints(block, title, words)), None)
    if at is None or is_appendix([page], None) or continuity.own_number(page) == 1:
        return False
    if _goes_on(page, before):
        return True
    if names_appendix(title) or has_report_title_block(page):
        return False
    is_below_text = any(block.text.endswith(".") for block in blocks[:at])
    is_usual = is_opening_heading(words) or heading_kind(words) not in (None, "topic")
    has_same_type = continuity.body_font(page) == continuity.body_font(before)
    return has_same_type and (is_below_text or is_usual)


def _prints(block: Block, title: str, words: str) -> bool:
    """Whether a block is the bookmark's title. The bookmark of a heading that is numbered automatically lacks that."""
    return folded_words(block.full_text) == folded_words(title) or (
        words == title and folded_words(block.text) == folded_words(title)
    )


def _goes_on(page: PageLayout, before: PageLayout) -> bool:
    """Whether the text, the paragraph numbers or the page numbers continue from the page before."""
    return (
        continuity.starts_inside_text(page)
        or continuity.part_number_continues(before, page)
        or continuity.paragraph_number_continues(before, page)
        or (continuity.page_number_continues(before, page) and not has_report_title_block(page))
    )
