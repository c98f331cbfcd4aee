"""What a second reader decides in place of the rules."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, replace

from agendaparse.models import AgendaPack, SectionKind
from agendaparse.roles.agenda import Agenda
from agendaparse.split import Paper, revise_papers


@dataclass(frozen=True, slots=True)
class Guide:
    """The decisions of a second reader. The default leaves everything to the rules.

    Attributes:
        papers: The kind of the paper that starts on each PDF page, for all papers.
        revise: Changes the records before they are checked.
    """

    papers: Mapping[int, SectionKind] | None = None
    revise: Callable[[AgendaPack], AgendaPack] = lambda pack: pack

    def with_kinds(self, papers: Sequence[Paper]) -> Sequence[Paper]:
        """Give each paper the kind that was decided for it."""
        kinds = self.papers or {}

        def with_kind(paper: Paper) -> Paper:
            kind = kinds.get(paper.first_page, paper.kind)
            return (
                paper if kind == paper.kind else replace(paper, kind=kind, kind_probabilities={kind: 1.0}, parent=None)
            )

        return revise_papers(papers, with_kind) if kinds else papers

    def agenda_of(self, papers: Sequence[Paper], agenda: Agenda) -> Agenda:
        """The agenda that was labelled before the split, unless the pages that it is on are no longer a front sheet."""
        has_front_sheet = any(paper.kind in ("front_sheet", "supplement_letter") for paper in papers)
        return agenda if self.papers is None or has_front_sheet else Agenda()


RULES_ALONE = Guide()
