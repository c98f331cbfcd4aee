"""The results of layout: lines, blocks of text, tables and page furniture."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import dataclass, field, fields, replace
from functools import cached_property, lru_cache
from operator import attrgetter
from typing import TYPE_CHECKING, Literal, NamedTuple

from agendaparse.document.content import Run, Shape, SourceLine, Style
from agendaparse.document.geometry import Box
from agendaparse.document.line_search import lines_with
from agendaparse.document.position import STANDALONE, Position
from agendaparse.document.role import Role, RoleName
from agendaparse.grammar.text_widths import GRID_FONT
from agendaparse.utils.grouping import group_pairs

if TYPE_CHECKING:
    from agendaparse.grammar.numbers.labels import Label
    from agendaparse.grammar.reports.labels import LabelText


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
    """A part of a line without a wide gap, such as one column's share of the line."""

    text: str
    box: Box
    runs: list[Run]


@dataclass(slots=True)
class Line:
    """Runs on one baseline, left to right, split into segments at wide gaps and column edges."""

    page: int
    segments: list[Segment]

    @property
    def box(self) -> Box:
        """The bounding box of the line."""
        segments = self.segments
        return segments[0].box if len(segments) == 1 else Box.around([s.box for s in segments])

    @property
    def text(self) -> str:
        """The text of the line, without struck-through words."""
        segments = self.segments
        return segments[0].text if len(segments) == 1 else " ".join([s.text for s in segments if s.text])

    @property
    def runs(self) -> Iterator[Run]:
        """Every run of the line."""
        return (run for segment in self.segments for run in segment.runs)

    @property
    def bold(self) -> bool:
        """Whether all of it is bold."""
        return all(run.style.bold for run in self.runs)


