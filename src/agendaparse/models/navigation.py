"""Follow the links between the parts of a pack: from a record to its section and its file."""

from __future__ import annotations

import datetime as dt
from collections.abc import Mapping, Sequence
from functools import cached_property
from typing import TYPE_CHECKING

from agendaparse.models.common import Record, Where, layout_page, line_span
from agendaparse.models.context.parents import origin_of
from agendaparse.models.minutes import Minutes
from agendaparse.models.overlap import may_overlap
from agendaparse.models.rag import RagTable
from agendaparse.models.report import Report
from agendaparse.models.section import Section
from agendaparse.models.workplan import WorkPlan
from agendaparse.utils.grouping import group_pairs

if TYPE_CHECKING:
    from agendaparse.models.pack import AgendaPack, Source

Paper = Minutes | Report | RagTable | WorkPlan


class SectionIndex:
    """Finds the sections of many records of one pack, without scanning all sections for each."""

    def __init__(self, pack: AgendaPack) -> None:
        """Start an index. It is built when the first record is looked up."""
        self._pack = pack
        self._paired: dict[int, Section] = {}

    @cached_property
    def _sections(self) -> Mapping[tuple[str | None, int | None], list[Section]]:
        """The sections by file and page. The page None has all sections of a file."""
        return group_pairs(
            ((file_of(section), page), section) for section in self._pack.sections for page in (None, *section.pages)
        )

    def section_of(self, record: Paper) -> Section | None:
        """Find the section that a record was read from, by its page, its box, its order or its title."""
        if id(record) in self._paired:
            return self._paired[id(record)]
        page = _page_of(record)
        sections = self._sections[file_of(record), page]
        if page is not None:
            if len(sections) < 2:
                return next(iter(sections), None)
            if where := _first_box(record):
                return section_at(sections, where)
        if not isinstance(record, Minutes | Report):
            return _best_section(record, sections)
        if page is not None:
            sections = [section for section in sections if section.first_page == page] or sections
        return self._section_in_order(record, sections)

    def index_of(self, record: Paper) -> int | None:
        """The index in the pack of the section that `section_of` finds."""
        return self._indexes.get(id(self.section_of(record)))

    @cached_property
    def _indexes(self) -> Mapping[int, int]:
        return {id(section): index for index, section in enumerate(self._pack.sections)}

    def is_in_later_pack(self, record: Paper) -> bool:
        """Whether a record is from the pack of a second meeting in its file, or may be."""
        start = self._later_packs.get(file_of(record))
        if start is None or (not isinstance(record, WorkPlan) and record.agenda_item):
            return False
        lines = line_span(record.where)
        first_lines = line_span(start.where)
        if lines and first_lines:
            return lines[0] >= first_lines[0]
        section = self.section_of(record)
        return section is None or section.in_later_pack

    @cached_property
    def _later_packs(self) -> Mapping[str | None, Section]:
        """The first section of the second pack in each file that has one."""
        return {file_of(section): section for section in reversed(self._pack.sections) if section.in_later_pack}

    def appendices_of(self, report: Report) -> tuple[Section, ...]:
        """Find the appendices that follow a report under its agenda item."""
        return tuple(self._appendices.get(id(self.section_of(report)), ()))

    @cached_property
    def _appendices(self) -> Mapping[int, list[Section]]:
        """The appendices by the identity of their report's section."""
        sections = self._pack.sections
        found: dict[int, list[Section]] = {}
        # The last report seen under each item. An appendix of a merged pack may come before the first.
        latest = {section.agenda_item: section for section in reversed(sections) if section.kind == "report"}
        latest.pop(None, None)
        for section in sections:
            if section.kind == "report":
                latest[section.agenda_item] = section
            elif section.kind == "appendix" and section.agenda_item in latest:
                found.setdefault(id(latest[section.agenda_item]), []).append(section)
        return found

    def _section_in_order(self, record: Minutes | Report, sections: Sequence[Section]) -> Section | None:
        """The second report of a page, or of a file without pages, is from its second section of that kind."""
        kind = "minutes" if isinstance(record, Minutes) else "report"
        records = self._pack.minutes if isinstance(record, Minutes) else self._pack.reports
        of_kind = [section for section in sections if section.kind == kind]
        sections = of_kind or [section for section in sections if section.kind == "appendix"]  # as merging marks a file
        page = _page_of(record)
        siblings = [other for other in records if file_of(other) == file_of(record) and _page_of(other) == page]
        if len(siblings) != len(sections) or record not in siblings:
            return _best_section(record, sections)
        if page is None:
            self._paired.update(zip(map(id, siblings), sections, strict=True))
        return self._paired.get(id(record)) or sections[siblings.index(record)]


