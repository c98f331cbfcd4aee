"""Cut a stamp out of the middle of a cell's sentence: "The boards were Page 28 lifted".

Only its number distinguishes it from a reference, so it must be one that the stamps around its table lack.
"""

from bisect import bisect_left, bisect_right
from dataclasses import replace

from agendaparse.document import Table
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.numbers.pages import find_page_stamps, is_missing_stamp
from agendaparse.grammar.values import parse_int
from agendaparse.layout.conversion.found_furniture import FoundFurniture, Remnant

_BEFORE_STAMP = regex.compile(r"(?<= )(?<!\b(?i:see|on|at|refer to) )")  # not "shown on Page 28"


def take_inner_stamps(found: FoundFurniture) -> None:
    """Take the stamps inside cells that continue the series of those already found."""
    indices: list[int] = []
    numbers: list[int] = []
    for index in range(len(found.items)):
        for remnant in found.at(index):
            if remnant.kind == "page_stamp" and (number := parse_int(remnant.value)) is not None:
                indices.append(index)
                numbers.append(number)
    stamped = set(numbers)
    prefixes = found.stamp_prefixes()
    for index, item in enumerate(found.items):
        if numbers and isinstance(item, Table):
            around = numbers[max(bisect_left(indices, index) - 1, 0) : bisect_right(indices, index) + 1]
            first = around[0] - 1 if indices[0] >= index else around[0]
            last = around[-1] + 1 if indices[-1] <= index else around[-1]
            if stamps := _remove_stamps(item, range(first, last + 1), stamped, prefixes):
                found.cut(index, item, stamps)
                found.at(index).sort(key=lambda stamp: parse_int(stamp.value) or 0)


def _remove_stamps(table: Table, pages: range, stamped: set[int], prefixes: set[str]) -> list[Remnant]:
    """Remove the stamps of the table's possible pages that are next to a `stamped` one, and add them to those."""
    stamps = []
    for cell in table.cells:
        for position, block in enumerate(cell.blocks):
            text = block.text
            for number, start, end in find_page_stamps(text, prefixes):
                if not _BEFORE_STAMP.match(text, start) or text.startswith(" of ", end):  # "Page 28 of the plan"
                    continue
                if number in pages and is_missing_stamp(number, stamped):
                    rest = replace(block, text=text[: start - 1] + text[end:])
                    cell.set_blocks([*cell.blocks[:position], rest, *cell.blocks[position + 1 :]])
                    stamps.append(Remnant("page_stamp", text[start:end], str(number), standalone=False))
                    stamped.add(number)
                    break
    return stamps
