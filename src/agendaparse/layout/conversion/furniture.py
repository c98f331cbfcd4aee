"""Find the stamps and page numbers that a converter left between blocks, in cells and in headings."""

from __future__ import annotations

from bisect import bisect_left
from collections import Counter
from collections.abc import Iterable, Sequence
from dataclasses import replace
from itertools import pairwise

from agendaparse.document import Block, Cell, Item, Table
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.numbers.pages import bare_page_number, is_blank_notice, item_stamp, page_stamp
from agendaparse.grammar.text import normalise
from agendaparse.grammar.values import parse_int
from agendaparse.layout.conversion.found_furniture import FoundFurniture, Remnant
from agendaparse.layout.conversion.running_heads import take_running_heads
from agendaparse.layout.wording import Wording

MAX_FURNITURE_CHARS = 200
MAX_STAMPED_CHARS = 80  # of a cell's text that ends in a stamp; longer ones end in a reference to a page
MIN_LISTED = 3  # "Page N" in one column, or "Agenda Item N" in sequence, that make a list and not stamps
MIN_LISTED_SHARE = 0.3  # of the rows of such a column

_AGENDA = regex.compile(r"\b(?:agenda|eitem)\b", regex.IGNORECASE)
_PAGE_STAMP = r"(?P<stamp>(?:Page|Tudalen)\s+\d{1,4})"
_LEADING_STAMP = regex.compile(rf"{_PAGE_STAMP}\s+(?=\S)")
_TRAILING_STAMP = regex.compile(rf"(?<=\S)\s+{_PAGE_STAMP}$")
_TRAILING_ITEM_STAMP = regex.compile(r"\s+(?P<stamp>(?:Agenda\s+Item|Eitem\s+Agenda)\s+\d{1,3}[a-z]?)$", regex.I)
_BEFORE_REFERENCE = regex.compile(  # "see Page 4"
    r"\b(?:see|on|at|to|from|of|and|or|the|in|under|with|refer|item|per|by|is|for|this|as|lines?)$", regex.IGNORECASE
)
_NUMBER = regex.compile(r"\d+")
_YEAR_AND_COUNT = regex.compile(r"(?P<year>\d\d)/(?P<count>\d{1,4})")
_WATERMARK = regex.compile(r"DRAFT(?: (?:MINUTES|COPY))?")


def find_furniture(items: Sequence[Item], wording: Wording) -> FoundFurniture:
    """Find all the furniture among the items of a conversion. Stamps in cells are removed from the cells."""
    found = FoundFurniture(items)
    _take_standalone(found)
    _take_from_cells(found)
    take_running_heads(found, wording)
    _take_from_headings(found, wording)
    return found


def _take_standalone(found: FoundFurniture) -> None:
    """Take the stamps, page numbers and notices that are blocks of their own."""
    item_stamps: list[tuple[int, Remnant]] = []
    plain_numbers: list[tuple[int, int]] = []
    has_page_stamps = False
    minute_numbers = _minute_numbers(found)
    for index, block in found.blocks():
        remnant = _classify(block)
        if remnant is None or index in minute_numbers:
            continue
        if remnant.kind == "item_stamp":
            item_stamps.append((index, remnant))
        elif remnant.kind == "page_number" and remnant.text.strip(" -–—").isdecimal():
            plain_numbers.append((index, parse_int(remnant.value) or 0))
        else:
            has_page_stamps = has_page_stamps or remnant.kind == "page_stamp"
            found.take(index, remnant)
    if has_page_stamps or not _are_item_headings([remnant.value for _, remnant in item_stamps]):
        for index, remnant in item_stamps:
            found.take(index, remnant)
    consecutive = {
        one for first, second in pairwise(plain_numbers) if second[1] == first[1] + 1 for one in (first, second)
    }
    for index, number in sorted(consecutive):
        found.take(index, Remnant("page_number", str(number), str(number)))


def _minute_numbers(found: FoundFurniture) -> set[int]:
    """The blocks such as "31/75" and "31/76" that are beside text. Alone, they number the pages of a minute book."""
    numbers = [
        (index, match)
        for (index, block), (_, following) in pairwise(found.blocks())
        if (match := _YEAR_AND_COUNT.fullmatch(block.text)) and _is_beside(block, following)
    ]
    indices: set[int] = set()
    for (above, first), (below, second) in pairwise(numbers):
        count, next_count = parse_int(first["count"]), parse_int(second["count"])
        if first["year"] == second["year"] and count and next_count and count < next_count:
            indices |= {above, below}
    return indices


def _is_beside(number: Block, following: Block) -> bool:
    """Whether the block after a number starts no lower than it in the text."""
    if not (number.source_lines and following.source_lines):
        return False
    return following.source_lines[0].number <= number.source_lines[0].number