def _first_box(record: Paper) -> Where | None:
    """Where a record starts, if that has a box. Minutes cite whole pages, so their first entry is used."""
    parts = (*record.attendance, *record.items) if isinstance(record, Minutes) else (record,)
    where = next((part.where[0] for part in parts if part.where), None)
    return where if where and where.bbox else None


def section_at(sections: Sequence[Section], where: Where) -> Section | None:
    """The last section that starts at or before some evidence, by its page and, if several share that, by its box."""
    page = layout_page(where)
    found: Section | None = None
    for section in sections:
        start = layout_page(section.where[0]) if section.where else section.first_page
        if not (page and start and start <= page and where.file in (None, file_of(section))):
            continue
        if found is None or not _is_in_earlier(found, section, where):
            found = section
    return found


def _is_in_earlier(earlier: Section, later: Section, where: Where) -> bool:
    """Whether evidence is in the first of two sections. On a printed meeting page they alternate on the same pages."""
    if where.page not in earlier.pages:
        return False
    if where.page not in later.pages or _starts_below(later, where):
        return True
    return _has_last_line(earlier, where) and not _has_last_line(later, where)


def _has_last_line(section: Section, where: Where) -> bool:
    """Whether some evidence ends in one of a section's blocks."""
    boxes = (
        citation.bbox
        for block in section.blocks
        for citation in block.where
        if citation.page == where.page and citation.bbox
    )
    return where.bbox is not None and any(box[1] < where.bbox[3] <= box[3] for box in boxes)


def _starts_below(section: Section, where: Where) -> bool:
    """Whether a section starts further down the page that some evidence is on."""
    first = next((block.where[0] for block in section.blocks if block.where), None)
    return bool(first and first.page == where.page and first.bbox and where.bbox and first.bbox[1] > where.bbox[1])


def _page_of(record: Record) -> int | None:
    return record.where[0].page if record.where else None


def _best_section(record: Paper, sections: Sequence[Section]) -> Section | None:
    """In a source without boxes, choose among sections by agenda item, then by the record's title."""
    if isinstance(record, WorkPlan):
        sections = [section for section in sections if section.kind == "work_plan"] or sections
    else:
        sections = [section for section in sections if section.agenda_item == record.agenda_item] or sections
    if len(sections) == 1:
        return sections[0]
    title = record.committee if isinstance(record, Minutes) else record.title
    return next((section for section in sections if title and title in section.text), None)


def meeting_date(pack: AgendaPack) -> dt.date | None:
    """The date of a pack's meeting, or else of its first dated report."""
    return next((record.date for record in (pack.meeting, *pack.reports) if record and record.date), None)


def file_of(record: Record) -> str | None:
    """The file that a record of a merged pack is from; None in a pack of one file."""
    return record.where[0].file if record.where else None


def is_within(record: Record, paper: Record) -> bool:
    """Whether a record is printed among the lines of a paper, or may be."""
    return file_of(record) == file_of(paper) and may_overlap(record.where[:1], paper.where)


def file_name(record: Record) -> str | None:
    """The name of the file that a record is from, in any pack; None if that is not known."""
    return file_of(record) or origin_of(record).file


def parsed_file(pack: AgendaPack, name: str | None) -> Source:
    """Return the description of the file that a value of `where.file` stands for."""
    names = list(dict.fromkeys(map(file_of, pack.sections)))
    if name in names and len(names) == len(pack.source.files):  # one order also identifies a file without a name
        return pack.source.files[names.index(name)]
    named = [file for file in pack.source.files if file.name == name]
    return named[0] if len(named) == 1 else pack.source
