"""A common interface to our table finder, pdfplumber's and camelot's."""

import logging
import time
import warnings
from bisect import bisect_left
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass, field, replace
from pathlib import Path

from agendaparse.document import Box, Document, Table
from agendaparse.pipeline.layout import lay_out_pack
from agendaparse.readers import read
from tools.benchmark.table_relations import GridCell

OTHER_FINDERS = ("pdfplumber", "lattice", "stream", "network")
NEAR = 1.5  # points between two edges that count as one


@dataclass
class Grid:
    """A table found on a page: its box, measured from the top left, and its cells."""

    box: Box
    cells: list[GridCell]
    rows: int
    columns: int
    method: str = ""

    @property
    def shape(self) -> tuple[int, int]:
        """Rows and columns."""
        return self.rows, self.columns

    @property
    def trimmed(self) -> tuple[int, int]:
        """The shape without empty outer rows and columns, which finders treat differently."""
        filled = [cell for cell in self.cells if cell.text.strip()]
        if not filled:
            return 0, 0
        rows = [row for cell in filled for row in (cell.row, cell.row + cell.rowspan - 1)]
        columns = [column for cell in filled for column in (cell.column, cell.column + cell.colspan - 1)]
        return max(rows) - min(rows) + 1, max(columns) - min(columns) + 1


@dataclass
class Finding:
    """The tables that one finder finds on one page, and the time it takes."""

    grids: list[Grid] = field(default_factory=list)
    seconds: float = 0.0
    problem: str = ""

    @property
    def shapes(self) -> list[tuple[int, int]]:
        """Rows and columns of each table, top to bottom."""
        return [grid.shape for grid in self.grids]


Finder = Callable[[Path, int], list[Grid]]


def find(name: str, path: Path, number: int) -> Finding:
    """Run one of `FINDERS` on a PDF page. The tables are sorted from top to bottom."""
    started = time.perf_counter()
    try:
        grids = FINDERS[name](path, number)
    except Exception as error:  # if another library fails on a page, that is recorded as finding nothing
        if name not in OTHER_FINDERS:
            raise
        return Finding([], time.perf_counter() - started, f"{type(error).__name__}: {error}"[:80])
    return Finding(top_to_bottom(grids), time.perf_counter() - started)


def top_to_bottom(grids: list[Grid]) -> list[Grid]:
    return sorted(grids, key=lambda grid: (round(grid.box.top), grid.box.x0))


def ours(path: Path, number: int) -> list[Grid]:
    """Our finder without the structure tree, as it reads an untagged file."""
    return untagged_tables(read(path, pages=range(number, number + 1), ocr=False), number)


def untagged_tables(document: Document, number: int) -> list[Grid]:
    """The tables on one PDF page of a document, found without its other pages and its structure tree."""
    return _visible_tables(replace(document, pages=[one for one in document.pages if one.number == number], tags=[]))


def _visible_tables(document: Document) -> list[Grid]:
    """The visible tables. Tagged tables without borders only position text, as in agendas and title blocks."""
    items = [item for page in lay_out_pack(document).pages for item in page.items if isinstance(item, Table)]
    return [grid_of(item) for item in items if item.ruled or item.method != "tagged"]


def grid_of(table: Table) -> Grid:
    """Convert one of our tables."""
    cells = [GridCell(c.row, c.column, c.text, c.rowspan, c.colspan) for c in table.cells]
    return Grid(table.box or Box(0, 0, 0, 0), cells, len(table.rows), table.width, table.method)


def pdfplumber_finder(path: Path, number: int) -> list[Grid]:
    """pdfplumber's table finder with its default settings."""
    import pdfplumber

    with pdfplumber.open(path, pages=[number]) as document:
        return [_from_pdfplumber(table) for table in document.pages[0].find_tables()]


def _from_pdfplumber(table: object) -> Grid:
    rows, texts = table.rows, table.extract()  # type: ignore[attr-defined]
    boxes = [box for row in rows for box in row.cells if box]
    xs = _edges([x for box in boxes for x in (box[0], box[2])])
    ys = _edges([y for box in boxes for y in (box[1], box[3])])
    cells = []
    for row, row_texts in zip(rows, texts, strict=True):
        for box, text in zip(row.cells, row_texts, strict=True):
            if box:
                left, right = _at(xs, box[0]), _at(xs, box[2])
                top, bottom = _at(ys, box[1]), _at(ys, box[3])
                cells.append(GridCell(top, left, text or "", max(1, bottom - top), max(1, right - left)))
    width = max(len(row.cells) for row in rows)
    return Grid(Box(*table.bbox), cells, len(rows), width)  # type: ignore[attr-defined]


def _edges(positions: list[float]) -> list[float]:
    found: list[float] = []
    for position in sorted(positions):
        if not found or position - found[-1] > NEAR:
            found.append(position)
    return found


def _at(edges: list[float], position: float) -> int:
    return max(0, bisect_left(edges, position - NEAR))


def camelot_finder(flavour: str) -> Finder:
    """One of camelot's flavours with its default settings."""

    def finder(path: Path, number: int) -> list[Grid]:
        import camelot

        with _quiet():
            found = camelot.read_pdf(str(path), pages=str(number), flavor=flavour, suppress_stdout=True)
            height = page_height(path, number)
            return [_from_camelot(table, height) for table in found]

    return finder


def _from_camelot(table: object, height: float) -> Grid:
    lines = table.cells  # type: ignore[attr-defined]
    cells: list[GridCell] = []
    for row, line in enumerate(lines):
        for column, cell in enumerate(line):
            colspan = rowspan = 1
            while column + colspan < len(line) and not line[column + colspan - 1].right:
                colspan += 1
            while row + rowspan < len(lines) and not lines[row + rowspan - 1][column].bottom:
                rowspan += 1
            cells.append(GridCell(row, column, cell.text, rowspan, colspan))
    x0, y0, x1, y1 = table._bbox  # type: ignore[attr-defined]
    return Grid(Box(x0, height - y1, x1, height - y0), cells, len(lines), len(lines[0]) if lines else 0)


def page_height(path: Path, number: int) -> float:
    """The height of a PDF page in points."""
    import pypdfium2

    document = pypdfium2.PdfDocument(path)
    try:
        return float(document[number - 1].get_height())
    finally:
        document.close()


@contextmanager
def _quiet() -> Iterator[None]:
    logging.getLogger("camelot").setLevel(logging.ERROR)
    with warnings.catch_warnings():
        warnings.simplefilter("ignore")
        yield


FINDERS: dict[str, Finder] = {
    "ours": ours,
    "pdfplumber": pdfplumber_finder,
    "lattice": camelot_finder("lattice"),
    "stream": camelot_finder("stream"),
    "network": camelot_finder("network"),
}
"""The finders by name."""