def _classify(block: Block) -> Remnant | None:
    """The furniture that a block may be, by its text alone."""
    text = f"{block.label} {block.text}".strip() if any(map(str.isalnum, block.label or "")) else block.text
    if block.tag == "Artifact":
        return Remnant("artifact", text)
    if len(text) > MAX_FURNITURE_CHARS or block.tag == "Figure":
        return None
    if is_blank_notice(text):
        return Remnant("blank_notice", text)
    if (value := page_stamp(text)) is not None:
        return Remnant("page_stamp", text, value)
    if _WATERMARK.fullmatch(text):
        return Remnant("watermark", text)
    if ":" not in text and (value := item_stamp(text)) is not None and (not value or _AGENDA.search(text)):
        return Remnant("item_stamp", text, value or None)
    value = bare_page_number(text)
    return None if value is None else Remnant("page_number", text, value)


def _are_item_headings(values: Sequence[str | None]) -> bool:
    """Whether "Agenda Item N" heads each item in turn. Stamps repeat, or skip the items that have no papers."""
    return len(values) >= MIN_LISTED and list(values) == [str(n) for n in range(1, len(values) + 1)]


def _take_from_cells(found: FoundFurniture) -> None:
    """Take the page stamps that lay over table cells. Their numbers must rise through the document."""
    in_cells: list[tuple[int, Cell, int]] = []
    numbers: list[int] = []
    for index, item in enumerate(found.items):
        if isinstance(item, Table):
            stamped = _stamped_cells(item)
            in_cells += [(index, cell, number) for cell, number in stamped]
            numbers += [number for _, number in stamped]
        elif found.is_a(index, "page_stamp") and (number := parse_int(found.at(index)[0].value)) is not None:
            numbers.append(number)
    rising = _longest_increasing(numbers)
    for index, cell, number in in_cells:
        if number in rising and (len(rising) > 1 or len(cell.blocks) > 1):
            found.cut(index, found.items[index], _remove_stamps(cell))


def _stamped_cells(table: Table) -> list[tuple[Cell, int]]:
    """The cells with a page stamp, and its number. A column that lists pages has none."""
    stamped = [(cell, number) for cell in table.cells if (number := _stamp_number(cell)) is not None]
    counts = Counter(cell.column for cell, _ in stamped)
    listed = max(MIN_LISTED, MIN_LISTED_SHARE * len(table.rows))
    return [(cell, number) for cell, number in stamped if counts[cell.column] < listed]


def _stamp_number(cell: Cell) -> int | None:
    stamp = next((stamp for block in cell.blocks if (stamp := _split_stamp(block.text)[1])), "")
    digits = _NUMBER.search(stamp)
    return parse_int(digits.group()) if digits else None


def _remove_stamps(cell: Cell) -> list[Remnant]:
    stamps: list[Remnant] = []
    blocks: list[Block] = []
    for block in cell.blocks:
        rest, stamp = _split_stamp(block.text)
        if stamp is not None:
            stamps.append(Remnant("page_stamp", stamp, page_stamp(normalise(stamp)), standalone=False))
        if rest or (stamp is None and block.label):
            blocks.append(block if stamp is None else replace(block, text=rest))
    cell.set_blocks(blocks)
    return stamps


def _split_stamp(text: str) -> tuple[str, str | None]:
    """A cell's text without the stamp at its start or end, and that stamp."""
    if page_stamp(text) is not None:
        return "", text
    if match := _LEADING_STAMP.match(text):
        return text[match.end() :], match["stamp"]
    match = _TRAILING_STAMP.search(text) if len(text) < MAX_STAMPED_CHARS else None
    if match and not _BEFORE_REFERENCE.search(text[: match.start()]):
        return text[: match.start()], match["stamp"]
    return text, None


def _longest_increasing(values: Iterable[int]) -> set[int]:
    """The values of a longest increasing subsequence, by patience sorting."""
    tails: list[int] = []
    chains: list[tuple[int, ...]] = []
    for value in values:
        length = bisect_left(tails, value)
        tails[length : length + 1] = [value]
        chains[length : length + 1] = [(*(chains[length - 1] if length else ()), value)]
    return set(chains[-1]) if chains else set()


def _take_from_headings(found: FoundFurniture, wording: Wording) -> None:
    """Separate an item stamp from the issuer's name that it was printed beside."""
    for index, block in list(found.blocks()):
        match = _TRAILING_ITEM_STAMP.search(block.text) if block.kind == "heading" or block.bold else None
        name = block.text[: match.start()] if match else ""
        if match and wording.is_issuer(name):
            stamp = Remnant("item_stamp", match["stamp"], item_stamp(match["stamp"]), standalone=False)
            found.cut(index, replace(block, text=name), [stamp])
