"""What layout makes of a page: lines, blocks of text, tables, and the furniture taken out of them."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field, fields, replace
from functools import cached_property, lru_cache
from operator import attrgetter
from typing import TYPE_CHECKING, Literal

from agendaparse.document.content import Run, Shape, Style
from agendaparse.document.geometry import Box
from agendaparse.document.position import ALONE, Seat
from agendaparse.document.role import Role
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.text import fold

if TYPE_CHECKING:
    from agendaparse.grammar.numbers.labels import Label
    from agendaparse.grammar.reports.labels import LabelText

_NO_LETTERS = regex.compile(r"[\W_]+")

BlockKind = Literal["heading", "paragraph", "list_item"]
FurnitureKind = Literal[
    "page_stamp",
    "repeated_heading",
    "item_stamp",
    "running_head",
    "running_foot",
    "page_number",
    "blank_notice",
    "watermark",
    "artifact",
]


@dataclass(slots=True)
class Segment:
    """Part of a line without a wide gap in it: what a reader sees as one piece, such as a column's share of a line."""

    text: str
    box: Box
    runs: list[Run]


@dataclass(slots=True)
class Line:
    """Runs on one baseline, left to right, cut into segments where a wide gap or a column edge lies between them."""

    page: int
    segments: list[Segment]

    @property
    def box(self) -> Box:
        """Extent of the line."""
        segments = self.segments
        return segments[0].box if len(segments) == 1 else Box.around([s.box for s in segments])

    @property
    def text(self) -> str:
        """The line's words, struck-through ones left out."""
        segments = self.segments
        return segments[0].text if len(segments) == 1 else " ".join([s.text for s in segments if s.text])

    @property
    def runs(self) -> Iterator[Run]:
        """Every run of the line."""
        return (run for segment in self.segments for run in segment.runs)


