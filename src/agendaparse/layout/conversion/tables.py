"""Repair the tables of a conversion: drop rows that were only rules, and restore merged cells."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from itertools import groupby

from agendaparse.document import Cell, Table
from agendaparse.grammar import lazy_regex as regex
from agendaparse.layout.conversion.table_headers import with_header_spans

MAX_HEADING_WORDS = 24
MIN_REPEATED_WORDS = 3  # a shorter text may really be the same in neighbouring cells: "Green", "March 2031"

_CODE = regex.compile(r"\p{Lu}{1,6} ?\d|\d[\d.]*$")  # the reference of a row: "KPI 4"
_RULE = regex.compile(r"[-–—=_:|+\s]{2,}")


def repair_table(table: Table) -> Table:
    """The table without empty rows and rules, and with its merged cells merged again.

    Markdown has no merged cells. Converters write the text once, followed by empty cells, or repeat it in each.
    """
    rows = _merge_repeats([row for row in table.rows if any(map(_has_content, row))], table.width)
    firsts = [row[0].text for row in rows[1:] if any(cell.text for cell in row[1:])]
    if firsts[:1] == [""]:  # the rest of a row from the page before
        del firsts[0]
    # A part with only a header and a group heading has its references overleaf.
    has_codes = table.width > 3 and (_are_codes(firsts) or _is_only_header(rows[:-1]))
    cells: list[Cell] = []
    for index, row in enumerate(rows):
        if _is_group_heading(row, index, rows[index + 1] if index + 1 < len(rows) else [], has_codes):
            cells.append(replace(row[0], row=index, colspan=table.width))
        else:
            for cell in row:
                rowspan = min(cell.rowspan, len(rows) - index)
                is_in_place = cell.row == index and cell.rowspan == rowspan
                cells.append(cell if is_in_place else replace(cell, row=index, rowspan=rowspan))
    return replace(table, cells=with_header_spans(cells, table.width))


def _are_codes(texts: Sequence[str]) -> bool:
    """Whether most of some first cells are references. A stamp or a page end may leave only the letters of one."""
    prefixes = {text.partition(" ")[0] for text in texts if _CODE.match(text)}
    return 2 * sum(text.partition(" ")[0] in prefixes for text in texts) > len(texts)


def _is_only_header(rows: Sequence[Sequence[Cell]]) -> bool:
    """Whether some rows fill each column once, as a header on one line or several does."""
    columns = [cell.column for row in rows for cell in row if cell.text]
    return len(columns) == len(set(columns))


def _has_content(cell: Cell) -> bool:
    return cell.fill is not None or bool(cell.drawings) or (bool(cell.text) and _RULE.fullmatch(cell.text) is None)


def _merge_repeats(rows: list[list[Cell]], width: int) -> list[list[Cell]]:
    """Merge neighbouring cells with the same text, if a heading across the table or a first row shows that habit."""
    if any(cell.colspan > 1 for row in rows for cell in row):  # the source can express spans
        return rows
    grouped = [
        [list(cells) for _, cells in groupby(row, lambda cell: (cell.text or id(cell), cell.bold))] for row in rows
    ]
    spans = {
        (cells[0].column, len(cells))
        for index, row in enumerate(grouped)
        for cells in row
        if _is_repeated_text(cells) and (index == 0 or cells[0].column == 0 or width <= len(cells) + 1)
        if (len(cells) == width and (width > 2 or index == 0)) or len(cells[0].text.split()) >= MIN_REPEATED_WORDS
    }

    def merged(cells: list[Cell]) -> list[Cell]:
        return [replace(cells[0], colspan=len(cells))] if (cells[0].column, len(cells)) in spans else cells

    return [[cell for cells in row for cell in merged(cells)] for row in grouped]


def _is_repeated_text(cells: Sequence[Cell]) -> bool:
    return len(cells) > 1 and any(map(str.isalpha, cells[0].text))


def _is_group_heading(row: Sequence[Cell], index: int, below: Sequence[Cell], has_codes: bool) -> bool:
    """Whether only the first cell of a row has text, and that is the table's title or the heading of a group."""
    cell = row[0]
    filled = [one for one in row if one.text or one.drawings or one.fill is not None]
    if len(row) < 2 or len(filled) != 1 or filled[0].column != 0:
        return False
    words = len(cell.text.split())
    if words > MAX_HEADING_WORDS or any(block.label for block in cell.blocks):
        return False
    if index == 0:
        above_header = len(below) > 2 and all(other.text for other in below)
        return cell.text[:1].isupper() and (above_header or words > 1)
    is_among_codes = has_codes and cell.text[:1].isupper() and not _CODE.match(cell.text)
    return cell.bold or all(block.capitals for block in cell.blocks) or is_among_codes
