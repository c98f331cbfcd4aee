"""Paper starts found from the pages themselves, for documents that bookmarks and stamps do not fully describe."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from functools import cached_property

from agendaparse.document import PageLayout
from agendaparse.document.texts import blocks_in, opening_texts
from agendaparse.grammar.dates import find_dates
from agendaparse.grammar.reports.appendices import heads_appendix
from agendaparse.grammar.text import fold
from agendaparse.split.assignment import SHORT_TITLE_CHARS
from agendaparse.split.pages.boundaries import page_kind, starts_paper, starts_paper_in_sequence
from agendaparse.split.pages.cases import CASE_BLOCKS, case_of
from agendaparse.split.pages.continuity import own_number, page_number_continues, part_number_continues, running_text
from agendaparse.split.pages.first_pages import (
    appendix_names,
    has_report_title_block,
    head_features,
    heads_item,
    is_appendix,
    is_distribution_list,
    looks_like_minutes,
    starts_with_prose,
)
from agendaparse.split.pages.kinds import likely_kinds
from agendaparse.split.pages.last_pages import (
    closes_minutes,
    is_overflow,
    is_placeholder,
    is_signature,
    is_table_page,
    listed_appendices,
)
from agendaparse.split.pages.minutes_pages import last_minutes_page
from agendaparse.split.pages.unpaged_starts import is_title_block_only
from agendaparse.split.starts import Start

COVER_WORDS = 60  # a first page with no more words than this is a cover


@dataclass
class _OpenPaper:
    """The paper that the pages read so far end in."""

    pages: list[PageLayout]
    item: str | None = None
    case: str | None = None
    appended: bool = False

    @cached_property
    def is_minutes(self) -> bool:
        return page_kind(self.pages[0]) == "minutes"

    @property
    def is_cover(self) -> bool:
        """Whether all so far is the title page of the document or of an appendix."""
        first, *others = self.pages
        if others or sum(block.word_count for block in blocks_in(first.items)) > COVER_WORDS:
            return False
        return first.number == 1 or is_appendix([first], None)

    def reaches(self, page: PageLayout) -> bool:
        """Whether its text is on a page. The rest of a table or paragraph is among the items of an earlier one."""
        return bool(page.items) or any(page.number in item.pages for item in self.pages[-1].items)

    def mentions(self, reference: str) -> bool:
        return any(reference in text for text in opening_texts(self.pages[0]))


@dataclass
class _Scan:
    """State of one pass over the pages.

    Attributes:
        pages: All pages.
        items: Agenda item numbers by folded title; None where there is no agenda.
        listed: Titles of the appendices that the pages so far have listed.
    """

    pages: Sequence[PageLayout]
    items: Mapping[str, str] | None
    paper: _OpenPaper | None = None
    listed: set[str] = field(default_factory=set)

    @cached_property
    def minutes_end(self) -> int:
        """The last page that is known to belong to the minutes that the document starts with, or 0."""
        return last_minutes_page(self.pages)

    @cached_property
    def starts_with_agenda(self) -> bool:
        """Whether the document starts with a front sheet."""
        return self.items is not None or "front_sheet" in likely_kinds(self.pages[:1], first=True)

    def start_at(self, index: int) -> Start | None:
        """Read the next page with text, and return the start on it, if any."""
        page, before = self.pages[index], self.pages[index - 1] if index else None
        case = case_of(page)
        item = heads_item(page, self.items or {}) if case is None or _names_agenda(page) else None
        own = self._has_own_heading(index, case)
        starts = own or (before is not None and self._follows_from_agenda(page, before, item))
        if starts and self.paper is not None and page.number <= self.minutes_end:
            starts = False
        if starts or self.paper is None:
            previous_item = self.paper.item if self.paper else None
            appended = starts and (is_appendix([page], None) or bool(self.listed))
            self.paper = _OpenPaper([], (item if starts else None) or previous_item, appended=appended)
        self.paper.pages.append(page)
        self.paper.case = case or self.paper.case
        if self.items is not None:
            self.listed |= listed_appendices(page)
        return Start(page.number, "title", item, from_context=not own) if starts else None

    def _has_own_heading(self, index: int, case: str | None) -> bool:
        page, paper = self.pages[index], self.paper
        if page.starts_paper:  # a source without pages was cut where its papers start
            return True
        if paper is not None and page.starts_paper is not None and is_title_block_only(paper.pages):
            return False
        if case is not None:
            return paper is None or self._is_new_case(paper, case) or own_number(page) == 1
        if page.starts_paper is not None:
            return False
        if paper is None:
            return starts_paper(page, None)
        if is_distribution_list(page) or self._is_enclosure(index):
            return True
        before = self.pages[index - 1]
        is_padded = not (paper.reaches(before) or page_number_continues(before, page))
        before = paper.pages[-1] if is_padded else before
        if page_number_continues(before, page) and (is_padded or self._has_pack_numbers(paper)):
            return starts_paper_in_sequence(page, before)
        return starts_paper(page, before) and not _continues(paper, page)

    def _has_pack_numbers(self, paper: _OpenPaper) -> bool:
        """Whether the page numbers of a paper are those of the agenda, or continue them."""
        return self.starts_with_agenda and (paper.pages[0].number == 1 or (own_number(paper.pages[0]) or 0) > 1)

    @staticmethod
    def _is_new_case(paper: _OpenPaper, case: str) -> bool:
        """Minutes record many applications, and a report may repeat the facts of its own after its title page."""
        if paper.case is None and paper.mentions(case):
            return False
        return case != paper.case and not (paper.is_minutes and not closes_minutes(paper.pages[-1]))

    def _is_enclosure(self, index: int) -> bool:
        """Whether a titled page lacks the page number and running text of the paper before, which never resume."""
        page, before = self.pages[index], self.pages[index - 1]
        if (own_number(before) or 0) < 2 or not running_text(before) or own_number(page) or running_text(page):
            return False
        following = next(filter(None, map(own_number, self.pages[index + 1 :])), 1)
        return following == 1 and "display title" in head_features(page) and not is_signature(page)

    def _follows_from_agenda(self, page: PageLayout, before: PageLayout, item: str | None) -> bool:
        """Whether a page without a heading of its own starts a paper: it names another item, or follows an end."""
        current = self.paper.item if self.paper else None
        if page_number_continues(before, page) or part_number_continues(before, page):
            return False
        if starts_with_prose(page) and not is_placeholder(page):
            return False
        if item is not None and item != current:
            return True
        if self.items is None:
            return False
        if is_placeholder(page) or (closes_minutes(before) and not is_overflow(page)):
            return True
        if self.listed and any(fold(text) in self.listed for text in opening_texts(page)[:2]):
            return True
        return not (self.paper and self.paper.appended) and is_table_page(before) and is_table_page(page)


def title_starts(pages: Sequence[PageLayout], titles: Mapping[str, str] | None = None) -> Iterator[Start]:
    """Find pages that look like the first of a paper, or that are headed with an agenda item.

    Args:
        pages: The pages in order.
        titles: The title of each agenda item, if the agenda has been read.
    """
    items = {fold(title): item for item, title in titles.items() if len(title) > SHORT_TITLE_CHARS} if titles else None
    scan = _Scan(pages, items)
    for index, page in enumerate(pages):
        if page.items and (start := scan.start_at(index)) is not None:
            yield start


def _continues(paper: _OpenPaper, page: PageLayout) -> bool:
    """Whether a page that looks like a start only repeats its paper's heading, or follows its cover."""
    if has_report_title_block(page) or looks_like_minutes(page):
        return False
    top = opening_texts(page)[:1]
    if top == opening_texts(paper.pages[0])[:1] and any(map(find_dates, top)):
        return True  # a running head that layout left in the text
    names, own_names = appendix_names(page), appendix_names(paper.pages[0])
    if names and own_names:
        return names <= own_names and is_appendix(paper.pages, None)
    labelled = any(map(heads_appendix, opening_texts(page)[:3]))
    return paper.is_cover and not labelled and "kind of paper named" not in head_features(page)


def _names_agenda(page: PageLayout) -> bool:
    """Whether the head of a page mentions the agenda. "Item 1" alone is the first entry of a schedule."""
    return any("agenda" in text.casefold() for text in opening_texts(page)[:CASE_BLOCKS])
