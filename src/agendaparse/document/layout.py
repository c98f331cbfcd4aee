"""A document after layout: each page's text in reading order, its furniture apart."""

from __future__ import annotations

from dataclasses import dataclass, field

from agendaparse.document.content import Image
from agendaparse.document.flow import Furniture, Item
from agendaparse.document.notice import Note
from agendaparse.document.source import Document


@dataclass(slots=True)
class LaidPage:
    """One page after layout.

    Attributes:
        number: Physical page, from 1.
        items: Blocks and tables in reading order; one that runs over pages stands on its first.
        furniture: What was taken out of the text.
        printed: The pack's page number stamped on it ("16"), or None.
        stamped_item: The agenda item stamped on it ("7"), or None.
        blank: Whether it carries no text but furniture.
        images: Pictures, with alternative text where known.
        opening: What `opening_texts` gathered, for the next time it is asked.
        begins: For a source without pages, whether the page was cut because a paper starts on it; otherwise None.
    """

    number: int
    width: float
    height: float
    items: list[Item] = field(default_factory=list)
    furniture: list[Furniture] = field(default_factory=list)
    printed: str | None = None
    stamped_item: str | None = None
    blank: bool = False
    images: list[Image] = field(default_factory=list)
    opening: list[str] | None = field(default=None, init=False, repr=False, compare=False)
    begins: bool | None = field(default=None, init=False, repr=False, compare=False)

    @property
    def landscape(self) -> bool:
        """Whether the page is wider than high."""
        return self.width > self.height


@dataclass(slots=True)
class LaidDocument:
    """The whole document after layout; `source` keeps properties and outline (its pages are emptied of runs)."""

    source: Document
    pages: list[LaidPage] = field(default_factory=list)
    notes: list[Note] = field(default_factory=list)

    @property
    def paged(self) -> bool:
        """Whether the pages are the source's own, and not only ends that a conversion left in the text."""
        return self.source.paged and self.source.cited
