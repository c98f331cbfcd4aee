"""File the papers of a meeting under its items, whether they are in one pack or in an archive."""

from __future__ import annotations

import datetime as dt
from collections import defaultdict
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, fields
from functools import cached_property
from typing import Any, NamedTuple, Self

from agendaparse.matching.attachments import PlacedReport, is_draft_decision, reports_of_item, reports_without_item
from agendaparse.matching.section_warnings import cited_sections
from agendaparse.models import (
    AgendaItem,
    AgendaPack,
    ClauseVerdict,
    Diagnostic,
    EarlierDecision,
    ItemPapers,
    MinuteItem,
    Minutes,
    RagTable,
    Report,
    Section,
    WorkPlan,
)
from agendaparse.models.agenda import find_item, full_numbers
from agendaparse.models.lists import RecordTuple
from agendaparse.models.navigation import SectionIndex, meeting_date
from agendaparse.models.typed_queries import number_key
from agendaparse.utils.grouping import group_by

_ATTACHED_KINDS = ("report", "appendix", "other")


@dataclass
class FiledRecords:
    """The records that are filed under one item, or under none."""

    sections: list[Section] = field(default_factory=list)
    reports: list[PlacedReport] = field(default_factory=list)
    minutes: list[Minutes] = field(default_factory=list)
    rag_tables: list[RagTable] = field(default_factory=list)
    work_plans: list[WorkPlan] = field(default_factory=list)
    earlier: list[EarlierDecision] = field(default_factory=list)
    verdicts: list[ClauseVerdict] = field(default_factory=list)
    added_clauses: list[ClauseVerdict] = field(default_factory=list)
    minuted: list[MinuteItem] = field(default_factory=list)
    warnings: list[Diagnostic] = field(default_factory=list)


class ListedItem(NamedTuple):
    """An agenda item, and the key that its records are filed under; None if none can be."""

    item: AgendaItem
    key: str | None


