"""Tell the bookmarks of a paper's own headings from those of the files in a pack.

A publishing system keeps the bookmarks of an item's first file, and puts them at the level of its further files.
"""

from collections.abc import Sequence

from agendaparse.document import Block, OutlineEntry, PageLayout
from agendaparse.document.texts import blocks_in
from agendaparse.grammar.numbers.labels import parse_label
from agendaparse.grammar.reports.appendices import names_appendix
from agendaparse.grammar.reports.headings import heading_kind, is_opening_heading
from agendaparse.grammar.text import folded_words
from agendaparse.split.pages import continuity
from agendaparse.split.pages.first_pages import has_report_title_block, is_appendix


def without_headings(entries: Sequence[OutlineEntry], pages: Sequence[PageLayout]) -> list[OutlineEntry]:
    """The bookmarks of the top two levels, without those that lead to a heading inside a paper.

    A title at the top of a page may be either. It is a heading if another follows it, as the files come after them.
    """
    by_number = {page.number: page for page in pages}
    files: list[OutlineEntry] = []
    undecided = 0  # at the end of `files`, with no further file of their item before them
    for entry in (entry for entry in entries if entry.level <= 1):
        page = by_number.get(entry.page or 0)
        before = by_number.get((entry.page or 0) - 1)
        is_heading = _is_heading(entry.title.strip(), page, before) if entry.level and page and before else False
        if is_heading:
            del files[len(files) - undecided :]
            undecided = 0
            continue
        is_in_first_file = undecided > 0 or (bool(files) and files[-1].level == 0)
        undecided = undecided + 1 if is_heading is None and is_in_first_file else 0
        files.append(entry)
    return files


def _is_heading(title: str, page: PageLayout, before: PageLayout) -> bool | None:
    """Whether a bookmark leads to a heading, and not to the first page of a file; None if its page does not show it."""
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
    if continuity.has_other_typeface(page, before):
        return False
    is_below_text = any(block.text.endswith(".") for block in blocks[:at])
    is_usual = is_opening_heading(words) or heading_kind(words) not in (None, "topic")
    return True if is_below_text or is_usual else None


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
