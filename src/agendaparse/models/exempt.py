"""Leave exempt papers and minutes out of a result, for a page that is sent to others.

Sending cannot be undone, so a paper that is exempt only in part is left out whole.
"""

from __future__ import annotations

from collections.abc import Collection, Iterator, Sequence
from dataclasses import replace
from typing import TYPE_CHECKING, Any, Final

from agendaparse.grammar.meetings.exclusions import Business, find_exempt
from agendaparse.grammar.reports.markings import (
    TITLE_BLOCKS,
    TOP_BLOCKS,
    is_private_file,
    may_be_marked,
    mentions_exemption,
    read_markings,
)
from agendaparse.models.agenda import full_numbers
from agendaparse.models.lists import RecordTuple
from agendaparse.models.minutes import MinuteItem, Minutes
from agendaparse.models.navigation import Paper, SectionIndex, file_of, parsed_file
from agendaparse.models.report import Report
from agendaparse.models.section import FRONT_KINDS, Section
from agendaparse.models.typed_queries import number_key
from agendaparse.utils.grouping import group_by

if TYPE_CHECKING:
    from agendaparse.models.item_papers import ItemPapers
    from agendaparse.models.pack import AgendaPack

LEFT_OUT: Final = "Left out of this page"
"""The title of what stands in for an exempt paper or minute."""


def is_private(item: MinuteItem) -> bool:
    """Whether a minute is exempt, or goes on after a paragraph that excludes the public."""
    openings = (Business(item.title or "", paragraph.text, 0) for paragraph in item.paragraphs[:-1])
    return item.exempt or any(1 in find_exempt([opening, Business("", "", 0)], minuted=True) for opening in openings)


def marked_sections(pack: AgendaPack) -> set[int]:
    """The identities of the papers of a pack that are marked as exempt, or are in a file that is."""
    index = SectionIndex(pack)
    stated = {id(index.section_of(report)): report.exempt for report in pack.reports if report.exempt is not None}
    marked = set()
    for name, sections in group_by(pack.sections, file_of).items():
        source = parsed_file(pack, name)
        papers = [section for section in sections if section.kind not in (*FRONT_KINDS, "blank")]
        is_pack = any(section.kind in FRONT_KINDS for section in sections)  # its name may only say what it lacks
        is_named = not is_pack and mentions_exemption((source.name or "").replace("_", " "))
        for paper in papers:
            is_exempt = stated[id(paper)] if id(paper) in stated else is_named or _opens_with_mark(paper)
            if is_exempt or is_private_file(source.title or "") or _is_stamped(paper):
                marked.add(id(paper))
    return marked


def is_marked(pack: AgendaPack, paper: Paper) -> bool:
    """Whether one paper of a pack is marked as exempt."""
    return id(SectionIndex(pack).section_of(paper)) in marked_sections(pack)


def _is_stamped(section: Section) -> bool:
    return may_be_marked((section.watermark or "").splitlines())


def _opens_with_mark(section: Section) -> bool:
    """Whether a paper is marked in its title or at its top. That of an attachment may be further down."""
    lines = list(_lines(section))
    is_attached = section.kind in ("appendix", "other")
    return may_be_marked([section.title or "", *lines[:TOP_BLOCKS]]) or (
        is_attached and any(read_markings(lines[:TITLE_BLOCKS]))
    )


def _lines(section: Section) -> Iterator[str]:
    for block in section.blocks[:TITLE_BLOCKS]:
        yield from block.full_text.replace(" | ", ": ").splitlines()[:TITLE_BLOCKS]


def withheld_of_item(sections: Sequence[Section], marked: Collection[int], *, is_closed: bool) -> set[int]:
    """The identities of the papers of one item to leave out. Those attached to an exempt report need no mark."""
    has_exempt_report = any(section.kind == "report" and id(section) in marked for section in sections)
    return {
        id(section)
        for section in sections
        if is_closed or id(section) in marked or (has_exempt_report and section.kind in ("appendix", "other"))
    }


def stand_in(section: Section) -> Section:
    """What shows that a paper was left out. Even its title and its file's name may say too much."""
    return Section(kind="other", title=LEFT_OUT, agenda_item=section.agenda_item)