@dataclass(slots=True)
class Block:
    """A heading, paragraph or list item: the one type of line that all rooms pass on.

    Layout says how it is printed. `roles` works on copies, which it joins and cuts, and fills in `role` and the rest.

    Attributes:
        kind: What it is by tag or style.
        text: Its words as data-model.md wants them: joined over lines and pages, without furniture, without `label`,
            without struck-through words.
        label: Printed number or bullet that opens it, as printed ("1.", "(a)", "•"), or None.
        lines: Where the words stand; empty for sources without geometry.
        level: Depth of a heading (1 the highest) or nesting of a list item (1 the outermost); 0 for a paragraph.
        style: The style most of its characters have.
        bold, italic, underlined, capitals: Whether all of it (bar punctuation) is so set.
        centred: Whether it stands centred between the margins.
        indent: Left edge of its text in points from the page's left edge.
        lead: Bold or underlined words at its head where the rest is plain.
        strong: Each stretch of bold words in it where not all of it is bold.
        broken: Whether only a line break of its author parts it from the block before it, for sources without geometry.
        struck: Texts in it that are struck through.
        pages: Physical pages it stands on; (None,) for sources without pages.
        tag: Role in the structure tree, or None where geometry alone was the witness.
        links: Where words of it lead to.
        role: What it is in its paper.
        sources: The blocks of the page that it was read from.
        number: Its label, read; None for a bullet.
        seat: Where it stands among others.
        beside: What the columns beside it say of it, each with the role of its column.
        tells: The label of a form or title block that it is or opens with, read.
        answers: The label whose value it is.
        table: The table that it stands for among lines of text, or None.
    """

    kind: BlockKind = "paragraph"
    text: str = ""
    label: str | None = None
    lines: list[Line] = field(default_factory=list)
    level: int = 0
    style: Style | None = None
    bold: bool = False
    italic: bool = False
    underlined: bool = False
    capitals: bool = False
    centred: bool = False
    indent: float = 0.0
    lead: str = ""
    strong: tuple[str, ...] = ()
    broken: bool = False
    struck: tuple[str, ...] = ()
    pages: tuple[int | None, ...] = (None,)
    tag: str | None = None
    links: tuple[str, ...] = ()
    role: Role | None = None
    sources: tuple[Block, ...] = field(default=(), compare=False, repr=False)
    number: Label | None = field(default=None, compare=False)
    seat: Seat = field(default=ALONE, compare=False, repr=False)
    beside: tuple[Block, ...] = field(default=(), compare=False, repr=False)
    tells: LabelText | None = field(default=None, compare=False)
    answers: Block | None = field(default=None, compare=False, repr=False)
    table: Table | None = field(default=None, compare=False, repr=False)

    @property
    def where(self) -> list[tuple[int | None, Box | None]]:
        """Page and box on each page it stands on."""
        if not self.lines:
            return self.table.where if self.table is not None else [(page, None) for page in self.pages]
        if len(self.lines) == 1:
            return [(self.lines[0].page, self.lines[0].box)]
        return boxes_by_page((line.page, line.box) for line in self.lines)

    @property
    def first_page(self) -> int | None:
        """Physical page it begins on."""
        return self.pages[0]

    @property
    def top(self) -> Box | None:
        """Extent of its first line; None for sources without geometry."""
        return self.lines[0].box if self.lines else None

    @property
    def left(self) -> float:
        """Left edge, label included."""
        return self.lines[0].box.x0 if self.lines else self.indent

    @property
    def edge(self) -> float | None:
        """Left edge, also of a number that stood in a block of its own; None without geometry."""
        return self.seat.edge if self.seat.edge is not None else self.left if self.lines else None

    @property
    def size(self) -> int:
        """Type size in whole points; 0 where it is unknown."""
        return round(self.style.size) if self.style else 0

    @property
    def bullet(self) -> bool:
        """Whether it is a list item that has no number or letter."""
        return is_bullet(self.label) if self.label is not None else self.kind == "list_item"

    @property
    def numeral(self) -> str | None:
        """Its printed number or letter without stops and brackets; None for a bullet."""
        if not self.label or not any(map(str.isalnum, self.label)):
            return None
        return self.label.strip().strip("().:[]").rstrip(".").strip()

    @property
    def words(self) -> int:
        """How many words it has."""
        return self.text.count(" ") + 1 if self.text else 0

    @property
    def look(self) -> tuple[int, bool, bool, bool]:
        """What sets it apart, strongest first: size, capitals, weight, underline."""
        return self.size, self.capitals, self.bold, self.underlined

    @property
    def whole(self) -> str:
        """Its words with the number or letter printed before them; bullets are left out."""
        return f"{self.label} {self.text}".strip() if self.label and not self.bullet else self.text

    @property
    def set_apart(self) -> bool:
        """Whether all of it is set as headings are."""
        return self.kind == "heading" or self.bold or self.underlined or (self.capitals and len(self.text) > 3)

    def stands_before(self, other: Block) -> bool:
        """Whether another block begins to the right of its first line."""
        a, b = self.top, other.top
        return a is not None and b is not None and self.lines[0].page == other.lines[0].page and a.stands_before(b)

    def copy(self, seat: Seat = ALONE) -> Block:
        """The block to work on; this one stays as it is printed, so that its paper can be read as another kind."""
        copy = Block(*_printed(self))
        copy.sources, copy.seat, copy.table = (self,), seat, self.table
        return copy

    def take(self, role: Role) -> None:
        """Note what it was taken for, on the blocks it was read from too."""
        self.role = role
        for source in self.sources:
            source.role = role

    def is_a(self, *roles: str) -> bool:
        """Whether it was taken for one of these."""
        return self.role is not None and self.role.name in roles

    def may_be(self, role: str) -> bool:
        """Whether it was taken for that, or would have been else."""
        return self.role is not None and role in (self.role.name, self.role.second)

    def hang(self, role: str, *blocks: Block) -> None:
        """Put blocks beside it that stand in a column of its row, such as that of pages or of actions."""
        self.beside += tuple(replace(block, role=Role(role)) for block in blocks)

    def hung(self, role: str) -> list[Block]:
        """What stands beside it in one column."""
        return [block for block in self.beside if block.is_a(role)]

    def part(self, text: str, lines: Sequence[Line] | None = None) -> Block:
        """Some of its words as a block of their own, without number.

        Args:
            text: The words.
            lines: Where they stand, if the caller knows it; else the lines that hold them are looked for.
        """
        lines = lines_with(self.lines, text) if lines is None else lines
        pages = tuple(dict.fromkeys(line.page for line in lines)) or self.pages
        return replace(
            self, kind="paragraph", text=text, label=None, lines=list(lines), lead="", strong=(), pages=pages
        )


_FIELDS = [one.name for one in fields(Block)]
_printed = attrgetter(*_FIELDS[: _FIELDS.index("role")])


