"""Read the item table of a meeting page: one row for each item, with its agenda text, decision and minutes."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import replace
from typing import TYPE_CHECKING

from agendaparse.document import Block, Item
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.meetings.exempt import group_heading
from agendaparse.readers.html.links import document_links
from agendaparse.readers.html.tables import cell_text, rows_of
from agendaparse.readers.meeting_page.rows import ItemRow, split_row
from agendaparse.readers.meeting_page.template import FILE_SIZE, MAX_NUMBER_CHARS, parse_number

if TYPE_CHECKING:
    from lxml.html import HtmlElement

CellReader = Callable[["HtmlElement"], list[Item]]

MAX_TITLE_CHARS = 160  # of a title that only its style identifies

_NUMBER_HEADER = regex.compile(
    r"""(?:agenda\ )?(?:item\ )?(?:no|number|item|agenda\ item)\.?    # "No.", "Agenda item"
      | min(?:ute)?s?(?:\ ?no\.?|\ number)?                           # "Min No."
      | rhif(?:\ yr?\ eitem)?\.?                                      # Welsh
    """,
    regex.IGNORECASE | regex.VERBOSE,
)
_ITEM_HEADER = regex.compile(r"item|title|agenda items?|description|business|details?|minutes?|eitem", regex.IGNORECASE)
_MINUTES_HEADER = regex.compile(r"minutes?|resolutions?|decisions?|penderfyniad", regex.IGNORECASE)


def read_item_table(table: HtmlElement, read_cell: CellReader) -> list[ItemRow]:
    """The rows of a meeting page's item table; empty for any other table.

    Args:
        table: The element.
        read_cell: Returns the blocks and tables of a cell.
    """
    rows = [row for row, _ in rows_of(table)]
    header = list(map(cell_text, rows[0])) if rows else []
    has_header = len(header) > 1 and bool(_NUMBER_HEADER.fullmatch(header[0]) and _ITEM_HEADER.fullmatch(header[1]))
    body = [row for row in rows if not all(cell.tag == "th" for cell in row[:2]) or len(row) == 1]
    if is_named_table(table):
        return _read_named_table(body, read_cell)
    if has_header and _has_captions(body):
        return _with_captions_below(_read_named_table(body, read_cell))
    if has_header and _MINUTES_HEADER.fullmatch(header[-1]):
        return _read_minutes_table([row for row in body if len(row) == len(header)], read_cell)
    return _read_unnamed_table([row for row in body if len(row) == 2], read_cell, has_header)


def is_named_table(table: HtmlElement) -> bool:
    """Whether Modern.gov names a table as its table of items."""
    return "mgitem" in f"{table.get('class')} {table.get('id')}".lower()


def _has_captions(rows: Sequence[Sequence[HtmlElement]]) -> bool:
    """Whether rows of one cell head the numbered rows, from the first on, and these link to their papers."""
    items = [row for row in rows if len(row) == 2]
    has_links = any(row[1].find(".//a[@href]") is not None for row in items)
    return has_links and bool(_numbers(items)) and len(rows[0]) == 1 and all(len(row) <= 2 for row in rows)


def _with_captions_below(rows: Sequence[ItemRow]) -> list[ItemRow]:
    """Move a caption such as "Chief Executive" into the description of the item below. "Part 2" stays a row."""
    items: list[ItemRow] = []
    for row in rows:
        above = items[-1] if items and row.number else None
        caption = above.title if above is not None and above.number is None and not above.description else None
        if caption is not None and len(caption.text) < MAX_TITLE_CHARS and group_heading(caption.text) is None:
            items[-1] = replace(row, description=[replace(caption, kind="paragraph", bold=False), *row.description])
        else:
            items.append(row)
    return items


def _read_named_table(rows: Sequence[Sequence[HtmlElement]], read_cell: CellReader) -> list[ItemRow]:
    """Every row is an item or the heading of a part, however it is numbered."""
    items: list[ItemRow] = []
    for row in rows:
        printed = cell_text(row[0])
        has_number_cell = len(row) > 1 and len(printed) <= MAX_NUMBER_CHARS
        number = (parse_number(printed) or printed.removesuffix(".") or None) if has_number_cell else None
        cells = row[1:] if has_number_cell else row
        items.append(_read_row(number, _contents(cells, read_cell), row))
    return items if any(item.number or item.minutes or item.decision for item in items) else []


def _read_unnamed_table(rows: Sequence[Sequence[HtmlElement]], read_cell: CellReader, headed: bool) -> list[ItemRow]:
    """Numbered rows are items if the table has minutes or links to papers. Any list may be headed "No. | Title"."""
    numbers = _numbers(rows)
    if len(numbers) < 2:
        return []
    contents = [read_cell(row[1]) for row in rows]
    items = [_read_row(*row) for row in zip(numbers, contents, rows, strict=True)]
    has_papers = any(FILE_SIZE.search(part.text) for content in contents for part in content[1:])
    has_minutes = any(item.minutes or item.decision for item in items)
    has_links = headed and any(item.documents for item in items)
    return items if has_minutes or ((has_links or has_papers) and any(numbers)) else []


def _read_minutes_table(rows: Sequence[Sequence[HtmlElement]], read_cell: CellReader) -> list[ItemRow]:
    """An older page has only minutes, each under an emphasised title. With plain titles it is an ordinary table."""
    items: list[ItemRow] = []
    for number, row in zip(_numbers(rows), rows, strict=False):
        content = _contents(row[1:], read_cell)
        title = content.pop(0) if content else None
        if title is not None and not (isinstance(title, Block) and _is_title(title)):
            return []
        items.append(ItemRow(number, title, minutes=content))
    return items if len(items) > 1 and any(item.minutes or item.number for item in items) else []


def _is_title(block: Block) -> bool:
    return (block.bold or block.capitals or block.underlined) and len(block.text) < MAX_TITLE_CHARS


def _numbers(rows: Sequence[Sequence[HtmlElement]]) -> list[str | None]:
    """The number of each row; empty if any first cell holds something else."""
    printed = [cell_text(row[0]) for row in rows]
    numbers = list(map(parse_number, printed))
    return numbers if all(number or not text for number, text in zip(numbers, printed, strict=True)) else []


def _contents(cells: Sequence[HtmlElement], read_cell: CellReader) -> list[Item]:
    return [item for cell in cells for item in read_cell(cell)]


def _read_row(number: str | None, content: Sequence[Item], cells: Sequence[HtmlElement]) -> ItemRow:
    return replace(split_row(number, content), documents=document_links(cells))
