"""Small spreadsheets, printed and tagged as Excel does it.

A sheet is written with a line for each row and "|" between cells. A row that starts with "*" is bold, and an empty line
is a blank row. A cell such as "<red>" has a fill and no text.
"""

import re
from itertools import accumulate, pairwise

from agendaparse.document import Tag
from tests.layout.build import document
from tests.layout.tables.build import BOLD, PLAIN, Canvas
from tools.parsing import parse_document

ROW_HEIGHT = 14.0
SPACER = 10.0  # a column of this width never has borders
FILLS = {"<red>": 0xFF0000, "<amber>": 0xFFC000, "<green>": 0x00B050}
_RIGHT_ALIGNED = re.compile(r"[-£]?[\d,./]+|\d\d-\w{3}-\d\d")


def print_sheet(canvas: Canvas, sheet: str, widths, lines: str = "none") -> list[Tag]:
    """Print a sheet, and return a Table element for each block between blank rows. Empty cells have no tags.

    `lines` is "none", "gridlines" (around every cell) or "borders" (not around blank rows and lone texts).
    """
    xs = list(accumulate(widths, initial=30.0))
    blocks = [Tag("Table")]
    for number, line in enumerate(sheet.strip("\n").split("\n")):
        top = 150 + ROW_HEIGHT * number
        texts = line.removeprefix("*").split("|")
        row = Tag("TR")
        crossed = set()
        for text, (left, right) in zip(texts, pairwise(xs), strict=False):
            if text in FILLS:
                canvas.area(left, top, right, top + ROW_HEIGHT, FILLS[text])
            elif text:
                x = right - 2 - 5 * len(text) if _RIGHT_ALIGNED.fullmatch(text) else left + 2
                mcid = len(canvas.page.runs)
                box = canvas.write(x, top + 11, text, BOLD if line.startswith("*") else PLAIN, mcid=mcid).box
                crossed.update(edge for edge in xs if box.x0 < edge < box.x1)
                row.children.append(Tag("TD", [(canvas.page.number, mcid)]))
        if lines == "gridlines":
            canvas.grid([x for x in xs if x not in crossed], [top, top + ROW_HEIGHT])
        elif lines == "borders" and len(row.children) > 1:
            for left, right in pairwise(xs):
                if right - left > SPACER:
                    canvas.grid([left, right], [top, top + ROW_HEIGHT])
        if row.children:
            blocks[-1].children.append(row)
        else:
            blocks.append(Tag("Table"))
    return blocks


def workbook(blocks) -> Tag:
    """The root of a workbook with one sheet."""
    return Tag("Document", [Tag("Part", list(blocks))])


def parse_pages(canvases, roots=()):
    """Parse some pages, which are untagged if there are no roots."""
    if not roots:
        for run in (run for canvas in canvases for run in canvas.page.runs):
            run.mcid = None
    return parse_document(document(*(canvas.page for canvas in canvases), tags=roots))


def parse_sheet(sheet: str, widths, lines: str = "none", *, tagged: bool = True):
    """Parse a sheet that is printed on one page."""
    canvas = Canvas(width=842, height=595)
    blocks = print_sheet(canvas, sheet, widths, lines)
    return parse_pages([canvas], [workbook(blocks)] if tagged else [])


def tables_of(pack) -> list[list[str]]:
    """The header and the rows of each table, written as in a sheet."""
    tables = (table for section in pack.sections for table in section.tables)
    return [["|".join(row) for row in (table.columns, *table.rows)] for table in tables]
