"""The way from a `Document` to a `DocumentLayout`."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Sequence
from dataclasses import replace

from agendaparse.document import (
    Block,
    Box,
    Document,
    DocumentLayout,
    Furniture,
    Item,
    Notice,
    Page,
    PageLayout,
    Run,
    Table,
)
from agendaparse.layout.aligned_tables.figures import find_figure_tables, join_typed, prefer_whole
from agendaparse.layout.aligned_tables.tables import find_headed_tables, find_word_tables
from agendaparse.layout.block_builder import make_block
from agendaparse.layout.columns import blocks_in_columns, find_columns
from agendaparse.layout.conversion.pages import lay_out_conversion
from agendaparse.layout.decoration import decorate
from agendaparse.layout.furniture import take_furniture
from agendaparse.layout.headings import mark_centred, mark_headings
from agendaparse.layout.line_numbers import remove_line_numbers
from agendaparse.layout.lines import lines_of
from agendaparse.layout.tables import (
    DrawnPages,
    FoundTable,
    TaggedTables,
    find_ruled_tables,
    is_figure,
    without,
)
from agendaparse.layout.tagged import TagFlow, join_labels, turned_lines

SHEET = 4  # lines of a pasted sheet, at least


def lay_out(document: Document) -> DocumentLayout:
    """Put a document in reading order.

    The runs of each page are used up: what comes back holds lines and cells instead, so that memory does not hold
    a page twice.
    """
    laid = DocumentLayout(document)
    if document.items:
        laid.pages = lay_out_conversion(document)
        return laid
    _lay_out_pages(document, laid)
    if not document.paged:  # text without form feeds: marks of page ends stand between its lines
        document.items = [_afloat(item) for page in laid.pages for item in page.items]
        laid.pages = lay_out_conversion(document)
    return laid


def _lay_out_pages(document: Document, laid: DocumentLayout) -> None:
    for page in document.pages:
        if page.problem:
            code = "page-incomplete" if page.runs else "page-unreadable"
            laid.notes.append(Notice(code, page.problem, page.number))
        visible = [run for run in page.runs if not run.hidden]
        if len(visible) > len(page.stamps):  # else the hidden text is that of a scan
            page.runs = visible
        decorate(page)
        _attach_links(page)
    laid.notes.extend(_textless(document.pages))
    laid.notes.extend(remove_line_numbers(document.pages))
    _forget_marks(document)
    drawn = DrawnPages()
    furniture = _furniture(document, drawn)
    tagged, used = _tagged_items(document, furniture, drawn)
    tabled = _table_boxes(tagged)
    width = 0  # of the table that reaches the foot of a page
    for page in document.pages:
        rest = [run for run in page.runs if id(run) not in used]
        found: list[FoundTable] = []
        if not document.drawn:
            found, width = find_word_tables(lines_of(rest, page.number), width)
            rest = without(rest, found)
        items = _items_by_geometry(page, rest, tabled.get(page.number, []), drawn)
        for table in found:
            _insert(items, table.table)
        items = _merged(join_labels(tagged.get(page.number, [])), items)
        drawn.forget(page)
        mark_centred(items, page.width)
        laid.pages.append(_laid_page(page, items, furniture.get(page.number, [])))
        page.runs, page.shapes, page.links = [], [], []
    mark_headings((page.items for page in laid.pages), drawn=document.drawn)


def _furniture(document: Document, grids: DrawnPages) -> dict[int, list[Furniture]]:
    """Furniture by page, no longer among the runs.

    Without pages there is no margin to find it in: it is told by its words then (`lay_out_conversion`).
    """
    if document.paged and document.furniture is None:
        return take_furniture(document.pages, drawn=document.drawn, measured=document.measured, grids=grids)
    found: dict[int, list[Furniture]] = defaultdict(list)
    for piece in document.furniture or ():
        found[piece.page].append(piece)
    return found


def _forget_marks(document: Document) -> None:
    """Drop the marked-content ids that no tag claims, because some producers mark headers and footers too.

    Without a structure tree the ids still tell body from margins, unless everything has one.
    """
    if not document.tags and any(
        run.mcid is None and not run.in_xobject for page in document.pages for run in page.runs
    ):
        return
    claimed = {leaf for tag in document.tags for leaf in tag.leaves()}
    for page in document.pages:
        for run in page.runs:
            if run.mcid is not None and not run.in_xobject and (page.number, run.mcid) not in claimed:
                run.mcid = None


def _afloat(item: Item) -> Item:
    """An item without its place, which means nothing where the source has no pages."""
    if isinstance(item, Block):
        return _block_afloat(item)
    cells = [replace(cell, page=None, box=None, blocks=list(map(_block_afloat, cell.blocks))) for cell in item.cells]
    return replace(item, cells=cells, pages=(None,), box=None, method="source")


def _textless(pages: Sequence[Page]) -> list[Notice]:
    """One note for all pages that are pictures without text."""
    bare = [page.number for page in pages if page.is_textless]
    if not bare:
        return []
    listed = ", ".join(map(str, bare[:12])) + (" …" if len(bare) > 12 else "")
    what = f"page {listed} is a picture" if len(bare) == 1 else f"{len(bare)} pages ({listed}) are pictures"
    return [Notice("no-text-layer", f"{what} without text: nothing on them is in the result", bare[0])]


def _block_afloat(block: Block) -> Block:
    return replace(block, lines=[], pages=(None,))


def _attach_links(page: Page) -> None:
    for link in page.links:
        if link.uri:
            for run in page.runs:
                if link.box.contains(run.box.mid_x, run.box.mid_y, 1.0) or link.box.overlap(run.box) > 0.5 * (
                    run.box.width * run.box.height
                ):
                    run.link = link.uri


def _tagged_items(
    document: Document, furniture: dict[int, list[Furniture]], drawn: DrawnPages
) -> tuple[dict[int, list[Item]], set[int]]:
    """Items of the structure tree by the page they begin on, and the runs they hold."""
    if not document.tags:
        return {}, set()
    marked: dict[tuple[int, int], list[Run]] = defaultdict(list)
    for page in document.pages:
        for run in page.runs:
            if run.mcid is not None and not run.in_xobject:
                marked[page.number, run.mcid].append(run)
    pages = {page.number: page for page in document.pages}
    empty: list[Run] = []

    def runs_at(page: int, mark: int) -> Sequence[Run]:
        return marked.get((page, mark), empty)

    tables = TaggedTables(runs_at, pages, document.tags, drawn)
    flow = TagFlow(runs_at, tables.table)
    by_page: dict[int, list[Item]] = defaultdict(list)
    last = 1
    for item in flow.items(document.tags):
        last = item.pages[0] or last
        by_page[last].append(item)
    _keep_repeated_headings(document.pages, flow.tabled | tables.claimed, by_page, furniture)
    used = flow.used - _pasted_figures(by_page) | tables.claimed
    return {page: join_typed(items) for page, items in by_page.items()}, used


def _pasted_figures(items: dict[int, list[Item]]) -> set[int]:
    """Take out paragraphs that are a sheet of figures pasted as one: their runs, for geometry to read."""
    pasted: set[int] = set()
    for page, found in items.items():
        for item in [item for item in found if isinstance(item, Block) and len(item.lines) >= SHEET]:
            figures = [segment for line in item.lines for segment in line.segments[1:] if is_figure(segment.text)]
            if len(figures) >= 2 * len(item.lines):
                pasted.update(id(run) for line in item.lines for run in line.runs)
                items[page] = [other for other in items[page] if other is not item]
    return pasted


def _keep_repeated_headings(
    pages: Sequence[Page], tabled: set[int], items: dict[int, list[Item]], furniture: dict[int, list[Furniture]]
) -> None:
    """Headings of a table that only repeat on a later page are in no cell: they are furniture there."""
    if not tabled:
        return
    tables = (item for found in items.values() for item in found if isinstance(item, Table))
    in_cells = {
        id(run)
        for table in tables
        for cell in table.cells
        for block in cell.blocks
        for line in block.lines
        for segment in line.segments
        for run in segment.runs
    }
    for page in pages:
        repeated = [run for run in page.runs if id(run) in tabled and id(run) not in in_cells]
        for line in lines_of(repeated, page.number):
            furniture[page.number].append(Furniture("repeated_heading", line.text, page.number, line.box))


def _table_boxes(items: dict[int, list[Item]]) -> dict[int, list[Box]]:
    """Where the tables of the structure tree stand, by page."""
    boxes: dict[int, list[Box]] = defaultdict(list)
    for found in items.values():
        for item in found:
            if isinstance(item, Table):
                for page, box in item.where:
                    if page is not None and box is not None:
                        boxes[page].append(box)
    return boxes


def _items_by_geometry(page: Page, runs: list[Run], taken: Sequence[Box], drawn: DrawnPages) -> list[Item]:
    """Tables and blocks of what no tag claims, from the top of the page down."""
    if not runs:
        return []
    found = find_ruled_tables(page, runs, taken, drawn)
    loose = [table for table in found if table.open]
    rest = without(runs, [table for table in found if not table.open])
    lines = lines_of(rest, page.number)
    columns = find_columns(lines)
    figures = find_figure_tables(lines) if len(columns) == 1 and not columns[0].right else []
    if loose and figures:
        # Rules at headings and totals alone show a part of the table that the figures show whole.
        found, figures = prefer_whole(found, figures)
    if loose or figures:
        rest = without(runs, [*found, *figures])
        lines = lines_of(rest, page.number)
        columns = find_columns(lines)
    headed = find_headed_tables(lines)
    if headed:
        rest = without(rest, headed)
        columns = find_columns(lines_of(rest, page.number))
    items: list[Item] = [
        *blocks_in_columns(columns, page.number),
        *(make_block([line]) for line in turned_lines(rest, page.number)),
    ]
    for table in (*found, *figures, *headed):
        _insert(items, table.table)
    return items


def _merged(tagged: list[Item], others: list[Item]) -> list[Item]:
    """Tagged items in the tree's order, each other item put before the first that stands below it."""
    if not tagged or not others:
        return tagged or others
    items = list(tagged)
    for item in others:
        _insert(items, item)
    return items


def _insert(items: list[Item], item: Item) -> None:
    box = _box(item)
    for i, other in enumerate(items):
        place = _box(other)
        if box is not None and place is not None and place.top > box.top - 1 and place.bottom > box.bottom:
            items.insert(i, item)
            return
    items.append(item)


def _box(item: Item) -> Box | None:
    return item.where[0][1] if item.where else None


def _laid_page(page: Page, items: list[Item], furniture: list[Furniture]) -> PageLayout:
    def stamped(kind: str) -> str | None:
        return next((f.value for f in furniture if f.kind == kind), None)

    return PageLayout(
        page.number,
        page.width,
        page.height,
        items,
        furniture,
        printed_number=stamped("page_stamp"),
        stamped_item=stamped("item_stamp"),
        blank=not items,
        images=page.images,
    )
