"""Set one minute between two plain ones, as a PDF with hanging numbers or as text.

A line has a `text`, and may have a `number`, `prefix`, `label`, `depth` or `cells`, or be `bold` or in the `centre`.
A PDF starts a new page before the row `break_at` of a line. A table with wrapped cells is one line, with its `rows`,
the `widths` of its columns as shares, and whether it is `ruled`. The titles in a case's `business` are later minutes.
"""

import io
import re
import textwrap
from itertools import zip_longest

from reportlab.lib.utils import simpleSplit
from reportlab.pdfgen.canvas import Canvas

DATE = "Wednesday, 7 May 2031"
NUMBER = "22"  # of the case's own minute
NEIGHBOURS = {"21": "Apologies for Absence", "23": "Lido Opening"}
LAST_DECISION = "that the lido open on the first Saturday in June."
PLAIN, BOLD, SIZE = "Helvetica", "Helvetica-Bold", 11
LEFT, TEXT_LEFT, CENTRE, RIGHT, BOTTOM, INDENT = 60, 96, 297, 535, 70, 32  # in points
_CUE = re.compile(r"RESOLVED\b|REASON\b[A-Z ]*:|Reason[a-zA-Z ]*:|DECISION:")


def render_minutes(case, own_lines, form):
    *others, last = case.get("present", ["Ann Ash (Chair)", "Bo Elm", "Cy Oak"])
    lines = [
        {"text": "HARNWELL BOROUGH COUNCIL", "bold": True, "centre": True},
        {"text": case["body"].upper(), "bold": True, "centre": True},
        {"text": f"Minutes of the meeting held on {DATE} at 6.30 pm in the Town Hall"},
        {"text": f"Present: Councillors {', '.join(others)} and {last}"},
        {"number": "21.", "text": NEIGHBOURS["21"], "bold": True},
        {"text": "Apologies were received from Councillor Di Yew."},
        {"number": f"{NUMBER}.", "text": case["title"], "bold": True},
        *own_lines,
        {"number": "23.", "text": NEIGHBOURS["23"], "bold": True},
        {"text": "The Head of Leisure described the repairs to the lido."},
        {"text": f"RESOLVED {LAST_DECISION}"},
    ]
    for number, title in zip(later_numbers(case), case.get("business", ()), strict=True):
        lines += [{"number": f"{number}.", "text": title, "bold": True}, {"text": "An officer introduced the report."}]
    lines.append({"text": "The meeting closed at 8.05 pm."})
    if form == "pdf":
        return _Printer(case["body"]).print(lines)
    return ("\n\n".join(map(_typed, lines)) + "\n").encode()


def later_numbers(case):
    """The numbers of the minutes for a case's `business`, to which a declaration of interest may be linked."""
    return [str(24 + at) for at in range(len(case.get("business", ())))]


def own_items(pack):
    """The items between the two plain minutes; none if those are misread."""
    items = [item for minutes in pack.minutes for item in minutes.items]
    plain = [item for item in items if (item.number, item.title) in NEIGHBOURS.items()]
    decisions = [[resolution.text for resolution in item.resolutions] for item in plain]
    if decisions != [[], [LAST_DECISION]] or any(map(_has_records, plain)):
        return []
    return [item for item in items if item not in plain]


def _has_records(item):
    return bool(item.motions or item.applications or item.declarations)


def _is_row_of_decision(line):
    """Whether some cells are of a decision's table, and not of a vote. Only the lines of decisions have a role."""
    return "role" in line


def _typed(line):
    if "rows" in line:
        widths = [int(90 * share) - 3 for share in line["widths"]]
        return "\n\n".join(_typed_row(row, widths) for row in line["rows"])
    if cells := line.get("cells"):
        if not _is_row_of_decision(line):
            return "".join(f"{cell:16}    " for cell in cells).rstrip()
        width = 58 if len(cells) == 2 else 10
        return f"    {line.get('label', ''):6}" + "".join(f"{cell:{width}}  " for cell in cells).rstrip()
    marks = "".join(f"{line[key]} " for key in ("number", "prefix", "label") if key in line)
    first = "    " * line.get("depth", 0) + marks
    return textwrap.fill(
        line["text"], 90, initial_indent=first, subsequent_indent=" " * len(first), break_on_hyphens=False
    )


def _typed_row(row, widths):
    cells = (
        textwrap.wrap(cell, width, break_on_hyphens=False, break_long_words=False)
        for cell, width in zip(row, widths, strict=True)
    )
    lines = zip_longest(*cells, fillvalue="")
    return "\n".join("   ".join(map(str.ljust, parts, widths, strict=False)).rstrip() for parts in lines)


