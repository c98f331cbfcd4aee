"""Take a pack apart into one pack for each paper, and put it together again."""

from collections.abc import Mapping, Sequence
from typing import Any

from agendaparse.models import AgendaPack, Minutes, Report
from agendaparse.models.navigation import SectionIndex
from agendaparse.models.section import FRONT_KINDS


def by_paper(pack: AgendaPack) -> list[AgendaPack]:
    """A pack for each section, with its minutes or reports. That of the front sheet has the meeting and the agenda."""
    minutes = _by_section(pack, pack.minutes)
    reports = _by_section(pack, pack.reports)
    front = front_index(pack)
    return [
        AgendaPack(
            source=pack.source,
            sections=(section,),
            minutes=tuple(minutes.get(index, ())),
            reports=tuple(reports.get(index, ())),
            **(_front_fields(pack) if index == front else {}),
        )
        for index, section in enumerate(pack.sections)
    ]


def joined(pack: AgendaPack, papers: Sequence[AgendaPack]) -> AgendaPack:
    """Return the pack with the sections and records of its papers."""
    records = {
        name: tuple(record for paper in papers for record in getattr(paper, name))
        for name in ("sections", "minutes", "reports")
    }
    return pack.model_copy(update=records | _front_fields(papers[front_index(pack)]))


def _front_fields(pack: AgendaPack) -> dict[str, Any]:
    return {"meeting": pack.meeting, "membership": pack.membership, "agenda": pack.agenda}


def front_index(pack: AgendaPack) -> int:
    """The index of the section that announces the meeting: the front sheet, else a letter, else the first."""
    kinds = [section.kind for section in pack.sections]
    return next((kinds.index(kind) for kind in FRONT_KINDS if kind in kinds), 0)


def _by_section[R: (Minutes, Report)](pack: AgendaPack, records: Sequence[R]) -> Mapping[int, Sequence[R]]:
    """Group records by the index of their section. One whose section is unknown stays with the record before it."""
    indexes = {id(section): index for index, section in enumerate(pack.sections)}
    sections = SectionIndex(pack)
    grouped: dict[int, list[R]] = {}
    index = 0
    for record in records:
        index = indexes.get(id(sections.section_of(record)), index)
        grouped.setdefault(index, []).append(record)
    return grouped
