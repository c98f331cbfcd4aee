"""Place the furniture of a conversion among its items, and cut out the stamps that are inside cells and headings."""

from bisect import bisect_left
from collections import Counter
from collections.abc import Sequence, Set
from dataclasses import replace

from agendaparse.document import Block, Cell, Furniture, Item, Table
from agendaparse.document.source_lines import source_lines_of
from agendaparse.document.texts import blocks_in
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.furniture.lines import TextLine
from agendaparse.grammar.numbers.pages import ITEM_STAMP_WORDS, find_page_stamps, item_stamp, page_stamp
from agendaparse.grammar.text import normalise
from agendaparse.grammar.values import parse_int
from agendaparse.layout.conversion.found_furniture import FoundFurniture, Remnant
from agendaparse.layout.conversion.inner_stamps import take_inner_stamps
from agendaparse.layout.wording import Wording
from agendaparse.utils.grouping import group_by
from agendaparse.utils.sequences import longest_increasing

MAX_STAMPED_CHARS = 80  # of a cell that ends in a stamp; a longer sentence ends in a reference to a page
MIN_LISTED = 3  # "Page N" in one column that make a list and not stamps
MIN_LISTED_SHARE = 0.3  # of the rows of such a column

_TRAILING_ITEM_STAMP = regex.compile(rf"\s+(?P<stamp>{ITEM_STAMP_WORDS}\s+\d{{1,3}}[a-z]?)$", regex.I)
_BEFORE_REFERENCE = regex.compile(  # "see Page 4"
    r"\b(?:see|on|at|to|from|of|and|or|the|in|under|with|refer|item|per|by|is|for|this|as|lines?)$", regex.IGNORECASE
)
_AFTER_CITED_PAGE = regex.compile(r"\s+(?:of|to|para\w*|[-–—])\s")  # "Page 4 of the plan"
_BEFORE_CITED_PAGE = regex.compile(r"(?<=[,:–—-]\s)")  # "Local Plan, Page 4"
_HEADS_PAGES = regex.compile(r"(?:pages?|see|source|where)\b(?! \d)", regex.IGNORECASE)
_NUMBER = regex.compile(r"\d+")


def place_furniture(items: Sequence[Item], taken: Sequence[Furniture] | None, wording: Wording) -> FoundFurniture:
    """The items of a conversion with all its furniture. Stamps in cells are removed from the cells.

    Args:
        items: The blocks and tables.
        taken: The furniture that a reader took from the lines of a text; None for HTML, whose blocks are its lines.
        wording: Recognises the furniture of HTML, and the name of an issuer.
    """
    found = _find_in_blocks(items, wording) if taken is None else _insert_by_line(items, taken)
    for index, block in list(found.blocks()):
        if block.tag == "Artifact":
            found.take(index, Remnant("artifact", block.text if block.bullet else block.full_text))
    _take_from_cells(found)
    take_inner_stamps(found)
    _take_from_headings(found, wording)
    return found


def _find_in_blocks(items: Sequence[Item], wording: Wording) -> FoundFurniture:
    lines: list[TextLine] = []
    owners: list[int] = []  # the index of each line's item
    for index, item in enumerate(items):
        starts_page = index > 0 and item.pages[0] != items[index - 1].pages[-1]
        for block in blocks_in([item]):
            if block.tag not in ("Artifact", "Figure"):
                is_content = isinstance(item, Table) or block.heads_meeting_row
                is_heading = block.kind == "heading" or block.bold
                lines.append(TextLine(block.full_text, True, is_heading, is_content, starts_page))
                owners.append(index)
                starts_page = False
    found = FoundFurniture(items)
    for index, (kind, value) in wording.find_furniture(lines).items():
        found.take(owners[index], Remnant(kind, lines[index].text, value))
    return found


def _insert_by_line(items: Sequence[Item], taken: Sequence[Furniture]) -> FoundFurniture:
    """Put each piece of furniture before the first item that starts on its line or a later one.

    Items that a reader moved out of the order of the lines are passed over.
    """
    if not taken:
        return FoundFurniture(items)
    starts = [(lines[0].number, index) for index, item in enumerate(items) if (lines := source_lines_of([item]))]
    starts = [starts[index] for index in longest_increasing(starts)]
    indices = [*(index for _, index in starts), len(items)]
    before = group_by(taken, lambda furniture: indices[bisect_left(starts, (furniture.source_lines[0].number, 0))])
    merged: list[Item] = []
    remnants: dict[int, Remnant] = {}
    for index in range(len(items) + 1):
        for furniture in before.get(index, ()):
            remnants[len(merged)] = Remnant(furniture.kind, furniture.text, furniture.value)
            merged.append(Block(text=furniture.text, pages=(furniture.page,), source_lines=furniture.source_lines))
        merged += items[index : index + 1]
    found = FoundFurniture(merged)
    for index, remnant in remnants.items():
        found.take(index, remnant)
    return found


