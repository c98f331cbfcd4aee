"""What labelling needs to know of a paper. The split, which makes papers, comes later in the order of imports."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import Protocol

from agendaparse.document import Block, Item, PageLayout


class PaperLike(Protocol):
    """The attributes of `split.Paper` that labelling reads."""

    @property
    def kind(self) -> str:
        """The section kind, such as "front_sheet"."""

    @property
    def title(self) -> str | None:
        """Its bookmark or printed heading."""

    @property
    def agenda_item(self) -> str | None:
        """The number of its agenda item."""

    @property
    def parent(self) -> PaperLike | None:
        """The report that an appendix belongs to."""

    @property
    def pages(self) -> Sequence[PageLayout]:
        """Its pages."""

    @property
    def items(self) -> Sequence[Item]:
        """Its blocks and tables in reading order."""

    @property
    def blocks(self) -> Iterator[Block]:
        """Every block in reading order, those in table cells included."""
