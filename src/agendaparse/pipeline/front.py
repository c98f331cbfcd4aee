"""Label a pack's front sheet once, for the matcher of papers and for extraction."""

from __future__ import annotations

from collections.abc import Mapping, Sequence

from agendaparse.extractors.agenda import Agenda
from agendaparse.extractors.meeting import FrontSheet, label_front_sheet, with_supplements
from agendaparse.split import Paper


class PackFront:
    """The front sheet and the supplements of one split of a pack. Each is labelled when it is first needed."""

    def __init__(self, papers: Sequence[Paper], agenda: Agenda, properties: Mapping[str, str]) -> None:
        """Take the papers, the agenda that was labelled before the split, and the file's document properties."""
        self._papers = papers
        self._agenda = agenda
        self._properties = properties
        self._contents = _contents(papers)
        self._full_agenda: Agenda | None = None
        self._sheet: FrontSheet | None = None

    def is_of(self, papers: Sequence[Paper], agenda: Agenda) -> bool:
        """Whether it holds for these papers: none has changed its kind or its blocks."""
        return agenda is self._agenda and _contents(papers) == self._contents

    def with_supplements(self) -> Agenda:
        """The agenda with its supplements."""
        if self._full_agenda is None:
            self._full_agenda = self._agenda  # if a supplement fails, the front sheet is still read
            self._full_agenda = with_supplements(self._agenda, self._papers)
        return self._full_agenda

    def label_front_sheet(self) -> FrontSheet:
        """The labelled front sheet."""
        if self._sheet is None:
            self._sheet = label_front_sheet(self._papers, self._properties, self.with_supplements())
        return self._sheet


class FrontCache:
    """Keeps the last `PackFront` of a parse, because the papers seldom change after they are matched to items."""

    def __init__(self) -> None:
        """Start empty."""
        self._last: PackFront | None = None

    def get(self, papers: Sequence[Paper], agenda: Agenda, properties: Mapping[str, str]) -> PackFront:
        """The front of a split."""
        if self._last is None or not self._last.is_of(papers, agenda):
            self._last = PackFront(papers, agenda, properties)
        return self._last


def _contents(papers: Sequence[Paper]) -> list[tuple[str, int]]:
    return [(paper.kind, id(paper.items)) for paper in papers if paper.kind != "blank"]