@dataclass(slots=True)
class Block:
    """A heading, paragraph or list item: the unit of text that every stage after layout works on.

    Layout fills in how it is printed. `roles` works on copies, which it may join or split, and fills in `role` and the
    attributes after it.

    Attributes:
        kind: Its type, from its tag or style.
        text: Its text, joined across lines and pages, without furniture, `label` or struck-through words.
        label: The number or bullet it starts with, as printed ("1.", "(a)", "•"), or None.
        lines: Its printed lines; empty for sources without geometry.
        level: Depth of a heading (1 is the highest) or nesting of a list item (1 is the outermost); 0 for a paragraph.
        style: The style of most of its characters.
        bold, italic, underlined, capitals: Whether all of it, punctuation aside, has that style.
        centred: Whether it is centred between the margins.
        in_chart: Whether it is the title, a label or the key of a drawn chart.
        is_chart_label: Whether it is a tick, a value, a label or the key of a drawn chart, and so no running text.
        in_footnote: Whether it is a footnote at the bottom of a page, or a further paragraph of one.
        indent: Left edge of its text, in points from the left edge of the page.
        lead: The bold or underlined words at its start, if the rest is plain.
        bold_spans: Each span of bold words, if not all of it is bold.
        after_line_break: Whether only a manual line break separates it from the block before (no geometry only).
        struck: The struck-through texts in it.
        pages: The PDF pages it is on; (None,) for sources without pages.
        tag: Its type in the structure tree, or None if it was found from geometry alone.
        links: The targets of its hyperlinks.
        source_lines: The lines of a text file that it was read from, if it has no `lines`; see `source_lines_of`.
        wrapped_lines: The text of each line, if it has several but no `lines`; see `wrapped_lines_of`.
        role: Its function in its paper. Only a copy is given one; layout's own blocks have None.
        sources: The blocks of the page that it was copied from.
        number: Its parsed label; None for a bullet.
        position: Its position in a table or row.
        side_blocks: Blocks in the columns beside it, each with the role of its column.
        field_label: The label of a form or title block that it starts with ("Wards affected:"), parsed.
        value_of: The label block whose value it is.
        table: The table that it is a placeholder for in a list of blocks, or None.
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
    in_chart: bool = False
    is_chart_label: bool = False
    in_footnote: bool = False
    indent: float = 0.0
    lead: str = ""
    bold_spans: tuple[str, ...] = ()
    after_line_break: bool = False
    struck: tuple[str, ...] = ()
    pages: tuple[int | None, ...] = (None,)
    tag: str | None = None
    links: tuple[str, ...] = ()
    source_lines: tuple[SourceLine, ...] = field(default=(), compare=False, repr=False)
    wrapped_lines: tuple[str, ...] = field(default=(), compare=False, repr=False)
    role: Role | None = None
    sources: tuple[Block, ...] = field(default=(), compare=False, repr=False)
    number: Label | None = field(default=None, compare=False)
    position: Position = field(default=STANDALONE, compare=False, repr=False)
    side_blocks: tuple[Block, ...] = field(default=(), compare=False, repr=False)
    field_label: LabelText | None = field(default=None, compare=False)
    value_of: Block | None = field(default=None, compare=False, repr=False)
    table: Table | None = field(default=None, compare=False, repr=False)

    @property
    def is_plain_text(self) -> bool:
        """Whether it was read from plain text, where bold type and widths are only estimates."""
        return self.style is not None and self.style.font == GRID_FONT

    @property
    def heads_meeting_row(self) -> bool:
        """Whether it is the title of a row in the table of items. Only a document that `is_meeting_page` has any."""
        return self.tag == "Item"

    @property
    def where(self) -> list[tuple[int | None, Box | None]]:
        """The page and bounding box for each page it is on."""
        if not self.lines:
            return self.table.where if self.table is not None else [(page, None) for page in self.pages]
        if len(self.lines) == 1:
            return [(self.lines[0].page, self.lines[0].box)]
        return boxes_by_page([(line.page, line.box) for line in self.lines])

    @property
    def first_page(self) -> int | None:
        """The PDF page it starts on."""
        return self.pages[0]

    @property
    def first_line_box(self) -> Box | None:
        """The bounding box of its first line; None for sources without geometry."""
        return self.lines[0].box if self.lines else None

    @property
    def left(self) -> float:
        """Left edge, label included."""
        return self.lines[0].box.x0 if self.lines else self.indent

    @property
    def number_left(self) -> float | None:
        """Left edge, including a number that was a separate block; None without geometry."""
        if self.position.number_left is not None:
            return self.position.number_left
        return self.left if self.lines else None

    @property
    def size(self) -> int:
        """Font size in whole points; 0 if unknown."""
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
    def word_count(self) -> int:
        """The number of words in its text."""
        return self.text.count(" ") + 1 if self.text else 0

    @property
    def emphasis(self) -> tuple[int, bool, bool, bool]:
        """Its emphasis as a sortable key, strongest first: size, capitals, bold, underline."""
        return self.size, self.capitals, self.bold, self.underlined

    @property
    def full_text(self) -> str:
        """Its text with its number or letter in front. Bullets are left out."""
        return f"{self.label} {self.text}".strip() if self.label and not is_bullet(self.label) else self.text

    @property
    def emphasised(self) -> bool:
        """Whether all of it is styled like a heading."""
        return self.kind == "heading" or self.bold or self.underlined or (self.capitals and len(self.text) > 3)

    @property
    def visibly_emphasised(self) -> bool:
        """Whether the source itself shows its emphasis. Plain text can show only capitals."""
        return self.capitals if self.is_plain_text else self.emphasised

    def is_left_of(self, other: Block) -> bool:
        """Whether another block starts to the right of its first line."""
        if not (self.lines and other.lines):
            return False
        left, right = self.lines[0], other.lines[0]
        return left.page == right.page and left.box.is_left_of(right.box)

    def copy(self, position: Position = STANDALONE) -> Block:
        """Return a copy to label. The original is unchanged, so that its paper can be labelled as another kind."""
        copy = Block(*_printed(self))
        copy.sources = (self,)
        copy.position = position
        copy.table = self.table
        return copy

    def on_page(self, page: int) -> Block:
        """Return the same block on another page. It is many times faster than `replace`."""
        moved = Block(*_all_values(self))
        moved.pages = (page,)
        return moved

    def has_role(self, *roles: RoleName) -> bool:
        """Whether it has one of these roles."""
        return self.role is not None and self.role.name in roles

    def may_have_role(self, role: RoleName) -> bool:
        """Whether this is its role or the runner-up."""
        return self.role is not None and role in (self.role.name, self.role.runner_up)

    def attach(self, role: RoleName, *blocks: Block) -> None:
        """Attach blocks from another column of its row, such as page ranges or actions."""
        self.side_blocks += tuple(replace(block, role=Role(role)) for block in blocks)

    def attached(self, role: RoleName) -> list[Block]:
        """The attached blocks that have this role."""
        return [block for block in self.side_blocks if block.has_role(role)]

    def excerpt(self, text: str, lines: Sequence[Line] | None = None) -> Block:
        """Return part of its text as a block without a number.

        Args:
            text: The text of the excerpt.
            lines: The lines that contain it. By default they are searched for.
        """
        lines = lines_with(self.lines, text) if lines is None else lines
        pages = tuple(dict.fromkeys(line.page for line in lines)) or self.pages
        return replace(
            self, kind="paragraph", text=text, label=None, lines=list(lines), lead="", bold_spans=(), pages=pages
        )


_FIELDS = [attribute.name for attribute in fields(Block)]
_all_values = attrgetter(*_FIELDS)
_printed = attrgetter(*_FIELDS[: _FIELDS.index("role")])


@dataclass(slots=True)
class Cell:
    """A table cell. One that spans rows or columns appears once, at its top left.

    `fill` is the background colour as 0xRRGGBB, or None for none or white. `drawings` are the icons inside it. `text`
    is its paragraphs joined by spaces, with the numbers and letters of list items but no bullets.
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
    text: str = field(init=False, repr=False, compare=False)  # stored, because every table rule reads it

    def __post_init__(self) -> None:
        """Derive the text."""
        self.set_blocks(self.blocks)

    def set_blocks(self, blocks: list[Block]) -> None:
        """Replace its blocks, and with them its text."""
        self.blocks = blocks
        if len(blocks) == 1 and not blocks[0].label:  # most cells
            self.text = blocks[0].text.strip()
        else:
            self.text = " ".join([text.strip() for block in blocks if (text := block.full_text)])

    def without_fill(self) -> Cell:
        """A copy that is not shaded. `replace` takes three times as long, and a banded table needs thousands."""
        place = self.row, self.column, self.blocks, self.rowspan, self.colspan
        return Cell(*place, None, self.header, self.page, self.box, self.drawings)

    @property
    def bold(self) -> bool:
        """Whether all its text is bold."""
        return bool(self.blocks) and all(b.bold for b in self.blocks)

    @property
    def from_picture(self) -> bool:
        """Whether OCR read any of its text in a pasted picture."""
        return any(run.from_picture for block in self.blocks for line in block.lines for run in line.segments[0].runs)