def is_stand_in(section: Section) -> bool:
    """Whether a section only stands for a paper that was left out."""
    return section.title == LEFT_OUT and not section.blocks


def public_pack(pack: AgendaPack) -> AgendaPack:
    """A pack without its exempt papers and minutes, and then without its diagnostics, which may quote them."""
    numbered = zip(pack.agenda, full_numbers(pack.agenda), strict=True)
    closed = {number_key(number) for item, number in numbered if item.exempt and number}
    marked = marked_sections(pack)
    withheld: set[int] = set()
    for key, own in group_by(pack.sections, lambda section: number_key(section.agenda_item or "")).items():
        withheld |= withheld_of_item(own, marked, is_closed=key in closed)
    index = SectionIndex(pack)

    def is_public(record: Paper) -> bool:
        if isinstance(record, Report) and record.exempt:
            return False
        if section := index.section_of(record):
            return id(section) not in withheld
        return not withheld and number_key(getattr(record, "agenda_item", None) or "") not in closed

    kept: dict[str, tuple[Any, ...]] = {
        name: tuple(filter(is_public, getattr(pack, name))) for name in ("reports", "rag_tables", "work_plans")
    }
    if withheld:
        kept["reports"] = tuple(_with_public_tables(report, pack.sections, withheld) for report in kept["reports"])
    kept["minutes"] = tuple(public_minutes(minutes) for minutes in pack.minutes if is_public(minutes))
    kept["sections"] = tuple(stand_in(section) if id(section) in withheld else section for section in pack.sections)
    if all(records == getattr(pack, name) for name, records in kept.items()):
        return pack
    if kept["minutes"] != pack.minutes:  # a section still has the tables of its exempt minutes
        kept["sections"] = tuple(map(_without_minuted_text, kept["sections"]))
    return pack.model_copy(update={**kept, "diagnostics": ()})


def _with_public_tables(report: Report, sections: Sequence[Section], withheld: Collection[int]) -> Report:
    """A report also has the tables of its appendices. If one of those is left out, it keeps those of public papers."""
    own = [section for section in sections if section.agenda_item == report.agenda_item]
    if all(id(section) not in withheld for section in own):
        return report
    public = {table.rows for section in own if id(section) not in withheld for table in section.tables}
    return report.model_copy(update={"tables": tuple(table for table in report.tables if table.rows in public)})


def _without_minuted_text(section: Section) -> Section:
    return section.model_copy(update={"blocks": ()}) if section.kind == "minutes" else section


def public_minutes(minutes: Minutes, *, is_all_private: bool = False) -> Minutes:
    """A set of minutes in which the private ones have only their numbers."""
    items = tuple(map(_number_of if is_all_private else public_minute, minutes.items))
    return minutes if items == minutes.items else minutes.model_copy(update={"items": items})


def public_minute(item: MinuteItem) -> MinuteItem:
    """A minute, or only its number if it was discussed in private."""
    return _number_of(item) if is_private(item) else item


def _number_of(item: MinuteItem) -> MinuteItem:
    return MinuteItem(number=item.number, title=LEFT_OUT, exempt=True, level=item.level)


def public_report(report: Report) -> Report:
    """A report, or only a title that says it was left out."""
    return Report(title=LEFT_OUT, status="Exempt") if report.exempt else report


def public_item(papers: ItemPapers) -> ItemPapers:
    """The papers of an item. Without their pack they cannot be told apart, so one exempt paper withholds them all."""
    reports = (*papers.reports, *papers.draft_decisions)
    is_exempt = papers.item.exempt or any(report.exempt for report in reports)
    unstated = papers.attachments if {report.exempt for report in papers.reports} == {False} else papers.sections
    if is_exempt or any(map(_opens_with_mark, unstated)) or any(map(_is_stamped, papers.sections)):
        return type(papers)(papers.item, sections=RecordTuple(map(stand_in, papers.sections)))
    return replace(
        papers,
        minutes=RecordTuple(map(public_minutes, papers.minutes)),
        minuted=RecordTuple(map(public_minute, papers.minuted)),
        earlier=RecordTuple(decision for decision in papers.earlier if not decision.exempt),
        verdicts=RecordTuple(verdict for verdict in papers.verdicts if not verdict.exempt),
    )
