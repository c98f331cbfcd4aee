"""Divide the text of a pack into passages, each of which belongs to one section, one meeting and one item."""

import datetime as dt
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from itertools import pairwise

from agendaparse.matching.item_starts import TextPosition, agenda_end, item_starts
from agendaparse.models import AgendaPack, Minutes, Report, Section, SectionBlock, Where
from agendaparse.models.agenda import full_numbers
from agendaparse.models.navigation import SectionIndex, file_of
from agendaparse.models.section import FRONT_KINDS
from agendaparse.utils.grouping import group_pairs


@dataclass(frozen=True, slots=True)
class Passage:
    """Consecutive blocks of a section, and what they belong to.

    Attributes:
        section_index: Index of the section in the pack.
        section: The section.
        blocks: The blocks. One that holds parts of several items is divided between their passages.
        council: Council of the meeting.
        committee: Committee of the meeting. For minutes, this is the meeting they record.
        date: Date of the meeting.
        item_number: Number of the agenda item or, in minutes, of the minute.
        item_title: Its title.
        record: Path in the pack's JSON of the agenda item, minutes, minute or report that was read from the text.
        starts_item: Whether the passage starts with the heading of its item.
    """

    section_index: int
    section: Section
    blocks: tuple[SectionBlock, ...]
    council: str | None = None
    committee: str | None = None
    date: dt.date | None = None
    item_number: str | None = None
    item_title: str | None = None
    record: str | None = None
    starts_item: bool = False

    def with_headings(self) -> Iterator[tuple[SectionBlock, tuple[str, ...]]]:
        """Yield each block with the headings it is under, outermost first. A heading is under itself."""
        item_heading = " ".join(filter(None, (self.item_number, self.item_title)))
        stack = [(0, item_heading)] if self.starts_item and item_heading else []
        for block in self.blocks:
            is_item_heading = self.starts_item and block.text in (self.item_title or "")
            if block.kind == "heading" and not (is_item_heading or (self.starts_item and block is self.blocks[0])):
                level = block.level or 1
                stack = [entry for entry in stack if entry[0] < level]
                stack.append((level, block.full_text))
            yield block, tuple(heading for _, heading in stack)


def passages_of(pack: AgendaPack) -> Iterator[Passage]:
    """Yield all text of a pack in printed order."""
    minutes = _by_section(pack, pack.minutes)
    reports = _by_section(pack, pack.reports)
    last_report: Report | None = None
    for index, section in enumerate(pack.sections):
        if not section.blocks:
            continue
        if section.in_later_pack and section.kind in FRONT_KINDS:
            last_report = None
        elif id(section) in reports:
            last_report = pack.reports[reports[id(section)][0]]
        base = _whole_section(pack, index, last_report if section.kind in ("report", "appendix") else None)
        if numbers := minutes.get(id(section)) or _resumed_in(section, pack):
            number = numbers[0]
            passages = _minute_passages(base, pack.minutes[number], f"minutes/{number}")
        elif section.kind in FRONT_KINDS and not section.in_later_pack:
            passages = _agenda_passages(base, pack)
        elif id(section) in reports:
            passages = iter([replace(base, record=f"reports/{reports[id(section)][0]}")])
        else:
            passages = iter([base])
        yield from (passage for passage in passages if passage.blocks)


def notes_by_minute(pack: AgendaPack) -> dict[int, list[str]]:
    """The notes of corrections in the text of each minute, by the identity of the minute."""
    minutes = {
        f"minutes/{paper}/items/{index}": item
        for paper, own in enumerate(pack.minutes)
        for index, item in enumerate(own.items)
    }
    return group_pairs(
        (id(minutes[passage.record]), block.correction_note)
        for passage in passages_of(pack)
        if passage.record in minutes
        for block in passage.blocks
        if block.correction_note
    )


def evidence_of_rows(block: SectionBlock, first: int, end: int) -> tuple[Where, ...]:
    """Return the evidence of a table block for the rows from `first` up to, but not including, `end`."""
    if numbers := [number for lines in block.row_lines[first:end] for number in lines]:
        return tuple(_within_lines(block.where, min(numbers), max(numbers))) or block.where
    pages = block.row_pages[first:end]
    if not pages:
        return block.where[:1] if block.row_pages else block.where
    return tuple(place for place in block.where if pages[0] <= (place.page or 0) <= pages[-1]) or block.where


def _within_lines(evidence: Sequence[Where], first: int, last: int) -> Iterator[Where]:
    """The part of some evidence that is in a range of lines."""
    for place in evidence:
        if place.lines and first <= place.lines[1] and place.lines[0] <= last:
            yield place.model_copy(update={"lines": (max(first, place.lines[0]), min(last, place.lines[1]))})


