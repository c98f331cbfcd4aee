"""Flag the tables of reports by where they are printed. A report has copies of the tables of its appendices too."""

from collections.abc import Iterable, Sequence

from agendaparse.grammar.text import letters_of
from agendaparse.matching.exempt.flags import flagged, with_values
from agendaparse.models import Report, Section, Table
from agendaparse.models.navigation import file_of
from agendaparse.models.overlap import may_overlap
from agendaparse.utils.grouping import group_pairs


def with_exempt_tables(reports: Sequence[Report], sections: Sequence[Section]) -> tuple[Report, ...]:
    """Flag each table that is in an exempt report, or is printed in one of `sections` that is exempt."""
    on_page = group_pairs(
        ((file_of(section), page), section) for section in sections for page in (None, *section.pages)
    )

    def is_exempt(table: Table) -> bool:
        pages = [where.page for where in table.where] or [None]
        near = {id(section): section for page in pages for section in on_page[file_of(table), page]}
        return table.exempt or _is_printed_in_private(table, near.values())

    def with_flags(report: Report) -> Report:
        tables = tuple(flagged(table, report.in_exempt_section or is_exempt(table)) for table in report.tables)
        return with_values(report, tables=tables)

    return tuple(map(with_flags, reports))


def _is_printed_in_private(table: Table, sections: Iterable[Section]) -> bool:
    """Whether a table is from an exempt one of the sections on its pages.

    Two papers may share a page, and a Word file has none. The table is then open only if an open paper has its text.
    """
    own = [section for section in sections if may_overlap(table.where, section.where)]
    if not any(section.exempt for section in own):
        return False
    blocks = (block for section in own for block in section.blocks if not block.exempt)
    open_text = letters_of("".join(block.full_text for block in blocks))
    texts = (table.title or "", *map("".join, (table.columns, *table.rows)))
    return not all(letters_of(text) in open_text for text in texts)
