"""The terminal summary of a pack."""

from __future__ import annotations

from rich.console import Console, Group
from rich.panel import Panel
from rich.table import Table
from rich.text import Text

from agendaparse.display.parts import (
    Cell,
    ColouredCell,
    DisplayPart,
    DisplayTable,
    StatusCell,
    describe_model,
    describe_quality,
    meeting_lines,
    parts_of,
)
from agendaparse.display.status import COLOURS, DARK
from agendaparse.models import AgendaPack

MAX_UNWRAPPED_CHARS = 12  # narrower columns (numbers, dates, pages) are not wrapped


def print_summary(pack: AgendaPack, console: Console) -> None:
    """Print a pack's meeting, quality, agenda, papers and diagnostics."""
    source = pack.source
    count = source.page_count
    pages = "" if count is None else f"{count} page{'s' * (count != 1)}, "
    file_details = f"{pages}text layer: {source.text_layer}, sha256 {source.sha256[:12]}…"
    committee, when_and_where = meeting_lines(pack)
    quality = Text(describe_quality(pack.quality), style="yellow" if pack.quality and pack.quality.needs_review else "")
    model = [Text(line)] if (line := describe_model(pack)) else []
    lines = Group(Text(committee, style="bold"), Text(when_and_where), Text(file_details, style="dim"), quality, *model)
    console.print(Panel(lines, title=Text(source.name or "document"), title_align="left"))
    for part in parts_of(pack):
        print_part(part, console)


def print_part(part: DisplayPart, console: Console) -> None:
    """Print a part without its details."""
    console.print(Text(part.title, style="bold"))
    for grid in part.grids:
        if grid.rows and not grid.details:
            console.print(_table(grid))
    console.print()


def _table(grid: DisplayTable) -> Table:
    table = Table(box=None, header_style="dim", pad_edge=False, show_header=bool(grid.heading))
    columns = [list(map(_text, column)) for column in zip(*grid.rows, strict=True)]
    kept = [index for index, column in enumerate(columns) if any(column)]
    for index in kept:
        widest = max(len(line) for text in columns[index] for line in text.plain.split("\n"))
        table.add_column(grid.heading[index] if grid.heading else "", no_wrap=widest <= MAX_UNWRAPPED_CHARS)
    for row in zip(*(columns[index] for index in kept), strict=True):
        table.add_row(*row)
    return table


def _text(cell: Cell) -> Text:
    if isinstance(cell, StatusCell):
        return Text(cell.text, style=f"{'white' if cell.status in DARK else 'black'} on {COLOURS[cell.status]}")
    if isinstance(cell, ColouredCell):
        return Text(cell.text)
    return Text("\n".join(cell) if isinstance(cell, list) else cell or "")
