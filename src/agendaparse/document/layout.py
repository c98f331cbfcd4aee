"""A document after layout: the text of each page in reading order, with its furniture separated."""

from dataclasses import dataclass, field, replace

from agendaparse.document.blocks import Furniture, Item
from agendaparse.document.content import Image, Shape
from agendaparse.document.source import Document, Notice


@dataclass(slots=True)
class PageLayout:
    """One page after layout.

    Attributes:
        number: The PDF page, from 1.
        items: Blocks and tables in reading order. One that spans pages belongs to its first.
        furniture: The headers, footers and stamps that were removed from the text.
        printed_number: The printed page that the pack stamps on it ("16"), or None.
        items_after_stamp: On an inferred page, which may span several printed ones, how many items follow its stamp.
        stamped_item: The agenda item stamped on it ("7"), or None.
        blank: Whether it has no text except furniture.
        images: Its pictures, with alternative text if known.
        marks: Its coloured fills and icons, which may rate the text that is outside tables.
        opening: The cached result of `opening_texts`.
        features: What the split has found out about the page, cached.
    """

    number: int
    width: float
    height: float
    items: list[Item] = field(default_factory=list)
    furniture: list[Furniture] = field(default_factory=list)
    printed_number: str | None = None
    stamped_item: str | None = None
    blank: bool = False
    images: list[Image] = field(default_factory=list)
    marks: list[Shape] = field(default_factory=list)
    items_after_stamp: int | None = None
    opening: list[str] | None = field(default=None, init=False, repr=False, compare=False)
    features: dict[object, object] = field(default_factory=dict, init=False, repr=False, compare=False)

    @property
    def landscape(self) -> bool:
        """Whether the page is wider than high."""
        return self.width > self.height

    def part(self, first: int, end: int) -> PageLayout:
        """The page with only some of its items, for a paper that shares it. The top part has the furniture."""
        if end - first == len(self.items):
            return self
        part = replace(self, items=self.items[first:end], items_after_stamp=None)
        if self.items_after_stamp is not None:
            stamped = max(0, len(self.items) - 1 - self.items_after_stamp)
            if not first <= stamped < end:
                part.printed_number = None  # another paper may be on another printed page
        return replace(part, furniture=[], stamped_item=None, images=[]) if first else part


@dataclass(slots=True)
class InterleavedPapers:
    """An agenda and its minutes that alternate on the same pages. Each has its own part of those pages."""

    agenda: list[PageLayout]
    minutes: list[PageLayout]


@dataclass(slots=True)
class DocumentLayout:
    """The whole document after layout. `source` keeps its properties and bookmarks, but no runs.

    `interleaved` is set for a printed meeting page, whose two papers cannot be separated by a cut.
    """

    source: Document
    pages: list[PageLayout] = field(default_factory=list)
    notes: list[Notice] = field(default_factory=list)
    interleaved: InterleavedPapers | None = None

    @property
    def paged(self) -> bool:
        """Whether the source has real pages, not only page breaks that a conversion left in the text."""
        return self.source.paged and self.source.cited
