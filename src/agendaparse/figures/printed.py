"""A figure as it is found in a block, before it has a meeting and a citation."""

from typing import NamedTuple

from agendaparse.exporters.full_text.passages import Passage
from agendaparse.models import SectionBlock, Where


class PrintedFigure(NamedTuple):
    """A sum or a percentage. `Figure` describes the fields; `amount` is in pounds or per cent."""

    amount: float | None
    text: str
    label: str
    year: str | None
    where: tuple[Where, ...]
    clause: str | None = None
    group: str | None = None
    row: str = ""  # for a figure among the words of a cell, the names of its row and column

    @property
    def own_words(self) -> str:
        """The words of its label that are about no other figure."""
        return f"{self.row} {self.clause}" if self.clause else self.label


class BlockFigures(NamedTuple):
    """The figures of a paragraph or a table.

    Attributes:
        passage: The passage that it is in.
        title: Its caption, the sentence that introduces it, or its heading.
        context: All the words above it that say what it is about, such as the title of its paper.
        is_table: Whether it is a table.
        exempt: Whether it is exempt.
        from_picture: Whether OCR read it from a pasted picture.
        figures: Its figures, in order.
    """

    passage: Passage
    title: str | None
    context: str
    is_table: bool
    exempt: bool
    from_picture: bool
    figures: list[PrintedFigure]


def page_at(block: SectionBlock, offset: int) -> tuple[Where, ...]:
    """Return the evidence for an offset in a block's full text; empty unless the block is known to run over pages."""
    if not block.page_breaks or not block.where:
        return ()
    page = next((page for start, page in reversed(block.page_breaks) if start <= offset), block.where[0].page)
    return tuple(where for where in block.where if where.page == page) or (Where(page=page, file=block.where[0].file),)
