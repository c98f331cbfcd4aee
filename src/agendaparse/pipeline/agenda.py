"""The agenda, read before the split because the split needs its titles and page ranges."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, field

from agendaparse.document import LaidDocument
from agendaparse.extractors import extract_agenda
from agendaparse.extractors.agenda import full_numbers
from agendaparse.extractors.context import Context
from agendaparse.models import AgendaItem, Diagnostic
from agendaparse.pipeline.kinds import likeliest_kind
from agendaparse.roles.agenda import Agenda
from agendaparse.roles.front import label_agenda
from agendaparse.split import Paper, first_announced, front_paper


@dataclass(frozen=True, slots=True)
class AgendaReading:
    """One reading of the agenda.

    Attributes:
        labelled: Its structure.
        items: Its items.
        diagnostics: What was uncertain in this reading.
    """

    labelled: Agenda = field(default_factory=Agenda)
    items: tuple[AgendaItem, ...] = ()
    diagnostics: Sequence[Diagnostic] = ()

    @property
    def numbered(self) -> list[tuple[str, AgendaItem]]:
        """Each numbered item with the number that papers are filed under: "5b" for sub-item (b) of item 5."""
        return [(number, item) for number, item in zip(full_numbers(self.items), self.items, strict=True) if number]

    @property
    def titles(self) -> dict[str, str]:
        """The title of each numbered item."""
        return {number: item.title for number, item in self.numbered if item.title}

    @property
    def ranges(self) -> dict[str, tuple[int, int]]:
        """The first and last printed page of each numbered item that has papers."""
        return {number: (item.pages.first, item.pages.last) for number, item in self.numbered if item.pages}

    @property
    def last_page(self) -> int:
        """The last PDF page on which an item is printed; 0 if there is none."""
        return max((place.page or 0 for item in self.items for place in item.where), default=0)


def read_agenda_first(laid: LaidDocument, ctx: Context) -> AgendaReading:
    """Read the agenda from the pages before the first paper.

    If its page ranges show that a paper starts within those pages, a reading of the pages before that paper is used.
    """
    front = front_paper(laid)
    reading = _read(front, ctx.fresh())
    first = first_announced(laid, reading.ranges) if laid.paged else None
    if front is not None and first is not None and first <= front.last_page:
        return _read(front_paper(laid, first), ctx.fresh())
    return reading


def _read(front: Paper | None, ctx: Context) -> AgendaReading:
    if front is None or likeliest_kind(front, ctx) not in ("front_sheet", "supplement_letter"):
        return AgendaReading()
    labelled = ctx.guarded(label_agenda, [front]) or Agenda()
    items = ctx.guarded(extract_agenda, labelled, ctx) or ()
    return AgendaReading(labelled, items, ctx.diagnostics)
