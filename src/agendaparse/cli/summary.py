"""The terminal summary of a pack."""

from rich.console import Console, Group
from rich.padding import Padding
from rich.panel import Panel
from rich.table import Table
from rich.text import Text

from agendaparse.display.pack_views import pack_view
from agendaparse.display.status import COLOURS, DARK
from agendaparse.display.text_layout import lay_out
from agendaparse.display.view import Cell, DisplayPart, DisplayTable, Line, StatusCell, text_of
from agendaparse.models import AgendaPack, Source

MIN_PROSE_CHARS = 160  # a column with longer lines gets most of the width
MAX_SIDE_CHARS = 32  # of the columns beside it
MAX_UNWRAPPED_CHARS = 12  # narrower columns (numbers, dates, pages) are not wrapped
MIN_LINE_CHARS = 20  # beside an indent
_STYLES = {"strong": "bold", "faint": "dim", "flagged": "yellow", "badge": "bold cyan"}


def print_summary(pack: AgendaPack, console: Console) -> None:
    """Print the view of a pack with all its papers. Its heading is in a panel, with the facts of its file."""
    view = pack_view(pack, max_papers=None)
    heading, *parts = view.body
    lines = [_text(content) for _, content in lay_out(DisplayPart("", [heading])) if isinstance(content, Line)]
    about_file = Text(_describe_file(pack.source), style="dim")
    console.print(Panel(Group(*lines, about_file), title=Text(pack.source.name or "document"), title_align="left"))
    print_part(view._replace(body=parts), console)


def print_part(part: DisplayPart, console: Console) -> None:
    """Print a part and the parts in it, with all the rows of their tables. Lines wrap under their own start."""
    for margin, content in lay_out(part):
        if isinstance(content, DisplayTable):
            table = _table(content.trimmed(max_rows=None))
            console.print(Padding(table, (0, 0, 0, len(margin)), expand=False) if margin else table)
            continue
        for index, line in enumerate(_text(content).wrap(console, max(console.width - len(margin), MIN_LINE_CHARS))):
            line.rstrip()
            console.print(Text.assemble(" " * len(margin) if index else margin, line))
    console.print()


def _describe_file(source: Source) -> str:
    details = f"text layer: {source.text_layer}, sha256 {source.sha256[:12]}…"
    if source.page_count is None:
        return details
    return f"{source.page_count} {'page' if source.page_count == 1 else 'pages'}, {details}"


def _table(grid: DisplayTable) -> Table:
    table = Table(box=None, header_style="dim", pad_edge=False, show_header=bool(grid.heading))
    columns = [list(map(_text, column)) for column in zip(*grid.rows, strict=True)]
    widths = [max(len(line) for text in column for line in text.plain.split("\n")) for column in columns]
    for name, width in zip(grid.heading or [""] * len(widths), widths, strict=True):
        gives_way = max(widths) > max(width, MIN_PROSE_CHARS)
        max_width = MAX_SIDE_CHARS if gives_way else None
        table.add_column(name, no_wrap=width <= MAX_UNWRAPPED_CHARS, max_width=max_width, overflow="fold")
    for row in zip(*columns, strict=True):
        table.add_row(*row)
    return table


def _text(cell: Cell) -> Text:
    if isinstance(cell, StatusCell):
        return Text(cell.text, style=f"{'white' if cell.status in DARK else 'black'} on {COLOURS[cell.status]}")
    return Text(text_of(cell), style=_STYLES.get(cell.style, "") if isinstance(cell, Line) else "")