Given = Literal["start", "continuation"]


class Step(NamedTuple):
    """Something that layout decided about a table, for `inspect --table`: the function that did so, and why."""

    rule: Callable[..., object]
    reason: str


class TableHeader(NamedTuple):
    """The top of a table.

    Attributes:
        captions: The captions, which span the whole table.
        columns: The header of each column, with its levels joined; empty for a column without one.
        rows: The number of rows that they take.
        steps: The rules that decided that number.
    """

    captions: tuple[str, ...]
    columns: tuple[str, ...]
    rows: int
    steps: tuple[Step, ...] = ()


@dataclass(eq=False)
class Table:
    """A grid of cells.

    Attributes:
        cells: In printed order, row by row; `row` and `column` count from 0.
        method: How it was detected: "tagged", "ruled", "aligned" or "source" (Markdown, HTML).
        ruled: Whether lines or fills are drawn around its cells.
        pages: The PDF pages it is on.
        box: Its bounding box on its first page.
        given: For a table that another library read, whether it continues the one before without a header; else None.
        column_rules: Where its upright rules are on its first page, if they close it on both sides; else empty.
        steps: What found it, and each join, split and repair since.
        header: Its header, once `header_of` in layout has decided it. A changed copy of the table starts without one.
    """

    cells: list[Cell]
    method: str
    ruled: bool = True
    pages: tuple[int | None, ...] = (None,)
    box: Box | None = None
    given: Given | None = None
    column_rules: tuple[float, ...] = ()
    steps: tuple[Step, ...] = field(default=(), repr=False)
    header: TableHeader | None = field(default=None, init=False, repr=False)

    def note(self, rule: Callable[..., object], reason: str) -> Table:
        """Add a step to a table that has just been made or copied, and return the table."""
        self.steps += (Step(rule, reason),)
        return self

    @cached_property
    def rows(self) -> list[list[Cell]]:
        """The cells by row. A row has only the cells that start in it."""
        rows: list[list[Cell]] = [[] for _ in range(max(map(attrgetter("row"), self.cells), default=-1) + 1)]
        for cell in sorted(self.cells, key=attrgetter("column")):
            rows[cell.row].append(cell)
        return rows

    @cached_property
    def width(self) -> int:
        """Number of columns."""
        return max([cell.column + cell.colspan for cell in self.cells], default=0)

    @property
    def text(self) -> str:
        """The text of all cells, row by row."""
        return " ".join(cell.text for row in self.rows for cell in row if cell.text)

    @property
    def where(self) -> list[tuple[int | None, Box | None]]:
        """The page and bounding box for each page it is on."""
        boxed = [(cell.page, cell.box) for cell in self.cells if cell.page is not None and cell.box is not None]
        return boxes_by_page(boxed) if boxed else [(page, None) for page in self.pages]


Item = Block | Table


@dataclass(slots=True)
class Furniture:
    """A header, footer, stamp or other text that belongs to the page. It is evidence, not part of the text.

    `value` is the number in a stamp or page number ("16" for "Page 16", "7" for "Agenda Item 7"), or None.
    """

    kind: FurnitureKind
    text: str
    page: int
    box: Box
    rotation: int = 0
    value: str | None = None
    source_lines: tuple[SourceLine, ...] = field(default=(), compare=False, repr=False)


@lru_cache(maxsize=256)
def is_bullet(label: str) -> bool:
    """Whether a printed label is a bullet: "•", "-" or the "o" that word processors use."""
    return label == "o" or not any(c.isalnum() for c in label)


def boxes_by_page(pairs: Iterable[tuple[int, Box]]) -> list[tuple[int | None, Box | None]]:
    """Return one bounding box for each page, in order of appearance."""
    return [(page, Box.around(boxes)) for page, boxes in group_pairs(pairs).items()]
