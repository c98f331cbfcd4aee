"""A document as its reader found it, before layout."""

from __future__ import annotations

from dataclasses import dataclass, field
from typing import Literal

from agendaparse.document.content import Image, Link, Run, Shape
from agendaparse.document.flow import Furniture, Item
from agendaparse.document.geometry import Box
from agendaparse.document.notice import Note
from agendaparse.document.tags import Tag

TextLayer = Literal["native", "ocr", "mixed", "none"]

PICTURED = 0.5  # share of a page its pictures cover
SCANNED = 0.7  # the same, from which a page with typed text in its margins is a scan
STAMP_MARGIN, STAMP_WORDS = 0.12, 30  # share of the page at each edge where stamps are, and their words at most
LETTERS, TALLEST = 60, 40.0  # small drawings that make lines of text, and the height of one in points


@dataclass(slots=True)
class OutlineEntry:
    """A bookmark: its title, depth (0 at the top) and the physical page it leads to, if any."""

    title: str
    level: int
    page: int | None


@dataclass(slots=True)
class Page:
    """One page.

    `label` is the page label of the PDF, not a printed stamp; `confidence` (0 to 100) is an OCR engine's, of a page
    whose words were recognised, and `turned` the degrees that it was turned clockwise by for that. `invisible` is
    text that was left out of `runs` because it has the colour of its background or is painted over.
    """

    number: int
    width: float
    height: float
    runs: list[Run] = field(default_factory=list)
    shapes: list[Shape] = field(default_factory=list)
    images: list[Image] = field(default_factory=list)
    links: list[Link] = field(default_factory=list)
    label: str | None = None
    problem: str | None = None
    confidence: float | None = None
    turned: int = 0
    invisible: list[Run] = field(default_factory=list)

    @property
    def landscape(self) -> bool:
        """Whether the page is wider than high."""
        return self.width > self.height

    @property
    def pictured(self) -> bool:
        """Whether pictures cover most of the page."""
        covered = sum(image.box.width * image.box.height for image in self.images)
        return covered > PICTURED * self.width * self.height

    @property
    def stamps(self) -> list[Run]:
        """The visible text of a scanned page, if it is no more than a few words in the margins ("Page 7")."""
        area = self.width * self.height
        if sum(image.box.width * image.box.height for image in self.images) <= SCANNED * area:
            return []
        visible = [run for run in self.runs if not run.hidden]
        side, end = STAMP_MARGIN * self.width, STAMP_MARGIN * self.height
        body = Box(side, end, self.width - side, self.height - end)
        in_margins = not any(body.holds(run.box.mid_x, run.box.mid_y) and not run.askew for run in visible)
        return visible if in_margins and sum(len(run.text.split()) for run in visible) <= STAMP_WORDS else []

    @property
    def is_textless(self) -> bool:
        """Whether the page is a picture, or letters drawn as shapes, with no text but stamps."""
        return (self.pictured or self.outlined) and self.confidence is None and len(self.runs) == len(self.stamps)

    @property
    def outlined(self) -> bool:
        """Whether letters are drawn on the page as shapes: words that are seen there, but are no text."""
        letters = (shape for shape in self.shapes if shape.kind == "drawing" and shape.box.height <= TALLEST)
        return not self.runs and sum(1 for _ in letters) >= LETTERS


@dataclass(slots=True)
class Document:
    """What a reader gives to layout.

    Readers of forms without geometry (Markdown, HTML, text) leave `pages` without runs and fill `items` instead.

    Attributes:
        name: File name or other name of the source, for messages.
        sha256: Hash of the bytes.
        media_type: Such as "application/pdf".
        properties: Document information, keys as in the file without slash ("Title", "Producer", "Creator", …).
        language: Natural language said by the file ("en-GB"), or None.
        pages: Pages in physical order.
        outline: Bookmarks in order, depth first.
        tags: Roots of the structure tree.
        page_count: Pages in the file, more than `pages` when only part was asked for.
        items: Ready-made blocks and tables, for forms without geometry.
        paged: Whether the source has pages; what is read from one that has none cites no page.
        measured: Whether places on the pages are the source's own; those of plain text are not, and are not cited.
        cited: Whether pages and places are the source's own and told; its reader may have set text that has none.
        drawn: Whether it is known what is drawn on the pages beside words, such as the lines of tables.
        furniture: What runs over and under the pages, where the source keeps it apart from their text; None where it
            has to be found among it.
        notes: What was doubtful about the file itself.
    """

    name: str
    sha256: str
    media_type: str
    properties: dict[str, str] = field(default_factory=dict)
    language: str | None = None
    pages: list[Page] = field(default_factory=list)
    outline: list[OutlineEntry] = field(default_factory=list)
    tags: list[Tag] = field(default_factory=list)
    page_count: int = 0
    text_layer: TextLayer = "native"
    items: list[Item] = field(default_factory=list)
    paged: bool = True
    measured: bool = True
    cited: bool = True
    drawn: bool = True
    furniture: list[Furniture] | None = None
    notes: list[Note] = field(default_factory=list)
