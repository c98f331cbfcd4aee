"""Cut the artificial pages of a source without pages where its papers start.

A conversion runs the papers of a pack together. After this step, the split works as it does on real pages.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from itertools import pairwise

from agendaparse.document import Block, DocumentLayout, Item, PageLayout
from agendaparse.layout.conversion.pages import on_page
from agendaparse.split.pages.unpaged_starts import find_paper_starts


def break_pages_at_papers(layout: DocumentLayout) -> DocumentLayout:
    """Return a source without pages with a new page at each paper, and its pages renumbered."""
    if layout.paged:
        return layout
    items = [item for page in layout.pages for item in page.items]
    first_items = {id(items[index]) for index in find_paper_starts(items)}
    first_items.update(id(item) for item in items if isinstance(item, Block) and item.tag == "Document")
    pages: list[PageLayout] = []
    for page in layout.pages:
        starts = [index for index, item in enumerate(page.items) if index and id(item) in first_items]
        for first, last in pairwise([0, *starts, len(page.items)]):
            part = page if first == 0 else PageLayout(0, page.width, page.height)
            starts_paper = first < last and id(page.items[first]) in first_items
            pages.append(_numbered(part, page.items[first:last], len(pages) + 1, starts_paper))
    return replace(layout, pages=pages)


def _numbered(page: PageLayout, items: Sequence[Item], number: int, starts_paper: bool) -> PageLayout:
    furniture = [replace(one, page=number) for one in page.furniture]
    kept = [on_page(item, number) for item in items]
    part = replace(page, number=number, items=kept, furniture=furniture, blank=not kept)
    part.starts_paper = starts_paper
    return part
