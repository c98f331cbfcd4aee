"""Give a pasted or printed meeting page the two papers that the saved page has: an agenda, then minutes.

Pasted text has its blocks before layout, and a print only after it. Every block keeps the place where it is printed.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Sequence
from dataclasses import replace
from typing import TYPE_CHECKING

from agendaparse.document import Document, DocumentLayout, Furniture, Item
from agendaparse.document.layout import InterleavedPapers
from agendaparse.document.source_lines import source_lines_of
from agendaparse.document.texts import blocks_in
from agendaparse.layout.conversion.pages import NO_BOX, lay_out_conversion, on_page
from agendaparse.layout.wording import Wording
from agendaparse.readers.meeting_page.template import may_be_meeting_page

if TYPE_CHECKING:
    from agendaparse.readers.meeting_page.copies import CopiedPage


def with_pasted_page_read(document: Document) -> Document:
    """A document of blocks as its agenda and minutes, if it is a meeting page that has lost its markup."""
    page = None if document.paged or document.media_type == "text/html" else _read_page(document.items)
    return document if page is None else _as_two_papers(document, page)


def with_printed_page_read(layout: DocumentLayout, wording: Wording) -> DocumentLayout:
    """A layout with the agenda and the minutes of each page apart, if it is that of a meeting page."""
    page = _read_page([item for printed in layout.pages for item in printed.items])
    if page is None:
        return layout
    if layout.paged:
        return _interleaved(layout, page)
    source = _as_two_papers(replace(layout.source, paged=False, furniture=[]), page)
    return replace(layout, source=source, pages=lay_out_conversion(source, wording))


def _read_page(items: Sequence[Item]) -> CopiedPage | None:
    if not may_be_meeting_page(block.text for block in blocks_in(items)):
        return None
    from agendaparse.readers.meeting_page.copies import read_copied_page  # few documents need it

    return read_copied_page(items)


def _as_two_papers(document: Document, page: CopiedPage) -> Document:
    return replace(_with_details(document, page), items=[*page.agenda, *page.minutes])


def _with_details(document: Document, page: CopiedPage) -> Document:
    """A document with the page's notes, and with the owner of the site as its author, as a saved page has."""
    author = {"Author": page.owner} if page.owner else {}
    notes = [*document.notes, *page.notes]
    return replace(document, properties=document.properties | author, notes=notes, is_meeting_page=True)


def _interleaved(layout: DocumentLayout, copied: CopiedPage) -> DocumentLayout:
    agenda = _by_page(copied.agenda)
    minutes = _by_page(copied.minutes)
    site = _by_page(copied.site)
    pages = []
    papers = InterleavedPapers([], [])
    for page in layout.pages:
        number = page.number
        menus = [
            Furniture("artifact", item.text, number, item.where[0][1] or NO_BOX, source_lines=source_lines_of([item]))
            for item in site.get(number, [])
        ]
        above = agenda.get(number, [])
        below = minutes.get(number, [])
        pages.append(replace(page, items=above + below, furniture=page.furniture + menus, blank=not above + below))
        papers.agenda.append(replace(page, items=above, blank=not above))
        if minutes and min(minutes) <= number <= max(minutes):
            papers.minutes.append(replace(page, items=below, furniture=[], blank=not below))
    return replace(layout, source=_with_details(layout.source, copied), pages=pages, interleaved=papers)


def _by_page(items: Sequence[Item]) -> dict[int, list[Item]]:
    """The items that start on each of a paper's pages, in the paper's order.

    A decision that was moved below its minutes is listed with them, and still cites the page where it is printed.
    """
    found: dict[int, list[Item]] = defaultdict(list)
    number = next((page for item in items if (page := item.pages[0])), 1)
    for item in items:
        number = max(number, item.pages[0] or 0)
        found[number].append(item if item.pages[0] else on_page(item, number))
        found.setdefault(item.pages[-1] or number, [])
    return found
