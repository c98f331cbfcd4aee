"""Build pages after layout, for tests of the split."""

from collections.abc import Sequence
from dataclasses import replace
from typing import NamedTuple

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
from agendaparse.pipeline.split import split_pack
from agendaparse.split import papers
from agendaparse.split.sources import initial_starts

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


class Split(NamedTuple):
    papers: list
    notes: list


def split(layout, ranges, titles=None):
    """Split a document as `parse` does. Items with these page ranges and titles are first printed on its first page."""
    titles = titles or {}
    if ranges or titles:
        layout = replace(layout, pages=[_with_agenda(layout.pages[0], ranges, titles), *layout.pages[1:]])
    found = split_pack(layout)
    return Split(list(found.papers), list(found.diagnostics))


def _with_agenda(front, ranges, titles):
    """A page with an agenda in place of its text. Other items fill the gaps in the numbers."""
    numbers = {*ranges, *titles}
    last = max(2, *(int(number.rstrip("ab")) for number in numbers))
    items = [block("Agenda", heading=True), block("Apologies for absence")]
    for number in sorted({*numbers, *map(str, range(1, last + 1))}, key=lambda text: (int(text.rstrip("ab")), text)):
        pages = " (Pages {} - {})".format(*ranges[number]) if number in ranges else ""
        items.append(Block("list_item", titles.get(number, f"Matter {number}") + pages, label=f"{number}."))
    return replace(front, items=items, blank=False)


def front_paper(layout):
    return papers.front_paper(layout, initial_starts(layout))


def starts_paper(page, before):
    """Whether the scorer starts a paper at the top of the second of two pages."""
    return (page.number, 0) in [start.place for start in initial_starts(document(before, page))]
