"""Plain tables: what layout found and no other field of the model takes, as title, columns, rows and notes."""

from __future__ import annotations

from agendaparse.document import Table as Grid
from agendaparse.document.texts import sources_of
from agendaparse.extractors.context import Context
from agendaparse.extractors.printed_tables import read_printed
from agendaparse.layout.tables import join_cut_rows
from agendaparse.models.table import Table
from agendaparse.roles.report.captions import Setting
from agendaparse.roles.report.grids import grid_kind


def is_plain(table: Grid) -> bool:
    """Whether a table is data that becomes a `Table`: no layout, no contacts, no form."""
    return grid_kind(table) is None and len([row for row in table.rows if any(cell.text for cell in row)]) > 1


def table_of(grid: Grid, setting: Setting | None, ctx: Context) -> Table | None:
    """A table as the model wants it; None where there is nothing in it.

    Args:
        grid: The table of layout.
        setting: Its title and notes, where known.
        ctx: For citing.
    """
    grid = join_cut_rows(grid)
    printed = read_printed(grid)
    if printed is None:
        return None
    title = printed.title
    around = list(setting.notes) if setting else []
    notes = " ".join([*printed.notes, *(piece.whole for piece in around)])
    if setting and setting.titled and (setting.own or not title):
        title = setting.titled.whole
        around.append(setting.titled)
    return Table(
        title=title,
        columns=printed.columns,
        rows=printed.rows,
        notes=notes or None,
        where=ctx.where(grid, sources_of(around)),
    )
