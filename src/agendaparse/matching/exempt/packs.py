"""Set the flags of a whole pack, from those of its sections down."""

from collections.abc import Container, Sequence
from typing import Final

from agendaparse.matching.exempt.flags import corrected_records, flagged, with_values
from agendaparse.matching.exempt.papers import exempt_sections
from agendaparse.models import AgendaPack, MinuteItem, Minutes, Report, Section
from agendaparse.models.navigation import Paper, SectionIndex
from agendaparse.utils.grouping import group_by

_PAPERS: Final = ("minutes", "reports", "rag_tables", "work_plans")


def flag_pack(pack: AgendaPack) -> AgendaPack:
    """Apply every rule to a pack. Call it through `with_exempt_flags`."""
    corrected = corrected_records(pack)
    index = SectionIndex(pack)
    exempt = exempt_sections(pack, index, corrected)

    def is_exempt(paper: Paper) -> bool:
        if paper.in_exempt_section or (isinstance(paper, Report) and paper.exempt and not pack.sections):
            return True
        section = index.section_of(paper) if exempt else None  # the search is slow
        return id(section) in exempt if section else bool(exempt)  # it may be from any section

    def placed[P: Paper](papers: Sequence[P]) -> tuple[P, ...]:
        return tuple(with_values(paper, in_exempt_section=is_exempt(paper)) for paper in papers)

    minutes = placed(pack.minutes)
    sections: Sequence[Section] = pack.sections
    if minutes:  # other papers load no rules for minutes
        from agendaparse.matching.exempt.blocks import with_exempt_blocks
        from agendaparse.matching.exempt.minutes import with_exempt_items

        minutes = tuple(with_exempt_items(paper, corrected) for paper in minutes)
        starts = list(zip(minutes, map(index.section_of, pack.minutes), strict=True))
        sections = tuple(with_exempt_blocks(section, starts) for section in sections)
    sections = tuple(
        flagged(section, True) if id(parsed) in exempt else section
        for section, parsed in zip(sections, pack.sections, strict=True)
    )
    by_item = group_by(sections, lambda section: section.agenda_item)
    return with_values(
        pack,
        minutes=minutes,
        reports=tuple(_with_exempt_tables(report, by_item[report.agenda_item]) for report in placed(pack.reports)),
        rag_tables=placed(pack.rag_tables),
        work_plans=placed(pack.work_plans),
        sections=sections,
    )


def _with_exempt_tables(report: Report, own: Sequence[Section]) -> Report:
    """Flag the tables of a report, which has those of its appendices too.

    `own` has the papers of its item. If one is exempt, only the tables that an open paper prints are open.
    """
    if report.in_exempt_section:
        return with_values(report, tables=tuple(flagged(table, True) for table in report.tables))
    if not any(section.exempt for section in own):
        return report
    open_rows = {block.table.rows for section in own for block in section.blocks if block.table and not block.exempt}
    tables = tuple(flagged(table, table.exempt or table.rows not in open_rows) for table in report.tables)
    return with_values(report, tables=tables)


def with_exempt_sections(pack: AgendaPack, indexes: Container[int]) -> AgendaPack:
    """Flag some sections for a reason that is in another file, and all that was read from them."""
    corrected = corrected_records(pack)
    sections = tuple(
        flagged(section, True) if index in indexes and id(section) not in corrected else section
        for index, section in enumerate(pack.sections)
    )
    return flag_pack(with_values(pack, sections=sections))


def with_renewed_flags(pack: AgendaPack) -> AgendaPack:
    """Decide again, for the result of an earlier release or after a reason was corrected. Corrected flags stay."""
    corrected = corrected_records(pack)

    def cleared[R: (Section, MinuteItem)](record: R) -> R:
        return flagged(record, record.exempt and id(record) in corrected)

    def cleared_paper(paper: Paper) -> Paper:
        if isinstance(paper, Minutes):
            paper = with_values(paper, items=tuple(map(cleared, paper.items)))
        elif isinstance(paper, Report):
            paper = with_values(paper, tables=tuple(flagged(table, False) for table in paper.tables))
        # Without sections, nothing could set it again.
        return with_values(paper, in_exempt_section=False) if pack.sections else paper

    papers = {name: tuple(map(cleared_paper, getattr(pack, name))) for name in _PAPERS}
    return flag_pack(with_values(pack, sections=tuple(map(cleared, pack.sections)), **papers))