@dataclass(slots=True)
class Cell:
    """A table cell; one that spans rows or columns stands once, at its top left.

    `fill` is the background colour 0xRRGGBB or None for none or white; `drawings` are icons drawn inside it.
    """

    row: int
    column: int
    blocks: list[Block] = field(default_factory=list)
    rowspan: int = 1
    colspan: int = 1
    fill: int | None = None
    header: bool = False
    page: int | None = None
    box: Box | None = None
    drawings: Sequence[Shape] = ()
    _text: str | None = field(default=None, init=False, repr=False, compare=False)

    @property
    def text(self) -> str:
        """Its words, paragraphs parted by one space; numbers and letters of list items kept, bullets not."""
        if self._text is None:  # every rule about tables asks for it
            texts = (f"{b.label} {b.text}" if b.label and not is_bullet(b.label) else b.text for b in self.blocks)
            self._text = " ".join([text.strip() for text in texts if text])
        return self._text

    @property
    def bold(self) -> bool:
        """Whether all its text is bold."""
        return bool(self.blocks) and all(b.bold for b in self.blocks)


@dataclass(eq=False)
class Table:
    """A grid of cells.

    Attributes:
        cells: In printed order, row by row; `row` and `column` count from 0.
        method: The witness: "tagged", "ruled", "aligned" or "source" (Markdown, HTML).
        ruled: Whether lines or fills are drawn around its cells (a grid for readers, not for layout).
        pages: Physical pages it stands on.
        box: Extent on its first page.
    """

    cells: list[Cell]
    method: str
    ruled: bool = True
    pages: tuple[int | None, ...] = (None,)
    box: Box | None = None

    @cached_property
    def rows(self) -> list[list[Cell]]:
        """Cells by row; a row holds only the cells that begin in it."""
        count = max((cell.row for cell in self.cells), default=-1) + 1
        rows: list[list[Cell]] = [[] for _ in range(count)]
        for cell in self.cells:
            rows[cell.row].append(cell)
        for row in rows:
            row.sort(key=lambda cell: cell.column)
        return rows

    @cached_property
    def width(self) -> int:
        """Number of columns."""
        return max((cell.column + cell.colspan for cell in self.cells), default=0)

    @property
    def text(self) -> str:
        """All words of the table, cell by cell."""
        return " ".join(cell.text for row in self.rows for cell in row if cell.text)

    @property
    def where(self) -> list[tuple[int | None, Box | None]]:
        """Page and box on each page it stands on."""
        boxed = [(cell.page, cell.box) for cell in self.cells if cell.page is not None and cell.box is not None]
        return boxes_by_page(boxed) if boxed else [(page, None) for page in self.pages]


Item = Block | Table


@dataclass(slots=True)
class Furniture:
    """Text that belongs to the page, not to the document: kept as evidence, never part of the text.

    `value` is what a stamp or page number says ("16" for "Page 16", "7" for "Agenda Item 7"), else None.
    """

    kind: FurnitureKind
    text: str
    page: int
    box: Box
    rotation: int = 0
    value: str | None = None


@lru_cache(maxsize=256)
def is_bullet(label: str) -> bool:
    """Whether a printed label is a mark without meaning of its own ("•", "-", the "o" of word processors)."""
    return label == "o" or not any(c.isalnum() for c in label)


def lines_with(lines: Sequence[Line], text: str) -> Sequence[Line]:
    """The fewest consecutive lines whose words hold `text`; all of them where it cannot be told."""
    wanted = _squeezed(text)
    texts = [_squeezed(line.text) for line in lines]
    at = "".join(texts).find(wanted)
    if at < 0 or not wanted:
        return lines
    end, position, found = at + len(wanted), 0, []
    for line, squeezed in zip(lines, texts, strict=True):
        if position < end and position + len(squeezed) > at:
            found.append(line)
        position += len(squeezed)
    return found or lines


@lru_cache(maxsize=4096)  # the same lines are searched for every name they hold
def _squeezed(text: str) -> str:
    """Letters and digits only, so that line ends and hyphens do not matter."""
    return _NO_LETTERS.sub("", fold(text))


def boxes_by_page(
    pairs: Iterator[tuple[int, Box]] | list[tuple[int, Box]],
) -> list[tuple[int | None, Box | None]]:
    """One enclosing box a page, pages in order of appearance."""
    found: dict[int, list[Box]] = {}
    for page, box in pairs:
        boxes = found.get(page)
        if boxes is None:
            found[page] = [box]
        else:
            boxes.append(box)
    return [(page, Box.around(boxes)) for page, boxes in found.items()]
