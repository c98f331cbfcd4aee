"""The full text of a section, as headings, paragraphs, list items and tables in reading order.

The blocks are those of the layout stage, joined where labelling found that several are one heading or paragraph.
"""

from collections import Counter
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import replace

from agendaparse import models
from agendaparse.document import Block, Cell, Item, Table
from agendaparse.document.source_lines import line_range, source_lines_of
from agendaparse.document.texts import blocks_in
from agendaparse.extractors.common.context import Context
from agendaparse.extractors.common.printed_tables import has_traffic_lights, table_text, visible_text
from agendaparse.extractors.page_breaks import with_page_breaks
from agendaparse.grammar.names.parse import starts_with_person
from agendaparse.layout.labels import is_label
from agendaparse.layout.page_breaks import is_footnote
from agendaparse.layout.tables.header_rows import header_of
from agendaparse.models.section import FRONT_KINDS
from agendaparse.split import Paper

MAX_FRAME_COLUMNS = 4  # filled cells in a row of a table that only positions text: number, title, text, action
MIN_PROSE_CHARS = 300  # a cell of several paragraphs is running text from this length on
MIN_PROSE_SHARE = 0.7  # of the characters of a table, in the column that holds the running text
MAX_SUM_CHARS = 40  # of a cell with a sum of money and a note on it
MAX_REPEATED_CHARS = 30  # of a header cell that is repeated over each column it spans
MAX_SIDE_CHARS = 40  # of the heading of one side of a recorded vote
_RECORDS_IN_TABLES = ("minutes", "front_sheet", "supplement_letter")  # kinds often set in a table with a header row


def joins_among(copies: Iterable[Block]) -> dict[int, Block]:
    """Map the id of each block that labelling joined with others to the joined copy, if that has all their text."""
    joins = (copy for copy in copies if len(copy.sources) > 1 and _characters([copy]) == _characters(copy.sources))
    return {id(source): copy for copy in joins for source in copy.sources}


def build_blocks(
    paper: Paper, ctx: Context, joins: Mapping[int, Block] | None = None
) -> tuple[models.SectionBlock, ...]:
    """Return all text of a paper. Page furniture was removed by the layout stage.

    Args:
        paper: The paper.
        ctx: Makes the citations.
        joins: The result of `joins_among`.
    """
    items = list(_without_frames(paper.items, headed_frames=paper.kind in _RECORDS_IN_TABLES))
    joined: Iterable[Item] = _join_labels(_apply_joins(items, joins or {}))
    if paper.kind == "minutes":
        joined = _join_voters(joined)
    elif paper.kind not in FRONT_KINDS:  # in minutes and agendas, a list is of items, and each keeps its footnotes
        joined = _with_footnotes_after_lists(joined)
    blocks = (_table_block(item, ctx) if isinstance(item, Table) else _text_block(item, ctx) for item in joined)
    return tuple(block for block in blocks if block is not None)


def _without_frames(items: Iterable[Item], *, headed_frames: bool) -> Iterator[Item]:
    """Replace each table that only positions text on the page by the blocks in its cells."""
    for item in items:
        if isinstance(item, Table) and _is_frame(item, headed_frames=headed_frames) and not has_traffic_lights(item):
            yield from blocks_in([item])
        else:
            yield item


def _is_frame(table: Table, *, headed_frames: bool) -> bool:
    """Whether a table holds running text and no data: a box, a single row, or paragraphs beside their numbers."""
    rows = [filled for row in table.rows if (filled := [cell for cell in row if cell.blocks])]
    widest = max(map(len, rows), default=0)
    if widest <= 1 or (len(rows) == 1 and not table.ruled):
        return True
    if widest > MAX_FRAME_COLUMNS:
        return False
    if (not headed_frames or _has_column_of_sums(rows)) and len(rows[0]) > 1 and header_of(table).rows:
        return False
    return _has_numbered_paragraphs(rows) or _has_prose_column(table)


def _has_column_of_sums(rows: Sequence[Sequence[Cell]]) -> bool:
    """Whether most rows with prose have a sum of money in one column, as in a table of grants.

    Minutes in a table may have many short rows of payments too.
    """
    rows = [row for row in rows if any(len(cell.text) >= MIN_PROSE_CHARS for cell in row)] or rows
    cells = (cell for row in rows for cell in row if len(cell.text) <= MAX_SUM_CHARS)
    counts = Counter(cell.column for cell in cells if cell.text.startswith("£"))
    return 2 * max(counts.values(), default=0) > len(rows)


def _has_numbered_paragraphs(rows: Sequence[Sequence[Cell]]) -> bool:
    """Whether each row is a single text, or a text after a number or bullet."""
    return all(len(row) == 1 or (len(row) == 2 and is_label(_label_and_text(row[0].blocks[0]))) for row in rows)


def _has_prose_column(table: Table) -> bool:
    """Whether one column holds most of the text, with a long cell of several paragraphs in it."""
    lengths = [0] * table.width
    prose_columns = set()
    for cell in table.cells:
        lengths[cell.column] += len(cell.text)
        if len(cell.blocks) > 1 and len(cell.text) >= MIN_PROSE_CHARS:
            prose_columns.add(cell.column)
    return any(lengths[column] >= MIN_PROSE_SHARE * sum(lengths) for column in prose_columns)


def _label_and_text(block: Block) -> str:
    return f"{block.label or ''} {block.text}".strip()


def _characters(blocks: Iterable[Block]) -> list[str]:
    return sorted("".join(" ".join(map(_label_and_text, blocks)).split()))