def _take_from_cells(found: FoundFurniture) -> None:
    """Take the page stamps that lay over table cells. Their numbers must rise through the document."""
    in_cells: list[tuple[int, Table, Cell, int]] = []
    numbers: list[int] = []
    prefixes = found.stamp_prefixes()
    for index, item in enumerate(found.items):
        if isinstance(item, Table):
            stamped = _stamped_cells(item, prefixes)
            in_cells += [(index, item, cell, number) for cell, number in stamped]
            numbers += [number for _, number in stamped]
        elif found.is_a(index, "page_stamp") and (number := parse_int(found.at(index)[0].value)) is not None:
            numbers.append(number)
    rising = {numbers[index] for index in longest_increasing(numbers)}
    for index, table, cell, number in in_cells:
        if number in rising and (len(rising) > 1 or not _cites_page(cell, table)):
            found.cut(index, table, _remove_stamps(cell, prefixes))


def _cites_page(cell: Cell, table: Table) -> bool:
    """Whether a cell is worded as a reference, or is only "Page 4" in a later column that every row fills."""
    if page_stamp(cell.text) is not None:
        return cell.column > 0 and all(other.text for other in table.cells if other.column == cell.column)
    return len(cell.blocks) == 1 and any(
        _BEFORE_CITED_PAGE.match(cell.text, start) or _AFTER_CITED_PAGE.match(cell.text, end)
        for _, start, end in find_page_stamps(cell.text, set())
    )


def _stamped_cells(table: Table, prefixes: Set[str]) -> list[tuple[Cell, int]]:
    """The cells with a page stamp, and its number. A column that lists pages has none."""
    stamped = [(cell, number) for cell in table.cells if (number := _stamp_number(cell, prefixes)) is not None]
    counts = Counter(cell.column for cell, _ in stamped)
    lists = {column for column, count in counts.items() if _lists_pages(table, column, count)}
    return [(cell, number) for cell, number in stamped if cell.column not in lists]


def _lists_pages(table: Table, column: int, count: int) -> bool:
    """Whether a column with `count` page numbers is headed "Page" or "See", or has one in many rows or in all."""
    if any(_HEADS_PAGES.match(cell.text) for cell in table.rows[0] if cell.column == column):
        return True
    return count >= max(MIN_LISTED, MIN_LISTED_SHARE * len(table.rows)) or 1 < count == len(table.rows) - 1


def _stamp_number(cell: Cell, prefixes: Set[str]) -> int | None:
    stamp = next((stamp for block in cell.blocks if (stamp := _split_stamp(block.text, prefixes)[1])), "")
    digits = _NUMBER.search(stamp)
    return parse_int(digits.group()) if digits else None


def _remove_stamps(cell: Cell, prefixes: Set[str]) -> list[Remnant]:
    stamps: list[Remnant] = []
    blocks: list[Block] = []
    for block in cell.blocks:
        rest, stamp = _split_stamp(block.text, prefixes)
        if stamp is not None:
            stamps.append(Remnant("page_stamp", stamp, page_stamp(normalise(stamp)), standalone=False))
        if rest or (block.label and (stamp is None or not block.bullet)):  # "1.2 Page 9" keeps its number
            blocks.append(block if stamp is None else replace(block, text=rest))
    cell.set_blocks(blocks)
    return stamps


def _split_stamp(text: str, prefixes: Set[str]) -> tuple[str, str | None]:
    """A cell's text without the stamp at its start or end, and that stamp."""
    if page_stamp(text) is not None:
        return "", text
    for _, start, end in find_page_stamps(text, prefixes):
        if start == 0:
            return text[end:].lstrip(), text[:end]
        if end == len(text):
            rest = text[:start].rstrip()
            if rest.endswith(".") or (len(text) < MAX_STAMPED_CHARS and not _BEFORE_REFERENCE.search(rest)):
                return rest, text[start:]
    return text, None


def _take_from_headings(found: FoundFurniture, wording: Wording) -> None:
    """Separate an item stamp from the issuer's name that it was printed beside."""
    for index, block in list(found.blocks()):
        match = _TRAILING_ITEM_STAMP.search(block.text) if block.kind == "heading" or block.bold else None
        name = block.text[: match.start()] if match else ""
        if match and wording.is_issuer(name):
            stamp = Remnant("item_stamp", match["stamp"], item_stamp(match["stamp"]), standalone=False)
            found.cut(index, replace(block, text=name), [stamp])
