"""Pages for the papers of a source that has none.

A conversion runs the papers of a pack together. Cutting its makeshift pages where a title block stands lets the
split work as it does on real pages.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from itertools import pairwise

from agendaparse.document import Block, DocumentLayout, Item, PageLayout
from agendaparse.layout.conversion.pages import on_page
from agendaparse.roles.papers.openings import openings_in


def cut_openings(laid: DocumentLayout) -> None:
    """Cut the pages of a document without pages where a paper opens, and number them anew."""
    if laid.paged:
        return
    items = [item for page in laid.pages for item in page.items]
    begins = {id(items[place]) for place in openings_in(items)}
    begins.update(id(item) for item in items if isinstance(item, Block) and item.tag == "Document")
    pages: list[PageLayout] = []
    for page in laid.pages:
        starts = [place for place, item in enumerate(page.items) if place and id(item) in begins]
        for first, last in pairwise([0, *starts, len(page.items)]):
            part = page if first == 0 else PageLayout(0, page.width, page.height)
            opens = first < last and id(page.items[first]) in begins
            pages.append(_numbered(part, page.items[first:last], len(pages) + 1, opens))
    laid.pages = pages


def _numbered(page: PageLayout, items: Sequence[Item], number: int, opens: bool) -> PageLayout:
    furniture = [replace(piece, page=number) for piece in page.furniture]
    kept = [on_page(item, number) for item in items]
    part = replace(page, number=number, items=kept, furniture=furniture, blank=not kept)
    part.starts_paper = opens
    return part