def _apply_joins(items: Sequence[Item], joins: Mapping[int, Block]) -> Iterator[Item]:
    """Replace joined blocks by one, at the position of the longest. A join with a cell of a data table is not made."""
    present = set(map(id, items))
    for item in items:
        copy = joins.get(id(item))
        if copy is None or not all(id(source) in present and joins[id(source)] is copy for source in copy.sources):
            yield item
        elif item is max(copy.sources, key=lambda source: len(source.text)):
            yield _merged(item, copy.sources, copy.label, copy.text.strip())


def _merged(main: Block, blocks: Sequence[Block], label: str | None, text: str) -> Block:
    """One block in the style of `main` that covers the lines of `blocks`."""
    return replace(
        main,
        kind="list_item" if label and main.kind == "paragraph" else main.kind,
        label=label,
        text=text,
        lines=[line for block in blocks for line in block.lines],
        source_lines=source_lines_of(blocks),
        pages=tuple(dict.fromkeys(page for block in blocks for page in block.pages)),
    )


def _with_footnotes_after_lists(items: Iterable[Item]) -> Iterator[Item]:
    """Move the footnotes of a page below the rest of a list that goes on overleaf."""
    held: list[Item] = []
    in_list = False
    for item in items:
        if in_list and isinstance(item, Block) and is_footnote(item):
            held.append(item)
            continue
        in_list = _is_list_entry(item)
        if not in_list:
            yield from held
            held = []
        yield item
    yield from held


def _is_list_entry(item: Item) -> bool:
    """Whether an item is a point of a list, and not a paragraph with a number such as "2.1"."""
    return isinstance(item, Block) and item.kind == "list_item" and "." not in (item.numeral or "")


def _join_voters(items: Iterable[Item]) -> list[Item]:
    """Join each side of a recorded vote ("For (12)") with the names under it."""
    found: list[Item] = []
    for item in items:
        above = found[-1] if found else None
        if isinstance(above, Block) and isinstance(item, Block) and _lists_voters(above, item):
            found[-1] = _merged(item, [above, item], above.label, f"{above.text} {item.text}")
        else:
            found.append(item)
    return found


def _lists_voters(above: Block, block: Block) -> bool:
    from agendaparse.grammar.debates.roll_calls import parse_side  # only minutes need the grammar of debates

    if len(above.text) > MAX_SIDE_CHARS or block.kind != "paragraph" or block.label is not None:
        return False
    side = parse_side(above.text)
    return side is not None and not side.names and side.count != 0 and starts_with_person(block.text)


def _join_labels(items: Iterable[Item]) -> Iterator[Item]:
    """Give a number or bullet that is a block of its own to the unlabelled block after it."""
    label: Block | None = None
    for item in items:
        if label is not None and isinstance(item, Block) and item.label is None and item.pages[0] == label.pages[0]:
            item = _merged(item, [label, item], label.label, item.text)
        elif label is not None:
            yield label
        label = item if isinstance(item, Block) and item.label and not item.text else None
        if label is None:
            yield item
    if label is not None:
        yield label


def _text_block(block: Block, ctx: Context) -> models.SectionBlock | None:
    if not block.text and block.numeral is None:
        return None
    label = block.label
    if label is not None and not label.isprintable():  # a bullet from a symbol font, in the private use area
        label = "•"
    record = models.SectionBlock(
        kind=block.kind,
        level=None if block.kind == "paragraph" else max(block.level, 1),
        label=label,
        text=block.text,
        is_chart_label=block.is_chart_label,
        where=ctx.cite_lines(block) or ctx.cite_each(block.where),
    )
    if not _spans_pages(record.where):
        return record
    printed = ctx.reprint.printed_block(block) if ctx.reprint else block
    return with_page_breaks(record, [(block.text, [printed])])


def _spans_pages(where: Sequence[models.Where]) -> bool:
    return len(where) > 1 and where[0].page is not None


def _table_block(grid: Table, ctx: Context) -> models.SectionBlock:
    """Convert a table. Unlike in a report's tables, a cell that spans rows is kept once, in its first row."""
    where = ctx.where(grid)
    header = header_of(grid)
    columns = _without_needless_repeats(header.columns, grid.rows[len(header.captions) : header.rows])
    text = table_text(grid, header._replace(columns=columns), grid.rows[header.rows :])
    table = text.to_record(where)
    pages = text.pages
    if ctx.reprint:
        pages = tuple(cited.page for cells in text.cells for cited in ctx.cite_lines(cells)[:1] if cited.page)
        grid = ctx.reprint.printed_table(grid)
    spans_pages = _spans_pages(where) and len(pages) == len(text.rows)
    row_pages = pages if spans_pages else ()
    row_lines = _row_lines(text.cells) if where and where[0].lines else ()
    record = models.SectionBlock(kind="table", table=table, row_pages=row_pages, row_lines=row_lines, where=where)
    cells = ((visible_text(cell), cell.blocks) for row in grid.rows[header.rows :] for cell in row)
    return with_page_breaks(record, list(cells)) if spans_pages else record


def _row_lines(rows: Sequence[Sequence[Cell]]) -> tuple[tuple[int, int], ...]:
    """The first and last line of each row, if they are known for all."""
    found = tuple(lines for cells in rows if (lines := line_range(source_lines_of(cells))))
    return found if len(found) == len(rows) else ()


def _without_needless_repeats(header: Sequence[str], header_rows: Sequence[Sequence[Cell]]) -> tuple[str, ...]:
    """Keep a header cell that spans columns only in the first, unless it is short and qualifies a header below it."""
    names = list(header)
    for cell in (cell for row in header_rows for cell in row if cell.text):
        for column in range(cell.column + 1, cell.column + cell.colspan):
            if len(cell.text) > MAX_REPEATED_CHARS or names[column] == cell.text:
                names[column] = names[column].replace(cell.text, "").strip()
    return tuple(names)
