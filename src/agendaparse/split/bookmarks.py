"""Correct bookmarks that kept their page numbers when pages were added to a pack or removed from it."""

from collections import Counter
from collections.abc import Iterable, Sequence
from dataclasses import replace

from agendaparse.document import PageLayout
from agendaparse.document.texts import opening_texts
from agendaparse.grammar.meetings.agenda_words import is_agenda_heading
from agendaparse.grammar.text import fold
from agendaparse.models.typed_queries import number_key
from agendaparse.split.page_signals import page_signals
from agendaparse.split.signals import THRESHOLD, score
from agendaparse.split.starts import Start

MAX_SHIFT_PAGES = 8
MIN_LEAD = 2  # votes by which another page must beat a bookmark's own
_SHIFTS = sorted(range(-MAX_SHIFT_PAGES, MAX_SHIFT_PAGES + 1), key=abs)


def corrected_bookmarks(bookmarks: Sequence[Start], pages: Sequence[PageLayout], marks: Iterable[Start]) -> list[Start]:
    """Move each bookmark that the pages outvote. Those after it move as far, until one is confirmed where it is.

    Args:
        bookmarks: The starts from the bookmarks.
        pages: All pages.
        marks: The starts from item stamps and from the agenda's page ranges.
    """
    evidence = _Evidence(pages, marks)
    shifts = {
        bookmark: evidence.shift_of(bookmark)
        for bookmark in bookmarks
        if not (bookmark.child or is_agenda_heading(bookmark.title or ""))
    }
    counts = Counter(shifts.values())
    shift = 0
    moved = []
    for bookmark in bookmarks:
        if (own := shifts.get(bookmark)) is not None:  # a single unconfirmed bookmark may be on its paper's cover
            shift = own if counts[own] > 1 or evidence.marks(bookmark, bookmark.page + own) else 0
        elif bookmark in shifts and evidence.votes(bookmark, bookmark.page) > evidence.votes(
            bookmark, bookmark.page + shift
        ):
            shift = 0
        moved.append(replace(bookmark, page=bookmark.page + shift))
    return moved


class _Evidence:
    """What the pages show about where a bookmark's paper starts."""

    def __init__(self, pages: Sequence[PageLayout], marks: Iterable[Start]) -> None:
        self._pages = {page.number: page for page in pages}
        self._marks = Counter((number_key(mark.item), mark.page) for mark in marks if mark.item)

    def marks(self, bookmark: Start, number: int) -> int:
        """How many of the stamp and the page range start a bookmark's item on a PDF page."""
        return self._marks[number_key(bookmark.item), number] if bookmark.item else 0

    def votes(self, bookmark: Start, number: int) -> int:
        """One for each mark, one if the page has the bookmark's title, and with either, one for a title block."""
        page = self._pages.get(number)
        before = self._pages.get(number - 1)
        if page is None or before is None:
            return 0
        title = fold(bookmark.title or "")
        is_titled = any(title in (fold(text), fold(text.partition(":")[2])) for text in opening_texts(page))
        votes = self.marks(bookmark, number)
        if title and is_titled:
            votes += 1
        if votes and page.items and score(page_signals(page, before)) >= THRESHOLD:
            votes += 1
        return votes

    def shift_of(self, bookmark: Start) -> int | None:
        """The number of pages from a bookmark to its paper; None if the evidence does not show it."""
        if self.marks(bookmark, bookmark.page) or (own := self.votes(bookmark, bookmark.page)) >= MIN_LEAD:
            return 0
        best = max(_SHIFTS, key=lambda shift: self.votes(bookmark, bookmark.page + shift))
        return best if self.votes(bookmark, bookmark.page + best) >= own + MIN_LEAD else None