def _by_section(pack: AgendaPack, records: Sequence[Minutes | Report]) -> dict[int, list[int]]:
    """Map the identity of a section to the indexes of the records that were read from it."""
    sections = map(SectionIndex(pack).section_of, records)
    return group_pairs((id(section), index) for index, section in enumerate(sections) if section is not None)


def _resumed_in(section: Section, pack: AgendaPack) -> list[int]:
    """The indexes of the minutes that started earlier and continue in a section."""
    starts = section.where[:1] if section.kind == "minutes" and section.first_page else ()
    pages = {(start.file, start.page) for start in starts}
    cited = ({(where.file, where.page) for where in minutes.where} for minutes in pack.minutes)
    return [index for index, own_pages in enumerate(cited) if pages & own_pages]


def _whole_section(pack: AgendaPack, index: int, report: Report | None) -> Passage:
    """A section as one passage. Without a front sheet, its meeting is the one that its report is written for."""
    section = pack.sections[index]
    item = pack.item(section.agenda_item) if section.agenda_item else None
    meeting = report if section.in_later_pack else pack.meeting or report
    named = [] if section.in_later_pack else [pack.meeting, *pack.minutes]
    report_title = report.title if report and section.agenda_item else None
    return Passage(
        index,
        section,
        section.blocks,
        council=next((record.council for record in named if record and record.council), None),
        committee=meeting.committee if meeting else None,
        date=meeting.date if meeting else None,
        item_number=section.agenda_item,
        item_title=item.title if item else report_title,
    )


def _minute_passages(base: Passage, minutes: Minutes, path: str) -> Iterator[Passage]:
    """The heading and attendance, then one passage for each minute."""
    base = replace(
        base, council=minutes.council or base.council, committee=minutes.committee, date=minutes.date,
        item_number=None, item_title=None, record=path,
    )  # fmt: skip
    starts = item_starts(base.blocks, minutes.items)
    bounds = [*(position for _, position in starts), TextPosition(len(base.blocks))]
    yield replace(base, blocks=_between(base.blocks, TextPosition(0), bounds[0]))
    for (index, _), (start, end) in zip(starts, pairwise(bounds), strict=True):
        item = minutes.items[index]
        yield replace(
            base, blocks=_between(base.blocks, start, end), item_number=item.number, item_title=item.title,
            record=f"{path}/items/{index}", starts_item=True,
        )  # fmt: skip


def _agenda_passages(base: Passage, pack: AgendaPack) -> Iterator[Passage]:
    """The summons, one passage for each agenda item, and the notices after the last."""
    listed = [index for index, item in enumerate(pack.agenda) if file_of(item) == file_of(base.section)]
    found = item_starts(base.blocks, [pack.agenda[index] for index in listed])
    if not found:
        yield base
        return
    starts = [(listed[index], position) for index, position in found]
    last_index, last_start = starts[-1]
    bounds = [*(position for _, position in starts), agenda_end(base.blocks, pack.agenda[last_index], last_start)]
    numbers = full_numbers(pack.agenda)
    yield replace(base, blocks=_between(base.blocks, TextPosition(0), bounds[0]))
    for (index, _), (start, end) in zip(starts, pairwise(bounds), strict=True):
        yield replace(
            base, blocks=_between(base.blocks, start, end), item_number=numbers[index],
            item_title=pack.agenda[index].title, record=f"agenda/{index}", starts_item=True,
        )  # fmt: skip
    yield replace(base, blocks=base.blocks[bounds[-1].block :])


def _between(blocks: Sequence[SectionBlock], start: TextPosition, end: TextPosition) -> tuple[SectionBlock, ...]:
    """The blocks from one position up to another, with the first and last cut to fit."""
    found = []
    stop = end.block + 1 if end.offset > 0 else end.block
    for index in range(start.block, stop):
        first = start.offset if index == start.block else 0
        last = end.offset if index == end.block else None
        found.append(blocks[index] if first == 0 and last is None else _part(blocks[index], first, last))
    return tuple(found)


def _part(block: SectionBlock, first: int, end: int | None) -> SectionBlock:
    """Some rows of a table, or some characters of a text."""
    block = block.model_copy(update={"page_breaks": ()})  # they count from the start of the whole block
    if end is not None:
        block = block.model_copy(update={"correction_note": None})  # the last part has it
    if block.table is None:
        return block.model_copy(update={"text": block.text[first:end].strip(), "label": None if first else block.label})
    where = evidence_of_rows(block, first, end or len(block.table.rows))
    captions = {"title": None, "notes": None} if first else {}
    rows = {"rows": block.table.rows[first:end], "colours": block.table.colours[first:end]}
    table = block.table.model_copy(update={"where": where, **rows, **captions})
    positions = {"row_pages": block.row_pages[first:end], "row_lines": block.row_lines[first:end], "where": where}
    return block.model_copy(update={"table": table, **positions})
