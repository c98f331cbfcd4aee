"""Read the item table of a meeting page: one row for each item, with its agenda text, decision and minutes.

The parts of a row are separated by the labels that the publishing system prints ("Decision:", "Minutes:"). Its links
to files are kept apart from these, and its links to other pages are dropped.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass, field, replace
from typing import TYPE_CHECKING

from agendaparse.document import Block, Item, Table
from agendaparse.grammar import lazy_regex as regex
from agendaparse.readers.html.links import FILE_SIZE, document_links
from agendaparse.readers.html.tables import cell_text, rows_of

if TYPE_CHECKING:
    from lxml.html import HtmlElement

CellReader = Callable[["HtmlElement"], list[Item]]

MAX_TITLE_CHARS = 160  # of a title that only its style identifies
MAX_NUMBER_CHARS = 24

_NUMBER = regex.compile(
    r"""(?: item \s+ )?
    (?P<number> [A-Z]{0,4} [ /]? \d{1,4} (?: [/.] \d{1,4} ){0,2}      # "7", "A1", "77/30", "5.1"
      (?: [a-z] | / [a-z]{2,8} | \( [a-z]{1,4} \) )?                  # "7a", "30/53/Plan", "7(b)"
    ) \.?
    """,
    regex.IGNORECASE | regex.VERBOSE,
)
_NUMBER_HEADER = regex.compile(
    r"""(?:agenda\ )?(?:item\ )?(?:no|number|item|agenda\ item)\.?    # "No.", "Agenda item"
      | min(?:ute)?s?(?:\ ?no\.?|\ number)?                           # "Min No."
      | rhif(?:\ yr?\ eitem)?\.?                                      # Welsh
    """,
    regex.IGNORECASE | regex.VERBOSE,
)
_ITEM_HEADER = regex.compile(r"item|title|agenda items?|description|business|details?|minutes?|eitem", regex.IGNORECASE)
_MINUTES_HEADER = regex.compile(r"minutes?|resolutions?|decisions?|penderfyniad", regex.IGNORECASE)
_PART_LABEL = regex.compile(
    r"(?:draft |public )?(?:minutes?|(?P<decision>decisions?|resolution|penderfyniad)|cofnodion)\s*:", regex.IGNORECASE
)
_DOCUMENTS_LABEL = regex.compile(
    r"(?:additional|supporting) documents?:?|(?:report )?documents?:|dogfennau (?:ychwanegol|ategol):?",
    regex.IGNORECASE,
)
_LINK_TEXT = regex.compile(
    r"""share\ this\ item
      | view\ (?:the\ )?(?:recorded\ votes?|background|additional|decision|declarations?|reasons?)\b.*
      | webcast\ for\ .*
    """,
    regex.IGNORECASE | regex.VERBOSE,
)
# The system shortens long texts, or leaves them out, and links to the rest.
_REST_LINK = regex.compile(
    r"""\s*+\b(?: view\ the\ (?:full\ )?(?:minutes?|agenda|decisions?)\ text\ for\ item    # "... for item 5."
               | gweld\ y\ (?:cofnodion|rhaglen|penderfyniad)\ (?:llawn|lawn)\ ar\ gyfer\ eitem
    )(?:\ \S+){0,2}$""",
    regex.IGNORECASE | regex.VERBOSE,
)


@dataclass
class ItemRow:
    """One item of a meeting page.

    Attributes:
        number: Its number, or None.
        title: Its title, or None.
        description: The text that the agenda has under the title.
        decision: The text under "Decision:".
        minutes: The text under "Minutes:".
        shortened: Whether the page has only a link to some of its decision or minutes.
        documents: The text and target of each link to a document.
    """

    number: str | None
    title: Block | None = None
    description: list[Item] = field(default_factory=list)
    decision: list[Item] = field(default_factory=list)
    minutes: list[Item] = field(default_factory=list)
    shortened: bool = False
    documents: list[tuple[str, str]] = field(default_factory=list)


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
    if "mgitem" in f"{table.get('class')} {table.get('id')}".lower():  # Modern.gov names the table
        return _read_named_table(body, read_cell)
    if has_header and _MINUTES_HEADER.fullmatch(header[-1]):
        return _read_minutes_table([row for row in body if len(row) == len(header)], read_cell)
    return _read_unnamed_table([row for row in body if len(row) == 2], read_cell, has_header)


def _read_named_table(rows: Sequence[Sequence[HtmlElement]], read_cell: CellReader) -> list[ItemRow]:
    """Every row is an item or the heading of a part, however it is numbered."""
    items: list[ItemRow] = []
    for row in rows:
        printed = cell_text(row[0])
        has_number_cell = len(row) > 1 and len(printed) <= MAX_NUMBER_CHARS
        number = (_parse_number(printed) or printed.removesuffix(".") or None) if has_number_cell else None
        cells = row[1:] if has_number_cell else row
        items.append(_split_row(number, _contents(cells, read_cell), row))
    return items if any(item.number or item.minutes or item.decision for item in items) else []


def _read_unnamed_table(rows: Sequence[Sequence[HtmlElement]], read_cell: CellReader, headed: bool) -> list[ItemRow]:
    """Numbered rows are items if the table has their header, minutes, or links to papers."""
    numbers = _numbers(rows)
    if len(numbers) < 2:
        return []
    contents = [read_cell(row[1]) for row in rows]
    items = [_split_row(*row) for row in zip(numbers, contents, rows, strict=True)]
    has_papers = any(FILE_SIZE.search(part.text) for content in contents for part in content[1:])
    has_minutes = any(item.minutes or item.decision for item in items)
    return items if has_minutes or ((headed or has_papers) and any(numbers)) else []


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
    numbers = list(map(_parse_number, printed))
    return numbers if all(number or not text for number, text in zip(numbers, printed, strict=True)) else []


def _parse_number(text: str) -> str | None:
    match = _NUMBER.fullmatch(text)
    return match["number"] if match else None


def _contents(cells: Sequence[HtmlElement], read_cell: CellReader) -> list[Item]:
    return [item for cell in cells for item in read_cell(cell)]


def _split_row(number: str | None, content: Sequence[Item], cells: Sequence[HtmlElement]) -> ItemRow:
    """Split the content of a row at its labels."""
    row = ItemRow(number, documents=document_links(cells))
    part = row.description
    for item in _without_links(content):
        if isinstance(item, Table):
            part.append(item)
        elif row.title is None:
            row.title = item
        else:
            text = item.text
            if label := _PART_LABEL.match(text):
                part = _part_after(label, row, part)
                text = text[label.end() :].strip() if _is_system_label(label, row, part) else text
            if rest := _REST_LINK.search(text):
                row.shortened = row.shortened or part is not row.description
                text = text[: rest.start()]
            if text or item.label:
                part.append(item if text == item.text else replace(item, text=text))
    return row


def _part_after(label: regex.Match[str], row: ItemRow, part: list[Item]) -> list[Item]:
    """The part that a label starts. The minutes are last, so a "Decision:" in them is the clerk's own."""
    return row.minutes if part is row.minutes or not label["decision"] else row.decision


def _is_system_label(label: regex.Match[str], row: ItemRow, part: Sequence[Item]) -> bool:
    """Whether a label is the one that starts its part, and not the clerk's own inside it."""
    return not part and (part is row.decision or not label["decision"])


def _without_links(content: Sequence[Item]) -> Iterator[Item]:
    """The content of a row without icons, file sizes, lists of documents and links to other pages."""
    after_title = in_documents = False
    for item in content:
        if isinstance(item, Table):
            yield item
        elif item.tag == "Figure" or (_LINK_TEXT.fullmatch(item.text) and not _REST_LINK.search(item.text)):
            continue
        elif after_title and _DOCUMENTS_LABEL.fullmatch(item.text):
            in_documents = True
        elif not (in_documents and item.bullet):
            text = FILE_SIZE.sub("", item.text).strip()
            if text == item.text:
                yield item
            elif text and not after_title:
                yield replace(item, text=text)
            after_title, in_documents = after_title or bool(text), False
