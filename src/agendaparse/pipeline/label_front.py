"""Label the front of a pack: its front sheet, and its agenda with any supplements."""

from __future__ import annotations

from collections.abc import Sequence
from typing import TYPE_CHECKING, NamedTuple

from agendaparse.extractors.agenda.label import Agenda, label_agenda
from agendaparse.extractors.common.context import Context
from agendaparse.extractors.meeting.label import FrontSheet, label_front_sheet, with_supplements
from agendaparse.models import SectionKind
from agendaparse.split import Paper
from agendaparse.split.paper import first_pack
from agendaparse.split.starts import Place

if TYPE_CHECKING:
    pass

_SOURCE_KINDS = ("front_sheet", "supplement_letter", "work_plan")  # a work plan may list the members


class PackFront(NamedTuple):
    """The agenda with its supplements, and the labelled front sheet."""

    agenda: Agenda
    sheet: FrontSheet


def label_front(papers: Sequence[Paper], agenda: Agenda, ctx: Context) -> PackFront:
    """Label the front of a pack. `agenda` is the one that was labelled before the split."""
    papers = first_pack(papers)
    agenda = ctx.guarded(with_supplements, agenda, papers) or agenda
    sheet = ctx.guarded(label_front_sheet, papers, ctx.properties, agenda)
    if not agenda.listed:  # the first pages may have become a front sheet only after the split
        agenda = sheet.agenda if sheet else ctx.guarded(label_agenda, papers) or agenda
    return PackFront(agenda, sheet or FrontSheet())


def front_sources(papers: Sequence[Paper]) -> dict[Place, SectionKind]:
    """The papers whose kinds decide how the front is labelled."""
    return {paper.place: paper.kind for paper in papers if paper.kind in _SOURCE_KINDS}
