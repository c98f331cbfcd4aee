"""Build the models of the data tables in a report."""

from __future__ import annotations

from agendaparse.document.texts import sources_of
from agendaparse.extractors.common.context import Context
from agendaparse.extractors.common.printed_tables import read_printed
from agendaparse.extractors.reports.structure import Caption, DataTable
from agendaparse.grammar.tables.captions import choose_title
from agendaparse.models.table import Table


def build_data_table(data: DataTable, ctx: Context) -> Table | None:
    """Build a table with its title and notes; None if it has no text."""
    grid = data.table
    caption = data.caption or Caption(None)
    printed = read_printed(grid)
    if printed is None:
        return None
    beside = caption.title.full_text if caption.title else None
    title, unit = choose_title(printed.title, beside, is_explicit=caption.explicit)
    notes = " ".join(filter(None, (unit, *printed.notes, *(block.full_text for block in caption.notes))))
    around = list(caption.notes)
    if caption.title and beside in (title, unit):
        around.append(caption.title)
    where = sorted(ctx.where(data.table, sources_of(around)), key=lambda place: place.page or 0)
    return printed._replace(title=title, notes=(notes,)).to_record(tuple(where))
