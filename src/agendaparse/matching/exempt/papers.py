"""Decide which sections are exempt: by their own marks, by those of their file, or by their item."""

from collections.abc import Container, Iterator, Sequence
from itertools import groupby, islice, pairwise

from agendaparse.grammar.meetings.exclusions import heads_private_minutes
from agendaparse.grammar.reports.markings import (
    TITLE_BLOCKS,
    TOP_BLOCKS,
    is_private_file,
    marks_name,
    may_be_marked,
    read_markings,
)
from agendaparse.matching.exempt import is_stamped, lines_of, text_of
from agendaparse.matching.exempt.part_two import part_two_papers
from agendaparse.models import AgendaPack, Report, Section
from agendaparse.models.agenda import full_numbers
from agendaparse.models.navigation import SectionIndex, file_of, parsed_file
from agendaparse.models.section import FRONT_KINDS
from agendaparse.models.typed_queries import number_key
from agendaparse.utils.grouping import group_by

MAX_MARK_WORDS = 6  # of a line that goes with a mark: "of the Local Government Act 1972"


def exempt_sections(pack: AgendaPack, index: SectionIndex, corrected: Container[int]) -> set[int]:
    """The identities of the exempt sections of a pack. Those in `corrected` keep their flag."""
    marked = {id(section) for section in pack.sections if section.exempt}
    marked |= {id(section) for section in _marked_sections(pack, index) if id(section) not in corrected}
    numbered = zip(pack.agenda, full_numbers(pack.agenda), strict=True)
    closed = {number_key(number) for item, number in numbered if item.exempt and number}
    exempt = set(marked)
    for key, own in group_by(pack.sections, _item_of).items():
        has_exempt_report = any(section.kind == "report" and id(section) in marked for section in own)
        undecided = (section for section in own if id(section) not in corrected)
        exempt.update(
            id(section)
            for section in undecided
            if is_exempt_by_item(section.kind, is_closed=key in closed, has_exempt_report=has_exempt_report)
        )
    return exempt


def is_exempt_by_item(kind: str, *, is_closed: bool, has_exempt_report: bool) -> bool:
    """Whether a paper needs no mark, because its item is closed or it is attached to an exempt report."""
    if kind in ("appendix", "other"):
        return is_closed or has_exempt_report
    return is_closed and kind not in (*FRONT_KINDS, "blank")


def _item_of(section: Section) -> str:
    """The key of a section's item on the first agenda; empty if it has none."""
    return "" if section.in_later_pack else number_key(section.agenda_item or "")


def _marked_sections(pack: AgendaPack, index: SectionIndex) -> Iterator[Section]:
    yield from part_two_papers(pack)
    reports = group_by(pack.reports, lambda report: id(index.section_of(report)))
    for name, sections in group_by(pack.sections, file_of).items():
        source = parsed_file(pack, name)
        is_private = is_private_file(source.title or "", text_of(sections))
        is_pack = any(section.kind in FRONT_KINDS for section in sections)  # its name may only say what it lacks
        is_named = not is_pack and marks_name(source.name or "", text_of(sections))
        for section in sections:
            if section.kind != "blank" and (is_private or _is_marked(section, reports[id(section)], is_named=is_named)):
                yield section
        yield from (section for before, section in pairwise(sections) if _is_under_mark(section, before))


def _is_marked(section: Section, reports: Sequence[Report], *, is_named: bool) -> bool:
    """Whether a paper has a mark. A report that says it is public may have "Exempt" as its subject."""
    if any(report.exempt for report in reports) or is_stamped(section):
        return True
    if section.kind in FRONT_KINDS:
        return False
    is_public = any(report.exempt is False for report in reports)
    return _has_marked_page(section) or (not is_public and (is_named or _opens_with_mark(section)))


def _is_under_mark(section: Section, before: Section) -> bool:
    """Whether the page on which a paper starts is headed by a mark, which was left to the paper before."""
    if section.first_page is None:  # without pages, only a heading with nothing under it is known to be the next's
        return any(read_markings(lines_of([block for block in before.blocks[-1:] if block.kind == "heading"])))
    above = [block for block in before.blocks if block.where and block.where[0].page == section.first_page]
    is_own_paper = before.first_page == section.first_page and before.kind != "other"
    if is_own_paper or len(above) > TOP_BLOCKS:
        return False
    return any(read_markings(lines_of(above)))


def _opens_with_mark(section: Section) -> bool:
    """Whether a paper is marked in its title or at its top. That of an attachment may be further down."""
    lines = lines_of(section.blocks[:TITLE_BLOCKS])
    if section.kind == "minutes" and any(map(heads_private_minutes, lines[:TOP_BLOCKS])):
        return True
    is_attached = section.kind in ("appendix", "other")
    if is_attached and any(read_markings(lines[:TITLE_BLOCKS])):
        return True
    printed = [*lines, *(block.text for block in section.blocks)]
    return may_be_marked([section.title or "", *lines[:TOP_BLOCKS]], printed)


def _has_marked_page(section: Section) -> bool:
    """Whether a later page starts with a mark, as an exempt annex does that was not split from its report."""
    pages = groupby(section.blocks, lambda block: block.where[0].page if block.where else None)
    tops = (lines_of(list(islice(blocks, TOP_BLOCKS + 1))) for _, blocks in islice(pages, 1, None))
    # A page with nothing else only stands for a paper that is not printed.
    return section.kind != "minutes" and any(_heads_text(lines) for lines in tops)


def _heads_text(lines: Sequence[str]) -> bool:
    if not any(islice(read_markings(lines), TOP_BLOCKS)):
        return False
    unmarked = (line for line, mark in zip(lines, read_markings(lines), strict=True) if not mark)
    return len(lines) > TOP_BLOCKS or any(len(line.split()) > MAX_MARK_WORDS for line in unmarked)
