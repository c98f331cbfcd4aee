"""Flag tables by where they are printed: RAG tables, work plans, and the copies that reports have of other tables."""

from collections.abc import Iterable, Sequence

from agendaparse.grammar.text import letters_of
from agendaparse.matching.exempt.flags import flagged, with_values
from agendaparse.models import RagTable, Report, Section, Table, WorkPlan
from agendaparse.models.navigation import file_of
from agendaparse.models.overlap import may_overlap
from agendaparse.utils.grouping import group_pairs

type Printed = Table | RagTable | WorkPlan


class PrintedTables:
    """Gives tables the flags of the sections that print them."""

    def __init__(self, sections: Sequence[Section]) -> None:
        """Index some sections, which have their flags, by file and page. The page None has all those of a file."""
        self._on_page = group_pairs(
            ((file_of(section), page), section) for section in sections for page in (None, *section.pages)
        )

    def flagged[T: (RagTable, WorkPlan)](self, table: T) -> T:
        """Flag a RAG table or a work plan."""
        return with_values(table, in_exempt_section=table.in_exempt_section or self._is_private(table))

    def flagged_in(self, report: Report) -> Report:
        """Flag the tables of a report, which has those of its appendices too."""
        tables = (
            flagged(table, table.exempt or report.in_exempt_section or self._is_private(table))
            for table in report.tables
        )
        return with_values(report, tables=tuple(tables))

    def _is_private(self, table: Printed) -> bool:
        pages = {where.page for where in table.where} or {None}
        near = {id(section): section for page in pages for section in self._on_page[file_of(table), page]}.values()
        if not any(section.exempt for section in near):
            return False
        own = [section for section in near if _prints(section, table)] or list(near)
        flags = {section.exempt for section in own}
        # A Word file has neither pages nor lines, so only the text can show which of its papers has a table.
        return flags.pop() if len(flags) == 1 else not _is_in_open_text(table, own)


def _prints(section: Section, table: Printed) -> bool:
    """Whether a block of a section is at the place of a table, or may be."""
    return any(may_overlap(table.where, block.where) for block in section.blocks)


def _is_in_open_text(table: Printed, sections: Iterable[Section]) -> bool:
    blocks = (block for section in sections for block in section.blocks if not block.exempt)
    open_text = letters_of("".join(block.full_text for block in blocks))
    texts = list(filter(None, map(letters_of, _texts_of(table))))
    return bool(texts) and all(text in open_text for text in texts)


def _texts_of(table: Printed) -> list[str]:
    """The title and each row. A single cell is too short to be recognised."""
    if isinstance(table, WorkPlan):
        planned = [item for entry in table.entries for item in entry.items]
        return [*planned, *(entry.title for entry in table.register)]
    rows = (table.columns, *table.rows) if isinstance(table, Table) else (row.cells.values() for row in table.rows)
    return [table.title or "", *map("".join, rows)]
