"""One paper of a pack, as the split returns it."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass, field, replace
from typing import TYPE_CHECKING

from agendaparse.document import Block, Item, PageLayout
from agendaparse.document.texts import blocks_in
from agendaparse.grammar.tables.status import is_status
from agendaparse.layout.tables.stitch import stitch
from agendaparse.layout.wording import Wording
from agendaparse.models.section import SectionKind

if TYPE_CHECKING:
    from agendaparse.split.starts import Place, Start
    from agendaparse.utils.readings import Choice

TABLE_WORDING = Wording(is_status=is_status)
"""The words that show whether a row of a table continues on the next page."""


@dataclass(slots=True)
class Paper:
    """A run of blocks that is one paper: the front sheet, a report, an appendix or a set of minutes.

    Attributes:
        kind: Its section kind.
        title: Its bookmark without the item number, else the printed heading, or None.
        agenda_item: The number of its agenda item, or None.
        pages: Its pages after layout, in order. Of a page that it shares, it has only its own part.
        items: Blocks and tables of all its pages in reading order, paragraphs and tables joined over page ends.
        parent: The report an appendix belongs to, the minutes that these pages continue, or None.
        bookmarked: Whether `title` is from a bookmark.
        kind_probabilities: The classifier's probability of its kind, and of a close runner-up.
        kind_choice: The kinds that were compared by the structure that it has as each, or None.
        index: The number of blocks and tables above it on its first page.
        starts: What shows that a paper starts there.
        in_later_pack: Whether it is in the pack of another meeting, which follows the first in the file.
        listed_title: The title on the agenda that a line at its top repeats, or None.
        kind_reason: Why a rule gave it its kind, or None if that is the classifier's.
    """

    kind: SectionKind
    title: str | None
    agenda_item: str | None
    pages: list[PageLayout]
    items: list[Item] = field(default_factory=list)
    parent: Paper | None = None
    bookmarked: bool = False
    kind_probabilities: dict[SectionKind, float] = field(default_factory=dict)
    kind_choice: Choice[SectionKind] | None = None
    index: int = 0
    starts: Sequence[Start] = ()
    in_later_pack: bool = False
    listed_title: str | None = None
    kind_reason: str | None = None

    @property
    def may_be_other(self) -> bool:
        """Whether its kind is `other`, or is `report` with `other` close behind."""
        return self.kind == "other" or (self.kind == "report" and "other" in self.kind_probabilities)

    def set_kind(self, kind: SectionKind, reason: str) -> None:
        """Give it a kind that is certain. If it has that kind already, the earlier reason stands."""
        if kind != self.kind:
            self.kind_reason = reason
        self.kind = kind
        self.kind_probabilities = {kind: 1.0}

    def as_kind(self, kind: SectionKind, reason: str) -> Paper:
        """A copy with a kind that is certain."""
        paper = replace(self)
        paper.set_kind(kind, reason)
        return paper

    def on_pages(self, pages: list[PageLayout]) -> Paper:
        """A copy with these pages, and their items."""
        items = [item for page in pages for item in page.items]
        return replace(self, pages=pages, items=stitch(items, TABLE_WORDING))

    @property
    def place(self) -> Place:
        """Where it starts, which identifies it in its pack."""
        return self.first_page, self.index

    @property
    def named_item(self) -> str | None:
        """The item whose number or title heads its first page. A reprint has the number from another meeting."""
        return next((start.item for start in self.starts if start.item), None)

    @property
    def first_page(self) -> int:
        """The first PDF page."""
        return self.pages[0].number

    @property
    def last_page(self) -> int:
        """The last PDF page."""
        return self.pages[-1].number

    @property
    def resumes_minutes(self) -> bool:
        """Whether it is the rest of earlier minutes, after other minutes that are bound into them."""
        return self.kind == "minutes" and self.parent is not None and self.parent.kind == "minutes"

    @property
    def running_heads(self) -> list[str]:
        """The texts of the headers, footers and stamps on its first page."""
        return [furniture.text for page in self.pages[:1] for furniture in page.furniture]

    @property
    def blocks(self) -> Iterator[Block]:
        """Every block in reading order, those in table cells included."""
        return blocks_in(self.items)


def first_pack(papers: Sequence[Paper]) -> list[Paper]:
    """The papers before the pack of a second meeting. In nearly every file, that is all of them."""
    return [paper for paper in papers if not paper.in_later_pack]


def revise_papers(papers: Sequence[Paper], revise: Callable[[Paper], Paper]) -> list[Paper]:
    """Apply a change to each paper, and point each appendix at the changed version of its report."""
    changed: dict[int, Paper] = {}
    for paper in papers:
        new = revise(paper)
        parent = changed.get(id(paper.parent), paper.parent)
        changed[id(paper)] = new if parent is new.parent else replace(new, parent=parent)
    return list(changed.values())
