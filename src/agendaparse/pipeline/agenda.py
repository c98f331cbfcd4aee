"""The agenda, labelled before the split because the split needs its titles and page ranges."""

from collections.abc import Sequence
from dataclasses import dataclass, field, replace

from agendaparse.document import DocumentLayout
from agendaparse.extractors.agenda.label import Agenda, label_agenda
from agendaparse.extractors.agenda.listing import ListedItem
from agendaparse.extractors.agenda.records.items import possibly_closed_items
from agendaparse.extractors.common.context import Context
from agendaparse.grammar.numbers.pages import says_attached
from agendaparse.models.agenda import full_numbers
from agendaparse.models.section import FRONT_KINDS
from agendaparse.pipeline.classify.evidence import KindEvidence
from agendaparse.split import Paper
from agendaparse.split.assignment import Listing
from agendaparse.split.papers import first_listed_page, front_paper, last_list_page
from agendaparse.split.starts import Start


@dataclass(frozen=True, slots=True)
class AgendaIndex:
    """A labelled agenda, with its items by full number: "5b" for sub-item (b) of item 5.

    `front` is the evidence on the kind of the first pages, if they may be a front sheet. `list_end` is the result of
    `last_list_page`.
    """

    agenda: Agenda = field(default_factory=Agenda)
    front: KindEvidence | None = None
    list_end: int = 0

    @property
    def numbered(self) -> dict[str, ListedItem]:
        """The items that have a number."""
        items = self.agenda.listed
        return {number: item for number, item in zip(full_numbers(items), items, strict=True) if number}

    @property
    def titles(self) -> dict[str, str]:
        """The title of each item."""
        return {number: item.title for number, item in self.numbered.items() if item.title}

    @property
    def promised(self) -> list[str]:
        """The public items that give the pages of a paper, or say that one is attached."""
        closed = possibly_closed_items(self.agenda)
        return [
            number
            for number, item in self.numbered.items()
            if item.title and (item.number, item.title) not in closed
            if item.pages or any(says_attached(block.text) for block in item.blocks)
        ]

    @property
    def listing(self) -> Listing:
        """What the split needs to know of it."""
        if not self.agenda.listed:
            return Listing(list_end=self.list_end)
        unnumbered = [item.title for item in self.agenda.listed if item.number is None]
        last_page = max(item.last_page for item in self.agenda.listed)
        return Listing(
            self.ranges, self.titles, self.promised, last_page, list_end=self.list_end, unnumbered=unnumbered
        )

    @property
    def ranges(self) -> dict[str, tuple[int, int]]:
        """The first and last printed page of each item that has papers."""
        items = self.agenda.listed
        return {n: item.pages for n, item in zip(full_numbers(items), items, strict=True) if n and item.pages}


def index_agenda(layout: DocumentLayout, initial: Sequence[Start], ctx: Context) -> AgendaIndex:
    """Label the agenda on the pages before the first paper.

    If its page ranges show that a paper starts within those pages, only the pages before that paper are used.
    """
    list_end = last_list_page(layout, initial)
    front = front_paper(layout, initial, list_end=list_end)
    index = _index(front, ctx)
    ranges = index.ranges
    first = first_listed_page(layout, ranges) if layout.paged and ranges else None
    if front is not None and first is not None and first <= front.last_page:
        index = _index(front_paper(layout, initial, first, list_end=list_end), ctx)
    return replace(index, list_end=list_end)


def _index(front: Paper | None, ctx: Context) -> AgendaIndex:
    if front is None:
        return AgendaIndex()
    evidence = KindEvidence(front, ctx)
    is_front_sheet = evidence.likeliest_kind in FRONT_KINDS
    return AgendaIndex((ctx.guarded(label_agenda, [front]) if is_front_sheet else None) or Agenda(), evidence)
