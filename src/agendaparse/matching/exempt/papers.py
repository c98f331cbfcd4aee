"""Decide which sections are exempt: by their own marks, by those of their file, or by their item."""

from collections.abc import Iterator, Sequence
from itertools import pairwise

from agendaparse.grammar.meetings.exclusions import heads_private_minutes
from agendaparse.grammar.privacy.appendices import marks_only_appendices
from agendaparse.grammar.privacy.marks import is_private_file, marks_file_name, marks_mail
from agendaparse.grammar.reports.markings import (
    TITLE_BLOCKS,
    TOP_BLOCKS,
    classifies_entry,
    marks_margin,
    may_be_marked,
    read_markings,
)
from agendaparse.matching.exempt.appendices import (
    appendix_notices,
    combined,
    exempt_appendices,
    named_in_exemption,
    named_in_item,
)
from agendaparse.matching.exempt.flags import Corrected
from agendaparse.matching.exempt.headings import has_marked_part, lines_of, page_of
from agendaparse.matching.exempt.margins import has_marked_margin
from agendaparse.matching.exempt.part_two import part_two_papers
from agendaparse.models import AgendaPack, Section
from agendaparse.models.agenda import full_numbers
from agendaparse.models.navigation import SectionIndex, file_of, parsed_file
from agendaparse.models.section import FRONT_KINDS
from agendaparse.models.typed_queries import number_key
from agendaparse.utils.grouping import group_by


def exempt_sections(pack: AgendaPack, index: SectionIndex, corrected: Corrected) -> set[int]:
    """The indexes of the exempt sections of a pack. Those that were corrected keep their flag."""
    sections = pack.sections
    marked = {at for at, section in enumerate(sections) if section.exempt}
    marked |= set(_marked_sections(pack, index, corrected)) - corrected.sections
    numbered = zip(pack.agenda, full_numbers(pack.agenda), strict=True)
    items = group_by(((item, number) for item, number in numbered if number), lambda pair: number_key(pair[1]))
    named = exempt_appendices(pack)
    by_item = set()
    for key, own in group_by(range(len(sections)), lambda at: _item_of(sections[at])).items():
        has_exempt_report = any(sections[at].kind == "report" and at in marked for at in own)
        listed = [item for item, _ in items.get(key, ())]
        is_closed = any(item.exempt and named_in_exemption(item.exemption) is None for item in listed)
        appendices = combined([*map(named_in_item, listed), *(named[at] for at in own if at in named)])
        by_item |= {
            at
            for at in own
            if is_exempt_by_item(sections[at].kind, is_closed=is_closed, has_exempt_report=has_exempt_report)
            or appendices.closes(pack, sections[at])
        }
    return marked | (by_item - corrected.sections)


def is_exempt_by_item(kind: str, *, is_closed: bool, has_exempt_report: bool) -> bool:
    """Whether a paper needs no mark, because its item is closed or it is attached to an exempt report."""
    if kind in ("appendix", "other"):
        return is_closed or has_exempt_report
    return is_closed and kind not in (*FRONT_KINDS, "blank")


def _item_of(section: Section) -> str:
    """The key of a section's item on the first agenda; empty if it has none."""
    return "" if section.in_later_pack else number_key(section.agenda_item or "")


def _marked_sections(pack: AgendaPack, index: SectionIndex, corrected: Corrected) -> Iterator[int]:
    """The indexes of the papers that have a mark, or whose file or e-mail has one."""
    yield from part_two_papers(pack)
    yield from _exempt_reports(pack, index, corrected)
    public = {index.index_of(report) for report in pack.reports if report.exempt is False}
    is_private_mail = pack.source.media_type == "message/rfc822" and marks_mail(pack.source.title or "")
    for name, own in group_by(range(len(pack.sections)), lambda at: file_of(pack.sections[at])).items():
        sections = [pack.sections[at] for at in own]
        source = parsed_file(pack, name)
        is_private = is_private_mail or is_private_file(source.title or "", _text_of(sections))
        is_pack = any(section.kind in FRONT_KINDS for section in sections)  # its name may only say what it lacks
        is_named = not is_pack and marks_file_name(source.name or "", _text_of(sections))
        for at, section in zip(own, sections, strict=True):
            if section.kind != "blank" and (
                is_private or _is_marked(section, is_named=is_named, is_public=at in public)
            ):
                yield at
        yield from (at for before, at in pairwise(own) if _is_under_mark(pack.sections[at], pack.sections[before]))


def _exempt_reports(pack: AgendaPack, index: SectionIndex, corrected: Corrected) -> Iterator[int]:
    """The indexes of the sections whose report says that it is exempt, and not only that an appendix is."""
    for number, report in enumerate(pack.reports):
        at = index.index_of(report) if report.exempt else None
        if at is not None and (number in corrected.reports or not appendix_notices(report, pack.sections[at])):
            yield at


def _text_of(sections: Sequence[Section]) -> Iterator[str]:
    return (block.full_text for section in sections for block in section.blocks)


def _is_marked(section: Section, *, is_named: bool, is_public: bool) -> bool:
    """Whether a paper has a mark. A report that says it is public may have "Exempt" as its subject."""
    stamps = (section.watermark or "").splitlines()
    if any(map(marks_margin, stamps)) or (stamps and may_be_marked(stamps, list(_text_of([section])))):
        return True
    if section.kind in FRONT_KINDS:  # no other mark counts, because an agenda also lists its exempt items
        return any(read_markings(lines_of(section.blocks[:TOP_BLOCKS])[:TOP_BLOCKS]))
    if has_marked_margin(section):
        return True
    blocks = [block for block in section.blocks if section.kind != "work_plan" or not classifies_entry(block.text)]
    if section.kind != "minutes" and has_marked_part(blocks):  # each minute has a flag of its own
        return True
    return not is_public and (is_named or _opens_with_mark(section))


def _is_under_mark(section: Section, before: Section) -> bool:
    """Whether the page on which a paper starts is headed by a mark, which was left to the paper before."""
    if section.first_page is None:  # without pages, only a heading with nothing under it is known to be the next's
        return any(read_markings(lines_of([block for block in before.blocks[-1:] if block.kind == "heading"])))
    above = [block for block in before.blocks if page_of(block) == section.first_page]
    is_own_paper = before.first_page == section.first_page and before.kind != "other"
    if is_own_paper or len(above) > TOP_BLOCKS:
        return False
    return any(read_markings(lines_of(above)))


def _opens_with_mark(section: Section) -> bool:
    """Whether a paper is marked in its title or at its top. That of an attachment may be further down."""
    lines = lines_of(section.blocks[:TITLE_BLOCKS])
    if section.kind == "minutes" and any(map(heads_private_minutes, lines[:TOP_BLOCKS])):
        return True
    if section.kind == "report":
        lines = [line for line in lines if not marks_only_appendices(line)]
    is_attached = section.kind in ("appendix", "other")
    if is_attached and any(read_markings(lines[:TITLE_BLOCKS])):
        return True
    printed = [*lines, *(block.text for block in section.blocks)]
    return may_be_marked([section.title or "", *lines[:TOP_BLOCKS]], printed)
