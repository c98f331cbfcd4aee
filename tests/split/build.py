"""Build pages after layout, for tests of the split."""

from __future__ import annotations

from collections.abc import Sequence

from agendaparse.document import (
    Block,
    Box,
    Cell,
    Document,
    DocumentLayout,
    Furniture,
    OutlineEntry,
    PageLayout,
    Table,
)
from agendaparse.matching.items import ItemList
from agendaparse.matching.papers import MeetingName
from agendaparse.models import AgendaItem
from agendaparse.pipeline.label import label_reports
from agendaparse.pipeline.paper_items import match_items
from agendaparse.pipeline.stages import context_of
from agendaparse.split import Listing, initial_starts, papers, papers_to_match

BOX = Box(0, 0, 10, 10)
REPORT = ("Flood Relief", "Report of: Parks", "Status: For Decision", "Key Decision: No", "Recommendation: to note")
MINUTES = ("Minutes of the meeting held on 1 July", "Present: Cllr. Comfrey", "Resolved: That it be noted.")
AGENDA = ("Agenda", "Apologies for absence", "1. Minutes (Pages 1 - 4)", "Membership:")
TEXT = ("A page of text that says nothing of itself.",)


def block(text: str, *, heading: bool = False, level: int = 0) -> Block:
    """A paragraph or a heading."""
    return Block("heading" if heading else "paragraph", text, level=level or int(heading))


def table(*rows: Sequence[str]) -> Table:
    """A table of these rows."""
    return Table([Cell(r, c, [block(text)]) for r, row in enumerate(rows) for c, text in enumerate(row)], "tagged")


def page(
    number: int,
    *texts: str,
    stamp: int | None = None,
    item: str | None = None,
    notice: bool = False,
    heading: str | None = None,
    own: int | None = None,
    running_head: str | None = None,
) -> PageLayout:
    """One page with its paragraphs, stamps and furniture. `own` is the page number that the paper itself prints."""
    items = [block(heading, heading=True)] if heading else []
    items += [block(text) for text in texts]
    built = PageLayout(
        number, 595, 842, list(items), printed_number=None if stamp is None else str(stamp), stamped_item=item
    )
    if notice:
        built.furniture.append(Furniture("blank_notice", "This page is intentionally left blank", number, BOX))
    if own is not None:
        built.furniture.append(Furniture("page_number", str(own), number, BOX, value=str(own)))
    if running_head is not None:
        built.furniture.append(Furniture("running_head", running_head, number, BOX))
    built.blank = not items
    return built


def document(
    *pages: PageLayout, outline: Sequence[tuple[str, int, int | None]] = (), title: str = ""
) -> DocumentLayout:
    """A document of pages with bookmarks (title, level, page) and a title property."""
    source = Document("pack.pdf", "0" * 64, "application/pdf", properties={"Title": title}, page_count=len(pages))
    source.outline = [OutlineEntry(*entry) for entry in outline]
    return DocumentLayout(source, list(pages))


def split(layout, ranges, titles=None, agenda_end=0):
    """Split a document whose agenda has these page ranges and titles."""
    items = ItemList()
    items.add_agenda([AgendaItem(number=number, title=title) for number, title in (titles or {}).items()])
    ctx = context_of(layout)

    def match(found):
        reports = label_reports(papers_to_match(found), (), ctx)
        return match_items(found, reports, items, MeetingName(None, None, None), ctx)

    return papers.split(layout, initial_starts(layout), Listing(ranges, titles or {}, (), agenda_end, match))


def front_paper(layout):
    return papers.front_paper(layout, initial_starts(layout))


def starts_paper(page, before):
    """Whether the scorer starts a paper at the top of the second of two pages."""
    return (page.number, 0) in [start.place for start in initial_starts(document(before, page))]