@dataclass(frozen=True)
class MeetingPapers:
    """The agenda of a meeting, and its records.

    Attributes:
        agenda: Its items.
        filed: Its records by the key of their item, which the agenda may lack. None has those of no item.
        date: Its date.
    """

    agenda: Sequence[ListedItem]
    filed: Mapping[str | None, FiledRecords]
    date: dt.date | None

    @classmethod
    def of_pack(cls, pack: AgendaPack) -> Self:
        """File the records of a pack by the numbers of their items."""
        index = SectionIndex(pack)
        filed: dict[str | None, FiledRecords] = defaultdict(FiledRecords)

        def under(record: Section | Minutes | Report | RagTable | None) -> FiledRecords:
            return filed[_key(record.agenda_item) if record else None]

        for section in pack.sections:
            under(section).sections.append(section)
        for report in pack.reports:
            under(report).reports.append(PlacedReport(report, index.section_of(report)))
        for minutes in pack.minutes:
            under(minutes).minutes.append(minutes)
        for table in pack.rag_tables:
            under(table).rag_tables.append(table)
        for plan in pack.work_plans:
            under(index.section_of(plan)).work_plans.append(plan)
        for warning, section in cited_sections(pack):
            under(section).warnings.append(warning)
        agenda = list(map(ListedItem, pack.agenda, map(_key, full_numbers(pack.agenda)), strict=False))
        return cls(agenda, dict(filed), meeting_date(pack))

    @cached_property
    def items(self) -> list[ItemPapers]:
        """Each item with its own papers, without those of its sub-items. Of two with one key, the first has them."""
        unclaimed = {key: records for key, records in self.filed.items() if key}
        return [self._papers(item, unclaimed.pop(key or "", None)) for item, key in self.agenda]

    @cached_property
    def unlisted(self) -> list[ItemPapers]:
        """The reports that belong to no item of the agenda, each as an item with the report's title."""
        listed = {None, *(key for _, key in self.agenda)}
        groups = [records for key, records in self.filed.items() if key not in listed]
        loose = self.filed.get(None, FiledRecords())
        tables = group_by(loose.rag_tables, lambda table: table.report)
        papers = reports_without_item(loose.reports, self.date)
        if not (papers or groups or self.agenda):  # there is nothing that they could be attached to
            papers = loose.reports
        for paper in papers:
            own = tables.pop(paper.report.title, []) if paper.report.title else []
            groups.append(FiledRecords([paper.section] if paper.section else [], [paper], rag_tables=own))
        chosen = ((reports_of_item(records.reports, self.date), records) for records in groups)
        return [self._papers(_item_named_after(reports[0].report), records) for reports, records in chosen if reports]

    @property
    def reports(self) -> list[Report]:
        """The reports of all items, and then the unlisted ones."""
        return [report for papers in (*self.items, *self.unlisted) for report in papers.reports]

    @property
    def other_papers(self) -> list[Section]:
        """The sections that could be attached to a report, but that neither `items` nor `unlisted` has."""
        shown = {id(section) for papers in (*self.items, *self.unlisted) for section in papers.sections}
        sections = (section for records in self.filed.values() for section in records.sections)
        return [section for section in sections if section.kind in _ATTACHED_KINDS and id(section) not in shown]

    def papers_for(self, item: AgendaItem | str | int) -> ItemPapers:
        """Collect the papers of an item and its sub-items; see `AgendaPack.papers_for`."""
        agenda = [listed.item for listed in self.agenda]
        found = item if isinstance(item, AgendaItem) else find_item(agenda, item)
        if found is None or found not in agenda:
            numbers = ", ".join(filter(None, full_numbers(agenda))) or "none"
            raise KeyError(f"The agenda has no item {item!r}. Its numbered items are: {numbers}.")
        first = agenda.index(found)
        end = next((at for at in range(first + 1, len(agenda)) if agenda[at].level <= found.level), len(agenda))
        keys = dict.fromkeys(listed.key for listed in self.agenda[first:end] if listed.key)
        return _combined(found, [self._papers(found, self.filed.get(key)) for key in keys])

    def _papers(self, item: AgendaItem, records: FiledRecords | None) -> ItemPapers:
        if records is None:
            return ItemPapers(item)
        chosen = reports_of_item(records.reports, self.date)
        taken = {id(record) for paper in chosen for record in paper}
        attached = (paper.report for paper in records.reports if id(paper.report) not in taken)
        others = (section for section in records.sections if id(section) not in taken)
        return ItemPapers(
            item,
            sections=RecordTuple(records.sections),
            reports=RecordTuple(paper.report for paper in chosen),
            minutes=RecordTuple(records.minutes),
            rag_tables=RecordTuple(records.rag_tables),
            work_plans=RecordTuple(records.work_plans),
            attachments=RecordTuple(section for section in others if section.kind in _ATTACHED_KINDS),
            draft_decisions=RecordTuple(report for report in attached if is_draft_decision(report, self.date)),
            earlier=RecordTuple(records.earlier),
            verdicts=RecordTuple(records.verdicts),
            added_clauses=RecordTuple(records.added_clauses),
            minuted=RecordTuple(records.minuted),
            warnings=RecordTuple(records.warnings),
        )


def papers_for(pack: AgendaPack, item: AgendaItem | str | int) -> ItemPapers:
    """See `AgendaPack.papers_for`."""
    return MeetingPapers.of_pack(pack).papers_for(item)


def _key(number: str | None) -> str | None:
    return number_key(number) if number else None


def _item_named_after(report: Report) -> AgendaItem:
    return AgendaItem(number=report.agenda_item, title=report.title or "Report")


def _combined(item: AgendaItem, parts: Sequence[ItemPapers]) -> ItemPapers:
    """The papers of an item and of its sub-items together."""
    names = (entry.name for entry in fields(ItemPapers) if entry.name != "item")
    lists: dict[str, Any] = {name: tuple(record for part in parts for record in getattr(part, name)) for name in names}
    return ItemPapers(item, **lists)