def _is_inner_bullet(line):
    return line.get("label") == "•" and line.get("depth")


def _space_after(line, following):
    is_close = "cells" in line or (_is_inner_bullet(line) and following.get("label") == "•")
    return 3 if is_close and _is_row_of_decision(line) else 12


class _Printer:
    """Draws lines down the pages, with a page number and a running head."""

    def __init__(self, committee):
        self.committee = committee
        self.canvas = Canvas(io.BytesIO(), pagesize=(595, 842), invariant=True)
        self.y = 770

    def print(self, lines):
        for line, following in zip(lines, [*lines[1:], {}], strict=True):
            for row in line.get("rows", ()):
                self._table_row(row, line)
            if "rows" not in line:
                self._line(line)
            self.y -= _space_after(line, following)
        self._foot()
        return self.canvas.getpdfdata()

    def _line(self, line):
        font = BOLD if line.get("bold") else PLAIN
        marks, x = self._marks(line, font)
        rows = [""] if "cells" in line else simpleSplit(line["text"], font, SIZE, RIGHT - x)
        break_at = min(line.get("break_at", -1), len(rows) - 1)
        for index, row in enumerate(rows):
            if self.y < BOTTOM or index == break_at:
                self._turn()
            for mark in marks if index == 0 else ():
                self._draw(*mark)
            if "cells" in line:
                self._cells(line, x, font)
            elif line.get("centre"):
                self._draw(CENTRE - self._width(row, font) / 2, row, font)
            elif index == 0 and (cue := _CUE.match(row)):
                self._draw(x, cue[0], BOLD)
                self._draw(x + self._width(cue[0], BOLD), row[cue.end() :], font)
            else:
                self._draw(x, row, font)
            self.y -= 13.5

    def _table_row(self, row, table):
        widths = [(RIGHT - TEXT_LEFT) * share for share in table["widths"]]
        cells = [simpleSplit(cell, PLAIN, SIZE, width - 10) for cell, width in zip(row, widths, strict=True)]
        height = 13.5 * max(map(len, cells)) + 8
        if self.y - height < BOTTOM - 10:
            self._turn()
        x = TEXT_LEFT
        self.canvas.setFont(PLAIN, SIZE)
        for cell, width in zip(cells, widths, strict=True):
            if table["ruled"]:
                self.canvas.rect(x - 4, self.y + 13 - height, width, height)
            for index, text in enumerate(cell):
                self.canvas.drawString(x, self.y - 13.5 * index, text)
            x += width
        self.y -= height

    def _marks(self, line, font):
        """What hangs before a line, as arguments for `_draw`, and the left edge of its text."""
        x = TEXT_LEFT + INDENT * line.get("depth", 0)
        marks = [(LEFT, line["number"], font)] if "number" in line else []
        if prefix := line.get("prefix"):
            prefix_font = PLAIN if prefix == "That" else BOLD
            marks.append((x, prefix, prefix_font))
            x += self._width(prefix, prefix_font) + 14
        label = line.get("label", "")
        if label.startswith(f"{NUMBER}."):
            marks.append((LEFT, label, PLAIN))
        elif label:
            marks.append((x, label, PLAIN))
            x += 18 if label == "•" else INDENT
        return marks, x

    def _cells(self, line, x, font):
        cells = line["cells"]
        if not _is_row_of_decision(line):
            step = 220 if len(cells[0]) > 16 else 110
        elif len(cells) == 2:  # an amount at the right margin
            step = RIGHT - self._width(cells[1], font) - x
        else:
            step = 80
        for column, cell in enumerate(cells):
            self._draw(x + step * column, cell, font)

    def _width(self, text, font):
        return self.canvas.stringWidth(text, font, SIZE)

    def _draw(self, x, text, font):
        self.canvas.setFont(font, SIZE)
        self.canvas.drawString(x, self.y, text)

    def _foot(self):
        self.canvas.setFont(PLAIN, 9)
        self.canvas.drawCentredString(CENTRE, 36, f"Page {self.canvas.getPageNumber()}")

    def _turn(self):
        self._foot()
        self.canvas.showPage()
        self.y = 760
        self.canvas.setFont(BOLD, 9)
        self.canvas.drawString(LEFT, 800, self.committee)
        self.canvas.drawRightString(RIGHT, 800, DATE)
