"""Build the models of the data tables in a report."""

from __future__ import annotations

from agendaparse.document.texts import sources_of
from agendaparse.extractors.common.context import Context
from agendaparse.extractors.common.printed_tables import read_printed
from agendaparse.extractors.reports.structure import DataTable
from agendaparse.layout.tables.cut_rows import join_cut_rows
from agendaparse.models.table import Table


def extract_table(data: DataTable, ctx: Context) -> Table | None:
    """Build a table with its title and notes; None if it has no text."""
    grid, caption = join_cut_rows(data.table), data.caption
    printed = read_printed(grid)
    if printed is None:
        return None
    title = printed.title
    around = list(caption.notes) if caption else []
    notes = " ".join([*printed.notes, *(block.full_text for block in around)])
    if caption and caption.title and (caption.explicit or not title):
        title = caption.title.full_text
        around.append(caption.title)
    return printed._replace(title=title, notes=(notes,)).to_record(ctx.where(grid, sources_of(around)))
