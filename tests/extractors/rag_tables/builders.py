"""Builders of tables, papers and arrows for the tests of RAG tables and work plans."""

from collections.abc import Sequence
from math import cos, pi, sin

from agendaparse.document import Block, Box, Cell, Item, PageLayout, Shape, Table
from agendaparse.extractors.common.context import Context
from agendaparse.extractors.rag_tables.label import label_rag_tables
from agendaparse.extractors.rag_tables.records import build_rag_tables
from agendaparse.models import AgendaPack, Diagnostic, RagTable, Source
from agendaparse.models.section import SectionKind
from agendaparse.pipeline.checks.statuses.check import check_statuses
from agendaparse.split.paper import Paper

COLOURS = {
    "G": 0x00B050, "A": 0xFFC000, "R": 0xFF0000, "B": 0x0070C0, "grey": 0xBFBFBF, "pale": 0xDEEAF6, "g": 0xC6EFCE,
    "a": 0xFFEB9C, "r": 0xFFC7CE, "teal": 0x235F6F, "purple": 0x7030A0, "lilac": 0xB1A0C7, "pink": 0xFF66CC,
    "silver": 0xDBDBDB, "brown": 0xA05A14, "olive": 0x6B7A3A,
}  # fmt: skip
"""Short names of fills; lower-case letters are tints."""

CellSpec = str | tuple[str, ...]


def paragraph(text: str, *, bold: bool = False, kind: str = "paragraph") -> Block:
    """A block of text; a bullet at its start becomes its label."""
    label = None
    if text[:2] in ("• ", "- "):
        label, text = text[0], text[2:]
    return Block(kind=kind if label is None else "list_item", text=text, label=label, bold=bold)  # type: ignore[arg-type]


def heading(text: str) -> Block:
    """A heading."""
    return paragraph(text, bold=True, kind="heading")


def cell(row: int, column: int, spec: str, *, bold: bool = False, colspan: int = 1, rowspan: int = 1) -> Cell:
    """Build a cell from a spec: "text", "text|text" for paragraphs, "#G text" with a fill, "**text**" in bold.

    "@up", "@down" and "@level" draw an arrow, and "@disc:R" a coloured disc. "@up:Arrow_down" has alternative text, and
    "@picture:Green_tick" is a black picture with alternative text.
    """
    fill = None
    drawings: list[Shape] = []
    if spec.startswith("#"):
        name, _, spec = spec[1:].partition(" ")
        fill = COLOURS[name]
    if spec.startswith("@"):
        name, _, spec = spec[1:].partition(" ")
        name, _, alt = name.partition(":")
        drawings = [disc(COLOURS[alt])] if name == "disc" else [disc(0)] if name == "picture" else [arrow(name)]
        drawings[0].alt = alt.replace("_", " ") or None
    blocks = []
    for text in filter(None, spec.split("|")):
        strong = text.startswith("**") and text.endswith("**")
        blocks.append(paragraph(text.strip("*") if strong else text, bold=bold or strong))
    return Cell(row, column, blocks, rowspan, colspan, fill, drawings=drawings)


def table(*rows: Sequence[CellSpec], page: int | None = None, header: bool = True) -> Table:
    """Build a table from rows of cell specs (see `cell`).

    A row of one text spans the table. "<" extends the cell on its left, and "^" the cell above. The first row is bold
    on grey if `header` is true.
    """
    width = max(len(row) for row in rows)
    cells: dict[tuple[int, int], Cell] = {}
    owner: dict[tuple[int, int], Cell] = {}
    for r, row in enumerate(rows):
        if len(row) == 1 and width > 1:
            new_cell = cell(r, 0, str(row[0]), bold=True, colspan=width)
            cells[r, 0] = new_cell
            owner.update({(r, c): new_cell for c in range(width)})
            continue
        for c, spec in enumerate(row):
            text = str(spec)
            if text == "<":
                owner[r, c] = owner[r, c - 1]
                owner[r, c].colspan = c - owner[r, c].column + 1
            elif text == "^":
                owner[r, c] = owner[r - 1, c]
                owner[r, c].rowspan = r - owner[r, c].row + 1
            else:
                new_cell = cell(r, c, text, bold=header and r == 0)
                if header and r == 0 and new_cell.fill is None:
                    new_cell.fill = 0xBFBFBF
                cells[r, c] = owner[r, c] = new_cell
    for new_cell in cells.values():
        new_cell.page = page
    return Table(list(cells.values()), "source", True, (page,))


def tables(text):
    """Build tables from cells between commas, rows between semicolons and tables between "//". "!" means no header."""
    return [
        table(*(row.split(",") for row in one.lstrip("!").split("; ")), header=one[0] != "!")
        for one in text.split(" // ")
    ]


def stacked(above: Table, *below: Table) -> Table:
    """Join the parts of a table from several pages, as `stitch` does."""
    cells = list(above.cells)
    height = len(above.rows)
    for part in below:
        for new_cell in part.cells:
            new_cell.row += height
            cells.append(new_cell)
        height += len(part.rows)
    return Table(cells, above.method, True, tuple(p for part in (above, *below) for p in part.pages))


def paper(*items: Item, kind: SectionKind = "appendix", title: str | None = None, item: str | None = "7") -> Paper:
    """A paper of these items."""
    return Paper(kind, title, item, [PageLayout(1, 595, 842)], list(items))


def arrow(name: str) -> Shape:
    """A block arrow as a drawing program makes it."""
    up = ((3, 20), (3, 8), (0, 8), (5, 0), (10, 8), (7, 8), (7, 20))
    points = {
        "up": up,
        "down": tuple((x, 20 - y) for x, y in up),
        "level": tuple((20 - y, x) for x, y in up),
    }[name]
    box = Box(
        min(x for x, _ in points), min(y for _, y in points), max(x for x, _ in points), max(y for _, y in points)
    )
    return Shape("drawing", box, 0, None, tuple((float(x), float(y)) for x, y in points))


def disc(fill: int) -> Shape:
    """A filled circle."""
    points = tuple((5 + 5 * cos(i * pi / 12), 5 + 5 * sin(i * pi / 12)) for i in range(24))
    return Shape("drawing", Box(0, 0, 10, 10), fill, None, points)


def read_tables(
    *items: Item, kind: SectionKind = "appendix", title: str | None = None
) -> tuple[tuple[RagTable, ...], Context]:
    """The RAG tables of one paper, and the context with its diagnostics."""
    ctx = Context({}, {})
    return build_rag_tables(label_rag_tables([paper(*items, kind=kind, title=title)]), ctx), ctx


def status_findings(
    *items: Item, kind: SectionKind = "appendix", found: Sequence[RagTable] | None = None, icons: Sequence[Shape] = ()
) -> list[Diagnostic]:
    """What the check of statuses says about a paper, given the tables `found` or else those that are read from it."""
    found = read_tables(*items, kind=kind)[0] if found is None else found
    pack = AgendaPack.model_construct(
        source=Source.model_construct(media_type="text/html", sha256=""), rag_tables=found
    )
    ctx = Context({}, {})
    printed = paper(*items, kind=kind)
    printed.pages[0].marks += icons
    check_statuses(pack, [printed], ctx)
    return ctx.diagnostics


def read_one(*items: Item) -> RagTable:
    """The only RAG table among some items."""
    (found,), _ = read_tables(*items)
    return found


def codes(ctx: Context) -> list[str]:
    """The codes of the diagnostics."""
    return [diagnostic.code for diagnostic in ctx.diagnostics]
