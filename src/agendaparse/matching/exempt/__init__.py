"""Decide what is private, once, and store it in the result. Pages, rows and the model reader only read the flags.

1. A section is exempt if it, its file or its agenda item is marked, or if it is attached to an exempt report
   (`papers.py`). Sending cannot be undone, so a paper that is exempt only in part is exempt whole.
2. The minutes, reports, RAG tables and work plans that were read from such a section are `in_exempt_section`.
3. A minute is exempt if its section is, or if the public were excluded from it. If that happened part-way, only its
   later paragraphs and decisions are (`minutes.py`).
4. The blocks and tables that print any of this are exempt too (`blocks.py`).
"""

from collections.abc import Container, Sequence
from typing import Final

from agendaparse.matching.exempt.blocks import with_exempt_blocks, with_exempt_tables
from agendaparse.matching.exempt.flags import corrected_records, flagged, with_values
from agendaparse.matching.exempt.minutes import with_exempt_items
from agendaparse.matching.exempt.papers import exempt_sections
from agendaparse.models import AgendaPack, MinuteItem, Minutes, Report, Section
from agendaparse.models.navigation import Paper, SectionIndex

_PAPERS: Final = ("minutes", "reports", "rag_tables", "work_plans")


def with_exempt_flags(pack: AgendaPack) -> AgendaPack:
    """Return a pack in which all that is private is flagged.

    No flag is cleared, because a merged pack or a model's reading may have lost the reason for it. A flag that the
    user has corrected is not set.
    """
    corrected = corrected_records(pack)
    index = SectionIndex(pack)
    exempt = exempt_sections(pack, index, corrected)

    def is_exempt(paper: Paper) -> bool:
        if paper.in_exempt_section or (isinstance(paper, Report) and paper.exempt and not pack.sections):
            return True
        section = index.section_of(paper) if exempt else None
        return id(section) in exempt if section else bool(exempt)  # it may be from any section

    def placed[P: Paper](papers: Sequence[P]) -> tuple[P, ...]:
        return tuple(with_values(paper, in_exempt_section=is_exempt(paper)) for paper in papers)

    minutes = tuple(with_exempt_items(paper, corrected) for paper in placed(pack.minutes))
    in_sections = [(paper, index.section_of(parsed)) for paper, parsed in zip(minutes, pack.minutes, strict=True)]
    sections = tuple(
        with_exempt_blocks(section, in_sections, is_exempt=id(section) in exempt) for section in pack.sections
    )
    return with_values(
        pack,
        minutes=minutes,
        reports=tuple(with_exempt_tables(report, sections) for report in placed(pack.reports)),
        rag_tables=placed(pack.rag_tables),
        work_plans=placed(pack.work_plans),
        sections=sections,
    )


def with_exempt_sections(pack: AgendaPack, indexes: Container[int]) -> AgendaPack:
    """Flag some sections for a reason that is in another file, and all that was read from them."""
    corrected = corrected_records(pack)
    sections = tuple(
        flagged(section, True) if index in indexes and id(section) not in corrected else section
        for index, section in enumerate(pack.sections)
    )
    return with_exempt_flags(with_values(pack, sections=sections))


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
    return with_exempt_flags(with_values(pack, sections=tuple(map(cleared, pack.sections)), **papers))
