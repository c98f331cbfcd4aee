"""Minimal pages with rules, fills, text and tags."""

from collections import defaultdict
from collections.abc import Sequence
from itertools import pairwise

from agendaparse.document import Box, Page, Run, Shape, Style, Table, Tag
from agendaparse.layout.tables.tagged import TaggedTables

PLAIN = Style("Helvetica", 10.0, False, False, 0)
BOLD = Style("Helvetica-Bold", 10.0, True, False, 0)
XS, YS = [50.0, 150.0, 300.0, 450.0], [100.0, 130.0, 160.0, 190.0]
ROWS = [["Ref", "Measure", "Status"], ["1.1", "Homes built", "Green"], ["1.2", "Roads mended", "Red"]]


class Canvas:
    """A page on which to draw text, rules and fills."""

    def __init__(self, number: int = 1, width: float = 595.0, height: float = 842.0) -> None:
        self.page = Page(number, width, height)

    def write(self, x: float, baseline: float, text: str, style: Style = PLAIN, *, mcid: int | None = None) -> Run:
        width = 0.5 * style.size * len(text.rstrip())
        box = Box(x, baseline - 0.76 * style.size, x + width, baseline + 0.22 * style.size)
        self.page.runs.append(Run(text, box, baseline, style, mcid=mcid))
        return self.page.runs[-1]

    def write_rotated(self, x: float, top: float, text: str, rotation: int = 90, *, in_xobject: bool = False) -> Run:
        box = Box(x - 2, top, x + 8, top + 5.0 * len(text))
        self.page.runs.append(Run(text, box, x, PLAIN, rotation, in_xobject=in_xobject))
        return self.page.runs[-1]

    def horizontal_rule(self, y: float, x0: float, x1: float, thickness: float = 0.5) -> None:
        self.page.shapes.append(Shape("rule", Box(x0, y - thickness / 2, x1, y + thickness / 2), stroke=0))

    def vertical_rule(self, x: float, top: float, bottom: float, thickness: float = 0.5) -> None:
        self.page.shapes.append(Shape("rule", Box(x - thickness / 2, top, x + thickness / 2, bottom), stroke=0))

    def area(self, x0: float, top: float, x1: float, bottom: float, fill: int) -> None:
        self.page.shapes.append(Shape("area", Box(x0, top, x1, bottom), fill=fill))

    def frame(self, x0: float, top: float, x1: float, bottom: float) -> None:
        self.page.shapes.append(Shape("frame", Box(x0, top, x1, bottom), stroke=0))

    def grid(self, xs: Sequence[float] = XS, ys: Sequence[float] = YS) -> Canvas:
        for y in ys:
            self.horizontal_rule(y, xs[0], xs[-1])
        for x in xs:
            self.vertical_rule(x, ys[0], ys[-1])
        return self

    def fill(self, rows: Sequence[Sequence[str]] = ROWS, xs: Sequence[float] = XS, ys: Sequence[float] = YS) -> Canvas:
        for row, (top, _) in zip(rows, pairwise(ys), strict=False):
            for text, x in zip(row, xs, strict=False):
                for i, line in enumerate(text.split("\n")):
                    if line:
                        self.write(x + 5, top + 13 + 12 * i, line)
        return self


class Tagger:
    """Builds a structure tree whose cells refer to marked content."""

    def __init__(self, *canvases: Canvas) -> None:
        self.canvases = {canvas.page.number: canvas for canvas in canvases}
        self.next = 0

    def cell(self, words: str = "", x: float = 0, y: float = 0, page: int = 1, role: str = "TD", **spans: int) -> Tag:
        cell = Tag(role, **spans)
        if words:
            cell.children.append(Tag("P", [self.write(words, x, y, page)]))
        return cell

    def write(self, words: str, x: float, y: float, page: int = 1) -> tuple[int, int]:
        self.next += 1
        self.canvases[page].write(x, y, words, mcid=self.next)
        return page, self.next

    def table(self, rows=ROWS, xs=XS, ys=YS, page: int = 1) -> Tag:
        return Tag(
            "Table",
            [
                Tag("TR", [self.cell(words, x + 5, y + 15, page) for words, x in zip(row, xs, strict=False)])
                for row, y in zip(rows, ys, strict=False)
            ],
        )

    def reader(self, roots=()) -> TaggedTables:
        marked = defaultdict(list)
        for number, canvas in self.canvases.items():
            for run in canvas.page.runs:
                if run.mcid is not None:
                    marked[number, run.mcid].append(run)
        pages = {number: canvas.page for number, canvas in self.canvases.items()}
        return TaggedTables(lambda leaf: marked.get(leaf, []), pages, roots)


def texts_of(table: Table) -> list[list[str]]:
    """The texts of a table's cells, by row."""
    return [[cell.text for cell in row] for row in table.rows]
