"""Tell the bookmarks of a paper's own headings from those of the files in a pack.

A publishing system keeps the bookmarks of an item's first file, and puts them at the level of its further files.
Files that were joined by hand may have them at the level of the items.
"""

from collections.abc import Callable, Iterator, Sequence

from agendaparse.document import Block, OutlineEntry, PageLayout
from agendaparse.document.texts import blocks_in
from agendaparse.grammar.numbers.labels import parse_label
from agendaparse.grammar.reports.appendices import names_appendix
from agendaparse.grammar.reports.headings import heading_kind, is_opening_heading
from agendaparse.grammar.text import folded_words
from agendaparse.split.pages import continuity
from agendaparse.split.pages.first_pages import has_report_title_block, is_appendix

_DOCUMENT_NOUNS = ("assessment", "analysis", "advice", "statement", "summary")  # "Risk Assessment" may be a file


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


def is_outline_of_report(top: Sequence[OutlineEntry], pages: Sequence[PageLayout]) -> bool:
    """Whether a file starts with a report's title block, and its first bookmark is a heading such as "1. Purpose"."""
    return bool(pages) and has_report_title_block(pages[0]) and _is_usual_heading(_without_number(top[0].title))


def without_top_headings(
    entries: Sequence[OutlineEntry], pages: Sequence[PageLayout], is_listed: Callable[[str], bool]
) -> Iterator[OutlineEntry]:
    """The bookmarks without those of the top level that lead into the text of a report.

    Items may share a page or number their paragraphs on, so a title that the agenda lists is never a heading.
    """
    by_number = {page.number: page for page in pages}
    is_in_report = False
    for entry in entries:
        page = by_number.get(entry.page or 0)
        before = by_number.get((entry.page or 0) - 1)
        if entry.level == 0:
            title = entry.title.strip()
            if is_in_report and page and before and not is_listed(title) and _is_inside_text(title, page, before):
                continue
            is_in_report = page is not None and has_report_title_block(page)
        yield entry


def _is_inside_text(title: str, page: PageLayout, before: PageLayout) -> bool:
    """Whether a title is printed below a sentence, or above paragraphs whose numbers go on from the page before."""
    above = _blocks_above(title, page)
    if above is None or names_appendix(title) or has_report_title_block(page):
        return False
    return _has_sentence(above) or continuity.part_number_continues(before, page)


def _is_heading(title: str, page: PageLayout, before: PageLayout) -> bool | None:
    """Whether a bookmark leads to a heading, and not to the first page of a file; None if its page does not show it."""
    words = _without_number(title)
    if words != title and heading_kind(words) not in (None, "topic"):
        return True  # "9. Background Documents"
    above = _blocks_above(title, page)
    if above is None or is_appendix([page], None) or continuity.own_number(page) == 1:
        return False
    if _goes_on(page, before):
        return True
    if names_appendix(title) or has_report_title_block(page):
        return False
    if continuity.has_other_typeface(page, before):
        return False
    may_name_file = words.casefold().endswith(_DOCUMENT_NOUNS)
    return True if _has_sentence(above) or (_is_usual_heading(words) and not may_name_file) else None


def _without_number(title: str) -> str:
    label = parse_label(title)
    return title[label.end :] if label else title


def _is_usual_heading(words: str) -> bool:
    return is_opening_heading(words) or heading_kind(words) not in (None, "topic")


def _blocks_above(title: str, page: PageLayout) -> list[Block] | None:
    """The blocks of a page above a bookmark's title; None if the page does not print it."""
    blocks = list(blocks_in(page.items))
    words, is_numbered = folded_words(title), _without_number(title) != title
    for index, block in enumerate(blocks):
        # The bookmark of a heading that is numbered automatically lacks the number.
        texts = {block.full_text} if is_numbered else {block.full_text, block.text}
        if words in map(folded_words, texts):
            return blocks[:index]
    return None


def _has_sentence(blocks: Sequence[Block]) -> bool:
    """Whether some blocks are running text. A letterhead may have a full stop too: "Quay Surveys Ltd."."""
    return any(block.text.endswith(".") and block.word_count >= continuity.SENTENCE_WORDS for block in blocks)


def _goes_on(page: PageLayout, before: PageLayout) -> bool:
    """Whether the text, the paragraph numbers or the page numbers continue from the page before."""
    return (
        continuity.starts_inside_text(page)
        or continuity.part_number_continues(before, page)
        or continuity.paragraph_number_continues(before, page)
        or (continuity.page_number_continues(before, page) and not has_report_title_block(page))
    )
