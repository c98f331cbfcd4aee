"""Set the flags of a whole pack, from those of its sections down."""

from collections.abc import Container, Iterable, Sequence

from agendaparse.matching.exempt.flags import Flagged, corrected_records, flagged, with_values
from agendaparse.matching.exempt.papers import exempt_sections
from agendaparse.matching.exempt.tables import PrintedTables
from agendaparse.models import AgendaPack, Minutes, Report
from agendaparse.models.navigation import Paper, SectionIndex


def with_exempt_flags(pack: AgendaPack) -> AgendaPack:
    """Return a pack in which all that is private is flagged.

    No flag is cleared, because a merged pack or a model's reading may have lost the reason for it. A flag that the
    user has corrected is not set.
    """
    corrected = corrected_records(pack)
    index = SectionIndex(pack)
    exempt = exempt_sections(pack, index, corrected)

    def is_exempt(paper: Minutes | Report) -> bool:
        if paper.in_exempt_section or (isinstance(paper, Report) and paper.exempt and not pack.sections):
            return True
        at = index.index_of(paper) if exempt else None  # the search is slow
        return bool(exempt) if at is None else at in exempt  # it may be from any section

    def placed[P: (Minutes, Report)](papers: Sequence[P]) -> tuple[P, ...]:
        return tuple(with_values(paper, in_exempt_section=is_exempt(paper)) for paper in papers)

    minutes = placed(pack.minutes)
    sections = list(pack.sections)
    if minutes:  # other papers load no rules for minutes
        from agendaparse.matching.exempt.blocks import prints_rest_of, with_exempt_blocks
        from agendaparse.matching.exempt.minutes import with_exempt_items

        printed_in = [
            [at for at, section in enumerate(sections) if at == start or prints_rest_of(section, paper)]
            for paper, start in zip(minutes, map(index.index_of, pack.minutes), strict=True)
        ]
        minutes = tuple(
            with_exempt_items(paper, own, [block for at in places for block in sections[at].blocks])
            for paper, own, places in zip(minutes, corrected.minutes, printed_in, strict=True)
        )
        for paper, places in zip(minutes, printed_in, strict=True):
            for at in places:
                sections[at] = with_exempt_blocks(sections[at], paper.items)
    for at in exempt:
        sections[at] = flagged(sections[at], True)
    tables = PrintedTables(sections)
    return with_values(
        pack,
        minutes=minutes,
        reports=tuple(map(tables.flagged_in, placed(pack.reports))),
        rag_tables=tuple(map(tables.flagged, pack.rag_tables)),
        work_plans=tuple(map(tables.flagged, pack.work_plans)),
        sections=tuple(sections),
    )


def with_exempt_sections(pack: AgendaPack, indexes: Iterable[int]) -> AgendaPack:
    """Flag some sections for a reason that is in another file, and all that was read from them."""
    wanted = set(indexes) - corrected_records(pack).sections
    sections = tuple(flagged(own, True) if index in wanted else own for index, own in enumerate(pack.sections))
    return with_exempt_flags(with_values(pack, sections=sections))


def with_renewed_flags(pack: AgendaPack) -> AgendaPack:
    """Decide again, for the result of an earlier release or after a reason was corrected. Corrected flags stay."""
    corrected = corrected_records(pack)

    def unplaced[P: Paper](papers: Iterable[P]) -> tuple[P, ...]:
        # Without sections, nothing could set it again.
        return tuple(with_values(paper, in_exempt_section=False) if pack.sections else paper for paper in papers)

    minutes = zip(pack.minutes, corrected.minutes, strict=True)
    cleared = with_values(
        pack,
        minutes=unplaced(with_values(paper, items=_cleared(paper.items, kept)) for paper, kept in minutes),
        reports=unplaced(with_values(report, tables=_cleared(report.tables)) for report in pack.reports),
        rag_tables=unplaced(pack.rag_tables),
        work_plans=unplaced(pack.work_plans),
        sections=_cleared(pack.sections, corrected.sections),
    )
    return with_exempt_flags(cleared)


def _cleared[R: Flagged](records: Sequence[R], kept: Container[int] = ()) -> tuple[R, ...]:
    return tuple(flagged(record, record.exempt and index in kept) for index, record in enumerate(records))
